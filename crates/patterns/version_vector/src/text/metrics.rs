//! The labels of a run's metrics, and the explanations of the sizes that theory predicts.

/// The metrics of a run, each as its name in exports and its label on the page.
pub(crate) const METRICS: &[(&str, &str)] = &[
    ("converge_ms", "From the last write to equal records, ms"),
    ("movements", "Movements confirmed"),
    ("stock_due", "Right stock, by movements and counts"),
    ("stock_least", "Stock shown, least"),
    ("stock_most", "Stock shown, most"),
    ("stock_off", "Largest error of a stock shown, items"),
    ("writes_lost", "Writes lost unread"),
    ("conflicts", "Conflicts found by a sync"),
    ("false_conflicts", "Pairs of versions in a false conflict"),
    ("versions_most", "Versions in one record, most"),
    ("vector_bytes", "Bytes of vectors in a record at the end, mean"),
    ("sync_vector_bytes", "Bytes of vectors in a record sent, mean"),
    ("sync_messages", "Messages of syncs"),
    ("sync_bytes", "Bytes of syncs"),
];

pub(crate) const TIMESTAMP_SIZE_SOURCE: &str = "one time and one writer";
pub(crate) const VECTOR_SIZE_SOURCE: &str = "an entry of 12 bytes for each warehouse";
