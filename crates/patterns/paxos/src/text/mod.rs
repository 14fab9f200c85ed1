//! The captions, the cards, the pseudocode, About, and the failures for the shared narrator's
//! ending.

pub(crate) mod about;
pub(crate) mod captions;
pub(crate) mod cards;
pub(crate) mod choices;
pub(crate) mod conditions;
pub(crate) mod failures;
pub(crate) mod pseudocode;
pub(crate) mod rules_off;

use crate::Paxos;
use lesson::Wording;

pub(crate) const WORDING: Wording<Paxos> = Wording {
    caption: captions::caption,
    note_text: |lesson, world, note| captions::note_text(&lesson.0, world, *note),
    message_title: |lesson, _, message| captions::message_title(&lesson.0, *message),
};
