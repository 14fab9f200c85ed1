//! Tests that the monitor learns nothing from its own pauses, and that the guarantees name a pause
//! as the cause of the false alarms that follow without the `own-pause` rule.

use super::{count, run, silences};
use crate::FailureDetector;
use crate::checks::guarantees::{ACCURATE, AWAKE};
use crate::checks::violations::unless;
use crate::engine::message::MONITOR;
use lesson::run::digest::{DigestMatch, compare};
use sim::random::uniform_below;
use testing::support::{pick, seeded_rng};
use testing::{assert_holds, assert_no_violations, assert_violated, metric, moments, promised};

const MODELS: [&str; 5] = ["normal", "logistic", "exponential", "timeout", "adaptive"];
const SMALL_WINDOW: &str =
    "workload=empty&services=1&window=5&do=10s.pause.M~16.6s.resume.M~60s.calm.S1";
const LONG_PAUSE: &str = "workload=empty&do=10s.pause.M~130s.resume.M";

/// Returns the two ways to pause the monitor: a fault and a garbage collection.
fn pauses(from_ms: u64, length_ms: u64) -> [String; 2] {
    let until_ms = from_ms + length_ms;
    [
        format!("{from_ms}ms.pause.M~{until_ms}ms.resume.M"),
        format!("{from_ms}ms.freeze.M.{length_ms}"),
    ]
}

/// Checks that each window holds only gaps of 1 s and the two estimates, whenever time moves on.
fn assert_learns_only_true_gaps(query: &str) {
    let mut previous = None;
    moments::<FailureDetector>(query, |now| {
        if let Some((time, Some(gap))) = previous {
            assert_eq!(time, now.step.time, "{query}: a gap of {gap}");
        }
        let monitor = now.world.node(MONITOR).monitor().expect("a monitor");
        let mut gaps = monitor.watches.values().flat_map(|watch| watch.gaps.iter());
        let distorted = gaps.find(|gap| ![750_000, 1_000_000, 1_250_000].contains(&gap.0));
        previous = Some((now.step.time, distorted));
    });
}

#[test]
fn a_long_pause_causes_no_false_alarm() {
    for query in [SMALL_WINDOW, LONG_PAUSE] {
        let trace = run(query);
        assert_eq!(metric(&trace, "false_alarms"), Some(0.0), "{query}");
        assert_no_violations(&trace);
    }
}

#[test]
fn no_gap_of_a_pause_stays_in_the_window() {
    let settings = ["services=1&window=5", "services=3&window=1000", "services=2&pause=10s"];
    for (model, settings) in MODELS.into_iter().flat_map(|model| settings.map(|it| (model, it))) {
        let [fault, collection] = pauses(7_100, 4_300);
        let mixed = [
            "100ms.pause.M~3.2s.resume.M",
            "7.1s.freeze.M.90~7.4s.freeze.M.300~8.1s.freeze.M.700",
            "5.1s.pause.M~7.6s.resume.M~7.7s.pause.M~12.2s.resume.M",
            "5.1s.freeze.M.2000~6s.pause.M~12.2s.resume.M",
            "5.1s.pause.M~6s.clock.M.5s,100%~12.2s.resume.M",
        ];
        for pause in mixed.into_iter().chain([fault.as_str(), collection.as_str()]) {
            assert_learns_only_true_gaps(&format!(
                "workload=empty&latency=constant&model={model}&{settings}&do={pause}~15s.calm.S1"
            ));
        }
    }
}

/// The monitor has no timer while it suspects its only service.
#[test]
fn a_pause_during_an_outage_leaves_no_gap_either() {
    for outage in ["3s.crash.S1~8s.restart.S1", "3s.cut.S1-M~8s.heal"] {
        assert_learns_only_true_gaps(&format!(
            "workload=empty&latency=constant&services=1&action=alert&\
             do={outage}~7s.pause.M~15.1s.resume.M~20s.calm.S1"
        ));
    }
}

#[test]
fn the_monitor_learns_again_after_a_pause() {
    // The slow connection makes the heartbeats of both services arrive together.
    let query = "workload=empty&latency=constant&services=2&slow=500ms&\
                 do=0.slow.S1~5s.pause.M~9s.resume.M";
    let skipped = |end: &str| count(&run(&format!("{query}~{end}.calm.S2")), "heard-after-pause");
    assert_eq!(skipped("12s"), 2 * (4 + 1));
    assert_eq!(skipped("30s"), skipped("12s"));
}

