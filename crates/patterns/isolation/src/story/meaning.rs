//! The meaning of the reader's faults for the clerks and the database.

use super::Run;
use crate::engine::message::Message;
use crate::engine::note::Step;
use crate::engine::protocol::DATABASE;
use crate::lesson::telling::Disturbance;
use crate::sim::NodeId;
use crate::sim::fault::MessageFault;

pub(super) fn meaning(run: &Run, fault: &Disturbance, event: u32) -> Option<String> {
    let text = match *fault {
        Disturbance::Crash(DATABASE) => {
            "Committed sales are safe on its disk, but no open transaction can commit any more."
        }
        Disturbance::Crash(clerk) if is_between_transactions(run, clerk, event) => {
            "The clerk has no open transaction, so nothing is undone. Committed sales are safe in \
             the database."
        }
        Disturbance::Crash(_) => {
            "The clerk's computer forgets any open transaction. The database is not told, so it \
             keeps that transaction's writes and locks for now."
        }
        Disturbance::Restart(DATABASE) => {
            "It keeps every committed sale, and aborts any transaction that was open."
        }
        Disturbance::Restart(_) => "The clerk's next statement begins a new transaction.",
        Disturbance::Split(_) => {
            "Statements and replies across the cut are lost, and are never sent again. A cut-off \
             clerk keeps any locks for now."
        }
        Disturbance::Message(index, fault) => message_fault(run.end.payloads.get(index)?, fault)?,
        _ => return None,
    };
    Some(text.to_string())
}

fn is_between_transactions(run: &Run, clerk: NodeId, event: u32) -> bool {
    let mut own = run.notes(0).iter().filter(|(at, by, _)| *at < event && *by == clerk);
    own.next_back().is_none_or(|(.., note)| matches!(note.1, Step::Committed | Step::RolledBack))
}

fn message_fault(message: &Message, fault: MessageFault) -> Option<&'static str> {
    Some(match (message, fault) {
        (_, MessageFault::Deliver) => return None,
        (Message::Statement(..), MessageFault::Duplicate) => {
            "Statements are numbered, so the database runs this one only once and ignores the \
             second copy."
        }
        (Message::Reply(..), MessageFault::Duplicate) => {
            "Each reply carries the number of its statement, so the clerk ignores the second copy."
        }
        (Message::Statement(..), _) => {
            "The clerk sends nothing more until this statement is answered, and gives up if that \
             takes 12\u{a0}s."
        }
        (Message::Reply(..), _) => {
            "The database has handled the statement and replies only once, so the clerk cannot go \
             on without this reply, and waits up to 12\u{a0}s."
        }
    })
}
