//! The captions, cards and labels of the federated query pattern, with a file for each topic. This
//! file has the names of the nodes. The overview is in `about.rs`.
//!
//! Fixed text is in tables keyed by stable ids. Other code refers only to the ids, so the wording
//! is free to change. Text that depends on a run is built by pure functions.

pub(crate) mod about;
mod captions;
pub(crate) mod cards;
pub(crate) mod conditions;
mod events;
mod format;
pub(crate) mod formats;
mod messages;
mod metrics;
pub(crate) mod plan;
pub(crate) mod pseudocode;
pub(crate) mod rules_off;
mod settings;

pub(crate) use captions::caption;
pub(crate) use events::*;
pub(crate) use format::*;
pub(crate) use messages::{capsule, message_title, table_in_scene};
pub(crate) use metrics::*;
pub(crate) use plan::{alternative_label, question_text};
pub(crate) use settings::*;

use crate::Federation;
use lesson::{Switch, Wording};

pub(crate) const WORDING: Wording<Federation> = Wording {
    caption,
    note_text: note,
    message_title: |lesson, _, message| Some(message_title(lesson, message)),
};

/// The title of the plan tree.
pub(crate) const PLAN: &str = "Plan";

// Names.

pub(crate) const MANAGER: &str = "Portfolio manager";
/// The placeholder for a missing name.
pub(crate) const NO_NAME: &str = "–";
/// The short name of a portfolio database.
pub(crate) const PORTFOLIO: &str = "Portfolio";

/// Returns the display name of the engine: "Central database" if it keeps a central copy, and
/// "Query engine" otherwise.
pub(crate) fn engine(centralised: Switch) -> &'static str {
    match centralised {
        Switch::On => "Central database",
        Switch::Off => "Query engine",
    }
}

/// Returns the name of one of a source's nodes. Number 0 is the primary, which has the source's
/// name. Replicas are numbered only if there are several. `nodes` includes the primary.
pub(crate) fn replica(source: &str, replica: u16, nodes: u16) -> String {
    match (replica, nodes) {
        (0, _) => source.to_string(),
        (_, 2) => format!("{source} replica"),
        _ => format!("{source} replica {replica}"),
    }
}

/// Returns the name of a source's node, worded for use in a sentence.
pub(crate) fn replica_in_sentence(source: &str, replica: u16, nodes: u16) -> String {
    match (replica, nodes) {
        (0, _) => format!("the primary of {source}"),
        (_, 2) => format!("the replica of {source}"),
        _ => format!("replica {replica} of {source}"),
    }
}

/// Returns a share of the sub-queries with its verb, as in "1 of 4 sub-queries is".
pub(crate) fn sub_queries_are(count: usize, all: usize) -> String {
    let noun = if all == 1 { "sub-query" } else { "sub-queries" };
    let verb = if count == 1 || all == 1 { "is" } else { "are" };
    format!("{count} of {all} {noun} {verb}")
}
