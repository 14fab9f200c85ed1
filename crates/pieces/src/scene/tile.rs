//! Draws a tile: a box with an icon and a label, which chooses the wording that fits.

use lesson::draw::text::{self, MIN_FONT_SIZE};
use lesson::draw::{Anchor, Color, Dash, Item, Point, Rect, Shape, Sign};

/// The icon in front of a [`Tile`]'s label.
#[derive(Copy, Clone, Debug)]
#[non_exhaustive]
pub enum Icon {
    /// No icon.
    Blank,
    /// A golden key.
    Key,
    /// A sign in the tile's color.
    Sign(Sign),
    /// A countdown, with the fraction that is left.
    Countdown(f64),
    /// A pattern's own icon: its width with the gap behind it, and a function that draws it from
    /// the middle of its left edge.
    Custom(f64, fn(Point, Color) -> Vec<Shape>),
}

/// A box with an icon and a short label, such as a row of a database.
#[derive(Clone, Debug)]
pub struct Tile {
    icon: Icon,
    wordings: Vec<String>,
    color: Color,
    dash: Dash,
}

impl Tile {
    /// Creates a tile that shows the first of `wordings` that fits. Each may have two lines. A tile
    /// in [`Color::MutedText`] is hollow.
    pub fn new(icon: Icon, wordings: &[&str], color: Color) -> Tile {
        let wordings = wordings.iter().map(ToString::to_string).collect();
        Tile { icon, wordings, color, dash: Dash::Solid }
    }

    /// Creates a tile without an icon.
    pub fn text(wordings: &[&str], color: Color) -> Tile {
        Tile::new(Icon::Blank, wordings, color)
    }

    /// Creates the placeholder of a row that holds nothing.
    pub fn empty(wordings: &[&str]) -> Tile {
        Tile::text(wordings, Color::MutedText)
    }

    /// Dashes the outline, to show that the content is missing or not on disk.
    pub fn dashed(self) -> Tile {
        Tile { dash: Dash::Dashed, ..self }
    }

    /// Draws the tile in `frame`. The item's key includes the label, so a change is animated.
    pub fn item(&self, name: &str, frame: Rect) -> Item {
        let icon_width = match self.icon {
            Icon::Blank => 0.0,
            Icon::Key => 29.0,
            Icon::Sign(_) | Icon::Countdown(_) => 19.0,
            Icon::Custom(width, _) => width,
        };
        let width = |label: &str| {
            label.lines().map(|it| text::width(it, MIN_FONT_SIZE)).fold(0.0, f64::max)
        };
        let fits = |label: &&String| {
            icon_width + width(label) <= frame.width - 6.0
                && 16.0 * label.lines().count() as f64 <= frame.height - 4.0
        };
        let label = self.wordings.iter().find(fits).or(self.wordings.last()).map_or("", |it| it);
        let left = frame.center().offset(-(icon_width + width(label)) / 2.0, 0.0);
        let top = -8.0 * (label.lines().count() as f64 - 1.0);
        let line = |(row, label): (u32, &str)| {
            let y = top + 16.0 * f64::from(row);
            match self.icon {
                Icon::Blank => {
                    Shape::centered_label(frame.center().offset(0.0, y), label, MIN_FONT_SIZE)
                }
                _ => Shape::centered_label(left.offset(icon_width, y), label, MIN_FONT_SIZE)
                    .anchor(Anchor::Start),
            }
            .fill(self.color)
        };
        let outline = match self.color {
            Color::MutedText => Shape::rect(frame, 7.0).hollow().stroke(Color::ThinLine, 1.3),
            color => Shape::rect(frame, 7.0).tinted(color).stroke(color, 1.4),
        };
        Item::new(format!("{name}: {}", label.replace('\n', " ")), frame)
            .shape(outline.dash(self.dash))
            .shapes(self.icon_shapes(left))
            .shapes((0..).zip(label.lines()).map(line))
    }

    fn icon_shapes(&self, left: Point) -> Vec<Shape> {
        let center = left.offset(7.0, 0.0);
        match self.icon {
            Icon::Blank => Vec::new(),
            Icon::Key => vec![Sign::Key.shape(left.offset(12.5, 0.0), Color::Ink, 0.85)],
            Icon::Sign(sign) => vec![sign.shape(center, self.color, 0.8)],
            Icon::Countdown(share) => vec![
                Shape::circle(center, 6.0).stroke(Color::ThinLine, 1.0),
                Shape::arc(center, 6.0, (0.0, 330.0 * share)).stroke(self.color, 2.2),
                Shape::path(center, "M0-3v3h2.5").stroke(self.color, 1.4),
            ],
            Icon::Custom(_, draw) => draw(left, self.color),
        }
    }
}
