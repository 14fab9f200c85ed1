//! The titles and sentences of the story parts. `../story.rs` decides when each one is shown.

use crate::address::Address;
use crate::cast::name;
use crate::history::Reply;
use crate::lesson::{Phrase, phrase};
use crate::message::Command;
use crate::note::Note;
use crate::position::Position;
use crate::sim::NodeId;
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
];

/// The cause of a resend, for a step that crashes before it sends.
pub(crate) const OVERDUE: &str = "an acknowledgment is overdue";

pub(crate) fn command(node: NodeId, command: &Command) -> String {
    match command {
        Command::Save(address) => format!("{} saves {address}.", name(node)),
        Command::Reload(_) => format!("{} reloads the page.", name(node)),
        Command::Failover => "The manager starts a failover.".to_string(),
    }
}

pub(crate) fn saved(save: &Reply) -> String {
    let (user, address, latency) = (name(save.user), &save.address, save.latency);
    format!("After {latency}, {user} is told that {address} is saved at {}.", save.position)
}

pub(crate) fn read_waits(user: NodeId, needs: Position, node: NodeId, has: Position) -> String {
    let (user, node) = (name(user), name(node));
    format!("{user}’s session is at {needs}. {node} is at {has}, so it holds the read.")
}

pub(crate) fn up_to_date(reply: &Reply, node: &str) -> String {
    let (user, seen, latency) = (name(reply.user), &reply.address, reply.latency);
    format!("{user} sees {seen} from {node}. The reload took {latency}.")
}

/// `missing` is a saved change that the new leader's log lacks.
pub(crate) fn promotion(node: NodeId, epoch: impl Display, missing: Option<&Address>) -> String {
    let log = match missing {
        Some(address) => format!("Its log lacks {address}, although that change was saved."),
        None => "Its log has every change that was saved so far.".to_string(),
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
