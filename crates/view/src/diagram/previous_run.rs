//! Draws the ghost in the space-time diagram: the previous run, as thin gray lines behind the
//! current one. It shows only the events and messages that the current run lacks, up to a limit.

use super::fold;
use super::layout::Plot;
use super::routes::{Extent, arc, clip};
use super::{Axis, PreviousRun};
use crate::shapes::{Group, Point, Shape};
use crate::svg::path::PathData;
use crate::symbols;
use lesson::run::trace::{Message, MessageOutcome, Record, RecordKind, Trace};
use sim::time::NodeId;

/// Maximum number of arrows drawn for the ghost. The first ones are kept.
const ARROWS_MAX: usize = 600;
/// Maximum number of events drawn for the ghost.
const EVENTS_MAX: usize = 2_000;
/// Limits the search for a ghost's event or message in the current run. At most this many
/// candidates with the same timestamp are checked.
const CANDIDATES_MAX: usize = 64;
const HEAD_LENGTH: f64 = 6.0;

/// Draws the ghost where it differs from the current run. Returns `None` if nothing is visible.
pub fn previous_run(plot: &Plot<'_>, previous_run: &PreviousRun) -> Option<Group> {
    let other = &*previous_run.trace;
    let mut shapes = Vec::new();
    let (arrows, losses) = arrows(plot, previous_run);
    let marks = marks(plot, previous_run);
    for (stroke, class) in
        [(arrows, "ghost-arrows"), (marks, "ghost-marks"), (losses, "ghost-crosses")]
    {
        if !stroke.is_empty() {
            shapes.push(Shape::path(stroke, class));
        }
    }
    let from = other.record(previous_run.divergence_event);
    let label =
        format!("the other run, from event {} at {} on", previous_run.divergence_event, from.time);
    (!shapes.is_empty()).then(|| Group {
        class: "ghost".into(),
        label: Some(label),
        shapes,
        ..Group::default()
    })
}

/// Returns the x-coordinate of the ghost's event `at` on the current run's axis.
fn x_event(plot: &Plot<'_>, other: &Trace, at: u32) -> f64 {
    match plot.options.axis {
        Axis::Time => plot.scale.x(other.record(at).time.0 as f64),
        Axis::Steps => plot.scale.x(f64::from(at)),
    }
}

/// Returns the range of the ghost's events that may be visible.
fn visible(plot: &Plot<'_>, previous_run: &PreviousRun) -> std::ops::Range<u32> {
    let (other, scale) = (&*previous_run.trace, &plot.scale);
    let from = previous_run
        .divergence_event
        .max(scale.count_events_until(other, scale.value(scale.left) - 1.0));
    from..scale.count_events_until(other, scale.value(scale.right)).max(from)
}

/// Draws the messages that only the ghost has. Returns one path for their arrows, and one for the
/// crosses that mark losses.
fn arrows(plot: &Plot<'_>, previous_run: &PreviousRun) -> (PathData, PathData) {
    let (other, scale) = (&*previous_run.trace, &plot.scale);
    let (mut arrows, mut losses) = (PathData::default(), PathData::default());
    let events = visible(plot, previous_run);
    let sent = other.messages.partition_point(|message| message.send_event < events.end);
    let nodes = plot.trace.cast.len();
    let drawn = |message: &&Message| {
        let (from, to) = (message.name.from.index(), message.name.to.index());
        let (MessageOutcome::Arrived(end) | MessageOutcome::Lost(end, _)) = message.outcome else {
            return false;
        };
        from < nodes
            && to < nodes
            && end >= events.start
            && fold::is_message_shown(plot, message)
            && !has_same_message(plot.trace, other, message)
    };
    for message in other.messages[..sent].iter().filter(drawn).take(ARROWS_MAX) {
        let (end, lost) = match message.outcome {
            MessageOutcome::Arrived(event) => (event, false),
            MessageOutcome::Lost(event, _) => (event, true),
            MessageOutcome::InFlight(_) => continue,
        };
        let start =
            Point::new(x_event(plot, other, message.send_event), plot.lane_y(message.name.from));
        let goal = Point::new(x_event(plot, other, end), plot.arrow_end_y(message));
        let path = if message.name.from == message.name.to {
            arc(plot, start, goal, if lost { Extent::FirstHalf } else { Extent::Whole })
        } else {
            vec![start, goal]
        };
        let shown = clip(&path, scale.left, scale.right);
        if shown.len() > 1 {
            arrows = arrows.append(PathData::through(&shown));
        }
        match path.as_slice() {
            [.., tip] if !scale.contains(tip.x) => {}
            [.., tip] if lost => losses = symbols::append_cross(losses, *tip, 3.0),
            [.., before, tip] => arrows = arrows.append(head(*before, *tip)),
            _ => {}
        }
    }
    (arrows, losses)
}

