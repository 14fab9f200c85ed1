//! Keeps released paths and names working after they have changed. The project does not use them.

pub use super::{ProbeOutcome as Last, member_status as standing};

/// The former name of `guarantees`.
#[deprecated(note = "now called `guarantees`")]
pub mod properties {
    pub use crate::patterns::failure_detector::swim::guarantees::{
        FORWARD, LEARN, LIVE, LIVES, OWNER, REFUTES, SUICIDE, TIME, WAIT, bound,
    };
}
