//! Aliases that keep the old paths and names of moved or renamed items working. They exist because
//! those paths and names were released. The project itself does not use the aliases.

mod methods;

/// Re-exports of items that have moved to `federated_query`.
#[deprecated(note = "now in `federated_query` itself")]
pub mod params {
    pub use crate::patterns::federated_query::{
        Asked, Execution, Hedge, Join, Known, Mistake, Moment, Risk, Sector, Service, Workload,
    };
}

/// Re-exports of items that have moved to `federated_query`.
#[deprecated(note = "now in `federated_query` itself")]
pub mod protocol {
    pub use crate::patterns::federated_query::Federation;
    pub use crate::patterns::federated_query::cast::{ENGINE, MANAGER};

    /// An input to a node of this pattern.
    pub type Input = crate::sim::Input<Federation>;
    /// A node's interface to the simulator.
    pub type Out<'a> = crate::sim::Context<'a, Federation>;
}

/// The released names of renamed items, grouped by the module that re-exports them.
pub(super) mod renamed {
    pub mod guarantees {
        pub use crate::patterns::federated_query::guarantees::{
            FRESH as YOUNG, MISSING_REPORTED as SAID,
        };
    }
}
