//! Tests the rules, the guarantees under random faults, the engine's corner cases and free play.

mod chapters;
mod experiments;
mod sentences;
mod verdicts;

use crate::Caching;
use crate::checks::guarantees::BOUNDED;
use crate::engine::algorithm::RULES;
use claims::Claim;
use testing::{excuse, free_play, rules};

testing::use_library!(caching);

/// Runs only the interventions `interventions`, which further settings may follow.
fn run(interventions: &str) -> Claim {
    Claim::link::<Caching>(&format!("skip=all&do={interventions}"))
}

#[test]
fn each_rule_breaks_its_guarantee() {
    claims::check_rules::<Caching>(&RULES);
}

#[test]
fn promised_guarantees_hold_under_random_faults() {
    claims::check_random_faults::<Caching>(2_000, 60, |link, _| link);
}

#[test]
fn every_line_of_the_pseudocode_runs() {
    let outage = "leases=on&skip=all&do=0.crash.C~0.crash.D~100ms.read.A";
    let [_, _, slow_fill, ..] = &RULES;
    rules::every_line_runs::<Caching>("leases=on", &[outage, slow_fill.run]);
}

#[test]
fn a_hit_does_not_extend_the_lifetime_but_a_store_does() {
    run("100ms.read.A~3s.read.A").times("expired", &[5_250]);
    run("100ms.read.A~3s.write.B.30&on_write=update").times("expired", &[8_030]);
}

#[test]
fn a_read_that_has_given_up_on_the_cache_ignores_a_late_token() {
    run("0.delay.C-A.1.350ms~100ms.read.A&leases=on").count("bypassed", 1).count("stored", 0);
}

#[test]
fn a_token_from_before_a_restart_is_rejected() {
    run("0.delay.A-C.2.500ms~100ms.read.A~300ms.crash.C~400ms.restart.C~700ms.read.B&leases=on")
        .times("rejected", &[740]);
}

#[test]
fn a_duplicated_write_does_not_undo_a_newer_one() {
    run("100ms.write.A.35~105ms.delay.A-D.1.1s~105ms.dup.A-D.1~500ms.write.B.30").count("saved", 2);
    run("0.dup.A-D.1~100ms.write.A.35").count("saved", 1).count("deleted", 1);
}

#[test]
fn a_read_fails_without_the_database() {
    run("0.crash.D~100ms.read.A")
        .times("failed", &[3_100])
        .metrics(&[("failed_reads", 1)])
        .shows(&["down"]);
}

#[test]
fn a_replaced_copy_is_stale_even_if_the_amount_has_returned() {
    run("100ms.read.A~300ms.write.B.30~400ms.write.B.40~1s.read.A&on_write=nothing")
        .metrics(&[("stale_reads", 1), ("last_price", 40)]);
}

#[test]
fn only_a_late_price_or_an_unpunctual_cache_excuses_a_long_stale_hit() {
    let sale = "on_write=nothing&skip=all&do=100ms.read.A~400ms.write.B.30";
    for fault in ["0.delay.A-C.2.7s~8s.read.B", "1s.clock.C.0ms,10%~8s.read.B"] {
        assert!(excuse::<Caching>(&format!("{sale}~{fault}"), BOUNDED).is_some(), "{fault}");
    }
    assert_eq!(excuse::<Caching>(&format!("{sale}~8s.read.B&off=expire"), BOUNDED), None);
}

#[test]
fn the_tasks_of_free_play_can_be_completed_and_chaos_breaks_no_promise() {
    free_play::check_script(lesson(), include_str!("../../tests/free_play.txt"));
    free_play::check_controls(lesson(), "cache=off");
    free_play::check_chaos(lesson(), "leases=on", 2);
}
