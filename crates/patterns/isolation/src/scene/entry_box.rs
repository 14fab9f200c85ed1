//! Draws one entry of an SQL window. Its words flow into as many lines as they need.

use super::entry::{Entry, Mark};
use super::layout::Layout;
use super::{color_of, figures};
use lesson::draw::text::{self, MIN_FONT_SIZE};
use lesson::draw::things::Mood;
use lesson::draw::{Anchor, Color, Item, Point, Rect, Shape, Sign};

/// The width of a monospaced character.
const CHARACTER: f64 = 0.602 * MIN_FONT_SIZE;
/// The gap between two words, except in a full statement.
const SPACE: f64 = 5.0;
const LINE_HEIGHT: f64 = 17.0;
const SIGN_WIDTH: f64 = 10.0;
/// The room on each side of a value that stands on red.
const HIGHLIGHT_PADDING: f64 = 4.0;

/// The place of the next word, on its baseline.
struct Pen {
    at: Point,
    left: f64,
    right: f64,
}

impl Pen {
    fn break_line(&mut self) {
        if self.at.x > self.left {
            self.at = Point::new(self.left, self.at.y + LINE_HEIGHT);
        }
    }

    /// Starts a new line unless this one has room for `width`.
    fn reserve(&mut self, width: f64) {
        if self.at.x + width > self.right {
            self.break_line();
        }
    }

    /// Returns the start of a word, and moves past it and the `gap` behind it.
    fn advance(&mut self, width: f64, gap: f64) -> Point {
        self.reserve(width);
        let start = self.at;
        self.at.x += width + gap;
        start
    }
}

/// Returns `entry` at the top of `area`, whose height does not matter.
pub(super) fn item(entry: &Entry, area: Rect, layout: &Layout) -> Item {
    let padding = layout.entry_padding;
    let left = area.x + if layout.is_narrow() { 24.0 } else { 6.0 };
    let at = Point::new(left, area.y + padding + 13.0);
    let mut pen = Pen { at, left, right: area.right() - 5.0 };
    let mut layers = vec![match &entry.reply {
        Some((words, color)) => ("reply", reply(words, *color, &mut pen)),
        None => (Item::SOURCE_CODE_ITEM_KEY, statement(entry, layout, &mut pen)),
    }];
    layers.push(("result", result(entry, layout, &mut pen)));
    layers.push(("mark", Vec::from_iter(entry.mark.and_then(|it| mark(it, layout, &mut pen)))));

    let frame = Rect { height: pen.at.y + 4.0 + padding - area.y, ..area };
    let mut item = Item::new(&entry.key, frame).shape(background(entry, frame));
    for (key, shapes) in layers.into_iter().filter(|(_, shapes)| !shapes.is_empty()) {
        item.children.push(Item::new(key, frame).shapes(shapes).into_backdrop());
    }
    if layout.is_narrow() {
        let center = frame.at(11.0, 10.0);
        item.children.push(figures::face("face", center, 0.55, entry.tx.clerk, Mood::Plain));
    }
    item
}

fn background(entry: &Entry, frame: Rect) -> Shape {
    let shape = Shape::rect(frame, 6.0);
    let tint = color_of(entry.tx.clerk).tint();
    match entry.reply {
        Some((_, Color::Bad)) => shape.tinted(Color::Bad).stroke(Color::Bad, 1.2),
        Some((_, color)) => shape.stroke(color, 1.2),
        None if entry.mark == Some(Mark::Lost) => shape.fill(tint).stroke(Color::Bad, 1.5),
        None => shape.flat_fill(tint),
    }
}

