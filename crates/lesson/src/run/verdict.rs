//! A verdict: the outcome of a guarantee in one run, such as held or broken.
//! `recorder/guarantees.rs` decides it, and `crates/session/src/inspection/verdict.rs` words it.

/// The status of a guarantee at the end of a run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum VerdictStatus {
    /// It held: at every event for an "always" guarantee, and at the end for a "finally" guarantee.
    Held,
    /// It was first violated at this event, for this reason.
    Broken(u32, String),
    /// A "sometimes" guarantee was first true at this event.
    Reached(u32),
    /// A "sometimes" guarantee was never true.
    NeverReached,
    /// It could not be evaluated, for this reason.
    Unjudged(String),
}

/// A guarantee and its verdict.
#[derive(Clone, Debug)]
pub struct Verdict {
    /// The name of the guarantee.
    pub name: &'static str,
    /// The stable id, or `None` if the pattern has no ids.
    pub id: Option<&'static str>,
    /// The name used in exports.
    pub export_name: &'static str,
    /// The guarantee as a sentence.
    pub title: &'static str,
    /// A longer description.
    pub description: &'static str,
    /// When the guarantee must hold: "always" (after every event), "sometimes" (at least once) or
    /// "finally" (at the end of the run).
    pub when: &'static str,
    /// `Ok` if the pattern promises the guarantee for this run. Otherwise, the reason why it does
    /// not, such as a setting.
    pub promised: Result<(), String>,
    /// The guarantee's status.
    pub status: VerdictStatus,
}
