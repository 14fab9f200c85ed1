//! Results that take more than one run, such as other seeds, other settings or a search for a
//! failure. `jobs.rs` computes them in the background.

pub mod alternatives;
pub mod found_run;
pub mod jobs;
pub mod survey;
pub mod time_left;
pub mod variants;
