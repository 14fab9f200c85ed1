//! The captions, the cards, the pseudocode and About.

pub(crate) mod about;
pub(crate) mod captions;
pub(crate) mod cards;
pub(crate) mod conditions;
mod events;
mod network;
pub(crate) mod notes;
pub(crate) mod pseudocode;
pub(crate) mod rules_off;

use crate::Idempotency;
use lesson::Wording;

pub(crate) const WORDING: Wording<Idempotency> = Wording {
    caption: captions::caption,
    note_text: notes::sentence,
    message_title: |lesson, _, message| Some(message.full_title(lesson)),
};
