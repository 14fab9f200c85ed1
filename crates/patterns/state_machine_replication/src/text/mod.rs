//! The captions, the cards, the pseudocode and **About**, and the labels of settings, commands and
//! metrics.
//!
//! Fixed text is kept in tables, where each entry has an id. The id never changes, but the wording
//! may. Text that depends on a run comes from functions, which take the relevant facts as
//! arguments. The callers of those functions decide when a text is shown.

pub(crate) mod about;
pub(crate) mod captions;
pub(crate) mod cards;
mod cluster;
mod commands;
pub(crate) mod conditions;
mod events;
mod metrics;
pub(crate) mod names;
mod obstacles;
pub(crate) mod pseudocode;
pub(crate) mod rules_off;
mod settings;

pub(crate) use cluster::Cluster;
pub(crate) use commands::{
    ADD, DAMAGE, READ, REMOVE, REPAIR, RESET, SEND_ALERT, SEND_READING, SUBSCRIBE, TO_ADD,
    TO_REMOVE, UNKNOWN_QUANTITY, UNSUBSCRIBE, VALUE, WHAT, command_caption, needs_no_repair,
    no_addressee, no_command,
};
pub(crate) use events::{Forgotten, crashes_and_forgets, forgets_in_step, unheard_request};
pub(crate) use metrics::{COMMIT_TIME, ELECTION_TIME, METRICS, SPLIT_SHARE};
pub(crate) use names::{actor, alerts, entries, letter, letters, node};
pub(crate) use obstacles::blocks_election;
pub(crate) use obstacles::{because, obstacle, timeouts};
pub(crate) use settings::{MISTAKE, READS, REPLICATION, SETTINGS, WORKLOAD, rule_off_effect};

use crate::Raft;
use lesson::Wording;

pub(crate) const WORDING: Wording<Raft> = Wording {
    caption: captions::caption,
    note_text: captions::note,
    message_title: |_, _, message| Some(names::title(message)),
};
