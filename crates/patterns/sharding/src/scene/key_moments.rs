//! The order in which the scene shows the causes of each chapter's key moment.

use lesson::telling::KeyMoment;

pub(crate) const KEY_MOMENTS: &[KeyMoment] = &[
    // The cart is on Node A; Node D has none; Ana's basket empties.
    KeyMoment::new("cart-is-empty", &["node-A", "node-D", "shopper, ana"]),
    // Node D's points land on the ring; they take three arcs; three carts change owner. Then the
    // maps leave.
    KeyMoment::new(
        "three-arcs",
        &["node-D, inset/point-*", "inset/arc-*", "inset/cart-*, inset/tag-*"],
    ),
];
