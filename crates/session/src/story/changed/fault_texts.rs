//! The title and the meaning of each fault or repair of the reader. The meaning is the pattern's
//! if it has one, and otherwise one that is true in every pattern.

use super::additions::Addition;
use crate::kit::words::{capitalize, listed};
use crate::lesson::telling::{AnyStory, Disturbance};
use crate::link::intervention::Act;
use crate::link::intervention::Target::{self, Node};
use crate::live::duration;
use crate::run::Trace;
use crate::sim::fault::MessageFault;
use crate::sim::time::NodeId;

/// Maximum number of nodes that a title names.
const NAMED_MAX: usize = 3;

#[derive(Copy, Clone)]
pub(crate) struct FaultTexts<'t> {
    pub story: &'t dyn AnyStory,
    pub trace: &'t Trace,
}

impl FaultTexts<'_> {
    pub fn title(self, fault: &Addition) -> String {
        let about = |node: NodeId, verb: &str| format!("{} {verb}", capitalize(&self.noun(node)));
        match fault.act {
            Act::CrashAfter(Node(node), _) if fault.stretch(self.trace).is_none() => {
                about(node, "is set to crash")
            }
            Act::Crash(Node(node)) | Act::CrashAfter(Node(node), _) => about(node, "crashes"),
            Act::Restart(Node(node)) => about(node, "restarts"),
            Act::Pause(Node(node)) => about(node, "pauses"),
            Act::Resume(Node(node)) => about(node, "resumes"),
            Act::Clock(Node(node), ..) => format!("The clock of {} is set", self.noun(node)),
            Act::Disk(Node(node), _) => format!("The disk of {} changes speed", self.noun(node)),
            Act::Command(Node(node), ..) => format!("A fault at {}", self.noun(node)),
            Act::Split(_) => self.split_title(fault),
            Act::Cut(..) => "The network is cut one way".to_string(),
            Act::Heal => "The network is repaired".to_string(),
            Act::Message(name, kind) => {
                format!("A message to {} is {}", self.noun(name.to), participle(kind))
            }
            _ => fault.description.clone(),
        }
    }

    /// Returns the sentences of the fault's part.
    pub fn meaning(self, fault: &Addition) -> Vec<String> {
        let disturbance = self.disturbance(fault);
        let own = disturbance.and_then(|it| self.story.meaning_of(self.trace, &it, fault.event));
        match (own, &fault.act) {
            (Some(own), Act::Message(..)) => vec![self.general_meaning(fault), own],
            (Some(own), _) => vec![own],
            (None, _) => vec![self.general_meaning(fault)],
        }
    }

    fn disturbance(self, fault: &Addition) -> Option<Disturbance> {
        Some(match fault.act {
            Act::Crash(Node(node)) | Act::CrashAfter(Node(node), _) => {
                fault.stretch(self.trace).map(|_| Disturbance::Crash(node))?
            }
            Act::Restart(Node(node)) => Disturbance::Restart(node),
            Act::Pause(Node(node)) => Disturbance::Pause(node),
            Act::Command(Node(node), verb, _) => Disturbance::Command(node, verb),
            Act::Message(name, kind) => {
                let index = self.trace.letters.iter().position(|it| it.name == name)?;
                Disturbance::Message(index, kind)
            }
            _ => Disturbance::Split(fault.smaller_side(self.trace)?),
        })
    }

    fn general_meaning(self, fault: &Addition) -> String {
        let sentence = match &fault.act {
            Act::CrashAfter(..) if fault.stretch(self.trace).is_none() => {
                "It never sends that many messages in this run, so it stays up."
            }
            Act::Crash(_) | Act::CrashAfter(..) => {
                "It misses every message that arrives while it is down."
            }
            Act::Restart(_) => "It runs again, but has missed the messages sent while it was down.",
            Act::Pause(_) => {
                "It keeps its memory but does nothing, so its messages wait until it resumes. To \
                 the others, that looks like a crash."
            }
            Act::Resume(_) => "It goes on where it stopped, with any messages that have waited.",
            Act::Split(_) => "Every message across the cut is lost, and its sender is not told.",
            Act::Heal => "New messages get through again, but those that were lost stay lost.",
            Act::Cut(from, to) => {
                let (from, to) = (self.nouns(from), self.nouns(to));
                return format!("Every message from {from} to {to} is lost.");
            }
            Act::Message(_, kind) => return self.message_meaning(fault, *kind),
            _ => &self.trace.record(fault.injected).text,
        };
        sentence.to_string()
    }

    fn message_meaning(self, fault: &Addition, kind: MessageFault) -> String {
        let Some(message) = fault.message(self.trace) else {
            return "That message is never sent in this run.".to_string();
        };
        let title = self.trace.message_title(message).replace(['“', '”'], "");
        let it = format!("“{title}” from {}", self.noun(message.name.from));
        match kind {
            MessageFault::Drop => format!("The network loses {it}, and the sender is not told."),
            MessageFault::Duplicate => format!("The network now carries two copies of {it}."),
            MessageFault::Hold => format!("The network keeps {it} until you deliver it."),
            MessageFault::Deliver => format!("The network passes on {it} at once."),
            MessageFault::Delay(span) => format!("The network takes {} for {it}.", duration(span)),
        }
    }

    fn split_title(self, fault: &Addition) -> String {
        let side = fault.smaller_side(self.trace).unwrap_or_default();
        if side.is_empty() || side.len() > NAMED_MAX {
            return "The network splits".to_string();
        }
        let nouns: Vec<String> = side.into_iter().map(|node| self.noun(node)).collect();
        format!("Cut off: {}", nouns.join(", "))
    }

    fn noun(self, node: NodeId) -> String {
        let own = self.story.noun_of(self.trace.name(node));
        own.map_or_else(|| self.trace.machine(node), String::from)
    }

    fn nouns(self, targets: &[Target]) -> String {
        let nodes = targets.iter().filter_map(Target::node);
        listed(&nodes.map(|node| self.noun(node)).collect::<Vec<_>>())
    }
}

fn participle(fault: MessageFault) -> &'static str {
    match fault {
        MessageFault::Drop => "lost",
        MessageFault::Duplicate => "duplicated",
        MessageFault::Hold => "held back",
        MessageFault::Deliver => "delivered",
        MessageFault::Delay(_) => "delayed",
    }
}
