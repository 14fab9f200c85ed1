//! The linearizability check: could a single machine have given all the replies that the clients
//! got? This file records the requests and replies, including unanswered requests and contradictory
//! replies. A history that is too long is not checked.

use super::violations::broken;
use crate::engine::machine::{Action, View};
use crate::engine::message::Note;
use lesson::kit::history::{DisplayOnly, MAX_CHECKED_OPS, check_step_limit, non_linearizable_ops};
use lesson::text::{history_too_long_reason, not_linearizable_reason};
use sim::linearizable::{Model, Operation};
use sim::sorted::SortedMap;
use sim::{NodeId, OpId, Span, Time};

/// One client request and its reply.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct Call {
    /// The client and its sequence number.
    pub(crate) op: OpId,
    /// The requested operation.
    pub(crate) ask: Action,
    /// Position of the invocation in the order of all invocations and responses.
    pub(crate) began: u32,
    /// Time of the invocation.
    pub(crate) began_at: Time,
    /// The response, if there was one: its position in the same order as `began`, its time and its
    /// value.
    pub(crate) ended: Option<(u32, Time, View)>,
}

/// All client requests of a run.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(crate) struct Calls {
    calls: Vec<Call>,
    /// Replies that contradict the first reply to the same request. This happens only with
    /// `replication=none`, where several nodes answer independently. The check must explain these
    /// replies too, so each is recorded as an extra read that starts when the request did.
    conflicting: Vec<Call>,
    /// Index in `calls` of each client's pending request.
    pending: SortedMap<NodeId, u32>,
    /// Whether the last event, or one in this step, was a response. Only that requires a new check.
    last_was_response: bool,
    /// The value of `clock` before the current step.
    step_began: DisplayOnly<u32>,
    clock: u32,
}

/// The sequential specification: a single machine on which every request takes effect atomically.
struct SingleMachine;

impl Model for SingleMachine {
    type State = View;
    type Call = Action;
    type Answer = View;

    fn initial_state(&self) -> View {
        View::default()
    }

    fn step(&self, state: &View, action: &Action) -> (View, View) {
        let after = state.after(*action);
        (after, after)
    }

    /// Whether the effect of `action` could be visible in `reply`. A sensor reading is visible only
    /// if the reply contains its value. Once a later reading overwrites that value, no trace of it
    /// remains.
    fn could_cause(&self, action: &Action, reply: &View) -> bool {
        match action {
            Action::Reading(quantity, value) => reply.reading(*quantity) == *value,
            Action::Alert | Action::Reset => reply.alerts > 0,
            Action::Read => false,
        }
    }

    fn is_read_only(&self, ask: &Action) -> bool {
        *ask == Action::Read
    }
}

impl Calls {
    pub(crate) fn begin_step(&mut self) {
        self.step_began = DisplayOnly(self.clock);
        // A response that a request followed was checked in its own step.
        if self.calls.last().is_some_and(|call| call.began == self.clock) {
            self.last_was_response = false;
        }
    }

    pub(crate) fn record(&mut self, now: Time, note: &Note) {
        match note {
            Note::Asked { op, ask } => {
                // A client sends a queued request in the step in which it gets a response.
                self.last_was_response &= self.clock > self.step_began.0;
                self.clock += 1;
                self.pending.insert(op.node, self.calls.len() as u32);
                let (op, ask, began) = (*op, *ask, self.clock);
                self.calls.push(Call { op, ask, began, began_at: now, ended: None });
            }
            Note::Answered { op, view, .. } => {
                let Some(at) = self.pending.remove(&op.node) else { return };
                self.clock += 1;
                self.last_was_response = true;
                self.calls[at as usize].ended = Some((self.clock, now, *view));
            }
            Note::Contradicted { op, view, .. } => {
                let Some(call) = self.calls.iter().rfind(|call| call.op == *op) else { return };
                self.clock += 1;
                self.last_was_response = true;
                let ended = Some((self.clock, now, *view));
                self.conflicting.push(Call { ask: Action::Read, ended, ..call.clone() });
            }
            _ => {}
        }
    }

