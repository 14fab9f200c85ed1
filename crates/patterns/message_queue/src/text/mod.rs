//! The cards, the pseudocode, About, and the sentences about orders without a parcel.

pub(crate) mod about;
pub(crate) mod cards;
pub(crate) mod failures;
pub(crate) mod pseudocode;
pub(crate) mod rules_off;
