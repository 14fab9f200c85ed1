//! The captions of messages that arrive. Those between two Raft nodes continue in `elections.rs`
//! and `replication.rs`.

use super::nouns::{name, noun};
use super::{Clauses, Now, elections, has_note, has_notes, replication};
use crate::Raft;
use crate::engine::message::{Message, Note};
use crate::engine::state::{Role, Server};
use crate::story::adaptive::requests::applied_by;
use crate::text::{actor, letter};
use lesson::kit::words::{english_list, pluralize};
use lesson::{Caption, caption};
use sim::{Envelope, NodeId};

/// A message's arrival at a Raft node.
pub(super) struct Arrival<'a> {
    pub(super) now: &'a Now<'a>,
    pub(super) from: NodeId,
    pub(super) to: NodeId,
    /// The receiver after the step.
    pub(super) server: &'a Server,
}

impl Arrival<'_> {
    pub(super) fn receives(&self, what: impl Into<Caption>, effect: impl Into<Caption>) -> Clauses {
        receives(self.now, [self.from, self.to], what.into(), effect.into())
    }
}

fn receives(now: &Now<'_>, ends: [NodeId; 2], what: Caption, effect: Caption) -> Clauses {
    let [from, to] = ends.map(|id| name(now.protocol, id));
    vec![caption!("{to} receives {what}"), caption!(" from {from}"), effect]
}

pub(super) fn clauses(now: &Now<'_>, from: NodeId, to: NodeId, message: &Message) -> Clauses {
    let plain = |effect| receives(now, [from, to], noun(message), effect);
    let server = now.world.node(to).server().filter(|_| from.0 < now.protocol.nodes);
    let Some(server) = server else { return plain(service_effect(now, message)) };
    if server.role == Role::Halted {
        return plain(caption!(", but ignores it, because its log is lost"));
    }
    let arrival = Arrival { now, from, to, server };
    match *message {
        Message::Vote { term, .. } if !has_notes(now) => {
            plain(caption!(". It agrees for term {term}, but must finish writing to disk first"))
        }
        Message::Voted { answer, round, .. } => elections::reply(&arrival, answer, round),
        Message::Append { term, .. } | Message::Install { term, .. } if term < server.term => {
            plain(caption!(", but rejects it, because it is already in term {}", server.term))
        }
        Message::Append { prev, ref entries, .. } => {
            replication::append(&arrival, noun(message), prev.index, entries)
        }
        Message::Install { .. } if !has_notes(now) => plain(caption!(", but does not need it")),
        Message::Accepted { term, .. } | Message::Rejected { term, .. }
            if !has_notes(now) && (term != server.term || server.lead().is_none()) =>
        {
            plain(caption!(", but is not the leader of term {term}"))
        }
        Message::Accepted { matched, .. } => replication::accepted(&arrival, matched),
        Message::Rejected { .. } => plain(replication::after_rejection(now)),
        _ => plain(Caption::EMPTY),
    }
}

/// Describes the effect of a message from or to a client, the event stream or the database.
fn service_effect(now: &Now<'_>, message: &Message) -> Caption {
    if has_note(now, |it| matches!(it, Note::TakesUp { .. })) {
        let count = now.sent().filter(|it| carries_last_entry(now, it)).count();
        if count > 0 {
            return caption!(" and passes it on to {}", pluralize(count as u64, "node"));
        }
    }
    if has_notes(now) {
        return alert_progress(now).unwrap_or_default();
    }
    let effect = match (message, now.sent().next().map(|it| &it.message)) {
        (_, Some(Message::Redirect { leader: Some(leader), .. })) => {
            return caption!(". It is not the leader, so it replies: ask {}", actor(*leader));
        }
        (_, Some(Message::Redirect { .. })) => ", but replies that it knows no leader",
        (_, Some(Message::Reply { view, .. })) => {
            return caption!(" and replies with its own state, “{}”", view.status);
        }
        (_, Some(Message::Publish { .. })) => " and sends the changes that the stream lacks",
        (_, Some(Message::Event { .. })) => " and sends the next event",
        (_, Some(Message::Published { .. })) => " and replies which change it expects next",
        (Message::Event { .. }, _) => ", but skips it, because it does not expect that one",
        (Message::Reply { .. } | Message::Redirect { .. }, _) => {
            ", but is no longer waiting for it"
        }
        (Message::Taken { .. }, _) => ", so that event needs no retry",
        _ => "",
    };
    effect.into()
}

/// Whether `envelope` has the newest entry of its sender's log.
fn carries_last_entry(now: &Now<'_>, envelope: &Envelope<Raft>) -> bool {
    let Message::Append { prev, entries, .. } = &envelope.message else { return false };
    let sender = now.world.node(envelope.name.from).server();
    sender.is_some_and(|it| it.log.last().index == prev.index + entries.len() as u32)
}

/// Names the nodes that have applied an alert when its reply arrives, because the story asks the
/// learner to predict how many have.
fn alert_progress(now: &Now<'_>) -> Option<Caption> {
    let (have, running) = applied_by(now).filter(|_| now.protocol.nodes > 1)?;
    let subject = match have.as_slice() {
        [] => caption!("No running node has"),
        all if all.len() == running => caption!("Every running node has"),
        [only] => caption!("Among running nodes, only {} has", actor(*only)),
        some => {
            let letters: Vec<String> = some.iter().map(|id| letter(*id).to_string()).collect();
            caption!("Nodes {} have", english_list(&letters))
        }
    };
    Some(caption!(". {subject} applied the alert"))
}
