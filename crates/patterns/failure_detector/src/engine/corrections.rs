//! Detects the steps that a bug fix has changed since an earlier release. If the digest of a shared
//! link begins to differ at such a step, the page says that the link is from an earlier version.
//!
//! A member concludes that it was paused when a timer fires late. Earlier releases also concluded
//! this, wrongly, after its clock was set, and after a confirmation had moved a suspicion's
//! deadline into the past.

use super::message;
use crate::FailureDetector;
use crate::engine::message::Note::Swim;
use crate::engine::monitor_pause;
use crate::engine::protocol::Node;
use crate::engine::swim::{Member, Note};
use crate::settings::Detector;
use lesson::Moment;
use sim::{Event, Fault, LocalTime, NodeId, Outcome, Span};

type Now<'m> = Moment<'m, FailureDetector>;

/// Whether a bug fix makes this step behave differently than in an earlier release.
pub(crate) fn is_corrected(now: &Now<'_>) -> bool {
    match now.protocol.detector {
        // Released versions noticed a forward clock jump only if a timer was overdue, so a step
        // that reports such a jump may have gone differently in those versions.
        Detector::Phi => {
            now.notes().any(|(_, note)| matches!(note, message::Note::SetForward { .. }))
                || monitor_pause::reads_backlog(now)
        }
        Detector::Swim => is_swim_corrected(now),
    }
}

fn is_swim_corrected(now: &Now<'_>) -> bool {
    let (
        Some(
            Event::Deliver { to: id, .. }
            | Event::Timer { node: id, .. }
            | Event::Fsynced { node: id, .. }
            | Event::Command { node: id, .. }
            | Event::Fault(Fault::Restart(id)),
        ),
        Outcome::TookEffect,
    ) = (&now.step.event, now.step.applied.outcome)
    else {
        return false;
    };
    let Node::Member(member) = now.world.node(*id) else { return false };
    moves_deadline(now, member) || first_reads_set_clock(now, *id, member)
}

/// Whether a confirmation has moved a deadline so far into the past that it had to be extended.
fn moves_deadline(now: &Now<'_>, member: &Member) -> bool {
    now.notes().any(|(_, note)| {
        let Swim(Note::Confirmed { about, left: Span(0), .. }) = note else { return false };
        member.suspicions.get(about).is_some_and(|suspicion| suspicion.forgiven > Span(0))
    })
}

/// Whether the member may read its clock for the first time since that clock was set. It does so
/// within one period, unless it was paused, was not in the group, or has stopped probing.
fn first_reads_set_clock(now: &Now<'_>, id: NodeId, member: &Member) -> bool {
    let (clock, config) = (&now.world.slot(id).clock, &now.protocol.swim);
    let set_at = clock.monotonic(clock.past_or_future_true_time(LocalTime(0)));
    let since_set = clock.monotonic(now.step.time).since(set_at);
    let was_paused = |(_, note): (NodeId, &_)| {
        matches!(note, &Swim(Note::Asleep { .. } | Note::Overlooks { .. }))
    };
    clock.offset_us() != 0
        && (since_set.0 <= config.period.0 + config.pause_tolerance().0
            || now.notes().any(was_paused)
            || member.periods == 0
            || member.periods == config.periods)
}
