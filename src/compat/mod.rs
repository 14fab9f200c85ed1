//! Keeps the paths and names of earlier releases working. The project itself does not use them.
//!
//! - `intervention`, `lesson` and `view` each list the items that have moved out of the crate's
//!   module of the same name.
//! - `renamed` lists the old names of types, functions and constants.
//! - `methods` has the old names of methods.
//! - `rounds` is `session::rounds`, a scheduler that has been replaced.
//!
//! Each module that has lost or renamed an item re-exports its old names from here, so the old
//! paths still work. A pattern keeps its old names in its own `compat` module.

pub mod intervention;
pub mod lesson;
mod methods;
pub mod renamed;
pub mod rounds;
pub mod view;
