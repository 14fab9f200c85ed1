//! The list of all patterns, from which the catalog and the list of built-in worksheets are made.
//! The catalog keeps the order of this list. The learning path (the suggested order of study) is
//! separate: each pattern sets its position there in its own `guide/mod.rs`.
//!
//! docs/adding-a-pattern.md shows how to add a pattern.

// Each line in this group registers a pattern. build.rs reads these lines, and the catalog lists
// the patterns in the same order.
pub mod vector_clock;
pub mod two_phase_commit;
pub mod quorum;
pub mod failure_detector;
pub mod version_vector;
pub mod lease;
pub mod state_machine_replication;
pub mod federated_query;
pub mod leader_follower;
pub mod sharding;
pub mod idempotency;

pub mod kit;
pub(crate) mod registry;
#[cfg(test)]
mod testing;
#[cfg(test)]
mod tutorial_tests;

use crate::lesson::{Catalog, Lesson, sort_by_key};

include!(concat!(env!("OUT_DIR"), "/register.rs"));

/// Returns the catalog of all patterns.
pub fn catalog() -> Catalog {
    all::<false>()
}

/// Returns the catalog with the exercises of all patterns, for the screens that list them all.
///
/// In a release build of the page, `catalog` has a pattern's exercises only once that pattern is
/// loaded. This keeps the first download small.
pub fn catalog_with_exercises() -> Catalog {
    all::<true>()
}

/// Returns the text of each pattern's built-in worksheet, in the order of the learning path. The
/// worksheets are not part of the catalog, so that a first visit does not download them.
pub fn builtin_worksheets() -> impl Iterator<Item = &'static str> {
    let mut worksheets = WORKSHEETS.to_vec();
    sort_by_key(&mut worksheets, |(rank, _)| *rank);
    worksheets.into_iter().map(|(_, file)| file()).filter(|file| !file.is_empty())
}
