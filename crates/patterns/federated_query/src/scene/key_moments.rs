//! The order in which the scene shows the causes of each chapter's key moment.

use lesson::telling::KeyMoment;

pub(crate) const KEY_MOMENTS: &[KeyMoment] = &[
    // The copy's old price; the real price at Feed B; the loss on the sale.
    KeyMoment::new("costly-sale", &["engine, stale", "primary-2", "inset, manager, bubble"]),
    // The joined rows appear; then the total reaches the manager's screen.
    KeyMoment::new("join-and-sum", &["engine", "screen, manager, bubble"]),
    // The data's age exceeds the bound; the replica rejects. Then the sub-query goes to the
    // primary.
    KeyMoment::new("too-old", &["inset", "replica-2-1, outcome-*"]),
];
