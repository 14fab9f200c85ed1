//! The outcome of a guarantee in a run.

/// The status of a property at the end of a run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Standing {
    /// It held at every event.
    Held,
    /// It was first violated at this event, for this reason.
    Broken(u32, String),
    /// It was first reached at this event.
    Reached(u32),
    /// It was never reached.
    NeverReached,
    /// It could not be evaluated, for this reason.
    Unjudged(String),
}

/// A property and its verdict.
#[derive(Clone, Debug)]
pub struct Verdict {
    /// The name of the property.
    pub name: &'static str,
    /// The stable id, or `None` if the pattern has no ids.
    pub id: Option<&'static str>,
    /// The name used in exports.
    pub exported: &'static str,
    /// The property as a sentence.
    pub title: &'static str,
    /// A longer description.
    pub about: &'static str,
    /// "always", "sometimes" or "finally".
    pub when: &'static str,
    /// Whether the settings guarantee the property. The error says why not.
    pub promised: Result<(), String>,
    /// The property's status.
    pub standing: Standing,
}
