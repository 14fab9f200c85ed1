//! The facts that the chapters rest on, found from a run's notes and messages.
//!
//! `requests.rs` classifies the reads and writes of any run. The other files recognize the steps
//! of the chapters' scripts. Each `find` accepts only the cases that it names.

pub(super) mod copy;
pub(super) mod crowd;
pub(super) mod order;
pub(super) mod race;
pub(crate) mod requests;
pub(super) mod second_look;
pub(super) mod steps;
