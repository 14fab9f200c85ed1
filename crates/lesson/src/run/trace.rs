//! The `Trace` and the types in it. A trace is a finished, immutable run without any
//! pattern-specific types. Views and exports read only the trace.

use super::cache::Cache;
use super::clocks::ClockHistory;
use super::countdowns::CountdownHistory;
use super::imported::ImportedData;
pub use super::intervals::StateInterval;
pub use super::records::Records;
pub use super::stage::StateQueries;
use super::titles::Titles;
pub use super::verdict::{Verdict, VerdictStatus};
use crate::lesson::Caption;
pub use crate::lesson::MessageRole;
use crate::lesson::algorithm::Algorithm;
use crate::lesson::chart::Chart;
use crate::lesson::inspect::{LegendSymbol, Tone};
use crate::lesson::metric::{Costs, Metric};
use crate::lesson::outline::NodeGroupOutline;
use crate::lesson::statement::Statements;
use crate::lesson::tree::{OPERATORS_MAX, OperatorDetail, Tree};
use crate::link::complaint::Complaint;
pub use crate::link::node_info::NodeInfo;
use crate::live::LiveRun;
use serde::{Deserialize, Serialize};
use sim::fault::MessageName;
use sim::lines::Lines;
use sim::machines::DevicesByNodeKind;
use sim::simulation::{LossReason, RunEndReason};
use sim::time::{NodeId, Time};
use sim::vector::VectorClock;
use std::rc::Rc;

/// The kind of an event.
#[derive(Copy, Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum RecordKind {
    /// The cluster starts.
    Start,
    /// A message arrives.
    Deliver,
    /// A message is lost.
    Lost,
    /// A timer fires.
    Timer,
    /// An fsync completes.
    Fsynced,
    /// A client command is issued.
    Command,
    /// A fault is injected or repaired.
    Fault,
    /// A message fault is injected, such as dropping or holding a message.
    MessageFault,
}

impl RecordKind {
    /// Whether an event of this kind runs the protocol's code at its node.
    pub fn runs_protocol_code(self) -> bool {
        use RecordKind::{Command, Deliver, Fsynced, Timer};
        matches!(self, Deliver | Timer | Fsynced | Command)
    }
}

/// A note that a node reported during a step.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct EventNote {
    /// The reporting node.
    pub node: NodeId,
    /// A stable id for what happened. Empty if the pattern has none.
    pub fact_id: &'static str,
    /// The id and the values of its sentence. An imported log has only the text.
    pub caption: Option<Caption>,
    /// The sentence shown to the learner.
    pub text: String,
    /// A short label for a flag on the diagram, if the note has one.
    pub flag_label: Option<String>,
    /// The flag's tone.
    pub tone: Tone,
}

/// One event.
#[derive(Clone, Debug)]
pub struct Record {
    /// The time of the event.
    pub time: Time,
    /// The kind of the event.
    pub kind: RecordKind,
    /// The node at which it happened, or `None` for a global event.
    pub node: Option<NodeId>,
    /// The id and the values of the caption. An imported log has only the text.
    pub caption: Option<Caption>,
    /// The text of the caption.
    pub text: String,
    /// The event that caused this one, for example by sending the message or arming the timer.
    pub cause: Option<u32>,
    /// The previous event at the same node, or the start event if there is none. For a global
    /// event, the previous global event. `None` for the start and for a message loss.
    pub previous_at_node: Option<u32>,
    /// The message that arrived, was lost or was the target of a message fault, as an index into
    /// `Trace::messages`.
    pub message: Option<u32>,
    /// The messages that the event sent, as indexes into `Trace::messages`.
    pub sent: Vec<u32>,
    /// The notes that nodes reported.
    pub notes: Vec<EventNote>,
    /// The text and tone of the node's badge, if the event changed the text. A badge sums up a
    /// node's state.
    pub badge: Option<(String, Tone)>,
    /// The node's vector clock after this step. `None` if the pattern has no clocks or no node took
    /// a step.
    pub clock: Option<VectorClock>,
    /// The intervention or script line behind this event, as an index into
    /// [`Trace::interventions`].
    pub intervention: Option<u32>,
    /// The pseudocode lines that the step reached, including disabled ones.
    pub pseudocode_lines: Lines,
    /// The guarantees first violated at this event, as indexes into [`Trace::verdicts`].
    pub violated_guarantees: Vec<u32>,
    /// Digest of this and every earlier event.
    pub running_digest: u64,
}

