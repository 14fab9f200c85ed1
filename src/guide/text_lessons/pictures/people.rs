//! Draws the people who read and write, and words what each says about their latest operation.

use super::history::{History, Kind, Operation};
use super::value::Value;
use lesson::draw::text::MIN_FONT_SIZE;
use lesson::draw::things::{self, Mood, Outfit, Tail};
use lesson::draw::{Color, Geometry, Item, Point, Rect, Shape};
use lesson::kit::words::capitalize;
use sim::NodeId;

#[derive(PartialEq)]
pub(super) struct Person {
    /// The node that takes this person's requests.
    pub node: NodeId,
    pub name: String,
    pub appearance: (Color, Outfit),
}

impl Person {
    /// Returns the figure without a name.
    pub fn figure(&self, feet: Point, mood: Mood, scale: f64) -> Vec<Shape> {
        let resized = |mut shape: Shape| {
            if let Geometry::Rect(head, radius) = &mut shape.geometry {
                *head = Rect::around(feet, 0.0, 0.0).toward(*head, scale);
                *radius *= scale;
            }
            shape.stroke_width *= scale;
            shape.scaled(scale)
        };
        let shapes = things::person("", feet, "", self.appearance, mood).shapes;
        shapes.into_iter().filter(|shape| shape.as_text().is_none()).map(resized).collect()
    }

    pub fn mood(&self, history: &History, event: u32) -> Mood {
        match history.latest(self.node, event).map(|it| tone(history, it, event)) {
            Some(Color::Answer) => Mood::Glad,
            Some(Color::Bad | Color::Warn) => Mood::Sad,
            _ => Mood::Plain,
        }
    }

    /// Returns the speech bubble at the top of the scene, centered on `x`.
    pub fn bubble(&self, history: &History, event: u32, x: f64) -> Option<Item> {
        let operation = history.latest(self.node, event)?;
        let color = tone(history, operation, event);
        let slot = Rect::new(x - 58.5, 2.0, 117.0, 33.0);
        let mut bubble =
            things::bubble(&format!("says-{}", self.node.0), slot, "", color, Tail::Down);
        // The bubble's own text is larger, and would wrap.
        bubble.shapes.retain(|shape| shape.as_text().is_none());
        let words = words(history, operation, event);
        Some(bubble.shape(Shape::centered_label(slot.center(), words, MIN_FONT_SIZE).fill(color)))
    }
}

fn tone(history: &History, operation: &Operation, event: u32) -> Color {
    match (operation.kind, &operation.value) {
        _ if !operation.has_ended(event) => Color::Ink,
        (_, None) => Color::Warn,
        (Kind::Write, _) => Color::Ink,
        (Kind::Read, _) if history.missed_by(operation).is_some() => Color::Bad,
        (Kind::Read, _) => Color::Answer,
    }
}

fn words(history: &History, operation: &Operation, event: u32) -> String {
    if !operation.has_ended(event) {
        return if operation.kind == Kind::Read { "Reading…" } else { "Still saving." }.to_string();
    }
    let Some(value) = &operation.value else { return "No answer.".to_string() };
    let phrase = value.phrase();
    if let Some(source) = operation.source {
        return format!("{source} has {}.", value.label());
    }
    capitalize(&match (operation.kind, value, value.entries()) {
        (Kind::Write, _, [.., added]) => format!("{added} saved."),
        (Kind::Write, ..) => format!("{phrase} is saved."),
        (_, Value::Address(..), _) => format!("I see {phrase}."),
        (_, _, []) => format!("{phrase}."),
        (_, _, [_]) if history.missed_by(operation).is_some() => format!("Only {phrase}."),
        (_, _, [_]) => format!("I see {phrase}."),
        (_, _, entries) => format!("{} allergies.", entries.len()),
    })
}
