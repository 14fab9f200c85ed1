//! The list "What happened": every handler, request, answer and fault of a run, in the order of its
//! events. This file finds the entries, which is cheap, and `rows.rs` words those that are shown.

mod rows;
#[cfg(test)]
mod quickjs_tests;

use crate::heartbeats::notable_events;
use crate::history::Violation;
use crate::inspect::first_failure;
use crate::protocol::{ChallengeProtocol, HandlerCall, MESSAGE_DELAY, Message, Note, Trigger};
use lesson::run::Trace;
use lesson::run::trace::{FaultIntervalKind, MessageOutcome, RecordKind};
use script::Action;
use sim::simulation::LossReason;
use sim::sorted::sort_by_key;
use sim::{NodeId, SortedSet};
use std::ops::Range;
use std::rc::Rc;

pub use rows::{Detail, Row};

/// The subject of an entry. The numbers are indexes into the trace's messages and fault intervals.
#[derive(Clone)]
enum Subject {
    Call(NodeId, Rc<HandlerCall>),
    /// A client or the store did this. The store has no note for a read.
    Other(NodeId, Option<Note>),
    Began(usize),
    Ended(usize),
    /// A fault that waits for a message, or has no effect.
    Prepared,
    Duplicated(u32),
    Delayed(u32),
    Lost(u32, LossReason),
    Violation(Violation),
    /// The run is not judged from here on, for this reason.
    Unjudged(&'static str),
}

struct Entry {
    event: u32,
    subject: Subject,
    is_routine: bool,
}

/// The entries of a whole trace.
pub struct RunEntries {
    trace: Rc<Trace>,
    protocol: ChallengeProtocol,
    entries: Vec<Entry>,
    /// The content of each message that a server sent or that arrived.
    contents: Vec<Option<Message>>,
}

impl RunEntries {
    /// Returns `None` if `trace` is not the run of a challenge.
    pub fn of(trace: &Rc<Trace>) -> Option<RunEntries> {
        let (mut list, is_unjudged) =
            trace.with_shot::<ChallengeProtocol, _>(trace.last(), |it, shot| {
                let (protocol, contents) = (it.clone(), vec![None; trace.messages.len()]);
                let mut list =
                    RunEntries { trace: trace.clone(), protocol, entries: vec![], contents };
                for (event, sent) in shot.deliveries() {
                    let id = trace.record(event).message.unwrap_or_default();
                    list.contents[id as usize] = Some(sent.message.clone());
                }
                list.add_notes(shot.notes());
                list.add_faults();
                list.add_violations(&shot.world.history().violations);
                (list, shot.world.history().unjudged_reason.is_some())
            })?;
        if is_unjudged {
            list.add_unjudged();
        }
        // A restart precedes its start handler, but a crash in mid-step follows its handler.
        let is_effect = |it: &Entry| !matches!(it.subject, Subject::Ended(_));
        sort_by_key(&mut list.entries, |it| (it.event, is_effect(it)));
        list.mark_routine();
        Some(list)
    }

    /// Leaves out the faults that wait for a message. Each is still listed when it strikes.
    pub fn without_pending_faults(mut self) -> RunEntries {
        self.entries.retain(|it| !matches!(it.subject, Subject::Prepared));
        self
    }

    /// Returns the number of entries up to and including `event`.
    pub fn entry_count_until(&self, event: u32) -> usize {
        self.entries.partition_point(|entry| entry.event <= event)
    }

    /// Returns the indexes of the entries of the latest event that has any, up to `event`.
    pub fn latest_entries_at(&self, event: u32) -> Range<usize> {
        let past = &self.entries[..self.entry_count_until(event)];
        let last = past.last().map_or(0, |entry| entry.event);
        past.partition_point(|entry| entry.event < last)..past.len()
    }

    pub fn is_routine(&self, index: usize) -> bool {
        self.entries[index].is_routine
    }

    /// Returns the events at which a handler ran, in order.
    pub fn handler_events(&self) -> impl DoubleEndedIterator<Item = u32> + '_ {
        let calls = self.entries.iter().filter(|it| matches!(it.subject, Subject::Call(..)));
        calls.map(|entry| entry.event)
    }

    /// Divides the first `count` entries into single entries and stretches of routine ones.
    pub fn group_routine_entries(&self, count: usize) -> Vec<Range<usize>> {
        let mut end = 0;
        let chunks = self.entries[..count].chunk_by(|a, b| a.is_routine && b.is_routine);
        let range = |chunk: &[Entry]| {
            end += chunk.len();
            end - chunk.len()..end
        };
        chunks.map(range).collect()
    }

    /// Returns the indexes of the faults among the first `count` entries.
    pub fn fault_indexes(&self, count: usize) -> Vec<usize> {
        (0..count).filter(|index| self.entries[*index].subject.is_fault()).collect()
    }

    fn add(&mut self, event: u32, subject: Subject) {
        self.entries.push(Entry { event, subject, is_routine: false });
    }

    fn add_notes(&mut self, notes: &[(u32, NodeId, Note)]) {
        let (trace, store) = (self.trace.clone(), self.protocol.challenge.store_node());
        for (event, node, note) in notes {
            match note {
                Note::Handled(call) if call.line_range.is_some() || call.result.is_err() => {
                    self.add(*event, Subject::Call(*node, call.clone()));
                    self.record_contents(*event, call);
                }
                Note::Handled(_) | Note::Booted { .. } | Note::StateJudged => {}
                _ => self.add(*event, Subject::Other(*node, Some(note.clone()))),
            }
        }
        for (event, record) in (0..).zip(&trace.records) {
            let is_quiet = record.kind == RecordKind::Deliver && record.notes.is_empty();
            if let Some(store) = store.filter(|it| is_quiet && record.node == Some(*it)) {
                self.add(event, Subject::Other(store, None));
            }
        }
    }

