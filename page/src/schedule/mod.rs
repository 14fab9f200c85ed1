//! Decides when the main thread does its work.
//!
//! `frames.rs` is the clock of every animation. `redraw.rs` lets the other regions follow the
//! scene, and `slices.rs` divides long work, so that input and painting go on meanwhile.

pub mod frames;
pub mod redraw;
pub mod slices;
