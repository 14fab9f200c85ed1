//! The values that people read and write, with the name, color and icon that both pictures use.

use leader_follower::guide::{Address, building, color};
use lesson::draw::text::{self, MIN_FONT_SIZE};
use lesson::draw::{Anchor, Color, Dash, Point, Shape};

/// The width of an icon with its margin.
pub(super) const ICON: f64 = 20.0;

#[derive(Clone, PartialEq)]
pub(super) enum Value {
    /// An address, with its position in the log.
    Address(Address, u32),
    /// The allergies on a chart.
    Chart(Vec<String>),
}

impl Value {
    pub(super) fn entries(&self) -> &[String] {
        match self {
            Value::Address(..) => &[],
            Value::Chart(entries) => entries,
        }
    }

    /// Whether this value reflects every change that `other` does.
    pub(super) fn includes(&self, other: &Value) -> bool {
        match (self, other) {
            (Value::Address(_, own), Value::Address(_, other)) => own >= other,
            _ => other.entries().iter().all(|entry| self.entries().contains(entry)),
        }
    }

    /// Returns the value as it stands in a sentence.
    pub(super) fn phrase(&self) -> String {
        match self {
            Value::Address(address, _) => address.to_string(),
            Value::Chart(entries) if entries.is_empty() => "no allergies".into(),
            Value::Chart(entries) => entries.join(" and "),
        }
    }

    pub(super) fn label(&self) -> String {
        match self {
            Value::Chart(entries) if entries.is_empty() => "none".into(),
            Value::Chart(entries) if entries.len() == 2 => "both".into(),
            _ => self.phrase(),
        }
    }

    pub(super) fn color(&self) -> Color {
        match (self, self.entries()) {
            (Value::Address(address, _), _) => color(address),
            (_, []) => Color::MutedText,
            (_, [entry]) => allergy(entry, Point::default()).0,
            _ => Color::Ink,
        }
    }

    pub(super) fn icons_width(&self) -> f64 {
        ICON * self.entries().len().max(1) as f64
    }

    /// Returns the icons in a row that begins at `left`.
    pub(super) fn icons(&self, left: Point) -> Vec<Shape> {
        let center = |index: usize| left.offset(ICON * (index as f64 + 0.5), 0.0);
        match self {
            Value::Address(address, _) => {
                // Ink outlines would fill a building of this size.
                let thinned = |shape: Shape| shape.stroke(self.color(), 0.8);
                building(address, center(0).offset(0.0, 7.5), 0.35).map(thinned).into()
            }
            Value::Chart(entries) if entries.is_empty() => {
                vec![Shape::circle(center(0), 6.4).tinted(Color::MutedText).dash(Dash::Dashed)]
            }
            Value::Chart(entries) => {
                entries.iter().enumerate().flat_map(|(at, it)| allergy(it, center(at)).1).collect()
            }
        }
    }

    /// Returns the icons followed by the label.
    pub(super) fn shapes(&self, center: Point) -> Vec<Shape> {
        let indent = self.icons_width() + 2.0;
        let left =
            center.offset(-(indent + text::width(&self.label(), MIN_FONT_SIZE)) / 2.0 - 1.0, 0.0);
        let label = Shape::centered_label(left.offset(indent, 0.0), self.label(), MIN_FONT_SIZE);
        let mut shapes = self.icons(left);
        shapes.push(label.anchor(Anchor::Start).fill(self.color()));
        shapes
    }
}

/// Returns the color and the icon of an allergy: a glove for latex, and otherwise a pill.
fn allergy(name: &str, center: Point) -> (Color, [Shape; 2]) {
    let is_latex = name == "latex";
    let color = if is_latex { Color::Id(2) } else { Color::Id(0) };
    let path = |d: &'static str| Shape::path(center, d).scaled(0.8).stroke(color, 1.2);
    if is_latex {
        let glove = path("M-4 9V6L-9-1l2-2 3 3v-8h3v-2h3v1h3v2h3V3L6 6v3z").fill(Color::GOLD);
        return (color, [glove, path("M-1-8v6M2-8v6M5-7v5").stroke(color, 0.8)]);
    }
    let half = path("M0-5h5a5 5 0 0 1 0 10h-5z");
    (color, [half.clone().rotated(135.0).fill(Color::Panel), half.rotated(-45.0).fill(color)])
}
