//! The titles and explanations of the guarantees, and their names in exports.
//! The titles of the model checks are here too.

use crate::guarantees::{ONCE, ONE_PARCEL, PAID, SHIPPED};
use crate::lesson::phrase::phrase_by_id;
use crate::lesson::{Phrase, phrase};

pub(crate) const GUARANTEES: &[Phrase] = &[
    phrase(
        ONCE,
        "No purchase is charged twice",
        "However often a request arrives, the card is charged at most once for it.",
    ),
    phrase(
        PAID,
        "Every purchase is charged, and the customer is told",
        "Checked at the end of the run: the phone shows “Paid” for every purchase.",
    ),
    phrase(
        SHIPPED,
        "Every charge gets a parcel",
        "Checked at the end of the run: the warehouse has heard of every charge.",
    ),
    phrase(
        ONE_PARCEL,
        "No charge gets two parcels",
        "However often OrderPaid arrives, the warehouse ships at most once for it.",
    ),
];

/// The names of the guarantees in exports, which stay the same if their wording changes.
pub(crate) const EXPORTED: &[(&str, &str)] = &[
    (ONCE, "No purchase is charged twice"),
    (PAID, "Every purchase is charged, and the customer is told"),
    (SHIPPED, "Every charge gets a parcel"),
    (ONE_PARCEL, "No charge gets two parcels"),
];

pub(crate) const CHECKS: &[Phrase] = &[
    phrase("once", "One charge despite any losses, any duplicates and a crash", ""),
    phrase("one-parcel", "One parcel despite any losses, any duplicates and a crash", ""),
    phrase(
        "shipped",
        "Every charge ships or is still being resent, despite a loss and a crash",
        "",
    ),
    phrase("no-keys", "Without keys, a retry charges twice", ""),
    phrase("duplicate", "Without keys, even a single attempt can charge twice", ""),
    phrase("expiry", "If keys expire, a late enough request charges twice", ""),
];

/// Returns the title of the check with this id.
pub(crate) const fn check(id: &str) -> &'static str {
    phrase_by_id(id, CHECKS).title
}
