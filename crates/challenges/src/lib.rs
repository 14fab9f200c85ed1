//! **Write it yourself**: challenges in which the learner's JavaScript runs on the servers.
//!
//! All challenges share one pattern, [`ChallengeProtocol`], whose link names the challenge and
//! carries the code. Clients and the store are nodes written in Rust. `history` records what they
//! observe, `judges` applies the rules in `definitions` to that record, and `check` tests the code
//! in many runs.
//!
//! # Adding a challenge
//!
//! 1. Add it at the end of `Challenge` in `challenge.rs`, because its position seeds its test.
//! 2. Copy a module in `definitions/`, and name it in `definition`. Every field is required: the
//!    nodes and requests, the judge, the buttons, the test's plan and the task. Declare new
//!    guarantees in `guarantees.rs`.
//! 3. Add its card to `texts/cards.rs`, and its starter to `texts/starters/`.
//! 4. Add a reference and three wrong solutions to `tests/solutions/`. In
//!    `tests/all/quickjs/solutions.rs`, list why the starter and each wrong solution fail.
//! 5. Add a row to the challenges in `docs/write-it-yourself.md`.
//!
//! A judge may use only what a client observes, or the state that the task names. The task must
//! state every deadline that the judge checks, and every fault that the test uses. The strategies
//! in `check/` work for every challenge. A released version of the test must keep its runs, because
//! grades rest on them.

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
