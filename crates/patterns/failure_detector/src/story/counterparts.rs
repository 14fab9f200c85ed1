//! Translates the user's interventions when the detector changes. Service 2 corresponds to Member
//! 2, and a stopped process to a crashed member.

use crate::Detector;
use crate::engine::message::FIRST;
use lesson::live::{Act, Target};
use lesson::{Arg, Values};
use sim::{NodeId, Span};

/// Implements [`Lesson::adapt_act`](lesson::Lesson::adapt_act).
pub(crate) fn adapt(old: &Act, same: Option<Act>, values: [&Values; 2]) -> Option<Act> {
    match values.map(|it| it.choice::<Detector>("detector")) {
        [Detector::Phi, Detector::Swim] => for_members(old, values[1].count("members")),
        [Detector::Swim, Detector::Phi] => for_services(old, values[1].count("services")),
        _ => same,
    }
}

/// Implements [`Lesson::duration_of`](lesson::Lesson::duration_of).
pub(crate) fn duration(act: &Act) -> Option<Span> {
    let Act::Command(_, "gc", args) = act else { return None };
    let [Arg::Number(ms)] = args[..] else { return None };
    Some(Span::ms(ms.unsigned_abs()))
}

fn for_members(act: &Act, members: u32) -> Option<Act> {
    let member = |service: &Target| {
        let index = service.node()?.0.checked_sub(FIRST)?;
        (u32::from(index) < members).then(|| NodeId(index).into())
    };
    match act.map_targets(&member)? {
        Act::Command(it, "stop", _) => Some(Act::Crash(it)),
        Act::Command(it, "gc", _) => Some(Act::Pause(it)),
        Act::Command(it, "restore", _) => Some(Act::Restart(it)),
        other => if_shared(other),
    }
}

fn for_services(act: &Act, services: u32) -> Option<Act> {
    let service = |member: &Target| {
        let index = member.node()?.0;
        (u32::from(index) < services).then(|| NodeId(FIRST + index).into())
    };
    match act.map_targets(&service)? {
        // The orchestrator can replace a stopped process, but not a crashed machine.
        Act::Crash(it) => Some(Act::command(it, "stop", [])),
        Act::Restart(it) => Some(Act::command(it, "restore", [])),
        other => if_shared(other),
    }
}

/// Returns `act` if it means the same to both detectors. They have no message, no single connection
/// and no command in common.
fn if_shared(act: Act) -> Option<Act> {
    let is_own =
        matches!(act, Act::Command(..) | Act::Message(..) | Act::Cut(..) | Act::CrashAfter(..));
    (!is_own).then_some(act)
}
