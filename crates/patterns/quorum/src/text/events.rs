//! The wording of a run's events: message names, and short labels (flags) on the diagram,
//! such as "W = 3". Also has the labels of the commands, and the values that their forms
//! suggest.

use super::names::{copy_label, value_text};
use crate::engine::chart::{ENTRIES_MAX, added, is_add};
use crate::engine::message::{Command, Message, Timer};
use crate::engine::record::{Copy, clinic};
use lesson::kit::names::letter;
use lesson::kit::words::{english_list, pluralize};
use lesson::text::capitalize;
use pieces::{MessageKind, answer, describe, question, request};
use sim::NodeId;
use std::fmt;

// Commands.

pub(crate) const WRITE: &str = "Replace the chart";
pub(crate) const READ: &str = "Read";
pub(crate) const ALLERGY: &str = "allergy";
pub(crate) const ALLERGIES: &[&str] = &["penicillin", "latex", "peanuts", "aspirin"];
pub(crate) const ADD: &str = "Add to the chart";
pub(crate) const KIND: &str = "kind";
pub(crate) const ENTRY: &str = "entry";
/// Suggested entries, for each of `chart::KINDS` in turn.
pub(crate) const ENTRIES: &[&str] = &[
    "penicillin",
    "asthma",
    "anemia",
    "iron",
    "latex",
    "migraine",
    "high sugar",
    "insulin",
    "aspirin",
    "fracture",
    "low B12",
    "inhaler",
    "pollen",
    "eczema",
    "high LDL",
    "statin",
    "iodine",
    "gout",
    "low sodium",
    "folate",
    "soy",
    "measles",
    "high CRP",
    "antacid",
];
pub(crate) const NO_KIND: &str = "the kind must be allergy, history, lab or prescription";
pub(crate) const NO_ENTRY: &str = "the entry is blank";
pub(crate) const NO_TEXT: &str = "the text has a control character";

pub(crate) fn no_command(verb: &str) -> String {
    format!("“{verb}” is not understood")
}

// Flags on the diagram.

/// Returns the flag for a completed request, such as "W = 3". `quorum` is the letter R or W, and
/// `size` is its value.
///
/// `received` is the number of replies. It can be less than `size` if the rule to wait for the full
/// quorum is off. The flag then shows both numbers, such as "0 of 3".
pub(crate) fn quorum_flag(quorum: char, received: u16, size: u16) -> String {
    if received == size { format!("{quorum} = {size}") } else { shortfall_flag(received, size) }
}

pub(crate) fn shortfall_flag(received: u16, needs: u16) -> String {
    format!("{received} of {needs}")
}

// Events.

/// Returns the label for a step of the story's script: delaying the write message to `to`.
pub(crate) fn slow_write(to: NodeId, delay: impl fmt::Display) -> String {
    format!("the write to {} is slow: it takes {delay}", clinic(to))
}

/// Returns the name of a message on the page.
pub(crate) fn message_title(message: &Message) -> String {
    let allergies = |copy: &Copy| {
        if *copy == Copy::default() {
            return "No allergies".to_string();
        }
        capitalize(&english_list(
            &copy.items().iter().map(|item| value_text(&item.value)).collect::<Vec<_>>(),
        ))
    };
    match message {
        Message::Write { copy, .. } => format!("Write: {}", allergies(copy)),
        Message::Hint { copy, owner, .. } => {
            format!("Hint for {}: {}", letter(owner.0), allergies(copy))
        }
        Message::Ack { .. } => "ACK".to_string(),
        Message::Read { .. } => "Read".to_string(),
        Message::Has { copy, .. } => {
            format!("ReadReply: {}, {}", allergies(copy), copy_label(copy))
        }
        Message::Repair { copy } => format!("Repair: {}", allergies(copy)),
        Message::Replay { copy } => format!("HintDelivery: {}", allergies(copy)),
        Message::Replayed { .. } => "HintAck".to_string(),
        Message::Sync { copy, .. } => {
            format!("AntiEntropy: {}, {}", allergies(copy), copy_label(copy))
        }
    }
}

// The labels that exports and the model checker use, as in earlier releases. The page shows
// `message_title` instead.
describe! {
    impl Message as MessageKind {
        Message::Write { ref copy, .. } => request("Write", copy.bytes()), "WRITE {copy}";
        Message::Hint { ref copy, owner, .. } => request("Hint", copy.bytes() + 2),
            "HINT {copy} for {}", letter(owner.0);
        Message::Ack { version, .. } => answer("Ack", 6), "ACK {version}";
        Message::Read { .. } => question("Read", 0), "READ";
        Message::Has { ref copy, .. } => answer("Has", copy.bytes()), "HAS {copy}";
        Message::Repair { ref copy } => request("Repair", copy.bytes()), "REPAIR {copy}";
        Message::Replay { ref copy } => request("Replay", copy.bytes()), "REPLAY {copy}";
        Message::Replayed { version, .. } => answer("Replayed", 6), "REPLAYED {version}";
        Message::Sync { ref copy, .. } => question("Sync", copy.bytes()), "SYNC {copy}";
    }
}

impl fmt::Display for Timer {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Timer::Deadline(number) => write!(f, "request {number} has timed out"),
            Timer::Handoff(number) => {
                write!(f, "time to see who has not acknowledged request {number}")
            }
            Timer::Replay => f.write_str("time to deliver its hints"),
            Timer::AntiEntropy => f.write_str("time to compare copies"),
        }
    }
}

impl fmt::Display for Command {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Command::Write(value) => match added(value).filter(|_| is_add(value)) {
                Some(entry) => write!(f, "add “{entry}”"),
                None => write!(f, "write “{}”", value_text(value)),
            },
            Command::Read => f.write_str("read the record"),
        }
    }
}

pub(crate) fn chart_is_full() -> String {
    format!("A chart holds at most {} entries, so one more is rejected.", ENTRIES_MAX)
}

/// Returns a clause such as "Only 1 of 3 answers came in time" or "No answer came in time".
/// `prefix` goes before the number needed: "W = " gives "Only 1 of W = 3 …".
pub(crate) fn timeout_clause(received: u16, prefix: &str, needs: u16, noun: &str) -> String {
    match received {
        0 => format!("No {noun} came in time"),
        _ => format!("Only {received} of {prefix}{} came in time", pluralize(needs, noun)),
    }
}
