//! Tells each fault and repair that took effect, unless a shown part tells it.

use super::unrepaired::{isolated_nodes, unrepaired};
use super::{is_narrated, part};
use lesson::kit::words::english_list;
use lesson::narration::ENDING_PART_ID;
use lesson::run::fault_kinds::FaultKind;
use lesson::run::trace::{FaultIntervalKind, Message, MessageOutcome, StoryPart, Trace};
use lesson::text::quote_title_if_needed;
use sim::simulation::LossReason;
use sim::sorted::sort_by_key;

/// The id of the narrator's own part about a crash.
const CRASH: &str = "fault-crash";
/// The id of a part about lost messages.
pub(super) const LOSS: &str = "fault-drop";

/// A fault or a repair, at the event at which it took effect.
#[derive(Copy, Clone)]
struct Fault {
    kind: FaultKind,
    event: u32,
}

/// Returns the parts about the faults that `shown` leaves out, and one about those that remain at
/// the end. A part counts as telling the fault at its own event.
pub fn untold_fault_parts(trace: &Trace, shown: &[StoryPart]) -> Vec<StoryPart> {
    if !is_narrated(trace) {
        return Vec::new();
    }
    let mut untold = injected(trace);
    untold.extend(crashes(trace));
    untold.extend(losses(trace, shown));
    untold.retain(|fault| !is_told(trace, shown, *fault));
    sort_by_key(&mut untold, |fault| fault.event);
    let bursts = untold.chunk_by(|one, next| one.kind == next.kind && one.event + 1 == next.event);
    let mut parts: Vec<StoryPart> = bursts.map(|burst| tell(trace, shown, burst)).collect();
    parts.extend(unrepaired(trace));
    parts
}

/// Returns the interventions that took effect, except for crashes and losses. Those two can be
/// scheduled at one event and happen at a later one.
fn injected(trace: &Trace) -> Vec<Fault> {
    let events = trace
        .interventions
        .iter()
        .filter(|intervention| intervention.no_effect.is_none())
        .filter_map(|intervention| intervention.event);
    let all = events.filter_map(|event| Some(Fault { kind: trace.fault_kind(event)?, event }));
    all.filter(|fault| !matches!(fault.kind, FaultKind::Crash | FaultKind::Loss)).collect()
}

fn crashes(trace: &Trace) -> impl Iterator<Item = Fault> {
    let down =
        trace.fault_intervals.iter().filter(|it| matches!(it.kind, FaultIntervalKind::Down(_)));
    down.map(|interval| Fault { kind: FaultKind::Crash, event: interval.start_event })
}

/// Returns each message that an intervention dropped, and the first that was lost at random.
fn losses(trace: &Trace, shown: &[StoryPart]) -> Vec<Fault> {
    let events = |wanted: LossReason| {
        trace.messages.iter().filter_map(move |message| match message.outcome {
            MessageOutcome::Lost(event, loss) if loss == wanted => Some(event),
            _ => None,
        })
    };
    let is_any_told =
        events(LossReason::Random).any(|event| parts_at(shown, event).next().is_some());
    let first_random = events(LossReason::Random).min().filter(|_| !is_any_told);
    let all = events(LossReason::Dropped).chain(first_random);
    all.map(|event| Fault { kind: FaultKind::Loss, event }).collect()
}

/// Returns the parts at `event`, without the ending, which is about the whole run.
fn parts_at(shown: &[StoryPart], event: u32) -> impl Iterator<Item = &StoryPart> {
    shown
        .iter()
        .filter(move |part| part.trigger_event == Some(event) && part.name != ENDING_PART_ID)
}

fn is_told(trace: &Trace, shown: &[StoryPart], fault: Fault) -> bool {
    let mut parts = parts_at(shown, fault.event);
    // If a node crashes in the middle of a step, a part may be about the step alone.
    if fault.kind == FaultKind::Crash && trace.fault_kind(fault.event) != Some(FaultKind::Crash) {
        return parts.any(|part| tells_crash(trace, part));
    }
    parts.next().is_some()
}

fn tells_crash(trace: &Trace, part: &StoryPart) -> bool {
    part.name == CRASH || trace.plain_statements().crash_part_ids.contains(&part.name)
}

/// Tells faults of one kind at consecutive events, at the last of them.
fn tell(trace: &Trace, shown: &[StoryPart], burst: &[Fault]) -> StoryPart {
    let Fault { kind, event } = burst[burst.len() - 1];
    let (name, title) = heading(trace, kind, event);
    let event = if kind == FaultKind::Delay { after_open_question(shown, event) } else { event };
    part(name, title, text(trace, kind, burst), event)
}