/// The final state of a message.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub enum MessageOutcome {
    /// It arrived at this event.
    Arrived(u32),
    /// It was lost at this event.
    Lost(u32, LossReason),
    /// It was still in flight when the run ended. Holds its due time, if it had one.
    InFlight(Option<Time>),
}

impl MessageOutcome {
    /// Whether the message has arrived or been lost by event `at`.
    pub fn has_ended_by(self, at: u32) -> bool {
        matches!(self, Self::Arrived(end) | Self::Lost(end, _) if end <= at)
    }
}

/// A message, or a duplicate of one.
#[derive(Clone, Debug)]
pub struct Message {
    /// The message's sender, receiver and sequence number. A duplicate shares them with the
    /// original.
    pub name: MessageName,
    /// The label in exports. The page shows [`Trace::message_title`].
    pub label: String,
    /// The message's role (request, answer or question), which determines how it is drawn.
    pub role: MessageRole,
    /// Whether it is routine traffic, such as a heartbeat.
    pub is_routine: bool,
    /// The event that sent it.
    pub send_event: u32,
    /// The send time.
    pub sent_at: Time,
    /// The time at which an intervention first held the message back, if one did.
    pub held_at: Option<Time>,
    /// For a duplicate, the index of the original in [`Trace::messages`].
    pub copy_of: Option<u32>,
    /// The final state.
    pub outcome: MessageOutcome,
}

impl Message {
    /// Returns the message's type, which is the word with which its label begins.
    pub fn type_name(&self) -> &str {
        self.label.split(|letter: char| !letter.is_alphabetic()).next().unwrap_or_default()
    }
}

/// An interval during which a node or the network is faulty.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FaultInterval {
    /// The event that began the fault.
    pub start_event: u32,
    /// The event that ended the fault, or `None` if it lasts to the end of the run.
    pub end_event: Option<u32>,
    /// The kind of fault.
    pub kind: FaultIntervalKind,
}

/// The kind of a fault interval.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum FaultIntervalKind {
    /// The node is down.
    Down(NodeId),
    /// The node is paused.
    Paused(NodeId),
    /// The node's clock is offset or drifts.
    ClockSkewed(NodeId),
    /// The node's fsync latency is overridden, usually with a longer one.
    SlowDisk(NodeId),
    /// These network connections are cut, each in the direction (sender, receiver).
    Cut(Vec<(NodeId, NodeId)>),
}

/// A part of the story, as it occurred in a run.
#[derive(Clone, Debug)]
pub struct StoryPart {
    /// The stable id, or the title if the pattern has no ids.
    pub name: &'static str,
    /// The title.
    pub title: &'static str,
    /// The narration, or an explanation of why the part did not occur.
    pub text: String,
    /// The event that triggered the part, or `None` if it did not occur in this run.
    pub trigger_event: Option<u32>,
    /// The part's position in the pattern's declared order, from 0.
    pub declared_index: u32,
    /// A prediction question at which playback stops.
    pub question: Option<Question>,
}

