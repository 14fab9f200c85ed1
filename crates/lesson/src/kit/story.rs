//! Constructors for a pattern's story and script. The story narrates a run in short parts. The
//! script lists the scheduled commands and faults.
//!
//! Parts are declared by id, and their wording comes from the pattern's
//! [`Phrases`](crate::lesson::Phrases).

use crate::lesson::{Beat, Cue, Moment};
use sim::{Intervention, NodeId, Protocol, Span, Time};

/// Creates the story part `id`. It occurs at the first moment for which `when` returns a caption.
pub fn part<P: Protocol>(id: &'static str, when: fn(&Moment<'_, P>) -> Option<String>) -> Beat<P> {
    Beat { title: id, when, text_if_absent: "" }
}

/// Calls `find` with each note of this step and the node that announced the note. Returns the first
/// result that is not `None`.
pub fn find_note<P: Protocol, T>(
    now: &Moment<'_, P>,
    find: impl Fn(NodeId, &P::Note) -> Option<T>,
) -> Option<T> {
    now.notes().find_map(|(node, note)| find(node, note))
}

/// Schedules `command` for `node`, at `time` after the start of the run.
pub fn command_at<P: Protocol>(time: Span, node: NodeId, command: P::Command) -> Cue<P> {
    Cue::at(Time(time.0), Intervention::Command(node, command))
}
