//! Implements the **Check a snapshot** tool. The user picks a point in each node's history, and
//! together these points form a cut. This file decides whether the cut is consistent, and describes
//! the result, including the number of messages in the channels (in flight). A link stores the cut
//! as `cut=`.
//!
//! A node's point is called its frontier. The node's events up to the frontier are inside the cut,
//! and its later events are outside. A message can cross the cut in two ways:
//!
//! | A message is sent | It is received | Result |
//! |---|---|---|
//! | Inside the cut | Outside it | The message is in a channel, which is consistent |
//! | Outside the cut | Inside it | The message is an orphan, so the cut is inconsistent |
//!
//! A cut is consistent if it is closed under happened-before: no event inside depends on an event
//! outside. A consistent cut is a global state that the cluster could have been in. The messages
//! that cross the cut are the state of the channels (Chandy & Lamport 1985, "Distributed snapshots:
//! determining global states of distributed systems").
//!
//! No node observes the loss of a message, so a loss never makes a cut inconsistent. Some events,
//! such as the start of the run, are global and belong to no node. A global event is inside the cut
//! if it is at or before the frontier of every node.

use super::trace::{Message, MessageOutcome, Record, RecordKind, Trace};
use sim::time::NodeId;

/// A cut: for each node, the event index up to which that node's events are inside.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Cut {
    frontier: Vec<u32>,
}

/// The result of checking a cut for consistency.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct CutVerdict {
    /// Whether no event inside depends on an event outside.
    pub consistent: bool,
    /// The messages that were sent inside the cut, and neither delivered nor lost inside it.
    pub in_flight_messages: Vec<u32>,
    /// The orphan messages: delivered inside the cut, but sent outside it.
    pub orphan_messages: Vec<u32>,
    /// The events inside the cut that depend on an outside event, but not through a message. An
    /// example is a command that was issued in reaction to the outside event.
    pub dependent_events: Vec<u32>,
}

impl Cut {
    /// Returns the vertical cut right after `event`, in which every node has `event` as its
    /// frontier. Such a cut is always consistent.
    pub fn at(trace: &Trace, event: u32) -> Cut {
        Cut { frontier: vec![event.min(trace.last()); trace.cast.len()] }
    }

    /// Returns this cut with the frontier of `node` moved to right after `event`.
    pub fn with_frontier(&self, node: NodeId, event: u32) -> Cut {
        let mut cut = self.clone();
        if let Some(last) = cut.frontier.get_mut(node.index()) {
            *last = event;
        }
        cut
    }

    /// Returns the frontier of `node`: its later events are outside the cut.
    pub fn frontier(&self, node: NodeId) -> u32 {
        self.frontier.get(node.index()).copied().unwrap_or(0)
    }

    /// Formats the cut for a link: "12" if all nodes have the same frontier, or else one frontier
    /// per node in id order, such as "12,9,12".
    pub fn text(&self) -> String {
        let mut texts: Vec<String> = self.frontier.iter().map(u32::to_string).collect();
        texts.dedup();
        if texts.len() > 1 {
            texts = self.frontier.iter().map(u32::to_string).collect();
        }
        texts.join(",")
    }

    /// Parses the output of [`text`](Self::text). Events beyond the end of the run are clamped.
    pub fn read(trace: &Trace, text: &str) -> Option<Cut> {
        let mut frontier = Vec::new();
        for part in text.split(',') {
            if frontier.len() == trace.cast.len() {
                return None;
            }
            frontier.push(part.parse::<u32>().ok()?.min(trace.last()));
        }
        match frontier.len() {
            1 => Some(Cut::at(trace, frontier[0])),
            many => (many == trace.cast.len()).then_some(Cut { frontier }),
        }
    }

    /// Whether event `at` is inside the cut.
    pub fn contains(&self, trace: &Trace, at: u32) -> bool {
        match trace.record(at).node {
            Some(node) => at <= self.frontier(node),
            None => self.frontier.iter().all(|last| at <= *last),
        }
    }