    fn record_contents(&mut self, event: u32, call: &HandlerCall) {
        let effects = call.result.iter().flat_map(|step| &step.effects);
        let messages = effects.filter_map(|effect| match &effect.action {
            Action::Send { kind, fields, .. } => {
                Some(Message { kind: kind.clone(), fields: fields.clone() })
            }
            _ => None,
        });
        let sent = self.trace.record(event).sent.iter().map(|id| *id as usize);
        for (id, it) in sent.filter(|id| self.trace.messages[*id].copy_of.is_none()).zip(messages) {
            self.contents[id] = Some(it);
        }
    }

    /// Adds each fault at the event at which it takes effect.
    fn add_faults(&mut self) {
        let trace = self.trace.clone();
        let mut explained = SortedSet::new();
        for (index, interval) in trace.fault_intervals.iter().enumerate() {
            explained.insert(interval.start_event);
            self.add(interval.start_event, Subject::Began(index));
        }
        for (index, interval) in trace.fault_intervals.iter().enumerate() {
            if let Some(event) = interval.end_event.filter(|event| explained.insert(*event)) {
                self.add(event, Subject::Ended(index));
            }
        }
        // For each message, the event at which its arrival was last decided.
        let mut decided: Vec<u32> = trace.messages.iter().map(|it| it.send_event).collect();
        for (event, record) in (0..).zip(&trace.records) {
            let is_fault = matches!(record.kind, RecordKind::Fault | RecordKind::MessageFault);
            match record.message.filter(|id| trace.messages[*id as usize].send_event < event) {
                Some(id) if is_fault && record.sent.is_empty() => decided[id as usize] = event,
                None if is_fault && !explained.contains(&event) => {
                    self.add(event, Subject::Prepared);
                }
                _ => {}
            }
        }
        for (id, message) in (0..).zip(&trace.messages) {
            if message.copy_of.is_some() {
                self.add(message.send_event, Subject::Duplicated(id));
            }
            if self.is_delayed(id) {
                self.add(decided[id as usize], Subject::Delayed(id));
            }
            if let MessageOutcome::Lost(event, loss) = message.outcome {
                self.add(event, Subject::Lost(id, loss));
            }
        }
    }

    /// Whether a message is late for another reason than a pause of its receiver.
    fn is_delayed(&self, id: u32) -> bool {
        let (trace, message) = (&self.trace, &self.trace.messages[id as usize]);
        let (due, time) = (message.sent_at.after(MESSAGE_DELAY), |event| trace.record(event).time);
        let end = match message.outcome {
            MessageOutcome::Arrived(event) | MessageOutcome::Lost(event, _) => Some(time(event)),
            MessageOutcome::InFlight(due) => due,
        };
        let mut pauses = trace
            .fault_intervals
            .iter()
            .filter(|it| it.kind == FaultIntervalKind::Paused(message.name.to));
        let waits = pauses.any(|it| time(it.start_event) <= due && it.end_event.map(time) == end);
        message.held_at.is_some() || end.is_some_and(|end| end > due) && !waits
    }

    /// Adds the first violation with each title.
    fn add_violations(&mut self, all: &[Violation]) {
        for (index, violation) in all.iter().enumerate() {
            if all[..index].iter().all(|earlier| earlier.title != violation.title) {
                let first = (index == 0)
                    .then(|| first_failure(&self.trace))
                    .flatten()
                    .map(|it| it.detection_event);
                let event = first.unwrap_or_else(|| self.trace.event_at(violation.time));
                self.add(event, Subject::Violation(violation.clone()));
            }
        }
    }

    fn add_unjudged(&mut self) {
        let trace = self.trace.clone();
        let why = |it| {
            trace.with_shot::<ChallengeProtocol, _>(it, |_, shot| {
                shot.world.history().unjudged_reason
            })?
        };
        let events: Vec<u32> = (0..=trace.last()).collect();
        let event = events.partition_point(|event| why(*event).is_none()) as u32;
        why(event).into_iter().for_each(|why| self.add(event, Subject::Unjudged(why)));
    }

    /// Marks the heartbeats, except those that log, those that lead to another entry through a
    /// message, and the first message of each type that a server handles or misses.
    fn mark_routine(&mut self) {
        let trace = &self.trace;
        let mut matters = vec![false; trace.records.len()];
        notable_events(trace).into_iter().for_each(|event| matters[event as usize] = true);
        let mut seen = SortedSet::new();
        for Entry { event, subject, .. } in &self.entries {
            matters[*event as usize] |= match subject {
                Subject::Call(node, call) => {
                    let mut effects = call.result.iter().flat_map(|step| &step.effects);
                    let is_first = matches!(&call.trigger, Trigger::Message { message, .. }
                        if seen.insert((node.0, Some(message.kind.clone()))));
                    is_first || effects.any(|effect| matches!(effect.action, Action::Log(_)))
                }
                Subject::Lost(id, LossReason::LinkCut | LossReason::ReceiverDown) => {
                    seen.insert((trace.messages[*id as usize].name.to.0, None))
                }
                _ => true,
            };
        }
        for (event, record) in trace.records.iter().enumerate().rev() {
            if let Some(id) = record.message.filter(|_| matters[event]) {
                matters[trace.messages[id as usize].send_event as usize] = true;
            }
        }
        self.entries.iter_mut().for_each(|it| it.is_routine = !matters[it.event as usize]);
    }
}

impl Subject {
    fn is_fault(&self) -> bool {
        use Subject::{Began, Delayed, Duplicated, Lost};
        matches!(
            self,
            Began(_)
                | Duplicated(_)
                | Delayed(_)
                | Lost(_, LossReason::Dropped | LossReason::Random)
        )
    }
}
