//! Exports a run as JSON (`--json`). The other text exports share its wording for verdicts, for why
//! a run ended and for why a message was lost. Two parts of the document are defined elsewhere:
//! `cards` in `crates/lesson/src/lesson/inspect.rs`, and `costs` in
//! `crates/lesson/src/lesson/metric.rs`.
//!
//! docs/json.md describes the JSON schema, and tests keep the schema from changing. Fields
//! may be added, but are never changed or removed.

use super::questions::{added_parts, questions};
use lesson::inspect::Card;
use lesson::link::Link;
use lesson::link::complaint::Complaint;
use lesson::metric::{Costs, Metric};
use lesson::run::digest::digest;
use lesson::run::trace::{
    FaultInterval, FaultIntervalKind, MessageOutcome, MessageRole, Record, RecordKind, Trace,
    Verdict, VerdictStatus,
};
use serde::Serialize;
use sim::lines::Lines;
use sim::simulation::{LossReason, RunEndReason};
use sim::time::NodeId;
use std::collections::BTreeMap;

pub use super::questions::{NarratorPartLine, QuestionLine};
pub use super::seed_line::SeedLine;
pub use super::transcript::transcript;

/// The JSON document of a run. `--json` appends the field `story`.
#[derive(Serialize)]
pub struct Document<'t> {
    /// The link, without default values.
    pub link: String,
    /// The invalid parts of the link.
    pub complaints: &'t [Complaint],
    /// The code, name and kind of each node, in order of ids.
    pub cast: Vec<NodeLine<'t>>,
    /// Every event.
    pub events: Vec<EventLine<'t>>,
    /// Every message.
    pub messages: Vec<MessageLine<'t>>,
    /// The intervals during which a node or the network was faulty.
    #[serde(rename = "stretches")]
    pub fault_intervals: Vec<FaultIntervalLine<'t>>,
    /// The intervals of node states, such as holding a lease.
    pub lasted: Vec<StateIntervalLine<'t>>,
    /// The final state of each node, in order of ids.
    pub cards: &'t [Card],
    /// The parts of the story, as they occurred in this run.
    pub captions: Vec<StoryPartLine<'t>>,
    /// Every guarantee, with its verdict.
    pub properties: Vec<VerdictLine<'t>>,
    /// The run's costs.
    pub costs: Costs,
    /// The run's metrics, by name.
    #[serde(serialize_with = "crate::key_order::metrics")]
    pub metrics: BTreeMap<&'static str, Option<f64>>,
    /// The reason that the run ended.
    pub end: &'static str,
    /// The digest that a shared link carries.
    pub digest: String,
    /// The story's questions. An imported log's document omits the field.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub questions: Option<Vec<QuestionLine<'t>>>,
    /// The parts that the shared narrator adds. An imported log's document omits the field.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub faults: Option<Vec<NarratorPartLine>>,
}

/// A node.
#[derive(Serialize)]
pub struct NodeLine<'t> {
    code: &'t str,
    name: &'t str,
    kind: &'t str,
}

/// An event.
#[derive(Serialize)]
pub struct EventLine<'t> {
    index: u32,
    time_us: u64,
    node: Option<&'t str>,
    kind: &'static str,
    text: &'t str,
    notes: Vec<&'t str>,
    facts: Vec<&'t str>,
    cause: Option<u32>,
    before: Option<u32>,
    message: Option<u32>,
    sent: &'t [u32],
    clock: Option<BTreeMap<&'t str, u64>>,
    lines: Vec<&'static str>,
}

/// A message.
#[derive(Serialize)]
pub struct MessageLine<'t> {
    from: &'t str,
    to: &'t str,
    ordinal: u32,
    label: &'t str,
    sent_by: u32,
    sent_us: u64,
    arrived_by: Option<u32>,
    lost_by: Option<u32>,
    lost_why: Option<&'static str>,
    copy_of: Option<u32>,
    #[serde(rename = "look")]
    role: &'static str,
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    routine: bool,
    #[serde(skip_serializing_if = "Option::is_none")]
    held_us: Option<u64>,
    #[serde(skip_serializing_if = "Option::is_none")]
    due_us: Option<u64>,
    title: &'t str,
}

/// An interval during which a node or the network was faulty.
#[derive(Serialize)]
pub struct FaultIntervalLine<'t> {
    what: &'static str,
    #[serde(skip_serializing_if = "Option::is_none")]
    node: Option<&'t str>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    links: Vec<[&'t str; 2]>,
    from: u32,
    to: Option<u32>,
}

/// An interval of a node's state.
#[derive(Serialize)]
pub struct StateIntervalLine<'t> {
    node: &'t str,
    what: &'t str,
    #[serde(skip_serializing_if = "<[String]>::is_empty")]
    strands: &'t [String],
    from: u32,
    to: Option<u32>,
    #[serde(skip_serializing_if = "Option::is_none")]
    until_us: Option<u64>,
}

