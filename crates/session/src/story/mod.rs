//! Leads the reader through a chapter or an experiment: its parts, its questions and its stops.
//!
//! `origin.rs` finds the chapter that a run belongs to, and `placement/` tells it in a changed run.
//! `chapters.rs` and `tour.rs` move through the parts, and `panel.rs` collects what is shown.

pub(crate) mod changed_story;
pub(crate) mod chapters;
pub(crate) mod coming_part;
pub(crate) mod experiments;
pub(crate) mod further_run;
pub(crate) mod origin;
pub(crate) mod panel;
pub(crate) mod parts;
pub(crate) mod placement;
pub mod predictions;
pub mod tour;
