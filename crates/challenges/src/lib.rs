//! **Write it yourself**: challenges in which the learner's JavaScript runs on the servers.
//!
//! All challenges share one pattern, [`ChallengeProtocol`], whose link names the challenge and
//! carries the code. Clients and the store are nodes written in Rust. `history` records what they
//! observe, `judges` applies the rules in `definitions` to that record, and `check` tests the code
//! in many runs.

mod challenge;
mod changes;
pub mod check;
mod definitions;
mod entry;
mod free_play;
pub mod guarantees;
mod heartbeats;
pub mod history;
mod inspect;
mod json;
mod judges;
mod links;
mod presentation;
pub mod protocol;
mod repeat;
mod requests;
pub mod run_list;
pub mod scene;
pub mod texts;

pub use challenge::{Challenge, ChallengeSpec};
pub use entry::lesson;
pub use heartbeats::notable_events;
pub use inspect::{
    Effect, FirstViolation, HandlerReport, blamed_handler, first_failure, handler_report_at,
    top_level_error,
};
pub use links::{PATTERN_NAME, challenge_of, new_run_link, source_of, with_code};
pub use protocol::ChallengeProtocol;
pub use repeat::{RepeatedHandling, repeat_causing};
pub use requests::{RequestArg, RequestKind};
