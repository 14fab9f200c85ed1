//! Draws a node in the ring view as a tag or a disc, when its full card does not fit. A tag is a
//! small box with the node's short code and a badge that sums up its state. A disc is a circle that
//! shows at most the code.
//!
//! A full card shows labeled values in boxes called cells. With `options.compact`, a tag draws
//! these cells without text, to show whether each value is durable. Log entries are the exception:
//! a tag draws them as a strip, with their text.
//!
//! Below, the left tag has the code `S1` and the badge `v2`. The right tag has a strip, so the
//! tag's code `N1` and badge `T3` share the top line. The strip shows two entries of term 3, and
//! `…9` stands for nine older entries.
//!
//! ```text
//! ╭──────╮   ╭──────────╮
//! │  S1  │   │ N1    T3 │
//! │  v2  │   │ …9[3][3] │
//! ╰──────╯   ╰──────────╯
//! ```

use super::RingContext;
use super::cards::{BADGE_SIZE, NAME_SIZE, Row, badge_class, draw_log_strip, without_peer_marks};
use super::cells::visible_cells;
use super::log_strip::HEIGHT;
use super::pictures;
use crate::labels::{self, Face, text_width, truncate_to_width};
use crate::shapes::{Anchor, Group, Point, Shape};
use crate::symbols;
use lesson::{Card, Cell, Durability};
use sim::time::NodeId;
use sim::world::Status;

/// The radius of the countdown dial on a tag.
const DIAL_RADIUS: f64 = 4.0;

/// Draws a tag: the node's code above its badge. With `options.compact`, miniature cells without
/// text follow below. If the node has a log strip, code and badge share one line above the strip.
pub fn tag(
    stage: &RingContext<'_>,
    id: NodeId,
    (card, old): (&Card, &Card),
    status: Status,
) -> Vec<Shape> {
    if let (Some(Row::Picture), Some(picture)) = (stage.card_body, &card.picture) {
        return pictures::tag(stage, id, (card, picture), status);
    }
    let inner_width = stage.ring.width - 12.0;
    let code =
        truncate_to_width(&stage.trace.cast[id.index()].code, inner_width, NAME_SIZE, Face::Sans);
    if let Some(Row::Strip(entry)) = stage.card_body
        && !(card.cells.is_empty() && card.marks.is_empty())
    {
        let left = Point::new(-inner_width / 2.0, -2.0);
        let taken = text_width(&code, NAME_SIZE, Face::Sans) + 3.0;
        let dial = if stage.trace.has_countdown(id) { 2.0 * DIAL_RADIUS + 4.0 } else { 0.0 };
        // A long badge needs the whole line, so the dial goes beside the strip.
        let is_dial_below =
            text_width(&card.badge, BADGE_SIZE, Face::Mono) > inner_width - taken - dial;
        let (dial, below) = if is_dial_below { (0.0, dial) } else { (dial, 0.0) };
        let end = Point::new(inner_width / 2.0 - dial, -7.5);
        let mut shapes =
            vec![Shape::text(Point::new(left.x, end.y), Anchor::Start, code, "node-name")];
        let icon_position = Point::new(end.x - 4.5, end.y - 4.5);
        shapes.push(badge_or_status(
            card,
            status,
            inner_width - taken - dial,
            (icon_position, end, Anchor::End),
        ));
        let dial_position = Point::new(
            inner_width / 2.0 - DIAL_RADIUS,
            if is_dial_below { left.y + HEIGHT / 2.0 } else { icon_position.y },
        );
        shapes.extend(symbols::dial(stage.trace, id, stage.cursor, dial_position, DIAL_RADIUS));
        // Mark only the node's own log positions, such as its commit index. Marks for its peers'
        // positions would overlap the badge.
        shapes.extend(draw_log_strip(
            &without_peer_marks(card),
            old,
            status,
            (entry, inner_width - below),
            left,
        ));
        return shapes;
    }
    let miniatures =
        if stage.options.compact { mini_cells(card, status, inner_width) } else { Vec::new() };
    let top = Point::new(0.0, if miniatures.is_empty() { -4.0 } else { -6.0 });
    let low = Point::new(0.0, if miniatures.is_empty() { 8.0 } else { 4.0 });
    let mut shapes = vec![Shape::text(top, Anchor::Middle, code, "node-name")];
    // The badge goes above the cells, if there are any.
    let at = Point::new(0.0, if miniatures.is_empty() { 12.0 } else { 8.5 });
    shapes.push(badge_or_status(card, status, inner_width, (low, at, Anchor::Middle)));
    shapes.extend(miniatures);
    let corner = Point::new(stage.ring.width / 2.0 - 8.0, -stage.ring.height / 2.0 + 8.0);
    shapes.extend(symbols::dial(stage.trace, id, stage.cursor, corner, DIAL_RADIUS));
    shapes
}

