//! The order in which the scene shows the causes of each chapter's key moment.

use lesson::telling::{AnimationOrder, KeyMoment};

/// A warehouse changes together with the inset, which repeats its stock.
pub(crate) const CHANGE_ORDER: AnimationOrder =
    AnimationOrder { effect_keys: "warehouse-*", ..AnimationOrder::DEFAULT };

pub(crate) const KEY_MOMENTS: &[KeyMoment] = &[
    // B shipped 40; every record says 130; only 90 items exist.
    KeyMoment::new("last-write", &["truck-B-*, inset/change-2", "warehouse-*", "inset"]),
    // The two branches; they join, with the sum; Warehouse B shows 90.
    KeyMoment::new(
        "join",
        &["inset/version-*, inset/edge-*, inset/change-*", "inset", "warehouse-B"],
    ),
    // Both sales are counted; the stock is −1, so one customer gets nothing.
    KeyMoment::new("too-late", &["inset", "warehouse-B, truck-B-*, person-B, says-B"]),
];
