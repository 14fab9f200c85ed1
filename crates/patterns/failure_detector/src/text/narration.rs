//! The conditions of `narration.txt` that only the typed state can decide.

use crate::FailureDetector;
use crate::engine::message::{MONITOR, Note};
use crate::engine::service::Process;
use crate::engine::swim;
use crate::engine::swim::member_status::State;
use lesson::run::trace::FaultIntervalKind;
use sim::NodeId;

type Shot<'s> = lesson::Shot<'s, FailureDetector>;

/// Decides the condition `has=NAME`.
pub(crate) fn has(_: &FailureDetector, shot: &Shot<'_>, name: &str) -> bool {
    let Some(node) = shot.trace.record(shot.event).node else { return false };
    if name == "was-running" {
        let process = shot.before.node(node).service().map(|it| it.process);
        return shot.before.is_up(node) && process == Some(Process::Running);
    }
    let holds = |note: &Note| match (name, note) {
        ("new-instance", Note::Heard { service, newest, .. }) => {
            let watch = shot.before.node(MONITOR).monitor().and_then(|it| it.watches.get(service));
            watch.is_some_and(|watch| newest.0 > watch.newest.0)
        }
        ("sender-survived", Note::Heard { service, .. }) => !crashed_since_sending(shot, *service),
        ("pings-stopped", Note::Swim(swim::Note::Probes { target, .. })) => {
            !shot.world.is_up(*target)
        }
        ("ends-suspicion", Note::Swim(swim::Note::Learns { was: Some(was), is, .. })) => {
            (was.state, is.state) == (State::Suspect, State::Alive)
        }
        _ => false,
    };
    shot.find_current_note(|_, note| holds(note).then_some(())).is_some()
}

/// Whether the machine or the process of `service` has crashed since it sent the event's message.
fn crashed_since_sending(shot: &Shot<'_>, service: NodeId) -> bool {
    let message = shot.trace.record(shot.event).message;
    let sent = message.map_or(0, |id| shot.trace.messages[id as usize].send_event);
    let since = sent..=shot.event;
    let mut faults = shot.trace.fault_intervals.iter();
    let mut notes = shot.notes().iter().rev().take_while(|(at, ..)| since.contains(at));
    faults.any(|it| it.kind == FaultIntervalKind::Down(service) && since.contains(&it.start_event))
        || notes.any(|(_, by, note)| *by == service && *note == Note::Stopped)
}
