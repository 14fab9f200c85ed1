//! Follows each request of a sensor or the operator through a run.

use super::cluster::{Step, nodes_where, steps, until};
use crate::engine::log::{Entry, Payload};
use crate::engine::machine::{self, Action, Status, View};
use crate::engine::message::{Message, Note};
use crate::engine::voters::Voters;
use crate::story::Run;
use lesson::run::trace::MessageOutcome;
use sim::{NodeId, OpId, Span};

#[derive(Copy, Clone)]
pub(crate) struct Request {
    pub(crate) op: OpId,
    pub(crate) ask: Action,
    /// The event of the first try.
    pub(crate) sent: u32,
}

/// A request's entry in the log of the node that received it from the client.
#[derive(Copy, Clone, PartialEq)]
pub(crate) struct Append {
    pub(crate) at: u32,
    pub(crate) node: NodeId,
    pub(crate) index: u32,
}

pub(crate) fn requests(run: &Run) -> Vec<Request> {
    let all = run.notes(0).iter().filter_map(|(sent, _, note)| match *note {
        Note::Asked { op, ask } => Some(Request { op, ask, sent: *sent }),
        _ => None,
    });
    all.collect()
}

pub(crate) type Order<'r> = lesson::telling::PlannedCommand<'r, crate::Raft>;

/// Returns the request that `order` tells a client to send.
pub(crate) fn action_of(order: &Order) -> Option<Action> {
    order.command.action()
}

impl Request {
    pub(crate) fn first(run: &Run, ask: Action) -> Option<Request> {
        requests(run).into_iter().find(|request| request.ask == ask)
    }

    /// Finds the reading of 71 °C with which each chapter begins.
    pub(crate) fn first_reading(run: &Run) -> Option<Request> {
        Request::first(run, Action::Reading(machine::Quantity::Temperature, 71))
    }

    fn is(&self, logged: &machine::Request) -> bool {
        (logged.client, logged.sequence) == (self.op.node, self.op.number)
    }

    fn is_in(&self, entries: &[Entry]) -> bool {
        entries.iter().any(|entry| matches!(&entry.what, Payload::Apply(it) if self.is(it)))
    }

    /// Whether `order` asks this client for such a request, before it is sent.
    pub(crate) fn follows(&self, order: &Order) -> bool {
        order.event.is_some_and(|event| event <= self.sent)
            && order.node == self.op.node
            && action_of(order) == Some(self.ask)
    }

    fn command<'r>(&self, run: &Run<'r>) -> Option<Order<'r>> {
        run.orders().into_iter().rfind(|order| self.follows(order))
    }

    /// Returns the event of the command. It precedes `sent` if an earlier request was pending.
    pub(crate) fn ordered(&self, run: &Run) -> u32 {
        self.command(run).and_then(|order| order.event).unwrap_or(self.sent)
    }

    /// Returns the time from when the request was due until `event`.
    pub(crate) fn age(&self, run: &Run, event: u32) -> Span {
        let due = self.command(run).and_then(|order| order.time);
        run.trace.record(event).time.since(due.unwrap_or(run.trace.record(self.sent).time))
    }

    /// Returns the number of tries up to `event`. Following a redirect is not a try.
    pub(crate) fn tries(&self, run: &Run, event: u32) -> usize {
        let all = steps(run, &|note| matches!(note, Note::AsksAgain { op, .. } if *op == self.op));
        1 + until(&all, event + 1).len()
    }

    /// Returns the times that a node took the request from the client, up to `event`.
    pub(crate) fn appends(&self, run: &Run, event: u32) -> Vec<Append> {
        let all = run.notes(self.sent).iter().filter_map(|&(at, node, ref note)| match *note {
            Note::TakesUp { request, index } if at <= event && self.is(&request) => {
                Some(Append { at, node, index })
            }
            _ => None,
        });
        all.collect()
    }

    /// Returns the append that created the entry from which the request is first applied.
    pub(crate) fn applied_append(&self, run: &Run) -> Option<Append> {
        let index = self.index(run)?;
        let applied = self.applications(run).first()?.at;
        self.appends(run, applied).into_iter().rfind(|append| append.index == index)
    }

    /// Returns the event at which the client sent the try that is first applied.
    pub(crate) fn decisive_try(&self, run: &Run) -> Option<u32> {
        let message = run.trace.record(self.applied_append(run)?.at).message?;
        Some(run.trace.messages[message as usize].send_event)
    }

    pub(crate) fn copies(&self, run: &Run) -> Vec<Step> {
        steps(run, &|note| matches!(note, Note::Logged { entries, .. } if self.is_in(entries)))
    }

    pub(crate) fn removals(&self, run: &Run) -> Vec<Step> {
        steps(run, &|note| matches!(note, Note::Cut { entries, .. } if self.is_in(entries)))
    }

    /// Returns the steps in which nodes learn of the commit. The first is the leader's.
    pub(crate) fn commits(&self, run: &Run) -> Vec<Step> {
        steps(run, &|note| matches!(note, Note::Committed { entries, .. } if self.is_in(entries)))
    }

    /// Returns the step in which each node first applies the request.
    pub(crate) fn applications(&self, run: &Run) -> Vec<Step> {
        let mut first: Vec<Step> = Vec::new();
        for step in
            steps(run, &|it| matches!(it, Note::Applied { request, .. } if self.is(request)))
        {
            if first.iter().all(|earlier| earlier.node != step.node) {
                first.push(step);
            }
        }
        first
    }

    /// Returns the index of the entry from which the request is first applied.
    pub(crate) fn index(&self, run: &Run) -> Option<u32> {
        let (_, index) = run.find_note_from(self.sent, |note| match note {
            Note::Applied { request, index, .. } if self.is(request) => Some(*index),
            _ => None,
        })?;
        Some(index)
    }

    pub(crate) fn answer(&self, run: &Run) -> Option<(u32, View)> {
        run.find_note_from(self.sent, |note| match note {
            Note::Answered { op, view, .. } if *op == self.op => Some(*view),
            _ => None,
        })
    }

    /// Returns the first try that was lost, with its addressee.
    pub(crate) fn loss(&self, run: &Run) -> Option<Step> {
        let own = Message::Request { sequence: self.op.number, ask: self.ask };
        let mut messages = run.trace.messages.iter().zip(run.end.payloads);
        messages.find_map(|(message, payload)| match message.outcome {
            MessageOutcome::Lost(at, _) if *payload == own && message.name.from == self.op.node => {
                Some(Step { at, node: message.name.to })
            }
            _ => None,
        })
    }
}

/// The replies to a read. Without replication, each node sends its own.
pub(crate) struct Replies {
    /// The event of the last reply.
    pub(crate) at: u32,
    pub(crate) shut_down: Voters,
    pub(crate) running: Voters,
}

impl Replies {
    pub(crate) fn find(run: &Run, read: &Request) -> Option<Replies> {
        let mut all = Vec::new();
        for (at, reply) in run.end.deliveries() {
            if let Message::Reply { sequence, view } = reply.message
                && (reply.to, *sequence) == (read.op.node, read.op.number)
            {
                all.push((at, (reply.from, view.status)));
            }
        }
        let saying = |status| nodes_where(run, &|id| all.iter().any(|it| it.1 == (id, status)));
        let at = all.last()?.0;
        Some(Replies { at, shut_down: saying(Status::ShutDown), running: saying(Status::Running) })
    }

    pub(crate) fn disagree(&self) -> bool {
        self.shut_down.count() > 0 && self.running.count() > 0
    }
}