/// Returns the event that decides the question that is open at `event`, or else `event`. Scripts
/// delay messages to stage the very race that a question is about, which must not interrupt it.
fn after_open_question(shown: &[StoryPart], event: u32) -> u32 {
    let asked = shown.iter().filter(|part| part.trigger_event.is_some_and(|at| at < event));
    let decided =
        asked.filter_map(|part| part.question.as_ref()?.revealed_answer).map(|(_, at)| at);
    decided.filter(|at| *at > event).min().unwrap_or(event)
}

/// Returns the id and the title of a part.
fn heading(trace: &Trace, kind: FaultKind, event: u32) -> (&'static str, &'static str) {
    match kind {
        FaultKind::Crash => (CRASH, "A crash"),
        FaultKind::Restart => ("fault-restart", "A restart"),
        FaultKind::Pause => ("fault-pause", "A pause"),
        FaultKind::Resume => ("fault-resume", "The pause ends"),
        FaultKind::Partition => ("fault-split", "The network splits"),
        FaultKind::CutConnections => ("fault-cut", "A connection is cut"),
        FaultKind::Repair if trace.record(event).node.is_none() => {
            ("fault-heal", "The network is repaired")
        }
        FaultKind::Repair | FaultKind::Disk => ("fault-disk", "A disk changes speed"),
        FaultKind::Clock => ("fault-clock", "A clock is changed"),
        FaultKind::Loss => (LOSS, "A message is lost"),
        FaultKind::Duplicate => ("fault-duplicate", "A message is duplicated"),
        FaultKind::Delay => ("fault-delay", "A message is delayed"),
        FaultKind::ImmediateDelivery => ("fault-deliver", "A message is delivered at once"),
    }
}

fn text(trace: &Trace, kind: FaultKind, burst: &[Fault]) -> String {
    let nodes = burst.iter().filter_map(|fault| trace.record(fault.event).node);
    let names: Vec<String> = nodes.map(|node| trace.name_in_fault_text(node)).collect();
    let (who, count) = (english_list(&names), burst.len());
    match (kind, count) {
        (FaultKind::Crash, 1) => {
            format!("{who} crashes, so it misses every message that arrives while it is down.")
        }
        (FaultKind::Crash, _) => {
            format!("{who} crash, so they miss every message that arrives while they are down.")
        }
        (FaultKind::Restart, 2..) => format!("{who} restart."),
        (FaultKind::Pause, 1) => {
            format!("{who} pauses. It keeps its memory, but does nothing until it resumes.")
        }
        (FaultKind::Loss, 3..) => format!("The network loses {count} messages."),
        (FaultKind::Delay, 3..) => format!("The network is set to delay {count} messages."),
        _ => burst.iter().map(|fault| sentence(trace, *fault)).collect::<Vec<_>>().join(" "),
    }
}

fn sentence(trace: &Trace, Fault { kind, event }: Fault) -> String {
    let record = trace.record(event);
    match kind {
        FaultKind::Loss => match record.message {
            Some(id) => loss(trace, &trace.messages[id as usize]),
            None => record.text.clone(),
        },
        FaultKind::Partition | FaultKind::CutConnections => cut(trace, event),
        _ => record.text.clone(),
    }
}

fn loss(trace: &Trace, message: &Message) -> String {
    let (from, to) = (trace.name(message.name.from), trace.name(message.name.to));
    let title = quote_title_if_needed(trace.message_title(message));
    let is_random = matches!(message.outcome, MessageOutcome::Lost(_, LossReason::Random));
    let remark = if is_random { " In this run, the network loses messages at random." } else { "" };
    format!("A message from {from} to {to} is lost: {title}.{remark}")
}

fn cut(trace: &Trace, event: u32) -> String {
    let pairs = trace.fault_intervals.iter().find_map(|interval| match &interval.kind {
        FaultIntervalKind::Cut(pairs) if interval.start_event == event => Some(pairs.as_slice()),
        _ => None,
    });
    if let Some([(from, to)]) = pairs {
        let (from, to) = (trace.name(*from), trace.name(*to));
        return format!("The connection from {from} to {to} is cut, so messages on it are lost.");
    }
    match isolated_nodes(trace, pairs.unwrap_or_default())[..] {
        [node] => format!(
            "{} is cut off from the rest of the network, so messages to it and from it are lost.",
            trace.name_in_fault_text(node)
        ),
        _ => format!("{} Messages that cross the cut are lost.", trace.record(event).text),
    }
}

#[cfg(test)]
mod tests {
    use crate::patterns::catalog;

    #[test]
    fn each_adaptive_story_has_the_crash_parts_that_it_declares() {
        for lesson in catalog().iter().filter(|it| !it.tables().phrases.parts.is_empty()) {
            let name = lesson.about().name;
            for id in lesson.tables().statements.crash_part_ids {
                assert!(
                    lesson.tables().phrases.parts.iter().any(|part| part.id == *id),
                    "{name}: {id}"
                );
            }
        }
    }
}
