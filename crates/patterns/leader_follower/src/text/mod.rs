//! Holds the leader-follower pattern's text for learners, with one file for each kind of text.
//!
//! Fixed text is in tables keyed by stable ids, so the wording is free to change. Text that depends
//! on a run comes from functions that take the relevant facts as arguments. The callers decide when
//! a text is shown.

pub(crate) mod about;
pub(crate) mod cards;
mod events;
mod experiments;
mod guarantees;
pub(crate) mod pseudocode;
mod rules;
mod settings;

pub(super) use events::*;
pub(super) use experiments::*;
pub(super) use guarantees::*;
pub(super) use rules::*;
pub(super) use settings::*;

use crate::lesson::Phrases;
use crate::story::adaptive::wording;

pub(super) const PHRASES: Phrases = Phrases {
    guarantees: GUARANTEES,
    parts: wording::PARTS,
    experiments: EXPERIMENTS,
    ..Phrases::exported(EXPORTED)
};
