//! Translates the user's interventions when the detector changes. Service 2 corresponds to Member
//! 2, and a stopped process to a crashed member.

use crate::Detector;
use crate::engine::message::FIRST;
use lesson::live::{AnyIntervention, Target};
use lesson::{Arg, Values};
use sim::{NodeId, Span};

/// Implements [`Controls::adapt_intervention`](lesson::Controls::adapt_intervention).
pub(crate) fn adapt(
    old: &AnyIntervention,
    same: Option<AnyIntervention>,
    values: [&Values; 2],
) -> Option<AnyIntervention> {
    match values.map(|it| it.choice::<Detector>("detector")) {
        [Detector::Phi, Detector::Swim] => for_members(old, values[1].count("members")),
        [Detector::Swim, Detector::Phi] => for_services(old, values[1].count("services")),
        _ => same,
    }
}

/// Implements [`Controls::fault_duration`](lesson::Controls::fault_duration).
pub(crate) fn duration(intervention: &AnyIntervention) -> Option<Span> {
    let AnyIntervention::Command(_, "gc", args) = intervention else { return None };
    let [Arg::Number(ms)] = args[..] else { return None };
    Some(Span::ms(ms.unsigned_abs()))
}

fn for_members(intervention: &AnyIntervention, members: u32) -> Option<AnyIntervention> {
    let member = |service: &Target| {
        let index = service.node()?.0.checked_sub(FIRST)?;
        (u32::from(index) < members).then(|| NodeId(index).into())
    };
    match intervention.map_targets(&member)? {
        AnyIntervention::Command(it, "stop", _) => Some(AnyIntervention::Crash(it)),
        AnyIntervention::Command(it, "gc", _) => Some(AnyIntervention::Pause(it)),
        AnyIntervention::Command(it, "restore", _) => Some(AnyIntervention::Restart(it)),
        other => if_shared(other),
    }
}

fn for_services(intervention: &AnyIntervention, services: u32) -> Option<AnyIntervention> {
    let service = |member: &Target| {
        let index = member.node()?.0;
        (u32::from(index) < services).then(|| NodeId(FIRST + index).into())
    };
    match intervention.map_targets(&service)? {
        // The orchestrator can replace a stopped process, but not a crashed machine.
        AnyIntervention::Crash(it) => Some(AnyIntervention::command(it, "stop", [])),
        AnyIntervention::Restart(it) => Some(AnyIntervention::command(it, "restore", [])),
        other => if_shared(other),
    }
}

/// Returns `intervention` if it means the same to both detectors. They have no message, no single
/// connection and no command in common.
fn if_shared(intervention: AnyIntervention) -> Option<AnyIntervention> {
    let is_own = matches!(
        intervention,
        AnyIntervention::Command(..)
            | AnyIntervention::MessageFault(..)
            | AnyIntervention::CutConnections(..)
            | AnyIntervention::CrashAfter(..)
    );
    (!is_own).then_some(intervention)
}
