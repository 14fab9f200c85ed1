//! The layout and sizes of the illustrated cards in the ring view, from a full card down to a small
//! box (tag). The illustrations themselves are in `pictures/illustrations.rs`.
//!
//! A crashed or paused node shows its status instead of the illustration.

mod illustrations;

use super::RingContext;
use super::cards::{BADGE_SIZE, DIAL_RADIUS, NAME_SIZE, badge_class, dial_width};
use crate::labels::{self, Face, text_width, truncate_to_width};
use crate::shapes::{Anchor, Point, Shape};
use crate::symbols;
use illustrations::Area;
use lesson::{Card, Picture};
use sim::time::{NodeId, Time};
use sim::world::Status;

pub use illustrations::gauge;

/// The sizes of a card, a compact card and a tag with a picture.
pub const CARD_SIZE: Point = Point::new(158.0, 90.0);
pub const COMPACT_CARD_SIZE: Point = Point::new(150.0, 68.0);
pub const TAG_SIZE: Point = Point::new(86.0, 58.0);
/// Padding between a card's edge and its content.
const PAD: f64 = 10.0;

/// Whether the card has a picture that fills the space below its name. A gauge does not, because it
/// is drawn beside a log.
pub fn fills_card(card: &Card) -> bool {
    card.picture.as_ref().is_some_and(|picture| !matches!(picture, Picture::Gauge { .. }))
}

/// Draws a card with name, badge and picture. A crashed or paused node shows when it stopped
/// instead of the picture.
pub fn card(
    stage: &RingContext<'_>,
    id: NodeId,
    (card, picture): (&Card, &Picture),
    status: Status,
    since: Time,
) -> Vec<Shape> {
    let (half, top) = (stage.ring.width / 2.0 - PAD, -stage.ring.height / 2.0);
    let has_countdown_bar = matches!(picture, Picture::Price { .. });
    // A price has its own countdown bar, so it needs no dial.
    let dial = if has_countdown_bar { 0.0 } else { dial_width(stage.trace, id) };
    let roomy = stage.ring.height >= CARD_SIZE.y;
    let (name_offset, bottom_pad) = if roomy { (27.0, PAD) } else { (21.0, 8.0) };
    let is_chart = matches!(picture, Picture::Chart { .. });
    let name_left = if is_chart { 24.0 } else { 0.0 };
    let (name_at, end) = (Point::new(name_left - half, top + name_offset), half - dial);
    // The badge gets the width that the name leaves free, and at least half of the card.
    let name_width = text_width(stage.trace.name(id), NAME_SIZE, Face::Sans);
    let spare = (end - name_at.x - name_width - 8.0).max(half);
    // Omit a badge that would repeat the picture.
    let badge = match picture {
        Picture::Money { amount, .. } if *amount == card.badge => String::new(),
        _ => truncate_to_width(&card.badge, spare, BADGE_SIZE, Face::Mono),
    };
    let taken = text_width(&badge, BADGE_SIZE, Face::Mono).max(14.0) + 6.0;
    let name =
        truncate_to_width(stage.trace.name(id), end - taken - name_at.x, NAME_SIZE, Face::Sans);
    let mut shapes = Vec::new();
    if is_chart {
        shapes.extend(illustrations::clipboard_clip(top, 17.0));
        shapes.extend(illustrations::person(Point::new(9.0 - half, top + name_offset - 9.0)));
    }
    shapes.push(Shape::text(name_at, Anchor::Start, name, "node-name"));
    if !has_countdown_bar {
        let dial_position = Point::new(half - DIAL_RADIUS - 1.5, name_at.y - 4.5);
        shapes.extend(symbols::dial(stage.trace, id, stage.cursor, dial_position, DIAL_RADIUS));
    }
    let icon_position = Point::new(end - 6.0, name_at.y - 4.5);
    shapes.push(match status {
        Status::Up => {
            Shape::text(Point::new(end, name_at.y), Anchor::End, badge, badge_class(card))
        }
        Status::Paused => symbols::pause(icon_position, 5.0, "pause"),
        Status::Down => symbols::cross(icon_position, 5.0, "cross"),
    });
    let picture_top = name_at.y + 7.0;
    let area = Area {
        at: Point::new(-half, picture_top),
        width: 2.0 * half,
        height: -top - bottom_pad - picture_top,
    };
    let word = match status {
        Status::Up => {
            shapes.extend(illustrations::draw(stage, id, picture, area));
            return shapes;
        }
        Status::Paused => "paused",
        Status::Down => "crashed",
    };
    let text = format!("{word} at {}", labels::rounded(since));
    let at = Point::new(0.0, area.middle().y + 4.0);
    shapes.push(Shape::text(at, Anchor::Middle, text, "node-line"));
    shapes
}

/// Draws a tag, the smallest form of a card: the node's short code (such as "A"), badge and
/// picture.
pub fn tag(
    stage: &RingContext<'_>,
    id: NodeId,
    (card, picture): (&Card, &Picture),
    status: Status,
) -> Vec<Shape> {
    let (half, top) = (stage.ring.width / 2.0 - 7.0, -stage.ring.height / 2.0);
    let baseline = top + 19.0;
    let code = truncate_to_width(&stage.trace.cast[id.index()].code, half, NAME_SIZE, Face::Sans);
    let mut shapes = Vec::new();
    if matches!(picture, Picture::Chart { .. }) {
        shapes.extend(illustrations::clipboard_clip(top, 12.0));
    }
    let max_badge_width = 2.0 * half - text_width(&code, NAME_SIZE, Face::Sans) - 6.0;
    shapes.push(Shape::text(Point::new(-half, baseline), Anchor::Start, code, "node-name"));
    let icon_position = Point::new(half - 5.0, baseline - 4.5);
    shapes.push(match status {
        Status::Up => {
            // Omit the badge if it repeats the amount or does not fit. A truncated badge would be
            // meaningless.
            let fits = text_width(&card.badge, BADGE_SIZE, Face::Mono) <= max_badge_width;
            let is_distinct =
                !matches!(picture, Picture::Money { amount, .. } if *amount == card.badge);
            let badge = if fits && is_distinct { card.badge.as_str() } else { "" };
            Shape::text(Point::new(half, baseline), Anchor::End, badge, badge_class(card))
        }
        Status::Paused => symbols::pause(icon_position, 4.5, "pause"),
        Status::Down => symbols::cross(icon_position, 4.5, "cross"),
    });
    if status == Status::Up {
        let area = Area { at: Point::new(-half, top + 25.0), width: 2.0 * half, height: 26.0 };
        shapes.extend(illustrations::draw(stage, id, picture, area));
    }
    shapes
}