#[test]
fn a_crash_after_a_pause_is_found_as_fast_as_without_it() {
    for model in MODELS {
        for window in [5, 100, 1_000] {
            let base = format!("workload=empty&model={model}&window={window}&do=30s.stop.S1");
            let usual = silences(&base)[0].0;
            for pause in pauses(24_000, 4_000) {
                let found = silences(&format!("{base}~{pause}"));
                assert_eq!(found.len(), 1, "{base}~{pause}");
                assert!(found[0].0.abs_diff(usual) < usual / 50, "{base}~{pause}: {found:?}");
            }
        }
    }
}

#[test]
fn on_a_steady_network_no_pause_causes_a_false_alarm() {
    for seed in 0..effort::cases(200) {
        let rng = &mut seeded_rng(0xa5_1eeb, seed);
        let heartbeat = *pick(rng, &[50, 1_000, 4_000]);
        let mut time = 0;
        let mut actions = Vec::new();
        for _ in 0..=uniform_below(rng, 3) {
            let longest = heartbeat * pick(rng, &[1, 3, 8, 25]);
            let length = 1 + uniform_below(rng, longest);
            time += 1 + uniform_below(rng, 6 * heartbeat);
            actions.push(pick(rng, &pauses(time, length)).clone());
            time += length;
        }
        let query = format!(
            "workload=empty&delay=2ms&heartbeat={heartbeat}ms&seed={seed}&model={}&latency={}&\
             services={}&window={}&do={}~{}ms.calm.S1",
            pick(rng, &MODELS),
            pick(rng, &["constant", "uniform"]),
            pick(rng, &[1, 1, 2, 5]),
            pick(rng, &[5, 5, 20, 1_000]),
            actions.join("~"),
            time + 7 * heartbeat,
        );
        let trace = run(&query);
        assert_eq!(metric(&trace, "false_alarms"), Some(0.0), "{query}");
        assert_no_violations(&trace);
    }
}

/// The acceptable pause or the threshold outlasts the pause, so the false alarm comes only later.
#[test]
fn without_the_rule_the_gaps_of_a_pause_break_the_guarantee() {
    for model in ["model=exponential", "model=adaptive&margin=1000"] {
        let query = format!(
            "workload=empty&services=1&window=5&{model}&do=10s.pause.M~16.53s.resume.M~20s.calm.S1"
        );
        assert_eq!(metric(&run(&query), "false_alarms"), Some(0.0), "{model}");
        let trace = run(&format!("off=own-pause&{query}"));
        assert!(super::first_time_of(&trace, "suspects").0 > 16_530_000, "{model}");
        assert_violated(&trace, AWAKE);
        assert_eq!(promised(&trace, AWAKE), Ok(()), "{model}");
        assert_violated(&trace, ACCURATE);
        assert_eq!(promised(&trace, ACCURATE), Err(unless::NO_PAUSE_GUARD.to_string()));
    }
}

#[test]
fn a_pause_is_not_blamed_for_a_service_that_really_falls_silent() {
    let query = "workload=empty&services=1&do=10.4s.pause.M~10.7s.resume.M~13s.gc.S1.5000";
    for rule in ["", "off=own-pause&"] {
        let trace = run(&format!("{rule}{query}"));
        assert_violated(&trace, ACCURATE);
        assert_holds(&trace, AWAKE);
    }
}

/// The digests are those of release 0.5.0.
#[test]
fn a_run_with_a_backlog_is_reported_as_corrected() {
    for (query, digest) in [
        (SMALL_WINDOW, "f398-TIMwPk0pHePQhjI50KE7Op1rDtMhuevvteCkgVlHRvAJ6arKQu9-tUcTnef5oOqhHpvV"),
        (
            "workload=empty&do=7.4s.freeze.M.300",
            "f119-nv3qrmPbERyUSqmJE6Xoo76EsFho5nFD10DjGSsRCOhKUiK17_TxcSPDGiE7LfZEAw0i",
        ),
        (
            "workload=empty&model=timeout&do=7s.pause.M~10s.resume.M",
            "f171-DidzBPQme9mDbENKORpvRcDoXVi_bAmhBdArdvEZuLuF-nWd1hfumNcu4TLmfrWl3BXl",
        ),
    ] {
        assert!(
            matches!(compare(digest, &run(query)), DigestMatch::FromEarlierRelease(_)),
            "{query}"
        );
    }
}

/// When the connection speeds up, a new heartbeat arrives together with a delayed one.
#[test]
fn a_connection_that_speeds_up_is_not_taken_for_a_pause() {
    for (services, calm_ms) in [(1, 5_000), (2, 1_343)] {
        let trace = run(&format!(
            "workload=empty&latency=constant&heartbeat=200ms&pause=3s&services={services}&\
             do=953ms.slow.S1~{calm_ms}ms.calm.S1"
        ));
        assert_eq!(count(&trace, "heard-after-pause"), 0, "{services}");
    }
}
