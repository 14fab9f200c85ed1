//! The sentences of notes, which follow an event's caption and give its effect.

use super::names::{items, letters, short_list, warehouses};
use crate::engine::message::{
    CompareBy, Comparison, Note, Read, RecordSummary, ShownStock, StoredWrite,
};
use crate::engine::record::Tag;
use crate::engine::vectors::CausalOrder::{After, Before, Concurrent, Same};
use crate::engine::version::{dotted, signed, versions, warehouse};
use std::fmt;

/// Describes the content of a record: "a stock of 130", or "2 siblings, giving a stock of 90".
fn content(held: &RecordSummary) -> String {
    match (held.dots.len(), &held.shows) {
        (0 | 1, stock) => format!("a stock of {stock}"),
        (count, stock @ ShownStock::One(_)) => {
            format!("{count} siblings, giving a stock of {stock}")
        }
        (count, ShownStock::Open(_)) => format!("{count} siblings for a person to resolve"),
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

impl fmt::Display for Comparison {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Comparison { found, came, had, held, .. } = self;
        let effect = match found {
            Same | Before if held.dots == *had => "so it still has",
            After if held.dots == *came && came != had => "so it adopts",
            Concurrent if self.is_conflict() => "so it keeps",
            // Pruning and broken rules can give an outcome that does not follow from the finding.
            _ => "and it ends with",
        };
        write!(f, "{}, {effect} {}.", finding(self), content(held))
    }
}

impl fmt::Display for StoredWrite {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let StoredWrite { tag, read, gone, held, .. } = self;
        let Some(tag) = tag else {
            return write!(f, "The stored record wins over this write, and says {}.", held.shows);
        };
        if held.dots.len() > 1 {
            return write!(f, "The record now has {}.", content(held));
        }
        write!(f, "The record now says {}, with the ", held.shows)?;
        match tag {
            Tag::Time(time) => write!(f, "timestamp {time}.")?,
            _ => write!(f, "vector {}.", held.vector)?,
        }
        match (read, gone.len()) {
            (Read::Nothing, 1) => f.write_str(" That replaces an unread version."),
            (Read::Before, 1) => f.write_str(" That replaces the stored version."),
            (_, 0 | 1) => Ok(()),
            (_, count) => write!(f, " That replaces {count} siblings."),
        }
    }
}

impl fmt::Display for Note {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Note::Booked(write) => write.fmt(f),
            Note::Again { .. } => {
                f.write_str("It already has this write, and does not count it again.")
            }
            Note::TooFew { known, .. } => {
                write!(f, "The known stock is {}, so the order is rejected.", items(*known))
            }
            Note::NoConflict { has } => {
                write!(f, "There is nothing to decide, because the record has {}.", versions(*has))
            }
            Note::NoSuch { wanted, has } => {
                write!(
                    f,
                    "The record has no version {}, only {}.",
                    dotted(*wanted),
                    short_list(has)
                )
            }
            Note::Said { held } => write!(f, "The record has {}.", content(held)),
            Note::Pushed { to, held } => match held.dots.len() {
                0 | 1 => write!(f, "It sends its record of {} to {}.", held.shows, warehouses(to)),
                count => write!(f, "It sends its {count} siblings to {}.", warehouses(to)),
            },
            Note::Compared(comparison) => comparison.fmt(f),
            Note::Pruned { gone, .. } => {
                let noun = if gone.len() == 1 { "entry" } else { "entries" };
                write!(f, "It drops {noun} {}.", letters(gone))
            }
            Note::Booted { held } => write!(f, "Its disk still has {}.", content(held)),
            Note::HasRead { held, .. } => write!(f, "The clerk reads {}.", content(held)),
            Note::Sends { at, delta, context, .. } => {
                write!(f, "The clerk sends a write of {} to {}", signed(*delta), warehouse(*at))?;
                match context {
                    Some(context) if context.warehouses == 0 => f.write_str("."),
                    Some(context) => write!(f, ", with the vector last read, {context}."),
                    None => f.write_str(", without a vector."),
                }
            }
            Note::Confirmed { .. } => f.write_str("The write is confirmed."),
            Note::Forgot => f.write_str("Until another read, this clerk's writes carry no vector."),
        }
    }
}

/// Returns the verbs with which the sentence for a note says that a message is sent.
pub(crate) fn sending_verbs(note: &Note) -> &'static [&'static str] {
    match note {
        Note::Pushed { .. } | Note::Sends { .. } => &["sends"],
        _ => &[],
    }
}
