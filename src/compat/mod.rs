//! Keeps the paths and names of earlier releases working. The project itself does not use these old
//! paths and names.
//!
//! - `intervention`, `lesson` and `view` each list the items that have moved out of the crate's
//!   module of the same name.
//! - `renamed` lists the old names of types, functions and constants.
//! - `methods` has the old names of methods.
//! - `rounds` is `session::rounds`, a scheduler that has been replaced.
//!
//! If an item was moved or renamed, its original module re-exports the old name from here. The old
//! path therefore still works. A pattern keeps its old names in its own `compat` module.

pub mod intervention;
pub mod lesson;
mod methods;
pub mod renamed;
pub mod rounds;
pub mod view;
