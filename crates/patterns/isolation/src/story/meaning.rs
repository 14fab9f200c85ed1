//! The meaning of the reader's faults for the clerks and the database.

use super::Run;
use crate::engine::message::Message;
use crate::engine::note::Step;
use crate::engine::protocol::DATABASE;
use lesson::telling::FaultOrRepair;
use sim::NodeId;
use sim::fault::MessageFault;

pub(super) fn meaning(run: &Run, fault: &FaultOrRepair, event: u32) -> Option<String> {
    let text = match *fault {
        FaultOrRepair::Crash(DATABASE) => {
            "Committed sales are safe on its disk, but no open transaction can commit any more."
        }
        FaultOrRepair::Crash(clerk) if is_between_transactions(run, clerk, event) => {
            "The clerk has no open transaction, so nothing is undone. Committed sales are safe in \
             the database."
        }
        FaultOrRepair::Crash(clerk) if begins_retry(run, clerk, event) => {
            "After the abort, the clerk has begun to retry the transaction. The computer forgets \
             that retry, but the database is not told."
        }
        FaultOrRepair::Crash(_) => {
            "The clerk's computer forgets any open transaction. The database is not told, so it \
             keeps that transaction open for now, with any writes and locks."
        }
        FaultOrRepair::Restart(DATABASE) => {
            "It keeps every committed sale, and aborts any transaction that was open."
        }
        FaultOrRepair::Restart(_) => "The clerk's next statement begins a new transaction.",
        FaultOrRepair::Split(_) if cuts_transaction(run, event) => {
            "Statements and replies across the cut are lost. The database is not told, so it keeps \
             a cut-off clerk's transaction and any locks for now."
        }
        FaultOrRepair::Split(_) => {
            "Statements and replies across the cut are lost. Committed sales are safe, and no \
             cut-off clerk has an unfinished write."
        }
        FaultOrRepair::Message(index, fault) => message_fault(run.end.payloads.get(index)?, fault)?,
        _ => return None,
    };
    Some(text.to_string())
}

/// Whether `clerk` has begun a retry that has not reached the database by `event`.
fn begins_retry(run: &Run, clerk: NodeId, event: u32) -> bool {
    let latest =
        run.events_with_note(|note| note.0.clerk == clerk).into_iter().rfind(|at| *at < event);
    let retries = run.events_with_note(|note| note.0.clerk == clerk && note.1 == Step::Retries);
    latest.is_some_and(|at| retries.contains(&at))
}

fn cuts_transaction(run: &Run, event: u32) -> bool {
    run.settings.0.clerk_ids().iter().any(|&clerk| {
        run.is_cut_off(clerk, DATABASE, event)
            && !begins_retry(run, clerk, event)
            && !is_between_transactions(run, clerk, event)
    })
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
