//! Fits the sentence of a note to its caption, and adds what depends on the state. Free play's
//! feed has no captions, so it uses the notes' own sentences.

use super::captions::statement_name;
use crate::Isolation;
use crate::engine::commands::Task;
use crate::engine::message::Statement;
use crate::engine::note::{Cause, End, Note, Step};
use crate::engine::protocol::{ANA, BEN, clerk, database};
use crate::engine::rows::Change;
use lesson::{Caption, caption};
use sim::World;

/// Returns the sentence for `note`.
pub(crate) fn sentence(world: &World<Isolation>, note: &Note) -> Caption {
    let Note(tx, step) = *note;
    let has_written = || world.history().get(tx).is_some_and(|it| !it.writes.is_empty());
    match step {
        Step::Ended(End::Committed) if has_written() => caption!("It makes {tx}'s changes final."),
        Step::Ended(End::RolledBack) if has_written() => {
            caption!("It discards {tx}'s changes and frees the locks.")
        }
        Step::Ended(End::Aborted(Cause::Restart)) => caption!("It aborts {tx}'s open transaction."),
        // The note of the abort follows, and names the transaction.
        Step::Doomed if !database(world).transactions.is_open(tx) => {
            caption!("It detects a conflict.")
        }
        Step::Waits(..) => note.caption(),
        _ => with_statement(world, note),
    }
}

/// Returns the sentence for `note`, with the statement that its clerk sends next.
fn with_statement(world: &World<Isolation>, note: &Note) -> Caption {
    match (*note, sent_after(world, note).map(with_article)) {
        (_, None) => with_pronoun(note, note.caption()),
        (Note(tx, Step::Continues), Some(statement)) => {
            with_pronoun(note, caption!("{tx} sends {statement} to the database."))
        }
        (_, Some(statement)) => {
            with_pronoun(note, note.caption()).continued(caption!(", then sends {statement}"))
        }
    }
}

/// Replaces the clerk's name where the clerk is the subject, because the caption has just said it.
fn with_pronoun(&Note(tx, step): &Note, sentence: Caption) -> Caption {
    use Step::{
        Begins, Continues, GaveUp, NextBoat, NothingToEnd, Queued, Retries, Saved, Saw, Sells,
        Skipped, SoldOut, TimedOut,
    };
    let pronoun = match tx.clerk {
        ANA => caption!("She"),
        BEN => caption!("He"),
        _ => return sentence,
    };
    match step {
        Queued | Skipped | NothingToEnd | NextBoat | Begins | Continues | Saw(_) | Sells(_)
        | SoldOut(..) | Saved(..) | Retries | GaveUp | TimedOut => {
            sentence.with_name(tx.clerk, &pronoun)
        }
        _ => sentence,
    }
}

fn with_article(statement: Statement) -> &'static str {
    match statement_name(statement) {
        "write" => "a write",
        keyword => keyword,
    }
}

/// Returns the statement that the clerk has sent after `note`, unless a later note tells it, or the
/// clerk has crashed.
fn sent_after(world: &World<Isolation>, &Note(tx, step): &Note) -> Option<Statement> {
    let clerk = clerk(world, tx.clerk)?;
    match step {
        Step::Sells(party) => {
            let value = clerk.seen.get(party.row) + party.size;
            return Some(Statement::Write(party.row, Change::Set(value)));
        }
        Step::Saw(_) if matches!(clerk.done.last(), Some(Task::Sell(_))) => return None,
        Step::Begins | Step::Continues | Step::Saw(_) | Step::Saved(..) | Step::SoldOut(..) => {}
        _ => return None,
    }
    let unseen = clerk.seen.unknown();
    match *clerk.queue.first()? {
        Task::Send(statement) => Some(statement),
        Task::Sell(_) => (!unseen.is_empty()).then_some(Statement::Read(unseen)),
        Task::Clear(row) => Some(Statement::Write(row, Change::Set(0))),
    }
}