/// A part of the story.
#[derive(Serialize)]
pub struct StoryPartLine<'t> {
    id: Option<&'t str>,
    title: &'t str,
    text: &'t str,
    event: Option<u32>,
}

/// A guarantee and its verdict.
#[derive(Serialize)]
pub struct VerdictLine<'t> {
    id: Option<&'t str>,
    name: &'t str,
    title: &'t str,
    when: &'t str,
    promised: bool,
    why_not: Option<&'t str>,
    verdict: &'static str,
    event: Option<u32>,
    why: Option<&'t str>,
}

/// Returns the exported name of an event kind.
pub fn kind_word(kind: RecordKind) -> &'static str {
    match kind {
        RecordKind::Start => "start",
        RecordKind::Deliver => "deliver",
        RecordKind::Lost => "lost",
        RecordKind::Timer => "timer",
        RecordKind::Fsynced => "forced",
        RecordKind::Command => "command",
        RecordKind::Fault => "fault",
        RecordKind::MessageFault => "fate",
    }
}

/// Returns the exported name of a message's role.
pub fn role_word(role: MessageRole) -> &'static str {
    match role {
        MessageRole::Request => "request",
        MessageRole::Answer => "answer",
        MessageRole::Question => "question",
    }
}

/// Returns the exported name of a guarantee's status, and the event that decided it.
pub fn status_word(status: &VerdictStatus) -> (&'static str, Option<u32>) {
    match status {
        VerdictStatus::Held => ("holds", None),
        VerdictStatus::Broken(event, _) => ("broken", Some(*event)),
        VerdictStatus::Reached(event) => ("reached", Some(*event)),
        VerdictStatus::NeverReached => ("never reached", None),
        VerdictStatus::Unjudged(_) => ("not judged", None),
    }
}

/// Returns the exported description of why a run ended.
pub fn end_word(end: RunEndReason) -> &'static str {
    match end {
        RunEndReason::NothingPending => "quiet",
        RunEndReason::Settled => "settled",
        RunEndReason::MessagesHeld => "waiting for messages that are held",
        RunEndReason::EventLimit => "the bound on events was reached",
        RunEndReason::MessageLimit => "the bound on messages was reached",
        RunEndReason::TimeLimit => "the bound on time was reached",
    }
}

/// Returns `name` as the id of a story part. Returns `None` if `name` equals `title`, which means
/// that the part has no id of its own.
fn id<'t>(name: &'t str, title: &str) -> Option<&'t str> {
    Some(name).filter(|name| *name != title)
}

fn verdict_line(verdict: &Verdict) -> VerdictLine<'_> {
    let (word, event) = status_word(&verdict.status);
    let why = match &verdict.status {
        VerdictStatus::Broken(_, why) | VerdictStatus::Unjudged(why) => Some(why.as_str()),
        _ => None,
    };
    VerdictLine {
        id: verdict.id,
        name: verdict.export_name,
        title: verdict.title,
        when: verdict.when,
        promised: verdict.promised.is_ok(),
        why_not: verdict.promised.as_ref().err().map(String::as_str),
        verdict: word,
        event,
        why,
    }
}

fn fault_interval_line<'t>(trace: &'t Trace, interval: &FaultInterval) -> FaultIntervalLine<'t> {
    let code = |node: &NodeId| trace.cast[node.index()].code.as_str();
    let (what, node, links) = match &interval.kind {
        FaultIntervalKind::Down(node) => ("down", Some(node), Vec::new()),
        FaultIntervalKind::Paused(node) => ("paused", Some(node), Vec::new()),
        FaultIntervalKind::ClockSkewed(node) => ("clock", Some(node), Vec::new()),
        FaultIntervalKind::SlowDisk(node) => ("disk", Some(node), Vec::new()),
        FaultIntervalKind::Cut(links) => {
            ("cut", None, links.iter().map(|(from, to)| [code(from), code(to)]).collect())
        }
    };
    FaultIntervalLine {
        what,
        node: node.map(code),
        links,
        from: interval.start_event,
        to: interval.end_event,
    }
}

