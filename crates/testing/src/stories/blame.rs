//! Reads from a cause's text which obstacles it blames, and looks them up in the untyped trace.
//! It shares no code with the patterns' causes.

use lesson::link::Link;
use lesson::run::Trace;
use lesson::run::trace::{FaultInterval, FaultIntervalKind, Message, MessageOutcome};
use sim::NodeId;
use sim::simulation::LossReason;

/// The kinds of obstacle.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub(super) enum Kind {
    Down,
    Paused,
    Cut,
    /// A cut in both directions.
    Separation,
    Lost,
    Delayed,
    SlowDisk,
}

/// The phrases that blame an obstacle. A `*` stands for any words of the same clause.
const PHRASES: [(Kind, &[&str]); 7] = [
    (
        Kind::Down,
        &[
            " is down",
            " are down",
            " was down",
            " were down",
            " stays down",
            " stay down",
            " still down",
            " crashes",
            " crashed",
            "'s crash",
            "’s crash",
            "the crash",
            " restart",
        ],
    ),
    (Kind::Paused, &[" paused", " pauses", "'s pause", "’s pause", "the pause", " resume"]),
    (Kind::Separation, &[" cut off", " cut separates", " cut between", " across the cut"]),
    (Kind::Cut, &[" cut"]),
    (Kind::Lost, &["network lose", "network lost", "network has lost", "message* lost", "a lost "]),
    (Kind::Delayed, &[" delayed", "network delays", " held back", "network holds"]),
    (Kind::SlowDisk, &["slow disk", "disk* slow"]),
];

/// The words that end a clause.
const BREAKS: [&str; 8] =
    [". ", " because ", ", so ", ", but ", ", and ", " while ", " when ", " until "];

/// An obstacle that a cause blames.
#[derive(Debug)]
pub(super) struct Blame {
    pub kind: Kind,
    /// The nodes that its clause names. Without any, the obstacle may be anywhere.
    nodes: Vec<NodeId>,
}

/// The events between a request and its result, and the nodes that take part in it.
pub(super) struct Course {
    pub first: u32,
    pub last: u32,
    pub nodes: Vec<NodeId>,
}

impl Kind {
    /// Whether the fault of a link, such as `crash.A`, makes an obstacle of this kind.
    pub fn comes_from(self, fault: &str) -> bool {
        let verbs: &[&str] = match self {
            Kind::Down => &["crash"],
            Kind::Paused => &["pause"],
            Kind::Cut | Kind::Separation => &["cut", "split"],
            Kind::Lost => &["drop"],
            Kind::Delayed => &["delay", "hold"],
            Kind::SlowDisk => &["disk"],
        };
        verbs.iter().any(|verb| fault.starts_with(verb))
    }
}

impl Blame {
    /// Returns the obstacles that `cause` blames. `names` has the names of each node.
    pub fn read(cause: &str, names: &[Vec<String>]) -> Vec<Blame> {
        let marked = BREAKS.iter().fold(cause.to_string(), |text, words| text.replace(words, "|"));
        let mut all = Vec::new();
        for clause in marked.split('|') {
            let lower = format!(" {}", clause.to_lowercase());
            let is_named = |id: &NodeId| names[id.index()].iter().any(|it| has_name(clause, it));
            let nodes: Vec<NodeId> = (0..).map(NodeId).take(names.len()).filter(is_named).collect();
            for (kind, phrases) in PHRASES {
                if phrases.iter().any(|phrase| has_phrase(&lower, phrase)) {
                    all.push(Blame { kind, nodes: nodes.clone() });
                }
            }
        }
        all
    }

    /// Whether the run has such an obstacle by `event`.
    pub fn exists(&self, trace: &Trace, link: &Link, event: u32) -> bool {
        let mut sent = trace.messages.iter().filter(|it| it.send_event <= event);
        trace.fault_intervals.iter().any(|it| it.start_event <= event && self.means(trace, it))
            || sent.any(|it| self.hits(trace, link, it))
            || self.is_reported(trace, event)
    }

    /// Whether such an obstacle hits a message of the request, or stops one of its nodes from
    /// going on.
    pub fn touches(&self, trace: &Trace, link: &Link, course: &Course) -> bool {
        let mut fault_intervals = trace.fault_intervals.iter().filter(|it| self.means(trace, it));
        let stops_a_node = fault_intervals.any(|interval| {
            let is_during = interval.start_event <= course.last
                && interval.end_event.is_none_or(|end| end > course.first);
            is_during && node_of(interval).is_some_and(|node| course.nodes.contains(&node))
        });
        let mut own = trace.messages.iter().filter(|it| {
            let ends = [it.name.from, it.name.to];
            it.send_event < course.last && ends.iter().any(|node| course.nodes.contains(node))
        });
        let stays_unread = |message: &Message| {
            let pause = FaultIntervalKind::Paused(message.name.to);
            let mut pauses = trace.fault_intervals.iter().filter(|it| it.kind == pause);
            matches!(message.outcome, MessageOutcome::InFlight(None))
                && pauses.any(|it| it.start_event <= course.last && self.means(trace, it))
        };
        stops_a_node
            || self.is_reported(trace, course.last)
            || own.any(|message| self.hits(trace, link, message) || stays_unread(message))
    }

