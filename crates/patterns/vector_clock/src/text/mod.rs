//! Re-exports the text that this pattern shows to learners, and collects the pattern's tables of
//! phrases.
//!
//! Fixed text is stored in tables under stable ids, so its wording can change. Text that depends on
//! a run comes from functions, which take the run's facts as arguments. Nothing here decides when a
//! text is shown.

pub(crate) mod about;
pub(crate) mod cards;
mod commands;
mod events;
mod experiments;
mod metrics;
pub(crate) mod names;
pub(crate) mod pseudocode;
mod rules;
mod settings;

use crate::checks::violations::{CHECKS, EXPORTED, GUARANTEES};
use crate::lesson::Phrases;
use crate::story::adaptive::wording::PARTS;

pub(super) use commands::{
    COMMENT, COMMENTS, DOUBLE, LIKE, SYNC, UNLIKE, USER, WRITE_COMMENT, no_command,
};
pub(super) use events::{command_caption, flag, message_title, sending_verbs, symbols};
pub(super) use experiments::{EXPERIMENTS, SWEEPS, TOPICS};
pub(super) use metrics::METRICS;
pub use names::{dotted, named, servers};
pub(super) use rules::RULES;
pub(super) use settings::{CAUSAL, DISK, MERGE, MISTAKE, SETTINGS, TOPOLOGY};

pub(super) const PHRASES: Phrases = Phrases {
    guarantees: GUARANTEES,
    parts: PARTS,
    experiments: EXPERIMENTS,
    checks: CHECKS,
    exported: EXPORTED,
    elsewhere: &[],
};
