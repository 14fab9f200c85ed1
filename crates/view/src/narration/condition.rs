//! The conditions of a narration table's rows, such as `gets=ACK` and `!fact=confirmed`.

use lesson::run::Trace;
use lesson::run::fault_kinds::FaultKind;
use lesson::run::trace::RecordKind;
use sim::lines::Lines;

/// The kinds of events, by their names in JSON.
const KINDS: [(&str, RecordKind); 7] = [
    ("deliver", RecordKind::Deliver),
    ("lost", RecordKind::Lost),
    ("timer", RecordKind::Timer),
    ("forced", RecordKind::Fsynced),
    ("command", RecordKind::Command),
    ("fault", RecordKind::Fault),
    ("fate", RecordKind::MessageFault),
];

const FAULTS: [(&str, FaultKind); 8] = [
    ("crash", FaultKind::Crash),
    ("restart", FaultKind::Restart),
    ("pause", FaultKind::Pause),
    ("resume", FaultKind::Resume),
    ("split", FaultKind::Partition),
    ("cut", FaultKind::CutConnections),
    ("drop", FaultKind::Loss),
    ("delay", FaultKind::Delay),
];

/// A test of an event, or its negation.
#[derive(Clone, Debug, PartialEq)]
pub struct Condition {
    /// The test as it is written, without a `!`.
    pub source: &'static str,
    test: Test,
    pub is_negated: bool,
}

/// An empty id stands for any.
#[derive(Clone, Debug, PartialEq)]
enum Test {
    Kind(RecordKind),
    Fault(FaultKind),
    Fact(&'static str),
    /// An event of this kind is about a message of this type.
    Message(RecordKind, &'static str),
    Sends(&'static str),
    /// The event reaches this line of the pseudocode.
    Reaches(Lines),
    /// A result that is the same for the whole run.
    Constant(bool),
    /// The event happens at a node of this kind.
    At(&'static str),
    /// The pattern's own function decides.
    Has(&'static str),
    /// The node crashes in the middle of the step.
    Crashes,
    /// The event is a request or a fault without effect.
    NoEffect,
}

impl Condition {
    /// Parses a condition for the run `trace`. A line that its pseudocode lacks is never reached.
    pub(super) fn parse(text: &'static str, trace: &Trace) -> Option<Condition> {
        let source = text.strip_prefix('!').unwrap_or(text);
        let (name, id) = source.split_once('=').unwrap_or((source, ""));
        let line = || trace.algorithm.line(id).map_or(Lines::NONE, |line| line.bit);
        let test = match name {
            "kind" => Test::Kind(KINDS.iter().find(|it| it.0 == id)?.1),
            "fault" => Test::Fault(FAULTS.iter().find(|it| it.0 == id)?.1),
            "fact" => Test::Fact(id),
            "gets" => Test::Message(RecordKind::Deliver, id),
            "loses" => Test::Message(RecordKind::Lost, id),
            "meets" => Test::Message(RecordKind::MessageFault, id),
            "sends" => Test::Sends(id),
            "line" => Test::Reaches(line().without(trace.algorithm.off)),
            "reaches" => Test::Reaches(line()),
            "off" => Test::Constant(trace.algorithm.off.intersects(line())),
            "at" => Test::At(id),
            "has" => Test::Has(id),
            "crashes" => Test::Crashes,
            "void" => Test::NoEffect,
            _ => return None,
        };
        Some(Condition { source, test, is_negated: source != text })
    }

    /// Returns the condition that a row has to state in order to apply to `event`. The usual words
    /// are not true of a step that a crash cuts short, or of an intervention without effect.
    pub(super) fn required(trace: &Trace, event: u32) -> Option<Condition> {
        let (source, test) = if crashes_mid_step(trace, event) {
            ("crashes", Test::Crashes)
        } else if trace.has_no_effect(event) {
            ("void", Test::NoEffect)
        } else {
            return None;
        };
        Some(Condition { source, test, is_negated: false })
    }

    pub fn holds(&self, trace: &Trace, event: u32) -> bool {
        self.test.passes(trace, event) != self.is_negated
    }
}

impl Test {
    fn passes(&self, trace: &Trace, event: u32) -> bool {
        let record = trace.record(event);
        let has_type = |message: u32, id: &str| {
            id.is_empty() || trace.messages[message as usize].type_name() == id
        };
        match *self {
            Test::Kind(kind) => record.kind == kind,
            Test::Fault(kind) => {
                matches!(record.kind, RecordKind::Fault | RecordKind::MessageFault)
                    && trace.fault_kind(event) == Some(kind)
            }
            Test::Fact(id) => record.notes.iter().any(|note| id.is_empty() || note.fact_id == id),
            Test::Message(kind, id) => {
                record.kind == kind && record.message.is_some_and(|it| has_type(it, id))
            }
            Test::Sends(id) => record.sent.iter().any(|it| has_type(*it, id)),
            Test::Reaches(lines) => record.pseudocode_lines.intersects(lines),
            Test::Constant(passes) => passes,
            Test::At(kind) => record
                .node
                .is_some_and(|node| trace.cast[node.index()].kind.split(' ').eq(kind.split('-'))),
            Test::Has(name) => trace.state_queries().has_condition(trace, event, name),
            Test::Crashes => crashes_mid_step(trace, event),
            Test::NoEffect => trace.has_no_effect(event),
        }
    }
}

/// Whether a node goes down at `event`, although that event is not its crash.
fn crashes_mid_step(trace: &Trace, event: u32) -> bool {
    goes_down(trace, event) && trace.fault_kind(event) != Some(FaultKind::Crash)
}

pub(super) fn goes_down(trace: &Trace, event: u32) -> bool {
    trace.crashing_nodes(event).next().is_some()
}
