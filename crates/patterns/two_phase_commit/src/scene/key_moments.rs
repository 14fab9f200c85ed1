//! The order in which the scene shows the causes of a move, and of each chapter's key moment.

use lesson::telling::{AnimationOrder, KeyMoment};

/// The banknotes move before the balance changes, and the lock opens after it. The total and the
/// statuses change with the balance.
pub(crate) const CHANGE_ORDER: AnimationOrder = AnimationOrder {
    cause_keys: "bank-*/note-*",
    simultaneous_keys: "total, coordinator, notice, no-credit",
    effect_keys: "bank-*/lock",
};

pub(crate) const KEY_MOMENTS: &[KeyMoment] = &[
    // A is debited; the coordinator crashes; B gets nothing; the total drops.
    KeyMoment::new("disappears", &["bank-1", "coordinator", "bank-2, no-credit", "total"]),
    // The records turn solid; the notice names the commit point. Then COMMIT leaves.
    KeyMoment::new(
        "point-of-commit",
        &["coordinator/log-*, coordinator/disk, coordinator/*on disk", "notice"],
    )
    .in_any_run()
    .filmed_until("commit"),
    // The coordinator is back; its record lights up. Then COMMIT leaves again.
    KeyMoment::new(
        "reads-commit",
        &["coordinator/disk, coordinator/*on disk", "coordinator/log-*, coordinator/read"],
    ),
    // The coordinator is down; both accounts are locked and in doubt; the notice names the
    // blocking.
    KeyMoment::new("blocking", &["coordinator", "bank-*/lock, bank-*/state", "notice"]),
];