    /// Whether a node reports such a fault by `event`. A pattern's own faults leave no fault
    /// interval.
    fn is_reported(&self, trace: &Trace, event: u32) -> bool {
        let fact = match self.kind {
            Kind::Down => "crashes",
            Kind::Paused => "pauses",
            Kind::Delayed => "connection-slow",
            _ => return false,
        };
        let mut notes = (0..=event).flat_map(|at| &trace.record(at).notes);
        notes.any(|note| note.fact_id == fact && self.allows(note.node))
    }

    fn allows(&self, node: NodeId) -> bool {
        self.nodes.is_empty() || self.nodes.contains(&node)
    }

    fn means(&self, trace: &Trace, interval: &FaultInterval) -> bool {
        match (self.kind, &interval.kind) {
            (Kind::Down, FaultIntervalKind::Down(node))
            | (Kind::Paused, FaultIntervalKind::Paused(node))
            | (Kind::SlowDisk, FaultIntervalKind::SlowDisk(node)) => self.allows(*node),
            (_, FaultIntervalKind::Cut(pairs)) => {
                pairs.iter().any(|pair| self.means_cut(trace, *pair))
            }
            _ => false,
        }
    }

    fn means_cut(&self, trace: &Trace, (from, to): (NodeId, NodeId)) -> bool {
        let is_way_back = |it: &FaultInterval| match &it.kind {
            FaultIntervalKind::Cut(pairs) => pairs.contains(&(to, from)),
            _ => false,
        };
        let fits = match self.kind {
            Kind::Separation => trace.fault_intervals.iter().any(is_way_back),
            kind => kind == Kind::Cut,
        };
        fits && (self.allows(from) || self.allows(to))
    }

    fn hits(&self, trace: &Trace, link: &Link, message: &Message) -> bool {
        let (from, to) = (message.name.from, message.name.to);
        let is_named = self.allows(from) || self.allows(to);
        match (self.kind, message.outcome) {
            (Kind::Lost, MessageOutcome::Lost(..)) => is_named,
            (Kind::Down, MessageOutcome::Lost(_, LossReason::ReceiverDown)) => self.allows(to),
            (Kind::Delayed, _) => is_named && is_delayed(trace, link, message),
            (_, MessageOutcome::Lost(_, LossReason::LinkCut)) => self.means_cut(trace, (from, to)),
            _ => false,
        }
    }
}

fn node_of(interval: &FaultInterval) -> Option<NodeId> {
    match interval.kind {
        FaultIntervalKind::Down(node)
        | FaultIntervalKind::Paused(node)
        | FaultIntervalKind::SlowDisk(node) => Some(node),
        _ => None,
    }
}

/// Whether the link or the script delays or holds `message`.
fn is_delayed(trace: &Trace, link: &Link, message: &Message) -> bool {
    let name = message.name;
    let [from, to] = [name.from, name.to].map(|node| &trace.cast[node.index()]);
    let intervention = format!(".delay.{}-{}.{}.", from.code, to.code, name.ordinal);
    let line = format!("message {} from {} to {} is slow", name.ordinal, from.name, to.name);
    let mut struck = trace.interventions.iter().filter_map(|it| trace.record(it.event?).message);
    message.held_at.is_some()
        || link.interventions.iter().any(|it| it.contains(&intervention))
        || trace.interventions.iter().any(|it| !it.skipped && it.text.starts_with(&line))
        || struck.any(|id| trace.messages[id as usize].name == name)
}

fn has_phrase(clause: &str, phrase: &str) -> bool {
    let (start, end) = phrase.split_once('*').unwrap_or((phrase, ""));
    clause.split_once(start).is_some_and(|(_, rest)| rest.contains(end))
}

/// Whether `clause` has `name`, perhaps in a list such as "Nodes A and B".
fn has_name(clause: &str, name: &str) -> bool {
    let lower = clause.to_lowercase();
    if lower.contains(&name.to_lowercase()) {
        return true;
    }
    let Some((noun, label)) = name.rsplit_once(' ') else { return false };
    let mut words = clause.split(|letter: char| !letter.is_alphanumeric());
    lower.contains(&format!("{}s ", noun.to_lowercase())) && words.any(|word| word == label)
}
