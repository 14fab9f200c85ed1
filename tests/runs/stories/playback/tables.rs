//! Checks the narration tables themselves: each row is well-formed, and applies in some run.

use super::*;
use crate::runs::fault_search::without_each_rule;
use crate::selectors::Layout;
use crate::selectors::vocabulary::{EVENTS_MAX, RANDOM_RUNS};
use lesson::run::Trace;
use lesson::run::trace::RecordKind;
use lesson::select::Evidence;
use std::slice::from_ref;
use testing::support::{Rules, nemesis, stories};
use view::narration::{Importance, Table};

/// Loses a Prepare for car 1 and then one for car 2, while the scene shows car 2.
const TWO_CARS: &str =
    "paxos?skip=all&do=100ms.propose.M.gold~105ms.order.T.purple.2~0.drop.M-C.1~0.drop.T-C.1";

/// Runs with events that neither a prepared run nor the random ones have.
const RARE: [&str; 7] = [
    TWO_CARS,
    "two-phase-commit?protocol=three-phase&latency=constant&do=55ms.crash.C",
    "state-machine-replication?snapshot=3&latency=constant&skip=all\
     &do=320ms.reading.S1.temperature.71~400ms.crash.E~450ms.reading.S1.temperature.72\
     ~520ms.reading.S1.temperature.73~590ms.reading.S1.temperature.74\
     ~660ms.reading.S1.temperature.75~800ms.restart.E~820ms.crash.E",
    "paxos?off=highest&skip=all&do=100ms.propose.M.gold~300ms.propose.T.purple\
     ~0.drop.M-B.2~0.drop.M-C.2~0.drop.T-A.1~0.drop.T-A.2",
    "isolation?skip=all&do=100ms.read.A.all~200ms.read.B.all~300ms.sell.A.adults.1\
     ~400ms.commit.A~500ms.sell.B.adults.1",
    "isolation?skip=all&do=100ms.reset.A",
    "federated-query?off=sell-once&latency=constant&skip=all\
     &do=0.dup.M-FB1.1~2s.ask.M~3s.sell.M.FB1",
];

/// Returns the prepared runs of a pattern, those that show its rules, and the rare ones.
fn prepared_links(lesson: &dyn AnyLesson) -> Vec<Link> {
    let name = lesson.about().name;
    let parts = lesson.storyboard().unwrap().chapters.iter().flat_map(|it| it.parts);
    let mut all = [chapters(lesson), stories(lesson)].concat();
    all.extend(parts.filter_map(|part| Some(part.further_run(name)?.0)));
    for (rule, link) in without_each_rule(lesson) {
        all.push(Link::parse(&format!("{name}?{}&off={}", rule.run, rule.line)));
        all.push(link);
    }
    let adds: Vec<String> = (1..=33).map(|it| format!("{it}00ms.add.A.allergy.x{it}")).collect();
    let full_chart = format!("quorum?skip=all&do={}", adds.join("~"));
    all.extend(
        RARE.into_iter().chain([&*full_chart]).map(Link::parse).filter(|it| it.pattern == name),
    );
    all
}

/// Removes the rows that apply to an event of `trace` from `unseen`, and the conditions that hold.
fn remove_seen(unseen: &mut Vec<&'static str>, trace: &Trace) {
    let (table, evidence) = (Table::of(trace), Evidence::of(trace));
    let mut conditions: Vec<_> =
        table.rows().iter().flat_map(|row| &row.selector.conditions).collect();
    conditions.retain(|it| unseen.contains(&it.source));
    for event in 1..=trace.last() {
        let held =
            conditions.iter().filter(|it| evidence.holds(from_ref(*it), event) != it.is_negated);
        let seen: Vec<_> =
            held.map(|it| it.source).chain([table.row(trace, event).source]).collect();
        unseen.retain(|source| !seen.contains(source));
    }
}

#[test]
fn every_row_applies_in_some_run_and_names_only_ids_that_occur() {
    check_patterns(|lesson| {
        let name = lesson.about().name;
        let path = test_catalog::folder(name).join("src/text/narration.txt");
        let mistyped = Layout::Narration.errors(lesson, &path, prepared_links(lesson));
        if !mistyped.is_empty() {
            return mistyped;
        }
        let first = lesson.run(&Link::of(name));
        let mut faults = Table::errors(first.state_queries().narration_table_text(), &first);
        let table = Table::of(&first);
        let own = table.rows().iter().filter(|row| !row.is_from_shared_table);
        let conditions = own.clone().flat_map(|row| &row.selector.conditions).map(|it| it.source);
        let mut unseen: Vec<&str> = own.map(|row| row.source).chain(conditions).collect();
        assert!(!unseen.is_empty(), "{name} has no table");
        let prepared = prepared_links(lesson).into_iter().map(|link| lesson.run(&link));
        let random = (0..RANDOM_RUNS).map(|it| nemesis::schedule(lesson, Rules::MaybeOff, it, 200));
        for trace in prepared.chain(random.map(|link| lesson.run_within(&link, EVENTS_MAX))) {
            remove_seen(&mut unseen, &trace);
            if unseen.is_empty() {
                break;
            }
        }
        faults.extend(unseen.iter().map(|source| format!("{name}: no run reaches {source}")));
        faults
    });
}

#[test]
fn paxos_has_no_subtitle_for_a_car_that_is_not_shown() {
    let trace = catalog().run(&Link::parse(TWO_CARS)).unwrap();
    let table = Table::of(&trace);
    let losses = (0..=trace.last()).filter(|it| trace.record(*it).kind == RecordKind::Lost);
    let weights: Vec<_> = losses.map(|event| table.row(&trace, event).importance).collect();
    assert_eq!(weights, [Importance::Quiet, Importance::Key]);
}

#[test]
fn a_malformed_row_is_reported() {
    let trace = catalog().run(&Link::of("quorum")).unwrap();
    assert_eq!(
        Table::errors("# A comment\n\nkey | fact=answered !sends | {note}", &trace),
        [""; 0]
    );
    for row in [
        "main | fact=answered | {note}",
        "key | facts=answered | {note}",
        "key | fact=answered | {notes}",
        "key | fact=answered",
        "quiet | fact=answered | {note}",
        "key | fact=answered | One. | Several. | More.",
    ] {
        assert_eq!(Table::errors(row, &trace).len(), 1, "{row}");
    }
}
