//! The sentences that report how a run went, for its guarantees and its metrics.

use crate::lesson::statement::Unit::{Count, Millis};
use crate::lesson::statement::{Quantity, Statement, Statements, quantity, statement};

pub(super) const STATEMENTS: Statements = Statements::new(GUARANTEES, METRICS);

/// The sentences with which summaries and exercises report a guarantee.
const GUARANTEES: &[Statement] = &[
    statement("once", "a purchase was charged twice", "no purchase has been charged twice"),
    statement("shipped", "a charge never got its parcel", "every charge got its parcel"),
    statement("one_parcel", "a charge got two parcels", "no charge has had two parcels"),
    statement("paid", "a customer was left without an answer", "every customer saw “Paid”"),
];

/// The sentences with which exercises report a metric.
const METRICS: &[Quantity] = &[
    quantity("paid", Count("purchase", "purchases"), "the phones show “Paid” for {}")
        .if_zero("no customer has seen a confirmation yet"),
    quantity("requests", Count("request", "requests"), "the phones sent {}"),
    quantity("charges", Count("charge", "charges"), "the service made {}")
        .if_zero("no card has been charged yet"),
    quantity("parcels", Count("parcel", "parcels"), "the warehouse shipped {}")
        .if_zero("no parcel has been shipped yet"),
    quantity("retry_window_ms", Millis, "a phone may keep retrying for {}"),
];