/// Returns an open arrowhead of two short strokes.
fn head(before: Point, tip: Point) -> PathData {
    let length = before.distance(tip).max(0.01);
    let (dx, dy) = ((tip.x - before.x) / length, (tip.y - before.y) / length);
    let side = |aside: f64| {
        Point::new(tip.x - dx * HEAD_LENGTH - dy * aside, tip.y - dy * HEAD_LENGTH + dx * aside)
    };
    PathData::through(&[side(2.5), tip, side(-2.5)])
}

/// Returns a path with a short vertical tick for each event that only the ghost has.
fn marks(plot: &Plot<'_>, previous_run: &PreviousRun) -> PathData {
    let other = &*previous_run.trace;
    let mut last: Vec<i64> = vec![i64::MIN; plot.trace.cast.len()];
    let mut stroke = PathData::default();
    let mut count = 0;
    for at in visible(plot, previous_run) {
        let record = other.record(at);
        let shown = |node: &NodeId| node.index() < last.len() && plot.lanes.row(*node).is_some();
        let Some(node) = record.node.filter(shown) else { continue };
        let x = x_event(plot, other, at);
        // At most one tick per unit of width.
        let column = x.round() as i64;
        let fresh = last[node.index()] != column && record.kind != RecordKind::Lost;
        if !fresh || !plot.scale.contains(x) || has_same_event(plot.trace, record) {
            continue;
        }
        last[node.index()] = column;
        stroke = stroke.move_to(x, plot.lane_y(node) - 3.5).down(7.0);
        count += 1;
        if count == EVENTS_MAX {
            break;
        }
    }
    stroke
}

/// Whether `trace` has a message that matches `message`, which is from the run `other`. The two
/// must have the same name, label and send time, and the same outcome at the same time.
fn has_same_message(trace: &Trace, other: &Trace, message: &Message) -> bool {
    let end = |run: &Trace, message: &Message| match message.outcome {
        MessageOutcome::Arrived(event) => Some((run.record(event).time, None)),
        MessageOutcome::Lost(event, why) => Some((run.record(event).time, Some(why))),
        MessageOutcome::InFlight(_) => None,
    };
    let first = trace.messages.partition_point(|own| own.sent_at < message.sent_at);
    let candidates =
        trace.messages[first..].iter().take_while(|own| own.sent_at == message.sent_at);
    let ends = end(other, message);
    let mut candidates = candidates
        .take(CANDIDATES_MAX)
        .filter(|own| own.name == message.name && own.label == message.label);
    candidates.any(|own| end(trace, own) == ends)
}

/// Whether `trace` has an event with the same node, time and text as `record`.
fn has_same_event(trace: &Trace, record: &Record) -> bool {
    let time = record.time;
    let first = trace.records.partition_point(|own| own.time < time);
    let candidates = trace.records[first..].iter().take_while(|own| own.time == time);
    candidates.take(CANDIDATES_MAX).any(|own| own.node == record.node && own.text == record.text)
}
