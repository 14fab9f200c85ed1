//! Keeps the paths and names of earlier releases available. The project itself uses only the new
//! paths and names.

mod methods;
mod predictions;

pub(crate) use predictions::with_predictions;

/// The former name of `guarantees`, kept for compatibility with the first release.
#[deprecated(note = "now called `guarantees`")]
pub mod properties {
    pub use crate::checks::guarantees::{
        CONVERGED, COUNTED, GROWS, KEEPS, LAWS, MET, NOT_OVERSOLD, SAME, STOCK, TRUE_CONFLICTS,
    };
}

/// The former location of items that are now in `version_vector` itself.
#[deprecated(note = "now in `version_vector` itself")]
pub mod params {
    pub use crate::{CausalContext, Mistake, Resolve, Scheme, Workload};

    /// The old name of [`CausalContext`].
    pub type Context = CausalContext;
}

/// The former location of items that are now in `message`.
#[deprecated(note = "now in `message`")]
pub mod note {
    pub use crate::engine::message::{
        CompareBy as By, Comparison, Note, Read, RecordSummary as Held, ShownStock as Shows,
        StoredWrite as Booking, WriteKind as What,
    };
}

/// The former location of the experiments, which `Lesson` now provides.
#[deprecated(note = "ask `Lesson::presets`")]
pub mod presets {
    use crate::lesson::Preset;

    /// All experiments.
    pub const ALL: &[Preset] = crate::TABLES.presets;
}

/// An empty module, kept so that imports of it compile.
#[deprecated(note = "it never exported anything; remove the import")]
pub mod inspect {}

/// The released names of moved or renamed items, grouped by the module that re-exports them.
pub(super) mod renamed {
    pub mod message {
        pub use crate::engine::message::{
            CompareBy as By, RecordSummary as Held, ShownStock as Shows, StoredWrite as Booking,
            WriteKind as What,
        };
    }

    pub mod protocol {
        pub use crate::VersionVectors;
        pub use crate::engine::warehouse::{Node, Round, Warehouse};
    }

    pub mod vectors {
        pub use crate::engine::vectors::{
            CausalOrder as Occurred, causal_order as occurred, from_increments as counted,
        };
    }
}
