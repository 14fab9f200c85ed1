//! Aliases for items that were moved or renamed. The old paths and names were part of a release, so
//! they must keep working. The project itself does not use the aliases.

pub(crate) mod corrections;
mod methods;
mod predictions;

pub(crate) use predictions::with_predictions;

pub use crate::checks::abort_reasons as grounds;

/// The former location of the setting types, which are now in `two_phase_commit` itself.
#[deprecated(note = "now in `two_phase_commit` itself")]
pub mod params {
    pub use crate::{Mistake, Variant};
}

/// The former location of the experiments, which `Lesson` now provides.
#[deprecated(note = "ask `Lesson::presets`")]
pub mod presets {
    use crate::lesson::Preset;

    /// All experiments.
    pub const ALL: &[Preset] = crate::TABLES.presets;
}

/// The former name of `guarantees`, kept for compatibility with the first release.
#[deprecated(note = "now called `guarantees`")]
pub mod properties {
    pub use crate::checks::guarantees::{
        AGREEMENT, GROUNDED, LOCKED, LOGGED, MONEY, OVERDRAFT, PROGRESS, STABILITY, TERMINATION,
        UNANIMITY, total_money as audited,
    };
}

/// An empty module, kept so that imports of it compile.
#[deprecated(note = "it never exported anything; remove the import")]
pub mod inspect {}

/// The released names of moved or renamed items, grouped by the module that re-exports them.
pub(super) mod renamed {
    pub mod abort_reasons {
        pub use crate::checks::abort_reasons::{
            ReasonFlaw as Lack, UnjustifiedAbort as Groundless,
        };
    }

    pub mod coordinator {
        pub use crate::engine::coordinator::{Coordinator as Desk, Transaction as Deal};
    }

    pub mod guarantees {
        pub use crate::checks::guarantees::total_money as audited;
    }

    pub mod history {
        pub use crate::checks::history::{
            DirtyRead as Seen, Reversal as Changed, TimeInState as Stay, TxHistory as Deed,
        };
    }

    pub mod participant {
        pub use crate::engine::participant::{PrepareRequest as Waiting, PreparedTx as Hold};
    }

    pub mod protocol {
        pub use crate::TwoPhaseCommit;
        pub use crate::engine::coordinator::{Coordinator as Desk, Phase, Transaction as Deal};
        pub use crate::engine::message::Why;
        pub use crate::engine::nodes::{Boot, COORDINATOR, Node};
        pub use crate::engine::participant::{
            Bank, PrepareRequest as Waiting, PreparedTx as Hold, Since, Stage,
        };
        pub use crate::engine::termination::Tally;
    }

    pub mod record {
        pub use crate::engine::record::WriteMode as Writing;
    }

    pub mod replicas {
        pub use crate::engine::replicas::Proposer as Lead;
    }
}
