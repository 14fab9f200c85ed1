//! The primitive shapes of a scene: rectangles, paths, arcs and text, with their fill, stroke and
//! default line width. Text can shrink to fit a given width.

use super::color::Color;
use super::geometry::{Anchor, Point, Rect};
use super::text;
use std::borrow::Cow;

/// A rectangle, a path, an arc or a line of text, with its paint.
#[derive(Clone, Debug, PartialEq)]
pub struct Shape {
    /// Its outline.
    pub geometry: Geometry,
    /// The fill color, if any.
    pub fill: Option<Color>,
    /// The stroke color, if any.
    pub stroke: Option<Color>,
    /// The stroke width in scene units, whatever the scale of a path.
    pub stroke_width: f64,
    /// The stroke pattern.
    pub dash: Dash,
}

/// The outline of a shape.
#[derive(Clone, Debug, PartialEq)]
pub enum Geometry {
    /// A rectangle with a corner radius. A circle is a square with round corners.
    Rect(Rect, f64),
    /// SVG path data, scaled, rotated clockwise by `degrees`, and then moved to `at`.
    Path { d: Cow<'static, str>, at: Point, scale: f64, degrees: f64 },
    /// Part of a circle, clockwise between two angles. Angles are in degrees from the top.
    Arc { center: Point, radius: f64, degrees: (f64, f64) },
    /// A line of text.
    Text(Text),
}

/// A line of text.
#[derive(Clone, Debug, PartialEq)]
pub struct Text {
    /// The position of its anchor, on the baseline.
    pub at: Point,
    /// The characters.
    pub content: String,
    /// The font size.
    pub size: f64,
    /// Whether it is bold.
    pub bold: bool,
    /// Its alignment.
    pub anchor: Anchor,
}

impl Text {
    /// Returns the estimated box from the top of its capitals to just below its baseline.
    pub fn bounds(&self) -> Rect {
        let width = text::width(&self.content, self.size) * if self.bold { 1.0 } else { 0.96 };
        let left = match self.anchor {
            Anchor::Start => self.at.x,
            Anchor::Middle => self.at.x - width / 2.0,
            Anchor::End => self.at.x - width,
        };
        Rect::new(left, self.at.y - 0.76 * self.size, width, 0.94 * self.size)
    }
}

/// A stroke pattern.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub enum Dash {
    /// A continuous line.
    Solid,
    /// Dashes, for things that are missing, tentative or only in memory.
    Dashed,
    /// Dots, for idle tracks.
    Dotted,
}

impl Shape {
    fn new(geometry: Geometry, fill: Option<Color>, stroke: Option<Color>) -> Shape {
        Shape { geometry, fill, stroke, stroke_width: 1.5, dash: Dash::Solid }
    }

    /// Creates a rectangle in the panel's background color, outlined in ink (the default text
    /// color).
    pub fn rect(rect: Rect, radius: f64) -> Shape {
        Shape::new(Geometry::Rect(rect, radius), Some(Color::Panel), Some(Color::Ink))
    }

    /// Creates a panel-colored circle with an ink outline.
    pub fn circle(center: Point, radius: f64) -> Shape {
        Shape::rect(Rect::around(center, 2.0 * radius, 2.0 * radius), radius)
    }

    /// Creates an unfilled ink path from SVG path data that is relative to `at`.
    pub fn path(at: Point, d: impl Into<Cow<'static, str>>) -> Shape {
        let path = Geometry::Path { d: d.into(), at, scale: 1.0, degrees: 0.0 };
        Shape::new(path, None, Some(Color::Ink))
    }

    /// Creates an unfilled ink arc, for a countdown or a gauge. It runs clockwise between two
    /// angles, in degrees from the top, and grows or shrinks smoothly when they change.
    pub fn arc(center: Point, radius: f64, degrees: (f64, f64)) -> Shape {
        Shape::new(Geometry::Arc { center, radius, degrees }, None, Some(Color::Ink))
    }

