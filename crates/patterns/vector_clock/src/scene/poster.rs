//! Draws the pattern's picture on the home page: a phone that shows fewer likes than users gave.

use super::HEART;
use super::cells::{caption, fit_likes};
use super::clicks::heart;
use crate::VectorClocks;
use crate::checks::history::expected_likes;
use lesson::Shot;
use lesson::draw::{Anchor, Color, Dash, Item, Point, Rect, Shape, Sign};
use sim::NodeId;

pub(crate) fn poster(lesson: &VectorClocks, shot: &Shot<'_, VectorClocks>) -> Vec<Item> {
    let shown = shot.world.node(NodeId(0)).feed.post.likes.count();
    let given = expected_likes(lesson, shot.world);
    let pitch = (112.0 / given.max(1) as f64).min(56.0);
    let like = |index: i128| {
        let center = Point::new(214.0 + pitch * (index as f64 - (given - 1) as f64 / 2.0), 50.0);
        let (label, color, dash) =
            if index < shown { ("", HEART, Dash::Solid) } else { ("?", Color::Bad, Dash::Dashed) };
        heart(format!("like-{index}"), center, pitch - 6.0, label, color, dash)
    };
    let all = Shape::text(Point::new(218.0, 104.0), format!("{given} likes,"), 17.0).bold();
    let lost = Shape::text(Point::new(223.0, 104.0), format!("{} lost", given - shown), 17.0);
    let mut items = vec![
        phone(shown),
        Item::of_text("given", all.anchor(Anchor::End)),
        Item::of_text("lost", lost.bold().fill(Color::Bad)),
    ];
    items.extend((0..given).map(like));
    items
}

fn phone(shown: i128) -> Item {
    let frame = Rect::new(30.0, 12.0, 88.0, 112.0);
    Item::new("phone", frame).shapes([
        Shape::rect(frame, 14.0).fill(Color::METAL),
        Shape::rect(frame.grown(-5.0), 10.0).stroke(Color::Ink, 1.0),
        Shape::path(frame.at(36.0, 12.0), "M0 0h16").stroke(Color::ThinLine, 3.0),
        Shape::rect(frame.sub_rect(11.0, 20.0, 66.0, 48.0), 5.0).flat_fill(Color::Request.tint()),
        Shape::circle(frame.at(64.0, 33.0), 6.0).flat_fill(Color::GOLD),
        Shape::path(frame.at(12.0, 68.0), "M0 0l19-28 15 19 9-9 21 18z").flat_fill(Color::BANKNOTE),
        Sign::Heart.shape(frame.at(21.0, 86.0), HEART, 1.0),
        caption(frame.at(32.0, 87.0), fit_likes(shown, 48.0), 15.0).fill(Color::Bad),
    ])
}
