//! Gathers the text of the story for runs outside the chapters. The story is divided into parts.
//! Each part has a title and a narration, and some ask the learner a question.

mod failures;
mod parts;
mod questions;
mod skipped_rules;
mod transfer;

pub use failures::*;
pub use parts::*;
pub use questions::*;
pub use skipped_rules::*;
pub use transfer::*;