fn statement(entry: &Entry, layout: &Layout, pen: &mut Pen) -> Vec<Shape> {
    let sql = if layout.has_full_sql { &entry.sql.full } else { &entry.sql.short };
    let gap = if layout.has_full_sql { CHARACTER } else { SPACE };
    let color = color_of(entry.tx.clerk);
    let mut shapes = Vec::new();
    for line in sql.split('\n') {
        pen.break_line();
        for word in line.split(' ') {
            // At the start of a line, this UPDATE would look like a write.
            if word == "FOR" {
                pen.reserve(CHARACTER * "FOR UPDATE".len() as f64);
            }
            let at = pen.advance(CHARACTER * word.len() as f64, gap);
            let shape = Shape::text(at, word, MIN_FONT_SIZE);
            let is_keyword = word.starts_with(|c: char| c.is_ascii_uppercase());
            shapes.push(if is_keyword { shape.bold().fill(color) } else { shape });
        }
    }
    shapes
}

fn reply(words: &str, color: Color, pen: &mut Pen) -> Vec<Shape> {
    let mut shapes = Vec::new();
    if words.is_empty() {
        return shapes;
    }
    let width = text::width(words, MIN_FONT_SIZE);
    if pen.left + SIGN_WIDTH + SPACE + width <= pen.right {
        let sign = if color == Color::Bad { Sign::Cross } else { Sign::Check };
        shapes.push(sign.shape(pen.advance(SIGN_WIDTH, SPACE).offset(5.0, -4.5), color, 0.7));
    }
    shapes.push(Shape::text(pen.advance(width, SPACE), words, MIN_FONT_SIZE).bold().fill(color));
    shapes
}

fn result(entry: &Entry, layout: &Layout, pen: &mut Pen) -> Vec<Shape> {
    if entry.values.is_empty() {
        return Vec::new();
    }
    if layout.has_full_sql {
        pen.break_line();
    }
    let widths = entry.values.iter().map(|it| text::width(&it.words, MIN_FONT_SIZE) + 2.0 * SPACE);
    pen.reserve(SIGN_WIDTH + widths.sum::<f64>());
    let arrow = Shape::path(pen.advance(SIGN_WIDTH, SPACE), "M0-4.5h10m-4-4l4 4-4 4");
    let mut shapes = vec![arrow.stroke(Color::MutedText, 1.4)];
    for (index, value) in entry.values.iter().enumerate() {
        if value.is_behind_anomaly {
            let width = text::width(&value.words, MIN_FONT_SIZE) + 2.0 * HIGHLIGHT_PADDING;
            let at = pen.advance(width, SPACE);
            let frame = Rect::new(at.x, at.y - 12.8, width, 16.0);
            shapes.push(Shape::rect(frame, 4.0).flat_fill(Color::Bad));
            shapes.push(
                Shape::centered_label(frame.center(), &value.words, MIN_FONT_SIZE)
                    .fill(Color::TextOnFill),
            );
        } else {
            let comma = if index + 1 < entry.values.len() { "," } else { "" };
            let words = format!("{}{comma}", value.words);
            let at = pen.advance(text::width(&words, MIN_FONT_SIZE), SPACE);
            shapes.push(Shape::text(at, words, MIN_FONT_SIZE).bold());
        }
    }
    shapes
}

fn mark(mark: Mark, layout: &Layout, pen: &mut Pen) -> Option<Shape> {
    if let Mark::Sign(sign, color) = mark {
        pen.reserve(SIGN_WIDTH);
        return Some(sign.shape(Point::new(pen.right - 5.0, pen.at.y - 4.5), color, 0.72));
    }
    let words = mark.words()?;
    let width = text::width(&words, MIN_FONT_SIZE);
    // Unlike "sold out", the number of free seats is not worth a line of its own.
    let has_room = layout.has_full_sql && pen.at.x + width <= pen.right;
    if matches!(mark, Mark::FreeSeats(1..)) && !has_room {
        return None;
    }
    pen.reserve(width);
    let shape =
        Shape::text(Point::new(pen.right, pen.at.y), words, MIN_FONT_SIZE).anchor(Anchor::End);
    Some(if mark == Mark::Lost {
        shape.bold().fill(Color::Bad)
    } else {
        shape.fill(Color::MutedText)
    })
}
