//! The Raft clients: the sensors and the operators. Each sends one request at a time, follows
//! redirects, and retries after a timeout. After 20 retries, a request no longer keeps the run from
//! ending. This file also generates the 100 sensor readings of the "steady" workload.
//!
//! A client sends each request to the node that it believes is the leader. If that node replies
//! with a redirect, the client follows the redirect. After a timeout, the client tries the next
//! node. A retry keeps the request's sequence number, so the servers can detect duplicates.

use super::machine::{Action, Quantity, View};
use super::message::{Command, Message, Note, Timer};
use super::state::{Client, PendingRequest};
use crate::{Raft, Replication, Workload};
use sim::{Context, Input, NodeId, OpId};

/// Number of readings that a sensor sends under the steady workload.
const STEADY_READINGS: u32 = 100;
/// Maximum number of retries per request that keep the run from ending. Later retries are
/// background activity, so the run may end while they continue.
const FOREGROUND_RETRIES: u8 = 20;

fn retry_timer(tries: u8) -> Timer {
    if tries < FOREGROUND_RETRIES { Timer::Retry } else { Timer::Persist }
}

impl Client {
    /// Returns the client after a crash, which loses its pending and queued requests but not its
    /// sequence number.
    pub(crate) fn reboot(&self) -> Client {
        Client { open: None, queue: Vec::new(), told: None, ..self.clone() }
    }
}

impl Raft {
    pub(crate) fn step_client(
        &self,
        c: &mut Client,
        input: Input<Self>,
        io: &mut Context<'_, Self>,
    ) {
        match input {
            Input::Boot => self.send_steady_reading(c, io),
            Input::Command(command) => {
                let Some(action) = command.action() else { return };
                if let Command::AskNode(_, node) = command {
                    c.leader = node;
                }
                c.queue.push(action);
                self.start_next_request(c, io);
            }
            Input::Timer(Timer::Retry | Timer::Persist) => {
                let next = NodeId((c.leader.0 + 1) % self.nodes);
                self.retry_request(c, next, io);
            }
            Input::Message { message: Message::Reply { sequence, view }, .. } => {
                let op = OpId { node: io.me(), number: sequence };
                let Some(pending) = c.open.filter(|pending| pending.sequence == sequence) else {
                    return self.handle_extra_reply(c, op, view, io);
                };
                io.note(Note::Answered { op, ask: pending.ask, view });
                io.disarm(Timer::Retry);
                io.disarm(Timer::Persist);
                (c.open, c.told) = (None, Some(view));
                self.start_next_request(c, io);
                self.send_steady_reading(c, io);
            }
            Input::Message { message: Message::Redirect { sequence, leader }, .. }
                if c.open.is_some_and(|pending| pending.sequence == sequence) =>
            {
                self.handle_redirect(c, leader, io);
            }
            _ => {}
        }
    }

    /// Handles another reply to a completed request. Without replication every node replies
    /// independently, so the client can notice when they disagree.
    fn handle_extra_reply(&self, c: &Client, op: OpId, view: View, io: &mut Context<'_, Self>) {
        let answered = c.sequence - u32::from(c.open.is_some());
        let first = c.told.filter(|reply| *reply != view && op.number == answered);
        if let Some(first) = first.filter(|_| self.replication == Replication::None) {
            io.note(Note::Contradicted { op, first, view });
        }
    }

    /// Sends the next reading of the steady workload.
    fn send_steady_reading(&self, c: &mut Client, io: &mut Context<'_, Self>) {
        let sensor = io.me() < self.stream();
        if sensor && self.workload == Workload::Steady && c.sequence < STEADY_READINGS {
            c.queue.push(Action::Reading(Quantity::Temperature, 20 + (c.sequence % 50) as i32));
            self.start_next_request(c, io);
        }
    }

    fn start_next_request(&self, c: &mut Client, io: &mut Context<'_, Self>) {
        if c.open.is_some() || c.queue.is_empty() {
            return;
        }
        let ask = c.queue.remove(0);
        c.sequence += 1;
        let sequence = c.sequence;
        io.note(Note::Asked { op: OpId { node: io.me(), number: sequence }, ask });
        c.open = Some(PendingRequest { sequence, ask, tries: 0 });
        match self.replication {
            Replication::Raft => self.send_pending(c, io),
            // Send the request once to each node that this client is wired to, and never retry. The
            // first reply completes the request.
            Replication::None => {
                for node in self.listeners(io.me()) {
                    io.send(node, Message::Request { sequence, ask });
                }
            }
        }
    }

    fn send_pending(&self, c: &Client, io: &mut Context<'_, Self>) {
        if let Some(PendingRequest { sequence, ask, tries }) = c.open {
            io.send(c.leader, Message::Request { sequence, ask });
            io.arm(retry_timer(tries), self.retry);
        }
    }

    fn retry_request(&self, c: &mut Client, node: NodeId, io: &mut Context<'_, Self>) {
        let Some(pending) = &mut c.open else { return };
        pending.tries = (pending.tries + 1).min(FOREGROUND_RETRIES);
        c.leader = node;
        io.note(Note::AsksAgain { op: OpId { node: io.me(), number: pending.sequence }, node });
        self.send_pending(c, io);
    }

    fn handle_redirect(&self, c: &mut Client, leader: Option<NodeId>, io: &mut Context<'_, Self>) {
        let Some(pending) = c.open else { return };
        let op = OpId { node: io.me(), number: pending.sequence };
        io.note(Note::Redirected { op, leader });
        match leader {
            Some(leader) => {
                c.leader = leader;
                self.send_pending(c, io);
            }
            // An election may be in progress, so try another node soon.
            None => io.arm(retry_timer(pending.tries), self.heartbeat),
        }
    }
}
