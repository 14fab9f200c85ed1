//! Checks the story of quorum reads and writes against the trace.

mod captions;

use lesson::run::Trace;
use lesson::run::trace::{FaultIntervalKind, RecordKind};
use testing::story_oracles::queries::{announced, downtimes, first_fault_interval, of_kind};
use testing::story_oracles::{DEFAULTS, Oracle, Suite, check_story};

const ORACLES: &[Oracle] = &[
    ("crash", |trace| {
        first_fault_interval(trace, |kind| matches!(kind, FaultIntervalKind::Down(_)))
    }),
    ("write", |trace| announced(trace, "writes").next()),
    ("confirmed", |trace| announced(trace, "confirmed").next()),
    ("write-fails", |trace| announced(trace, "write-fails").next()),
    ("restart", |trace| {
        downtimes(trace, &of_kind(trace, "clinic")).iter().find_map(|(_, _, to)| *to)
    }),
    ("read", |trace| announced(trace, "reads").next()),
    ("repair", |trace| announced(trace, "repairs").next()),
    ("converged", converged),
    ("answer", |trace| announced(trace, "answered").next()),
];

/// Returns the event at which a doctor requested the operation that ended at event `at`.
fn request_event(trace: &Trace, at: u32) -> u32 {
    match (trace.record(at).kind, trace.record(at).cause) {
        (RecordKind::Command, _) | (_, None) => at,
        (_, Some(cause)) => request_event(trace, cause),
    }
}

/// Returns the first event after which all clinics hold the same version, other than the initial
/// one.
fn converged(trace: &Trace) -> Option<u32> {
    let mut badges = vec!["v1"; of_kind(trace, "clinic").len()];
    let found = (0..).zip(&trace.records).position(|(at, record)| {
        if let (Some(node), Some((badge, _))) = (record.node, &record.badge)
            && let Some(slot) = badges.get_mut(node.index())
        {
            *slot = badge;
        }
        // Different versions can have the same badge, so confirm with the cards.
        badges.iter().all(|badge| *badge != "v1") && have_one_version(trace, at, badges.len())
    });
    found.map(|at| at as u32)
}

fn have_one_version(trace: &Trace, at: u32, clinics: usize) -> bool {
    let cards = trace.state_queries().cards(at);
    let version = |index: usize| {
        cards[index].rows.iter().find(|row| row.name == "version").map(|row| &row.value)
    };
    (0..clinics).all(|index| version(index).is_some() && version(index) == version(0))
}

#[test]
fn the_story_denies_nothing_that_happened() {
    check_story(&Suite { lesson: crate::tests::lesson, oracles: ORACLES, ..DEFAULTS });
}
