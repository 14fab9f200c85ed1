//! The captions, the cards, the pseudocode and About.

pub(crate) mod narration;
pub(crate) mod about;
pub(crate) mod captions;
pub(crate) mod cards;
mod events;
mod network;
pub(crate) mod notes;
pub(crate) mod pseudocode;
pub(crate) mod rules_off;
