//! Keeps the paths and names of earlier releases working. The project itself does not use them.

pub mod intervention;
mod methods;
pub mod predictions;
pub mod renamed;
