//! Tests failures and edge cases: released leases, restarted holders, lost messages, late messages
//! and timeouts. Also tests the pattern's claim 8: a single coordinator is a single point of
//! failure.

use super::{observe, observe_experiment};
use crate::engine::message::{Note, Tenure};
use crate::engine::roles::{A, B};
use lesson::run::digest::{DigestMatch, compare};
use sim::Span;
use testing::{assert_no_violations, metric};

#[test]
fn claim_8_a_single_point_of_failure() {
    let observed = observe_experiment("coordinator-down");
    assert_eq!(first!(observed, "A", Note::Lost { .. }), 3_300_000);
    assert_eq!(first!(observed, "A", Note::NotHolder { price: 95, .. }), 4_000_000);
    assert_eq!(first!(observed, "B", Note::NotHolder { price: 96, .. }), 4_500_000);
    assert_eq!(metric(&observed, "accepted"), Some(0.0));
    assert_eq!(times!(observed, "B", Note::Holds { .. }), [0_u64; 0]);
    assert_no_violations(&observed);
}

#[test]
fn a_released_lease_is_granted_at_once() {
    let observed = observe("latency=constant&skip=all&do=1s.release.A");
    assert_eq!(first!(observed, "L", Note::Freed { by: A }), 1_020_000);
    assert_eq!(first!(observed, "B", Note::Holds { token: 34, .. }), 1_080_000);
    // A node without the lease has nothing to release.
    let other = observe("latency=constant&skip=all&do=1s.release.B");
    assert_eq!(times!(other, "L", Note::Freed { .. }), [0_u64; 0]);
    assert_eq!(first!(other, "B", Note::NothingToRelease), 1_000_000);
    assert_no_violations(&observed);
}

#[test]
fn a_restarted_holder_gets_a_new_token() {
    let observed =
        observe("latency=constant&skip=all&do=1s.update.A.95~1.03s.crash.A~1.5s.restart.A");
    let held = times!(observed, "A", Note::Holds { token: 34, tenure: Tenure::New, .. });
    assert_eq!(held, [1_540_000], "it need not wait for itself");
    assert_no_violations(&observed);
}

#[test]
fn a_resent_write_is_applied_once() {
    let lost = observe("latency=constant&skip=all&do=1s.update.A.95~0.drop.S-A.2~3s.read.T1.A");
    assert_eq!(metric(&lost, "accepted"), Some(1.0));
    first!(lost, "A", Note::Updated { price: 95, .. });
    assert_eq!(metric(&lost, "stale_trades"), Some(0.0));
    // A late duplicate of the holder's first update does not undo its second.
    let old = "do=1s.update.A.95~1.01s.dup.A-S.2~0.hold.A-S.2~2s.update.A.96~3s.deliver.A-S.2";
    let observed = observe(&format!("latency=constant&skip=all&{old}"));
    assert_eq!(metric(&observed, "price"), Some(96.0));
    assert_no_violations(&observed);
}

#[test]
fn a_holder_with_an_open_write_does_not_show_its_copy() {
    // The store has set $95, but its reply to Node A takes almost a second. Meanwhile a trader gets
    // $95 from Node B. Node A's copy still says $100, so Node A must ask the store too.
    let observed = observe(
        "latency=constant&skip=all&do=1s.update.A.95~0.delay.S-A.2.900ms~\
                    1.2s.read.T1.B~1.5s.read.T2.A",
    );
    first!(observed, "T1", Note::Traded { at: B, price: 95, .. });
    first!(observed, "T2", Note::Traded { at: A, price: 95, .. });
    assert_eq!(times!(observed, "A", Note::Shown { .. }), [0_u64; 0]);
    assert_no_violations(&observed);
}

#[test]
fn traders_and_nodes_report_timeouts() {
    let observed = observe("latency=constant&skip=all&do=1s.crash.B~1.5s.read.T1.B");
    assert_eq!(first!(observed, "T1", Note::Unanswered { .. }), 2_500_000);
    assert_eq!(metric(&observed, "trades"), Some(0.0));
    let store = observe("latency=constant&skip=all&do=0.5s.crash.S~1s.update.A.95~1.5s.crash.L");
    first!(store, "A", Note::Unknown { price: 95, .. });
}

#[test]
fn a_paused_holder_finds_out_before_it_acts() {
    // The update is queued during the pause, ahead of the timer that ends the lease. Node A must
    // therefore check its clock before it writes, and not rely on the timer.
    let observed = observe("latency=constant&skip=all&do=1s.pause.A~2.5s.update.A.95~9s.resume.A");
    assert_eq!(first!(observed, "A", Note::NotHolder { price: 95, .. }), 9_000_000);
    assert_eq!(metric(&observed, "accepted"), Some(0.0));
    assert_no_violations(&observed);
}

