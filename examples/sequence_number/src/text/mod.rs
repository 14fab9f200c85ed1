//! The cards, the pseudocode and About.

pub(crate) mod about;
pub(crate) mod cards;
pub(crate) mod pseudocode;
