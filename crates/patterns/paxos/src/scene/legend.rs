//! Explains the marks in the acceptors' rows, in the corners above the tracks.

use super::{View, paint};
use crate::engine::ballot::Paint;
use crate::engine::cast::{MIA, TOM};
use lesson::draw::text::MIN_FONT_SIZE;
use lesson::draw::{Color, Dash, Item, Rect, Scene, Shape, Sign};

const ENTRY_WIDTH: f64 = 90.0;
const ENTRY_HEIGHT: f64 = 21.0;

/// Adds the legend once a ballot has started, unless the headline needs its space.
pub(super) fn draw(view: &View<'_>, scene: &mut Scene) {
    if !view.settings.is_paxos() || view.layout.is_narrow() || view.highest_ballot() == 0 {
        return;
    }
    let robot = view.layout.robot(MIA);
    let frame = |side, row: f64| {
        let left =
            robot.sub_rect(robot.width + 12.0, row * ENTRY_HEIGHT, ENTRY_WIDTH, ENTRY_HEIGHT);
        view.layout.frame_on_side_of(side, left)
    };
    let entries = [
        entry(frame(MIA, 0.0), "chosen", ring),
        entry(frame(MIA, 1.0), "old vote", old_vote),
        entry(frame(TOM, 0.0), "closed", shutter),
        entry(frame(TOM, 1.0), "rejected", rejection),
    ];
    let is_free = |entry: &Item| scene.items.iter().all(|it| !it.bounds.overlaps(entry.bounds));
    if entries.iter().all(is_free) {
        scene.items.extend(entries);
    }
}

fn entry(frame: Rect, word: &str, icon: fn(Rect) -> Vec<Shape>) -> Item {
    let label = Shape::text(frame.at(29.0, 15.0), word, MIN_FONT_SIZE).fill(Color::MutedText);
    Item::new(format!("legend-{word}"), frame)
        .shapes(icon(frame.sub_rect(1.0, 4.0, 22.0, 13.0)))
        .shape(label)
}

fn ring(frame: Rect) -> Vec<Shape> {
    vec![Shape::rect(frame, 5.0).stroke(Color::Answer, 2.6)]
}

fn old_vote(frame: Rect) -> Vec<Shape> {
    vec![Shape::rect(frame, 4.0).tinted(paint::ink(Paint::Gold)).dash(Dash::Dashed)]
}

fn shutter(frame: Rect) -> Vec<Shape> {
    let corner = frame.at(0.0, 0.0);
    vec![
        Shape::rect(frame, 0.0).flat_fill(Color::METAL),
        Shape::path(corner, "M0 0v13M7 0v13M14 0v13").stroke(Color::ThinLine, 0.8),
        Shape::path(corner, "M21 0v13").stroke(Color::Ink, 3.0),
    ]
}

fn rejection(frame: Rect) -> Vec<Shape> {
    vec![Sign::Cross.shape(frame.center(), Color::Bad, 0.9)]
}
