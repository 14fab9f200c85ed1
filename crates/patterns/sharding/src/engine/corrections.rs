//! Recognizes the steps that an earlier release handled differently, for the sake of stored links.

use crate::Sharding;
use crate::engine::message::{Note, Timer};
use lesson::Moment;
use sim::Event;

/// Earlier releases never fetched the map, and lost postponed changes in a crash.
pub(crate) fn is_corrected(moment: &Moment<'_, Sharding>) -> bool {
    matches!(moment.step.event, Some(Event::Timer { timer: Timer::FetchMap(_), .. }))
        || moment
            .notes()
            .any(|(_, note)| matches!(note, Note::Rerouted { .. } | Note::KeptChanges(_)))
}
