//! The text that the learner reads in the Raft pattern, with one file for each topic. The text of
//! **About** is in the pattern's `about.rs`.
//!
//! Fixed text is kept in tables, where each entry has an id. The id never changes, but the wording
//! may. Text that depends on a run comes from functions, which take the relevant facts as
//! arguments. The callers of those functions decide when a text is shown.

pub(crate) mod about;
pub(crate) mod cards;
pub(crate) mod pseudocode;
mod cluster;
mod commands;
mod events;
mod experiments;
mod guarantees;
mod metrics;
pub mod names;
mod obstacles;
mod rules;
mod settings;

use crate::lesson::Phrases;
use crate::story::adaptive::wording;

pub use cluster::Cluster;
pub use commands::{
    ADD, DAMAGE, READ, REMOVE, REPAIR, RESET, SEND_ALERT, SEND_READING, SUBSCRIBE, TO_ADD,
    TO_REMOVE, UNKNOWN_QUANTITY, UNSUBSCRIBE, VALUE, WHAT, command_caption, needs_no_repair,
    no_addressee, no_command,
};
pub use events::{
    Forgotten, alert_answered, crashes_and_forgets, flag, forgets_in_step, sending_verbs,
    unheard_request,
};
pub use experiments::{EXPERIMENTS, SWEEPS, TOPICS};
pub use guarantees::{broken, check, open, unless};
pub use metrics::{COMMIT_TIME, ELECTION_TIME, METRICS, SPLIT_SHARE};
pub use names::{alerts, entries, letter, letters, node};
pub use obstacles::{because, obstacle, timeouts};
pub use rules::{RULES, rule_off_effect};
pub use settings::{MISTAKE, READS, REPLICATION, SETTINGS, WORKLOAD};

pub const PHRASES: Phrases = Phrases {
    guarantees: guarantees::GUARANTEES,
    parts: wording::PARTS,
    experiments: EXPERIMENTS,
    checks: guarantees::CHECKS,
    exported: guarantees::EXPORTED,
    elsewhere: &[],
};
