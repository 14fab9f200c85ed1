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

use crate::Caching;
use lesson::Wording;

pub(crate) const WORDING: Wording<Caching> =
    Wording { caption: captions::caption, note_text: notes::sentence, ..Wording::DEFAULT };
