//! A verdict: the outcome of a guarantee (property) in one run, such as held or broken.
//! `recorder/properties.rs` decides it, and `crates/session/src/inspection/verdict.rs` words it.

/// The status of a property at the end of a run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum PropertyStatus {
    /// It held: at every event for an "always" property, and at the end for a "finally" property.
    Held,
    /// It was first violated at this event, for this reason.
    Broken(u32, String),
    /// A "sometimes" property was first true at this event.
    Reached(u32),
    /// A "sometimes" property was never true.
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
    /// When the property must hold: "always" (after every event), "sometimes" (at least once) or
    /// "finally" (at the end of the run).
    pub when: &'static str,
    /// `Ok` if the pattern promises the property for this run. Otherwise, the reason why it does
    /// not, such as a setting.
    pub promised: Result<(), String>,
    /// The property's status.
    pub standing: PropertyStatus,
}
