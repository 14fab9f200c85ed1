//! Provides the paths and names from earlier releases, so that old code still works. The project
//! itself uses only the new paths and names, and the conversions of `directed_reading.rs`.

pub(crate) mod corrections;
mod directed_reading;
mod methods;
mod predictions;

pub(crate) use predictions::with_predictions;

pub use crate::checks::timings as figures;

/// Re-exports of items that moved to `message`.
#[deprecated(note = "now in `message`")]
pub mod note {
    pub use crate::engine::message::{Note, Source, Why};
}

/// Re-exports of items that moved to `state_machine_replication`.
#[deprecated(note = "now in `state_machine_replication` itself")]
pub mod params {
    pub use crate::{Mistake, Replication, Workload};
}

/// The experiments, which `Lesson` now provides.
#[deprecated(note = "ask `Lesson::presets`")]
pub mod presets {
    use crate::lesson::Preset;

    /// All experiments.
    pub const ALL: &[Preset] = crate::activities::experiments::EXPERIMENTS.presets;
}

/// Re-exports of `guarantees` under its name from the first release.
#[deprecated(note = "now called `guarantees`")]
pub mod properties {
    pub use crate::checks::guarantees::{
        APPEND_ONLY, COMMITTED, COMPLETE, DURABLE, FORWARD, IN_ORDER, LED, LINEARIZABLE, MATCHING,
        ONCE, ONE_LEADER, ONE_VOTE, PUBLISHED, SAME, STOPPED, TAKEN,
    };
}

/// Re-exports of items that moved to `measures`.
#[deprecated(note = "now in `measures`")]
pub mod theory {
    pub use crate::checks::measures::{at_least, commit_ms, quorum_round_trip, split_vote};
}

/// Display names of nodes.
#[deprecated(note = "ask the cast of the protocol")]
pub mod words {
    pub use crate::text::{letter, node};
}

/// An empty module, kept so that imports of it compile.
#[deprecated(note = "it never exported anything; remove the import")]
pub mod inspect {}

/// The released names of renamed items, grouped by the module that re-exports them.
pub(super) mod renamed {
    pub mod history {
        pub use crate::checks::history::{HighWaterMarks as Reached, Violation as Wrong};
    }

    pub mod lease {
        pub use crate::engine::lease::lease_duration as lasts;
    }

    pub mod log {
        pub use crate::engine::log::Payload as What;
    }

    pub mod machine {
        pub use crate::engine::machine::{
            Action as Ask, Occurrence as Turn, QUANTITIES as SENSED, Quantity as Sensed,
        };
    }

    pub mod message {
        pub use crate::engine::message::ChangeStatus as Course;
    }

    pub mod rules {
        pub use crate::engine::rules::{AppendCheck as Fit, LeaderContact as Hears};
    }

    pub mod state {
        pub use crate::engine::state::{
            LeaderState as Lead, Operators as Desk, PendingRead as Reading, PendingRequest as Open,
            ProbeSent as Sent, ProgressState as Pace, Subscription as Wants,
        };
    }

    pub mod timings {
        pub use crate::checks::timings::{ElectionOutcome as First, Timings as Figures};
    }

    pub mod voters {
        pub use crate::engine::voters::{HashIfSet as Rare, MembershipStatus as Seat};
    }
}

/// The events that the released `Action::Tick` fast-forwards.
pub(crate) const FAST_FORWARDS: &[crate::lesson::telling::Repetition] = &[
    ("through-the-log", 34..46, "more replies and heartbeats"),
    ("through-the-log", 70..81, "more replies and heartbeats"),
    ("same-state", 153..164, "more replies and heartbeats"),
    ("leader-fails", 178..197, "the heartbeats go on"),
    ("leader-fails", 200..270, "the heartbeats go on, and the read is answered"),
    ("all-is-well", 0..54, "Node C is elected, as before"),
    ("two-leaders", 97..108, "Node C's heartbeats reach only Node B"),
    ("gives-up", 165..207, "both leaders keep sending heartbeats"),
    ("heals", 211..307, "the split lasts, and only the majority commits"),
];
