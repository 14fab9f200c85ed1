//! Labels of the metrics of a run.

/// The metrics of a run, as pairs of the name in exports and the label on the page.
pub(crate) const METRICS: &[(&str, &str)] = &[
    ("converge_ms", "From the last like to equal versions, ms"),
    ("likes_given", "Likes acknowledged, every click"),
    ("likes_due", "Likes that should be shown"),
    ("likes_least", "Likes shown, least"),
    ("likes_most", "Likes shown, most"),
    ("likes_lost", "Likes missing where fewest are shown"),
    ("likes_twice", "Likes too many where most are shown"),
    ("clock_bytes", "Bytes of vectors in a message, mean"),
    ("comments_waited", "Comments held back"),
    ("comments_early", "Replies shown too early"),
];
