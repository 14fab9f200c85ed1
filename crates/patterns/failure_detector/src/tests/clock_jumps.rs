//! Tests that the monitor does not mistake a forward jump of its clock for a pause, however small
//! the jump.

use super::{count, run};
use lesson::run::digest::{DigestMatch, compare};
use testing::assert_no_violations;

#[test]
fn a_small_jump_forward_is_not_taken_for_a_pause_later() {
    for time in (5_000..6_000).step_by(200) {
        for jump in ["1ms", "200ms", "900ms"] {
            let query = format!("workload=empty&do={time}ms.clock.M.{jump},100%~{time}ms.crash.S1");
            let trace = run(&query);
            assert_eq!(count(&trace, "was-paused"), 0, "{query}");
            assert_eq!(count(&trace, "clock-was-set"), 1, "{query}");
            assert_eq!(count(&trace, "suspects"), 1, "{query}");
            assert_no_violations(&trace);
        }
    }
}

/// An earlier release handled small clock jumps differently, so the digest in its shared links no
/// longer matches. The lab must attribute the mismatch to that release.
#[test]
fn the_digest_of_such_a_run_is_from_an_earlier_version() {
    let trace = run("workload=empty&do=5200ms.clock.M.200ms,100%~5200ms.crash.S1");
    let released = "f98-ug2FrmU_bEawygSqZkJE6XomG76Rus2hf0dorttHoAH9mmkA0idB0dB2mgSQB-bZoY2s";
    assert_eq!(compare(released, &trace), DigestMatch::FromEarlierRelease(98));
}
