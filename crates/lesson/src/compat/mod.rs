//! Keeps the paths and names of earlier releases working. The project itself does not use them.

pub(crate) mod devices;
pub mod intervention;
mod methods;
pub mod predictions;
pub mod renamed;
