//! The text for learners about the nodes and the protocol: captions, cards, pseudocode, the labels
//! of settings, and **About**.

pub(crate) mod about;
mod captions;
pub(crate) mod cards;
mod events;
pub(crate) mod pseudocode;
pub(crate) mod rules_off;
mod settings;

pub(super) use captions::caption;
pub(super) use settings::*;

use crate::Sharding;
use lesson::Wording;

pub(crate) const WORDING: Wording<Sharding> =
    Wording { caption, note_text: |_, _, note| note.caption(), ..Wording::DEFAULT };
