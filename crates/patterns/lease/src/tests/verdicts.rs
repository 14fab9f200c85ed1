//! Tests that clock drift excuses only the violations that it causes.

use crate::Lease;
use crate::checks::guarantees::ONE;
use crate::engine::algorithm::RULES;
use testing::{excuse, rules};

#[test]
fn a_slow_clock_that_makes_two_holders_is_an_excuse() {
    assert!(excuse::<Lease>("skip=all&do=1s.clock.A.0,10%~1s.split.A", ONE).is_some());
}

#[test]
fn a_moment_of_drift_excuses_no_broken_rule() {
    rules::no_rule_is_excused_by::<Lease>(&RULES, "1us.clock.B.0,10%~2us.clock.B.0,100%");
}
