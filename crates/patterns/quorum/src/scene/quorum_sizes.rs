//! Draws a panel that compares three ways to choose the sizes of the read quorum and the write
//! quorum. While the panel is shown, the scene draws no messages.

use super::SceneContext;
use super::cue::CHOICES;
use super::labels::first_fitting;
use crate::draw::text::MIN_SIZE;
use crate::draw::{Anchor, Color, Item, Rect, Room, Shape, Sign};

/// One line of the panel: its sign, its color, and a long and a short wording.
type Line = (Sign, Color, [&'static str; 2]);

const QUORUM_SIZES: [Line; 3] = [
    (
        Sign::Check,
        Color::Answer,
        [
            "R = 3, W = 3: reads and writes still work with two clinics down",
            "R = 3, W = 3: survives two crashes",
        ],
    ),
    (
        Sign::Alert,
        Color::Warn,
        [
            "R = 1, W = 5: reads are fast, but one crash stops all writes",
            "R = 1, W = 5: one crash stops writes",
        ],
    ),
    (
        Sign::Cross,
        Color::Bad,
        [
            "R = 1, W = 1: fastest, but a read can miss a confirmed write",
            "R = 1, W = 1: a read can miss a write",
        ],
    ),
];

/// Returns the panel, if the current story part asks for it.
pub(super) fn item(ctx: &SceneContext<'_>) -> Option<Item> {
    let lines = ctx.shot.has_cue(CHOICES).then_some(&QUORUM_SIZES)?;
    let (frame, size) = match ctx.layout.room {
        Room::Wide => (Rect::new(200.0, 116.0, 640.0, 94.0), 15.0),
        Room::Presenting => (Rect::new(142.0, 103.0, 580.0, 76.0), MIN_SIZE),
        Room::Narrow => (Rect::new(20.0, 102.0, 320.0, 60.0), MIN_SIZE),
    };
    let pitch = (frame.height - 6.0) / 3.0;
    let shapes = (0_u8..).zip(lines).flat_map(|(row, (sign, color, wordings))| {
        let at = frame.at(20.0, 3.0 + pitch * (f64::from(row) + 0.5));
        let text = first_fitting(&wordings.map(String::from), frame.width - 44.0);
        let label = Shape::label(at.offset(16.0, 0.0), text, size).anchor(Anchor::Start);
        [sign.shape(at, *color, 0.85), label.fit(frame.width - 44.0).fill(*color)]
    });
    let panel = Shape::rect(frame, 12.0).stroke(Color::Request, 2.0);
    Some(Item::new("callout", frame).shape(panel).shapes(shapes))
}
