//! The finished run from which a chapter reads its facts.

use crate::lesson::{Lesson, Shot};
use crate::run::Trace;
use sim::{NodeId, Span, World};

/// A finished run, in its pattern's own types.
#[non_exhaustive]
pub struct Run<'r, L: Lesson> {
    pub settings: &'r L,
    pub trace: &'r Trace,
    /// The last moment, which has the history and every note and delivery.
    pub end: &'r Shot<'r, L>,
}

impl<'r, L: Lesson> Run<'r, L> {
    /// Calls `read` with the run of `trace`. Returns `None` if that is not a run of `L`.
    pub fn read<T>(trace: &Trace, read: impl FnOnce(&Run<'_, L>) -> T) -> Option<T> {
        trace.with_shot(trace.last(), |settings, end| read(&Run { settings, trace, end }))
    }

    /// Returns the notes from event `from` on, as (event, node, note).
    pub fn notes(&self, from: u32) -> &'r [(u32, NodeId, L::Note)] {
        let all = self.end.notes();
        &all[all.partition_point(|(event, ..)| *event < from)..]
    }

    /// Returns the first result of `find` for a note from event `from` on, with its event.
    pub fn find_note_from<T>(
        &self,
        from: u32,
        find: impl Fn(&'r L::Note) -> Option<T>,
    ) -> Option<(u32, T)> {
        self.notes(from).iter().find_map(|(event, _, note)| Some((*event, find(note)?)))
    }

    /// Returns the event of each note that is `wanted`.
    pub fn events_with_note(&self, wanted: impl Fn(&L::Note) -> bool) -> Vec<u32> {
        self.notes(0).iter().filter(|(.., note)| wanted(note)).map(|(event, ..)| *event).collect()
    }

    /// Reads the moment of `event`.
    pub fn at<T>(&self, event: u32, read: impl FnOnce(&Shot<'_, L>) -> T) -> T {
        let (mut read, mut result) = (Some(read), None);
        self.visit(event, &mut |shot| result = read.take().map(|read| read(shot)));
        result.expect("a run of this pattern")
    }

    /// Restores a moment. This is compiled once for a pattern, and not for each caller of `at`.
    #[inline(never)]
    fn visit(&self, event: u32, visit: &mut dyn FnMut(&Shot<'_, L>)) {
        self.trace.with_shot(event, |_: &L, shot| visit(shot));
    }

    /// Reads the cluster as it was just before `event`.
    pub fn with_world_before<T>(&self, event: u32, read: impl FnOnce(&World<L>) -> T) -> T {
        self.at(event, |shot| read(shot.before))
    }

    /// Returns the time that passes between two events.
    pub fn time_between(&self, from: u32, to: u32) -> Span {
        self.trace.record(to).time.since(self.trace.record(from).time)
    }
}
