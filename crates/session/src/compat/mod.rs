//! Keeps the paths, names and static chapters of earlier releases working. The built-in patterns
//! do not use them.

mod methods;
pub(crate) mod placement;
pub mod renamed;
pub mod rounds;
