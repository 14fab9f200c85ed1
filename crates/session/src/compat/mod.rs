//! Keeps the paths, names, static chapters and playback timing of earlier releases working.

mod fast_forward;
pub(crate) mod pace;
