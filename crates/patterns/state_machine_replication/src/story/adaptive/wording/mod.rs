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

pub(crate) use alerts::*;
#[cfg(test)]
pub(crate) use clauses::*;
pub(crate) use crashes::*;
pub(crate) use elections::*;
pub(crate) use ending::*;
pub(crate) use figures::*;
pub(crate) use logs::*;
pub(crate) use membership::*;
pub(crate) use network::*;
pub(crate) use parts::*;
pub(crate) use questions::*;
pub(crate) use requests::*;
