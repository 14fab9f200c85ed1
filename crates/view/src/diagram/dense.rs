//! Draws the space-time diagram when too many events are visible to show each one. Events become
//! tick marks, and message arrivals become a histogram on each lane. Only faults and current or
//! highlighted items are still drawn individually. `detail.rs` decides how many is too many.

use super::arrows::{self, ArrowDetail};
use super::detail::{SINGLES_MAX, Visible, draw_labels, has_flag};
use super::events;
use super::layout::{Plot, relation_class};
use crate::label_placement::Placer;
use crate::labels::{self, role_class};
use crate::shapes::{Shape, Target};
use crate::svg::path::PathData;
use lesson::run::trace::{Message, MessageOutcome, RecordKind, Relation};
use sim::sorted::SortedMap;

/// The width of one histogram bucket, in drawing units.
const BUCKET_WIDTH: f64 = 3.0;

/// Draws `events` as ticks, at most one per unit of width on each lane.
pub fn event_ticks(plot: &Plot<'_>, events: &[u32]) -> Vec<Shape> {
    // Ticks with the same lane and style share one SVG path, so that ten thousand events need only
    // a few elements. A path's key is (y-coordinate, is in the future, CSS class of the causal
    // relation, is a message loss).
    type Key = (i64, bool, &'static str, bool);
    let mut paths: SortedMap<Key, Vec<i64>> = SortedMap::new();
    for event in events {
        let point = plot.position(*event);
        let state = relation_class(plot.relation(*event));
        let lost = plot.trace.record(*event).kind == RecordKind::Lost;
        let key = (point.y.round() as i64, *event > plot.last_past_event, state, lost);
        let columns = paths.entry(key).or_default();
        // The events are in order, so those that round to the same x-coordinate are adjacent.
        let column = point.x.round() as i64;
        if columns.last() != Some(&column) {
            columns.push(column);
        }
    }
    let height = (plot.lane_spacing * 0.3).clamp(2.0, 7.0);
    let mut shapes = Vec::with_capacity(paths.len());
    for ((y, future, state, lost), columns) in paths {
        let mut d = PathData::with_capacity(columns.len());
        let top = y as f64 - height / 2.0;
        for x in columns {
            d = d.move_to(x as f64, top).down(height);
        }
        let lost = if lost { " lost" } else { "" };
        let future = if future { " future" } else { "" };
        shapes.push(Shape::path(d, format!("ticks{lost}{future}{state}")));
    }
    shapes
}

/// Draws, on each lane, a histogram of when the messages to that node arrive or are lost. Each
/// message role has its own bars, and so do lost messages.
pub fn arrival_histograms<'l>(
    plot: &Plot<'_>,
    messages: impl Iterator<Item = &'l Message>,
) -> Vec<Shape> {
    type Key = (u16, bool, &'static str);
    let mut bars: SortedMap<Key, Vec<u32>> = SortedMap::new();
    let columns = ((plot.scale.right - plot.scale.left) / BUCKET_WIDTH) as usize + 1;
    let mut max_count = 1;
    for message in messages {
        let (event, class) = match message.outcome {
            MessageOutcome::Arrived(event) => (event, role_class(message.role)),
            MessageOutcome::Lost(event, _) => (event, "lost"),
            MessageOutcome::InFlight(_) => continue,
        };
        let x = plot.scale.x_event(plot.trace, event);
        if !plot.scale.contains(x) || plot.lanes.row(message.name.to).is_none() {
            continue;
        }
        let key = (message.name.to.0, event > plot.last_past_event, class);
        let counts = bars.entry(key).or_insert_with(|| vec![0; columns]);
        let column = ((x - plot.scale.left) / BUCKET_WIDTH) as usize;
        let count = &mut counts[column.min(columns - 1)];
        *count += 1;
        max_count = max_count.max(*count);
    }
    let max_height = plot.lane_spacing * 0.55;
    let mut shapes = Vec::with_capacity(bars.len());
    for ((node, future, class), counts) in bars {
        let lane = plot.lane_y(sim::time::NodeId(node));
        let mut d = PathData::default();
        for (column, count) in counts.iter().enumerate().filter(|(_, count)| **count > 0) {
            let x = plot.scale.left + (column as f64 + 0.5) * BUCKET_WIDTH + shift(class);
            let height = (max_height * f64::from(*count) / f64::from(max_count)).max(1.0);
            d = d.move_to(x, lane - 3.0).down(-height);
        }
        let future = if future { " future" } else { "" };
        shapes.push(Shape::path(d, format!("density {class}{future}")));
    }
    shapes
}

/// Returns a horizontal offset for the bars with this CSS class, so that the bars of one column do
/// not hide each other.
fn shift(class: &str) -> f64 {
    match class {
        "look-request" => -0.9,
        "look-answer" => -0.3,
        "look-question" => 0.3,
        _ => 0.9,
    }
}

/// Whether `event` is the current or the selected event. Those are always drawn individually.
pub fn is_emphasized(plot: &Plot<'_>, event: u32) -> bool {
    event == plot.cursor || plot.relation(event) == Some(Relation::Same)
}

pub(super) fn draw_dense(
    plot: &Plot<'_>,
    visible: &Visible,
    placer: &mut Placer,
    shapes: &mut Vec<Shape>,
) {
    let trace = plot.trace;
    let messages = visible.messages.iter().map(|id| &trace.messages[*id as usize]);
    shapes.extend(arrival_histograms(
        plot,
        messages.filter(|message| arrows::is_end_revealed(plot, message)),
    ));
    let singles = individual_messages(plot, visible);
    let arrow = |id: &u32| arrows::arrow(plot, *id, ArrowDetail::Full);
    shapes.extend(singles.iter().filter_map(arrow).map(Shape::Group));
    shapes.extend(event_ticks(plot, &visible.events));
    let fault = |at: u32| trace.record(at).kind == RecordKind::Fault;
    let is_focused = |at: &&u32| {
        is_emphasized(plot, **at) || plot.highlight_state.is_highlighted(Target::Event(**at))
    };
    let faults = visible.events.iter().filter(|at| fault(**at) && !is_focused(at));
    let singles = faults.take(SINGLES_MAX);
    for at in singles.chain(visible.events.iter().filter(is_focused)) {
        let label = labels::event_label(trace, *at);
        shapes.push(Shape::Group(events::event(plot, *at, &visible.transitions, Some(label))));
    }
    draw_labels(plot, visible, placer, shapes, |at| has_flag(plot, at));
}

/// Returns the messages that a dense diagram draws individually, the most important last.
fn individual_messages(plot: &Plot<'_>, visible: &Visible) -> Vec<u32> {
    let trace = plot.trace;
    let current = trace.record(plot.cursor);
    let is_current = |id: u32, message: &Message| {
        current.message == Some(id)
            || message.send_event == plot.cursor
            || is_emphasized(plot, message.send_event)
    };
    let is_important = |id: u32, message: &Message| {
        plot.highlight_state.is_highlighted(Target::Message(id))
            || plot.highlight_state.is_in_causal_chain(message)
            || plot.highlight_state.is_orphan(id)
    };
    let (mut important, mut others) = (Vec::new(), Vec::new());
    for id in &visible.messages {
        let message = &trace.messages[*id as usize];
        if is_important(*id, message) {
            important.push(*id);
        } else if is_current(*id, message) {
            others.push(*id);
        }
    }
    important.truncate(SINGLES_MAX);
    others.truncate(SINGLES_MAX - important.len());
    others.extend(important);
    others
}
