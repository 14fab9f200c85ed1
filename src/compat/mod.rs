//! Keeps the paths and names of earlier releases working. The project itself does not use them.
//!
//! If an item was moved or renamed, its original module re-exports the old name from the `compat`
//! module of its crate. This one has the old names in `lesson` and `guide`.

pub mod closing;
pub mod lesson;
pub mod renamed;
