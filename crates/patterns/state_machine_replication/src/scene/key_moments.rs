//! The order in which the scene shows the causes of each chapter's key moment.

use lesson::telling::KeyMoment;

pub(crate) const KEY_MOMENTS: &[KeyMoment] = &[
    // Node A gets the alert; the machine shuts down; Node B still says running.
    KeyMoment::new("one-hears", &["node-A, logs/row-A", "machine", "node-B, logs/row-B"]),
    // 3 of 5 have the alert; the commit line moves; the leader applies it, and the machine shuts
    // down.
    KeyMoment::new(
        "majority-commits",
        &["logs/copies-*, stored-*", "logs/column, logs/commit-line", "logs/row-C, machine"],
    ),
    // The new leader's log; Node C follows in term 2; the uncommitted entry is marked as
    // overwritten.
    KeyMoment::new("heals", &["node-D, logs/row-D", "node-C", "logs"]),
];
