//! Draws the labeled bars in the space-time diagram that show how long a node is in some state,
//! such as being in doubt or holding a lock or a lease. Concurrent versions of a value are drawn as
//! a fork instead. The number of bars is limited.
//!
//! A bar lies under the node's horizontal line (its lane). In a fork, the lane branches into one
//! line (strand) per version.
//!
//! In the example below, each dot is an event. Node N1 has a bar for the time in which it is in
//! doubt about transaction t1. Node N2 has a fork with two strands. Each strand is labeled with a
//! version's value and id. The id `A.2` means the second write at node A.
//!
//! ```text
//! N1  ──●───────●─────────────────●────        N2  ──●─╮─────────────────╭─●────
//!          ▐ in doubt: t1 ▌                            ├── 130: A.2 ─────┤
//!                                                      ╰── 60: B.1 ──────╯
//! ```

use super::layout::Plot;
use crate::label_placement::{BoundingBox, Placer};
use crate::labels::{self, FONT_SIZE_MIN, Face, text_width, truncate_to_width};
use crate::shapes::{Anchor, Group, Point, Shape, Target};
use crate::svg::path::PathData;
use lesson::run::trace::StateInterval;
use sim::time::Time;

/// Maximum number of bars. The first ones within the window are drawn.
pub const BARS_MAX: usize = 200;
/// Number of rows for a node's overlapping bars. Further bars share the last row.
const ROWS: usize = 2;
/// Distance from a lane to the top of its first row.
pub const BAR_TOP: f64 = 6.0;
const TEXT_SIZE: f64 = FONT_SIZE_MIN;
const FACE: Face = Face::Sans;
/// The distance by which a label moves right in one step, to avoid other text.
const LABEL_SHIFT: f64 = 12.0;
/// Maximum number of steps by which a label moves right.
const LABEL_SHIFTS_MAX: u32 = 16;
/// Minimum lane spacing at which the strands of a fork have labels.
const FORK_LABELED_GAP: f64 = 60.0;
/// Maximum number of strands drawn in a fork. If there are more, the last label ends with ", and N
/// more".
const STRANDS_MAX: usize = 3;
/// Horizontal distance over which a strand branches off its lane.
const BRANCH_WIDTH: f64 = 7.0;
/// Minimum lane spacing at which bars have labels.
const LABELED_GAP: f64 = 40.0;
/// Minimum lane spacing at which two rows of bars get their full height.
const FULL_HEIGHT_GAP: f64 = 46.0;

/// A bar that is at least partly within the window.
pub struct VisibleBar<'t> {
    bar: &'t StateInterval,
    row: usize,
    /// Its end time. `None` if it never ends, or if the diagram does not show that part of the run
    /// yet.
    end: Option<Time>,
    left: f64,
    /// The x-coordinate that separates its past from its future.
    now: f64,
    right: f64,
}

/// Returns the bars that are at least partly within the window.
pub fn visible_bars<'t>(plot: &Plot<'t>) -> Vec<VisibleBar<'t>> {
    let rows = rows(&plot.trace.state_intervals, plot.trace.cast.len());
    let all = plot.trace.state_intervals.iter().zip(rows);
    all.filter_map(|(bar, row)| visible_bar(plot, bar, row)).take(BARS_MAX).collect()
}

fn visible_bar<'t>(plot: &Plot<'t>, bar: &'t StateInterval, row: usize) -> Option<VisibleBar<'t>> {
    let (scale, hides_future) = (&plot.scale, plot.options.hides_future);
    plot.lanes.row(bar.node)?;
    // While the story waits for a prediction, reveal nothing after the cursor, not even the bar's
    // end.
    let last_revealed = if hides_future { plot.cursor } else { plot.last_revealed };
    let is_fully_revealed = !hides_future && plot.is_fully_revealed();
    if !is_fully_revealed && bar.start_event > last_revealed {
        return None;
    }
    let revealed_until = plot.trace.record(last_revealed).time;
    let end = bar.end(plot.trace).filter(|end| is_fully_revealed || *end <= revealed_until);
    let left = scale.x_event(plot.trace, bar.start_event).max(scale.left);
    let right = match end {
        // Several events can have the same time but different x-coordinates. If an event ends the
        // bar, use that event's position.
        Some(end) => match bar.end_event.filter(|to| plot.trace.record(*to).time == end) {
            Some(to) => scale.x_event(plot.trace, to),
            None => scale.x_time(plot.trace, end),
        },
        None if is_fully_revealed => scale.right,
        None => scale.x_event(plot.trace, last_revealed),
    };
    let right = right.min(scale.right);
    let now = plot.now_x.clamp(left, right.max(left));
    (right > left).then_some(VisibleBar { bar, row, end, left, now, right })
}

