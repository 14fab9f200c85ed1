//! Draws a node's physical clock as ticks on its lane in the space-time diagram. A skewed clock
//! also gets labels for its readings and its jumps, such as "+2s".
//!
//! The ticks are equally far apart in local time, so their spacing shows the clock's drift. In
//! these four lanes, each `┼` is a tick:
//!
//! ```text
//! ┼────┼────┼────┼────┼────┼   An accurate clock: the ticks align with the grid lines.
//! ┼──┼──┼──┼──┼──┼──┼──┼──┼─   A fast clock: the ticks are closer together.
//! ┼────┼──┼────┼────┼────┼──   A clock that is set ahead: the jump is labeled with its size.
//!        +2s
//! ┼────┼╌╌╌╌╌╌╌╌╌╌╌╌╌╌┼────┼   A gap: the clock runs, but the paused node cannot read it.
//! ```
//!
//! A node gets ticks only if the pattern declares the node's clock relevant, or if an intervention
//! sets that clock. No ticks are drawn while the x-axis counts events, because equal distances then
//! do not mean equal durations.

use super::Axis;
use super::layout::Plot;
use crate::label_placement::{BoundingBox, Placer};
use crate::labels::{FONT_SIZE_MIN, Face, text_width};
use crate::shapes::{Anchor, Point, Shape};
use crate::svg::path::PathData;
use lesson::run::clocks::ClockInterval;
use lesson::run::trace::FaultIntervalKind;
use sim::time::{LocalTime, NodeId, Percent, Span, TRUE_RATE_PPM, Time};

/// Number of minor intervals between two major ticks.
const MINOR_TICKS: i64 = 5;
/// Minimum spacing of minor ticks. They are omitted if they would be closer.
const TICK_GAP_MIN: f64 = 3.0;
const TEXT_SIZE: f64 = FONT_SIZE_MIN;
/// The CSS class of the label for a clock jump.
const JUMP: &str = "local-time jump";
/// Maximum number of time labels per lane.
const LABELS_MAX: usize = 24;

struct Tick {
    x: f64,
    local: LocalTime,
    is_major: bool,
}

/// Returns an upper bound on the number of shapes for all ticks and time labels.
pub fn shape_count(plot: &Plot<'_>) -> usize {
    nodes_with_ticks(plot).len() * 2
        + nodes_with_ticks(plot).iter().filter(|node| is_skewed(plot, **node)).count() * 24
}

/// Returns the nodes whose ticks are drawn.
fn nodes_with_ticks(plot: &Plot<'_>) -> Vec<NodeId> {
    match plot.options.axis {
        Axis::Time => plot
            .lanes
            .nodes_with_lane()
            .filter(|node| plot.trace.clocks.is_relevant(*node))
            .collect(),
        Axis::Steps => Vec::new(),
    }
}

/// Whether a node's clock ever deviates from true time.
fn is_skewed(plot: &Plot<'_>, node: NodeId) -> bool {
    plot.trace.clocks.intervals_of(node).iter().any(|interval| !interval.is_accurate())
}

/// Draws the ticks of each lane that has any, split into past and future.
pub fn ticks(plot: &Plot<'_>) -> Vec<Shape> {
    let height = (plot.lane_spacing * 0.12).clamp(2.0, 5.0);
    let mut shapes = Vec::new();
    for node in nodes_with_ticks(plot) {
        let y = plot.lane_y(node);
        let mut paths = [PathData::default(), PathData::default()];
        for tick in node_ticks(plot, node) {
            let half = if tick.is_major { height } else { height * 0.5 };
            let path = &mut paths[usize::from(tick.x > plot.now_x)];
            *path = std::mem::take(path).move_to(tick.x, y - half).down(2.0 * half);
        }
        for (path, class) in paths.into_iter().zip(["local-ticks", "local-ticks future"]) {
            if !path.is_empty() {
                shapes.push(Shape::path(path, class));
            }
        }
    }
    shapes
}