/// A prediction question, with the answer that the run gave.
#[derive(Clone, Debug)]
pub struct Question {
    /// The question.
    pub question: String,
    /// The answers to choose from.
    pub options: Vec<&'static str>,
    /// The index of the correct option, and the event that reveals it. `None` while the run has not
    /// revealed it. The recorder drops a question that is still unanswered at the end.
    pub revealed_answer: Option<(usize, u32)>,
    /// Runs in which this question has a different answer. Each is (correct option, link query).
    pub alternate_answers: Vec<(usize, &'static str)>,
    /// The reason for the answer. A chapter's question has it in its `Telling` instead.
    pub explanation: Option<String>,
}

impl StoryPart {
    /// Returns the reason for the answer to this part's question.
    pub fn explanation(&self) -> Option<&str> {
        self.question.as_ref()?.explanation.as_deref()
    }
}

/// The origin of an intervention.
#[derive(Copy, Clone, Debug, PartialEq, Eq, Deserialize, Serialize)]
pub enum InterventionSource {
    /// The story's script. Holds the line number, from 1.
    Script(u32),
    /// The link. Holds the index in its `do` list, from 0.
    Link(u32),
    /// The exercise. Holds the index in the link's `given` list, from 0.
    Given(u32),
}

/// An intervention from the script or the link, and its outcome.
#[derive(Clone, Debug)]
pub struct PlannedIntervention {
    /// The origin.
    pub source: InterventionSource,
    /// A description, such as "Clinic E crashes".
    pub text: String,
    /// The scheduled time, or `None` for a script line that was never triggered and for an
    /// intervention that could not be parsed.
    pub time: Option<Time>,
    /// The resulting event.
    pub event: Option<u32>,
    /// If the intervention had no effect, the reason.
    pub no_effect: Option<&'static str>,
    /// Whether the link skips this script line.
    pub skipped: bool,
    /// The parse error, if any. In that case `text` is the original input.
    pub parse_error: Option<String>,
}

/// The happened-before relation between two events.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub enum Relation {
    /// They are the same event.
    Same,
    /// The first happened before the second.
    Before,
    /// The second happened before the first.
    After,
    /// Neither happened before the other.
    Concurrent,
}

/// A finished run.
#[derive(Clone)]
pub struct Trace {
    /// The pattern's name in links.
    pub pattern: &'static str,
    /// The nodes, in order of ids.
    pub cast: Vec<NodeInfo>,
    /// The connections to draw. Each pair of nodes occurs once, with the lower id first. A small
    /// cluster has a connection for every pair that may communicate. A large cluster has one only
    /// for the pairs that exchanged a message.
    pub links: Vec<(NodeId, NodeId)>,
    /// Every event; the first is the start.
    pub records: Records,
    /// Every message, in order of sending.
    pub messages: Vec<Message>,
    /// The fault intervals, such as crashes, pauses and partitions.
    pub fault_intervals: Vec<FaultInterval>,
    /// The history of the nodes' clock settings.
    pub clocks: ClockHistory,
    /// The intervals during which a node is in some state, such as holding a lease, in order of
    /// their start.
    pub state_intervals: Vec<StateInterval>,
    /// The story's parts: those that occurred, in event order, then those that did not.
    pub parts: Vec<StoryPart>,
    /// The verdict of every guarantee.
    pub verdicts: Vec<Verdict>,
    /// All interventions: those from the link, followed by the script's lines.
    pub interventions: Vec<PlannedIntervention>,
    /// The invalid parts of the link.
    pub complaints: Vec<Complaint>,
    /// The pseudocode shown beside the run.
    pub algorithm: Algorithm,
    /// The time-series charts.
    pub charts: Vec<Chart>,
    /// The name of the operator tree shown beside the main view, such as "Plan", if there is one.
    pub tree_name: Option<&'static str>,
    /// The names of the metrics that are used to compare alternative trees, such as query plans.
    pub estimated_metrics: &'static [&'static str],
    /// The run's costs.
    pub costs: Costs,
    /// The run's metrics.
    pub metrics: Vec<Metric>,
    /// The reason that the run ended.
    pub end_reason: RunEndReason,
    /// The event at which the page opens, unless the link selects another.
    pub opening_event: u32,
    /// For each node in id order, the first event at which the story needs it. The main view hides
    /// the node until then.
    pub(crate) entrances: Vec<u32>,
    /// The titles that the pattern gives to messages.
    pub(crate) titles: Titles,
    /// The places where earlier releases produced a different run.
    pub(crate) corrections: super::digest::Corrections,
    /// The symbols that the run's badges and flags use.
    pub(crate) symbols: Vec<LegendSymbol>,
    /// The events that inject a fault or a repair.
    pub(crate) fault_kinds: Vec<(u32, super::fault_kinds::FaultKind)>,
    pub(crate) stage: Rc<dyn StateQueries>,
    pub(crate) cache: Cache,
    pub(crate) countdowns: CountdownHistory,
    pub(crate) devices: DevicesByNodeKind,
    pub(crate) statements: Statements,
    pub(crate) story: super::story_details::StoryDetails,
    /// Extra data for a run that was imported from a log.
    pub(crate) imported: Option<ImportedData>,
    /// Extra data for a run in free play.
    pub(crate) live: Option<Rc<LiveRun>>,
}

