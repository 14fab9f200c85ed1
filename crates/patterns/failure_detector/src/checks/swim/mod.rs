//! The checks of a SWIM run: its history, guarantees and metrics, and their theoretical values.

pub(crate) mod dissemination;
pub mod guarantees;
pub(crate) mod history;
pub(crate) mod measures;
pub mod theory;
pub(crate) mod violations;
