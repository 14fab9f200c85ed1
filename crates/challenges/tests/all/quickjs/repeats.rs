//! The repeated message behind a failure, at which a replay rests.

use super::rules::play;
use crate::{failure_of, solution};
use challenges::Challenge::{self, *};
use challenges::{RepeatedHandling, first_failure, lesson, repeat_causing};
use lesson::run::Trace;

fn repeat_in(trace: &Trace, source: &str) -> Option<RepeatedHandling> {
    repeat_causing(trace, &first_failure(trace).expect("the run fails"), source)
}

/// Returns the marked line of a wrong solution, in the run that its test finds.
fn marked_line(challenge: Challenge, name: &str) -> Option<String> {
    let source = solution(challenge, name);
    let link = failure_of(challenge, &source).link;
    let repeat = repeat_in(&lesson().run(&link), &source)?;
    source.lines().nth(repeat.warning.line as usize - 1).map(|line| line.trim().to_string())
}

#[test]
#[ignore = "needs the JavaScript engine; run `cargo xtask test`"]
fn the_line_that_applies_a_message_again_is_marked() {
    for (challenge, name, line) in [
        (ChargeOnce, "starter", "disk.total += msg.amount;"),
        (ShipOnce, "wrong-1", "disk.parcels.push(order.item);"),
    ] {
        assert_eq!(marked_line(challenge, name).as_deref(), Some(line));
    }
}

#[test]
#[ignore = "needs the JavaScript engine; run `cargo xtask test`"]
fn a_retry_after_a_lost_reply_comes_before_the_wrong_total() {
    let source = solution(ChargeOnce, "starter");
    let interventions = "2ms.drop.A-c1.1 5ms.pay.c1.k1.40 400ms.total.c2";
    let trace = play(ChargeOnce, &source, interventions);
    let repeat = repeat_in(&trace, &source).expect("the retry");
    assert_eq!(trace.record(repeat.event).time.0, 215_000);
    assert!(repeat.warning.text.ends_with("disk.total 40 → 80"), "{}", repeat.warning.text);
}

#[test]
#[ignore = "needs the JavaScript engine; run `cargo xtask test`"]
fn a_payment_with_a_known_key_is_a_repeat_although_its_id_is_new() {
    let source = solution(ChargeOnce, "starter");
    let trace = play(ChargeOnce, &source, "5ms.pay.c1.k1.40 50ms.pay.c1.k1.40");
    assert_eq!(repeat_in(&trace, &source).map(|it| trace.record(it.event).time.0), Some(60_000));
}

#[test]
#[ignore = "needs the JavaScript engine; run `cargo xtask test`"]
fn a_failure_with_another_cause_has_no_repeat() {
    // It ignores the retry, but charges each payment double.
    let source = "disk = { total: 0, seen: {} };
        on('pay', (msg) => {
          if (!disk.seen[msg.key]) disk.total += 2 * msg.amount;
          disk.seen[msg.key] = true;
          reply(msg, { receipt: msg.key });
        });
        on('total', (msg) => reply(msg, { total: disk.total }));";
    let interventions = "2ms.drop.A-c1.1 5ms.pay.c1.k1.40 300ms.pay.c1.k2.40 400ms.total.c2";
    assert_eq!(repeat_in(&play(ChargeOnce, source, interventions), source), None);
    assert_eq!(marked_line(OrderNumbers, "starter"), None);
}
