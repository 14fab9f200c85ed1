//! Checks the story of vector clocks against the versions on the cards.

use lesson::run::Trace;
use lesson::run::trace::{FaultIntervalKind, Message};
use sim::NodeId;
use std::collections::BTreeMap;
use testing::story_oracles::queries::{
    announced, arrivals, first_fault_interval, first_sent, name_of,
};
use testing::story_oracles::{DEFAULTS, Oracle, Suite, check_story};

/// The version vector on a card, without zero entries.
type Version = BTreeMap<String, u64>;

const ORACLES: &[Oracle] = &[
    ("like", |trace| announced(trace, "likes").next()),
    ("apart", diverged),
    ("sends", |trace| first_sent(trace, is_state)),
    ("merge", |trace| announced(trace, "finds-concurrent").next()),
    ("newer", newer),
    ("everywhere", all_acknowledged),
    ("comment", |trace| {
        let written = ["comments", "replies"].map(|fact| announced(trace, fact).next());
        written.into_iter().flatten().min()
    }),
    ("split", |trace| {
        let separates = |cut: &[(NodeId, NodeId)]| cut.iter().any(|(from, to)| from != to);
        first_fault_interval(
            trace,
            |kind| matches!(kind, FaultIntervalKind::Cut(cut) if separates(cut)),
        )
    }),
    ("restart", |trace| announced(trace, "restarts").next()),
];

#[test]
fn the_story_denies_nothing_that_happened() {
    check_story(&Suite {
        lesson: crate::tests::lesson,
        oracles: ORACLES,
        messages: &["STATE", "ACK"],
        events: 300,
        ..DEFAULTS
    });
}

fn is_state(message: &Message) -> bool {
    name_of(message) == "STATE"
}

/// Returns every server's version vector after event `at`. The vector is empty if the server's disk
/// is lost.
fn versions(trace: &Trace, at: u32) -> Vec<Version> {
    let one = |card: lesson::Card| {
        let row = card.rows.into_iter().find(|row| row.name == "version vector");
        let cells = row.into_iter().flat_map(|row| row.cells);
        let entry =
            |cell: lesson::Cell| (cell.label, cell.value.parse().expect("an entry is a number"));
        cells.map(entry).filter(|(_, count)| *count > 0).collect()
    };
    trace.state_queries().cards(at).into_iter().map(one).collect()
}

fn covers(one: &Version, other: &Version) -> bool {
    other.iter().all(|(entry, count)| one.get(entry).copied().unwrap_or(0) >= *count)
}

/// Returns the first event at which a server with a nonempty version vector receives a newer one.
fn newer(trace: &Trace) -> Option<u32> {
    announced(trace, "finds-newer").find(|at| {
        let node = trace.record(*at).node.unwrap_or(NodeId(0));
        !versions(trace, at - 1)[node.index()].is_empty()
    })
}

/// Returns the highest acknowledged count of each vector entry up to event `at`. A like or unlike
/// increments an entry of the server that handles it.
fn acknowledged(trace: &Trace, at: u32) -> Version {
    let mut acked = Version::new();
    let counts = |event: &u32| {
        let mut notes = trace.record(*event).notes.iter();
        notes.any(|note| matches!(note.fact_id, "likes" | "unlikes"))
    };
    for event in (0..=at).filter(counts) {
        let node = trace.record(event).node.expect("a server counts").index();
        let (before, after) = (versions(trace, event - 1), versions(trace, event));
        for (entry, count) in &after[node] {
            if before[node].get(entry) != Some(count) {
                let most = acked.entry(entry.clone()).or_default();
                *most = (*most).max(*count);
            }
        }
    }
    acked
}

/// Returns the first like after which two servers have concurrent versions.
fn diverged(trace: &Trace) -> Option<u32> {
    announced(trace, "likes").find(|at| {
        let all = versions(trace, *at);
        all.iter().any(|a| all.iter().any(|b| !covers(a, b) && !covers(b, a)))
    })
}

/// Finds an acknowledgment that arrives once all servers have seen every update.
fn all_acknowledged(trace: &Trace) -> Option<u32> {
    let gossips = trace.messages.iter().any(|message| name_of(message) == "ACK");
    let is_ack =
        |message: &Message| if gossips { name_of(message) == "ACK" } else { is_state(message) };
    let mut all = arrivals(trace).filter(|(_, message)| is_ack(message)).take(60);
    let found = all.find(|(at, _)| {
        let acked = acknowledged(trace, *at);
        !acked.is_empty() && versions(trace, *at).iter().all(|version| covers(version, &acked))
    });
    found.map(|(at, _)| at)
}
