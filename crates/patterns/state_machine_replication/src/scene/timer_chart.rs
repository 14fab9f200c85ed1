//! A chart of the election timers up to the moment at which the first one ran out. It replaces the
//! table of logs in the story parts about timeouts, and shows the heartbeats that reset the timers.

use super::{SceneContext, cue};
use crate::engine::message::{Message, Note};
use crate::text::letter;
use lesson::draw::text::{self, MIN_FONT_SIZE};
use lesson::draw::{Anchor, Color, Item, Point, Rect, Shape, Sign, things};
use sim::{NodeId, Time};

/// The timeout that began the latest election, and the chart's time axis.
struct Chart<'c> {
    ctx: &'c SceneContext<'c>,
    /// The node whose timer ran out first.
    first: NodeId,
    /// The last event before that timeout.
    event: u32,
    timeout: Time,
    start: Time,
    end: Time,
}

/// Returns the chart, if the current story part asks for it.
pub(super) fn item(ctx: &SceneContext<'_>) -> Option<Item> {
    if !ctx.shot.has_cue(cue::VOTING) && !ctx.shot.has_cue(cue::SILENCE) {
        return None;
    }
    let (chart, frame) = (Chart::of(ctx)?, ctx.layout.grid.frame);
    let title = if ctx.shot.has_cue(cue::VOTING) {
        "Election timers of random length"
    } else {
        "Election timers over time"
    };
    let mut panel = things::titled_panel("timers", frame, title, Color::ThinLine);
    if ctx.layout.is_narrow() {
        let title = Shape::text(frame.at(12.0, 14.0), title, MIN_FONT_SIZE);
        panel.shapes[1] = title.bold().fill(Color::MutedText);
    }
    Some(panel.children(ctx.raft.servers().map(|id| chart.row(id))))
}

impl<'c> Chart<'c> {
    fn of(ctx: &'c SceneContext<'c>) -> Option<Chart<'c>> {
        let (trace, notes) = (ctx.shot.trace, ctx.shot.notes());
        let since = notes.iter().rposition(|it| matches!(it.2, Note::Leads { .. })).unwrap_or(0);
        let mut timeouts = notes[since..].iter().filter(|it| matches!(it.2, Note::Stands { .. }));
        // A timer may also have run out while the leader was alive.
        let &(event, first, _) =
            if ctx.shot.has_cue(cue::SILENCE) { timeouts.next_back()? } else { timeouts.next()? };
        let event = event.checked_sub(1)?;
        let timer = trace.countdown(first, event)?;
        // Leave room for the last few heartbeats.
        let start = Time(timer.start.0.saturating_sub(ctx.raft.heartbeat.0 * 5 / 2));
        let timers = ctx.raft.servers().filter_map(|id| trace.countdown(id, event));
        let end = timers.map(|it| it.due).max()?;
        Some(Chart { ctx, first, event, timeout: timer.due, start, end })
    }

    fn x(&self, time: Time) -> f64 {
        let grid = &self.ctx.layout.grid;
        let share = time.since(self.start).as_ms() / self.end.since(self.start).as_ms();
        grid.cells.x + 4.0 + share * (grid.frame.right() - grid.cells.x - 16.0)
    }

    /// Returns the times at which `id` sent or received a heartbeat.
    fn heartbeats(&self, id: NodeId) -> Vec<Time> {
        let time = |event| self.ctx.shot.trace.record(event).time;
        let all = self.ctx.shot.deliveries().filter(|(_, sent)| {
            matches!(sent.message, Message::Append { .. }) && time(sent.send_event) >= self.start
        });
        let own = all.filter(|(_, sent)| sent.to == id || sent.from == id);
        let mut times: Vec<Time> = own
            .map(|(arrival, sent)| time(if sent.to == id { arrival } else { sent.send_event }))
            .collect();
        times.dedup();
        times
    }

    fn row(&self, id: NodeId) -> Item {
        let grid = &self.ctx.layout.grid;
        let y = grid.cells.y + f64::from(id.0) * grid.row_height;
        let frame = Rect::new(grid.frame.x, y, grid.frame.width, grid.row_height);
        let at = |time: Time| Point::new(self.x(time), frame.center().y);
        let name = Shape::centered_label(
            Point::new(grid.cells.x - 12.0, frame.center().y),
            letter(id),
            15.0,
        );
        let heartbeats = self.heartbeats(id);
        let (name, timer) = if self.ctx.is_down(id) {
            let last = at(heartbeats.last().copied().unwrap_or(self.start));
            let label =
                Shape::centered_label(last.offset(32.0, 0.0), "heartbeats stop", MIN_FONT_SIZE);
            let crash = Sign::Bolt.shape(last.offset(20.0, 0.0), Color::Bad, 0.9);
            (name.fill(Color::Bad), vec![crash, label.anchor(Anchor::Start).fill(Color::Bad)])
        } else {
            (name, self.timer(id, frame, &heartbeats))
        };
        let heart = |time: &Time| Sign::Heart.shape(at(*time), Color::Request, 0.85);
        let row = Item::new(format!("timer-{}", letter(id)), frame).with_click_node(id);
        row.shape(name).shapes(timer).shapes(heartbeats.iter().map(heart))
    }

    /// Draws the timers that heartbeats cut short, and then the whole length of the last timer. It
    /// is filled as far as it had run at the timeout.
    fn timer(&self, id: NodeId, row: Rect, resets: &[Time]) -> Vec<Shape> {
        let Some(timer) = self.ctx.shot.trace.countdown(id, self.event) else { return Vec::new() };
        let height = (row.height - 2.0).min(26.0);
        let bar = |from: Time, to: Time| {
            let (x, y) = (self.x(from), row.center().y - height / 2.0);
            Rect::new(x, y, self.x(to) - x, height)
        };
        let cut_short = resets.windows(2).map(|pair| bar(pair[0], pair[1]));
        let mut shapes: Vec<Shape> =
            cut_short.map(|it| Shape::rect(it, 5.0).flat_fill(Color::METAL)).collect();
        let (whole, ms) = (bar(timer.start, timer.due), timer.due.since(timer.start).0 / 1_000);
        let length = format!("{ms} ms");
        let (wordings, color, fill) = if id == self.first {
            let wordings = [": runs out first", ": runs out", ""].map(|it| format!("{length}{it}"));
            (wordings.to_vec(), Color::Warn, Color::Warn.tint())
        } else {
            (vec![length], Color::MutedText, Color::METAL)
        };
        let label = text::first_fitting(&wordings, MIN_FONT_SIZE, whole.width - 16.0);
        let label = Shape::centered_label(whole.at(12.0, height / 2.0), label, MIN_FONT_SIZE);
        shapes.extend([
            Shape::rect(bar(timer.start, self.timeout), 5.0).flat_fill(fill),
            Shape::rect(whole, 5.0)
                .hollow()
                .stroke(color, if id == self.first { 2.2 } else { 1.0 }),
            label.anchor(Anchor::Start).fill(if id == self.first { color } else { Color::Ink }),
        ]);
        shapes
    }
}
