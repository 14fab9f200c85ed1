//! Gathers the pattern's text, with one file for each topic. Some text is outside this folder: the
//! chapters, **About**, the verdicts and the scene each keep their text in their own files.
//!
//! Fixed text is kept in tables, where each entry has an id. The id never changes, but the wording
//! may. Text that depends on a run comes from functions, which take the relevant facts as
//! arguments. The callers of those functions decide when a text is shown.

pub(crate) mod about;
pub(crate) mod cards;
mod commands;
pub(crate) mod events;
mod experiments;
mod metrics;
pub(crate) mod names;
pub(crate) mod pseudocode;
mod rules;
mod settings;

use crate::checks::violations;
use crate::checks::violations::CHECKS;
use crate::lesson::Phrases;
use crate::story::adaptive::wording::PARTS;

pub(super) use commands::{
    AMOUNT, AUDIT, COLLECT, FROM, NO_COLLECT, SHARE, TO, TRANSFER, describe_command, no_command,
};
pub(super) use events::{flag, note, on_disk, reason, sending_verbs, timer_fires, took_over};
pub(super) use experiments::{EXPERIMENTS, SWEEPS, TOPICS};
pub(super) use metrics::{COUNT_FORMULA, METRICS, PARALLEL_FORMULA, SEQUENTIAL_FORMULA};
pub(super) use names::{COORDINATOR, Names, TxName, tx_name};
pub use names::{account, node, signed};
pub(super) use rules::RULES;
pub(super) use settings::{MISTAKE, PROTOCOL, SETTINGS};

pub(super) const PHRASES: Phrases = Phrases {
    guarantees: violations::GUARANTEES,
    parts: PARTS,
    experiments: EXPERIMENTS,
    checks: CHECKS,
    exported: violations::EXPORTED,
    elsewhere: &[],
};
