//! The text for a run's commands, notes and messages. Also has the diagram's flags and their
//! symbols for the legend. A flag is a short label such as "conflict" or "pruned". Long vectors are
//! left out of flags.

use super::cards::wording::stocks;
use super::names::{
    describe_movement, items, letters, shipment, short_list, tag_label, vector_suffix, warehouses,
};
use crate::engine::message::{
    Command, CompareBy, Comparison, Message, Note, Read, StoredWrite, Timer, WriteKind,
};
use crate::engine::record::{Kind, Record, Tag};
use crate::engine::vectors::CausalOrder;
use crate::engine::version::{Version, Writer, dots, dotted, number, signed, versions, warehouse};
use crate::lesson::Symbol;
use std::fmt;

/// Describes `who` carrying out `command`.
pub fn command_caption(who: Writer, command: &Command) -> String {
    match command {
        Command::Receive(items) => format!("{who} {}.", describe_movement(*items)),
        Command::Ship(items) => format!("{who} {}.", describe_movement(-items)),
        Command::Read => format!("A person reads the record at {who}."),
        Command::Sync => format!("{who} syncs with the other warehouses."),
        Command::Pick(version) => format!("A person at {who} keeps {}.", dotted(*version)),
        Command::Merge => format!("A person at {who} merges the versions."),
        Command::Count(stock) => {
            format!("A person at {who} counts {} on the shelves.", items(*stock))
        }
        Command::Look(at) => format!("{who} reads the record of {}.", warehouse(*at)),
        Command::Book(at, delta) => {
            format!("{who} {} through {}.", describe_movement(*delta), warehouse(*at))
        }
        Command::Forget => format!("{who} forgets the last read."),
    }
}

// Flags: the short labels beside events in the diagram.

/// Returns the diagram flag for a note. A comparison of records gives a flag such as
/// `own ∥ [2, 0, 0]`, or just a word such as "conflict" if the vector is too long. A received
/// record with nothing new gets no flag.
pub fn flag(note: &Note) -> Option<String> {
    match note {
        Note::Compared(comparison) => comparison_flag(comparison),
        Note::Booked(write) => Some(match write.what {
            WriteKind::Movement(delta) => signed(delta),
            WriteKind::Counted(_) => "counted".to_string(),
            WriteKind::Merged => "merged".to_string(),
            WriteKind::Picked(_) => "picked".to_string(),
        }),
        Note::TooFew { .. } => Some("rejected".to_string()),
        Note::Pruned { .. } => Some("pruned".to_string()),
        _ => None,
    }
}

/// Returns whether the received record's tag (its vector or timestamp) is short enough for a flag.
fn fits_flag(comparison: &Comparison) -> bool {
    tag_label(comparison.theirs.as_ref()).chars().count() <= 10
}

/// Returns the symbols that the legend must explain for `note`. They always include the vector
/// notation, which the nodes' badges use. Call this only if the scheme has vectors.
pub fn symbols(note: &Note) -> &'static [Symbol] {
    match note {
        Note::Compared(comparison) if fits_flag(comparison) => match comparison.found {
            CausalOrder::After => &[Symbol::Vector, Symbol::Older],
            CausalOrder::Concurrent => &[Symbol::Vector, Symbol::Concurrent],
            _ => &[Symbol::Vector],
        },
        _ => &[Symbol::Vector],
    }
}

fn comparison_flag(comparison: &Comparison) -> Option<String> {
    let Comparison { found, by, theirs, .. } = comparison;
    let theirs = tag_label(theirs.as_ref());
    let is_short = fits_flag(comparison);
    match (found, by) {
        (CausalOrder::Concurrent, _) if is_short => Some(format!("own ∥ {theirs}")),
        (CausalOrder::Concurrent, _) => Some("conflict".to_string()),
        (CausalOrder::After, CompareBy::Time) => Some("later".to_string()),
        (CausalOrder::After, _) if is_short => Some(format!("own < {theirs}")),
        (CausalOrder::After, _) => Some("newer".to_string()),
        _ if comparison.is_conflict() => Some("conflict".to_string()),
        _ => None,
    }
}

// Messages and notes.

/// Formats a record as its stock and vector, such as "130 at [2, 0, 0]". With conflicting versions
/// (siblings), all stocks come before the vector, because a message on screen shows only its first
/// few words: "130 | 60 at [2, 1, 0]".
fn describe_record(record: &Record) -> String {
    match record.versions().as_slice() {
        [] => "opening stock".to_string(),
        [version] => {
            // Under last-writer-wins, show the write's id (its dot), such as "A.2". The timestamp
            // would differ between runs.
            let tag = match record.kind {
                Kind::Newest(_) => dotted(version.dot),
                Kind::Vectors(_) | Kind::Dotted(_) => tag_label(record.tag(version.dot).as_ref()),
            };
            format!("{} at {tag}", number(version.value.stock))
        }
        several => {
            let all: Vec<i64> = several.iter().map(|version| version.value.stock).collect();
            format!("{}{}", stocks(&all), vector_suffix(&record.context()))
        }
    }
}

