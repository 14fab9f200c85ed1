//! Tests the pattern's claim 6: the safety of a lease depends on the rates of the clocks, but not
//! on their offsets. The tests check the maximum safe clock drift to a precision of one part per
//! million.

use super::{bars, observe, observe_experiment, run};
use crate::checks::guarantees::{COVERED, FRESH, ONE};
use crate::checks::violations::{broken, unless};
use crate::engine::message::Note;
use crate::engine::roles::{A, B};
use lesson::run::trace::VerdictStatus;
use sim::Span;
use testing::{
    assert_holds, assert_no_violations, assert_violated, metric, promised, verdict_status,
};

#[test]
fn claim_6_a_slow_holder_or_a_fast_coordinator() {
    let slow = observe_experiment("slow-clock");
    assert_eq!(assert_violated(&slow, ONE), broken::one((A, 33), (B, 34)));
    assert_violated(&slow, COVERED);
    assert_eq!(assert_violated(&slow, FRESH), broken::fresh(100, A, 97));
    let drift = |coordinator, node| {
        Err(unless::drift(coordinator, node, Span::seconds(5), Span::ms(3_300)))
    };
    assert_eq!(promised(&slow, ONE), drift(1_000_000, 600_000), "beyond the bound");
    assert_eq!(metric(&slow, "margin_ms"), Some(-500.0));
    // In true time, Node A uses its lease until 5.5 s, and Node B's lease starts at 5.08 s.
    assert_eq!(bars(&slow, "A")[0].2, 5_500_000);
    assert_eq!(bars(&slow, "B")[0].1, 5_080_000);
    let fast = observe_experiment("fast-coordinator");
    assert_violated(&fast, ONE);
    assert_eq!(promised(&fast, ONE), drift(1_700_000, 1_000_000), "set beyond the bound");
    // The coordinator's timer starts at 20 ms. Timers follow the clock's rate, which is now 170%,
    // so the 5 s lease takes only 2.94 s of true time.
    assert_eq!(first!(fast, "L", Note::RanOut { .. }), 20_000 + 2_941_177);
    let within = observe_experiment("within-ratio");
    assert_eq!(first!(within, "A", Note::Lost { .. }), 4_714_286);
    assert_no_violations(&within);
    assert_holds(&within, ONE);
}

#[test]
fn claim_6_offsets_never_matter() {
    let set = observe_experiment("offset");
    assert_eq!(first!(set, "A", Note::Lost { .. }), 3_300_000, "as if its clock were true");
    assert_holds(&set, ONE);
    assert_eq!(promised(&set, ONE), Ok(()));
    for offset in ["-10s", "-0.5s", "3s", "10s"] {
        for jump in ["-9s", "0ms", "20s"] {
            let cut = format!("do=1s.cut.A-L~2s.clock.A.{jump},100%~2.5s.clock.L.{jump},100%");
            let observed = observe(&format!("offset={offset}&latency=constant&skip=all&{cut}"));
            assert_eq!(first!(observed, "A", Note::Lost { .. }), 3_300_000, "{offset} {jump}");
            assert_eq!(first!(observed, "L", Note::RanOut { .. }), 5_020_000, "{offset} {jump}");
            assert_no_violations(&observed);
        }
    }
}

/// Adds a minimal message delay to `query`, so that the safety margin depends almost only on the
/// clocks. Also skips the story's script.
fn with_minimal_delay(query: &str) -> String {
    format!("latency=constant&delay=100us&skip=all&{query}")
}

#[test]
fn the_ratio_is_exact() {
    // The coordinator reserves the lease for 15 s, and the holder uses it for 10 s (the deadline).
    // That is safe if the coordinator's clock runs at most 1.5 times as fast as the holder's. In
    // the `skew` values below, 0.0001% is one part per million.
    let setting = "lease=15s&deadline=10s&renew=4s";
    for (skew, safe) in
        [("-28.5714%", true), ("-33.3333%", true), ("-33.3334%", false), ("-33.34%", false)]
    {
        let trace = run(&with_minimal_delay(&format!("{setting}&skew={skew}&do=1s.cut.A-L")));
        assert_eq!(promised(&trace, ONE).is_ok(), safe, "{skew}");
        if safe {
            assert_no_violations(&trace);
        }
    }
    // Well beyond the bound, the leases overlap. At 66%, the holder's clock needs 15.151 s to count
    // 10 s. That is 151 ms longer than the coordinator's 15 s.
    let trace = run(&with_minimal_delay(&format!("{setting}&skew=-34%&do=1s.cut.A-L")));
    assert_violated(&trace, ONE);
    // Both clocks may be wrong: the coordinator's at 120% and the holder's at 85.8% have a ratio of
    // 1.4, which is safe.
    let both = "skew=-14.2%&do=0.clock.L.0,120%~1s.cut.A-L";
    assert_no_violations(&run(&with_minimal_delay(&format!("{setting}&{both}"))));
    // A holder with a fast clock stops early. It loses part of its lease, but that is safe.
    let fast = observe(&with_minimal_delay(&format!("{setting}&skew=50%&do=1s.cut.A-L")));
    assert_eq!(first!(fast, "A", Note::Lost { .. }), 6_666_667);
    assert_no_violations(&fast);
}

