//! The text for learners about the nodes and the protocol: captions, cards, pseudocode, the labels
//! of settings, and **About**.

pub(crate) mod about;
mod actors;
mod captions;
pub(crate) mod cards;
pub(crate) mod conditions;
mod events;
mod metrics;
pub(crate) mod names;
mod notes;
pub(crate) mod pseudocode;
pub(crate) mod rules_off;
mod settings;

pub(super) use captions::caption;
pub(super) use events::*;
pub(super) use metrics::*;
pub(super) use notes::note_sentence;
pub(super) use settings::*;

use crate::Quorum;
use lesson::Wording;

pub(crate) const WORDING: Wording<Quorum> = Wording {
    caption,
    note_text: note_sentence,
    message_title: |_, _, message| Some(message_title(message)),
};
