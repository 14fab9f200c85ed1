//! Turns a session and an action into the next session, and keeps the steps for undo. Only this
//! folder and `opening/` change a session.
//!
//! Read `action.rs` first, then `update.rs`. An action that edits the link goes on to `rerun.rs`.

pub(crate) mod action;
mod cursor;
mod edit;
mod free_play;
mod further_run;
pub(crate) mod left;
pub(crate) mod mode;
pub(crate) mod on_demand;
mod paced;
mod place;
mod presenter;
pub(crate) mod rerun;
mod selection;
mod settings;
mod showing;
pub(crate) mod stale_ids;
mod steps;
pub(crate) mod undo;
pub(crate) mod update;
