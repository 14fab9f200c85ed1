//! Draws the events of the space-time diagram: a marker for each kind (such as a timer or a crash),
//! rings around the current and the selected event, and the red line where a guarantee first
//! breaks. The markers' shapes are in `crates/view/src/symbols.rs`.

use super::layout::{Plot, RAIL_Y};
use crate::labels;
use crate::shapes::{Group, Point, Shape, Target};
use crate::svg::path::PathData;
use crate::symbols;
use lesson::run::trace::{
    FaultIntervalKind, MessageRole, Record, RecordKind, Relation, VerdictStatus,
};
use sim::sorted::SortedMap;

/// The events that start or end a fault, by event number.
pub type FaultTransitions = SortedMap<u32, FaultTransition>;

/// The start or end of a fault.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub enum FaultTransition {
    /// A node crashes, or network links are cut.
    Crash,
    /// A node pauses.
    Pause,
    /// A node's clock is set to a wrong time or rate.
    ClockSkew,
    /// A node's disk speed is changed.
    SlowDisk,
    /// A node, its clock, its disk or the network recovers.
    Recovery,
}

/// Returns the events that start or end a fault in this run.
pub fn fault_transitions(plot: &Plot<'_>) -> FaultTransitions {
    let mut transitions = FaultTransitions::new();
    for interval in &plot.trace.fault_intervals {
        if let Some(end) = interval.end_event {
            transitions.entry(end).or_insert(FaultTransition::Recovery);
        }
    }
    // Crashing a paused node ends one fault and starts another in the same event. Insert the starts
    // last, so that such an event is drawn as a start.
    for interval in &plot.trace.fault_intervals {
        let transition = match interval.kind {
            FaultIntervalKind::Paused(_) => FaultTransition::Pause,
            FaultIntervalKind::ClockSkewed(_) => FaultTransition::ClockSkew,
            FaultIntervalKind::SlowDisk(_) => FaultTransition::SlowDisk,
            FaultIntervalKind::Down(_) | FaultIntervalKind::Cut(_) => FaultTransition::Crash,
        };
        transitions.insert(interval.start_event, transition);
    }
    transitions
}

/// Draws the marker of event `at`, with an optional accessible label.
pub fn event(
    plot: &Plot<'_>,
    at: u32,
    transitions: &FaultTransitions,
    label: Option<String>,
) -> Group {
    let record = plot.trace.record(at);
    let role = message_role(plot, record);
    let mut class = format!("event {}", labels::kind_class(record.kind));
    if let Some(role) = role {
        class.push(' ');
        class.push_str(labels::role_class(role));
    }
    let mut shapes = Vec::new();
    if at == plot.cursor {
        class.push_str(" now");
        shapes.push(symbols::disc(8.5, "event-now"));
    }
    if plot.relation(at) == Some(Relation::Same) {
        shapes.push(symbols::disc(11.5, "event-selected"));
    }
    if plot.highlight_state.is_compared(at) {
        shapes.push(symbols::frame(10.5, "event-compared"));
    }
    let r = (plot.lane_spacing * 0.2).clamp(1.6, 4.0);
    shapes.push(marker(record.kind, role, transitions.get(&at).copied(), r));
    let crashed =
        record.kind != RecordKind::Fault && transitions.get(&at) == Some(&FaultTransition::Crash);
    if crashed {
        // The node crashed in the middle of the step.
        shapes.push(symbols::cross(Point::default(), r * 1.6, "cross"));
    }
    let target = Target::Event(at);
    plot.push_state_classes(&mut class, target, at, plot.relation(at));
    Group {
        at: plot.position(at),
        class: class.into(),
        target: Some(target),
        label,
        shapes,
        ..Group::default()
    }
}

/// Returns the role of the event's message. That is the message that arrived or was lost in the
/// event, or else the first one that the event sent.
fn message_role(plot: &Plot<'_>, record: &Record) -> Option<MessageRole> {
    let message = record.message.or_else(|| record.sent.first().copied())?;
    let sent = plot.trace.messages.get(message as usize)?;
    Some(sent.role)
}

fn marker(
    kind: RecordKind,
    role: Option<MessageRole>,
    transition: Option<FaultTransition>,
    r: f64,
) -> Shape {
    let origin = Point::default();
    match (kind, transition) {
        (RecordKind::Fault, Some(FaultTransition::Recovery)) => {
            symbols::check_mark(r * 1.2, "mark tick")
        }
        (RecordKind::Fault, Some(FaultTransition::Pause)) => {
            symbols::pause(origin, r * 1.3, "pause")
        }
        (RecordKind::Fault, Some(FaultTransition::Crash)) => {
            symbols::cross(origin, r * 1.4, "cross")
        }
        (RecordKind::Fault, Some(FaultTransition::ClockSkew)) => {
            symbols::clock(r * 1.4, "mark clock")
        }
        (RecordKind::Fault, Some(FaultTransition::SlowDisk)) => {
            symbols::disk(r * 1.4, "mark clock")
        }
        // This fault event starts or ends no fault interval: it takes effect later, or had no
        // effect.
        (RecordKind::Fault, None) => symbols::intervention_marker(r * 0.9, "mark"),
        (RecordKind::Lost, _) => symbols::cross(origin, r, "cross"),
        (RecordKind::Deliver, _) => symbols::role_mark(role.unwrap_or(MessageRole::Request), r),
        (RecordKind::Timer, _) => symbols::disc(r * 0.9, "mark"),
        (RecordKind::Fsynced, _) => symbols::fsync_marker(r, "mark"),
        (RecordKind::Command | RecordKind::MessageFault, _) => {
            symbols::intervention_marker(r * 0.9, "mark")
        }
        (RecordKind::Start, _) => {
            Shape::path(PathData::default().move_to(0.0, -r * 1.4).down(r * 2.8), "mark")
        }
    }
}

/// Draws a red line at event `at` if it is the first to violate some guarantee. Otherwise returns
/// `None`.
pub fn violation_line(plot: &Plot<'_>, at: u32) -> Option<Group> {
    let record = plot.trace.record(at);
    if record.violated_guarantees.is_empty() {
        return None;
    }
    let point = plot.position(at);
    let (top, bottom) = match record.node {
        Some(node) => (
            plot.lane_y(node) - plot.lane_spacing * 0.45,
            plot.lane_y(node) + plot.lane_spacing * 0.4,
        ),
        None => (RAIL_Y, plot.bottom()),
    };
    let describe = |number: &u32| {
        let verdict = plot.trace.verdicts.get(*number as usize)?;
        let why = match &verdict.status {
            VerdictStatus::Broken(_, why) => why.as_str(),
            _ => "",
        };
        Some(format!("broken at event {at}: {}. {why}", verdict.title))
    };
    let label: Vec<String> = record.violated_guarantees.iter().filter_map(describe).collect();
    let mut class = "break".to_string();
    let target = Target::Event(at);
    plot.push_state_classes(&mut class, target, at, None);
    let end = Point::new(0.0, bottom.min(plot.bottom() - 4.0));
    Some(Group {
        at: Point::new(point.x, 0.0),
        class: class.into(),
        target: Some(target),
        label: Some(label.join(" ")),
        shapes: vec![
            Shape::line(Point::new(0.0, top), end, "break-line"),
            symbols::cross(end, 4.0, "cross"),
        ],
        ..Group::default()
    })
}
