//! The order in which the scene shows the causes of each chapter's key moment.

use lesson::telling::{AnimationOrder, KeyMoment};

/// A node changes together with the table of logs, which counts its votes and repeats its state.
pub(crate) const CHANGE_ORDER: AnimationOrder =
    AnimationOrder { effect_keys: "node-*", ..AnimationOrder::DEFAULT };

pub(crate) const KEY_MOMENTS: &[KeyMoment] = &[
    // Node A gets the alert; the machine shuts down; Node B still says running.
    KeyMoment::new("one-hears", &["node-A, logs/row-A", "machine", "node-B, logs/row-B"]),
    // 3 of 5 have the alert; the commit line moves; the leader applies it, and the machine shuts
    // down.
    KeyMoment::new(
        "majority-commits",
        &["logs/copies-*, stored-*", "logs/column, logs/commit-line", "logs/row-C, machine"],
    ),
    // The new leader's log; Node C follows in term 2; the leader's entries replace the uncommitted
    // one.
    KeyMoment::new("heals", &["node-D, logs/row-D", "node-C", "logs"]),
];
