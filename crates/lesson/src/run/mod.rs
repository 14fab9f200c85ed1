//! Records runs and answers queries about them. A run is one simulated execution of a pattern,
//! described by a link (the lab's URL). The recorder simulates the run and produces a [`Trace`].
//! The other modules define and query traces.

mod cache;
mod causality;
mod charts;
pub mod clocks;
mod countdowns;
pub mod cut;
pub mod digest;
pub mod fault_kinds;
pub mod imported;
mod incremental;
pub mod intervals;
mod lane_labels;
mod legend;
pub mod limits;
pub(crate) mod past;
pub mod recorder;
mod records;
mod stage;
pub mod statistics;
mod story_details;
mod titles;
pub mod trace;
pub mod trial;
mod vector_clocks;
pub(crate) mod verdict;

pub use countdowns::Countdown;
pub use cut::{Cut, CutVerdict};
pub use incremental::yield_now;
pub use incremental::{IncrementalRun, in_slices};
pub use recorder::watch;
pub use statistics::SampleSummary;
pub use trace::Trace;
