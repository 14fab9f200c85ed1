//! Tests that the pseudocode matches the engine, and that switching off any rule breaks a
//! guarantee.

use crate::LeaderFollower;
use crate::engine::algorithm::{Line, RULES};
use testing::listing::Listing;
use testing::rules;

#[test]
fn every_rule_has_a_run_that_holds_with_it_and_breaks_without_it() {
    rules::every_rule_is_needed::<LeaderFollower>(&RULES);
}

#[test]
fn the_checker_finds_the_shortest_run_without_a_rule() {
    rules::shortest_runs_are_found::<LeaderFollower>(&RULES);
}

#[test]
fn every_line_runs_in_some_experiment() {
    rules::every_line_runs::<LeaderFollower>("", &[]);
}

#[test]
fn every_line_is_listed_and_fits_its_column() {
    for query in ["", "replication=sync&reads=leader", "off=promote-newest"] {
        rules::assert_every_line_listed::<LeaderFollower, Line>(query);
    }
}

#[test]
fn settings_switch_their_rules() {
    let is_on =
        |query, rule| Listing::of::<LeaderFollower>(query).is_switched_on(rule) == Some(true);
    assert!(is_on("replication=semi", "wait-for-acks") && !is_on("", "wait-for-acks"));
    for rule in ["remember-write", "remember-read", "wait-for-position"] {
        assert!(is_on("", rule) && !is_on("reads=any", rule), "{rule}");
    }
}
