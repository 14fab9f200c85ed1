//! The labels of messages in the scene.

use super::Set;
use crate::draw::{Cargo, Color};
use crate::patterns::two_phase_commit::message::Message;
use crate::patterns::two_phase_commit::record::{Task, Tx, money, signed};

pub(super) fn cargo(set: &Set<'_>, message: &Message) -> Cargo {
    let deeds = || set.shot.world.history().deeds();
    let is_audit = |tx: Tx| deeds().any(|(of, deed)| of == tx && deed.task == Task::Audit);
    let word = |tx: &Tx, word: &str| (*tx, Cargo::new(word, word));
    let with =
        |tx: &Tx, word: &str, more: String| (*tx, Cargo::new(format!("{word} {more}"), word));
    let (tx, mut cargo) = match message {
        Message::Prepare { tx, change: 0, .. } => word(tx, "PREPARE"),
        Message::Prepare { tx, change, .. } => with(tx, "PREPARE", signed(*change)),
        Message::Yes { tx, .. } => word(tx, "YES"),
        Message::No { tx } => word(tx, "NO"),
        Message::Commit { tx } => word(tx, "COMMIT"),
        Message::Abort { tx } => word(tx, "ABORT"),
        Message::Ack { tx, .. } => word(tx, "ACK"),
        Message::Ask { tx } => (*tx, Cargo::new("Commit or abort?", "Decision?")),
        Message::Uncertain { tx } => (*tx, Cargo::new("In doubt, too", "In doubt")),
        Message::Precommit { tx } => word(tx, "PRECOMMIT"),
        Message::Ready { tx } => word(tx, "READY"),
        Message::Move { tx, change: 0 } => word(tx, "READ"),
        Message::Move { tx, change: change @ ..0 } => with(tx, "DEBIT", money(-change)),
        Message::Move { tx, change } => with(tx, "CREDIT", money(*change)),
        Message::Moved { tx, balance } if is_audit(*tx) => word(tx, &money(*balance)),
        Message::Moved { tx, .. } | Message::Released { tx } => word(tx, "DONE"),
        Message::Refused { tx } => word(tx, "REFUSED"),
        Message::Compensate { tx, change } => with(tx, "UNDO", signed(*change)),
        Message::Compensated { tx } => word(tx, "UNDONE"),
        Message::Release { tx } => word(tx, "RELEASE"),
        Message::Ballot { tx, ballot } => with(tx, "BALLOT", ballot.to_string()),
        Message::Promise { tx, ballot, .. } => with(tx, "PROMISE", ballot.to_string()),
        Message::Accept { tx, decision, .. } => with(tx, "ACCEPT", decision.to_string()),
        Message::Accepted { tx, .. } => word(tx, "ACCEPTED"),
    };
    if matches!(message, Message::No { .. } | Message::Abort { .. } | Message::Refused { .. }) {
        cargo = cargo.colored(Color::Warn);
    }
    if deeds().filter(|(_, deed)| deed.task == Task::Transfer).count() > 1 && !is_audit(tx) {
        cargo.label = format!("Transfer {}: {}", tx.0, cargo.label);
    }
    cargo
}
