//! Checks the stories of the monitor and of SWIM against their traces.

use lesson::run::Trace;
use lesson::run::trace::{FaultIntervalKind, StateInterval};
use lesson::{Durability, Row, Tone};
use sim::{NodeId, Status};
use testing::story_oracles::queries::{
    announced, announces, arrivals, downtimes, end_if_positive, first_bar, first_fault_interval,
    first_sent, metric_value, name_of,
};
use testing::story_oracles::{DEFAULTS, Oracle, Suite, check_story};

const MONITOR: &[Oracle] = &[
    ("first-heartbeat", |trace| heartbeats(trace).next().map(|(at, ..)| at)),
    // A connection whose delay has not grown does not count as slower.
    ("slows", |trace| first_bar(trace, |bar| is_link_condition(trace, bar))),
    ("alert", |trace| announced(trace, "alerts").next()),
    ("late", late_heartbeat),
    ("crash", |trace| end_if_positive(trace, "failures")),
    ("suspected", |trace| announced(trace, "suspects").next()),
    ("failover", |trace| first_bar(trace, |bar| Some(bar.node) == trace.node_by_code("G"))),
    ("start", |trace| {
        let mut starts = arrivals(trace).filter(|(_, message)| name_of(message) == "START");
        starts.find(|(at, _)| !trace.record(*at).notes.is_empty()).map(|(at, _)| at)
    }),
    ("instance", new_instance),
    ("restored", fully_recovered),
];

const SWIM: &[Oracle] = &[
    ("probe", |trace| announced(trace, "pings").next()),
    ("member-crash", |trace| {
        first_fault_interval(trace, |kind| matches!(kind, FaultIntervalKind::Down(_)))
    }),
    ("ask-others", |trace| announced(trace, "asks-others").next()),
    ("suspect", |trace| announced(trace, "suspects").next()),
    ("second", |trace| announced(trace, "suspects-too").next()),
    ("dead", |trace| announced(trace, "declares-dead").next()),
    ("all-know", crash_known_to_all),
    ("new-instance", |trace| announced(trace, "new-instance").next()),
    ("joins", |trace| first_sent(trace, |message| name_of(message) == "WELCOME")),
    ("pause", |trace| {
        first_fault_interval(trace, |kind| matches!(kind, FaultIntervalKind::Paused(_)))
    }),
    ("refutes", |trace| announced(trace, "refutes").next()),
    ("false-death", |trace| end_if_positive(trace, "false_deaths")),
    ("was-paused", |trace| announced(trace, "was-paused").next()),
];

/// Returns the heartbeats that arrived outside the monitor's GC pauses: the arrival event, the
/// sender and the send event.
fn heartbeats(trace: &Trace) -> impl Iterator<Item = (u32, NodeId, u32)> {
    let pauses = gc_pauses(trace);
    let all = arrivals(trace).filter(|(_, message)| name_of(message) == "♥");
    all.filter(move |(at, _)| !pauses.iter().any(|(from, to)| from < at && at < to))
        .map(|(at, message)| (at, message.name.from, message.send_event))
}

fn monitor(trace: &Trace) -> NodeId {
    trace.node_by_code("M").expect("a monitor")
}

/// Returns the first and last event of each GC pause of the monitor. A crash also ends a pause.
fn gc_pauses(trace: &Trace) -> Vec<(u32, u32)> {
    let monitor = monitor(trace);
    let at_monitor =
        |fact| announced(trace, fact).filter(move |at| trace.record(*at).node == Some(monitor));
    let crashes = downtimes(trace, &[monitor]).into_iter().map(|(_, from, _)| from);
    let ends: Vec<u32> = at_monitor("resumes").chain(crashes).collect();
    let end = |from: u32| ends.iter().copied().filter(|to| *to > from).min().unwrap_or(u32::MAX);
    at_monitor("pauses").map(|from| (from, end(from))).collect()
}

