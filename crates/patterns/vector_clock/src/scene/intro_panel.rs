//! Draws the explanatory panel that opens the third chapter. It shows the likes that users are
//! about to give, and the chapter's merge rule: add up the servers' like counts.

use super::cells::{caption, divider};
use super::clicks::heart;
use super::{HEART, INSET, SceneContext, color};
use crate::USERS;
use lesson::draw::text::MIN_FONT_SIZE;
use lesson::draw::{Color, Dash, Item, Rect, Shape, Sign, things};
use lesson::kit::words::pluralize;
use sim::NodeId;

pub(super) fn inset(ctx: &SceneContext<'_>) -> Item {
    let (frame, layout) = (ctx.layout.inset(), &ctx.layout);
    let likers = &USERS[1..usize::from(ctx.lesson.users)];
    let title = format!("{} will like the post", pluralize(likers.len() as u64, "user"));
    let (size, y) = layout.pick((52.0, 80.0), (30.0, 45.0));
    let like = |(index, user): (u16, &&str)| {
        let offset = f64::from(index) - (likers.len() - 1) as f64 / 2.0;
        let center = frame.at(frame.width / 2.0 + 1.3 * size * offset, y);
        let color = color(ctx.next_server(index, user));
        heart(format!("fan-{user}"), center, size, user, color, Dash::Dashed)
    };
    let heading = frame.at(12.0, layout.pick(152.0, 80.0));
    let heading = caption(heading, "New merge: add the totals", layout.pick(17.0, MIN_FONT_SIZE));
    let (width, height, y) = layout.pick((88.0, 72.0, 218.0), (58.0, 48.0, 117.0));
    let at = |share: f64| frame.at(share * frame.width, y);
    let total = |(share, label, color): (f64, &str, Color)| {
        let body = Rect::around(at(share), width, height);
        Item::new(label, body).shapes([
            Shape::rect(body, 10.0).tinted(color),
            Sign::Heart.shape(body.at(width / 2.0, 0.32 * height), HEART, layout.pick(1.6, 1.1)),
            Shape::centered_label(body.at(width / 2.0, 0.74 * height), label, MIN_FONT_SIZE)
                .fill(color),
        ])
    };
    let totals = [
        (0.16, layout.pick("Server 1", "S1"), color(NodeId(0))),
        (0.5, layout.pick("Server 2", "S2"), color(NodeId(1))),
        (0.84, layout.pick("New total", "Sum"), Color::Warn),
    ];
    let signs = [(0.33, "+"), (0.67, "=")].map(|(share, sign)| {
        Item::of_text(sign, Shape::centered_label(at(share), sign, layout.pick(30.0, 20.0)))
    });
    things::titled_panel(INSET, frame, &title, Color::ThinLine)
        .children((0..).zip(likers).map(like))
        .child(divider(frame, layout.pick(126.0, 66.0)))
        .child(Item::of_text("merge", heading.fill(Color::Warn)))
        .children(totals.map(total))
        .children(signs)
}
