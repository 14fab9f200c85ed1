//! Leads the reader through a chapter or an experiment: its parts, its questions and its stops.
//!
//! `origin.rs` finds the chapter that a run belongs to, and `place.rs` holds the result. The crate
//! `what_if` tells the chapter in a changed run, and `what_if/` makes the card about that run.
//! `chapters.rs` and `tour.rs` move through the parts, and `panel.rs` collects what is shown.

pub(crate) mod answers;
pub(crate) mod chapters;
pub(crate) mod coming_part;
mod counterpart;
mod detour;
pub(crate) mod experiments;
mod exported;
pub mod found;
pub(crate) mod further_run;
pub(crate) mod narration;
pub(crate) mod narration_source;
pub(crate) mod origin;
pub(crate) mod panel;
pub(crate) mod parts;
pub(crate) mod passages;
pub(crate) mod place;
mod position;
pub mod predictions;
mod printed;
pub(crate) mod scripts;
pub mod stops;
pub(crate) mod summary;
pub mod tour;
pub(crate) mod way_back;
pub mod what_if;
pub(crate) mod state;
