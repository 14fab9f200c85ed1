//! Checks the story of version vectors against the records on the cards.

use crate::checks::guarantees::KEEPS;
use lesson::Card;
use lesson::run::Trace;
use lesson::run::trace::{FaultIntervalKind, Message};
use sim::NodeId;
use testing::story_oracles::queries::{
    announced, arrivals, first_bar, first_fault_interval, first_sent, name_of, violation,
};
use testing::story_oracles::{DEFAULTS, Oracle, Suite, check_story};

const ORACLES: &[Oracle] = &[
    ("write", |trace| first_announced(trace, &MOVEMENTS)),
    ("builds-on", |trace| {
        // A local write replaces the warehouse's current version, which its author has read.
        let reads = announced(trace, "records").filter(|at| trace.record(*at).message.is_none());
        reads.filter(|at| replaced_count(trace, *at) == 1).min()
    }),
    ("apart", diverged),
    ("sends", |trace| first_sent(trace, |it| name_of(it) == "RECORD")),
    ("conflict", |trace| announced(trace, "finds-concurrent").next()),
    ("stock", |trace| first_bar(trace, |bar| bar.state.strands.len() > 1)),
    ("by-hand", |trace| {
        first_announced(trace, &["records-count", "merges-versions", "keeps-one-version"])
    }),
    ("newer", |trace| {
        let newer = ["finds-newer", "finds-later"].map(|fact| announced(trace, fact));
        newer.into_iter().flatten().filter(|at| replaced_by_one(trace, *at)).min()
    }),
    ("agree", all_same),
    ("replaces-all", |trace| {
        let writes = WRITES.iter().flat_map(|fact| announced(trace, fact));
        writes.filter(|at| replaced_count(trace, *at) > 1).min()
    }),
    ("split", |trace| {
        let separates = |cut: &[(NodeId, NodeId)]| cut.iter().any(|(from, to)| from != to);
        first_fault_interval(
            trace,
            |kind| matches!(kind, FaultIntervalKind::Cut(cut) if separates(cut)),
        )
    }),
    ("restart", |trace| announced(trace, "restarts").next()),
    ("rejected", |trace| announced(trace, "rejects").next()),
];

const MOVEMENTS: [&str; 2] = ["records", "records-blind"];
const WRITES: [&str; 5] =
    ["records", "records-blind", "records-count", "merges-versions", "keeps-one-version"];

#[test]
fn the_story_denies_nothing_that_happened() {
    check_story(&Suite {
        lesson: crate::tests::lesson,
        oracles: ORACLES,
        messages: &["RECORD", "MERGED"],
        events: 300,
        extra_links: &[
            "do=100ms.crash.B~200ms.restart.B",
            // Identical records have different timestamps, because a clock was changed.
            "prune=3&opening=644&delay=334.162ms&seed=5805517813330999&\
             do=10500us.crash.B.4~723462us.ship.B.195~14001us.clock.B.-1183ms,150%",
        ],
        ..DEFAULTS
    });
}

/// Returns the first event at which any of `facts` was announced.
fn first_announced(trace: &Trace, facts: &[&str]) -> Option<u32> {
    facts.iter().filter_map(|fact| announced(trace, fact).next()).min()
}

/// Returns the names of the versions on a card.
fn versions(card: &Card) -> Vec<&str> {
    card.rows.iter().filter_map(|row| row.name.strip_prefix("version ")).collect()
}

/// Returns the card of the event's node before and after event `at`.
fn cards(trace: &Trace, at: u32) -> [Card; 2] {
    let node = trace.record(at).node.expect("a node announces").index();
    [at - 1, at].map(|event| trace.state_queries().cards(event).swap_remove(node))
}

/// Returns the number of versions that event `at` replaced.
fn replaced_count(trace: &Trace, at: u32) -> usize {
    let [before, after] = cards(trace, at);
    let after = versions(&after);
    versions(&before).into_iter().filter(|version| !after.contains(version)).count()
}

/// Whether event `at` replaced all existing versions with one new version.
fn replaced_by_one(trace: &Trace, at: u32) -> bool {
    let [before, after] = cards(trace, at);
    let (before, after) = (versions(&before), versions(&after));
    !before.is_empty() && after.len() == 1 && before != after
}

/// Whether the vectors in this run are exact: no entry was pruned and no write was forgotten.
fn is_exact(trace: &Trace) -> bool {
    announced(trace, "drops-entries").next().is_none()
        && violation(trace, KEEPS, |_| true).is_none()
}

/// Returns the version vector of every warehouse after event `at`.
fn vectors(trace: &Trace, at: u32) -> Vec<Vec<u64>> {
    let cards = trace.state_queries().cards(at).into_iter().zip(&trace.cast);
    let warehouses = cards.filter(|(_, info)| info.kind == "warehouse");
    let vector_rows =
        warehouses.filter_map(|(card, _)| card.rows.into_iter().find(|row| row.name == "vector"));
    let number = |cell: &lesson::Cell| cell.value.parse().expect("a number");
    vector_rows.map(|row| row.cells.iter().map(number).collect()).collect()
}

/// Returns the first write after which two warehouses have concurrent vectors.
fn diverged(trace: &Trace) -> Option<u32> {
    let covers = |a: &[u64], b: &[u64]| a.iter().zip(b).all(|(a, b)| a >= b);
    let writes = MOVEMENTS.iter().flat_map(|fact| announced(trace, fact));
    let found = writes.filter(|at| {
        let all = vectors(trace, *at);
        all.iter().any(|a| all.iter().any(|b| !covers(a, b) && !covers(b, a)))
    });
    found.min().filter(|_| is_exact(trace))
}

/// Returns the first arrival of a record after which all warehouses hold the same nonempty set of
/// versions.
fn all_same(trace: &Trace) -> Option<u32> {
    let syncs = |message: &Message| ["RECORD", "MERGED"].contains(&name_of(message));
    let found = arrivals(trace).filter(|(_, message)| syncs(message)).find(|(at, _)| {
        let cards = trace.state_queries().cards(*at).into_iter().zip(&trace.cast);
        let warehouses = cards.filter(|(_, info)| info.kind == "warehouse");
        let all: Vec<Vec<(String, String)>> = warehouses
            .map(|(card, _)| {
                let record = |name: &str| {
                    name.starts_with("version ") || matches!(name, "vector" | "movements")
                };
                let rows = card.rows.into_iter().filter(|row| record(&row.name));
                rows.map(|row| (row.name, row.value)).collect()
            })
            .collect();
        let written = all[0].iter().any(|(name, _)| name.starts_with("version "));
        written && all.iter().all(|one| *one == all[0])
    });
    found.map(|(at, _)| at)
}
