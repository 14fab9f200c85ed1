//! Tests that a node stops sending writes under a lease once the node has released the lease or
//! knows that the lease has expired.

use super::{Observed, observe};
use crate::Lease;
use crate::checks::guarantees::ORDER;
use crate::engine::message::{Loss, Message, Note, Tenure};
use crate::engine::roles::B;
use sim::NodeId;
use testing::{assert_holds, assert_no_violations, metric, moments};

/// Asserts that no node sends a write with a token that it has stopped using.
#[track_caller]
fn assert_no_write_after_loss(query: &str) {
    let mut lost_tokens: Vec<(NodeId, u32)> = Vec::new();
    moments::<Lease>(query, |now| {
        let lost = now.notes().filter_map(|(who, note)| match note {
            Note::Lost { token, .. } => Some((who, *token)),
            _ => None,
        });
        lost_tokens.extend(lost);
        for id in &now.step.sent_envelopes {
            let sent = &now.envelopes[*id as usize];
            if let Message::Write { token, .. } = sent.message {
                assert!(
                    !lost_tokens.contains(&(sent.name.from, token)),
                    "{query}: {}",
                    sent.message
                );
            }
        }
    });
}

/// Whether a node has sent this price to the store.
fn wrote(observed: &Observed, price: i64) -> bool {
    observed.has(|note| matches!(note, Note::Writing { price: it, .. } if *it == price))
}

#[test]
fn a_prepared_write_finishes_before_the_release() {
    let query = "work=1s&fencing=off&latency=constant&skip=all&\
                 do=1s.update.A.95~1.1s.release.A~3s.read.T1.B";
    let observed = observe(query);
    assert_eq!(first!(observed, "A", Note::Finishes), 1_100_000);
    assert_eq!(first!(observed, "S", Note::Accepted { price: 95, token: 33, .. }), 2_020_000);
    assert_eq!(first!(observed, "A", Note::Lost { why: Loss::Released, .. }), 2_040_000);
    assert_eq!(first!(observed, "B", Note::Holds { token: 34, .. }), 2_120_000);
    first!(observed, "T1", Note::Traded { at: B, price: 95, .. });
    assert_eq!(metric(&observed, "stale_trades"), Some(0.0));
    assert_no_write_after_loss(query);
    let part = observed.parts.iter().find(|part| part.name == "give-back");
    assert!(part.is_some_and(|part| part.trigger_event.is_some()));
}

/// Asks the holder to release its lease while one or two of its writes are being prepared, in
/// flight, delayed or resent. Covers every kind of coordinator.
#[test]
fn no_write_of_the_old_holder_follows_a_release() {
    let mut finished = 0;
    for seed in 0..120_u64 {
        let work = [0, 20, 300, 900][(seed % 4) as usize];
        let coordinator = ["single", "durable", "replicated"][(seed % 3) as usize];
        let fate = ["0.delay.A-S.2.7s", "0.drop.A-S.2", "0.drop.S-A.2", "0.dup.A-S.2"];
        let query = format!(
            "work={work}ms&fencing=off&coordinator={coordinator}&skip=all&seed={seed}&\
             do=1s.update.A.95~1.01s.update.A.94~{}ms.release.A~{}~6s.update.B.96~9s.read.T1.B",
            1_000 + 37 * (seed % 29),
            fate[(seed / 4 % 4) as usize]
        );
        let observed = observe(&query);
        assert_no_write_after_loss(&query);
        assert_holds(&observed, ORDER);
        assert_eq!(metric(&observed, "stale_trades"), Some(0.0), "{query}");
        assert!(
            !times!(observed, "A", Note::Lost { why: Loss::Released, .. }).is_empty(),
            "{query}"
        );
        finished += u32::from(observed.has(|note| *note == Note::Finishes));
    }
    assert!(finished > 60, "{finished}");
}

/// A late reply to a renewal must not make the node a holder again.
#[test]
fn a_renewal_under_way_does_not_outlive_the_release() {
    for coordinator in ["single", "durable", "replicated"] {
        for ms in (1_980..2_120).step_by(5) {
            let observed = observe(&format!(
                "coordinator={coordinator}&latency=constant&skip=all&do={ms}ms.release.A"
            ));
            let released_at = first!(observed, "A", Note::Lost { why: Loss::Released, .. });
            assert_eq!(released_at, ms * 1_000, "nothing was open");
            let held = times!(observed, "A", Note::Holds { .. });
            let again = held.into_iter().find(|time| *time > released_at);
            assert!(again.is_none_or(|time| time >= released_at + 5_000_000), "{coordinator} {ms}");
            first!(observed, "B", Note::Holds { tenure: Tenure::New, .. });
            assert_no_violations(&observed);
        }
    }
}

/// Node A is asked to release its lease, but cannot finish its pending write because the store is
/// down. It lets the lease expire instead, and the next holder waits for the expiry.
#[test]
fn a_node_that_cannot_finish_lets_the_lease_expire() {
    let observed =
        observe("latency=constant&skip=all&do=500ms.crash.S~1s.update.A.95~1.2s.release.A");
    assert_eq!(first!(observed, "A", Note::Lost { token: 33, .. }), 3_300_000);
    assert_eq!(times!(observed, "A", Note::Renewing { .. }), [0_u64; 0]);
    assert!(first!(observed, "B", Note::Holds { token: 34, .. }) > 5_000_000);
    assert_no_violations(&observed);
}

/// While the node prepares a write, its lease expires, is not renewed, or is lost in a crash.
#[test]
fn a_write_prepared_under_a_lost_lease_is_not_sent() {
    for (script, expects_drop) in [
        ("1s.cut.A-L~3s.update.A.95", true),
        ("1.1s.crash.L~1.2s.restart.L~1.9s.update.A.95", true),
        ("1s.update.A.95~1.1s.crash.A~1.2s.restart.A", false),
    ] {
        let query = format!(
            "work=1s&fencing=off&latency=constant&skip=all&do={script}~8s.update.B.96~15s.read.T1.B"
        );
        let observed = observe(&query);
        assert_no_write_after_loss(&query);
        assert_holds(&observed, ORDER);
        let dropped = times!(observed, "A", Note::Dropped { price: 95, .. });
        assert_eq!(!dropped.is_empty(), expects_drop, "{query}");
        assert!(!wrote(&observed, 95), "{query}");
    }
}
