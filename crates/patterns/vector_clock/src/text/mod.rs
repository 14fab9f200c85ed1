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
mod events;
mod metrics;
pub(crate) mod names;
mod notes;
pub(crate) mod pseudocode;
pub(crate) mod rules_off;
mod settings;

pub(super) use captions::caption;
pub(super) use commands::{
    COMMENT, COMMENTS, DOUBLE, LIKE, SYNC, UNLIKE, USER, WRITE_COMMENT, no_command,
};
pub(super) use events::{message_title, symbols};
pub(super) use metrics::METRICS;
pub(crate) use names::named;
pub(super) use notes::note_sentence;
pub(super) use settings::{CAUSAL, DISK, MERGE, MISTAKE, SETTINGS, TOPOLOGY};

use crate::VectorClocks;
use lesson::Wording;

pub(crate) const WORDING: Wording<VectorClocks> = Wording {
    caption,
    note_text: note_sentence,
    message_title: |lesson, _, message| Some(message_title(lesson, message)),
};
