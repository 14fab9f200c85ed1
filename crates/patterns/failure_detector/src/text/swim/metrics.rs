//! The labels of SWIM's metrics, and the formulas shown beside their theoretical values.

/// The metrics of a run: the name of each in exports, and its label.
pub(crate) const METRICS: &[(&str, &str)] = &[
    ("first_probe", "From crash to first ping, periods"),
    ("suspected", "From crash to first suspicion, periods"),
    ("declared", "From crash to first declared dead, periods"),
    ("known", "From crash until all members know, periods"),
    ("messages", "Messages per member and period"),
    ("unanswered", "Failed probes of members without faults, %"),
    ("false_deaths", "Live members declared dead"),
    ("suspicions", "Suspicions"),
    ("refutations", "Refutations"),
    ("longest_wait", "Longest wait for a ping, periods"),
];

/// The expected number of periods from a crash to the first ping, if n members pick their targets
/// at random.
pub(crate) const RANDOM_FORMULA: &str = "1 / (1 − (1 − 1/(n − 1))^(n − 1)), about e/(e − 1)";
pub(crate) const ROUND_ROBIN_FORMULA: &str = "random orders, drawn independently; about e/(e − 1)";
/// The probability that a direct ping and all k indirect probes fail because messages are lost.
pub(crate) const LOSS_FORMULA: &str = "(1 − d²)(1 − d⁴)^k, d = 1 − loss";
