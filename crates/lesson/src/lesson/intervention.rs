//! Parses an intervention, such as `12ms.crash.E`, into a pattern's own types.
//! [`crate::link::intervention`] has the syntax.

use super::interface::Lesson;
use crate::link::intervention::{AnyIntervention, Parsed, Target, parse_with_fallback, verb_of};
use crate::link::node_info::NodeInfo;
use sim::fault::{Fault, Intervention};
use sim::time::{NodeId, Time};

/// Parses one intervention. The error is a message for the user, and does not repeat `text`.
pub fn parse<L: Lesson>(
    lesson: &L,
    cast: &[NodeInfo],
    text: &str,
) -> Result<(Time, Intervention<L>), String> {
    parse_with_warning(lesson, cast, text).map(|(time, intervention, _)| (time, intervention))
}

/// Like `parse`, but also returns a warning if `text` is ambiguous.
pub fn parse_with_warning<L: Lesson>(
    lesson: &L,
    cast: &[NodeInfo],
    text: &str,
) -> Result<(Time, Intervention<L>, Option<String>), String> {
    let explain = |why: String| {
        (const { L::CONTROLS.why_unavailable })(lesson, &verb_of(text)).map_or(why, String::from)
    };
    let Parsed { time, intervention, warning, .. } =
        parse_with_fallback(&|| lesson.commands(), cast, text).map_err(explain)?;
    Ok((time, convert(lesson, cast, &intervention)?, warning))
}

/// Returns `intervention` in the pattern's types. The error is a message for the user.
pub fn resolve<L: Lesson>(
    lesson: &L,
    cast: &[NodeInfo],
    intervention: &AnyIntervention,
) -> Result<Intervention<L>, String> {
    let commands = if matches!(intervention, AnyIntervention::Command(..)) {
        lesson.commands()
    } else {
        Vec::new()
    };
    if !intervention.is_valid(&commands, cast) {
        return Err("it does not apply with these settings".to_string());
    }
    convert(lesson, cast, intervention)
}

fn convert<L: Lesson>(
    lesson: &L,
    cast: &[NodeInfo],
    intervention: &AnyIntervention,
) -> Result<Intervention<L>, String> {
    Ok(match intervention {
        AnyIntervention::Command(Target::Node(node), verb, args) => {
            Intervention::Command(*node, lesson.command(verb, args)?)
        }
        AnyIntervention::MessageFault(message, message_fault) => {
            Intervention::MessageFault(*message, *message_fault)
        }
        _ => Intervention::Fault(
            match fault(intervention, cast).ok_or("it works only in free play")? {
                Fault::Cut(mut pairs) => {
                    pairs.retain(|(from, to)| (const { L::CONTROLS.can_cut })(lesson, *from, *to));
                    Fault::Cut(pairs)
                }
                other => other,
            },
        ),
    })
}

fn fault(intervention: &AnyIntervention, cast: &[NodeInfo]) -> Option<Fault> {
    let nodes = |all: &[Target]| all.iter().map(Target::node).collect::<Option<Vec<_>>>();
    Some(match intervention {
        AnyIntervention::Crash(it) => Fault::Crash(it.node()?),
        AnyIntervention::CrashAfter(it, sends) => Fault::CrashAfter(it.node()?, *sends),
        AnyIntervention::Restart(it) => Fault::Restart(it.node()?),
        AnyIntervention::Pause(it) => Fault::Pause(it.node()?),
        AnyIntervention::Resume(it) => Fault::Resume(it.node()?),
        AnyIntervention::Heal => Fault::Heal,
        AnyIntervention::SetClock(it, offset_us, rate_ppm) => {
            Fault::Clock(it.node()?, *offset_us, *rate_ppm)
        }
        AnyIntervention::SetFsyncLatency(it, latency) => Fault::Disk(it.node()?, *latency),
        AnyIntervention::CutConnections(from, to) => Fault::Cut(pairs(&nodes(from)?, &nodes(to)?)),
        AnyIntervention::Partition(groups) => {
            let groups = groups.iter().map(|it| nodes(it)).collect::<Option<Vec<_>>>()?;
            let group = |node: &NodeId| groups.iter().rposition(|all| all.contains(node));
            let all: Vec<NodeId> = (0..).map(NodeId).take(cast.len()).collect();
            let mut cut = pairs(&all, &all);
            cut.retain(|(from, to)| group(from) != group(to));
            Fault::Cut(cut)
        }
        _ => return None,
    })
}

fn pairs(from: &[NodeId], to: &[NodeId]) -> Vec<(NodeId, NodeId)> {
    from.iter().flat_map(|a| to.iter().map(|b| (*a, *b))).collect()
}
