//! The captions, the cards, the pseudocode, About, and the failures for the narrator's ending.

pub(crate) mod about;
pub(crate) mod captions;
pub(crate) mod cards;
pub(crate) mod conditions;
pub(crate) mod failures;
mod network;
pub(crate) mod notes;
pub(crate) mod pseudocode;
pub(crate) mod rules_off;

use crate::Isolation;
use lesson::Wording;

pub(crate) const WORDING: Wording<Isolation> = Wording {
    caption: captions::caption,
    note_text: |_, world, note| notes::sentence(world, note),
    ..Wording::DEFAULT
};
