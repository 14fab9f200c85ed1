//! The third stage: replays each hand-in of a [`Class`], and gives its answers their points.

pub(crate) mod code;
pub(crate) mod entry;
pub(crate) mod exercise;
pub(crate) mod points;
pub(crate) mod result_row;
pub(crate) mod solution;
pub(crate) mod solutions;
pub(crate) mod ungraded;

use crate::Plan;
use crate::identify::Class;
use crate::task::Task;
use entry::Entry;

/// A class whose hand-ins all have their results.
#[derive(Copy, Clone)]
pub(crate) struct Judged<'j> {
    pub(crate) plan: &'j Plan,
    pub(crate) tasks: &'j [Task],
    pub(crate) class: &'j Class,
    /// One for each entry of the class's list.
    pub(crate) entries: &'j [Entry],
}
