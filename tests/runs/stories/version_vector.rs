//! The story oracle of this pattern, and tests of particular stories.

use super::oracle::{Asked, Oracle};
use lesson::link::Link;
use lesson::run::Trace;
use lesson::run::trace::{Verdict, VerdictStatus};
use test_catalog::catalog;

pub const ORACLE: Oracle = Oracle {
    is_true,
    failures,
    harms: &[
        ("keeps", "overwritten unread"),
        ("not_oversold", "below zero"),
        ("counted", ", but the "),
        ("stock", ", but the "),
    ],
    turns: |trace| ["keeps", "not_oversold"].iter().filter_map(|it| broken_at(trace, it)).collect(),
};

fn verdict<'t>(trace: &'t Trace, name: &str) -> &'t Verdict {
    trace.verdicts.iter().find(|it| it.name == name).unwrap()
}

fn broken_at(trace: &Trace, name: &str) -> Option<u32> {
    match verdict(trace, name).status {
        VerdictStatus::Broken(event, _) => Some(event),
        _ => None,
    }
}

/// Returns the events after `event` that announce a fact with this prefix, each with that fact.
fn facts(trace: &Trace, event: u32, prefix: &str) -> Vec<(u32, &'static str)> {
    let all = (event + 1..=trace.last())
        .flat_map(|at| trace.record(at).notes.iter().map(move |note| (at, note.fact_id)));
    all.filter(|(_, fact)| fact.starts_with(prefix)).collect()
}

/// Returns the rows of the card of the node at which `event` happens, as of event `at`.
fn rows(trace: &Trace, event: u32, at: u32) -> Vec<(String, String)> {
    let card =
        trace.state_queries().cards(at).swap_remove(trace.record(event).node.unwrap().index());
    card.rows.into_iter().map(|row| (row.name, row.value)).collect()
}

/// Returns the number of versions before `event`, and how many of them it leaves.
fn survivors(trace: &Trace, event: u32) -> (usize, usize) {
    let [mut before, after] = [event - 1, event].map(|at| rows(trace, event, at));
    before.retain(|(name, _)| name.starts_with("version "));
    (before.len(), before.iter().filter(|old| after.iter().any(|new| new.0 == old.0)).count())
}

fn is_true(asked: &Asked, option: &str) -> bool {
    let trace = asked.trace;
    // In the chapters' scripts, the first record that reaches Warehouse B conflicts with its own.
    let meeting = || {
        let mut all = facts(trace, asked.event, "finds-").into_iter();
        all.find(|(at, _)| trace.record(*at).node == trace.node_by_code("B")).unwrap()
    };
    let stock = || rows(trace, meeting().0, meeting().0).into_iter().find(|it| it.0 == "stock");
    let is_open = || stock().unwrap().1.contains("person");
    let is_right = || broken_at(trace, "counted") != Some(meeting().0);
    let write = |nth: usize| facts(trace, asked.event, "records")[nth].0;
    let next = || survivors(trace, write(0));
    match option {
        "One is newer and replaces the other" => {
            ["finds-newer", "finds-older", "finds-larger-sum", "finds-smaller-sum"]
                .contains(&meeting().1)
        }
        "A conflict: neither is newer" => meeting().1 == "finds-concurrent",
        "The one with the later time wins" => {
            ["finds-later", "finds-earlier"].contains(&meeting().1)
        }
        "They look the same" => meeting().1.starts_with("finds-same"),
        "Yes, each of them once" => !is_open() && is_right(),
        "No, one is missing or counts twice" => !is_open() && !is_right(),
        "Not before a person decides" => is_open(),
        "Replace them all" => next().1 == 0,
        "Become one more version" => next().1 == next().0,
        "Replace some of them" => (1..next().0).contains(&next().1),
        "Both" => broken_at(trace, "keeps") != Some(write(1)),
        "Only the later one" => survivors(trace, write(1)).1 == 0,
        "Only the earlier one" => {
            broken_at(trace, "keeps") == Some(write(1)) && survivors(trace, write(1)).1 > 0
        }
        _ => panic!("unknown answer to “{}” in {}: {option}", asked.question, asked.part),
    }
}

fn failures(trace: &Trace) -> Vec<String> {
    let count = |fact| facts(trace, 0, fact).len();
    let rejected = (count("rejects") > 0).then_some("rejected");
    let unanswered = (count("asks-to-record") > count("confirmed")).then_some("no reply");
    rejected.into_iter().chain(unanswered).map(str::to_string).collect()
}

fn run(query: &str) -> Trace {
    catalog().run(&Link::parse(&format!("version-vector?{query}"))).unwrap()
}

fn ending(query: &str) -> String {
    run(query).parts.into_iter().find(|part| part.name == "ending").unwrap().text
}

#[test]
fn a_wrong_stock_is_blamed_on_the_write_that_was_overwritten() {
    let trace = run("skip=all&warehouses=2&clerks=2&resolve=keep-siblings&\
                     do=10ms.look.K1.A~10ms.look.K2.A~40ms.in.K1.A.1~70ms.in.K2.A.2");
    for name in ["keeps", "counted", "stock"] {
        let reason = verdict(&trace, name).promised.clone().unwrap_err();
        assert!(!reason.contains("person"), "{name}: {reason}");
    }
    let VerdictStatus::Broken(_, why) = &verdict(&trace, "counted").status else { panic!() };
    assert!(why.ends_with("A.1 was overwritten"), "{why}");
}

#[test]
fn a_write_that_one_clerk_overwrites_is_not_blamed_on_two() {
    let trace = run("clerks=1&skip=all&do=81ms.count.A.90~100ms.in.K1.A.20");
    assert!(broken_at(&trace, "keeps").is_some());
    let reason = verdict(&trace, "keeps").promised.clone().unwrap_err();
    assert!(reason.contains("had not read") && !reason.contains("two"), "{reason}");
}

#[test]
fn the_ending_tells_failed_requests_lost_writes_and_the_stock() {
    for (query, words) in [
        ("skip=all", "All 3 records say 100, which is the right stock."),
        ("opening=0", "Warehouse B rejected a shipment of 40 items."),
        ("scheme=last-writer-wins", "Write B.1 (−40) was overwritten"),
        ("resolve=priority", "say 105, but the movements make 65."),
        ("clerks=1&skip=all&do=0.crash.A~5ms.in.K1.A.5", "A write by Clerk 1 has had no reply."),
    ] {
        assert!(ending(query).contains(words), "{query}: {}", ending(query));
    }
}

#[test]
fn agreement_is_told_again_if_the_stock_is_then_wrong() {
    let trace = run("resolve=priority&warehouses=2&skip=all&\
                     do=10ms.ship.A.1~20ms.sync.A~50ms.ship.A.2~50ms.ship.B.3");
    let told = trace.parts.iter().filter(|part| part.name == "agree");
    assert_eq!(told.map(|part| part.text.contains("But")).collect::<Vec<_>>(), [false, true]);
}

#[test]
fn a_rejection_is_blamed_on_unheard_deliveries_only_if_they_would_suffice() {
    for (query, is_blamed) in [("opening=0", false), ("opening=39", true)] {
        let part = run(query).parts.into_iter().find(|part| part.name == "rejected").unwrap();
        assert_eq!(part.text.contains("not heard of"), is_blamed, "{query}");
    }
}

#[test]
fn a_question_about_a_lost_record_is_not_settled_by_a_later_one() {
    let trace = run("loss=40%&seed=5");
    let part = trace.parts.iter().find(|part| part.name == "sends").unwrap();
    assert!(part.question.as_ref().is_none_or(|it| it.revealed_answer.is_none()));
}
