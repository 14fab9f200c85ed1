//! Draws a version vector as a row of labeled cells, one per entry, with "+3" for entries that do
//! not fit. Also abbreviates large numbers of likes for the whole scene, as in "12k".

use super::color;
use crate::engine::slot::{PostClock, Slot};
use lesson::draw::text::{self, MIN_FONT_SIZE, first_fitting};
use lesson::draw::{Anchor, Color, Item, Point, Rect, Shape};
use sim::sorted::SortedSet;

/// Minimum width of a cell.
const CELL_MIN: f64 = 20.0;

/// The columns in which the entries of one or more clocks line up.
pub(super) struct Columns {
    /// The entries that have a column.
    pub(super) slots: Vec<Slot>,
    /// Number of entries that do not fit. If there are any, an extra column shows this number, as
    /// in "+3".
    omitted: usize,
    left: f64,
    width: f64,
    gap: f64,
}

/// Returns the sorted, distinct keys of the clock entries that need a column. `own` adds each
/// server's current entry, which may be too new to appear in any clock.
pub(super) fn slots(clocks: &[&PostClock], own: &[Slot]) -> Vec<Slot> {
    let used = clocks.iter().flat_map(|clock| clock.slots()).map(|(slot, _)| slot);
    used.chain(own.iter().copied()).collect::<SortedSet<Slot>>().into_iter().collect()
}

impl Columns {
    /// Lays out the columns for `clocks` and for the slots in `own`. They are centered in `area`,
    /// and each is at most `max_width` wide.
    pub(super) fn new(clocks: &[&PostClock], own: &[Slot], area: Rect, max_width: f64) -> Columns {
        let mut slots = slots(clocks, own);
        let values = clocks.iter().flat_map(|clock| clock.counts().entries());
        let largest = values.map(|(_, value)| value).max().unwrap_or_default();
        let min_width = (text::width(&largest.to_string(), MIN_FONT_SIZE) + 4.0).max(CELL_MIN);
        let column_count =
            slots.len().min(((area.width + 2.0) / (min_width + 2.0)) as usize).max(1);
        let omitted = if column_count < slots.len() { slots.len() + 1 - column_count } else { 0 };
        slots.truncate(slots.len() - omitted);
        let column_count = column_count as f64;
        let spare = (area.width - column_count * max_width) / (column_count - 1.0).max(1.0);
        let gap = spare.clamp(2.0, 10.0);
        let width = ((area.width + gap) / column_count - gap).min(max_width);
        let left = area.center().x - (column_count * (width + gap) - gap) / 2.0;
        Columns { slots, omitted, left, width, gap }
    }

    /// Returns each column's slot with the rectangle of its cell, for a row whose top edge is at
    /// `top`.
    pub(super) fn cells(&self, top: f64, height: f64) -> impl Iterator<Item = (Slot, Rect)> {
        let slots = self.slots.iter().enumerate();
        slots.map(move |(index, slot)| (*slot, self.cell(index, top, height)))
    }

    fn cell(&self, index: usize, top: f64, height: f64) -> Rect {
        Rect::new(self.left + index as f64 * (self.width + self.gap), top, self.width, height)
    }

    /// Returns the column labels, such as "S1", vertically centered on `y`. A label starts with
    /// `prefix` if there is space for it.
    pub(super) fn headers(&self, prefix: &str, y: f64) -> Vec<Item> {
        let name = |(slot, cell): (Slot, Rect)| {
            let new = if slot.generation > 0 { "new" } else { "" };
            let wordings: [&str; 4] = [&format!("{prefix}{slot}"), &slot.to_string(), new, ""];
            let name = first_fitting(&wordings, MIN_FONT_SIZE, self.width + self.gap - 2.0);
            let name =
                Shape::centered_label(cell.center(), name, MIN_FONT_SIZE).fill(color(slot.server));
            Item::of_text(format!("name-{slot}"), name)
        };
        self.cells(y, 0.0).map(name).collect()
    }

    /// Returns the cells of `clock` as a row. The cells for which `is_filled` returns true are
    /// highlighted with a solid color.
    pub(super) fn row(
        &self,
        key: &str,
        clock: &PostClock,
        is_filled: &dyn Fn(Slot) -> bool,
        top: f64,
        height: f64,
    ) -> Vec<Item> {
        let draw = |(slot, frame): (Slot, Rect)| {
            let (value, color) = (clock.counts().get(slot), color(slot.server));
            let (fill, ink) =
                if is_filled(slot) { (color, Color::TextOnFill) } else { (color.tint(), color) };
            let size = (0.56 * height).round().max(15.0);
            let value = Shape::centered_label(frame.center(), value.to_string(), size);
            Item::new(format!("{key}-{slot}"), frame).shapes([
                Shape::rect(frame, 6.0).fill(fill).stroke(color, 1.3),
                value.fit_text(frame.width - 4.0).fill(ink),
            ])
        };
        self.cells(top, height).map(draw).chain(self.overflow_label(key, top, height)).collect()
    }

    /// Returns the label at the end of a row that gives the number of omitted entries, such as
    /// "+3", or `None` if all entries fit.
    pub(super) fn overflow_label(&self, key: &str, top: f64, height: f64) -> Option<Item> {
        let center = self.cell(self.slots.len(), top, height).center();
        let wordings: [&str; 2] = [&format!("+{}", self.omitted), "+"];
        let more = Shape::centered_label(
            center,
            first_fitting(&wordings, MIN_FONT_SIZE, self.width),
            MIN_FONT_SIZE,
        );
        (self.omitted > 0)
            .then(|| Item::of_text(format!("{key}-more"), more.fill(Color::MutedText)))
    }
}

/// Formats `count` so that it fits in `max_width` at the smallest font size, abbreviating it as in
/// "12k" or "3e9" if necessary. With `merge=add`, repeated merges can produce numbers of any
/// length.
pub(crate) fn fit_number(count: i128, max_width: f64) -> String {
    let (sign, magnitude) = (if count < 0 { "−" } else { "" }, count.unsigned_abs());
    let digits = magnitude.to_string();
    let mut wordings = vec![format!("{sign}{digits}")];
    for (unit, letter) in [(1_000, 'k'), (1_000_000, 'M')] {
        wordings.extend((magnitude >= unit).then(|| format!("{sign}{}{letter}", magnitude / unit)));
    }
    if magnitude >= 10_000_000 {
        wordings.push(format!("{sign}{}e{}", &digits[..1], digits.len() - 1));
    }
    first_fitting(&wordings, MIN_FONT_SIZE, max_width).to_string()
}

/// Returns a like count with its unit, such as "2 likes", or just the number if that is all that
/// fits in `max_width`.
pub(super) fn fit_likes(count: i128, max_width: f64) -> String {
    let number = fit_number(count, max_width);
    let unit = if count == 1 { "like" } else { "likes" };
    first_fitting(&[format!("{number} {unit}"), number], MIN_FONT_SIZE, max_width).to_string()
}

/// Returns bold text that starts at `start` and is vertically centered on it.
pub(super) fn caption(start: Point, content: impl Into<String>, size: f64) -> Shape {
    Shape::centered_label(start, content, size).anchor(Anchor::Start)
}

/// Returns a thin horizontal divider across the inset panel in `frame`, `y` below its top edge.
pub(super) fn divider(frame: Rect, y: f64) -> Item {
    let line = Shape::line(&[frame.at(14.0, y), frame.at(frame.width - 14.0, y)]);
    Item::new("rule", frame).shape(line.stroke(Color::ThinLine, 1.0)).into_backdrop()
}