impl VisibleBar<'_> {
    /// Returns the bounding box.
    pub fn bounds(&self, plot: &Plot<'_>) -> BoundingBox {
        let (left, right) = (self.left, self.right);
        if self.bar.state.strands.is_empty() {
            let (top, height) = top_and_height(plot, self.bar, self.row);
            return BoundingBox { left, top, right, bottom: top + height };
        }
        let (first, step, count) = strands(plot.lane_spacing, self.bar);
        let top = plot.lane_y(self.bar.node);
        BoundingBox { left, top, right, bottom: top + first + step * (count - 1) as f64 }
    }
}

/// Draws the bars, with labels wherever `placer` has room.
pub fn bars(plot: &Plot<'_>, bars: &[VisibleBar<'_>], placer: &mut Placer) -> Vec<Shape> {
    bars.iter().map(|bar| Shape::Group(bar_group(plot, bar, placer))).collect()
}

/// Returns the number of shapes needed to draw `bar`, assuming that the playhead does not split it
/// into a past and a future part.
pub fn shape_count(bar: &StateInterval) -> usize {
    match bar.state.strands.len().min(STRANDS_MAX) {
        0 => 4,
        strands => 2 + 3 * strands,
    }
}

/// Returns the row of each bar: the first row under its node that is free when the bar begins.
fn rows(bars: &[StateInterval], nodes: usize) -> Vec<usize> {
    // For each node and row, the event at which the row becomes free again. A bar that never ends
    // never frees its row.
    let mut free = vec![[0_u32; ROWS]; nodes];
    let row = |bar: &StateInterval| {
        let free = &mut free[bar.node.index()];
        let until = bar.end_event.unwrap_or(u32::MAX);
        if !bar.state.strands.is_empty() {
            // A fork occupies all rows.
            free.iter_mut().for_each(|free| *free = until.max(*free));
            return 0;
        }
        let row = free.iter().position(|free| *free <= bar.start_event).unwrap_or(ROWS - 1);
        free[row] = until.max(free[row]);
        row
    };
    bars.iter().map(row).collect()
}

fn bar_group(plot: &Plot<'_>, visible: &VisibleBar<'_>, placer: &mut Placer) -> Group {
    let VisibleBar { bar, end, left, now, right, .. } = visible;
    let mut shapes = match bar.state.strands.as_slice() {
        [] => bar_rects(top_and_height(plot, bar, visible.row), (*left, *now, *right)),
        _ => fork(plot, visible),
    };
    shapes.extend(labels_of(plot, visible, placer));
    let name = plot.trace.name(bar.node);
    let (begins, what) = (plot.trace.record(bar.start_event).time, &bar.state.words);
    let strand_list = match bar.state.strands.as_slice() {
        [] => String::new(),
        strands => format!(" ({})", strands.join("; ")),
    };
    let until = match end {
        Some(end) => format!("until {end}"),
        None => "and on".to_string(),
    };
    let mut label = format!("{name}: {what}{strand_list}, from {begins} {until}");
    if let Some(until) = expected_end(plot, bar) {
        label.push_str(&format!("; now it is to last until {until}"));
        shapes.extend(bracket(plot, visible, until));
    }
    let kind = if bar.state.strands.is_empty() { "bar" } else { "bar fork" };
    let mut class = format!("{kind} {}", labels::tone_class(bar.state.tone));
    let target = Target::Event(bar.start_event);
    plot.highlight_state.push_classes(&mut class, target);
    Group {
        class: class.into(),
        target: Some(target),
        label: Some(label),
        shapes,
        ..Group::default()
    }
}

