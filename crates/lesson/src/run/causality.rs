//! The happened-before relation (Lamport 1978): an event's causal past and future, the shortest
//! causal chain between two events, and the messages in flight at an event. The sentences that
//! explain a relation are in `crates/session/src/inspection/causality.rs`.
//!
//! An event depends on the previous event at the same node. It also depends on its cause, such as
//! the sending of a message or the arming of a timer.
//!
//! Below, time runs to the right, and each dot is an event at node A or B. A sends a message to B,
//! and B replies. A's second event is the arrival of the reply. It depends on A's first event, and
//! on the event in which B sent the reply.
//!
//! ```text
//! A  ──●─────────●────────▶
//!       ╲       ╱
//! B  ────●─────●──────●───▶
//! ```
//!
//! An event's direct predecessors always have lower indexes than the event. One pass over the
//! events is therefore enough to find a causal past or future.

use super::trace::{Message, MessageOutcome, Record, RecordKind, Relation, Trace};
use sim::sorted::SortedSet;
use std::collections::VecDeque;

impl Trace {
    /// Returns the messages in flight after event `at`: sent, but not yet delivered or lost.
    pub fn in_flight(&self, at: u32) -> impl Iterator<Item = (u32, &Message)> {
        // Messages are sorted by the event that sent them.
        let sent = self.messages.partition_point(|message| message.send_event <= at);
        (0..).zip(&self.messages[..sent]).filter(move |(_, message)| match message.outcome {
            MessageOutcome::Arrived(event) | MessageOutcome::Lost(event, _) => event > at,
            MessageOutcome::InFlight(_) => true,
        })
    }

    /// Returns the causal past of `event`, including the event itself.
    pub fn causal_past(&self, event: u32) -> SortedSet<u32> {
        let past = self.past_mask(event, 0);
        (0..=self.last()).filter(|at| past[*at as usize]).collect()
    }

    /// Returns the causal future of `event`, including the event itself.
    pub fn causal_future(&self, event: u32) -> SortedSet<u32> {
        let future = self.future_mask(event);
        let later = event..=self.last();
        later.filter(|at| future[*at as usize]).collect()
    }

    /// Returns the happened-before relation of event `a` to event `b`: `Before` if `a` happened
    /// before `b`.
    pub fn causal_relation(&self, a: u32, b: u32) -> Relation {
        let (first, second) = (a.min(b), a.max(b));
        let is_ordered = self.past_mask(second, first)[first.min(self.last()) as usize];
        if a == b {
            Relation::Same
        } else if !is_ordered {
            Relation::Concurrent
        } else if a < b {
            Relation::Before
        } else {
            Relation::After
        }
    }

    /// Returns the relation of every event to `event`, in event order.
    pub fn causal_relations(&self, event: u32) -> Vec<Relation> {
        let event = event.min(self.last());
        let past = self.past_mask(event, 0);
        let future = self.future_mask(event);
        let relation = |(at, (past, future)): (u32, (bool, bool))| match (past, future) {
            _ if at == event => Relation::Same,
            (true, _) => Relation::Before,
            (_, true) => Relation::After,
            _ => Relation::Concurrent,
        };
        (0..).zip(past.into_iter().zip(future)).map(relation).collect()
    }

    /// Returns a shortest causal chain from `a` to `b`, inclusive, or `None` if `a` did not happen
    /// before `b`.
    pub fn causal_chain(&self, a: u32, b: u32) -> Option<Vec<u32>> {
        let last = self.last();
        if a >= b || b > last {
            return None;
        }
        // Search breadth-first, backward from `b`. `next` maps each visited event to the event
        // after it on the path to `b`.
        let mut next: Vec<Option<u32>> = vec![None; b as usize + 1];
        let mut queue = VecDeque::from([b]);
        while let Some(at) = queue.pop_front() {
            if at == a {
                let chain = std::iter::successors(Some(a), |at| next[*at as usize]);
                return Some(chain.collect());
            }
            for predecessor in self.predecessors(at).filter(|predecessor| *predecessor >= a) {
                if next[predecessor as usize].is_none() {
                    next[predecessor as usize] = Some(at);
                    queue.push_back(predecessor);
                }
            }
        }
        None
    }

    /// Returns the direct causal predecessors of `event`: its cause and the previous event at its
    /// node. An intervention that duplicates a message also depends on the event that sent the
    /// original. An event imported from a log may depend on several received messages.
    pub fn predecessors(&self, event: u32) -> impl Iterator<Item = u32> + use<> {
        let record = self.record(event);
        let copied = self.original_send(record).filter(|sent_by| *sent_by < event);
        let merged =
            self.extra_causal_edges(event).to_vec().into_iter().map(|(_, earlier)| earlier);
        [record.cause, record.previous_at_node, copied].into_iter().flatten().chain(merged)
    }

    /// If `record` is an intervention that duplicates a message, returns the event that sent the
    /// original.
    fn original_send(&self, record: &Record) -> Option<u32> {
        if record.kind != RecordKind::MessageFault || record.sent.is_empty() {
            return None;
        }
        Some(self.messages.get(record.message? as usize)?.send_event)
    }

    /// Returns, for each event, whether it is in the causal past of `event`. The search goes back
    /// only to event `earliest`, so the result is incomplete before that event.
    fn past_mask(&self, event: u32, earliest: u32) -> Vec<bool> {
        let event = event.min(self.last());
        let mut in_past = vec![false; self.records.len()];
        in_past[event as usize] = true;
        for at in (earliest..=event).rev() {
            if in_past[at as usize] {
                for predecessor in self.predecessors(at) {
                    in_past[predecessor as usize] = true;
                }
            }
        }
        in_past
    }

    /// Returns, for each event, whether it is in the causal future of `event`.
    fn future_mask(&self, event: u32) -> Vec<bool> {
        let event = event.min(self.last());
        let mut future_mask = vec![false; self.records.len()];
        future_mask[event as usize] = true;
        for later in event + 1..=self.last() {
            future_mask[later as usize] =
                self.predecessors(later).any(|predecessor| future_mask[predecessor as usize]);
        }
        future_mask
    }
}
