//! Draws small icons for scenes, such as a check mark or an hourglass. Each icon is about 18 scene
//! units wide.

use super::color::Color;
use super::geometry::Point;
use super::shape::Shape;

/// The outline of a key, and its hole.
const KEY: &str = "M-2-2h14v7h-4v-3h-10a6 6 0 1 1 0-4zM-9.2 0a.7.7 0 0 0 1.4 0a.7.7 0 0 0-1.4 0";

/// A pictogram that accompanies a word, so that color is never the only cue.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub enum Sign {
    /// A check mark.
    Check,
    /// A cross.
    Cross,
    /// An hourglass.
    Wait,
    /// A disk.
    Disk,
    /// Two bars.
    Pause,
    /// A warning triangle.
    Alert,
    /// A lightning bolt, for a crash.
    Bolt,
    /// A heart.
    Heart,
    /// A medical cross.
    MedicalCross,
    /// A gold key, 26 units wide. The color applies to its outline.
    Key,
}

impl Sign {
    /// Returns the sign centered on `at`.
    pub fn shape(self, at: Point, color: Color, scale: f64) -> Shape {
        let line = |d: &'static str, width: f64| Shape::path(at, d).stroke(color, width * scale);
        let filled = |d: &'static str| Shape::path(at, d).flat_fill(color);
        let shape = match self {
            Sign::Check => line("M-6 0l4 5 8-10", 2.6),
            Sign::Cross => line("M-5-5L5 5M5-5L-5 5", 2.6),
            Sign::Wait => line("M-5-7h10M-5 7h10M-4-7c0 6 8 8 8 14M4-7c0 6-8 8-8 14", 1.7),
            Sign::Disk => {
                line("M-7-5c0-4 14-4 14 0s-14 4-14 0v10c0 4 14 4 14 0v-10M-7 0c0 4 14 4 14 0", 1.4)
            }
            Sign::Pause => line("M-3-6v12M3-6v12", 2.8),
            Sign::Alert => line("M0-8L9 7H-9zM0-2v4M0 4.6v.1", 1.8),
            Sign::Bolt => filled("M3-10L-6 2h5l-2 8 9-12H1z"),
            Sign::Heart => filled("M0 8C-13-1-7-11 0-4 7-11 13-1 0 8z"),
            Sign::MedicalCross => line("M0-5v10M-5 0h10", 3.4),
            Sign::Key => Shape::path(at, KEY).fill(Color::GOLD).stroke(color, 1.2),
        };
        shape.scaled(scale)
    }
}
