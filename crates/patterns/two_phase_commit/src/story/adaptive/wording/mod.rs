//! The story's text for runs outside the three chapters, such as experiments. Each story part has a
//! title, a narration and sometimes a question.

pub(crate) mod ending;
mod failures;
mod parts;
pub(crate) mod questions;
pub(crate) mod replicas;
pub(crate) mod saga;
mod skipped_rules;
pub(crate) mod three_phase;
mod transfer;
pub(crate) mod variants;

pub(crate) use failures::*;
pub(crate) use parts::*;
pub(crate) use skipped_rules::*;
pub(crate) use transfer::*;
