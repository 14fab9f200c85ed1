//! Holds the quorum pattern's text for learners, with one file for each kind of text.
//!
//! Fixed text is in tables keyed by stable ids, so the wording is free to change. Text that depends
//! on a run comes from functions that take the relevant facts as arguments. The callers decide when
//! a text is shown.
//!
//! | File | Text |
//! |---|---|
//! | `settings` | Labels and help of the settings and their options |
//! | `experiments` | Titles and hints of the experiments and sweeps |
//! | `story` | The story parts |
//! | `adds` | The story and the names of entries that are added to the chart |
//! | `questions` | The story's questions, with their answers |
//! | `ending` | The story's last part |
//! | `events` | Messages, timers, notes and flags in the diagram and the event list |
//! | `names` | Names of versions and copies |
//! | `guarantees` | Guarantees, their violations, and the titles of model checks |
//! | `rules` | The reason for each rule of the algorithm |
//! | `cards` | Cards in the inspector |
//! | `free_play` | Outcomes in the feed of free play |
//! | `metrics` | Labels of the metrics |
//!
//! The pattern's `about.rs`, `story/chapters.rs`, `checks/verdicts.rs` and `scene` folder hold their own text.

pub(crate) mod about;
pub(crate) mod cards;
mod events;
mod experiments;
mod guarantees;
mod metrics;
pub(crate) mod names;
pub(crate) mod pseudocode;
mod rules;
mod settings;

pub(super) use events::*;
pub(super) use experiments::*;
pub(super) use guarantees::*;
pub(super) use metrics::*;
pub(super) use rules::*;
pub(super) use settings::*;

use crate::lesson::Phrases;
use crate::story::adaptive::wording::PARTS;

pub(super) const PHRASES: Phrases = Phrases {
    guarantees: GUARANTEES,
    parts: PARTS,
    experiments: EXPERIMENTS,
    checks: CHECKS,
    exported: EXPORTED,
    elsewhere: &[],
};
