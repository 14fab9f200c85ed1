//! Holds the lease pattern's text for learners, with one file for each kind of text.
//!
//! Fixed text is in tables keyed by stable ids, so the wording is free to change. Text that depends
//! on a run comes from functions that take the relevant facts as arguments. The callers decide when
//! a text is shown.
//!
//! | File | Text |
//! |---|---|
//! | `settings` | Labels and help of the settings and their options |
//! | `experiments` | Titles and hints of the experiments and sweeps |
//! | `story`, `questions`, `ending` | The story's parts, its questions and its last part |
//! | `writers` | The parts and questions about two writers, and about an untold node |
//! | `commands` | The commands that a user can give |
//! | `events` | Messages, timers, notes and flags in the diagram and the event list |
//! | `names` | Names of nodes and messages, and prices |
//! | `guarantees` | Guarantees, their violations, and the titles of model checks |
//! | `rules` | The reason for each rule of the algorithm |
//! | `cards` | Cards in the inspector |
//! | `metrics` | Labels of the metrics |
//!
//! The pattern's `about.rs`, `story/chapters.rs`, `checks/verdicts.rs` and `scene` folder hold their own text.

pub(crate) mod about;
pub(crate) mod cards;
pub(crate) mod pseudocode;
mod commands;
mod events;
mod experiments;
mod guarantees;
mod metrics;
mod names;
mod rules;
mod settings;

pub(super) use commands::*;
pub(super) use events::*;
pub(super) use experiments::*;
pub(super) use guarantees::*;
pub(super) use metrics::*;
pub(super) use names::*;
pub(super) use rules::*;
pub(super) use settings::*;

use crate::lesson::Phrases;

pub(super) const PHRASES: Phrases = Phrases {
    guarantees: GUARANTEES,
    parts: crate::story::adaptive::wording::PARTS,
    experiments: EXPERIMENTS,
    checks: CHECKS,
    exported: EXPORTED,
    elsewhere: &[],
};
