//! The names of a run's messages, timers and commands. Also has the diagram's flags and their
//! symbols for the legend. A flag is a short label such as "conflict" or "pruned". Long vectors are
//! left out of flags.

use super::cards::wording::stocks;
use super::names::{items, tag_label, vector_suffix};
use crate::engine::message::{Command, CompareBy, Comparison, Message, Note, Timer};
use crate::engine::record::{Kind, Record};
use crate::engine::vectors::CausalOrder;
use crate::engine::version::{Vector, Version, dotted, number, signed, warehouse};
use crate::{Scheme, VersionVectors};
use lesson::{LegendSymbol, Tone};
use pieces::{MessageKind, NoteKind, answer, describe, fact, question, request};
use std::fmt;

// Flags: the short labels beside events in the diagram.

/// Returns whether the received record's tag (its vector or timestamp) is short enough for a flag.
fn fits_flag(comparison: &Comparison) -> bool {
    tag_label(comparison.theirs.as_ref()).chars().count() <= 10
}

/// Returns the symbols that the legend must explain for `note`. If the scheme has vectors, they
/// always include the vector notation, which the nodes' badges use.
pub(crate) fn symbols(lesson: &VersionVectors, note: &Note) -> &'static [LegendSymbol] {
    match note {
        _ if lesson.scheme == Scheme::LastWriterWins => &[],
        Note::Compared(comparison) if fits_flag(comparison) => match comparison.found {
            CausalOrder::After => &[LegendSymbol::Vector, LegendSymbol::Older],
            CausalOrder::Concurrent => &[LegendSymbol::Vector, LegendSymbol::Concurrent],
            _ => &[LegendSymbol::Vector],
        },
        _ => &[LegendSymbol::Vector],
    }
}

/// Describes a comparison of records. Its flag is like `own ∥ [2, 0, 0]`, or just a word such as
/// "conflict" if the vector is too long. A received record with nothing new gets no flag.
pub(super) fn comparison_kind(comparison: &Comparison) -> NoteKind {
    let Comparison { found, by, theirs, .. } = comparison;
    let theirs = || tag_label(theirs.as_ref());
    let (kind, is_short) = (fact(comparison.fact()), fits_flag(comparison));
    let label = match (found, by) {
        (CausalOrder::Concurrent, _) if is_short => format!("own ∥ {}", theirs()),
        (CausalOrder::Concurrent, _) => "conflict".to_string(),
        (CausalOrder::After, CompareBy::Time) => "later".to_string(),
        (CausalOrder::After, _) if is_short => format!("own < {}", theirs()),
        (CausalOrder::After, _) => "newer".to_string(),
        _ if comparison.is_conflict() => "conflict".to_string(),
        _ => return kind,
    };
    kind.flag(label, Tone::Plain)
}

// Messages.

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

// A payload has 6 bytes per revision or operation id, 12 for a `dot`, 8 for a `delta`, and the size
// of any records, values and vectors.
describe! {
    impl Message as MessageKind {
        Message::Sync { ref record, .. } => request("Sync", 6 + record.bytes()),
            "RECORD {}", describe_record(record);
        Message::Back { ref record, .. } => answer("Back", 12 + record.bytes()),
            "MERGED {}", describe_record(record);
        Message::Have { .. } => answer("Have", 6), "ACK";
        Message::Look { .. } => question("Look", 6), "LOOK";
        Message::Stock { ref versions, ref context, .. } =>
            answer("Stock", 6 + context.bytes() + versions.iter().map(Version::bytes).sum::<u64>()),
            "STOCK {}", describe_stock(versions, context);
        Message::Book { delta, ref base, context: Some(ref context), .. } =>
            request("Book", 14 + context.bytes() + base.bytes()),
            "BOOK {}{}", signed(delta),
            if context.warehouses == 0 { String::new() } else { format!(", vector {context}") };
        Message::Book { delta, ref base, context: None, .. } => request("Book", 14 + base.bytes()),
            "BOOK {}, no vector", signed(delta);
        Message::Booked { dot, .. } => answer("Booked", 18), "BOOKED {}", dotted(dot);
    }
}

fn describe_stock(versions: &[Version], context: &Vector) -> String {
    if versions.is_empty() {
        return "as at the start".to_string();
    }
    let stocks: Vec<String> = versions.iter().map(|version| number(version.value.stock)).collect();
    stocks.join(" | ") + &vector_suffix(context)
}

/// Returns the name of a message, as in the pseudocode.
pub(crate) fn message_name(message: &Message) -> &'static str {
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
pub(crate) fn message_title(message: &Message) -> String {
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
