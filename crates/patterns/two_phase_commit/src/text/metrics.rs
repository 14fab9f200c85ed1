//! The labels of the metrics, and descriptions of the formulas that predict them.

/// The metrics of a run, as pairs of the name in exports and the label on the page.
pub(crate) const METRICS: &[(&str, &str)] = &[
    ("committed", "Transfers committed"),
    ("aborted", "Transfers aborted"),
    ("messages", "Messages per transaction"),
    ("forced_writes", "Forced writes per transaction"),
    ("commit_ms", "Until the coordinator announces COMMIT, ms"),
    ("everywhere_ms", "From the order to commit everywhere, ms"),
    ("in_doubt_ms", "Time in doubt, all nodes, ms"),
    ("longest_doubt_ms", "Longest time in doubt, ms"),
    ("queued_ms", "Time waiting for locks, ms"),
    ("longest_queued_ms", "Longest wait for a lock, ms"),
    ("undecided", "Prepared and undecided at the end"),
    ("money", "All money, $"),
    ("audit", "Found by the last audit, $"),
    ("lowest", "Lowest balance, $"),
    ("in_no_account", "Money in no account at the end, $"),
];

pub(crate) const COUNT_FORMULA: &str = "counted in the protocol: rounds × participants";
pub(crate) const PARALLEL_FORMULA: &str =
    "the slowest of all round trips, and the forced writes in a row";
pub(crate) const SEQUENTIAL_FORMULA: &str =
    "a round trip and a forced write for each step, all in a row";
