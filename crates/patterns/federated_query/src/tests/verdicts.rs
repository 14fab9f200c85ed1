//! Tests that a changed clock excuses only the violations that it causes.

use crate::Federation;
use crate::checks::guarantees::TRACED;
use crate::engine::algorithm::RULES;
use testing::{excuse, rules};

#[test]
fn a_source_whose_clock_is_ahead_excuses_the_time_of_its_rows() {
    let query = "replicas=1&skip=all&do=0.clock.FA1.60s,100%~1s.ask.M";
    assert!(excuse::<Federation>(query, TRACED).is_some());
}

#[test]
fn the_clock_of_the_manager_excuses_no_broken_rule() {
    rules::no_rule_is_excused_by::<Federation>(&RULES, "0.clock.M.1s,100%");
}
