//! The labels of the metrics, and the names of the formulas that predict the metrics.

/// The metrics of a run, each as (name in exports, label on the page).
pub(crate) const METRICS: &[(&str, &str)] = &[
    ("unavailable_ms", "No holder after a crash, ms"),
    ("renewals_per_min", "Renewals per minute"),
    ("margin_ms", "Safety margin, ms"),
    ("messages", "Messages"),
    ("accepted", "Writes accepted"),
    ("rejected", "Writes rejected"),
    ("trades", "Trades"),
    ("stale_trades", "Trades at an outdated price"),
    ("stale_dollars", "Outdated trades were off by, $"),
    ("price", "Price in the store, $"),
    ("out_of_order", "Prices stored out of order"),
];

pub(crate) const GAP_EXPECTED: &str = "lease − renew / 2 + 4 delays";
pub(crate) const RATE_EXPECTED: &str = "one every renew";