/// Whether `bar` shows a slow or jittery connection. The only other warning bar of a service is a
/// GC pause.
fn is_link_condition(trace: &Trace, bar: &StateInterval) -> bool {
    trace.cast[bar.node.index()].kind == "service"
        && bar.state.tone == Tone::Warn
        && !announces(trace, bar.start_event, &["pauses"])
}

fn starts(trace: &Trace, event: u32, service: NodeId) -> bool {
    trace.record(event).node == Some(service) && announces(trace, event, &["runs"])
}

/// Returns the event at which a heartbeat ended an alert, unless a starting process had sent it.
fn late_heartbeat(trace: &Trace) -> Option<u32> {
    let mut all = heartbeats(trace).filter(|(_, service, sent)| !starts(trace, *sent, *service));
    all.find(|(at, ..)| announces(trace, *at, &["heard-late"])).map(|(at, ..)| at)
}

/// Returns the event at which a heartbeat from a restarted process arrived.
fn new_instance(trace: &Trace) -> Option<u32> {
    let mut all = heartbeats(trace);
    let found = all.find(|(_, service, sent)| (0..=*sent).any(|at| starts(trace, at, *service)));
    found.map(|(at, ..)| at)
}

/// Returns the last event if a service crashed or was suspected, and everything has recovered.
fn fully_recovered(trace: &Trace) -> Option<u32> {
    let up =
        trace.state_queries().statuses(trace.last()).iter().all(|status| *status == Status::Up);
    let is_settled = trace
        .state_intervals
        .iter()
        .all(|bar| bar.end_event.is_some() || is_link_condition(trace, bar));
    // No replacement may be pending either. The monitor keeps each open incident on its disk.
    let rows = trace.state_queries().card(trace.last(), monitor(trace)).rows;
    let is_open_incident = |row: &Row| row.keep == Durability::Durable && row.tone == Tone::Active;
    let is_settled = is_settled && !rows.iter().any(is_open_incident);
    let had_incident =
        metric_value(trace, "failures") > 0.0 || announced(trace, "suspects").next().is_some();
    (had_incident && up && is_settled).then_some(trace.last())
}

/// Returns an event at which all members know of the first crash, provided that the crashed member
/// stayed down.
fn crash_known_to_all(trace: &Trace) -> Option<u32> {
    let restarted = |kind: &FaultIntervalKind| matches!(kind, FaultIntervalKind::Down(_));
    let restarted =
        trace.fault_intervals.iter().any(|one| restarted(&one.kind) && one.end_event.is_some());
    end_if_positive(trace, "known").filter(|_| !restarted)
}

#[test]
fn the_monitor_story_denies_nothing_that_happened() {
    check_story(&Suite {
        lesson: crate::tests::lesson,
        oracles: MONITOR,
        messages: &["♥", "START"],
        adjust: |link, _| {
            // The slow and jittery conditions have no effect without longer delays.
            let link = link.with_param("slow", Some("700ms")).with_param("jitter", Some("400ms"));
            link.with_param("detector", None)
        },
        extra_links: &[
            "slow=700ms&jitter=400ms&workload=empty",
            "slow=700ms&jitter=400ms&workload=probe",
            // The monitor receives nothing.
            "slow=700ms&jitter=400ms&do=0.crash.M",
            "slow=700ms&jitter=400ms&workload=empty&do=0.crash.M",
            "slow=700ms&jitter=400ms&workload=probe&do=0.crash.M",
        ],
        ..DEFAULTS
    });
}

#[test]
fn the_swim_story_denies_nothing_that_happened() {
    check_story(&Suite {
        lesson: crate::tests::lesson,
        oracles: SWIM,
        messages: &["WELCOME"],
        adjust: |link, number| {
            let members = (3 + number % 6).to_string();
            link.with_param("detector", Some("swim")).with_param("members", Some(&members))
        },
        ..DEFAULTS
    });
}
