//! The checks of a SWIM run: its history, guarantees and metrics, and their theoretical values.

pub(crate) mod dissemination;
pub(crate) mod guarantees;
pub(crate) mod history;
pub(crate) mod measures;
pub(crate) mod theory;
pub(crate) mod violations;
