//! Text for the story that narrates a run: each part's title and narration, and the questions that
//! some parts ask.

mod alerts;
mod clauses;
mod crashes;
mod elections;
mod ending;
mod figures;
mod logs;
mod membership;
mod network;
mod parts;
mod questions;
mod requests;

pub use alerts::*;
#[cfg(test)]
pub use clauses::*;
pub use crashes::*;
pub use elections::*;
pub use ending::*;
pub use figures::*;
pub use logs::*;
pub use membership::*;
pub use network::*;
pub use parts::*;
pub use questions::*;
pub use requests::*;
