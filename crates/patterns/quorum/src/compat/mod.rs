//! Provides the paths and names from earlier releases, so that old code still works. The project
//! itself uses only the new paths and names.

mod methods;
mod predictions;

pub(crate) use predictions::with_predictions;

/// The former name of `guarantees`, kept for compatibility with the first release.
#[deprecated(note = "now called `guarantees`")]
pub mod properties {
    pub use crate::checks::guarantees::{
        ANSWERED, CONVERGED, DURABLE, FRESH, LINEARIZABLE, NEWEST, PROGRESS,
    };
}

/// The former location of the setting types, which are now in `quorum` itself.
#[deprecated(note = "now in `quorum` itself")]
pub mod params {
    pub use crate::{Conflict, Contact, Handoff, Latency, Mistake, Workload};
}

/// The former location of the experiments, which `Lesson` now provides.
#[deprecated(note = "ask `Lesson::presets`")]
pub mod presets {
    use crate::activities::experiments::EXPERIMENTS;
    use crate::lesson::Preset;
    use crate::lesson::phrase::phrase_by_id;

    /// All experiments.
    pub const ALL: &[Preset] = EXPERIMENTS.presets;
    /// The title of the experiment that shows a stale read with R + W ≤ N.
    pub const STALE: &str = phrase_by_id("stale", EXPERIMENTS.phrases).title;
}

/// The former location of the models that are now in `measures`.
#[deprecated(note = "now in `measures`")]
pub mod theory {
    pub use crate::checks::measures::{Wars, miss_probability as miss, wars};
}

/// An empty module, kept so that imports of it compile.
#[deprecated(note = "it never exported anything; remove the import")]
pub mod inspect {}

/// The released names of renamed or moved items, grouped by the module that re-exports them.
pub(super) mod renamed {
    pub mod history {
        pub use crate::checks::history::Outcome as Ended;
    }

    pub mod measures {
        pub use crate::checks::measures::miss_probability as miss;
    }

    pub mod message {
        pub use crate::engine::message::OpKind as Ask;
    }

    pub mod protocol {
        pub use crate::Quorum;
        pub use crate::engine::coordinator::{Op, Phase};
        pub use crate::engine::replica::{Clinic, FALLBACK_NODES as STAND_INS};
    }

    pub mod record {
        pub use crate::engine::record::{
            INITIAL_VALUE as OPENING_VALUE, INITIAL_VERSION as OPENING,
        };
    }

    pub mod replica {
        pub use crate::engine::replica::FALLBACK_NODES as STAND_INS;
    }
}
