//! The ids, flags and sentences of notes. The sentences follow an event's caption and give its
//! effect.

use super::events::comparison_kind;
use super::names::{actor, items, letters, short_list, warehouses};
use crate::VersionVectors;
use crate::engine::message::{
    CompareBy, Comparison, Note, Read, RecordSummary, ShownStock, StoredWrite, WriteKind,
};
use crate::engine::record::Tag;
use crate::engine::vectors::CausalOrder::{After, Before, Concurrent, Same};
use crate::engine::version::{Vector, dotted, signed, versions};
use lesson::{Caption, Tone, caption};
use pieces::{NoteKind, describe, fact};
use sim::NodeId;

/// Describes the content of a record: "a stock of 130", or "2 siblings, giving a stock of 90".
fn content(held: &RecordSummary) -> Caption {
    match (held.dots.len(), &held.shows) {
        (0 | 1, stock) => caption!("a stock of {stock}"),
        (count, stock @ ShownStock::One(_)) => {
            caption!("{count} siblings, giving a stock of {stock}")
        }
        (count, ShownStock::Open(_)) => caption!("{count} siblings for a person to resolve"),
    }
}

/// Says how the received record relates to the local one.
fn finding(comparison: &Comparison) -> &'static str {
    let Comparison { found, by, mine, theirs, came, had, .. } = comparison;
    match (by, found) {
        (CompareBy::Time, Same) => "Both records are the same",
        (CompareBy::Time, _) if had.is_empty() => "Its record has no timestamp yet",
        (CompareBy::Time, _) if came.is_empty() => "That record has no timestamp yet",
        (CompareBy::Time, After) if mine == theirs => "Its own timestamp loses the tie",
        (CompareBy::Time, _) if mine == theirs => "Its own timestamp wins the tie",
        (CompareBy::Time, After) => "Its own timestamp is earlier",
        (CompareBy::Time, _) => "Its own timestamp is later",
        (_, Same) if mine == theirs => "The vectors are equal",
        (_, Same) => "The vectors' sums are equal",
        (CompareBy::Sum, After) => "Its own vector's sum is smaller",
        (CompareBy::Sum, _) => "Its own vector's sum is larger",
        (_, Before) => "Its own vector is newer",
        (_, After) => "Its own vector is older",
        (_, Concurrent) => "The vectors conflict",
    }
}

fn compared(comparison: &Comparison) -> Caption {
    let Comparison { found, came, had, held, .. } = comparison;
    let effect = match found {
        Same | Before if held.dots == *had => "so it still has",
        After if held.dots == *came && came != had => "so it adopts",
        Concurrent if comparison.is_conflict() => "so it keeps",
        // Pruning and broken rules can give an outcome that does not follow from the finding.
        _ => "and it ends with",
    };
    caption!("{}, {effect} {}.", finding(comparison), content(held))
}

fn stored(StoredWrite { tag, read, gone, held, .. }: &StoredWrite) -> Caption {
    let tag = match tag {
        None => {
            return caption!("The stored record wins over this write, and says {}.", held.shows);
        }
        _ if held.dots.len() > 1 => return caption!("The record now has {}.", content(held)),
        Some(Tag::Time(time)) => caption!("timestamp {time}"),
        Some(_) => caption!("vector {}", held.vector),
    };
    let replaced = match (read, gone.len()) {
        (Read::Nothing, 1) => caption!(" That replaces an unread version."),
        (Read::Before, 1) => caption!(" That replaces the stored version."),
        (_, 0 | 1) => Caption::EMPTY,
        (_, count) => caption!(" That replaces {count} siblings."),
    };
    caption!("The record now says {}, with the {tag}.{replaced}", held.shows)
}

fn receivers(ids: &[NodeId]) -> Caption {
    match ids {
        [only] => actor(*only),
        several => warehouses(several).into(),
    }
}

describe! {
    impl Note as NoteKind with captions, lesson: &VersionVectors {
        Note::Booked(ref write) => write_kind(lesson, write), "{}", stored(write);
        Note::Again { .. } => fact("has-it-already"),
            "It already has this write, and does not count it again.";
        Note::TooFew { known, .. } => fact("rejects").flag("rejected", Tone::Plain),
            "The known stock is {}, so the order is rejected.", items(known);
        Note::NoConflict { has } => fact("nothing-to-decide"),
            "There is nothing to decide, because the record has {}.", versions(has);
        Note::NoSuch { wanted, ref has } => fact("no-such-version"),
            "The record has no version {}, only {}.", dotted(wanted), short_list(has);
        Note::Said { ref held } => fact("shows"), "The record has {}.", content(held);
        Note::Pushed { ref to, ref held } if held.dots.len() <= 1 =>
            fact("sends").sending(&["sends"]),
            "It sends its record of {} to {}.", held.shows, receivers(to);
        Note::Pushed { ref to, ref held } => fact("sends").sending(&["sends"]),
            "It sends its {} siblings to {}.", held.dots.len(), receivers(to);
        Note::Compared(ref comparison) => comparison_kind(comparison), "{}", compared(comparison);
        Note::Pruned { ref gone, .. } => fact("drops-entries").flag("pruned", Tone::Plain),
            "It drops {} {}.", if gone.len() == 1 { "entry" } else { "entries" }, letters(gone);
        Note::Booted { ref held } => fact("restarts"), "Its disk still has {}.", content(held);
        Note::HasRead { ref held, .. } => fact("has-read"), "The clerk reads {}.", content(held);
        Note::Sends { op, at, delta, ref context, .. } =>
            fact("asks-to-record").begins(op).sending(&["sends"]),
            "The clerk sends a write of {} to {}{}.", signed(delta), actor(at),
            context_clause(context.as_ref());
        Note::Confirmed { op, .. } => fact("confirmed").completes(op), "The write is confirmed.";
        Note::Forgot => fact("forgets"), "Until another read, this clerk's writes carry no vector.";
    }
}

/// Describes a stored write. A warehouse's own write completes immediately, and a clerk's when it
/// is acknowledged.
fn write_kind(lesson: &VersionVectors, write: &StoredWrite) -> NoteKind {
    let (id, label) = match write.what {
        WriteKind::Movement(delta) if write.read == Read::Nothing => {
            ("records-blind", signed(delta))
        }
        WriteKind::Movement(delta) => ("records", signed(delta)),
        WriteKind::Counted(_) => ("records-count", "counted".to_string()),
        WriteKind::Merged => ("merges-versions", "merged".to_string()),
        WriteKind::Picked(_) => ("keeps-one-version", "picked".to_string()),
    };
    let kind = fact(id).flag(label, Tone::Plain);
    if write.op.node.0 < lesson.warehouses { kind.completes(write.op) } else { kind }
}

fn context_clause(context: Option<&Vector>) -> Caption {
    match context {
        Some(context) if context.warehouses == 0 => Caption::EMPTY,
        Some(context) => caption!(", with the vector last read, {context}"),
        None => caption!(", without a vector"),
    }
}
