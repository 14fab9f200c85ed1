//! Keeps the old names of types and methods that were renamed after a release.

use crate::link::Link;
use crate::survey::{Batch, Survey, Tally};
use crate::variants::{Outcome, Variants};

/// The old names that `survey` re-exports.
pub mod survey {
    pub use crate::survey::{Batch as Parcel, VariedParam as Over};
}

impl Survey {
    #[doc(hidden)]
    #[deprecated(note = "now called `batches`")]
    pub fn parcels(&self, workers: usize) -> Vec<Batch> {
        self.batches(workers)
    }

    #[doc(hidden)]
    #[deprecated(note = "now called `merge`")]
    pub fn take(&mut self, at: usize, tally: Tally) {
        self.merge(at, tally);
    }
}

impl Variants {
    #[doc(hidden)]
    #[deprecated(note = "now called `pending_runs`")]
    pub fn open(&self) -> Vec<(usize, Link)> {
        self.pending_runs()
    }

    #[doc(hidden)]
    #[deprecated(note = "now called `set_outcome`")]
    pub fn take(&mut self, at: usize, outcome: Outcome) {
        self.set_outcome(at, outcome);
    }
}
