//! Tests that the pseudocode matches the engine.

use super::run;
use crate::Quorum;
use crate::engine::algorithm::{Line, RULES};
use lesson::Lesson;
use lesson::run::trace::{Record, RecordKind};
use sim::Lines;
use testing::listing::Listing;
use testing::rules;

#[test]
fn every_line_runs_in_a_story_or_an_experiment() {
    rules::every_line_runs::<Quorum>("", &[]);
}

#[test]
fn without_a_rule_its_guarantee_breaks_and_with_it_it_holds() {
    assert!(RULES.len() >= 14);
    rules::every_rule_is_needed::<Quorum>(&RULES);
}

#[test]
fn the_shortest_run_without_a_rule_is_found() {
    rules::shortest_runs_are_found::<Quorum>(&RULES);
}

/// Older links break a rule with `mistake=` instead of `off=`. They must behave as if the matching
/// line were switched off.
#[test]
fn a_mistake_is_equivalent_to_a_disabled_line() {
    rules::check_legacy_links::<Quorum>(
        &RULES,
        &["workload=busy&clients=4&latency=exponential&dup=20%", "handoff=hints"],
    );
}

#[test]
fn an_event_runs_several_lines_and_highlights_one() {
    let trace = run("");
    let first = |is: fn(&Record) -> bool| {
        trace.records.iter().position(is).expect("it happens in the default story") as u32
    };
    let write =
        rules::highlighted_lines(&trace, first(|record| record.kind == RecordKind::Command));
    assert_eq!(write, (vec!["on-write", "new-version", "number-once", "send-write"], "send-write"));
    let saved =
        rules::highlighted_lines(&trace, first(|record| record.kind == RecordKind::Deliver));
    assert_eq!(saved, (vec!["on-copy", "keep-newest", "save-first", "send-ack"], "save-first"));
    let repairs = (0..=trace.last()).map(|event| rules::highlighted_lines(&trace, event).1);
    assert!(repairs.clone().any(|line| line == "read-repair"));
    assert!(repairs.clone().any(|line| line == "confirm"));
    assert_eq!(rules::highlighted_lines(&trace, 0), (vec![], ""), "a start runs nothing");
}

/// The pseudocode shows the parameter values and reflects the settings.
#[test]
fn the_listing_follows_the_settings() {
    let (text, listing) = (rules::listing::<Quorum>, Listing::of::<Quorum>);
    assert!(listing("w=4").shows("wait-for-w", "4"));
    assert!(text("contact=quorum").contains("send Write(value, v) to 3 at random"));
    assert!(text("write_back=on").contains("v = highest number I know + 1"));
    assert_eq!(listing("off=read-repair").is_switched_on("read-repair"), Some(false));
    assert_eq!(listing("").is_switched_on("read-repair"), Some(true));
    let number = |query: &str, id: &str| run(query).algorithm.line(id).expect(id).number.clone();
    assert_eq!(["", "off=read-repair"].map(|query| number(query, "read-repair")), ["18"; 2]);
    assert_eq!(listing("").is_switched_on("count-once"), Some(true));
    assert_eq!(number("", "count-once"), "21");
    assert!(text("handoff=sloppy").contains("send Hint(c) to a fallback node"));
    assert!(listing("handoff=hints&timeout=1s").shows("keep-hint", "250ms"));
    assert!(listing("off=keep-newest").replacement("keep-newest").is_some());
    let names: Vec<&str> = RULES.iter().map(|rule| rule.line).collect();
    let listed = Quorum::new(&Quorum::params().resolve(&[]).0).algorithm();
    let rules: Vec<&str> =
        listed.lines().filter(|line| line.rule.is_some()).map(|line| line.id).collect();
    assert_eq!(names, rules, "in the order of exports");
    assert_eq!(Lines::from(Line::Compare).numbers().next(), Some(22));
}

#[test]
fn every_variant_lists_its_lines_and_fits_the_column() {
    let all = "on-write ask-first new-version number-once send-write wait-for-w keep-hint confirm \
               on-read send-read wait-for-r newest-copy write-back read-repair count-once give-up \
               on-copy keep-newest break-ties save-first send-ack send-copy compare";
    for query in [
        "",
        "write_back=on&contact=quorum&handoff=hints&anti_entropy=40ms",
        "handoff=sloppy&off=wait-for-r~newest-copy~count-once~keep-newest~save-first",
    ] {
        rules::assert_lines::<Quorum>(query, all);
    }
    rules::assert_lines::<Quorum>(
        "conflict=siblings&handoff=hints",
        &all.replace("break-ties", ""),
    );
}
