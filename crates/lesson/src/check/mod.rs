//! Bounded model checks of a pattern's guarantees (**Proofs** in the lab).
//!
//! A check specifies the settings, the client commands and the maximum number of faults. The model
//! checker then explores every interleaving of message deliveries, timers and faults. A violation
//! is returned as the shortest counterexample, both as text and as a link that reproduces it.
//!
//! The checkers themselves are in [`sim::checker`] and [`sim::timed_checker`].

mod counterexample;
mod limits;
#[cfg(not(target_arch = "wasm32"))]
pub mod parallel;
mod plan;
mod result;
mod spec;
mod start;

pub use limits::STATES_MAX;
#[cfg(not(target_arch = "wasm32"))]
pub use parallel::run_on_threads;
pub use plan::describe_commands;
pub use result::{CheckProgress, CheckResult, Counterexample};
pub use sim::checker::DeliveryMode;
pub use spec::{Bounds, Check, ExpectedResult, TimedBounds, TimerModel};
pub use start::{start_maybe_timed_check, start_untimed_check};

/// A running check.
pub trait AnyRunningCheck {
    /// Continues the search for about `more` new states.
    fn advance(&mut self, more: u32) -> CheckProgress;
    /// Sets the state limit, which defaults to [`STATES_MAX`].
    fn set_states_max(&mut self, _states: u32) {}
    /// Converts a check that has not run yet into one thread's share of a parallel search.
    #[cfg(not(target_arch = "wasm32"))]
    fn into_worker(self: Box<Self>) -> Option<Box<dyn parallel::AnyWorker>> {
        None
    }
}