impl fmt::Display for Message {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Message::Sync { record, .. } => write!(f, "RECORD {}", describe_record(record)),
            Message::Back { record, .. } => write!(f, "MERGED {}", describe_record(record)),
            Message::Have { .. } => f.write_str("ACK"),
            Message::Look { .. } => f.write_str("LOOK"),
            Message::Stock { versions, .. } if versions.is_empty() => {
                f.write_str("STOCK as at the start")
            }
            Message::Stock { versions, context, .. } => {
                let stocks: Vec<String> =
                    versions.iter().map(|version| number(version.value.stock)).collect();
                write!(f, "STOCK {}{}", stocks.join(" | "), vector_suffix(context))
            }
            Message::Book { delta, context, .. } => match context {
                Some(context) if context.warehouses == 0 => write!(f, "BOOK {}", signed(*delta)),
                Some(context) => write!(f, "BOOK {}, vector {context}", signed(*delta)),
                None => write!(f, "BOOK {}, no vector", signed(*delta)),
            },
            Message::Booked { dot, .. } => write!(f, "BOOKED {}", dotted(*dot)),
        }
    }
}

/// Returns the name of a message, as in the pseudocode.
pub fn message_name(message: &Message) -> &'static str {
    match message {
        Message::Sync { .. } => "Sync",
        Message::Back { .. } => "SyncReply",
        Message::Have { .. } => "ACK",
        Message::Look { .. } => "Get",
        Message::Stock { .. } => "GetReply",
        Message::Book { .. } => "Put",
        Message::Booked { .. } => "PutReply",
    }
}

/// Returns the name of a message with its content: "Sync 130 at [2, 0, 0]".
pub fn message_title(message: &Message) -> String {
    let siblings = |versions: &[&Version]| match versions.len() {
        0 => " with the opening stock".to_string(),
        1 => format!(" {}", number(versions[0].value.stock)),
        2 if versions[0].value.stock != versions[1].value.stock => {
            format!(" {} and {}", number(versions[0].value.stock), number(versions[1].value.stock))
        }
        count => format!(" with {count} siblings"),
    };
    let content = match message {
        Message::Sync { record, .. } | Message::Back { record, .. } => {
            let tag = record.record_tag().map_or(String::new(), |tag| format!(" at {tag}"));
            format!("{}{tag}", siblings(&record.versions()))
        }
        Message::Stock { versions, context, .. } => {
            format!("{}{}", siblings(&versions.iter().collect::<Vec<_>>()), vector_suffix(context))
        }
        Message::Book { delta, context: Some(context), .. } => {
            format!(" {}{}", signed(*delta), vector_suffix(context))
        }
        Message::Book { delta, .. } => format!(" {} without a vector", signed(*delta)),
        Message::Have { .. } | Message::Look { .. } | Message::Booked { .. } => String::new(),
    };
    format!("{}{content}", message_name(message))
}

impl fmt::Display for Timer {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("time to sync")
    }
}

impl fmt::Display for Command {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let many = |count: i64| items(count.abs());
        match self {
            Command::Receive(items) => write!(f, "receive {}", many(*items)),
            Command::Ship(items) => write!(f, "ship {}", many(*items)),
            Command::Read => f.write_str("read the record"),
            Command::Sync => f.write_str("sync with the other warehouses"),
            Command::Pick(version) => write!(f, "keep {} of the versions", dotted(*version)),
            Command::Merge => f.write_str("merge the versions"),
            Command::Count(stock) => write!(f, "enter a count of {}", many(*stock)),
            Command::Look(at) => write!(f, "read the record of {}", warehouse(*at)),
            Command::Book(at, delta) => {
                let what = if *delta < 0 { "ship" } else { "receive" };
                write!(f, "{what} {} through {}", many(*delta), warehouse(*at))
            }
            Command::Forget => f.write_str("forget what was read"),
        }
    }
}

/// Describes the result of a comparison, without a final period.
fn describe_comparison(comparison: &Comparison) -> String {
    let Comparison { found, by, mine, theirs, came, had, .. } = comparison;
    let (mine, theirs) = (tag_label(mine.as_ref()), tag_label(theirs.as_ref()));
    match (by, found) {
        (CompareBy::Time, CausalOrder::Same) => "Both records are the same".to_string(),
        (CompareBy::Time, CausalOrder::After) => {
            if had.is_empty() {
                format!("{} replaces the opening stock", dots(came))
            } else {
                format!("{} counts as later, at {theirs}, and replaces {}", dots(came), dots(had))
            }
        }
        (CompareBy::Time, _) => {
            if came.is_empty() {
                "The sender has no writes".to_string()
            } else {
                format!("{} counts as earlier, at {theirs}", dots(came))
            }
        }
        (_, CausalOrder::Same) if mine == theirs => format!("Both records are at {mine}"),
        (_, CausalOrder::Same) => format!("{theirs} and its own {mine} have the same sum"),
        (CompareBy::Sum, CausalOrder::After) => {
            format!("{theirs} has a larger sum than its own {mine}")
        }
        (CompareBy::Sum, _) => format!("{theirs} has a smaller sum than its own {mine}"),
        (_, CausalOrder::Before) => format!("{theirs} is older than its own {mine}"),
        (_, CausalOrder::After) => format!("{theirs} is newer than its own {mine}"),
        (_, CausalOrder::Concurrent) => format!("{theirs} and its own {mine} are in conflict"),
    }
}

