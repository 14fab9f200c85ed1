//! Keeps the released paths and names of items that have been moved or renamed. The project itself
//! uses only the new ones.

pub use super::{ProbeOutcome as Last, member_status as standing};

/// The former name of `guarantees`.
#[deprecated(note = "now called `guarantees`")]
pub mod properties {
    pub use crate::patterns::failure_detector::swim::guarantees::{
        FORWARD, LEARN, LIVE, LIVES, OWNER, REFUTES, SUICIDE, TIME, WAIT, bound,
    };
}
