//! The story oracle of federated queries, and tests of particular stories.

use super::oracle::{Asked, Oracle};
use super::walk::faults;
use lesson::link::Link;
use lesson::run::Trace;
use lesson::run::trace::{Message, MessageOutcome};
use test_catalog::catalog;

pub const ORACLE: Oracle = Oracle { is_true, failures, harms: &[], turns };

/// Returns the event and text of each note with this fact.
fn notes<'t>(trace: &'t Trace, fact: &str) -> Vec<(u32, &'t str)> {
    let all = (0..).zip(&trace.records).flat_map(|(at, it)| it.notes.iter().map(move |n| (at, n)));
    all.filter(|(_, note)| note.fact_id == fact)
        .map(|(at, note)| (at, note.text.as_str()))
        .collect()
}

fn arrival(message: &Message) -> Option<u32> {
    match message.outcome {
        MessageOutcome::Arrived(event) => Some(event),
        _ => None,
    }
}

fn is_true(asked: &Asked, option: &str) -> bool {
    let Asked { trace, event, .. } = *asked;
    let next = |fact| notes(trace, fact).into_iter().find(|(at, _)| *at > event).unwrap();
    match (asked.part, option) {
        ("split", "Yes" | "No") => {
            let sends =
                |at| trace.record(at).notes.iter().filter(|it| it.fact_id == "sends").count();
            (event..next("has-result").0).any(|at| sends(at) > 1) == (option == "Yes")
        }
        ("sells", "The expected price") => next("sold").1.contains("as expected"),
        ("sells", "Less") => next("sold").1.contains("less in all"),
        ("sells", "More") => next("sold").1.contains("more in all"),
        ("file", "Only the rows for the result" | "Every row that it has") => {
            let top = asked.question.split(' ').find_map(|word| word.parse().ok()).unwrap();
            (reply_size(trace, event) > top) == (option == "Every row that it has")
        }
        ("cents", "Convert them to dollars") => says_after(trace, event, "Cents are converted"),
        ("cents", "Use them as if they were dollars") => says_after(trace, event, "count as"),
        ("cents", "Reject them with an error") => !says_after(trace, event, "Cents"),
        ("update-lost", _) => option == next_result(trace, event, next("has-result")),
        _ => panic!("unknown option “{option}” of “{}”", asked.question),
    }
}

/// Returns the number of rows in the next reply of the node that `event` is at.
fn reply_size(trace: &Trace, event: u32) -> u32 {
    let is_own = |it: &&Message| Some(it.name.from) == trace.record(event).node;
    let mut sent = trace.messages.iter().filter(is_own).filter(|it| it.send_event > event);
    sent.find_map(|it| it.label.split_once(" ROW")?.0.parse().ok()).unwrap()
}

/// Whether the engine says these words about rows that arrive after `event`.
fn says_after(trace: &Trace, event: u32, words: &str) -> bool {
    notes(trace, "gets-rows").iter().any(|(at, text)| *at > event && text.contains(words))
}

/// Classifies the result at event `end` by the fate of the replica that missed an update at `lost`.
fn next_result(trace: &Trace, lost: u32, (end, result): (u32, &str)) -> &'static str {
    let update = &trace.messages[trace.record(lost).message.unwrap() as usize];
    let replica = update.name.to;
    let arrives = |it: &Message, before| arrival(it).is_some_and(|at| lost < at && at <= before);
    let mut all = trace.messages.iter();
    let rows =
        all.find(|it| it.name.from == replica && it.label.contains("ROW") && arrives(it, end));
    let has_caught_up = |rows: &Message| {
        let mut updates = trace.messages.iter().filter(|it| it.label.starts_with("UPDATE"));
        updates.any(|it| it.name.to == replica && arrives(it, rows.send_event))
    };
    match rows {
        _ if result.contains("partial") => "Partial: it names what is missing",
        None => "Complete, without the stale replica",
        Some(rows) if has_caught_up(rows) => "Complete, because the replica has caught up",
        Some(_) => "Complete, but with old prices in it",
    }
}

/// Returns the event at which each result reached the manager, with the engine's words about it.
fn received(trace: &Trace) -> Vec<(u32, &str)> {
    let computed = notes(trace, "has-result");
    let result = |(at, _)| {
        let sent_by = trace.messages[trace.record(at).message? as usize].send_event;
        Some((at, computed.iter().find(|(event, _)| *event == sent_by)?.1))
    };
    notes(trace, "receives-result").into_iter().filter_map(result).collect()
}

