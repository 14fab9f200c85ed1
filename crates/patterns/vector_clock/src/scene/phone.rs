//! Draws a user's phone, with the post and either the like count or "no connection", and the heart
//! that travels from the phone to its server when the user likes the post.

use super::cells::{caption, fit_likes, fit_number};
use super::clicks::{heart, hidden};
use super::{Accuracy, HEART, SceneContext, color};
use lesson::draw::text::MIN_FONT_SIZE;
use lesson::draw::{Color, Dash, Item, Point, Rect, Shape, Sign};
use sim::NodeId;

/// Size of the heart that travels from the phone to the server.
const TAP_HEART_SIZE: f64 = 34.0;
/// Distance from the end of its link at which that heart touches the server.
const TAP_HEART_GAP: f64 = TAP_HEART_SIZE / 2.0 + 5.0;

pub(super) fn items(ctx: &SceneContext<'_>, id: NodeId) -> Vec<Item> {
    let layout = ctx.layout.server_layout(id);
    let key = format!("phone-{}", id.0 + 1);
    let body = Item::new(key, layout.phone).with_click_node(id);
    let phone = if ctx.layout.is_spacious() { large(ctx, id, body) } else { small(ctx, id, body) };
    let (link, latest_click) = (format!("link-{}", id.0 + 1), ctx.latest_click(id));
    let mut items = vec![phone];
    items.push(if latest_click.is_some() {
        layout.link.solid_item(link, color(id))
    } else {
        layout.link.dotted_item(link)
    });
    if layout.link.length() > 2.0 * TAP_HEART_SIZE {
        // Place an invisible heart for the next click at the phone, so that its animation starts
        // there.
        let number = ctx.clicks.iter().filter(|click| click.server == id).count();
        let key = |number: usize| format!("tap-{}-{number}", id.0 + 1);
        items.push(hidden(heart(
            key(number + 1),
            layout.link.at(0.0),
            TAP_HEART_SIZE,
            "",
            color(id),
            Dash::Solid,
        )));
        let at_server = layout.link.at(1.0 - TAP_HEART_GAP / layout.link.length());
        items.extend(latest_click.map(|click| click.heart(key(number), at_server, TAP_HEART_SIZE)));
    }
    items
}

fn large(ctx: &SceneContext<'_>, id: NodeId, item: Item) -> Item {
    let frame = item.bounds;
    let item = item
        .shapes([
            Shape::rect(frame, 20.0).fill(Color::METAL),
            Shape::rect(frame.sub_rect(7.0, 8.0, 120.0, 198.0), 14.0).stroke(Color::Ink, 1.0),
            Shape::path(frame.at(55.0, 17.0), "M0 0h24").stroke(Color::ThinLine, 4.0),
        ])
        .shapes(post(frame.at(16.0, 40.0), frame.at(16.0, 98.0)));
    let row = frame.sub_rect(13.0, 159.0, 108.0, 38.0);
    if ctx.is_down(id) {
        let label =
            Shape::centered_label(row.center(), "no connection", MIN_FONT_SIZE).fill(Color::Bad);
        return item.child(Item::of_text("offline", label));
    }
    let mut back = Shape::rect(row, 9.0).flat_fill(Color::Panel);
    if ctx.accuracy(id) == Accuracy::Wrong {
        back = back.tinted(Color::Bad);
    }
    let fit = if ctx.is_about_comments { fit_number } else { fit_likes };
    let label = caption(row.at(37.0, 19.0), fit(ctx.shown_count(id), 68.0), 18.0).fit_text(68.0);
    item.child(Item::new("count", row).shapes([
        back,
        symbol(ctx, row.at(19.0, 18.0), 1.4),
        label.fill(ctx.count_color(id)),
    ]))
}

fn small(ctx: &SceneContext<'_>, id: NodeId, item: Item) -> Item {
    let (frame, ink) = (item.bounds, ctx.count_color(id));
    let screen = Shape::rect(frame.grown(-3.5), 6.0).tinted(ink).stroke(ink, 1.0);
    let item = item.shapes([Shape::rect(frame, 9.0).fill(Color::METAL), screen]);
    if ctx.is_down(id) {
        let cross = Sign::Cross.shape(frame.center(), Color::Bad, 1.0);
        return item.child(Item::new("offline", frame).shape(cross));
    }
    let center = frame.center();
    let (heart, value, max_width, size) = if frame.width > frame.height {
        (
            frame.at(14.0, frame.height / 2.0 - 1.0),
            center.offset(9.0, 0.0),
            frame.width - 26.0,
            15.0,
        )
    } else {
        (center.offset(0.0, -13.0), center.offset(0.0, 12.0), frame.width - 8.0, 19.0)
    };
    let value = Shape::centered_label(value, fit_number(ctx.shown_count(id), max_width), size);
    item.child(
        Item::new("count", frame)
            .shapes([symbol(ctx, heart, size / 17.3), value.fit_text(max_width).fill(ink)]),
    )
}

/// Returns the symbol beside a phone's count: a heart, or a speech bubble for comments.
fn symbol(ctx: &SceneContext<'_>, center: Point, scale: f64) -> Shape {
    if ctx.is_about_comments {
        Shape::path(center, "M-7-6h14v9h-7l-4 4v-4h-3z").flat_fill(Color::MutedText).scaled(scale)
    } else {
        Sign::Heart.shape(center, HEART, scale)
    }
}

/// Draws the post: its author and text from `start` downward, and its 102 × 54 photo at `photo`.
pub(super) fn post(start: Point, photo: Point) -> [Shape; 7] {
    [
        Shape::circle(start.offset(9.0, 0.0), 8.0).fill(Color::GOLD),
        caption(start.offset(23.0, 0.0), "User A", MIN_FONT_SIZE).fill(Color::MutedText),
        caption(start.offset(1.0, 25.0), "Excited for the", MIN_FONT_SIZE),
        caption(start.offset(1.0, 43.0), "weekend!", MIN_FONT_SIZE),
        Shape::rect(Rect::new(photo.x, photo.y, 102.0, 54.0), 6.0).flat_fill(Color::Request.tint()),
        Shape::circle(photo.offset(84.0, 15.0), 8.0).flat_fill(Color::GOLD),
        Shape::path(photo, "M2 54l28-38 22 26 12-12 26 24z").flat_fill(Color::BANKNOTE),
    ]
}
