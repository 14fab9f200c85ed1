//! Turns a session and an action into the next session, and keeps the steps for undo.
//!
//! Read `action.rs` first, then `update.rs`. An action that edits the link goes on to `rerun.rs`.

pub(crate) mod action;
pub(crate) mod left;
pub(crate) mod mode;
pub(crate) mod on_demand;
pub(crate) mod rerun;
pub(crate) mod stale_ids;
pub(crate) mod undo;
pub(crate) mod update;
