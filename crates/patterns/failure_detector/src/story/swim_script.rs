//! The faults of the default SWIM run: one member crashes and restarts, and then another is paused.

use super::adaptive::swim::{Now, is_dead_to_all, marked_dead, notes};
use crate::engine::swim::member_status::State;
use crate::engine::swim::message::Note;
use crate::{Detector, FailureDetector, Workload};
use lesson::Cue;
use sim::{Fault, Intervention, NodeId, Span, Time};

/// Number of SWIM protocol periods (rounds of pings) before the scripted crash.
pub(crate) const CRASH_AFTER: u64 = 2;

/// The member that is paused later in the story.
const PAUSED_MEMBER: NodeId = NodeId(1);

/// Returns the member that crashes, which has the highest id.
fn victim(protocol: &FailureDetector) -> NodeId {
    NodeId(protocol.swim.members - 1)
}

/// Returns the default script. Its events are timed in periods, so the story is the same for any
/// period length.
pub(crate) fn script(protocol: &FailureDetector) -> Vec<Cue<FailureDetector>> {
    let (period, victim) = (protocol.swim.period, victim(protocol));
    let fault = |fault| Intervention::Fault(fault);
    let all_know = move |now: &Now| {
        notes(now).any(|(_, note)| marked_dead(note) == Some(victim)) && is_dead_to_all(now, victim)
    };
    let has_rejoined = move |now: &Now| {
        notes(now).any(|(who, note)| {
            let joined = matches!(note, Note::Joined { .. } | Note::Founds);
            let heard = matches!(note, Note::HearsAgain { about } if *about == victim);
            (joined && who == victim) || heard
        })
    };
    let crash = Cue::at(Time(period.0 * CRASH_AFTER), fault(Fault::Crash(victim)));
    match protocol.workload {
        Workload::Scenario => {}
        Workload::Probe => return vec![crash],
        Workload::Empty => return Vec::new(),
    }
    vec![
        crash,
        Cue::after_condition(all_know, period, fault(Fault::Restart(victim))),
        Cue::after_condition(has_rejoined, period.times(3), fault(Fault::Pause(PAUSED_MEMBER))),
        Cue::after_condition(
            |now| !now.world.is_up(PAUSED_MEMBER) && was_marked_not_alive(now, PAUSED_MEMBER),
            Span(period.0 / 2),
            fault(Fault::Resume(PAUSED_MEMBER)),
        ),
    ]
}

/// Returns the line and the link text of each fault of [`script`] that waits for a condition.
pub(super) fn conditional_faults(protocol: &FailureDetector) -> Vec<(u32, String)> {
    if protocol.detector != Detector::Swim {
        return Vec::new();
    }
    let text = |(line, cue): (u32, Cue<FailureDetector>)| {
        let Cue::AfterCondition(_, _, Intervention::Fault(fault)) = cue else { return None };
        let (verb, id) = match fault {
            Fault::Restart(id) => ("restart", id),
            Fault::Pause(id) => ("pause", id),
            Fault::Resume(id) => ("resume", id),
            _ => return None,
        };
        Some((line, format!("{verb}.M{}", id.0 + 1)))
    };
    (1..).zip(script(protocol)).filter_map(text).collect()
}

/// Returns whether a member marked `who` as suspect, dead or left in this step.
pub(crate) fn was_marked_not_alive(now: &Now, who: NodeId) -> bool {
    notes(now).any(|(_, note)| match note {
        Note::Learns { about, is, .. } => *about == who && is.state != State::Alive,
        Note::Misses { about, .. } => *about == who,
        _ => false,
    })
}