/// Draws a tag's badge at `at`, or the crash or pause symbol at `icon_position`.
fn badge_or_status(
    card: &Card,
    status: Status,
    max_width: f64,
    (icon_position, at, anchor): (Point, Point, Anchor),
) -> Shape {
    match status {
        Status::Down => symbols::cross(icon_position, 4.5, "cross"),
        Status::Paused => symbols::pause(icon_position, 4.5, "pause"),
        Status::Up => {
            let badge = truncate_to_width(&card.badge, max_width, BADGE_SIZE, Face::Mono);
            Shape::text(at, anchor, badge, badge_class(card))
        }
    }
}

/// Draws a card's last cells in miniature at the bottom of a tag, showing which are durable.
fn mini_cells(card: &Card, status: Status, max_width: f64) -> Vec<Shape> {
    const CELL: (f64, f64) = (9.0, 5.0);
    const APART: f64 = CELL.0 + 2.0;
    let all: Vec<&Cell> =
        visible_cells(card, &card.cells, status).iter().filter_map(|it| it.after).collect();
    let fits = ((max_width + 2.0) / APART) as usize;
    let last = &all[all.len().saturating_sub(fits)..];
    let left = -(last.len() as f64 * APART - 2.0) / 2.0;
    let cell = |(at, cell): (usize, &&Cell)| {
        let durability = match cell.keep {
            Durability::Durable => "durable",
            Durability::Volatile => "volatile",
        };
        Shape::Group(Group {
            at: Point::new(left + at as f64 * APART, 12.0),
            class: format!("cell {durability} {}", labels::tone_class(cell.tone)).into(),
            label: Some(format!("{}: {}. {}", cell.label, cell.value, cell.about)),
            shapes: vec![Shape::Rect {
                at: Point::default(),
                width: CELL.0,
                height: CELL.1,
                r: 1.5,
                class: "cell-box".into(),
            }],
            ..Group::default()
        })
    };
    last.iter().enumerate().map(cell).collect()
}

/// Draws a disc's content: the node's code if it fits, and a countdown dial around a waiting node.
pub fn disc(stage: &RingContext<'_>, id: NodeId, status: Status) -> Vec<Shape> {
    let r = stage.ring.width / 2.0;
    let here = Point::default();
    let inner = match status {
        Status::Down => Some(symbols::cross(here, r * 0.6, "cross")),
        Status::Paused => Some(symbols::pause(here, r * 0.6, "pause")),
        Status::Up => {
            let code = &stage.trace.cast[id.index()].code;
            let fits = r >= 8.0 && text_width(code, NAME_SIZE, Face::Sans) <= 2.0 * r - 2.0;
            let at = Point::new(0.0, 4.0);
            fits.then(|| Shape::text(at, Anchor::Middle, code.clone(), "node-name"))
        }
    };
    // On a very small disc, the dial would be as large as the disc itself.
    let dial = if r < 8.0 { None } else { symbols::dial(stage.trace, id, stage.cursor, here, r) };
    inner.into_iter().chain(dial).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    /// On a phone, the ring has no room for the text of cells. It still shows which cells a crash
    /// would lose.
    #[test]
    fn a_small_stage_shows_what_is_durable() {
        let (durable, volatile) = (Durability::Durable, Durability::Volatile);
        let shown = |cells: &[Durability], status: Status, room: f64| -> Vec<String> {
            let cell = |keep: &Durability| Cell { keep: *keep, ..Cell::new(1, "PREPARED") };
            let card = Card { cells: cells.iter().map(cell).collect(), ..Card::default() };
            let class = |shape: &Shape| match shape {
                Shape::Group(group) => group.class.split(' ').nth(1).map(str::to_string),
                _ => None,
            };
            mini_cells(&card, status, room).iter().filter_map(class).collect()
        };
        assert_eq!(shown(&[], Status::Up, 60.0), [""; 0]);
        assert_eq!(shown(&[volatile], Status::Up, 60.0), ["volatile"]);
        assert_eq!(shown(&[durable, volatile], Status::Up, 60.0), ["durable", "volatile"]);
        assert_eq!(
            shown(&[durable, volatile], Status::Down, 60.0),
            ["durable"],
            "a crash took the other"
        );
        assert_eq!(
            shown(&[durable, durable, volatile], Status::Up, 12.0),
            ["volatile"],
            "the last of them"
        );
    }
}
