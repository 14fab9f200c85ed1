//! Checks the story of leases against the announcements, messages and intervals of the trace.

use lesson::run::Trace;
use lesson::run::trace::{FaultIntervalKind, Message};
use sim::NodeId;
use testing::story_oracles::queries::{announced, arrivals, end_if_positive, first_sent, name_of};
use testing::story_oracles::{DEFAULTS, Oracle, Suite, check_story};

/// Whether `node` held the lease after event `at`, and would still hold it at event `then`. Assumes
/// that its clock keeps the settings that it had at `at`.
fn holds(trace: &Trace, node: NodeId, at: u32, then: u32) -> bool {
    let time = trace.record(then).time;
    let intervals = trace.state_queries().node_states(at, node);
    intervals.iter().any(|it| it.sole.is_some() && it.until.is_none_or(|until| until > time))
}

/// Returns the first event at which a fault hit a lease holder that did not step down in the same
/// event. `node_of` selects the faults, and returns the node that each one hits.
fn fault_on_holder(
    trace: &Trace,
    node_of: fn(&FaultIntervalKind) -> Option<NodeId>,
) -> Option<u32> {
    let found = trace.fault_intervals.iter().find(|interval| {
        let (Some(node), at) = (node_of(&interval.kind), interval.start_event) else {
            return false;
        };
        let stepped_down = trace.record(at).notes.iter().any(|it| it.fact_id == "stops");
        !stepped_down && holds(trace, node, at.saturating_sub(1), at)
    });
    found.map(|interval| interval.start_event)
}

/// Returns the first event at which a node acquired the lease while another node still held it.
fn two_holders(trace: &Trace) -> Option<u32> {
    let bar = |at: u32| &trace.state_intervals[at as usize];
    let all = trace
        .overlaps()
        .into_iter()
        .map(|it| (bar(it.interval_indexes.0).node, bar(it.interval_indexes.1).start_event));
    // A later clock change moves the end of an interval that was measured on that clock.
    all.into_iter().find(|(other, at)| holds(trace, *other, *at, *at)).map(|(_, at)| at)
}

/// Returns the events at which a node acquired the lease, with the node and its token.
fn acquisitions(trace: &Trace) -> Vec<(u32, NodeId, u32)> {
    let all = announced(trace, "holds").flat_map(|at| {
        let notes = trace.record(at).notes.iter().filter(|note| note.fact_id == "holds");
        notes.filter_map(move |note| {
            Some((at, note.node, parse_token(note.flag_label.as_deref()?)?))
        })
    });
    all.collect()
}

/// Parses a fencing token such as `#33`.
fn parse_token(token: &str) -> Option<u32> {
    token.strip_prefix('#')?.parse().ok()
}

/// Returns the fencing token of a write such as `WRITE $95 #33`, if the message is one.
fn token(message: &Message) -> Option<u32> {
    let token = message.label.split(' ').nth(2).filter(|_| name_of(message) == "WRITE")?;
    Some(parse_token(token).unwrap_or_else(|| panic!("no token in “{}”", message.label)))
}

/// Finds a write in flight while a higher token was already in use.
fn stale_write_in_flight(trace: &Trace) -> Option<u32> {
    let acquired = acquisitions(trace);
    let found = trace.messages.iter().filter_map(|message| {
        let end = trace.message_end_time(message).unwrap_or(trace.record(trace.last()).time);
        let token = token(message)?;
        let mut later = acquired.iter().filter(|(_, _, later)| *later > token);
        let (at, ..) = later.find(|(at, ..)| trace.record(*at).time < end)?;
        Some(message.send_event.max(*at))
    });
    found.min()
}

/// Finds a write that arrived after a node had acquired a higher token.
fn stale_write_arrived(trace: &Trace) -> Option<u32> {
    let acquired = acquisitions(trace);
    let mut all = arrivals(trace);
    let found = all.find(|(at, message)| {
        let older = |token| {
            acquired.iter().any(|(acquired_at, _, later)| acquired_at < at && *later > token)
        };
        token(message).is_some_and(older)
    });
    found.map(|(at, _)| at)
}

const ORACLES: &[Oracle] = &[
    ("asks", |trace| first_sent(trace, |message| name_of(message) == "ACQUIRE")),
    ("holds", |trace| acquisitions(trace).first().map(|(at, ..)| *at)),
    ("update", |trace| {
        let set = ["changes-copy", "accepts"].map(|fact| announced(trace, fact).next());
        set.into_iter().flatten().min()
    }),
    ("trade", |trace| announced(trace, "trades").next()),
    ("no-lease", |trace| announced(trace, "has-no-lease").next()),
    ("renewal", |trace| announced(trace, "is-renewed").next()),
    ("crash", |trace| {
        fault_on_holder(trace, |kind| match kind {
            FaultIntervalKind::Down(node) => Some(*node),
            _ => None,
        })
    }),
    ("pause", |trace| {
        fault_on_holder(trace, |kind| match kind {
            FaultIntervalKind::Paused(node) => Some(*node),
            _ => None,
        })
    }),
    ("step-down", |trace| announced(trace, "stops").next()),
    ("expiry", |trace| announced(trace, "expired").next()),
    ("restart", |trace| announced(trace, "restarts").next()),
    ("takeover", |trace| {
        let begun = acquisitions(trace);
        begun.iter().find(|(_, who, _)| *who != begun[0].1).map(|(at, ..)| *at)
    }),
    ("two-holders", two_holders),
    ("old-token", stale_write_in_flight),
    ("late-write", stale_write_arrived),
    ("stale-trade", |trace| end_if_positive(trace, "stale_trades")),
];

#[test]
fn the_story_denies_nothing_that_happened() {
    check_story(&Suite {
        lesson: crate::tests::lesson,
        oracles: ORACLES,
        messages: &["ACQUIRE", "WRITE"],
        extra_links: &[
            // A coordinator restart, a pause during an update, two holders, and writes that are
            // simply late.
            "do=1100ms.crash.L~1400ms.restart.L",
            "fencing=off&do=1s.update.A.95~1010ms.pause.A~6s.update.B.96~8s.resume.A",
            "skew=-40%&do=1s.cut.A-L",
            "work=300ms&delay=150ms",
            // A node crashes in the step in which it steps down.
            "skip=all&do=1100ms.crash.L~1400ms.restart.L~2020ms.crash.A.1",
            // A node's clock is changed long after its lease expired during a pause.
            "skip=all&do=1s.update.A.95~1010ms.pause.A~6062ms.clock.A.1896ms,150%~8s.resume.A",
        ],
        ..DEFAULTS
    });
}