impl Trace {
    /// Returns the index of the last event. A trace has at least one.
    pub fn last(&self) -> u32 {
        self.records.len() as u32 - 1
    }

    /// Returns event `at`, or the last event if `at` is out of range.
    pub fn record(&self, at: u32) -> &Record {
        &self.records[at.min(self.last()) as usize]
    }

    /// Returns the interface for querying the cluster's state at any event.
    pub fn state_queries(&self) -> &dyn StateQueries {
        self.stage.as_ref()
    }

    /// Returns the full name of a node.
    pub fn name(&self, node: NodeId) -> &str {
        &self.cast[node.index()].name
    }

    /// Returns the name of `node` for a sentence about a fault. For a person, it names the device.
    pub fn name_in_fault_text(&self, node: NodeId) -> String {
        self.cast[node.index()].machine(self.devices)
    }

    /// Whether the story needs `node` at event `at`. The main view hides a node until it is needed.
    pub fn is_needed_by_story(&self, node: NodeId, at: u32) -> bool {
        self.entrances[node.index()] <= at
    }

    /// Returns the node with this code. A code is a node's short name in links, such as "A".
    pub fn node_by_code(&self, code: &str) -> Option<NodeId> {
        let at = self.cast.iter().position(|info| info.code == code)?;
        u16::try_from(at).ok().map(NodeId)
    }

    /// Returns the last event at or before `time`.
    pub fn event_at(&self, time: Time) -> u32 {
        let after = self.records.partition_point(|record| record.time <= time);
        (after as u32).saturating_sub(1)
    }

    /// Returns the title of the guarantee called `name`.
    pub fn guarantee_title(&self, name: &'static str) -> &'static str {
        let verdict = self.verdicts.iter().find(|verdict| verdict.name == name);
        verdict.map_or(name, |verdict| verdict.title)
    }

    /// Returns the pattern's plain-language statements about its guarantees and metrics.
    pub fn plain_statements(&self) -> Statements {
        self.statements
    }

    /// Returns the time at which a message arrived or was lost, or its due time if it is still in
    /// flight.
    pub fn message_end_time(&self, message: &Message) -> Option<Time> {
        match message.outcome {
            MessageOutcome::Arrived(event) | MessageOutcome::Lost(event, _) => {
                Some(self.record(event).time)
            }
            MessageOutcome::InFlight(due) => due,
        }
    }

    /// Returns the digest of the whole run.
    pub fn digest(&self) -> u64 {
        self.record(self.last()).running_digest
    }

    /// Returns the groups of nodes, such as quorums, that are drawn with an outline after event
    /// `at`.
    pub fn node_group_outlines(&self, at: u32) -> Vec<NodeGroupOutline> {
        self.stage.node_group_outlines(at.min(self.last()))
    }

    /// Returns the operator tree, such as a query plan, right after event `at`. It has no operators
    /// if the pattern has no tree, or has not built it yet.
    pub fn tree(&self, at: u32) -> Tree {
        let mut tree = match self.tree_name {
            Some(_) => self.stage.tree(at.min(self.last())),
            None => Tree::default(),
        };
        tree.operators.truncate(OPERATORS_MAX);
        tree
    }

    /// Returns the details of the operator with index `operator` in the tree after event `at`.
    pub fn operator_detail(&self, at: u32, operator: usize) -> OperatorDetail {
        self.stage.operator_detail(at.min(self.last()), operator)
    }
}