impl<'t> Document<'t> {
    /// Builds the document for `trace`, which is the run of `link`.
    pub fn new(link: &Link, trace: &'t Trace) -> Document<'t> {
        Document {
            questions: Some(questions(trace)),
            faults: Some(added_parts(trace)),
            ..Document::without_narration(link, trace)
        }
    }

    /// Builds the document without `questions` and `faults`, as for an imported log.
    pub fn without_narration(link: &Link, trace: &'t Trace) -> Document<'t> {
        let code = |node: NodeId| trace.cast[node.index()].code.as_str();
        let events = (0..).zip(&trace.records).map(|(index, record)| EventLine {
            index,
            time_us: record.time.0,
            node: record.node.map(code),
            kind: kind_word(record.kind),
            text: &record.text,
            notes: record.notes.iter().map(|note| note.text.as_str()).collect(),
            facts: facts(record),
            cause: record.cause,
            before: record.previous_at_node,
            message: record.message,
            sent: &record.sent,
            clock: clock(trace, index),
            lines: executed_lines(trace, record.pseudocode_lines),
        });
        let messages = trace.messages.iter().map(|message| {
            let (arrived_by, lost_by, lost_why) = match message.outcome {
                MessageOutcome::Arrived(event) => (Some(event), None, None),
                MessageOutcome::Lost(event, loss) => (None, Some(event), Some(loss_word(loss))),
                MessageOutcome::InFlight(_) => (None, None, None),
            };
            let due = match message.outcome {
                MessageOutcome::InFlight(due) => due,
                _ => None,
            };
            MessageLine {
                from: code(message.name.from),
                to: code(message.name.to),
                ordinal: message.name.ordinal,
                label: &message.label,
                sent_by: message.send_event,
                sent_us: message.sent_at.0,
                arrived_by,
                lost_by,
                lost_why,
                copy_of: message.copy_of,
                role: role_word(message.role),
                routine: message.is_routine,
                held_us: message.held_at.map(|held| held.0),
                due_us: due.map(|due| due.0),
                title: trace.message_title(message),
            }
        });
        let actors = trace.cast.iter();
        let actors =
            actors.map(|info| NodeLine { code: &info.code, name: &info.name, kind: info.kind });
        let state_intervals = trace.state_intervals.iter().map(|interval| StateIntervalLine {
            node: code(interval.node),
            what: &interval.state.words,
            strands: &interval.state.strands,
            from: interval.start_event,
            to: interval.end_event,
            until_us: interval.state.until.map(|until| until.0),
        });
        // Entries may only be appended, so the parts of `Lesson::beats` come first.
        let (declared, added): (Vec<_>, Vec<_>) =
            trace.parts.iter().partition(|part| trace.is_declared_part(part));
        let parts = declared.into_iter().chain(added);
        let captions = parts.map(|part| StoryPartLine {
            id: id(part.name, part.title),
            title: part.title,
            text: &part.text,
            event: part.trigger_event,
        });
        Document {
            link: link.to_string(),
            complaints: &trace.complaints,
            cast: actors.collect(),
            events: events.collect(),
            messages: messages.collect(),
            fault_intervals: trace
                .fault_intervals
                .iter()
                .map(|it| fault_interval_line(trace, it))
                .collect(),
            lasted: state_intervals.collect(),
            cards: &trace.first_and_last_cards()[1],
            captions: captions.collect(),
            properties: trace.verdicts.iter().map(verdict_line).collect(),
            costs: trace.costs,
            metrics: metrics(&trace.metrics),
            end: end_word(trace.end_reason),
            digest: digest(trace),
            questions: None,
            faults: None,
        }
    }
}

/// Returns the stable id (`fact`) of each note that a node reported in this event, such as
/// "commits". Skips notes without an id.
fn facts(record: &Record) -> Vec<&'static str> {
    let facts = record.notes.iter().map(|note| note.fact_id);
    facts.filter(|fact| !fact.is_empty()).collect()
}

/// Returns the ids of the pseudocode lines that were executed.
fn executed_lines(trace: &Trace, reached: Lines) -> Vec<&'static str> {
    let ran = reached.without(trace.algorithm.off);
    trace.algorithm.lines().filter(|line| ran.intersects(line.bit)).map(|line| line.id).collect()
}

/// Returns the vector clock after an event, by node code. Nodes not yet heard from have 0.
fn clock(trace: &Trace, at: u32) -> Option<BTreeMap<&str, u64>> {
    let mut named = BTreeMap::new();
    for (node, count) in trace.clock_nodes().iter().zip(trace.clock_entries(at)?) {
        named.insert(trace.cast[node.index()].code.as_str(), count);
    }
    Some(named)
}

pub(super) fn metrics(all: &[Metric]) -> BTreeMap<&'static str, Option<f64>> {
    let mut named = BTreeMap::new();
    // Insert one by one: `collect` would add a sort routine to the WebAssembly binary just for this
    // map.
    for metric in all {
        named.insert(metric.name, metric.value);
    }
    named
}

pub(crate) fn loss_word(loss: LossReason) -> &'static str {
    match loss {
        LossReason::Random => "lost on the way",
        LossReason::LinkCut => "the connection is cut",
        LossReason::ReceiverDown => "the receiver is down",
        LossReason::Dropped => "dropped by hand",
    }
}
