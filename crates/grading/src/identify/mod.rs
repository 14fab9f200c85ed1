//! Decides which student each row and each file belongs to.

pub(crate) mod id_owners;
pub(crate) mod joining;
pub(crate) mod labels;
pub(crate) mod people;
pub(crate) mod places;
pub(crate) mod uploaded;