impl fmt::Display for Comparison {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Comparison { had, held, .. } = self;
        f.write_str(&describe_comparison(self))?;
        match (held.dots != *had, held.dots.len()) {
            (false, _) => f.write_str(", so nothing changes."),
            (true, 1) => write!(f, ". The stock is now {}.", held.shows),
            (true, _) => {
                write!(f, ". It keeps {} siblings and shows {}.", held.dots.len(), held.shows)
            }
        }
    }
}

impl fmt::Display for StoredWrite {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let StoredWrite { what, dot, tag, read, gone, held, .. } = self;
        let name = dotted(*dot);
        match what {
            WriteKind::Movement(delta) => {
                write!(f, "It records {} as write {name}", signed(*delta))?
            }
            WriteKind::Counted(delta) => {
                write!(f, "It records the difference, {}, as write {name}", signed(*delta))?;
            }
            WriteKind::Merged => write!(f, "It records the result as write {name}")?,
            WriteKind::Picked(_) => write!(f, "It records the choice as write {name}")?,
        }
        match tag {
            None => f.write_str(", which is dropped at once: the record has a later time")?,
            Some(Tag::Dot(_)) => write!(f, " at {}", held.vector)?,
            Some(tag) => write!(f, " at {tag}")?,
        }
        match (read, gone.as_slice()) {
            (_, []) => {}
            (Read::Nothing, gone) => {
                write!(
                    f,
                    " and replaces {}, although it was sent without a context",
                    short_list(gone)
                )?;
            }
            (_, gone) => write!(f, " and replaces {}", short_list(gone))?,
        }
        match held.dots.len() {
            0 | 1 => write!(f, ". The stock is now {}.", held.shows),
            many => {
                write!(f, ". There are {} now, and the stock is {}.", versions(many), held.shows)
            }
        }
    }
}

impl fmt::Display for Note {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Note::Booked(write) => write.fmt(f),
            Note::Again { dot } => {
                write!(
                    f,
                    "It already has this write, {}, and does not count it again.",
                    dotted(*dot)
                )
            }
            Note::TooFew { asked, known } => write!(
                f,
                "The known stock is {}, so {} is rejected.",
                items(*known),
                shipment(*asked)
            ),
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
            Note::Said { held } => match held.dots.len() {
                0 => write!(f, "The stock is still {}.", held.shows),
                _ => write!(f, "The stock is {}, by {}.", held.shows, short_list(&held.dots)),
            },
            Note::Pushed { to, held } => match held.dots.len() {
                0 => write!(f, "It sends the opening stock to {}.", warehouses(to)),
                1 => write!(f, "It sends its stock of {} to {}.", held.shows, warehouses(to)),
                count => write!(f, "It sends its {count} siblings to {}.", warehouses(to)),
            },
            Note::Compared(comparison) => comparison.fmt(f),
            Note::Pruned { gone, vector } => {
                let plural = if gone.len() == 1 { "entry" } else { "entries" };
                write!(
                    f,
                    "It drops the oldest {plural}, {}, from the vector: {vector}.",
                    letters(gone)
                )
            }
            Note::Booted { held } => match held.dots.len() {
                0 => f.write_str("Its disk has the opening stock."),
                _ => write!(f, "Its disk still has {}.", short_list(&held.dots)),
            },
            Note::HasRead { at, held } => {
                write!(f, "The clerk has read a stock of {} at {}.", held.shows, warehouse(*at))
            }
            Note::Sends { at, delta, context, .. } => {
                write!(f, "The clerk sends {} to {}", signed(*delta), warehouse(*at))?;
                match context {
                    Some(context) if context.warehouses == 0 => f.write_str("."),
                    Some(context) => write!(f, ", based on the last read: {context}."),
                    None => f.write_str(" without saying what was read."),
                }
            }
            Note::Confirmed { dot, .. } => write!(f, "The write is confirmed as {}.", dotted(*dot)),
            Note::Forgot => f.write_str("Until another read, this clerk writes blind."),
        }
    }
}

/// Returns the verbs with which the sentence for a note says that a message is sent.
pub fn sending_verbs(note: &Note) -> &'static [&'static str] {
    match note {
        Note::Pushed { .. } | Note::Sends { .. } => &["sends"],
        _ => &[],
    }
}
