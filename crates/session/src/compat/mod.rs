//! Keeps the paths, names, static chapters and playback timing of earlier releases working.

mod fast_forward;
mod methods;
pub(crate) mod pace;
pub(crate) mod placement;
pub mod renamed;
pub mod rounds;
