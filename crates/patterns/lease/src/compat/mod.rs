//! Provides aliases for released paths and names that have since changed, so that existing code
//! still compiles. The project itself does not use these aliases.

mod methods;
mod predictions;

pub(crate) use predictions::with_predictions;

use super::Lease;
use crate::engine::client::Client;
use crate::engine::coordinator::Coordinator;
use crate::engine::roles::Node;
use crate::sim::NodeId;

impl Lease {
    /// Returns the ids of the clients.
    #[deprecated(note = "renamed to `clients`")]
    pub fn shops(&self) -> impl Iterator<Item = NodeId> + use<> {
        self.clients()
    }

    /// Returns the ids of the coordinators.
    #[deprecated(note = "renamed to `coordinator_ids`")]
    pub fn registries(&self) -> impl Iterator<Item = NodeId> + use<> {
        self.coordinator_ids()
    }
}

impl Node {
    /// Returns the state of this node if it is a client.
    #[deprecated(note = "renamed to `client`")]
    pub fn shop(&self) -> Option<&Client> {
        self.client()
    }

    /// Returns the state of this node if it is a coordinator.
    #[deprecated(note = "renamed to `coordinator`")]
    pub fn registry(&self) -> Option<&Coordinator> {
        self.coordinator()
    }
}

/// The first release's name for the `guarantees` module.
#[deprecated(note = "now called `guarantees`")]
pub mod properties {
    pub use crate::checks::guarantees::{
        COVERED, FRESH, HIGHEST, ONE, ORDER, TAKEOVER, TOKENS, holders,
    };
}

/// Re-exports of items that moved to `lease` itself.
#[deprecated(note = "now in `lease` itself")]
pub mod params {
    pub use crate::{Coordination, Keeping, Mistake, Workload};
}

/// The experiments, which `Lesson` now provides.
#[deprecated(note = "ask `Lesson::presets`")]
pub mod presets {
    use crate::lesson::Preset;

    /// All experiments.
    pub const ALL: &[Preset] = crate::activities::experiments::EXPERIMENTS.presets;
}

/// Re-exports of items that moved to `timing`, `store` and `coordinator`.
#[deprecated(note = "now in `timing`, `store` and `coordinator`")]
pub mod rules {
    pub use crate::engine::coordinator::next_token;
    pub use crate::engine::safety_margin::{
        Window, drift_safe, effective_term, margin_us, settings, true_span,
    };
    pub use crate::engine::store::admits;
}

/// The public path of the items in `engine/safety_margin.rs`.
pub mod timing {
    pub use crate::engine::safety_margin::{
        Window, drift_safe, effective_term, margin_us, settings, true_span,
    };
}

/// Re-exports of the state types, which moved next to their handlers.
#[deprecated(note = "now in `client`, `coordinator`, `store`, `trader` and `roles`")]
pub mod state {
    pub use crate::engine::client::{
        CachedPrice as Copied, Client as Shop, Holding, Leaving, PendingRequest as Asking,
        PendingWrite as Writing, Stage,
    };
    pub use crate::engine::coordinator::{
        Coordinator as Registry, LeaseRecord as Table, LeaseSeen as Known, Reservation as Kept,
    };
    pub use crate::engine::roles::{Boot, Node};
    pub use crate::engine::store::Store;
    pub use crate::engine::trader::Trader;
}

/// Deprecated wrappers around the functions that format node names and prices, which moved to
/// `kit`.
#[deprecated(note = "now in `kit::names` and `kit::words`")]
pub mod words {
    use crate::kit::{names, words};
    use crate::sim::NodeId;

    /// Returns the letter of a node.
    pub fn letter(id: NodeId) -> char {
        names::letter(id.0)
    }

    /// Returns the name of a node: "Node A".
    pub fn node(id: NodeId) -> String {
        names::named("Node", id)
    }

    /// Formats a price: `$1,250`.
    pub fn price(amount: i64) -> String {
        words::dollars(amount)
    }
}

/// An empty module, kept so that imports of it compile.
#[deprecated(note = "it never exported anything; remove the import")]
pub mod inspect {}

/// The released names of renamed or moved items, grouped by the module that re-exports them.
pub(super) mod renamed {
    pub mod client {
        pub use crate::engine::client::{
            CachedPrice as Copied, PendingRequest as Asking, PendingWrite as Writing,
        };
    }

    pub mod coordinator {
        pub use crate::engine::coordinator::{
            LeaseRecord as Table, LeaseSeen as Known, Reservation as Kept,
        };
    }

    pub mod history {
        pub use crate::checks::history::{
            InitialRate as AtFirst, StaleTrade as Stale, StaleWrite as Lower,
        };
    }

    pub mod protocol {
        pub use crate::Lease;
        pub use crate::engine::roles::{A, B, FIRST_PRICE, FIRST_TOKEN};
    }
}
