//! Sweeps for leader-follower replication: stale reloads, save latency and lost writes must match
//! their closed forms.

use testing::sweeps::{falls, measured, rises};

#[test]
fn stale_reloads_grow_with_the_lag() {
    let reloads = measured(crate::tests::lesson(), "stale");
    assert_eq!(reloads.assert_matches_theory("stale", 0.0), 15);
    assert!(rises(&reloads.means("asynchronous", "stale")));
    assert_eq!(reloads.means("synchronous", "stale"), [0.0; 5]);
}

#[test]
fn more_followers_speed_up_semi_synchronous_saves_and_slow_down_synchronous_ones() {
    let saves = measured(crate::tests::lesson(), "latency");
    assert_eq!(saves.assert_matches_theory("save_latency_ms", 0.0), 12);
    assert!(falls(&saves.means("semi-synchronous", "save_latency_ms")));
    assert!(rises(&saves.means("synchronous", "save_latency_ms")));
}

#[test]
fn a_failover_loses_the_write_rate_times_the_lag() {
    let failovers = measured(crate::tests::lesson(), "lost");
    assert_eq!(failovers.assert_matches_theory("lost_writes", 0.0), 12);
    assert_eq!(failovers.means("semi-synchronous", "lost_writes"), [0.0; 4]);
}
