//! Keeps old paths and names working for items that were moved or renamed after a release. The
//! project itself uses only the new paths and names.

mod predictions;

pub(crate) use predictions::with_predictions;

pub use crate::engine::swim::{
    ProbeOutcome as Last, member_status as standing, probe_order as round,
};

/// The former name of `guarantees`.
#[deprecated(note = "now called `guarantees`")]
pub mod properties {
    pub use crate::checks::swim::guarantees::{
        FORWARD, LEARN, LIVE, LIVES, OWNER, REFUTES, SUICIDE, TIME, WAIT, bound,
    };
}
