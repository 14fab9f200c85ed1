//! Defines the oracle that each pattern supplies for its story. An oracle reads a run's events,
//! messages, cards and metrics, and none of the code that tells the story.

use lesson::run::Trace;

/// A question that a run's story asks.
pub struct Asked<'t> {
    pub trace: &'t Trace,
    /// The id of the part that asks.
    pub part: &'static str,
    /// The event of that part.
    pub event: u32,
    pub question: &'t str,
}

pub struct Oracle {
    /// Whether this option is a true answer. Panics on a question or option that it does not know.
    pub is_true: fn(&Asked, &str) -> bool,
    /// Returns words that the ending must contain for the requests that failed in this run. The
    /// list is empty exactly if none failed.
    pub failures: fn(&Trace) -> Vec<String>,
    /// For a broken guarantee, words that the ending may contain instead of its statement.
    pub harms: &'static [(&'static str, &'static str)],
    /// Returns the events that the story must tell, although it may have told one of their kind.
    pub turns: fn(&Trace) -> Vec<u32>,
}
