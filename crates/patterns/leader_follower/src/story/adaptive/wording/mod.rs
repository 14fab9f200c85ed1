//! The titles and sentences of the story parts. `adaptive/mod.rs` decides when each one is shown.

pub(crate) mod ending;
pub(crate) mod questions;

use crate::checks::history::Reply;
use crate::engine::address::Address;
use crate::engine::cast::name;
use crate::engine::message::Message;
use crate::engine::note::Note;
use crate::engine::position::Position;
use crate::settings::{Reads, Replication};
use lesson::{Phrase, phrase};
use sim::{NodeId, Span};
use std::fmt::Display;

/// The id and title of each story part. The hints are empty, so a part is listed only in runs where
/// it occurs.
pub(crate) const PARTS: &[Phrase] = &[
    phrase("saved", "A change is confirmed", ""),
    phrase("read-waits", "A read waits", ""),
    phrase("stale", "A reload misses a change", ""),
    phrase("up-to-date", "A reload shows the change", ""),
    phrase("promotion", "A node is promoted", ""),
    phrase("fencing", "An old leader is rejected", ""),
    phrase("discard", "A log is replaced", ""),
    phrase("no-answer", "A save times out", ""),
    phrase("leader-waits", "The leader waits for copies", ""),
    phrase("copy", "A copy reaches a follower", ""),
    phrase("unconfirmed", "A reload during a save", ""),
    phrase("goes-back", "The address goes back in time", ""),
    phrase("ignored", "A request for the leader is ignored", ""),
    phrase("no-page", "A reload times out", ""),
    phrase("who-leads", "An app asks who leads", ""),
];

pub(crate) fn leader_waits(node: NodeId, address: &Address, mode: Replication) -> Option<String> {
    let (mode, followers) = match mode {
        Replication::Async => return None,
        Replication::Semi => ("semi-synchronous", "one follower"),
        Replication::Sync => ("synchronous", "every follower"),
    };
    Some(format!(
        "{} appends {address} to its log. With {mode} replication, it may confirm the change only \
         after {followers} has acknowledged a copy.",
        name(node)
    ))
}

/// `mode` is `None` if its rule is off. `without_it` is a newer leader that lacks the change.
pub(crate) fn saved(save: &Reply, mode: Option<Replication>, without_it: Option<NodeId>) -> String {
    let (user, address, latency) = (name(save.user), &save.address, save.latency);
    let remark = match (without_it, mode) {
        (Some(leader), _) => &format!("But {} leads without it, so it is lost.", name(leader)),
        (_, None) => "The rule that waits for a follower is off.",
        (_, Some(Replication::Async)) => {
            "Replication is asynchronous, so the leader waited for no follower."
        }
        (_, Some(Replication::Semi)) => "That includes the wait for the fastest follower.",
        (_, Some(Replication::Sync)) => "That includes the wait for the slowest follower.",
    };
    let position = save.position;
    format!("After {latency}, {user} is told that {address} is saved at {position}. {remark}")
}

pub(crate) fn copy(node: NodeId, address: &Address, lag: Span) -> String {
    format!(
        "{} gets its copy of {address}. The time that a copy takes to reach a follower is the \
         replication lag, which is set to {lag} on average.",
        name(node)
    )
}

/// Narrates a copy from the first leader at a follower that knows the later `epoch`.
pub(crate) fn unfenced_copy(node: NodeId, address: &Address, epoch: u32) -> String {
    format!(
        "{} accepts {address} from the leader of epoch 1, although it knows epoch {epoch}. With \
         fencing, it would reject that log.",
        name(node)
    )
}

pub(crate) fn read_waits(user: NodeId, needs: Position, node: NodeId, has: Position) -> String {
    let (user, node) = (name(user), name(node));
    format!("{user}’s session is at {needs}. {node} is at {has}, so it holds the read.")
}

/// Returns the reason why a read mode allowed a stale read.
pub(crate) fn stale_cause(reads: Reads) -> &'static str {
    match reads {
        Reads::Any => "Without a session, a node may answer even if it is behind.",
        Reads::Session => "A session covers only what its own user wrote or saw.",
        Reads::Leader => "That node had missed the failover that replaced it.",
    }
}

/// Returns why another read mode than the default does not bring a lost change back.
pub(crate) fn loss_despite(reads: Reads) -> Option<&'static str> {
    match reads {
        Reads::Session => None,
        Reads::Any => Some("Reads have no session here, but a session could not bring it back."),
        Reads::Leader => {
            Some("Reading at the leader cannot help, because its log lacks the change.")
        }
    }
}

pub(crate) const ONE_FOLLOWER: &str = "The leader had to wait for only one follower.";

/// `reads` is `None` if one of its rules is off.
pub(crate) fn up_to_date(reply: &Reply, node: NodeId, reads: Option<Reads>) -> String {
    let (user, seen, latency) = (name(reply.user), &reply.address, reply.latency);
    let remark = match reads {
        None => "",
        Some(Reads::Any) => " Without a session, a read gets whatever that node has at the moment.",
        Some(Reads::Session) => &format!(
            " With a session, a node may answer only once it has all that {user} wrote or saw."
        ),
        Some(Reads::Leader) => " Every read goes to the leader, so the followers share no load.",
    };
    format!("After {latency}, {user} sees {seen} from {}.{remark}", name(node))
}

pub(crate) fn unconfirmed(reply: &Reply, node: NodeId, pending: &Address) -> String {
    let (user, seen, node) = (name(reply.user), &reply.address, name(node));
    format!(
        "{user} sees {seen} from {node}. The save of {pending} has not been confirmed, so this \
         read does not count as stale."
    )
}

pub(crate) fn goes_back(reply: &Reply, node: NodeId, earlier: &Address) -> String {
    let (user, seen, node) = (name(reply.user), &reply.address, name(node));
    format!(
        "{user}’s previous page had {earlier}. {node} answered without that change, so {user} now \
         sees {seen}."
    )
}

/// `missing` is one of the `saves` confirmed changes that the new leader's log lacks.
pub(crate) fn promotion(
    node: NodeId,
    epoch: impl Display,
    saves: usize,
    missing: Option<&Address>,
) -> String {
    let log = match missing {
        Some(address) => &format!("Its log lacks {address}, although that change was saved."),
        None if saves == 0 => "No user has been told “Saved” so far, so no saved change is lost.",
        None => "Its log has every change that was saved so far.",
    };
    format!("{} leads epoch {epoch}. {log}", name(node))
}

pub(crate) fn fencing(node: NodeId, old_epoch: impl Display) -> String {
    format!("{} rejects a log of epoch {old_epoch}, because it knows a newer epoch.", name(node))
}

pub(crate) fn discard(node: NodeId, note: &Note) -> String {
    format!("{} replaces its log with the one it received. {note}", name(node))
}

pub(crate) fn no_answer(user: NodeId, address: &Address) -> String {
    format!("{} gets no answer and cannot tell whether {address} is saved.", name(user))
}

pub(crate) fn no_page(user: NodeId, timeout: Span) -> String {
    format!("{}’s reload gets no answer within {timeout}, so the page does not load.", name(user))
}

pub(crate) fn ignored(user: NodeId, node: NodeId, request: &Message) -> String {
    let request = if matches!(request, Message::Read { .. }) { "reload" } else { "save" };
    let (user, node) = (name(user), name(node));
    format!("{user}’s {request} reaches {node}, which ignores it because it does not lead.")
}

pub(crate) fn who_leads(user: NodeId) -> String {
    format!(
        "{}’s app cannot tell a slow leader from one that was replaced, so it asks the failover \
         manager which node leads.",
        name(user)
    )
}
