//! The labels of the metrics, and the formulas that are shown beside predicted values.

/// The metrics of a run: export name and label.
pub(crate) const METRICS: &[(&str, &str)] = &[
    ("latency_ms", "Time of a result, ms"),
    ("latency_p99_ms", "99 of 100 results within, ms"),
    ("bytes", "Bytes of rows per result"),
    ("age_ms", "Age of the oldest part, ms"),
    ("per_second", "Results per second"),
    ("answered", "Results"),
    ("partial", "Partial results"),
    ("stale", "Results that say they are stale"),
    ("one_moment", "Results that rightly claim one moment"),
    ("sub_queries", "Sub-queries sent"),
    ("replies", "Replies with rows"),
    ("hedged", "Sub-queries sent twice because slow"),
    ("failed_over", "Sub-queries sent to the next replica"),
    ("remembered", "Sub-queries found in the cache"),
    ("copied_bytes", "Bytes of the central copy"),
    ("lost_dollars", "Lost on confirmed sales, $"),
];

pub(crate) const LONGEST: &str = "longest service time + 4 delays";
pub(crate) const SUM: &str = "all service times + 2 delays per query and sub-query";
