//! The catalog of patterns. CONTRIBUTING.md lists the steps for adding one.

pub mod failure_detector;
pub mod federated_query;
pub mod kit;
pub mod lease;
pub mod quorum;
pub(crate) mod registry;
pub mod state_machine_replication;
#[cfg(test)]
mod testing;
pub mod two_phase_commit;
pub mod vector_clock;
pub mod version_vector;

use crate::lesson::{Catalog, Lesson, sort_by_key};

registry::register! {
    vector_clock::VectorClocks,
    two_phase_commit::TwoPhaseCommit,
    quorum::Quorum,
    failure_detector::FailureDetector,
    version_vector::VersionVectors,
    lease::Lease,
    state_machine_replication::Raft,
    federated_query::Federation,
}

/// Returns the catalog of all patterns.
pub fn catalog() -> Catalog {
    all::<false>()
}

/// Returns the catalog for screens that list the exercises of all patterns. In a release build of
/// the page, `catalog` leaves out the exercises of patterns that are not loaded yet, so that
/// visitors who never open such a list do not download them.
pub fn catalog_with_exercises() -> Catalog {
    all::<true>()
}

/// Returns the text of each pattern's built-in worksheet, in the order of the learning path. The
/// worksheets are not part of the catalog, so that a first visit does not download them.
pub fn ready_worksheets() -> impl Iterator<Item = &'static str> {
    let mut worksheets = WORKSHEETS.to_vec();
    sort_by_key(&mut worksheets, |(rank, _)| *rank);
    worksheets.into_iter().map(|(_, file)| file()).filter(|file| !file.is_empty())
}
