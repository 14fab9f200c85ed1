//! Text for the metrics: the label of each metric, and the descriptions of the formulas that
//! predict the metrics' values.

/// The labels of a run's metrics, by their names in exports.
pub(crate) const METRICS: &[(&str, &str)] = &[
    ("commit_ms", "From log to commit, ms"),
    ("answer_ms", "From request to answer, ms"),
    ("election_ms", "Without a leader, each time, ms"),
    ("split_share", "First election without a winner"),
    ("split_votes", "Candidates that gave up"),
    ("leaders", "Elections won"),
    ("unavailable_ms", "Without a leader, in all, ms"),
    ("committed", "Entries committed"),
    ("answered", "Requests answered"),
    ("messages", "Messages"),
    ("forced_writes", "Forced writes"),
    ("events", "Events published"),
];

pub(crate) const COMMIT_TIME: &str = "a majority's round trip and a forced write";
pub(crate) const SPLIT_SHARE: &str = "\
Ongaro 2014, chapter 9: c of s nodes stand within l of each other, where l is the forced write and \
the delay as a part of the range";
pub(crate) const ELECTION_TIME: &str = "\
the first timeout, a round trip and two forced writes; again if nobody wins";
