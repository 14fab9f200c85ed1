//! Draws the shapes that several parts of the scene share: text that fits a given width, database
//! cylinders, the warning sign on stale data, and the laptop.

use lesson::draw::text::{self, MIN_FONT_SIZE};
use lesson::draw::{Anchor, Color, Dash, Item, Point, Rect, Shape, Sign};

/// Minimum height of a line of text.
const LINE: f64 = 15.0;

/// Returns the first of `wordings` that fits into `max_width`, as bold text centered on `center`.
pub(super) fn fitted<S: AsRef<str>>(
    center: Point,
    wordings: &[S],
    max_width: f64,
    ink: Color,
) -> Shape {
    Shape::centered_label(
        center,
        text::first_fitting(wordings, MIN_FONT_SIZE, max_width),
        MIN_FONT_SIZE,
    )
    .fill(ink)
}

/// Returns regular text that is centered vertically on `at`.
pub(super) fn plain(at: Point, content: &str, anchor: Anchor, ink: Color) -> Shape {
    Shape::text(at.offset(0.0, 0.36 * MIN_FONT_SIZE), content, MIN_FONT_SIZE)
        .anchor(anchor)
        .fill(ink)
}

/// A line of text in a box or a cylinder.
pub(super) struct Line {
    /// Alternative texts, longest first.
    wordings: Vec<String>,
    ink: Color,
    is_bold: bool,
    /// An icon before the text. It is omitted if the text needs the space.
    icon: Option<Sign>,
}

impl Line {
    pub(super) fn plain(wordings: Vec<String>, ink: Color) -> Line {
        Line { wordings, ink, is_bold: false, icon: None }
    }

    pub(super) fn bold(wordings: Vec<String>, ink: Color) -> Line {
        Line { is_bold: true, ..Line::plain(wordings, ink) }
    }

    pub(super) fn state(word: &str, ink: Color, icon: Sign) -> Line {
        Line { icon: Some(icon), ..Line::bold(vec![word.to_string()], ink) }
    }

    fn shapes(&self, center: Point, max_width: f64) -> Vec<Shape> {
        // Text is measured as bold. Regular text is narrower, so allow it slightly more room.
        let max_width = if self.is_bold { max_width } else { max_width / 0.96 };
        let content = text::first_fitting(&self.wordings, MIN_FONT_SIZE, max_width);
        let width = text::width(content, MIN_FONT_SIZE);
        let icon = self.icon.filter(|_| width + 16.0 <= max_width);
        let shift = if icon.is_some() && width > 0.0 { 8.0 } else { 0.0 };
        let label = plain(center.offset(shift, 0.0), content, Anchor::Middle, self.ink);
        let icon = icon.map(|it| it.shape(center.offset(-width / 2.0, 0.0), self.ink, 0.75));
        [if self.is_bold { label.bold() } else { label }].into_iter().chain(icon).collect()
    }
}

/// Returns `lines`, centered in `frame`.
pub(super) fn lines(frame: Rect, lines: &[Line]) -> Vec<Shape> {
    let count = lines.len() as f64;
    let pitch = (frame.height / count).clamp(LINE, 18.0);
    let line = |(row, line): (u8, &Line)| {
        let down = pitch * (f64::from(row) - (count - 1.0) / 2.0);
        line.shapes(frame.center().offset(0.0, down), frame.width)
    };
    (0..).zip(lines).flat_map(line).collect()
}

/// Returns how many lines of text fit on a cylinder in `frame`.
pub(super) fn capacity(frame: Rect) -> usize {
    (((frame.height - 6.0) / LINE) as usize).max(1)
}

/// The colors and line style of a cylinder.
#[derive(Copy, Clone)]
pub(super) struct CylinderStyle {
    pub(super) lid: Color,
    pub(super) edge: Color,
    pub(super) dash: Dash,
}

impl CylinderStyle {
    pub(super) fn new(lid: Color, edge: Color) -> CylinderStyle {
        CylinderStyle { lid, edge, dash: Dash::Solid }
    }

    /// Returns the style for stale data.
    pub(super) fn stale() -> CylinderStyle {
        CylinderStyle::new(Color::Bad, Color::Bad)
    }

    /// Returns the style for a database that is absent or not running.
    pub(super) fn dashed(color: Color) -> CylinderStyle {
        CylinderStyle { lid: color, edge: color, dash: Dash::Dashed }
    }
}

/// Returns a database cylinder in `frame`, labeled with `content`. It extends `tuck` units beyond
/// the frame's right edge, so that a replica appears tucked behind its primary.
pub(super) fn cylinder(
    key: &str,
    frame: Rect,
    tuck: f64,
    style: CylinderStyle,
    content: &[Line],
) -> Item {
    let spare = frame.height - 16.0 * content.len() as f64;
    let bulge = ((spare - 2.0) / if content.len() == 1 { 3.5 } else { 2.0 }).clamp(2.0, 7.0);
    let bulge = bulge.min(frame.height / 5.0) as i32;
    let (radius, side) = ((frame.width + tuck) as i32 / 2, frame.height as i32 - 2 * bulge);
    let (top, across) = (frame.at(0.0, f64::from(bulge)), 2 * radius);
    let arc = format!("a{radius} {bulge} 0 0 0");
    let body = Shape::path(top, format!("M0 0v{side}{arc} {across} 0v-{side}z"));
    let lid = Shape::path(top, format!("M0 0{arc} {across} 0{arc} -{across} 0z"));
    let outlined = |shape: Shape| shape.stroke(style.edge, 1.5).dash(style.dash);
    let below = 2.0 * f64::from(bulge) - 1.0;
    let face = frame.sub_rect(2.0, below, frame.width - 4.0, frame.height - below - 2.0);
    Item::new(key, frame)
        .shapes([outlined(body.fill(style.edge.tint())), outlined(lid.fill(style.lid.tint()))])
        .shapes(lines(face, content))
}

/// Returns a warning sign on the top left corner of a cylinder whose data is out of date.
pub(super) fn warning(frame: Rect) -> Item {
    let center = frame.at(4.0, 3.0);
    let sign = Sign::Alert.shape(center, Color::Bad, 0.8).fill(Color::Panel);
    Item::new("warning", Rect::around(center, 16.0, 16.0)).shape(sign).into_backdrop()
}

/// Returns a laptop whose screen is `frame`. Its base is 7 units high and 6 wider on each side.
pub(super) fn laptop(key: &str, frame: Rect) -> Item {
    let base = frame.sub_rect(-6.0, frame.height, frame.width + 12.0, 7.0);
    let width = base.width as i32;
    let outline = format!("M0 0h{width}q0 7-9 7h-{}q-9 0-9-7z", width - 18);
    Item::new(key, frame.sub_rect(0.0, 0.0, frame.width, frame.height + 7.0)).shapes([
        Shape::rect(frame, 9.0).stroke(Color::Ink, 2.4),
        Shape::path(base.at(0.0, 0.0), outline).fill(Color::METAL),
    ])
}