    /// Creates an unfilled ink line through `points`.
    pub fn line(points: &[Point]) -> Shape {
        let tenths = |length: f64| (length * 10.0).round() as i64;
        let mut d = String::with_capacity(10 * points.len());
        for point in points {
            let command = if d.is_empty() { 'M' } else { 'L' };
            d.push_str(&format!("{command}{} {}", tenths(point.x), tenths(point.y)));
        }
        // The path data is in integer tenths, which keeps float formatting out of the WebAssembly
        // binary. Scale it back down.
        Shape::path(Point::default(), d).scaled(0.1)
    }

    /// Creates a closed ink outline through `points`.
    pub fn polygon(points: &[Point]) -> Shape {
        Shape::line(&[points, &points[..1]].concat())
    }

    /// Creates regular, left-aligned ink text on the baseline through `at`.
    pub fn text(at: Point, content: impl Into<String>, size: f64) -> Shape {
        let content = content.into();
        let text = Text { at, content, size, bold: false, anchor: Anchor::Start };
        Shape::new(Geometry::Text(text), Some(Color::Ink), None)
    }

    /// Creates bold ink text that is centered on `center` in both directions.
    pub fn centered_label(center: Point, content: impl Into<String>, size: f64) -> Shape {
        Shape::text(center.offset(0.0, 0.36 * size), content, size).bold().anchor(Anchor::Middle)
    }

    /// Sets the fill color, which is also the color of text.
    pub fn fill(self, color: Color) -> Shape {
        Shape { fill: Some(color), ..self }
    }

    /// Removes the fill.
    pub fn hollow(self) -> Shape {
        Shape { fill: None, ..self }
    }

    /// Sets the stroke.
    pub fn stroke(self, color: Color, width: f64) -> Shape {
        Shape { stroke: Some(color), stroke_width: width, ..self }
    }

    /// Fills the shape with `color` and removes the stroke.
    pub fn flat_fill(self, color: Color) -> Shape {
        Shape { fill: Some(color), stroke: None, ..self }
    }

    /// Outlines the shape in `color` and fills it with that color's tint.
    pub fn tinted(self, color: Color) -> Shape {
        Shape { fill: Some(color.tint()), stroke: Some(color), ..self }
    }

    /// Sets the stroke pattern.
    pub fn dash(self, dash: Dash) -> Shape {
        Shape { dash, ..self }
    }

    /// Scales a path about its position.
    pub fn scaled(mut self, factor: f64) -> Shape {
        if let Geometry::Path { scale, .. } = &mut self.geometry {
            *scale *= factor;
        }
        self
    }

    /// Rotates a path clockwise about its position. It turns smoothly when the angle changes.
    pub fn rotated(mut self, by_degrees: f64) -> Shape {
        if let Geometry::Path { degrees, .. } = &mut self.geometry {
            *degrees += by_degrees;
        }
        self
    }

    /// Makes a text bold.
    pub fn bold(self) -> Shape {
        self.with_text(|text| text.bold = true)
    }

    /// Sets the alignment of a text.
    pub fn anchor(self, anchor: Anchor) -> Shape {
        self.with_text(|text| text.anchor = anchor)
    }

    /// Shrinks a text until it is at most `max_width` wide, but not below [`text::MIN_FONT_SIZE`].
    pub fn fit_text(self, max_width: f64) -> Shape {
        self.with_text(|text| {
            let fitting = (text.size * max_width / text.bounds().width.max(1.0)).floor();
            text.size = text.size.min(fitting).max(text::MIN_FONT_SIZE);
        })
    }

    /// Returns the text, if this shape is one.
    pub fn as_text(&self) -> Option<&Text> {
        match &self.geometry {
            Geometry::Text(text) => Some(text),
            Geometry::Rect(..) | Geometry::Path { .. } | Geometry::Arc { .. } => None,
        }
    }

    fn with_text(mut self, change: impl FnOnce(&mut Text)) -> Shape {
        if let Geometry::Text(text) = &mut self.geometry {
            change(text);
        }
        self
    }
}
