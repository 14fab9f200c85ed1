//! The captions, the cards, the pseudocode, **About**, and the labels of settings, commands and
//! metrics.
//!
//! Fixed text is kept in tables under stable ids, so its wording can change. Text that depends on a
//! run comes from functions, which take the run's facts as arguments.

pub(crate) mod about;
mod captions;
pub(crate) mod cards;
mod commands;
pub(crate) mod conditions;
pub(crate) mod events;
mod metrics;
pub(crate) mod names;
mod notes;
pub(crate) mod pseudocode;
mod reactions;
pub(crate) mod rules_off;
mod settings;

pub(super) use captions::caption;
pub(super) use commands::{
    AMOUNT, AUDIT, COLLECT, FROM, NO_COLLECT, SHARE, TO, TRANSFER, no_command,
};
pub(super) use events::{reason, took_over};
pub(super) use metrics::{COUNT_FORMULA, METRICS, PARALLEL_FORMULA, SEQUENTIAL_FORMULA};
pub(super) use names::{COORDINATOR, Names, TxName, tx_name};
pub(crate) use names::{account, node, signed};
pub(super) use notes::note;
pub(super) use settings::{MISTAKE, PROTOCOL, SETTINGS};

use crate::TwoPhaseCommit;
use lesson::Wording;

pub(crate) const WORDING: Wording<TwoPhaseCommit> = Wording {
    caption,
    note_text: |lesson, world, it| note(it, Names::Words(lesson, world.history())),
    message_title: |lesson, world, message| {
        Some(Names::Words(lesson, world.history()).message(message))
    },
};
