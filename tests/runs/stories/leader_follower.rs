//! The story oracle of leader-follower replication, and tests of particular stories.

use super::oracle::{Asked, Oracle};
use super::walk::faults;
use lesson::link::Link;
use lesson::run::Trace;
use test_catalog::catalog;
use testing::story_oracles::queries::select;

pub const ORACLE: Oracle = Oracle {
    is_true,
    failures,
    harms: &[
        ("durable", "is lost"),
        ("durable", "are lost"),
        ("own_writes", "but then got a page without"),
        ("fresh", "got a page without"),
        ("monotonic", "and then a page without"),
    ],
    turns,
};

fn events(trace: &Trace, fact: &str) -> Vec<u32> {
    let has_fact = |at: &u32| trace.record(*at).notes.iter().any(|note| note.fact_id == fact);
    (0..=trace.last()).filter(has_fact).collect()
}

fn is_true(&Asked { trace, part, event, .. }: &Asked, option: &str) -> bool {
    let next = |fact| events(trace, fact).into_iter().find(|at| *at > event);
    let copies = events(trace, "applies").into_iter().filter(|at| *at < event).count();
    let is_everywhere =
        copies + 1 == trace.cast.iter().filter(|it| it.name.starts_with("Node")).count();
    let own_writes = trace.verdicts.iter().find(|it| it.name == "own_writes").unwrap();
    let is_guaranteed = own_writes.promised.is_ok() || next("holds-read").is_some();
    match (part, option) {
        ("saved", "Yes, every node shows it already") => is_everywhere,
        ("saved", "Yes, although a node does not show it yet") => !is_everywhere && is_guaranteed,
        ("saved", "No") => !is_everywhere && !is_guaranteed,
        ("promotion", "The one of the newer epoch") => {
            next("fences").or(next("discards")).is_some()
        }
        ("promotion", "The one of the old leader" | "Both, because they are merged") => false,
        _ => panic!("unknown: {part} {option}"),
    }
}

fn failures(trace: &Trace) -> Vec<String> {
    let count = |fact| events(trace, fact).len();
    let pages = count("shown") + select(trace, "fact=keeps-newer gets=Value").count();
    let saves = (count("saves") > count("confirmed")).then_some("not confirmed");
    let reloads = (count("reloads") > pages).then_some("got no answer");
    saves.into_iter().chain(reloads).map(str::to_string).collect()
}

/// Returns the first timeout of each kind, and the events at which a guarantee first breaks.
fn turns(trace: &Trace) -> Vec<u32> {
    let first = |fact| events(trace, fact).first().copied();
    let breaks = (0..=trace.last()).filter(|at| !trace.record(*at).violated_guarantees.is_empty());
    ["save-times-out", "reload-times-out"].into_iter().filter_map(first).chain(breaks).collect()
}

fn run(query: &str) -> Trace {
    let trace = catalog().run(&Link::parse(&format!("leader-follower?{query}"))).unwrap();
    assert_eq!(faults(&ORACLE, &trace), [""; 0], "{query}");
    trace
}

fn story(query: &str) -> String {
    run(query).parts.iter().map(|part| format!("{} ", part.text)).collect()
}

/// A failover that replaces the crashed Node A, followed by `interventions`.
fn failover(interventions: &str) -> String {
    format!("latency=constant&skip=all&do=50ms.crash.A~100ms.failover.M~{interventions}")
}

#[test]
fn a_user_who_missed_the_announcement_asks_who_leads() {
    let query = failover("0.drop.M-Ana.1~1s.restart.A~60s.save.Ana.elm");
    let trace = run(&query);
    assert_eq!(select(&trace, "gets=NewLeader with=B").next_back(), Some(trace.last()));
    assert!(story(&query).contains("asks the failover manager which node leads"));
}

#[test]
fn no_lost_message_of_a_failover_stops_saves_for_good() {
    let lost = ["M-Ana.1", "M-B.1", "M-C.1", "B-M.1", "M-B.2"];
    let faults = lost.into_iter().flat_map(|it| [it.to_string(), format!("{it}~1s.restart.A")]);
    for fault in faults.chain(["M-Ana.1~1s.crash.M~2s.restart.M".to_string()]) {
        let saves = "60s.save.Ana.elm~70s.save.Ana.elm~80s.save.Ana.pine";
        let trace = run(&failover(&format!("0.drop.{fault}~{saves}")));
        let mut notes = trace.records.iter().flat_map(|record| &record.notes);
        assert!(
            notes.any(|it| it.fact_id == "confirmed" && it.text.contains("Pine St")),
            "{fault}"
        );
    }
}

#[test]
fn a_follower_does_not_answer_for_the_leader() {
    let interventions = "0.drop.M-Ana.1~1s.restart.A~60s.save.Ben.elm~60.05s.reload.Ana.A~\
                         70s.reload.Ana.A&reads=leader";
    let story = story(&failover(interventions));
    assert!(story.contains("Ana sees Elm St from Node B") && !story.contains("Oak"), "{story}");
}

#[test]
fn a_timeout_ends_the_run_if_the_user_knows_the_leader() {
    let trace = run("replication=sync&skip=all&do=50ms.crash.C~100ms.save.Ana.elm");
    assert_eq!(events(&trace, "save-times-out"), [trace.last()]);
}

#[test]
fn each_mode_is_told_for_what_it_does_differently() {
    for (query, words) in [
        ("replication=async&reads=leader", "waited for no follower"),
        ("replication=semi", "after one follower has acknowledged"),
        ("replication=sync", "after every follower has acknowledged"),
        ("replication=semi&reads=any", "Without a session"),
        ("replication=semi&reads=session", "With a session"),
        ("reads=leader", "Every read goes to the leader"),
    ] {
        assert!(story(query).contains(words), "{query}: {}", story(query));
    }
}

#[test]
fn a_later_failover_is_told_if_it_loses_a_change() {
    let story = story(&failover("1s.restart.A~2s.save.Ana.elm~2.05s.crash.B~2.1s.failover.M"));
    assert!(story.contains("no saved change is lost") && story.contains("Its log lacks Elm St"));
    assert!(story.contains("Ana’s saved change to Elm St is lost."), "{story}");
}

#[test]
fn a_read_that_misses_a_lost_change_is_not_blamed_on_the_lag_alone() {
    let trace = run("reads=any&latency=constant&skip=all&do=100ms.save.Ana.elm~150ms.split.A~\
                     350ms.failover.M~600ms.reload.Ana.C");
    let reads = trace.verdicts.iter().filter(|it| ["own_writes", "fresh"].contains(&it.name));
    assert_eq!(reads.filter(|it| format!("{it:?}").contains("lost in a failover")).count(), 2);
}
