//! Gathers the story's text for runs that do not belong to a chapter. The story is divided into
//! parts. Each part has a title and a narration. Some parts also ask the learner a question.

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
