//! Tests that subscriptions and published events survive a crash and a late message. The digests
//! are those of runs in which they did not.

use super::run;
use lesson::run::Trace;
use lesson::run::digest::{DigestMatch, compare};
use lesson::run::trace::VerdictStatus;

fn resubscribed(faults: &str) -> Trace {
    let commands = "400ms.unsubscribe.OP~500ms.subscribe.OP~1s.alert.S1";
    run(&format!("nodes=3&latency=constant&skip=all&do={commands}~{faults}"))
}

/// Returns the number of messages that the operators sent, and the number of events they consumed.
fn sent_and_consumed(trace: &Trace) -> (usize, usize) {
    let operators = trace.node_by_code("OP");
    let sent = trace.messages.iter().filter(|message| Some(message.name.from) == operators);
    let own = trace.records.iter().filter(|record| record.node == operators);
    (
        sent.count(),
        own.flat_map(|record| &record.notes).filter(|it| it.fact_id == "takes-event").count(),
    )
}

#[test]
fn an_unacknowledged_subscription_is_repeated_after_a_restart() {
    let trace = resubscribed("0.drop.OP-ES.2~510ms.crash.OP~520ms.restart.OP");
    assert_eq!(sent_and_consumed(&trace), (4, 1));
    let old = "f152-T8CaKR_aRp4niE2y_hUEGmLzBqoZYK8BLU4FrTF4lMvXQ3mPbto61bP-akizkKUX8vcL";
    assert_eq!(compare(old, &trace), DigestMatch::FromEarlierRelease(152));
}

#[test]
fn an_acknowledged_subscription_is_not_repeated() {
    assert_eq!(sent_and_consumed(&resubscribed("610ms.crash.OP~620ms.restart.OP")), (3, 1));
}

#[test]
fn a_late_unsubscribe_does_not_cancel_a_newer_subscription() {
    let trace = resubscribed("0.delay.OP-ES.1.300ms");
    assert_eq!(sent_and_consumed(&trace), (4, 1));
    let old = "f151-P_eTls1rol-k2_ptvrM-V7-zwQfh3JG3G71ym_M-H9VtujDLoq_dJ9DNNJgYNaqmyXmd";
    assert_eq!(compare(old, &trace), DigestMatch::FromEarlierRelease(151));
}

#[test]
fn a_subscription_is_renewed_if_the_acknowledgments_are_reordered_too() {
    let trace = resubscribed("0.delay.OP-ES.1.110ms~0.delay.ES-OP.1.50ms");
    assert_eq!(sent_and_consumed(&trace), (4, 1));
    let old = "f152-7wwSUuIgpKb8FQnMU5UVe79OV22NYBwC4UbgjejtA6KfIZLkJlKExq1ZQTYoMVMQLR8G";
    assert_eq!(compare(old, &trace), DigestMatch::FromEarlierRelease(152));
}

#[test]
fn events_stay_published_if_the_stream_crashes_while_sending_the_first() {
    let commands = "384ms.alert.S1~384ms.reading.S2.energy.85";
    let trace = run(&format!("skip=all&do={commands}~449.519ms.crash.ES.1~523ms.restart.ES"));
    assert_eq!(sent_and_consumed(&trace).1, 2);
    for verdict in &trace.verdicts {
        assert!(!matches!(verdict.status, VerdictStatus::Broken(..)), "{}", verdict.name);
    }
    let old = "f205-K_p46tNLj38ye9HqdAts8cbiZzxpOHgj3ev2nSQERU5GKYaHdc3vplRvvfggJPEZAOmz";
    assert_eq!(compare(old, &trace), DigestMatch::Same);
}
