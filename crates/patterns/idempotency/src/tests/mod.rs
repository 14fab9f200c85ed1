//! Tests the protocol's rules, the experiments, and the formulas that predict the metrics. Also
//! tests the guarantees under random faults.

mod sentences;
mod chapters;
mod experiments;
mod free_play;
mod scenes;
mod theory;
mod verdicts;

use super::Idempotency;
use crate::checks::guarantees::{ONCE, PAID, SHIPPED};
use crate::engine::algorithm::RULES;
use lesson::run::trace::Trace;
use sim::Time;
use testing::{assert_holds, assert_no_violations, assert_violated, promised, rules, times_of};

testing::use_library!(idempotency);

fn run(query: &str) -> Trace {
    testing::run::<Idempotency>(query)
}

/// Returns the numbers of requests, charges and parcels of a run.
fn tally(trace: &Trace) -> [u32; 3] {
    ["requests", "charges", "parcels"].map(|name| testing::metric(trace, name).expect(name) as u32)
}

#[test]
fn every_rule_has_a_run_that_breaks_only_without_it() {
    claims::check_rules::<Idempotency>(&RULES);
}

#[test]
fn every_line_of_the_pseudocode_runs() {
    rules::every_line_runs::<Idempotency>("", &[]);
}

#[test]
fn the_pseudocode_lists_only_what_the_settings_use() {
    rules::assert_lines::<Idempotency>(
        "off=retry~same-key~replay~in-progress~atomic~outbox~ship-once",
        "on-pay new-key send-charge on-timeout give-up backoff jitter same-key retry on-paid \
         on-charge replay in-progress shed-load start on-done charge atomic outbox reply relay \
         on-ack expire on-order ship-once ship send-ack",
    );
    rules::assert_lines::<Idempotency>(
        "keys=off&backoff=none",
        "on-pay send-charge on-timeout give-up retry on-paid on-charge shed-load start on-done \
         charge outbox reply relay on-ack on-order ship-once ship send-ack",
    );
}

#[test]
fn runs_with_random_faults_keep_every_guarantee() {
    // Extra customers multiply the number of events, so only every tenth run may have them.
    claims::check_random_faults::<Idempotency>(2_000, 500, |link, number| {
        if number % 10 == 0 { link } else { link.with_param("customers", None) }
    });
}

#[test]
fn keys_that_last_for_the_retry_window_are_enough() {
    let replies = "0.drop.S-Ana.1~0.drop.S-Ana.2~0.drop.S-Ana.3~0.drop.S-Ana.4";
    let with_ttl =
        |ttl| run(&format!("backoff=doubling&work=10ms&key_ttl={ttl}&workload=probe&do={replies}"));
    let (enough, short) = (with_ttl("19s"), with_ttl("18.9s"));
    assert_eq!((tally(&enough), promised(&enough, ONCE)), ([5, 1, 1], Ok(())));
    assert_eq!(tally(&short), [5, 2, 2]);
    assert!(promised(&short, ONCE).is_err());
}

#[test]
fn a_restart_does_not_extend_the_life_of_a_key() {
    let trace = run("key_ttl=20s&workload=probe&do=10s.crash.S~15s.restart.S~30s.heal");
    assert_eq!(times_of(&trace, "expires"), [Time(20_450_000)]);
}

#[test]
fn a_phone_that_restarts_retries_with_its_saved_key() {
    let trace = run("workload=probe&do=200ms.crash.Ana~5s.restart.Ana");
    assert_eq!(tally(&trace), [2, 1, 1]);
    assert_holds(&trace, PAID);
}

#[test]
fn a_late_reply_counts_after_the_phone_has_given_up() {
    let trace = run("attempts=2&backoff=none&work=5s&workload=probe");
    assert_eq!(times_of(&trace, "gives-up").len(), 1);
    assert_holds(&trace, PAID);
}

#[test]
fn two_purchases_are_both_charged() {
    let trace = run("workload=probe&do=100ms.pay.Ana");
    assert_eq!(tally(&trace), [2, 2, 2]);
    assert_no_violations(&trace);
}

#[test]
fn the_relay_survives_a_long_outage_and_a_permanent_one_is_excused() {
    let back = run("workload=probe&do=1ms.crash.W~100s.restart.W");
    assert_eq!(tally(&back), [1, 1, 1]);
    for fault in ["crash.W", "pause.W", "cut.S-W"] {
        let trace = run(&format!("workload=probe&do=1ms.{fault}"));
        assert_violated(&trace, SHIPPED);
        assert!(promised(&trace, SHIPPED).is_err(), "{fault}");
    }
}

#[test]
fn a_run_under_heavy_loss_ends_only_after_every_charge_has_shipped() {
    for seed in 0..effort::cases(100) {
        let [_, charges, parcels] = tally(&run(&format!("workload=probe&loss=50%&seed={seed}")));
        assert_eq!(charges, parcels, "seed {seed}");
    }
}
