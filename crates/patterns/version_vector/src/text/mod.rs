//! Re-exports the text that this pattern shows to learners, and collects its tables of phrases.
//!
//! Fixed text is stored in tables. Code refers to each text by a stable id, so the wording can
//! change. Text that depends on a run is built by functions that take the facts as arguments.
//! Nothing here decides when a text is shown.
//!
//! A *write* creates a new version of the record. A *movement* is a write that records a delivery
//! or a shipment. The writer of a version is called its *author*.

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
use crate::story::adaptive::wording;

pub use commands::{
    COUNT, COUNTED, FORGET, ITEMS, LOOK, MERGE, NO_CLERKS, NO_VERSION, PICK, READ, RECEIVE, SHIP,
    SYNC, VERSION, WAREHOUSE, no_command,
};
pub use events::{command_caption, flag, message_name, message_title, sending_verbs, symbols};
pub use experiments::{EXPERIMENTS, SWEEPS, TOPICS};
pub use metrics::{METRICS, TIMESTAMP_SIZE_SOURCE, VECTOR_SIZE_SOURCE};
pub use rules::RULES;
pub use settings::{CONTEXT, MISTAKE, RESOLVE, SCHEME, SETTINGS, WORKLOAD};

pub const PHRASES: Phrases = Phrases {
    guarantees: GUARANTEES,
    parts: wording::PARTS,
    experiments: EXPERIMENTS,
    checks: CHECKS,
    exported: EXPORTED,
    elsewhere: &[],
};
