//! The simulation kernel: a deterministic cluster simulator and two model checkers. The kernel does
//! not access the DOM, and has no fallible operations. Every pattern builds on this crate, which
//! knows nothing of lessons, links or any pattern.
//!
//! A `Protocol` defines one node's step: a pure function from the node and an input to effects. A
//! protocol is written once, for both simulation and checking. A `World` applies one event to a
//! cluster and returns the effects. The simulation and the two checkers differ in which event they
//! apply next:
//!
//! - `Simulation` applies the earliest event. It produces one run from a seed.
//! - `Checker` tries every enabled event. It explores all runs within bounds.
//! - `TimedChecker` tries every event that may be due. It explores all runs with drifting clocks.

#[cfg(all(test, not(target_arch = "wasm32")))]
use effort::property_test;

pub mod checker;
pub mod fault;
pub mod fingerprint;
pub mod linearizable;
pub mod lines;
pub mod machines;
pub mod network;
pub mod protocol;
pub mod random;
pub mod search;
pub mod simulation;
pub mod sorted;
mod symmetry;
pub mod time;
pub mod timed_checker;
pub mod vector;
pub mod world;

pub use checker::{Checker, DeliveryMode};
pub use fault::{Fault, Intervention, MessageFault, MessageName};
pub use lines::Lines;
pub use network::{Delay, Network};
pub use protocol::{
    Context, Effect, GuaranteeCheck, GuaranteeScope, Input, OpId, PendingActivity, Protocol, Role,
    When,
};
pub use random::Random;
pub use search::{Move, Search, SearchOutcome, Space, Violation};
pub use simulation::{
    DeliveryStatus, Envelope, Limits, LossReason, RunEndReason, Simulation, Step,
};
pub use sorted::{SortedMap, SortedSet};
pub use symmetry::{Renaming, Symmetry};
pub use time::{Clock, LocalTime, NodeId, Span, Time};
pub use timed_checker::TimedChecker;
pub use vector::{Dot, LexicographicClock, VectorClock};
pub use world::{AppliedEvent, Event, NodeSlot, Outcome, Status, World};