#[test]
fn the_answer_to_an_old_request_is_too_late() {
    let observed = observe("latency=constant&skip=all&do=0.delay.L-A.1.4s~30ms.cut.A-L");
    assert_eq!(times!(observed, "A", Note::Holds { .. }), [0_u64; 0]);
    assert_no_violations(&observed);
    let slow = observe("latency=constant&skip=all&do=0.delay.L-A.1.3.2s~30ms.cut.A-L");
    let left = Span::ms(80);
    let holds = |note: &Note| *note == Note::Holds { token: 33, tenure: Tenure::New, left };
    assert_eq!(slow.times("A", holds), [3_220_000]);
    assert_eq!(first!(slow, "A", Note::Lost { .. }), 3_300_000);
}

#[test]
fn a_holder_does_not_trust_its_copy_while_a_write_of_its_own_may_still_arrive() {
    // Node A steps down at 3.3 s and stops retrying its write. At 4.22 s a late grant renews the
    // same lease. At 4.52 s the write is accepted after all, with the same token.
    let observed = observe(
        "latency=constant&skip=all&do=0.delay.L-A.2.2.2s~2.1s.cut.A-L~\
                    2.8s.update.A.95~0.delay.A-S.2.1.7s~4.7s.read.T1.A",
    );
    first!(observed, "A", Note::Unknown { price: 95, .. });
    let renewed = first!(observed, "A", Note::Holds { token: 33, tenure: Tenure::Renewed, .. });
    assert_eq!(renewed, 4_220_000);
    assert_eq!(first!(observed, "S", Note::Accepted { price: 95, token: 33, .. }), 4_520_000);
    first!(observed, "T1", Note::Traded { at: A, price: 95, .. });
    assert_no_violations(&observed);
}

#[test]
fn a_late_grant_is_ignored_after_the_higher_token_has_expired() {
    // Node A is paused when its renewal is due, so it neither holds nor renews token 34 at 3.37 s.
    let observed = observe(
        "coordinator=durable&latency=constant&skip=all&do=0.delay.A-L.1.700ms~0.crash.B~\
         600ms.crash.L~610ms.restart.L~0.delay.L-A.1.2.84s~1s.pause.A~3.35s.resume.A",
    );
    assert_eq!(first!(observed, "A", Note::Lost { token: 34, .. }), 3_350_000);
    assert_eq!(times!(observed, "A", Note::Holds { token: 33, .. }), [0_u64; 0]);
    assert_no_violations(&observed);
    let old_digest = "f40-LvBCqUALqFdLjQ3romzlo-dtBkhgUqIVmweE60Ddl8AV";
    assert_eq!(compare(old_digest, &observed), DigestMatch::FromEarlierRelease(40));
}

#[test]
fn a_late_release_does_not_free_a_recovered_lease() {
    // Node A releases token 33 and gets token 34 before its `Release` reaches the coordinator.
    let observed = observe(
        "coordinator=durable&latency=constant&skip=all&do=0.crash.B~0.delay.A-L.2.5.5s~\
         1s.release.A~6.2s.crash.L~6.3s.restart.L~6.6s.restart.B",
    );
    assert!(first!(observed, "A", Note::Holds { token: 34, .. }) < 6_200_000);
    assert_eq!(times!(observed, "B", Note::Holds { .. }), [0_u64; 0]);
    assert_no_violations(&observed);
}

#[test]
fn a_late_grant_does_not_replace_a_higher_token() {
    // The coordinator restarts between two requests that arrive in the wrong order.
    let reordered = "0.crash.B~0.delay.A-L.1.1s~600ms.crash.L~610ms.restart.L";
    let lost: String = (3..=8).map(|number| format!("~700ms.drop.A-L.{number}")).collect();
    // The grant of token 33 arrives while Node A uses token 34, and after that lease has expired.
    for (delay, old_digest, events) in [
        ("1s", "f44-98dLq_wT2mRxzjAdkhJAbe0oB-rKi9hWAIZlkhllX0-HMuTJ", 44),
        ("3s", "f47-aJ6Cq_w5D8fWRN0x_Ut476zdpCKLws8n519R77Ow7LP0XdHd-qC", 47),
    ] {
        let faults = format!("{reordered}~0.delay.L-A.1.{delay}{lost}");
        let observed =
            observe(&format!("coordinator=durable&latency=constant&skip=all&do={faults}"));
        assert!(first!(observed, "L", Note::Granted { token: 33, .. }) < 600_000);
        assert_eq!(first!(observed, "A", Note::Holds { token: 34, .. }), 1_030_000);
        assert_eq!(times!(observed, "A", Note::Holds { token: 33, .. }), [0_u64; 0]);
        assert_no_violations(&observed);
        assert_eq!(compare(old_digest, &observed), DigestMatch::FromEarlierRelease(events));
    }
}