/// Labels a bar, or each strand of a fork, if the lanes are far enough apart.
fn labels_of(plot: &Plot<'_>, visible: &VisibleBar<'_>, placer: &mut Placer) -> Vec<Shape> {
    let VisibleBar { bar, row, left, right, .. } = visible;
    let mut shapes = Vec::new();
    match bar.state.strands.as_slice() {
        [] if plot.lane_spacing >= LABELED_GAP => {
            let (top, height) = top_and_height(plot, bar, *row);
            let at = Point::new(left + 4.0, top + height - 3.0);
            let label = Label { text: &bar.state.words, suffix: "", at, end: right - 4.0 };
            shapes.extend(label.at_free_position(placer).or(label.at(0)));
        }
        all if plot.lane_spacing >= FORK_LABELED_GAP => {
            let (first, step, count) = strands(plot.lane_spacing, bar);
            for (k, strand) in all.iter().take(count).enumerate() {
                let more = match all.len() - count {
                    more if more > 0 && k + 1 == count => format!(", and {more} more"),
                    _ => String::new(),
                };
                let y = plot.lane_y(bar.node) + first + step * k as f64 - 1.6;
                let (at, end) =
                    (Point::new(left + BRANCH_WIDTH + 3.0, y), right - BRANCH_WIDTH - 1.0);
                shapes.extend(
                    Label { text: strand, suffix: &more, at, end }.at_free_position(placer),
                );
            }
        }
        _ => {}
    }
    shapes
}

/// The label of a bar or a strand.
struct Label<'w> {
    text: &'w str,
    /// A suffix, such as ", and 2 more".
    suffix: &'w str,
    /// The start position.
    at: Point,
    /// The x-coordinate by which the text must end.
    end: f64,
}

impl Label<'_> {
    /// Returns the label moved right by `step` steps and truncated to fit. Returns `None` if too
    /// little of it would be left.
    fn at(&self, step: u32) -> Option<Shape> {
        let at = Point::new(self.at.x + LABEL_SHIFT * f64::from(step), self.at.y);
        let text = truncate_to_width(
            &format!("{}{}", self.text, self.suffix),
            self.end - at.x,
            TEXT_SIZE,
            FACE,
        );
        let enough = text.chars().count() >= self.text.chars().count().min(8);
        enough.then(|| Shape::text(at, Anchor::Start, text, "bar-text"))
    }

    /// Returns the label at the first position that is free of other text.
    fn at_free_position(&self, placer: &mut Placer) -> Option<Shape> {
        let bounds = |shape: &Shape| match shape {
            Shape::Text { at, text, .. } => {
                let right = at.x + text_width(text, TEXT_SIZE, FACE);
                BoundingBox { left: at.x, top: at.y - 9.0, right, bottom: at.y + 2.0 }
            }
            _ => unreachable!("a label is a text shape"),
        };
        let mut candidates = (0..=LABEL_SHIFTS_MAX).map_while(|step| self.at(step));
        candidates.find(|shape| placer.place([bounds(shape)]).is_some())
    }
}

/// Returns the time at which `bar` is due to end, such as the expiry time of a lease. The time
/// comes from the node's state at the playhead. Returns `None` unless the bar is open at the
/// playhead and has such a time.
fn expected_end(plot: &Plot<'_>, bar: &StateInterval) -> Option<Time> {
    let at = plot.cursor;
    let open = bar.start_event <= at && bar.end_event.is_none_or(|to| to > at);
    if !open || bar.state.until.is_none() {
        return None;
    }
    let states = plot.trace.state_queries().node_states(at, bar.node);
    let until = states.iter().find(|what| bar.state.is_same_state(what))?.until?;
    (until > plot.trace.record(at).time).then_some(until)
}

/// Draws a bracket from the playhead to a bar's expected end.
fn bracket(plot: &Plot<'_>, visible: &VisibleBar<'_>, until: Time) -> Option<Shape> {
    let (top, height) = top_and_height(plot, visible.bar, visible.row);
    let x = plot.scale.x_time(plot.trace, until);
    let (from, to) = (plot.now_x.max(plot.scale.left), x.min(plot.scale.right));
    // Run along the bottom of the bar, clear of its label.
    let stroke = PathData::default().move_to(from, top + height).line_to(to, top + height);
    let ends = plot.scale.contains(x);
    let stroke = if ends { stroke.move_to(to, top - 1.0).down(height + 2.0) } else { stroke };
    (to > from).then(|| Shape::path(stroke, "bar-until"))
}

