//! Tests the result of each experiment, and of the change that its text suggests.

use crate::Isolation;
use claims::Claim;

fn experiment(id: &str) -> Claim {
    Claim::experiment::<Isolation>(id)
}

#[test]
fn read_skew_turns_customers_away() {
    let skew = experiment("read-skew");
    skew.times("sold-out", &[520]).metrics(&[("read_sum", 6), ("turned_away", 2)]);
    skew.with("level=snapshot").metrics(&[("read_sum", 4), ("dogs", 2)]).breaks(&[]);
}

#[test]
fn only_serializable_notices_a_phantom() {
    let phantom = experiment("phantom");
    phantom.times("saw", &[120, 520]).metrics(&[("waits", 1), ("overbooked", 2)]);
    phantom.with("level=serializable").metrics(&[("aborts", 1), ("overbooked", 0)]).breaks(&[]);
}

#[test]
fn atomic_updates_need_a_retry_only_with_snapshots() {
    let adds = experiment("atomic-update");
    adds.times("writes", &[110, 310]).metrics(&[("adults", 5), ("aborts", 0)]).breaks(&[]);
    adds.with("level=snapshot").metrics(&[("adults", 5), ("aborts", 1)]);
    adds.with("level=snapshot&retry=off").metrics(&[("adults", 4), ("aborts", 1)]);
}

#[test]
fn the_transaction_that_would_close_a_deadlock_is_aborted() {
    let deadlock = experiment("deadlock");
    deadlock.metrics(&[("deadlocks", 1), ("first_abort_ms", 410), ("commits", 2)]);
    deadlock.with("off=deadlock").shows(&["Deadlock"]).breaks(&["ends"]);
}

#[test]
fn the_lock_of_a_crashed_clerk_lasts_until_the_idle_timeout() {
    experiment("crashed-holder").metrics(&[("wait_ms", 4_800), ("adults", 5)]).breaks(&[]);
}

#[test]
fn serializable_aborts_a_schedule_that_was_serializable() {
    let chain = experiment("needless-abort");
    chain.times("db-abort", &[510]);
    chain.with("retry=off").shows(&["No cycle yet"]);
    chain.with("level=snapshot").metrics(&[("aborts", 0)]).shows(&["Ana, Ben, Cy"]).breaks(&[]);
}
