//! The conditions `has=NAME`, which only the settings or the typed state can decide.

use crate::FailureDetector;
use crate::engine::message::{MONITOR, Note};
use crate::engine::service::Process;
use crate::engine::swim::member_status::State;
use crate::engine::swim::{self, Source};
use lesson::run::trace::FaultIntervalKind;
use lesson::{Conditions, DerivedFact};
use sim::NodeId;

type Shot<'s> = lesson::Shot<'s, FailureDetector>;

pub(crate) const CONDITIONS: Conditions<FailureDetector> = Conditions {
    names: &["was-running", "new-instance", "sender-survived", "pings-stopped", "ends-suspicion"],
    holds,
    derived_facts,
};

fn holds(_: &FailureDetector, shot: &Shot<'_>, name: &str) -> bool {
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

/// Returns these facts:
///
/// - `gives-up-on`: The monitor suspects the second node, or a member declares it dead.
fn derived_facts(_: &FailureDetector, shot: &Shot<'_>) -> Vec<DerivedFact> {
    let fact = |&(event, node, ref note): &(u32, _, Note)| {
        let silent = match *note {
            Note::Suspected { service, .. } => service,
            Note::Swim(swim::Note::Misses { about, .. }) => about,
            Note::Swim(swim::Note::Learns {
                about,
                is,
                from: Source::Silence | Source::Unrefuted(_),
                ..
            }) if is.state == State::Dead => about,
            _ => return None,
        };
        Some(DerivedFact::new("gives-up-on", event, node).to(silent))
    };
    shot.notes().iter().filter_map(fact).collect()
}
