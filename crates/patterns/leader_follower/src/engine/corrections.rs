//! Recognizes the steps that an earlier release handled differently, for the sake of stored links.

use crate::LeaderFollower;
use crate::engine::message::Timer;
use crate::engine::note::Note;
use lesson::Moment;
use sim::Event;

/// Earlier releases let a late or duplicated message overwrite a newer address. Their apps
/// never asked who leads, and their followers answered reads that were meant for the leader.
/// After an interrupted failover, their manager named the leader of an earlier epoch.
pub(crate) fn is_corrected(moment: &Moment<'_, LeaderFollower>) -> bool {
    use Note::{Duplicate, IgnoredRead, KeepsNewer, NamesNoLeader, Overtaken};
    matches!(moment.step.event, Some(Event::Timer { timer: Timer::FindLeader, .. }))
        || moment.notes().any(|(_, note)| {
            matches!(note, Duplicate(_) | Overtaken(_) | KeepsNewer { .. } | IgnoredRead)
                || matches!(note, NamesNoLeader { .. })
        })
}
