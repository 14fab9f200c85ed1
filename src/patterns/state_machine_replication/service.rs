//! A server's client-facing work. It handles writes and reads, and publishes the factory machine's
//! status changes (transitions) to the event stream.
//!
//! To avoid stale results, reads use Raft's ReadIndex protocol (Ongaro 2014, 6.4). The leader must
//! have committed an entry of its own term. It confirms with a majority that it still leads. It
//! replies once it has applied everything that was committed when the read arrived. With a lease,
//! it skips the confirmation (see `lease`).

use super::algorithm::Line;
use super::log::{Entry, Payload};
use super::machine::{Action, Request, Transition};
use super::message::{Message, Note, Source};
use super::state::{PendingRead, Role, Server};
use super::{Raft, Replication};
use crate::sim::{Context, NodeId};

impl Raft {
    /// Handles a client request.
    pub(super) fn handle_request(
        &self,
        s: &mut Server,
        client: NodeId,
        sequence: u32,
        ask: Action,
        io: &mut Context<'_, Self>,
    ) {
        let request = Request { client, sequence, ask };
        if self.replication == Replication::None {
            return self.apply_unreplicated(s, request, io);
        }
        let Role::Leader(lead) = &s.role else {
            let leader = s.leader(io.me());
            return io.send(client, Message::Redirect { sequence, leader });
        };
        let is_in_log = lead.taken.get(&client).is_some_and(|last| last.sequence >= sequence);
        let is_applied = s.machine.has_applied(client, sequence);
        match ask {
            Action::Read if self.try_lease_read(s, (client, sequence), io) => {}
            Action::Read if io.line(Line::AskBeforeRead) => {
                self.start_read_index(s, client, sequence, io)
            }
            Action::Read => {
                let view = s.machine.view;
                io.note(Note::ReadReplies { client, index: s.applied });
                io.send(client, Message::Reply { sequence, view });
            }
            _ if is_applied && io.line(Line::ApplyOnce) => {
                self.reply(s, request, Source::Session, io);
            }
            _ if is_in_log && io.line(Line::ApplyOnce) => io.note(Note::Duplicate { request }),
            _ => {
                if let Role::Leader(lead) = &mut s.role {
                    lead.taken.insert(client, request);
                }
                io.line(Line::OnRequest);
                self.append_entry(s, Payload::Apply(request), io);
            }
        }
    }

    /// Replies to `request`, unless a later request of the same client has been applied. In that
    /// case the client no longer waits for this reply.
    pub(super) fn reply(
        &self,
        s: &Server,
        request: Request,
        source: Source,
        io: &mut Context<'_, Self>,
    ) {
        let Request { client, sequence, .. } = request;
        let Some(session) = s.machine.sessions.get(&client) else { return };
        if session.sequence == sequence {
            io.line(Line::Answer);
            io.note(Note::Replies { request, source });
            io.send(client, Message::Reply { sequence, view: session.answer });
        }
    }

    fn start_read_index(
        &self,
        s: &mut Server,
        client: NodeId,
        sequence: u32,
        io: &mut Context<'_, Self>,
    ) {
        let known = |read: &PendingRead| read.client == client && read.sequence == sequence;
        if s.lead().is_some_and(|lead| lead.reads.iter().any(known)) {
            return;
        }
        let index = s.read_index();
        io.note(Note::Reads { client, index: s.commit });
        let round = self.broadcast_heartbeat(s, io);
        if let Role::Leader(lead) = &mut s.role {
            lead.reads.push(PendingRead { client, sequence, index, round });
        }
    }

    /// Replies to each pending read that is ready. A majority must have acknowledged the read's
    /// heartbeat round, and the leader must have applied the log up to the read index.
    pub(super) fn answer_reads(&self, s: &mut Server, io: &mut Context<'_, Self>) {
        let (index, voters) = (s.read_index(), self.voters(s));
        let Server { role: Role::Leader(lead), machine, applied, .. } = s else { return };
        let Some(index) = index.filter(|_| !lead.reads.is_empty()) else { return };
        let (peers, me) = (&lead.peers, io.me());
        lead.reads.retain_mut(|read| {
            let index = *read.index.get_or_insert(index);
            let follows = |id: &NodeId| match peers.get(id) {
                Some(peer) => peer.round >= read.round,
                None => *id == me,
            };
            let answered = voters.iter().filter(follows).count();
            let done = answered >= voters.majority() && *applied >= index;
            if done {
                io.line(Line::AskBeforeRead);
                io.note(Note::ReadReplies { client: read.client, index });
                let (sequence, view) = (read.sequence, machine.view);
                io.send(read.client, Message::Reply { sequence, view });
            }
            !done
        });
    }

    /// Sends the event stream the transitions that it lacks. Only a leader publishes.
    pub(super) fn publish(&self, s: &mut Server, io: &mut Context<'_, Self>) {
        let Server { role: Role::Leader(lead), machine, .. } = s else { return };
        let count = machine.transitions.len() as u32;
        let (first, transitions): (u32, &[Transition]) = match lead.published {
            // The leader does not know yet which transitions the stream has. Send an empty
            // `Publish`, whose acknowledgment will say.
            None if count > 0 => (count + 1, &[]),
            Some(next) if next <= count => {
                (next, &machine.transitions[next.saturating_sub(1) as usize..])
            }
            _ => return,
        };
        io.send(self.stream(), Message::Publish { first, transitions: transitions.to_vec() });
    }

    /// Handles the event stream's acknowledgment of all transitions before `next`.
    pub(super) fn handle_published(&self, s: &mut Server, next: u32, io: &mut Context<'_, Self>) {
        let Role::Leader(lead) = &mut s.role else { return };
        let first = lead.published.is_none();
        lead.published = lead.published.max(Some(next));
        if first {
            self.publish(s, io);
        }
    }

    /// Applies a request immediately and locally, as a node does without replication.
    fn apply_unreplicated(&self, s: &mut Server, request: Request, io: &mut Context<'_, Self>) {
        let Request { client, sequence, ask } = request;
        if ask == Action::Read {
            io.line(Line::SayAlone);
            return io.send(client, Message::Reply { sequence, view: s.machine.view });
        }
        io.line(Line::ActAlone);
        let index = s.log.push(Entry { term: s.term, what: Payload::Apply(request) });
        s.mark_dirty(Some(index));
        s.commit = index;
        io.note(Note::TakesUp { request, index });
        self.apply(s, io);
        self.reply(s, request, Source::Applied, io);
    }
}

impl Server {
    /// Returns the read index: commitIndex, once an entry of the current term is committed. Until
    /// then the leader may not know what is committed.
    pub(super) fn read_index(&self) -> Option<u32> {
        (self.log.term(self.commit) == Some(self.term)).then_some(self.commit)
    }
}
