//! The order in which the scene shows the causes of each chapter's key moment.

use lesson::telling::KeyMoment;

pub(crate) const KEY_MOMENTS: &[KeyMoment] = &[
    // $95 at Node A and in the store; $100 at Node B; Trader 2 overpays.
    KeyMoment::new(
        "second-trader",
        &["node-A, store", "node-B", "trader-2, bubble-2, harm-2, bill"],
    ),
    // The holder is down; token 34 is granted, which the timeline shows too. Then the key leaves.
    KeyMoment::new("next-holder", &["node-A", "inset, coordinator"]),
    // Token 33 meets the gate's 34; the write is rejected; the store keeps $96.
    KeyMoment::new("late-write-arrives", &["gate", "barrier, decision", "store"]),
];
