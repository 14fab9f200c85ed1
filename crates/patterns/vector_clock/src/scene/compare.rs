//! Draws how a server compares a received vector with its own, entry by entry, and finds it
//! "newer", "concurrent" and so on. This is the title and upper half of the inset (the scene's
//! explanatory panel). `merge.rs` draws the lower half.

use super::cells::{Columns, caption, divider, slots};
use super::{Accuracy, INSET, SceneContext, color, merge};
use crate::Merge;
use crate::engine::algorithm::Line;
use crate::engine::feed::VersionOrder;
use crate::engine::message::{Comparison, MergeAction};
use crate::engine::slot::{self, PostClock};
use lesson::draw::text::{self, MIN_FONT_SIZE};
use lesson::draw::{Anchor, Color, Item, Rect, Shape, things};
use sim::{LocalTime, NodeId};
use std::cmp::Ordering;

/// A comparison and its layout in the inset.
pub(super) struct ComparisonPanel<'a, 's> {
    pub(super) ctx: &'a SceneContext<'s>,
    /// The server that compares.
    pub(super) id: NodeId,
    pub(super) comparison: &'a Comparison,
    pub(super) frame: Rect,
    pub(super) columns: Columns,
    /// Whether the vectors have just two entries, which leaves space beside them.
    pub(super) is_short: bool,
    /// The top edges of the received, local and merged rows.
    pub(super) tops: [f64; 3],
    pub(super) row_height: f64,
}

/// Returns the word and the color for the result of a comparison.
pub(super) fn verdict(found: VersionOrder) -> (&'static str, Color) {
    match found {
        VersionOrder::Same => ("equal", Color::Ink),
        VersionOrder::Older => ("older", Color::Ink),
        VersionOrder::Newer => ("newer", Color::Answer),
        VersionOrder::Concurrent => ("concurrent", Color::Warn),
    }
}

pub(super) fn inset(ctx: &SceneContext<'_>, id: NodeId, comparison: &Comparison) -> Item {
    let panel = ComparisonPanel::new(ctx, id, comparison);
    let is_wrong = ctx.accuracy(id) == Accuracy::Wrong;
    let border = if is_wrong { Color::Bad } else { Color::ThinLine };
    things::titled_panel(INSET, panel.frame, &panel.title(), border)
        .children(panel.clocks())
        .children(panel.verdict())
        .child(divider(panel.frame, ctx.layout.pick(176.0, 96.0)))
        .children(merge::items(&panel))
}

impl<'a, 's> ComparisonPanel<'a, 's> {
    fn new(ctx: &'a SceneContext<'s>, id: NodeId, comparison: &'a Comparison) -> Self {
        let (frame, layout) = (ctx.layout.inset(), &ctx.layout);
        let clocks = [&comparison.theirs, &comparison.mine];
        let is_short = slots(&clocks, &[]).len() == 2;
        let (left, width) = if is_short {
            layout.pick((130.0, 98.0), (78.0, 60.0))
        } else {
            layout.pick((108.0, frame.width - 124.0), (76.0, 88.0))
        };
        let area = frame.sub_rect(left, 0.0, width, 0.0);
        let columns = Columns::new(&clocks, &[], area, layout.pick(44.0, 28.0));
        let tops = layout.pick([60.0, 127.0, 188.0], [30.0, 68.0, 110.0]).map(|top| frame.y + top);
        let row_height = layout.pick(36.0, 22.0);
        ComparisonPanel { ctx, id, comparison, frame, columns, is_short, tops, row_height }
    }

    fn title(&self) -> String {
        let name = slot::server(self.id);
        let has_updates =
            matches!(self.comparison.found, VersionOrder::Newer | VersionOrder::Concurrent);
        if !(self.is_short && self.ctx.layout.is_wide()) {
            format!("{name} compares")
        } else if has_updates && self.comparison.merges == MergeAction::By(Merge::Add) {
            format!("{name} compares, then adds the totals")
        } else {
            format!("{name} compares the two clocks")
        }
    }

    /// Returns the label of a row.
    pub(super) fn row_name(&self, row: usize, name: &str) -> Item {
        Item::of_text(name, self.row_text(row, name, 0.0))
    }

    /// Returns a text at the start of a row, `dy` below its middle.
    fn row_text(&self, row: usize, text: &str, dy: f64) -> Shape {
        let (indent, size) = self.ctx.layout.pick((16.0, 14.0), (12.0, MIN_FONT_SIZE));
        let middle = self.tops[row] - self.frame.y + self.row_height / 2.0;
        caption(self.frame.at(indent, middle + dy), text, size)
    }

