//! Turns a session and an action into the next session, and keeps the steps for undo. Only this
//! folder and `opening/` change a session.
//!
//! Read `action.rs` first, then `update.rs`. An action that edits the link goes on to `rerun.rs`.

// A new action must not compile until each match on it has an arm.
#![deny(clippy::wildcard_enum_match_arm, clippy::match_wildcard_for_single_variants)]

pub(crate) mod action;
mod cursor;
mod edit;
mod free_play;
mod further_run;
pub(crate) mod left;
pub(crate) mod mode;
mod next_part;
pub(crate) mod on_demand;
mod paced;
mod place;
mod play;
mod presenter;
mod reading;
pub(crate) mod rerun;
mod selection;
mod settings;
mod showing;
pub(crate) mod stale_ids;
mod steps;
pub(crate) mod undo;
pub(crate) mod update;
