//! The captions, the cards, the pseudocode and **About**, and the labels of settings, commands and
//! metrics.
//!
//! Fixed text is in tables keyed by stable ids, so the wording is free to change. Text that depends
//! on a run comes from functions that take the relevant facts as arguments. The callers decide when
//! a text is shown.

pub(crate) mod about;
pub(crate) mod captions;
pub(crate) mod cards;
mod commands;
pub(crate) mod conditions;
mod events;
mod metrics;
mod names;
pub(crate) mod pseudocode;
pub(crate) mod rules_off;
mod settings;

pub(super) use commands::*;
pub(super) use metrics::*;
pub(super) use names::*;
pub(super) use settings::*;

use crate::Lease;
use lesson::Wording;

pub(crate) const WORDING: Wording<Lease> = Wording {
    caption: captions::caption,
    note_text: |lease, _, note| captions::note_text(lease, note),
    message_title: |_, _, message| Some(message_title(message)),
};
