//! Keeps the paths and names of earlier releases available. The project itself uses only the new
//! paths and names.

mod methods;
mod predictions;

pub(crate) use predictions::with_predictions;

/// The former name of `guarantees`, kept for compatibility with the first release.
#[deprecated(note = "now called `guarantees`")]
pub mod properties {
    pub use crate::checks::guarantees::{
        CAUSAL, COMPLETE, CONVERGED, EXACT, GROWS, LAWS, MET, NO_MORE, OWNER, SAME,
    };
}

/// The former location of items that are now in `vector_clock` itself.
#[deprecated(note = "now in `vector_clock` itself")]
pub mod params {
    pub use crate::{Delivery, Disk, Merge, Mistake, Topology};

    /// The user names. The first user wrote the post.
    pub const USERS: &[&str] = crate::USERS;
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
    pub mod feed {
        pub use crate::engine::feed::VersionOrder as Found;
    }

    pub mod message {
        pub use crate::engine::message::{CountedClick as Counted, MergeAction as Merges};
    }

    pub mod protocol {
        pub use crate::VectorClocks;
        pub use crate::engine::server::{Round, Server};
    }
}
