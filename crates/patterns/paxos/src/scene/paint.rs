//! The scene's colors, and the small shapes that show paint: swatches and drops.

use crate::engine::ballot::Paint;
use crate::engine::cast::MIA;
use lesson::draw::text::{MIN_FONT_SIZE, first_fitting};
use lesson::draw::{Color, Dash, Item, Point, Rect, Shape};
use sim::NodeId;

const PURPLE: Color = Color::Id(0);
/// A color that is dark in both themes.
pub(crate) const DARK: Color = Color::Material("--on-gold");

/// Returns the color that identifies a robot and its person.
pub(crate) const fn crew_color(robot: NodeId) -> Color {
    if robot.0 == MIA.0 { Color::Id(3) } else { Color::Id(1) }
}

/// Returns the color of a painted surface.
pub(crate) fn coat(color: Paint) -> Color {
    match color {
        Paint::Gold => Color::GOLD,
        Paint::Purple => PURPLE,
    }
}

/// Returns the color of text about `color`, for which gold itself is too pale.
pub(crate) const fn ink(color: Paint) -> Color {
    match color {
        Paint::Gold => Color::Warn,
        Paint::Purple => PURPLE,
    }
}

/// Returns the first of `wordings` that fits `frame`, in its center.
pub(crate) fn label(frame: Rect, wordings: &[&str]) -> Shape {
    Shape::centered_label(
        frame.center(),
        first_fitting(wordings, MIN_FONT_SIZE, frame.width - 4.0),
        MIN_FONT_SIZE,
    )
}

/// Returns a painted box with the first of `wordings` that fits.
pub(crate) fn swatch(key: &str, frame: Rect, color: Paint, wordings: &[&str]) -> Item {
    let text = if color == Paint::Gold { DARK } else { Color::TextOnFill };
    Item::new(format!("{key}-{color}"), frame)
        .shape(Shape::rect(frame, 6.0).fill(coat(color)))
        .shape(label(frame, wordings).fill(text))
}

/// Returns the pale trace of a [`swatch`] that has been replaced.
pub(crate) fn faded(key: &str, frame: Rect, color: Paint) -> Item {
    let outline = Shape::rect(frame, 6.0).tinted(ink(color)).stroke(ink(color), 1.0);
    Item::new(format!("{key}-{color}"), frame)
        .shape(outline.dash(Dash::Dashed))
        .shape(label(frame, &[color.name()]).fill(ink(color)))
}

pub(crate) fn droplet(center: Point, color: Paint) -> Shape {
    Shape::path(center, "M0-9C3-4 6.5-1 6.5 2.5a6.5 6.5 0 0 1-13 0C-6.5-1-3-4 0-9z")
        .fill(coat(color))
}

/// Returns the arrow from a replaced color to its successor.
pub(crate) fn arrow(center: Point) -> Item {
    let shape = Shape::path(center, "M-6 0h12m-5-5l5 5-5 5").stroke(Color::Ink, 2.0);
    Item::new("arrow", Rect::around(center, 14.0, 12.0)).shape(shape)
}
