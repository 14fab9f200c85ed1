//! Provides aliases for released paths and names that have since changed. The project itself does
//! not use these aliases.

pub(crate) mod corrections;
mod methods;
mod predictions;
pub(crate) mod swim;

pub(crate) use predictions::with_predictions;

pub use crate::engine::suspicion_level as suspicion;

/// The first release's name for `guarantees`.
#[deprecated(note = "now called `guarantees`")]
pub mod properties {
    pub use crate::checks::guarantees::{
        ACCURATE, AWAKE, COMPLETE, EXACTLY, FOUNDED, LEARNT, NEWER, PROGRESS, RESET, RISES, SERVED,
    };
}

/// Re-exports of types that have moved to `failure_detector`.
#[deprecated(note = "now in `failure_detector` itself")]
pub mod params {
    pub use crate::{Action, Detector, Latency, Mistake, Model, Workload};
}

/// The experiments, which `Lesson` now provides.
#[deprecated(note = "ask `Lesson::presets`")]
pub mod presets {
    use crate::lesson::{Lesson, Preset};

    /// Returns all experiments.
    pub fn all() -> &'static [Preset] {
        crate::FailureDetector::presets()
    }
}

/// An empty module, kept so that imports of it compile.
#[deprecated(note = "it never exported anything; remove the import")]
pub mod inspect {}

/// The released names of renamed items, grouped by the module that re-exports them.
pub(super) mod renamed {
    pub mod history {
        pub use crate::checks::history::{
            Evidence as Verdict, ServiceHistory as Account, Violation as Breach,
        };
    }

    pub mod message {
        pub use crate::engine::message::{
            GapHandling as Learning, LinkQuality as Weather, SilenceStart as Since,
        };
    }

    pub mod monitor {
        pub use crate::engine::monitor::{Incident as Case, Recovered as Back};
    }

    pub mod swim_gossip {
        pub use crate::engine::swim::gossip::{
            MAX_PIGGYBACKED as NEWS_MOST, Update as News, retransmit_limit as tellings,
        };
    }

    pub mod swim_member {
        pub use crate::engine::swim::member::IndirectProbe as Errand;
    }

    pub mod swim_member_status {
        pub use crate::engine::swim::member_status::MemberStatus as Standing;
    }

    pub mod swim_suspicion {
        pub use crate::engine::swim::suspicion::{
            MAX_TIMEOUT_MULTIPLIER as MOST_TIMES, max_timeout as most, min_timeout as least,
        };
    }

    pub mod watch {
        pub use crate::engine::watch::{Corrected as Mended, HeartbeatOutcome as Heard};
    }
}
