//! Checks that the pseudocode and the engine agree.

use super::run;
use crate::Raft;
use crate::engine::algorithm::RULES;
use lesson::Lesson;
use testing::listing::{Listing, assert_listed_only};
use testing::rules;
use testing::wording::assert_only_in;

#[test]
fn every_line_runs_in_a_story_or_an_experiment() {
    rules::every_line_runs::<Raft>("", &[]);
    rules::every_line_runs::<Raft>("replication=none", &[]);
}

#[test]
fn disabling_a_rule_breaks_its_guarantee() {
    assert!(RULES.len() >= 13);
    rules::every_rule_is_needed::<Raft>(&RULES);
}

#[test]
fn the_shortest_run_without_a_rule_is_found() {
    rules::shortest_runs_are_found::<Raft>(&RULES);
}

/// Older links disable a rule through `mistake`, `prevote` or `check_quorum`. Each must give the
/// same run as switching off the rule's line with `off`.
#[test]
fn a_mistake_is_equivalent_to_disabling_its_line() {
    rules::check_legacy_links::<Raft>(
        &RULES,
        &[
            "snapshot=2&latency=exponential&dup=20%&loss=10%",
            "nodes=3&skip=all&do=350ms.alert.S1~352ms.crash.C~400ms.read.OP~900ms.restart.C",
        ],
    );
}

#[test]
fn an_event_runs_several_lines_and_highlights_one() {
    let trace = run("");
    let first = |fact: &str| {
        let has_fact = |at: &u32| trace.record(*at).notes.iter().any(|note| note.fact_id == fact);
        (0..=trace.last()).find(has_fact).unwrap_or_else(|| panic!("no node announces {fact}"))
    };
    let at = |fact: &str| rules::highlighted_lines(&trace, first(fact));
    assert_eq!(at("asks-first").1, "ask-first");
    assert_eq!(at("leads").1, "empty-entry");
    assert_eq!(at("takes-request").1, "on-request");
    assert_eq!(at("answers"), (vec!["committed-only", "own-term", "answer"], "answer"));
    assert_eq!(at("takes-read").1, "ask-before-read");
    assert_eq!(rules::highlighted_lines(&trace, 0), (vec![], ""), "a start runs nothing");
}

/// Without replication, none of Raft's rules applies, so switching one off changes nothing.
#[test]
fn without_replication_no_rule_is_off() {
    let [plain, off] =
        ["", "&off=disk-first&prevote=off"].map(|more| run(&format!("replication=none{more}")));
    assert_eq!(plain.digest(), off.digest());
    assert!(off.algorithm.off.is_empty());
}

#[test]
fn the_listing_follows_the_settings() {
    let (text, listing) = (rules::listing::<Raft>, Listing::of::<Raft>);
    assert!(listing("election=200ms").shows("random-timeout", "200ms, 400ms"));
    assert!(listing("snapshot=7").shows("snapshot", "7"));
    // Search the text, because the handler that installs a snapshot has no line ids to look up.
    assert_only_in("snapshot", &text("").to_lowercase(), &text("snapshot=off").to_lowercase());
    assert_eq!(listing("prevote=off").is_switched_on("ask-first"), Some(false));
    assert_eq!(listing("mistake=truncate").is_switched_on("cut-on-conflict"), Some(false));
    assert!(text("force=off").contains("keep votedFor through a crash"));
    assert_listed_only::<Raft>(&["hold-lease", "lease-read"], "reads=lease", "");
    assert_listed_only::<Raft>(&["act-alone", "say-alone"], "replication=none", "");
    assert_eq!(listing("replication=none").role_count(), 1, "there is no leader");
    let names: Vec<&str> = RULES.iter().map(|rule| rule.line).collect();
    let listed = Raft::new(&Raft::params().resolve(&[]).0).algorithm();
    let rules: Vec<&str> =
        listed.lines().filter(|line| line.rule.is_some()).map(|line| line.id).collect();
    assert_eq!(names, rules, "in the order of the listing");
}

/// A leader that is isolated for an election timeout steps down, and that event highlights the
/// `quorum-check` line. A quorum check that passes does not highlight it.
#[test]
fn check_quorum_is_highlighted_only_when_the_leader_steps_down() {
    let trace = run("skip=all&do=350ms.split.C.A,B,D,E");
    let steps_down = |at: &u32| {
        let mut notes = trace.record(*at).notes.iter();
        notes.any(|note| note.fact_id == "steps-down")
    };
    let is_highlighted =
        |at: &u32| rules::highlighted_lines(&trace, *at).0.contains(&"quorum-check");
    let step_downs: Vec<u32> = (0..=trace.last()).filter(steps_down).collect();
    let highlighted: Vec<u32> = (0..=trace.last()).filter(is_highlighted).collect();
    assert_eq!((step_downs.len(), &step_downs), (1, &highlighted));
}