    /// Checks whether the cut is consistent, and finds the messages in its channels.
    pub fn check_consistency(&self, trace: &Trace) -> CutVerdict {
        let inside: Vec<bool> = (0..=trace.last()).map(|at| self.contains(trace, at)).collect();
        let inside = |at: u32| inside[at as usize];
        let (mut in_flight_messages, mut orphan_messages) = (Vec::new(), Vec::new());
        for (id, message) in (0..).zip(&trace.messages) {
            let sent = inside(origin(trace, message));
            let has_ended = match message.outcome {
                MessageOutcome::Arrived(event) | MessageOutcome::Lost(event, _) => inside(event),
                MessageOutcome::InFlight(_) => false,
            };
            match (sent, has_ended, message.outcome) {
                (true, false, _) if inside(message.send_event) => in_flight_messages.push(id),
                (false, true, MessageOutcome::Arrived(_)) => orphan_messages.push(id),
                _ => {}
            }
        }
        let dependent_events = outside_dependents(trace, inside, &orphan_messages);
        let consistent = orphan_messages.is_empty() && dependent_events.is_empty();
        CutVerdict { consistent, in_flight_messages, orphan_messages, dependent_events }
    }
}

/// Whether a node observes the event, which excludes global events and message losses.
fn is_observed(record: &Record) -> bool {
    record.node.is_some() && record.kind != RecordKind::Lost
}

/// Returns the event in which a node sent `message`. For a duplicate that an intervention made,
/// this is the event that sent the original.
fn origin(trace: &Trace, message: &Message) -> u32 {
    let is_injected = trace.record(message.send_event).kind == RecordKind::MessageFault;
    let original = message.copy_of.filter(|_| is_injected);
    original
        .and_then(|id| trace.messages.get(id as usize))
        .map_or(message.send_event, |message| message.send_event)
}

/// Returns the events inside the cut that depend on an event outside, except the deliveries of
/// orphan messages.
fn outside_dependents(trace: &Trace, inside: impl Fn(u32) -> bool, orphans: &[u32]) -> Vec<u32> {
    // For each event, whether it depends on a node's event outside the cut, either directly or
    // through events that no node observes.
    let mut depends_on_outside = vec![false; trace.records.len()];
    let mut dependents = Vec::new();
    for at in 0..=trace.last() {
        let record = trace.record(at);
        let outside =
            |predecessor: u32| is_observed(trace.record(predecessor)) && !inside(predecessor);
        let tainted = |predecessor: u32| {
            outside(predecessor)
                || !is_observed(trace.record(predecessor))
                    && depends_on_outside[predecessor as usize]
        };
        let mut predecessors = trace.predecessors(at);
        let is_tainted = predecessors.any(tainted);
        depends_on_outside[at as usize] = is_tainted;
        let arrived = record.kind == RecordKind::Deliver;
        let orphan = record.message.is_some_and(|id| arrived && orphans.binary_search(&id).is_ok());
        if is_tainted && !orphan && is_observed(record) && inside(at) {
            dependents.push(at);
        }
    }
    dependents
}

impl CutVerdict {
    /// Describes the verdict and its reason.
    pub fn sentence(&self, trace: &Trace) -> String {
        if let Some(message) =
            self.orphan_messages.first().and_then(|id| trace.messages.get(*id as usize))
        {
            let more = match self.orphan_messages.len() - 1 {
                0 => String::new(),
                1 => " 1 more message arrives before it is sent.".to_string(),
                more => format!(" {more} more messages arrive before they are sent."),
            };
            let arrived = match message.outcome {
                MessageOutcome::Arrived(event) | MessageOutcome::Lost(event, _) => event,
                MessageOutcome::InFlight(_) => 0,
            };
            let (from, to) = (trace.name(message.name.from), trace.name(message.name.to));
            return format!(
                "Not consistent: {} has arrived at {to} (event {arrived}), but {from} has not \
                 sent it yet (event {} lies after the cut).{more}",
                crate::lesson::text::quote_title_if_needed(trace.message_title(message)),
                origin(trace, message),
            );
        }
        if let Some(at) = self.dependent_events.first() {
            let cause_text = match trace.record(*at).cause {
                Some(cause) => format!("event {cause}"),
                None => "an event".to_string(),
            };
            return format!(
                "Not consistent: event {at} lies before the cut, but it was asked for because of \
                 {cause_text}, which lies after the cut."
            );
        }
        let channels = match self.in_flight_messages.len() {
            0 => "No message is in a channel.".to_string(),
            1 => "1 message is in a channel.".to_string(),
            many => format!("{many} messages are in the channels."),
        };
        format!("Consistent: no message arrives before it is sent. {channels}")
    }
}
