//! Aliases that keep the released paths and names of moved or renamed items working. The project
//! itself does not use them.

pub(crate) mod corrections;
mod methods;
mod predictions;

pub(crate) use predictions::with_predictions;

/// Re-exports of items that have moved to `federated_query`.
#[deprecated(note = "now in `federated_query` itself")]
pub mod params {
    pub use crate::{
        Asked, Execution, Hedge, Join, Known, Mistake, Moment, Risk, Sector, Service, Workload,
    };
}

/// The released names of renamed or moved items, grouped by the module that re-exports them.
pub(super) mod renamed {
    pub mod guarantees {
        pub use crate::checks::guarantees::{FRESH as YOUNG, MISSING_REPORTED as SAID};
    }

    pub mod protocol {
        pub use crate::Federation;
        pub use crate::engine::cast::{ENGINE, MANAGER};

        /// An input to a node of this pattern.
        pub type Input = crate::sim::Input<Federation>;
        /// A node's interface to the simulator.
        pub type Out<'a> = crate::sim::Context<'a, Federation>;
    }
}

/// The events that the released `Action::Tick` fast-forwards.
pub(crate) const FAST_FORWARDS: &[crate::lesson::telling::Repetition] = &[
    ("catches-up", 58..65, "the manager sells at a loss"),
    ("catches-up", 73..86, "the query runs again"),
    ("behind-again", 33..43, "the replica of Feed B misses more updates"),
];
