//! The learner's commands and faults, in a recorded run and in free play.
//!
//! `interventions.rs` writes them into the link. Acting on a story starts a live run (`branch.rs`),
//! whose clock is in `free_play.rs`.

pub(crate) mod announcements;
pub(crate) mod branch;
pub(crate) mod consequence;
pub(crate) mod crash_points;
pub(crate) mod free_play;
pub(crate) mod hint;
pub(crate) mod interventions;
pub(crate) mod tasks;
pub(crate) mod state;
mod wires;