#[test]
fn with_equal_windows_clocks_must_be_true() {
    let equal = "lease=2s&deadline=2s&renew=1.9s&retry=1.6s";
    let trace = run(&with_minimal_delay(&format!("{equal}&do=1s.cut.A-L")));
    assert_eq!(promised(&trace, ONE), Ok(()));
    assert_no_violations(&trace);
    let off = run(&with_minimal_delay(&format!("{equal}&skew=-0.0001%&do=1s.cut.A-L")));
    assert!(promised(&off, ONE).is_err());
}

#[test]
fn only_the_ratio_of_clock_rates_matters() {
    // A 5 s lease with a 4 s deadline is safe up to a clock rate ratio of 1.25. Rates in parts per
    // million can express that ratio exactly, so the cases can lie right on the limit.
    let setting = "lease=5s&deadline=4s&renew=2s";
    for (clocks, safe) in [
        ("skew=-20%&do=1s.cut.A-L", true),
        ("skew=-20.0001%&do=1s.cut.A-L", false),
        ("do=0.clock.L.0,125%~1s.cut.A-L", true),
        ("do=0.clock.L.0,125.0001%~1s.cut.A-L", false),
        // Both sides slow or both fast: only their ratio matters.
        ("do=0.clock.L.0,50%~0.clock.A.0,40%~0.clock.B.0,40%~1s.cut.A-L", true),
        ("do=0.clock.L.0,50%~0.clock.A.0,39.9999%~1s.cut.A-L", false),
        ("do=0.clock.L.0,200%~0.clock.A.0,160%~0.clock.B.0,160%~1s.cut.A-L", true),
        // Unsafe, because Node B can also become the holder: its clock still runs at 100%, against
        // the coordinator's 200%.
        ("do=0.clock.L.0,200%~0.clock.A.0,160%~1s.cut.A-L", false),
        ("skew=-40%&do=0.clock.L.0,60%~1s.cut.A-L", true),
        // A rate that is replaced at time 0 was never in effect, so it does not count.
        ("skew=-40%&do=0.clock.A.0,80%~1s.cut.A-L", true),
        ("do=0.clock.A.0,10%~0.clock.A.0,80%~1s.cut.A-L", true),
        // A rate counts even if it lasted only a microsecond.
        ("do=1us.clock.A.0,79%~2us.clock.A.0,100%~1s.cut.A-L", false),
        // Offsets do not matter, even when the ratio of the rates is exactly at the limit.
        ("skew=-20%&offset=-10s&do=0.clock.L.9s,100%~1s.cut.A-L", true),
    ] {
        let trace = run(&with_minimal_delay(&format!("{setting}&{clocks}")));
        assert_eq!(promised(&trace, ONE).is_ok(), safe, "{clocks}");
        if safe {
            assert_no_violations(&trace);
            assert_holds(&trace, ONE);
        }
    }
}

#[test]
fn a_clock_that_was_set_back_within_the_bound_keeps_its_promise() {
    // The coordinator's clock runs 1.3 times as fast as the holder's. The default lease tolerates a
    // ratio of 5 s / 3.3 s = 1.515, so the guarantee still applies.
    let trace = run("latency=constant&skip=all&do=0.clock.L.0,130%~1s.cut.A-L");
    assert_eq!(promised(&trace, ONE), Ok(()));
    assert_eq!(*verdict_status(&trace, ONE), VerdictStatus::Held);
}

/// Setting a paused node's clock after its lease has expired must not extend the lease.
#[test]
fn a_clock_that_is_set_later_does_not_extend_a_lease() {
    let paused = "skip=all&do=1s.update.A.95~1010ms.pause.A";
    let held = |query: &str| {
        let trace = run(query);
        let a = trace.node_by_code("A").expect("a node");
        let own_bars = trace.state_intervals.iter().filter(|bar| bar.node == a);
        own_bars.map(|bar| bar.end(&trace)).collect::<Vec<_>>()
    };
    let usual = held(&format!("{paused}~8s.resume.A"));
    assert_eq!(usual.len(), 1);
    assert_eq!(held(&format!("{paused}~6062ms.clock.A.1896ms,150%~8s.resume.A")), usual);
}
