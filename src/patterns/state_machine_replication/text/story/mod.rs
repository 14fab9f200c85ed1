//! Text for the story that narrates a run. The story is divided into parts. Each part has a title
//! and a narration. Some parts also ask the learner a question.

mod clauses;
mod crashes;
mod elections;
mod figures;
mod logs;
mod membership;
mod parts;
mod questions;
mod requests;

#[cfg(test)]
pub use clauses::*;
pub use crashes::*;
pub use elections::*;
pub use figures::*;
pub use logs::*;
pub use membership::*;
pub use parts::*;
pub use questions::*;
pub use requests::*;