/// Returns the y-coordinate of the top of `bar` in the given row, and its height.
fn top_and_height(plot: &Plot<'_>, bar: &StateInterval, row: usize) -> (f64, f64) {
    let height = match plot.lane_spacing {
        FULL_HEIGHT_GAP.. => 14.0,
        LABELED_GAP.. => 11.0,
        gap => (gap * 0.16).clamp(2.0, 5.0),
    };
    (plot.lane_y(bar.node) + BAR_TOP + row as f64 * (height + 1.5), height)
}

/// Draws a bar from `left` to `right`, faint after `now`.
fn bar_rects((top, height): (f64, f64), (left, now, right): (f64, f64, f64)) -> Vec<Shape> {
    let halves = [(left, now, "bar-box"), (now, right, "bar-box future")];
    let halves = halves.into_iter().filter(|(from, to, _)| to > from);
    let rect = |(from, to, class): (f64, f64, &'static str)| {
        let (at, width, class) = (Point::new(from, top), to - from, class.into());
        Shape::Rect { at, width, height, r: 2.0, class }
    };
    halves.map(rect).collect()
}

/// Returns the offset of a fork's first strand from its lane, the spacing of the strands, and the
/// number drawn.
fn strands(gap: f64, bar: &StateInterval) -> (f64, f64, usize) {
    let roomy = gap >= FORK_LABELED_GAP;
    let step = if roomy { 13.0 } else { (gap * 0.12).clamp(2.0, 5.0) };
    let first = if roomy { 15.0 } else { 1.6 * step };
    (first, step, bar.state.strands.len().min(STRANDS_MAX))
}

/// Draws a fork: strands that branch off the lane at its start and rejoin it at its end.
fn fork(plot: &Plot<'_>, visible: &VisibleBar<'_>) -> Vec<Shape> {
    let VisibleBar { bar, end, left, now, right, .. } = visible;
    let (left, now, right) = (*left, *now, *right);
    let lane = plot.lane_y(bar.node);
    // A fork that begins or ends outside the window does not meet the lane at the window's edge.
    let begins = plot.scale.x_event(plot.trace, bar.start_event) >= left;
    let ends = end.is_some() && right < plot.scale.right;
    let (first, step, count) = strands(plot.lane_spacing, bar);
    let branch_width = BRANCH_WIDTH.min((right - left) / 2.0);
    let height = first + step * (count - 1) as f64;
    let (at, width) = (Point::new(left, lane), right - left);
    let mut shapes = vec![Shape::Rect { at, width, height, r: 2.0, class: "fork-box".into() }];
    for k in 0..count {
        let y = lane + first + step * k as f64;
        let polyline = [
            Point::new(left, if begins { lane } else { y }),
            Point::new(left + branch_width, y),
            Point::new(right - branch_width, y),
            Point::new(right, if ends { lane } else { y }),
        ];
        let (past, future) = split_at_x(&polyline, now);
        for (points, class) in [(past, "strand"), (future, "strand future")] {
            if points.len() > 1 {
                shapes.push(Shape::path(PathData::through(&points), class));
            }
        }
    }
    shapes
}

/// Splits a left-to-right polyline at `x`.
fn split_at_x(points: &[Point], x: f64) -> (Vec<Point>, Vec<Point>) {
    let (mut past, mut future) = (Vec::new(), Vec::new());
    for (k, point) in points.iter().enumerate() {
        if point.x <= x {
            past.push(*point);
            continue;
        }
        if let Some(last) = k.checked_sub(1).map(|k| points[k]).filter(|last| last.x <= x) {
            let at = last.toward(*point, (x - last.x) / (point.x - last.x));
            if last.x < x {
                past.push(at);
            }
            future.push(at);
        }
        future.push(*point);
    }
    (past, future)
}
