//! The order in which the scene shows the causes of a move, and of each chapter's key moment.

use lesson::telling::{AnimationOrder, KeyMoment};

/// The card and the tally change together with the charge or the parcel that they count.
pub(crate) const CHANGE_ORDER: AnimationOrder =
    AnimationOrder { simultaneous_keys: "card, inset", ..AnimationOrder::DEFAULT };

pub(crate) const KEY_MOMENTS: &[KeyMoment] = &[
    // The retry's key; the same key in the database; the card, unchanged. Then the stored reply
    // leaves.
    KeyMoment::new("same-answer", &["lane-1*", "service/Keys*", "card"]),
    // The charge and the key are saved; the crash erases OrderPaid; the warehouse has nothing.
    KeyMoment::new(
        "crash-between",
        &["service/Keys*, service/charge-*, service/no-charge, card", "service", "warehouse"],
    ),
];