/// Labels skewed clocks with their readings at major ticks, and with their jumps, where there is
/// room.
pub fn time_labels(plot: &Plot<'_>, placer: &mut Placer) -> Vec<Shape> {
    let mut shapes = Vec::new();
    if plot.chip_rows == 0 {
        return shapes;
    }
    for node in nodes_with_ticks(plot).into_iter().filter(|node| is_skewed(plot, *node)) {
        let intervals = plot.trace.clocks.intervals_of(node);
        let jumps =
            intervals.windows(2).map(|pair| (plot.scale.x(pair[1].since.0 as f64), &pair[1]));
        let jumps = jumps.zip(&intervals).filter_map(|((x, new), old)| Some((x, jump(old, new)?)));
        let readings = node_ticks(plot, node).into_iter().filter(|tick| tick.is_major);
        let readings = readings.map(|tick| (tick.x, tick.local.to_string().replacen('-', "−", 1)));
        let future = |x: f64| if x > plot.now_x { " future" } else { "" };
        let mut all: Vec<(f64, String, &str)> = jumps.map(|(x, text)| (x, text, JUMP)).collect();
        all.extend(readings.map(|(x, text)| (x, text, "local-time")));
        for (x, text, class) in all.into_iter().take(LABELS_MAX) {
            let half = text_width(&text, TEXT_SIZE, Face::Sans) / 2.0;
            if x < plot.scale.left + half || x > plot.scale.right - half || x > plot.revealed_x {
                continue;
            }
            let lane = plot.lane_y(node);
            let aside = (x + half + 6.0).min(plot.scale.right - half);
            let centers = [(x, -12.0), (x, 13.0), (aside, -12.0), (aside, 13.0), (x, 27.0)];
            let centers = centers.map(|(x, y)| Point::new(x, lane + y));
            // A reading must stay at its tick, so it tries only the first two positions. The label
            // of a jump may also move aside or further down.
            let centers = if class == JUMP { &centers[..] } else { &centers[..2] };
            let bounds = |at: &Point| BoundingBox::around(*at, 2.0 * half + 4.0, TEXT_SIZE + 1.0);
            if let Some(index) = placer.place(centers.iter().map(bounds)) {
                let at = Point::new(centers[index].x, centers[index].y + 4.2);
                let class = format!("{class}{}", future(x));
                shapes.push(Shape::text(at, Anchor::Middle, text, class));
            }
        }
    }
    shapes
}

/// Describes a change to a clock by the size of the jump ("+2s"), the new rate ("150%") or both.
/// Returns `None` if neither changed.
fn jump(old: &ClockInterval, new: &ClockInterval) -> Option<String> {
    let at = new.since;
    let by = new.clock.local(at).0.saturating_sub(old.clock.local(at).0);
    let rate = (new.clock.rate_ppm() != old.clock.rate_ppm())
        .then(|| Percent(new.clock.rate_ppm()).to_string());
    let sign = if by < 0 { '−' } else { '+' };
    let by = (by != 0).then(|| format!("{sign}{}", Span(by.unsigned_abs())));
    match (by, rate) {
        (Some(by), Some(rate)) => Some(format!("{by}, {rate}")),
        (by, rate) => by.or(rate),
    }
}

/// Returns the ticks of a node's clock within the window, from left to right.
fn node_ticks(plot: &Plot<'_>, node: NodeId) -> Vec<Tick> {
    let scale = &plot.scale;
    let (step, width) = scale.tick_interval();
    let (first, last) = (scale.value(scale.left).max(0.0), scale.value(scale.right).max(0.0));
    let stopped_ranges = stopped_ranges(plot, node);
    let mut ticks = Vec::new();
    for interval in plot.trace.clocks.intervals_of(node) {
        let since = Time((first as u64).max(interval.since.0));
        let until = Time((last as u64 + 1).min(interval.until.map_or(u64::MAX, |until| until.0)));
        if since >= until {
            continue;
        }
        let rate = f64::from(interval.clock.rate_ppm()) / f64::from(TRUE_RATE_PPM);
        let has_minor_ticks =
            width / (rate * MINOR_TICKS as f64) >= TICK_GAP_MIN && step % MINOR_TICKS == 0;
        let tick_step = if has_minor_ticks { step / MINOR_TICKS } else { step };
        let (from, to) = (interval.clock.local(since).0, interval.clock.local(until).0);
        let first = from.div_euclid(tick_step) + i64::from(from.rem_euclid(tick_step) > 0);
        for number in first..=to.div_euclid(tick_step) {
            let local = LocalTime(number.saturating_mul(tick_step));
            let time = interval.clock.true_time_of_local(local, since);
            let x = scale.x(time.0 as f64);
            let hidden = stopped_ranges.iter().any(|(from, to)| *from < x && x < *to);
            if time < until && !hidden && scale.contains(x) && x <= plot.revealed_x {
                ticks.push(Tick { x, local, is_major: local.0.rem_euclid(step) == 0 });
            }
        }
    }
    ticks
}

/// Returns the x-ranges in which a node cannot read its clock, because it is paused or down.
fn stopped_ranges(plot: &Plot<'_>, node: NodeId) -> Vec<(f64, f64)> {
    let stops_node = |kind: &FaultIntervalKind| match kind {
        FaultIntervalKind::Paused(stopped) | FaultIntervalKind::Down(stopped) => *stopped == node,
        _ => false,
    };
    let fault_intervals =
        plot.trace.fault_intervals.iter().filter(|interval| stops_node(&interval.kind));
    let x = |event: u32| plot.scale.x_event(plot.trace, event);
    fault_intervals.map(|it| (x(it.start_event), it.end_event.map_or(f64::INFINITY, x))).collect()
}
