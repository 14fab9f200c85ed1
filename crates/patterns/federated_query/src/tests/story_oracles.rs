//! Checks the federated query story against the queries, sub-queries and results in the trace.

use lesson::run::Trace;
use lesson::run::trace::{FaultIntervalKind, Message, MessageOutcome};
use sim::{NodeId, Time};
use testing::story_oracles::queries::{
    announced, end_if_positive, first_fault_interval, first_sent, first_violation, metric_value,
    name_of,
};
use testing::story_oracles::{DEFAULTS, Oracle, Suite, check_story};

/// Number of queries in the probe workload. It is fixed here because a trace does not record it.
const ASKS: &str = "5";

const ORACLES: &[Oracle] = &[
    ("query", |trace| announced(trace, "asks").next()),
    ("split", |trace| {
        first_sent(trace, |message| {
            name_of(message) == "QUERY" && !id_of(message).starts_with("0.")
        })
    }),
    ("from-copy", |trace| {
        let asked = |number: &str| {
            numbered(trace, "QUERY").any(|(_, id)| id.starts_with(&format!("{number}.")))
        };
        let mut answers = numbered(trace, "ANSWER");
        let alone = answers.find(|(_, number)| !asked(number));
        alone.map(|(at, _)| trace.messages[at as usize].send_event)
    }),
    ("copied", |trace| end_if_positive(trace, "copied_bytes")),
    ("result", |trace| end_if_positive(trace, "answered")),
    ("all-results", |trace| {
        let answered = metric_value(trace, "answered") as usize;
        // A burst asks several times in one event.
        let notes = trace.records.iter().flat_map(|record| &record.notes);
        let asked = notes.filter(|note| note.fact_id == "asks").count();
        let asks: usize = ASKS.parse().expect("a number");
        (answered >= asks.max(asked)).then_some(trace.last())
    }),
    ("old-prices", answered_on_old_prices),
    ("rule-off", |trace| first_violation(trace, |_| true)),
];

/// Returns the query or sub-query number that ends the label of a query, its rows or its answer.
/// The number of a retry includes its suffix: "3.2 again".
fn id_of(message: &Message) -> &str {
    let label = &message.label;
    let mut suffixes = label.match_indices(' ').map(|(at, _)| &label[at + 1..]);
    let id = suffixes.find(|suffix| suffix.starts_with(|c: char| c.is_ascii_digit()));
    id.unwrap_or_else(|| panic!("no query number in “{label}”"))
}

/// Returns the index of each message called `name`, with its query or sub-query number.
fn numbered<'t>(trace: &'t Trace, name: &'t str) -> impl Iterator<Item = (u32, &'t str)> {
    let all = (0..).zip(&trace.messages).filter(move |(_, message)| name_of(message) == name);
    all.map(|(at, message)| (at, id_of(message)))
}

fn arrival_time(trace: &Trace, message: u32) -> Option<Time> {
    match trace.messages[message as usize].outcome {
        MessageOutcome::Arrived(event) => Some(trace.record(event).time),
        _ => None,
    }
}

/// Finds a result based on a replica that had missed a price jump. Only clear cases count: no other
/// replica was asked, and the replica received no update while processing the sub-query.
fn answered_on_old_prices(trace: &Trace) -> Option<u32> {
    // Message times do not determine ages when clocks are skewed.
    if first_fault_interval(trace, |kind| matches!(kind, FaultIntervalKind::ClockSkewed(_)))
        .is_some()
    {
        return None;
    }
    let jumps: Vec<(NodeId, Time)> = trace
        .records
        .iter()
        .flat_map(|record| record.notes.iter().map(|note| (note, record.time)))
        // New prices have a flag only if they jump.
        .filter(|(note, _)| note.fact_id == "has-new-prices" && note.flag_label.is_some())
        .map(|(note, time)| (note.node, time))
        .collect();
    let updates = |replica: NodeId, primary: NodeId| {
        (0..).zip(&trace.messages).filter_map(move |(at, message)| {
            let route = (message.name.from, message.name.to);
            (name_of(message) == "UPDATE" && route == (primary, replica)).then_some(at)
        })
    };
    let answers: Vec<(u32, &str)> = numbered(trace, "ANSWER").collect();
    answers.iter().find_map(|(answer, number)| {
        let answer_time = trace.messages[*answer as usize].sent_at;
        let mut sub_queries = numbered(trace, "QUERY").filter(|(_, id)| {
            id.split_once('.').is_some_and(|(query_number, _)| query_number == *number)
        });
        sub_queries.find_map(|(query, id)| {
            let replica = trace.messages[query as usize].name.to;
            let query_arrival = arrival_time(trace, query)?;
            let query_count =
                numbered(trace, "QUERY").filter(|(_, other)| other.starts_with(id)).count();
            let mut rows = (0..).zip(&trace.messages).filter(|(_, message)| {
                let rows = matches!(name_of(message), "ROW" | "ROWS") && id_of(message) == id;
                message.name.from == replica && rows
            });
            let (rows, sent) = rows.next()?;
            if query_count > 1
                || arrival_time(trace, rows).is_none_or(|arrival| arrival > answer_time)
            {
                return None;
            }
            jumps.iter().find_map(|(primary, jump)| {
                let code = |id: NodeId| trace.cast[id.index()].code.clone();
                let same = code(*primary)[..2] == code(replica)[..2] && *primary != replica;
                let times: Vec<(Time, Time)> = updates(replica, *primary)
                    .filter_map(|at| {
                        Some((trace.messages[at as usize].sent_at, arrival_time(trace, at)?))
                    })
                    .collect();
                let quiet = times
                    .iter()
                    .all(|(_, arrival)| *arrival < query_arrival || *arrival > sent.sent_at);
                let knows = times
                    .iter()
                    .any(|(sent_at, arrival)| *arrival < query_arrival && sent_at >= jump);
                (same && quiet && !knows && *jump < answer_time && *jump < query_arrival)
                    .then(|| trace.messages[*answer as usize].send_event)
            })
        })
    })
}

#[test]
fn the_story_denies_nothing_that_happened() {
    check_story(&Suite {
        lesson: crate::tests::lesson,
        oracles: ORACLES,
        messages: &["QUERY", "ROWS", "ANSWER", "UPDATE"],
        events: 3_000,
        adjust: |link, _| link.with_param("asks", Some(ASKS)),
        extra_links: &[
            // The market moves after the result has arrived.
            "latency=constant&skip=all&do=2s.ask.M~5s.tick.FB1.-8",
            // The central copy cannot be made, so it is incomplete.
            "centralised=on&latency=constant&skip=all&do=0.crash.FB1~0.crash.FB2~14s.ask.M",
            // The client no longer waits for its query.
            "latency=constant&skip=all&do=2s.ask.M~2.015s.crash.M~2.02s.restart.M",
            // Fewer queries than were planned.
            "workload=probe&asks=5&latency=constant&do=2.5s.crash.M~2.6s.restart.M",
            "skip=all",
            // The engine is down, so nothing can be copied to it.
            "centralised=on&do=0.crash.E",
        ],
        ..DEFAULTS
    });
}
