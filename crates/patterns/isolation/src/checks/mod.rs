//! The checks of a run: its history and the dependencies in it, its guarantees and its metrics.

pub(crate) mod boat;
pub(crate) mod dependencies;
pub(crate) mod guarantees;
pub(crate) mod history;
pub(crate) mod measures;
pub(crate) mod requests;
pub(crate) mod versions;
