//! Results that take more than one run. `jobs.rs` computes those of the crate `measure` and of the
//! searches in the background, and `found_run.rs` presents a run that a search has found.
//! `reruns.rs` has the links with which the learner's own run is repeated, and `charts/`
//! describes the results.

pub mod charts;
pub mod found_run;
pub mod jobs;
mod reruns;
