//! Draws the reading doctor's speech bubble for a chart of entries: a list in which the confirmed
//! entries that the chart lacks are struck out in red.

use super::SceneContext;
use super::labels::shortened;
use crate::engine::chart::{self, ChartEntry};
use crate::text::names::entry_count;
use lesson::draw::text::{self, MIN_FONT_SIZE};
use lesson::draw::things::{self, Tail};
use lesson::draw::{Color, Item, Rect, Shape};

/// The entries that a read shows, the latest first, and those that it lacks.
pub(super) struct Listing<'s> {
    pub(super) shown: Vec<ChartEntry<'s>>,
    pub(super) missing: Vec<ChartEntry<'s>>,
    /// Number of missing entries that a later chart has overwritten, so that no quorum finds them.
    pub(super) lost: usize,
}

impl<'s> Listing<'s> {
    /// Returns the listing of the latest read, if it is answered and concerns added entries.
    pub(super) fn of(ctx: &'s SceneContext<'_>) -> Option<Listing<'s>> {
        let (read, history) = (ctx.requests.read.as_ref()?, ctx.shot.world.history());
        let copy = read.answer()?;
        let missing = history.missing(copy, history.entries[&read.op].began, ctx.lesson.conflict);
        let lost = missing.iter().filter(|it| copy.covers(it.version, ctx.lesson.conflict)).count();
        let missing: Vec<_> = missing.iter().map(|add| add.entry).collect();
        let shown = chart::union(copy).into_iter().rev().collect();
        (chart::has_chart(copy) || !missing.is_empty()).then_some(Listing { shown, missing, lost })
    }

    pub(super) fn sentence(&self) -> String {
        let has = format!("The chart has {}", entry_count(self.shown.len()));
        match self.missing.first() {
            Some(entry) => format!("{has}, but “{entry}” is missing."),
            None => format!("{has}."),
        }
    }

    /// Returns the bubble. Its entries stand in up to four lines, or side by side if `slot` has
    /// room for only one line.
    pub(super) fn bubble(&self, key: &str, slot: Rect) -> Item {
        const LINE: f64 = 19.0;
        let is_row = slot.height < 2.0 * LINE;
        let (most, total) = (if is_row { 2 } else { 4 }, self.shown.len() + self.missing.len());
        let (count, listed) = (total.min(most), if total > most { most - 1 } else { total });
        let width = (slot.width - 12.0) / if is_row { count as f64 } else { 1.0 };
        let missing = self.missing.iter().map(|entry| (entry, Color::Bad));
        let all = missing.chain(self.shown.iter().map(|entry| (entry, Color::Ink))).take(listed);
        let labeled = all.map(|(entry, ink)| {
            let fits = |full: &String| text::width(full, MIN_FONT_SIZE) < width - 2.0;
            let full = Some(entry.to_string()).filter(|full| (!is_row || count == 1) && fits(full));
            (full.unwrap_or_else(|| shortened(entry.text, width - 4.0)), ink)
        });
        let rest = (total > listed).then(|| (format!("{} more", total - listed), Color::MutedText));
        let lines = if is_row { 1 } else { count };
        let color = if self.missing.is_empty() { Color::Answer } else { Color::Bad };
        let slot = slot.sub_rect(0.0, 0.0, slot.width, slot.height.max(14.0 + LINE * lines as f64));
        let mut bubble = things::bubble(key, slot, &"\n".repeat(lines - 1), color, Tail::Right);
        bubble.shapes.retain(|shape| shape.as_text().is_none());
        for (index, (label, ink)) in labeled.chain(rest).enumerate() {
            let offset = index as f64 - (count - 1) as f64 / 2.0;
            let (x, y) = if is_row { (offset * width, 0.0) } else { (0.0, offset * LINE) };
            let (center, half) =
                (slot.center().offset(x, y), text::width(&label, MIN_FONT_SIZE) / 2.0);
            let strike = Shape::line(&[center.offset(-half, 1.0), center.offset(half, 1.0)]);
            bubble.shapes.push(Shape::centered_label(center, label, MIN_FONT_SIZE).fill(ink));
            bubble.shapes.extend((ink == Color::Bad).then(|| strike.stroke(ink, 1.2)));
        }
        bubble
    }
}
