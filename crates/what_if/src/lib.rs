//! Decides what a reader has changed in a chapter, which results that changes, and why.
//!
//! | Folder | Job | Start at |
//! |---|---|---|
//! | `edits/` | Tells the reader's changes from the chapter's script | [`Edits`] |
//! | `compare/` | Pairs the outcomes with those of the baseline | [`Comparison`] |
//! | `explain/` | Words a fault, and what it meets | [`FaultTexts`], [`NoChangeExplainer`] |
//! | `tell/` | Adds parts about the changes and their repair | [`tell()`] |
//!
//! The *baseline* is the run without the reader's changes. A result counts as changed only if it
//! differs from the baseline's. Everything here follows from a link, and nothing from the reader's
//! position in the run. `crates/session/src/story/what_if/mod.rs` lays out the card and reveals it.

mod compare;
mod edits;
mod explain;
pub mod runs;
mod tell;
#[cfg(test)]
mod tests;

pub use compare::limit::cutoff_notice as limit_notice;
pub use compare::{
    Comparison, broken_verdicts, find_outcome_row, first_difference, is_about_final_state,
    newly_broken,
};
pub use edits::additions::AddedIntervention;
pub use edits::kept_requests::{ConditionalRequests, parse_timed_skip};
pub use edits::repairs::{repair_label, repair_time};
pub use edits::{Edits, RULE_SEPARATOR, is_request, scripts};
pub use explain::fault_texts::FaultTexts;
pub use explain::impact::in_flight_from_stopped;
pub use explain::no_change::NoChangeExplainer;
pub use explain::script_clashes::ScriptConflictFinder;
pub use tell::{ChangedRun, PartWriters, first_event_using_rule, numbered_part_id, tell};