fn failures(trace: &Trace) -> Vec<String> {
    let (count, results) = (|fact| notes(trace, fact).len(), received(trace));
    let says = |words| results.iter().any(|(_, text)| text.contains(words));
    let all = [
        (count("asks") > results.len(), "got no result"),
        (says("partial"), "got a partial result"),
        (says("stale"), "marked as stale"),
        (count("sells") > count("sold"), "got no reply"),
    ];
    all.iter().filter(|(holds, _)| *holds).map(|(_, words)| words.to_string()).collect()
}

/// Returns the arrivals of the first complete and the first partial result.
fn turns(trace: &Trace) -> Vec<u32> {
    let results = received(trace);
    let first = |kind| results.iter().find(|(_, text)| text.contains("partial") == kind);
    [false, true].into_iter().filter_map(first).map(|(at, _)| *at).collect()
}

fn run(query: &str) -> Trace {
    let trace = catalog().run(&Link::parse(&format!("federated-query?{query}"))).unwrap();
    assert_eq!(faults(&ORACLE, &trace), [""; 0], "{query}");
    trace
}

fn answer(query: &str, part: &str) -> &'static str {
    let trace = run(query);
    let question =
        trace.parts.iter().find(|it| it.name == part).unwrap().question.as_ref().unwrap();
    question.options[question.revealed_answer.unwrap().0]
}

#[test]
fn each_setting_is_told_for_what_it_does_differently() {
    for (query, words) in [
        ("centralised=on", "No source is queried"),
        ("centralised=on&execution=sequential", "one table after another"),
        ("centralised=on&freshness=0", "cannot make the central copy any newer"),
        ("replicas=1", "includes the sudden change"),
        ("execution=sequential&freshness=0", "Sent one by one"),
        ("freshness=0", "Even fresh rows get older"),
        ("freshness=60s", "within the freshness bound"),
        ("formats=mixed", "divides by 100"),
        ("formats=mixed&query=crowded", "has sent all its 200 rows"),
        ("formats=changed", "took the cents of Feed B for dollars"),
    ] {
        assert!(run(query).parts.iter().any(|part| part.text.contains(words)), "{query}");
    }
}

#[test]
fn a_missing_source_does_not_make_sequential_sub_queries_faster() {
    assert_eq!(answer("execution=sequential&replicas=1&do=1.9s.crash.P1", "split"), "No");
}

#[test]
fn a_result_from_the_stale_replica_has_old_prices_even_without_a_jump() {
    assert_eq!(answer("skip=3", "update-lost"), "Complete, but with old prices in it");
    assert_eq!(answer("do=4s.heal", "update-lost"), "Complete, because the replica has caught up");
}

#[test]
fn the_ending_names_failed_queries_and_orders() {
    for (query, words) in [
        ("do=8s.crash.E", "Query 3 got no result."),
        ("do=7s.crash.FB1", "order got no reply."),
        ("replicas=1&do=8s.crash.FA1", "Query 3 got a partial result, with Feed A missing."),
        ("skip=all", "The manager sent no query."),
    ] {
        let trace = run(query);
        let ending = &trace.parts.iter().find(|part| part.name == "ending").unwrap().text;
        assert!(ending.contains(words), "{query}: {ending}");
    }
}

#[test]
fn a_result_without_rows_is_not_praised_for_its_prices() {
    let trace = run("centralised=on&loss=40%&seed=3");
    let mut empty = trace.parts.iter().filter(|part| part.text.contains("no rows, $0"));
    assert!(!empty.next().unwrap().text.contains("its prices"));
    assert!(!trace.parts.iter().any(|part| part.text.contains("the total is the same")));
}

#[test]
fn the_verb_agrees_with_the_number_of_finished_sub_queries() {
    let session = super::open(lesson::link::Link::parse("federated-query"));
    let trace = &session.trace;
    let summary = |event| {
        let room = lesson::draw::Room::Wide;
        trace.state_queries().scene(trace, event, room, &Default::default()).unwrap().summary
    };
    let all: String = (0..=23).map(summary).collect();
    assert!(all.contains("1 of 4 sub-queries is done") && all.contains("2 of 4 sub-queries are"));
    assert!(!all.contains("1 of 4 sub-queries are"));
}
