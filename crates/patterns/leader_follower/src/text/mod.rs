//! The text for learners about the nodes and the protocol: captions, cards, pseudocode, the labels
//! of settings, and **About**.

pub(crate) mod about;
mod captions;
pub(crate) mod cards;
pub(crate) mod conditions;
mod events;
pub(crate) mod node_names;
mod notes;
pub(crate) mod pseudocode;
pub(crate) mod rules_off;
mod settings;

pub(super) use captions::caption;
pub(super) use notes::note;
pub(super) use settings::*;

use crate::LeaderFollower;
use lesson::Wording;

pub(crate) const WORDING: Wording<LeaderFollower> =
    Wording { caption, note_text: note, ..Wording::DEFAULT };
