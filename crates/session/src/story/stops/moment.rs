//! Names a moment of a run by what happens in it, so that it survives a change of other events.
//!
//! ```text
//! accepted             the first event with a note about this fact
//! accepted at C #2     the second such event at node C; `#last` is the last
//! part write           the event of the adaptive story's part with this id
//! breaks fresh         the event that breaks this guarantee
//! line on-reply        a step that reaches this line of the pseudocode
//! message A-B          the arrival or the loss of a message from A to B
//! event crash          a crash; also `restart`, `pause`, `resume`, `split`, `repair`, `clock`,
//!                      `disk`, `request`, `loss`, `timer` and `fsync`
//! start, end           the run's opening, and its last event
//! ```

use lesson::run::Trace;
use lesson::run::fault_kinds::FaultKind;
use lesson::run::trace::{FaultIntervalKind, RecordKind, StoryPart};

pub(super) struct Moment<'t> {
    kind: &'t str,
    name: &'t str,
    /// The code of the node.
    node: Option<&'t str>,
    /// Number of earlier occurrences, or `None` for the last one.
    skipped: Option<usize>,
}

impl<'t> Moment<'t> {
    pub fn parse(text: &'t str) -> Option<Moment<'t>> {
        let (text, occurrence) = text.split_once(" #").unwrap_or((text, "1"));
        let skipped = match occurrence {
            "last" => None,
            number => Some(number.parse::<usize>().ok()?.checked_sub(1)?),
        };
        let (text, node) = text.split_once(" at ").map_or((text, None), |it| (it.0, Some(it.1)));
        let (kind, name) = text.split_once(' ').unwrap_or(("", text));
        Some(Moment { kind, name, node, skipped })
    }

    pub fn find(&self, trace: &Trace) -> Option<u32> {
        let node = match self.node {
            Some(code) => Some(trace.node_by_code(code)?),
            None => None,
        };
        let at_node = |event: &u32| node.is_none() || trace.record(*event).node == node;
        let mut events = (0..=trace.last()).filter(at_node).filter(|it| self.is_at(trace, *it));
        match self.skipped {
            Some(count) => events.nth(count),
            None => events.next_back(),
        }
    }

    /// Returns the adaptive part at `event` that this moment names.
    pub fn part<'r>(&self, trace: &'r Trace, event: u32) -> Option<&'r StoryPart> {
        let is_named =
            |part: &&StoryPart| part.name == self.name && part.trigger_event == Some(event);
        trace.parts.iter().find(is_named).filter(|_| self.kind == "part")
    }

    fn is_at(&self, trace: &Trace, event: u32) -> bool {
        let record = trace.record(event);
        match (self.kind, self.name) {
            ("", "start") => event == trace.opening_event,
            ("", "end") => event == trace.last(),
            ("", fact) => record.notes.iter().any(|note| note.fact_id == fact),
            ("part", _) => self.part(trace, event).is_some(),
            ("breaks", id) => {
                record.violated_guarantees.iter().any(|it| trace.verdicts[*it as usize].name == id)
            }
            ("line", id) => trace
                .algorithm
                .line(id)
                .is_some_and(|it| record.pseudocode_lines.intersects(it.bit)),
            ("message", ends) => ends_message(trace, event, ends),
            ("event", kind) => is_of_kind(trace, event, kind),
            _ => false,
        }
    }
}

fn ends_message(trace: &Trace, event: u32, ends: &str) -> bool {
    let record = trace.record(event);
    let Some((id, (from, to))) = record.message.zip(ends.split_once('-')) else { return false };
    let name = trace.messages[id as usize].name;
    let is_named =
        trace.node_by_code(from) == Some(name.from) && trace.node_by_code(to) == Some(name.to);
    is_named && record.kind != RecordKind::MessageFault
}

fn is_of_kind(trace: &Trace, event: u32, kind: &str) -> bool {
    if kind == "crash" {
        // A node can also crash in the middle of a step.
        let mut begun =
            trace.fault_intervals.iter().filter(|interval| interval.start_event == event);
        return begun.any(|interval| matches!(interval.kind, FaultIntervalKind::Down(_)));
    }
    let own = match (trace.record(event).kind, trace.fault_kind(event)) {
        (RecordKind::Command, _) => "request",
        (RecordKind::Lost, _) => "loss",
        (RecordKind::Timer, _) => "timer",
        (RecordKind::Fsynced, _) => "fsync",
        (_, Some(FaultKind::Restart)) => "restart",
        (_, Some(FaultKind::Pause)) => "pause",
        (_, Some(FaultKind::Resume)) => "resume",
        (_, Some(FaultKind::Partition | FaultKind::CutConnections)) => "split",
        (_, Some(FaultKind::Repair)) => "repair",
        (_, Some(FaultKind::Clock)) => "clock",
        (_, Some(FaultKind::Disk)) => "disk",
        _ => return false,
    };
    own == kind
}
