//! A server's interface to its clients and the event stream. A follower redirects a request to the
//! leader. The leader appends it to the log, unless it is a retry. Without replication, a server
//! applies it at once.
//!
//! The leader also publishes each transition (a change of the machine's status) to the event
//! stream, a node that passes it on to subscribers.
//!
//! The steps that keep a read from being stale are in `read_index.rs` and `lease.rs`.

use super::algorithm::Line;
use super::log::{Entry, Payload};
use super::machine::{Action, Request, Transition};
use super::message::{Message, Note, Source};
use super::state::{Role, Server};
use crate::{Raft, Replication};
use sim::{Context, NodeId};

impl Raft {
    /// Handles a client request.
    pub(crate) fn handle_request(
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
    pub(crate) fn reply(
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

    /// Sends the event stream the transitions that it lacks. Only a leader publishes.
    pub(crate) fn publish(&self, s: &mut Server, io: &mut Context<'_, Self>) {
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
    pub(crate) fn handle_published(&self, s: &mut Server, next: u32, io: &mut Context<'_, Self>) {
        let Role::Leader(lead) = &mut s.role else { return };
        let is_first_ack = lead.published.is_none();
        lead.published = lead.published.max(Some(next));
        if is_first_ack {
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
