//! The title and the meaning of each fault or repair of the reader. The meaning is the pattern's
//! if it has one, and otherwise one that is true in every pattern. Also words a message's fate.

use super::clock_texts;
use super::impact::keeps_state;
use crate::edits::additions::AddedIntervention;
use lesson::kit::words::{capitalize, english_list};
use lesson::link::intervention::AnyIntervention;
use lesson::link::intervention::Target::{self, Node};
use lesson::live::duration;
use lesson::run::Trace;
use lesson::run::trace::{FaultIntervalKind, Message, MessageOutcome, PlannedIntervention};
use lesson::telling::{AnyStory, FaultOrRepair};
use sim::fault::MessageFault;
use sim::simulation::LossReason;
use sim::time::NodeId;

/// Maximum number of nodes that a text lists.
pub(crate) const NAMED_MAX: usize = 3;

#[derive(Copy, Clone)]
pub struct FaultTexts<'t> {
    pub story: &'t dyn AnyStory,
    pub trace: &'t Trace,
}

impl FaultTexts<'_> {
    pub fn title(self, fault: &AddedIntervention) -> String {
        let about =
            |node: NodeId, verb: &str| format!("{} {verb}", capitalize(&self.noun_for_node(node)));
        match fault.intervention {
            AnyIntervention::CrashAfter(Node(node), _)
                if fault.fault_interval(self.trace).is_none() =>
            {
                about(node, "is set to crash")
            }
            AnyIntervention::Crash(Node(node)) | AnyIntervention::CrashAfter(Node(node), _) => {
                about(node, "crashes")
            }
            AnyIntervention::Restart(Node(node)) => about(node, "restarts"),
            AnyIntervention::Pause(Node(node)) => about(node, "pauses"),
            AnyIntervention::Resume(Node(node)) => about(node, "resumes"),
            AnyIntervention::SetClock(Node(node), offset, rate) => {
                format!(
                    "The clock of {} {}",
                    self.noun_for_node(node),
                    clock_texts::change(offset, rate)
                )
            }
            AnyIntervention::SetFsyncLatency(Node(node), None) => {
                format!("The disk of {} is repaired", self.noun_for_node(node))
            }
            AnyIntervention::SetFsyncLatency(Node(node), Some(span)) => {
                format!(
                    "The disk of {} takes {} per write",
                    self.noun_for_node(node),
                    duration(span)
                )
            }
            AnyIntervention::Command(Node(node), ..) => {
                format!("A fault at {}", self.noun_for_node(node))
            }
            AnyIntervention::Partition(_) => self.split_title(fault),
            AnyIntervention::CutConnections(ref from, ref to)
                if self.is_way_back_cut(from, to, fault.effect_event) =>
            {
                format!("Cut between {} and {}", self.nouns(to), self.nouns(from))
            }
            AnyIntervention::CutConnections(ref from, ref to) => self.cut_title(from, to),
            AnyIntervention::Heal => "The network is repaired".to_string(),
            AnyIntervention::MessageFault(..) if fault.message(self.trace).is_none() => {
                "A fault finds no message".to_string()
            }
            AnyIntervention::MessageFault(name, kind) => {
                format!("A message to {} is {}", self.noun_for_node(name.to), participle(kind))
            }
            _ => fault.description.clone(),
        }
    }

    /// Returns the text of the fault's part.
    pub fn explanation(self, fault: &AddedIntervention) -> String {
        let disturbance = self.disturbance(fault);
        let own = disturbance
            .and_then(|it| self.story.fault_meaning(self.trace, &it, fault.effect_event));
        match (own, &fault.intervention) {
            (Some(own), AnyIntervention::MessageFault(..)) => {
                format!("{} {own}", self.general_meaning(fault))
            }
            (Some(own), _) => own,
            (None, _) => self.general_meaning(fault),
        }
    }

    fn disturbance(self, fault: &AddedIntervention) -> Option<FaultOrRepair> {
        Some(match fault.intervention {
            AnyIntervention::Crash(Node(node)) | AnyIntervention::CrashAfter(Node(node), _) => {
                fault.fault_interval(self.trace).map(|_| FaultOrRepair::Crash(node))?
            }
            AnyIntervention::Restart(Node(node)) => FaultOrRepair::Restart(node),
            AnyIntervention::Pause(Node(node)) => FaultOrRepair::Pause(node),
            AnyIntervention::Command(Node(node), verb, _) => FaultOrRepair::Command(node, verb),
            AnyIntervention::MessageFault(name, kind) => {
                let index = self.trace.messages.iter().position(|it| it.name == name)?;
                FaultOrRepair::Message(index, kind)
            }
            _ => FaultOrRepair::Split(fault.smaller_partition_side(self.trace)?),
        })
    }

    pub(crate) fn is_down(self, node: NodeId, event: u32) -> bool {
        let mut outages =
            self.trace.fault_intervals.iter().filter(|it| it.kind == FaultIntervalKind::Down(node));
        outages.any(|it| it.start_event <= event && it.end_event.is_none_or(|end| event < end))
    }

    fn general_meaning(self, fault: &AddedIntervention) -> String {
        let sentence = match &fault.intervention {
            AnyIntervention::CrashAfter(Node(node), _)
                if fault.fault_interval(self.trace).is_none() =>
            {
                &format!(
                    "The crash waits for a message that {} never sends here, so it stays up.",
                    self.noun_for_node(*node)
                )
            }
            AnyIntervention::Crash(_) | AnyIntervention::CrashAfter(..) => {
                "It misses every message that arrives while it is down."
            }
            AnyIntervention::Restart(_) => {
                "It runs again, but has missed any message that arrived meanwhile."
            }
            AnyIntervention::Pause(_) => {
                "It keeps its memory but does nothing, so messages to it wait until it resumes. \
                 To the others, that looks like a crash."
            }
            AnyIntervention::Resume(_) => {
                "It goes on where it stopped, with any messages that have waited."
            }
            AnyIntervention::Partition(_) => {
                "Every message across the cut is lost, and its sender is not told."
            }
            AnyIntervention::Heal => {
                "New messages get through again, but those that were lost stay lost."
            }
            AnyIntervention::CutConnections(from, to) => {
                return self.cut_meaning(from, to, fault.effect_event);
            }
            AnyIntervention::SetClock(Node(node), ..)
                if self.is_down(*node, fault.effect_event) =>
            {
                "The node is down, so it does not read its clock for now."
            }
            AnyIntervention::SetClock(_, offset, rate) => {
                return clock_texts::meaning(*offset, *rate);
            }
            AnyIntervention::SetFsyncLatency(_, Some(_)) => {
                "This matters only where the node waits for a write to reach its disk (fsync). It \
                 keeps running meanwhile, and the network is as fast as before."
            }
            AnyIntervention::SetFsyncLatency(_, None) => "Its writes take their usual time again.",
            AnyIntervention::MessageFault(_, kind) => return self.message_meaning(fault, *kind),
            _ => &self.trace.record(fault.injection_event).text,
        };
        sentence.to_string()
    }

    fn message_meaning(self, fault: &AddedIntervention, kind: MessageFault) -> String {
        let Some(message) = fault.message(self.trace) else {
            return "That message is never sent in this run.".to_string();
        };
        let it = self.message_with_sender(message);
        match kind {
            MessageFault::Drop => format!("The network loses {it}, and the sender is not told."),
            MessageFault::Duplicate => format!("The network now carries two copies of {it}."),
            MessageFault::Hold => format!("The network keeps {it} until you deliver it."),
            MessageFault::Deliver => format!("The network passes on {it} at once."),
            MessageFault::Delay(span) => format!("The network takes {} for {it}.", duration(span)),
        }
    }

    fn split_title(self, fault: &AddedIntervention) -> String {
        let side = fault.smaller_partition_side(self.trace).unwrap_or_default();
        if side.is_empty() || side.len() > NAMED_MAX {
            return "The network splits".to_string();
        }
        let nouns: Vec<String> = side.into_iter().map(|node| self.noun_for_node(node)).collect();
        format!("Cut off: {}", nouns.join(", "))
    }

    fn cut_title(self, from: &[Target], to: &[Target]) -> String {
        match (from.len(), to.len()) {
            (1, 1) => format!("One-way cut from {} to {}", self.nouns(from), self.nouns(to)),
            (1, _) => format!("One-way cut from {}", self.nouns(from)),
            (_, 1) => format!("One-way cut to {}", self.nouns(to)),
            _ => "The network is cut one way".to_string(),
        }
    }

    fn is_way_back_cut(self, from: &[Target], to: &[Target], event: u32) -> bool {
        let cuts = self.trace.state_queries().cut_connections(event);
        let pairs = from.iter().flat_map(|one| to.iter().map(move |other| (other, one)));
        pairs.filter_map(|(a, b)| a.node().zip(b.node())).all(|pair| cuts.contains(&pair))
    }

    fn cut_meaning(self, from: &[Target], to: &[Target], event: u32) -> String {
        let [senders, receivers] = [from, to].map(|side| self.nouns(side));
        if self.is_way_back_cut(from, to, event) {
            return format!(
                "Every message between {receivers} and {senders} is lost, and its sender is not \
                 told."
            );
        }
        let lost = format!("Every message from {senders} to {receivers} is lost.");
        let is_way_back = |(sender, receiver): &(NodeId, NodeId)| {
            to.contains(&Node(*sender)) && from.contains(&Node(*receiver))
        };
        if self.trace.state_queries().cut_connections(event).iter().any(is_way_back) {
            return lost;
        }
        lost + " The other direction stays open, and neither side is told about the cut."
    }

    pub(super) fn loss(self, message: &Message) -> String {
        let it = self.message_with_sender(message);
        let receiver = self.noun_for_node(message.name.to);
        match message.outcome {
            MessageOutcome::Lost(_, LossReason::ReceiverDown) => {
                format!("{it} is lost, because {receiver} is down.")
            }
            MessageOutcome::Lost(_, LossReason::LinkCut) => {
                format!("{it} is lost at the cut, on its way to {receiver}.")
            }
            _ => format!("{it} is lost on its way to {receiver}."),
        }
    }

    /// Tells how a node reacts to the second copy of `message`, which arrives at `event`.
    pub(super) fn repetition(self, event: u32, message: &Message) -> String {
        let node = message.name.to;
        let is_unmoved = keeps_state(self.trace, node, event);
        let has_sequel = self.trace.records.iter().any(|it| it.cause == Some(event));
        let sent = self.trace.record(event).sent.first();
        let reaction = match sent.map(|id| self.quoted_message(&self.trace.messages[*id as usize]))
        {
            Some(reply) if is_unmoved => format!("It sends {reply}, but its state stays the same."),
            Some(reply) => format!("It reacts by sending {reply}."),
            None if has_sequel => "It handles this copy too.".to_string(),
            None if is_unmoved => "It ignores this copy.".to_string(),
            None => "It sends no immediate reply.".to_string(),
        };
        let receiver = capitalize(&self.noun_for_node(node));
        format!("{receiver} gets {} a second time. {reaction}", self.message_with_sender(message))
    }

    /// Names a message with its sender.
    pub fn message_with_sender(self, message: &Message) -> String {
        let sender = self.noun_for_node(message.name.from);
        match self.noun_for_message(message) {
            Some(noun) => format!("{sender}’s {noun}"),
            None => format!("{} from {sender}", self.quoted_message(message)),
        }
    }

    pub fn quoted_message(self, message: &Message) -> String {
        let noun = self.noun_for_message(message);
        noun.map_or_else(|| quote(self.trace.message_title(message)), |noun| format!("a {noun}"))
    }

    fn noun_for_message(self, message: &Message) -> Option<&'static str> {
        self.story.noun_for_node(self.trace.message_title(message).split(':').next()?)
    }

    /// Quotes a command for `node`, without that node's name.
    pub fn quoted_command(self, node: NodeId, intervention: &PlannedIntervention) -> String {
        quote(intervention.text.trim_start_matches(&format!("{}: ", self.trace.name(node))))
    }

    pub fn noun_for_node(self, node: NodeId) -> String {
        let own = self.story.noun_for_node(self.trace.name(node));
        own.map_or_else(|| self.trace.name_in_fault_text(node), String::from)
    }

    fn nouns(self, targets: &[Target]) -> String {
        let is_first = |index: &usize| !targets[..*index].contains(&targets[*index]);
        let nodes = (0..targets.len()).filter(is_first).filter_map(|index| targets[index].node());
        english_list(&nodes.map(|node| self.noun_for_node(node)).collect::<Vec<_>>())
    }
}

fn quote(text: &str) -> String {
    format!("“{}”", text.replace(['“', '”'], ""))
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
