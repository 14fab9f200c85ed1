//! The catalog of patterns. CONTRIBUTING.md lists the steps for adding one.

pub mod failure_detector;
pub mod federated_query;
pub mod kit;
pub mod lease;
pub mod quorum;
pub mod state_machine_replication;
#[cfg(test)]
mod testing;
pub mod two_phase_commit;
pub mod vector_clock;
pub mod version_vector;

use crate::lesson::{Catalog, Listed};

#[cfg(not(feature = "chunks"))]
macro_rules! listed {
    ($folder:ident :: $lesson:ident) => {
        Listed::new::<$folder::$lesson>()
    };
}

/// Lists a pattern that is its own wasm chunk, with a second chunk for its model checks.
#[cfg(feature = "chunks")]
macro_rules! listed {
    ($folder:ident :: $lesson:ident) => {{
        use crate::lesson::{AnyLesson, Check, Checking, Entry, Lesson};

        fn lesson() -> &'static dyn AnyLesson {
            static LESSON: &dyn AnyLesson = &Entry::<$folder::$lesson>::proved_by(prove);
            LESSON
        }

        crate::split_point!(stringify!($folder), fn enter() -> &'static dyn AnyLesson = lesson);
        crate::split_point!(
            concat!(stringify!($folder), "_checks"),
            fn prove(check: &Check) -> Box<dyn Checking> = $folder::$lesson::begin_check
        );

        let listed = Listed::found_by::<$folder::$lesson>(enter).in_short();
        if EXERCISES { listed } else { listed.without_exercises() }
    }};
}

/// Every pattern there is.
pub fn catalog() -> Catalog {
    all::<false>()
}

/// The same for lists of exercises: in a released page only this one has those of patterns that
/// are not there yet, so that no visit waits for all of them.
pub fn catalog_with_exercises() -> Catalog {
    all::<true>()
}

/// The patterns, and what people call them besides.
fn all<const EXERCISES: bool>() -> Catalog {
    Catalog::new(vec![
        listed!(vector_clock::VectorClocks).also(&[
            ("vc", ""),
            ("vclock", ""),
            ("lamport", ""),
            ("happened-before", ""),
            ("crdt", ""),
            ("g-counter", ""),
            ("pn-counter", ""),
            ("or-set", "merge=set-of-users"),
        ]),
        listed!(two_phase_commit::TwoPhaseCommit).also(&[
            ("2pc", ""),
            ("2-phase-commit", ""),
            ("two-phase", ""),
            ("tpc", ""),
            ("atomic-commit", ""),
            ("3pc", "protocol=three-phase"),
            ("three-phase-commit", "protocol=three-phase"),
            ("presumed-abort", "protocol=presumed-abort"),
            ("saga", "protocol=saga"),
        ]),
        listed!(quorum::Quorum).also(&[
            ("quorum-reads-and-writes", ""),
            ("read-write-quorum", ""),
            ("nwr", ""),
            ("dynamo", ""),
            ("abd", "write_back=on"),
            ("sloppy-quorum", "handoff=sloppy"),
            ("hinted-handoff", "handoff=hints"),
        ]),
        listed!(failure_detector::FailureDetector).also(&[
            ("phi", ""),
            ("φ", ""),
            ("phi-accrual", ""),
            ("accrual", ""),
            ("heartbeat", ""),
            ("failure-detection", ""),
            ("swim", "detector=swim"),
            ("gossip", "detector=swim"),
        ]),
        listed!(version_vector::VersionVectors).also(&[
            ("vv", ""),
            ("dvv", ""),
            ("dotted-version-vector", ""),
            ("siblings", ""),
        ]),
        listed!(lease::Lease).also(&[
            ("fencing", ""),
            ("fencing-token", ""),
            ("lock", ""),
            ("distributed-lock", ""),
        ]),
        listed!(state_machine_replication::Raft).also(&[
            ("raft", ""),
            ("smr", ""),
            ("replicated-state-machine", ""),
            ("replicated-log", ""),
            ("consensus", ""),
            ("leader-election", ""),
        ]),
        listed!(federated_query::Federation).also(&[
            ("federated-queries", ""),
            ("federation", ""),
            ("query-federation", ""),
            ("sql", ""),
        ]),
    ])
}
