//! Regression tests for engine bugs of earlier releases, and for the rule that attributes a digest
//! to such a release. The digests are those of release 0.3.0.

use std::assert_matches;

use super::{Federation, results, run};
use crate::checks::guarantees::EQUAL;
use crate::engine::message::Note;
use lesson::run::Trace;
use lesson::run::digest::{DigestMatch, compare, digest, for_link};
use testing::{assert_holds, notes, times_of};

fn count(trace: &Trace, fact: &str) -> usize {
    times_of(trace, fact).len()
}

#[track_caller]
fn assert_earlier(shared: &str, trace: &Trace) {
    let verdict = compare(shared, trace);
    assert_matches!(verdict, DigestMatch::FromEarlierRelease(_));
}

#[test]
fn a_full_cache_evicts_expired_rows_first() {
    let query = "latency=constant&cache=200ms&tick=100ms&workload=probe&asks=70&sources=8";
    let all = notes::<Federation>(query);
    let hits = |number| {
        let is_hit = |note: &Note| matches!(note, Note::CacheHit { id, .. } if id.query == number);
        all.iter().filter(|(.., note)| is_hit(note)).count()
    };
    assert_eq!([62, 64, 66, 68, 70].map(hits), [4; 5]);
    let old = "f2371-L1irYq__cPRuwinFiIM34Y76amgEauVB3VNbF5hGvMAybTE7ZKwA0P3FVP70x9J1upvv";
    assert_earlier(old, &run(query));
}

const MANY_ROWS: &str = "latency=constant&skip=all&rows=1000&tick=100ms";

#[test]
fn a_command_moves_prices_after_the_periodic_updates_have_reached_their_limit() {
    let query = format!("{MANY_ROWS}&do=4.5s.ask.M~5s.tick.FA1.-50~6s.ask.M");
    let totals: Vec<i64> = results(&query).iter().filter_map(|(_, answer)| answer.total).collect();
    assert!(totals[1] < totals[0] * 9 / 10, "{totals:?}");
    let trace = run(&query);
    assert!(count(&trace, "updates-no-more") > 0);
    let old = "f535-54VQJQVI9TKJl_qqZwQ7XAMvOrCVHpailqI1uxwpP2x2SSTHwBMRYJvVjsLuQiY9totu";
    assert_earlier(old, &trace);
}

#[test]
fn a_price_move_beyond_the_limit_for_commands_is_not_announced() {
    let trace = run(&format!("{MANY_ROWS}&do={}", ["5s.tick.FA1.-1"; 41].join("~")));
    let event = |index: usize| trace.record(trace.interventions[index].event.expect("it happened"));
    assert_eq!(
        [39, 40].map(|at| event(at).notes[0].fact_id),
        ["has-new-prices", "updates-no-more"]
    );
    assert_eq!([39, 40].map(|at| event(at).text.contains("fall")), [true, false]);
}

#[test]
fn a_late_result_does_not_replace_one_with_newer_prices() {
    let trace = run("latency=constant&skip=all&replicas=1&\
        do=0.delay.E-M.1.1500ms~1s.ask.M~1.2s.tick.FA1.-50~2s.ask.M");
    assert_eq!(["receives-result", "keeps-newer"].map(|fact| count(&trace, fact)), [2, 1]);
    assert_earlier("f41-WoQTGqIiixvjY0W6NxhYfkR41LN9jfz7Eg9pZnm7OR4gg", &trace);
}

#[test]
fn a_query_that_is_run_again_ignores_late_rows_for_other_keys() {
    let trace = run("query=sectors&join=bind&replicas=1&latency=constant&skip=all&\
        do=1s.ask.M~0.drop.E-FB1.1~0.hold.P1-E.1~1.6s.crash.E~1.7s.restart.E~6.25s.deliver.P1-E.1");
    assert_holds(&trace, EQUAL);
    assert_eq!(count(&trace, "receives-result"), 1);
    assert_earlier("f47-aP08GT-EZI507I1Om7tTcpF08PtgFUFIA78ueU-mqEmfYLd7dRH", &trace);
}

#[test]
fn the_probe_workload_continues_after_a_restart() {
    let trace = run("latency=constant&workload=probe&asks=5&\
        do=2.2s.crash.M~2.3s.restart.M~9s.speed.P1.100");
    assert_eq!(count(&trace, "asks"), 5);
    assert_earlier(
        "f79-1F0502_MfzaR6YX9F7LhnHVipAPPzdxy4NAU9eY8y8Wr5BZ9lVFHG1SbaVrer-k5L6As",
        &trace,
    );
}

#[test]
fn the_manager_reports_a_query_that_she_gives_up() {
    assert_eq!(count(&run("skip=all&do=0.crash.E~1s.ask.M"), "gives-up"), 1);
}

#[test]
fn a_wrong_digest_of_this_version_is_a_mismatch() {
    let is_mismatch =
        |shared: &str, trace| matches!(compare(shared, trace), DigestMatch::DiffersBetween(..));
    // The first plan was corrected, and the second is a bind join that never changed.
    let traces = ["execution=sequential", "join=bind&rows=1000"].map(|query| (query, run(query)));
    for (query, trace) in &traces {
        for edit in ["tick=3s", "do=5s.crash.E"] {
            assert!(is_mismatch(&digest(&run(&format!("{query}&{edit}"))), trace), "{edit}");
        }
        let own = digest(trace);
        for at in own.len() - 64..own.len() {
            let mut altered = own.clone();
            altered.replace_range(at..=at, if &own[at..=at] == "A" { "B" } else { "A" });
            assert!(is_mismatch(&altered, trace), "{query}: {altered}");
        }
    }
    // These runs differ at the corrected step itself, so only the link's prefix tells.
    let (corrected, edited) = (&traces[0].1, run("execution=sequential&seed=2"));
    assert_eq!(compare(&for_link(corrected), corrected), DigestMatch::Same);
    assert!(is_mismatch(&for_link(corrected), &edited));
    assert_eq!(for_link(&run("")), digest(&run("")));
}
