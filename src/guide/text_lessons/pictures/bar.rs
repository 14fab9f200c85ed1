//! Draws one operation. A write is filled and a read is outlined. A running operation has a pointed
//! end, and a read gets its value only when it ends.

use super::history::{Kind, Operation};
use super::layout::Layout;
use super::value::Value;
use lesson::draw::text::{self, MIN_FONT_SIZE};
use lesson::draw::{Color, Item, Rect, Shape};

/// The length of the pointed end.
const POINT: f64 = 7.0;

pub(super) struct Bar<'h> {
    title: String,
    label: String,
    icons: Option<&'h Value>,
    color: Color,
    kind: Kind,
    is_running: bool,
}

impl<'h> Bar<'h> {
    pub fn new(operation: &'h Operation, event: u32, layout: &Layout) -> Bar<'h> {
        let kind = operation.kind;
        let is_running = !operation.has_ended(event);
        let value = operation.value.as_ref().filter(|_| kind == Kind::Write || !is_running);
        let (label, color) = match value {
            Some(value) => (value.label(), value.color()),
            None if is_running => ("?".to_string(), Color::MutedText),
            None => ("error".to_string(), Color::Warn),
        };
        let note = match operation.end {
            None if kind == Kind::Write => ", not confirmed yet",
            _ if is_running => "",
            _ => operation.note.as_str(),
        };
        let title = format!("{}{note}", operation.verb());
        Bar { title, label, icons: value.filter(|_| layout.is_wide()), color, kind, is_running }
    }

    fn indent(&self) -> f64 {
        self.icons.map_or(0.0, |value| value.icons_width() + 2.0)
    }

    fn title_width(&self) -> f64 {
        self.indent() + 0.96 * text::width(&self.title, MIN_FONT_SIZE)
    }

    /// Returns the width that its texts need.
    pub fn width(&self) -> f64 {
        self.title_width().max(text::width(&self.label, MIN_FONT_SIZE)) + 9.0
    }

    pub fn item(&self, key: String, frame: Rect) -> Item {
        let is_filled = self.kind == Kind::Write;
        let ink = if is_filled { Color::TextOnFill } else { self.color };
        let fill = if is_filled { self.color } else { self.color.tint() };
        let rise = 0.22 * frame.height;
        let left = frame.center().offset(-self.title_width() / 2.0, -rise);
        let title = Shape::text(left.offset(self.indent(), 4.5), &self.title, MIN_FONT_SIZE);
        let label =
            Shape::centered_label(frame.center().offset(0.0, rise), &self.label, MIN_FONT_SIZE);
        let item = Item::new(key, frame).shapes([
            self.outline(frame).tinted(self.color).fill(fill),
            title.fill(ink),
            label.fill(ink),
        ]);
        item.children(self.icons.map(|value| {
            let plate = Rect::new(left.x, left.y - 9.0, value.icons_width(), 18.0);
            let behind = is_filled.then(|| Shape::rect(plate, 6.0).flat_fill(Color::Panel));
            Item::new("icons", plate).shapes(behind).shapes(value.icons(left))
        }))
    }

    /// Draws a bar that is too short for its texts, which stand in `beside`.
    pub fn short_items(&self, key: String, frame: Rect, beside: Rect) -> [Item; 2] {
        let fill = if self.kind == Kind::Write { self.color } else { self.color.tint() };
        let rise = 0.22 * frame.height;
        let line = |text: &str, y: f64| {
            Shape::text(beside.at(3.0, beside.height / 2.0 + y + 4.5), text, MIN_FONT_SIZE)
                .fill(self.color)
        };
        let texts = [line(&self.title, -rise), line(&self.label, rise).bold()];
        let plate = Shape::rect(beside, 0.0).flat_fill(Color::Panel);
        [
            Item::new(format!("note-{key}"), beside).shape(plate).shapes(texts),
            Item::new(key, frame).shape(self.outline(frame).tinted(self.color).fill(fill)),
        ]
    }

    fn outline(&self, frame: Rect) -> Shape {
        if !self.is_running {
            return Shape::rect(frame, 6.0);
        }
        let Rect { width, height, .. } = frame;
        let neck = width - POINT;
        let corners =
            [(0.0, 0.0), (neck, 0.0), (width, height / 2.0), (neck, height), (0.0, height)];
        Shape::polygon(&corners.map(|(x, y)| frame.at(x, y)))
    }
}