    /// Abandons the pending request of a crashed client, which will never see the reply.
    pub(crate) fn forget(&mut self, client: NodeId) {
        self.pending.remove(&client);
    }

    /// Returns all requests in invocation order.
    pub(crate) fn iter(&self) -> impl Iterator<Item = &Call> {
        self.calls.iter()
    }

    /// Whether the reply to the read `op` misses an alert that a client had been told of before
    /// the read began. Only recent requests are examined, so that long runs stay cheap.
    pub(crate) fn is_stale(&self, op: OpId) -> bool {
        let recent = || self.calls.iter().rev().take(MAX_CHECKED_OPS);
        let Some(Call { began, ended: Some((.., view)), .. }) = recent().find(|it| it.op == op)
        else {
            return false;
        };
        let mut replies = recent().filter_map(|call| call.ended);
        replies.any(|(ended, _, earlier)| ended < *began && earlier.alerts > view.alerts)
    }

    /// Returns the latency of each completed request.
    pub(crate) fn latencies(&self) -> impl Iterator<Item = Span> {
        let latency = |call: &Call| call.ended.map(|(_, at, _)| at.since(call.began_at));
        self.calls.iter().filter_map(latency)
    }

    /// Checks that some sequential order of the requests explains every reply. The error describes
    /// a minimal set of requests that has no such order. A history that exceeds the checker's
    /// bounds passes here, and [`Calls::judged`] reports it.
    pub(crate) fn linearizable(&self) -> Result<(), String> {
        // Only a response can break linearizability, so skip the search after an invocation. Also
        // skip it once the history is too long. Earlier steps have checked its beginning.
        if !self.last_was_response || self.calls.len() + self.conflicting.len() > MAX_CHECKED_OPS {
            return Ok(());
        }
        let (calls, ops) = self.operations();
        let describe = |at: &usize| broken::request(calls[*at]);
        let descriptions: Vec<String> =
            non_linearizable_ops(&SingleMachine, &ops).iter().map(describe).collect();
        if descriptions.is_empty() { Ok(()) } else { Err(not_linearizable_reason(&descriptions)) }
    }

    /// Returns `Ok` if the whole history is within the checker's bounds. The error names the bound
    /// that was exceeded.
    pub(crate) fn judged(&self) -> Result<(), String> {
        if self.calls.len() + self.conflicting.len() > MAX_CHECKED_OPS {
            return Err(history_too_long_reason(MAX_CHECKED_OPS));
        }
        check_step_limit(&SingleMachine, &self.operations().1)
    }

    /// Returns the requests to check, and the same requests in the checker's format. Unanswered
    /// reads are omitted because they constrain nothing.
    fn operations(&self) -> (Vec<&Call>, Vec<Operation<Action, View>>) {
        let is_relevant = |call: &&Call| call.ask != Action::Read || call.ended.is_some();
        let calls: Vec<&Call> =
            self.calls.iter().chain(&self.conflicting).filter(is_relevant).collect();
        let op = |call: &&Call| Operation {
            call: call.ask,
            invocation_index: call.began,
            response: call.ended.map(|(position, _, view)| (position, view)),
        };
        let ops = calls.iter().map(op).collect();
        (calls, ops)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::engine::machine::Quantity;
    use sim::linearizable::oracle;
    use sim::random::uniform_below;

    #[test]
    fn the_linearizability_check_agrees_with_brute_force() {
        let call = |rng: &mut _| match uniform_below(rng, 6) {
            0 | 1 => Action::Read,
            2 => Action::Alert,
            3 => Action::Reset,
            4 => Action::Reading(Quantity::Vibration, 2 + 6 * uniform_below(rng, 2) as i32),
            _ => Action::Reading(Quantity::Temperature, 20 + 70 * uniform_below(rng, 2) as i32),
        };
        let (yes, no) = oracle::assert_matches_brute_force(&SingleMachine, call, 4_000);
        assert!(yes > 1_000 && no > 200, "{yes} have an order, {no} have none");
    }
}
