//! The captions, the cards, the pseudocode, **About**, and the labels of settings, commands and
//! metrics.
//!
//! Fixed text is kept in tables under stable ids, so its wording can change. Text that depends on a
//! run comes from functions, which take the run's facts as arguments.

pub(crate) mod about;
pub(crate) mod cards;
mod commands;
pub(crate) mod events;
mod metrics;
pub(crate) mod names;
pub(crate) mod pseudocode;
pub(crate) mod rules_off;
mod settings;

pub(super) use commands::{
    AMOUNT, AUDIT, COLLECT, FROM, NO_COLLECT, SHARE, TO, TRANSFER, describe_command, no_command,
};
pub(super) use events::{flag, note, on_disk, reason, sending_verbs, timer_fires, took_over};
pub(super) use metrics::{COUNT_FORMULA, METRICS, PARALLEL_FORMULA, SEQUENTIAL_FORMULA};
pub(super) use names::{COORDINATOR, Names, TxName, tx_name};
pub use names::{account, node, signed};
pub(super) use settings::{MISTAKE, PROTOCOL, SETTINGS};
