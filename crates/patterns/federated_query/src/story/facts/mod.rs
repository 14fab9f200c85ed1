//! Finds what happened in a run, from its typed notes and states. No wording is decided here.

pub(super) mod feed;
pub(super) mod query;

use super::Run;
use crate::engine::message::Note;
use crate::lesson::Switch;

pub(super) fn is_central(run: &Run) -> bool {
    run.settings.centralised == Switch::On
}

/// Returns the first wanted note from event `from` on. Unlike `Run::first`, it is compiled once.
#[inline(never)]
pub(super) fn first_note<'r>(
    run: &Run<'r>,
    from: u32,
    is_wanted: &dyn Fn(&Note) -> bool,
) -> Option<(u32, &'r Note)> {
    run.first(from, |note| is_wanted(note).then_some(note))
}
