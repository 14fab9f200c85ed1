//! The captions, the cards, the pseudocode and About.

pub(crate) mod about;
pub(crate) mod cards;
mod events;
pub(crate) mod pseudocode;
pub(crate) mod rules_off;