    /// Returns the label of the copy that `holder` had with this `clock`, and its timestamp if
    /// counts have one.
    fn copy_label(&self, row: usize, name: &str, clock: &PostClock, holder: NodeId) -> Vec<Item> {
        let ctx = self.ctx;
        let written = ctx.clicks_in(clock, holder).into_iter().map(|it| ctx.timestamp(it)).max();
        let Some(written) = written.filter(|_| ctx.shows_timestamps()) else {
            return vec![self.row_name(row, name)];
        };
        let seconds = LocalTime(written.0 - written.0 % 1_000_000).to_string();
        let wordings = [format!("at {written}"), written.to_string(), seconds, "…".to_string()];
        let time = text::first_fitting(&wordings, 14.0, ctx.layout.pick(88.0, 62.0));
        let (up, down) = ctx.layout.pick((-9.0, 9.0), (-5.0, 9.0));
        vec![
            Item::of_text(name, self.row_text(row, name, up)),
            Item::of_text(
                format!("time-{row}"),
                self.row_text(row, time, down).fill(Color::MutedText),
            ),
        ]
    }

    /// Returns the rows of the received and the local vector, with `<`, `=` or `>` between each
    /// pair of cells. The larger cell of each pair is highlighted.
    fn clocks(&self) -> Vec<Item> {
        let Comparison { theirs, mine, .. } = self.comparison;
        let (layout, height) = (&self.ctx.layout, self.row_height);
        let order = |slot| theirs.counts().get(slot).cmp(&mine.counts().get(slot));
        let mut items = self.copy_label(0, "Received", theirs, self.comparison.from);
        items.extend(self.copy_label(1, "Its own", mine, self.id));
        if layout.is_wide() {
            items.extend(self.columns.headers("", self.tops[0] - 11.0));
        }
        items.extend(self.columns.row(
            "received",
            theirs,
            &|it| order(it).is_gt(),
            self.tops[0],
            height,
        ));
        items.extend(self.columns.row("own", mine, &|it| order(it).is_lt(), self.tops[1], height));
        for (slot, gap) in
            self.columns.cells(self.tops[0] + height, self.tops[1] - self.tops[0] - height)
        {
            let (sign, ink) = match order(slot) {
                Ordering::Greater => (">", color(slot.server)),
                Ordering::Less => ("<", color(slot.server)),
                Ordering::Equal => ("=", Color::MutedText),
            };
            let sign = Shape::centered_label(
                gap.center().offset(0.0, -1.0),
                sign,
                layout.pick(22.0, 16.0),
            );
            items.push(Item::of_text(format!("sign-{slot}"), sign.fill(ink)));
        }
        items
    }

    /// Returns whether the two vectors are concurrent but the server did not notice, because the
    /// `by-entry` rule is off and it compared their sums.
    pub(super) fn is_misjudged(&self) -> bool {
        let Comparison { theirs, mine, .. } = self.comparison;
        !self.ctx.lesson.is_enabled(Line::ByEntry) && theirs.relation(mine).is_none()
    }

    /// Returns the word for the result of the comparison, such as "concurrent". It appears beside
    /// the vectors if they have two entries, and otherwise beside the title.
    fn verdict(&self) -> Vec<Item> {
        let (word, color) = verdict(self.comparison.found);
        let color = if self.is_misjudged() { Color::Bad } else { color };
        let (frame, key) = (self.frame, format!("verdict-{word}"));
        let middle = (self.tops[0] + self.tops[1] + self.row_height) / 2.0 - frame.y;
        if !self.ctx.layout.is_wide() {
            let (x, y) = if self.is_short {
                (146.0 + text::width(word, MIN_FONT_SIZE), middle)
            } else {
                (frame.width - 10.0, 17.0)
            };
            let word =
                Shape::centered_label(frame.at(x, y), word, MIN_FONT_SIZE).anchor(Anchor::End);
            return vec![Item::of_text(key, word.fill(color))];
        }
        if !self.is_short {
            let center = frame.at(frame.width - 14.0 - things::chip_width(word, None) / 2.0, 22.0);
            return vec![things::chip(&key, center, word, color, None)];
        }
        let bracket = Shape::path(frame.at(238.0, middle - 50.0), "M0 0h8v100h-8");
        vec![
            Item::new("bracket", frame).shape(bracket.stroke(Color::ThinLine, 1.5)).into_backdrop(),
            things::chip(&key, frame.at(312.0, middle), word, color, None),
        ]
    }
}
