//! Words the entries of the list. No sentence names an actor for a fault or a request, so each is
//! true for the learner, for Chaos and for the test.

use super::{RunEntries, Subject};
use crate::inspect::{Effect, describe};
use crate::presentation::describe_split;
use crate::protocol::{HandlerCall, MESSAGE_DELAY, Note, Trigger};
use crate::scene::values::{cut, literal};
use crate::texts::phrases::clock;
use lesson::live::ActionStyle;
use lesson::run::trace::{FaultIntervalKind, MessageOutcome};
use script::Warning;
use sim::simulation::LossReason;
use sim::{NodeId, Time};
use std::ops::Range;

/// Maximum number of names in the summary of routine entries.
const NAMES_MAX: usize = 4;

/// An entry in words. Its texts may quote the learner's data, so show them as plain text.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Row {
    pub event: u32,
    pub time: Time,
    pub style: ActionStyle,
    /// A sentence whose middle part is code, and may be empty.
    pub title_parts: [String; 3],
    pub details: Vec<Detail>,
}

/// A line under the title of a row.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Detail {
    Text(String),
    /// A change of state, such as "disk.total 0 → 40".
    Change(String),
    /// A message or a timer.
    Effect(String),
    Log(String),
    Warning(Warning),
    Error(String),
}

type Wording = (ActionStyle, [String; 3], Vec<Detail>);

fn plain(style: ActionStyle, title: String, text: &str) -> Wording {
    let details = (!text.is_empty()).then(|| Detail::Text(text.to_string()));
    (style, [title, String::new(), String::new()], details.into_iter().collect())
}

impl RunEntries {
    /// Returns the entry with this index.
    pub fn row(&self, index: usize) -> Row {
        let (event, trace) = (self.entries[index].event, &self.trace);
        let (style, title_parts, details) = match &self.entries[index].subject {
            Subject::Call(node, call) => self.call(index, *node, call),
            Subject::Other(node, note) => self.other(event, *node, note.as_ref()),
            Subject::Began(interval) => self.began(event, &trace.fault_intervals[*interval].kind),
            Subject::Ended(interval) => self.ended(&trace.fault_intervals[*interval].kind),
            Subject::Prepared => {
                plain(ActionStyle::NetworkFault, trace.record(event).text.clone(), "")
            }
            Subject::Duplicated(id) => self.struck(*id, "was duplicated"),
            Subject::Delayed(id) => self.delayed(*id),
            Subject::Lost(id, loss) => self.lost(*id, *loss),
            Subject::Violation(it) => {
                let is_first = self.entries[..index]
                    .iter()
                    .all(|it| !matches!(it.subject, Subject::Violation(_)));
                // The verdict explains the first one.
                plain(
                    ActionStyle::Incident,
                    format!("{}.", it.title),
                    if is_first { "" } else { &it.text },
                )
            }
            Subject::Unjudged(why) => {
                let text = format!("From here on the run is not judged, because {why}.");
                plain(ActionStyle::Notice, text, "")
            }
        };
        let time = match &self.entries[index].subject {
            Subject::Violation(violation) => violation.time,
            _ => trace.record(event).time,
        };
        Row { event, time, style, title_parts, details }
    }

    /// Returns the names of the handlers in a stretch of routine entries: "every 100 ms, beat".
    pub fn routine_group_summary(&self, group: Range<usize>) -> String {
        let mut names: Vec<&str> = Vec::new();
        for entry in &self.entries[group] {
            let name = match &entry.subject {
                Subject::Call(_, call) => match &call.trigger {
                    Trigger::Start => "start",
                    Trigger::Timer(name) => name,
                    Trigger::Message { message, .. } => &message.kind,
                },
                _ => "lost messages",
            };
            if !names.contains(&name) {
                names.push(name);
            }
        }
        if names.len() > NAMES_MAX {
            names.splice(NAMES_MAX.., ["…"]);
        }
        names.join(", ")
    }

    fn name(&self, node: NodeId) -> &'static str {
        self.protocol.challenge.node_name(node)
    }

    /// Returns a message with all its fields. Of a client's or the store's message that has not
    /// arrived, only the label is known.
    fn content(&self, id: u32) -> String {
        let (letters, id) = (&self.trace.messages, id as usize);
        let original = letters[id].copy_of.map_or(id, |it| it as usize);
        let message = self.contents[id].as_ref().or(self.contents[original].as_ref());
        message.map_or_else(|| letters[id].label.clone(), |it| it.whole())
    }

    fn call(&self, index: usize, node: NodeId, call: &HandlerCall) -> Wording {
        let event = self.entries[index].event;
        let step = describe(&self.protocol, &self.trace, (event, node), call);
        let (verb, what, from) = match (&call.trigger, &step.sender_and_fields) {
            (Trigger::Message { message, .. }, Some((sender, _))) => {
                let again = if self.is_repeat(index, node, call) { " again" } else { "" };
                ("handled", message.whole(), format!(" from {sender}{again}"))
            }
            _ if call.state_before().is_none() => ("loaded the", String::new(), "code".into()),
            (Trigger::Timer(_), _) => ("ran the timer", step.handler_name.clone(), String::new()),
            _ => ("ran", step.handler_name.clone(), String::new()),
        };
        let (style, ending) = match &step.error {
            Some(_) => (ActionStyle::Incident, " and failed"),
            None if step.changes.is_empty()
                && (step.sender_and_fields.is_some() || call.is_idle()) =>
            {
                (ActionStyle::Notice, " and changed nothing")
            }
            None => (ActionStyle::Notice, ""),
        };
        let mut details = Vec::from_iter(self.lateness(event));
        details.extend(step.changes.into_iter().map(Detail::Change));
        details.extend(merged(step.effects).into_iter().map(|effect| match effect {
            Effect::Logged(text) => Detail::Log(text),
            other => Detail::Effect(other.to_string()),
        }));
        details.extend(step.warnings.into_iter().map(Detail::Warning));
        details.extend(step.error.map(|error| Detail::Error(error.to_string())));
        (
            style,
            [format!("{} {verb} ", step.server_name), what, format!("{from}{ending}.")],
            details,
        )
    }

    /// Whether the server has already handled a copy of this message, or this request of a client.
    fn is_repeat(&self, index: usize, node: NodeId, call: &HandlerCall) -> bool {
        let is_request = matches!(call.trigger, Trigger::Message { from, .. }
            if self.protocol.challenge.is_client(from));
        let is_same = |subject: &Subject| {
            matches!(subject, Subject::Call(other, earlier)
            if *other == node && earlier.trigger == call.trigger)
        };
        self.has_arrived_before(self.entries[index].event)
            || is_request && self.entries[..index].iter().any(|entry| is_same(&entry.subject))
    }

    /// Whether another copy of the message that arrives at `event` has arrived earlier.
    fn has_arrived_before(&self, event: u32) -> bool {
        let letters = &self.trace.messages;
        let name = self.trace.record(event).message.map(|id| letters[id as usize].name);
        let mut copies = letters.iter().filter(|it| Some(it.name) == name);
        copies.any(|it| matches!(it.outcome, MessageOutcome::Arrived(at) if at < event))
    }

    /// Tells when the message that arrives at `event` was sent, if it is late.
    fn lateness(&self, event: u32) -> Option<Detail> {
        let (record, letters) = (self.trace.record(event), &self.trace.messages);
        let message = &letters[record.message? as usize];
        let sent = message.copy_of.map_or(message, |original| &letters[original as usize]).sent_at;
        let text = || Detail::Text(format!("It was sent at {}.", clock(sent)));
        (sent.after(MESSAGE_DELAY) < record.time).then(text)
    }

    fn other(&self, event: u32, node: NodeId, note: Option<&Note>) -> Wording {
        let (record, name) = (self.trace.record(event), self.name(node));
        let route = |id: u32| self.trace.messages[id as usize].name;
        let sent = record.sent.first().map(|id| (self.content(*id), self.name(route(*id).to)));
        let Some(id) = record.message else {
            let again = if matches!(note, Some(Note::Retried(_))) { " again" } else { "" };
            let text = note.map(Note::to_string).unwrap_or_default();
            return match (sent, note) {
                (Some((message, to)), _) => {
                    let title = [format!("{name} sent "), message, format!(" to {to}{again}.")];
                    (ActionStyle::Request, title, Vec::new())
                }
                (None, Some(Note::TimedOut(id))) => {
                    let title = format!("{name} got no answer to the request with id {id}.");
                    plain(ActionStyle::Request, title, &text)
                }
                (None, _) => plain(ActionStyle::Request, format!("{name} is waiting."), &text),
            };
        };
        let mut details = Vec::from_iter(self.lateness(event));
        details.extend(match note {
            Some(Note::Stored { prices, .. }) => {
                Some(Detail::Change(format!("prices = {}", literal(prices))))
            }
            Some(Note::Answered { .. }) | None => None,
            Some(note) => Some(Detail::Text(note.to_string())),
        });
        let sent = sent.map(|(message, to)| Effect::Sent { message, to: to.to_string() });
        details.extend(sent.map(|effect| Detail::Effect(effect.to_string())));
        let again = if self.has_arrived_before(event) { " again" } else { "" };
        let from = format!(" from {}{again}.", self.name(route(id).from));
        (ActionStyle::Read, [format!("{name} got "), self.content(id), from], details)
    }

    fn began(&self, event: u32, fault: &FaultIntervalKind) -> Wording {
        let caption = &self.trace.record(event).text;
        let about = |node: &NodeId, rest: &str| format!("{} {rest}.", self.name(*node));
        match fault {
            FaultIntervalKind::Down(node) => plain(
                ActionStyle::Crash,
                about(node, "crashed"),
                "Its memory and its timers are gone.",
            ),
            FaultIntervalKind::Paused(node) => {
                let text = "Its messages and timers wait until it resumes.";
                plain(ActionStyle::Pause, about(node, "was paused"), text)
            }
            FaultIntervalKind::ClockSkewed(node) => {
                plain(ActionStyle::Pause, about(node, "got a wrong clock"), caption)
            }
            FaultIntervalKind::SlowDisk(node) => {
                let text = "Nothing changes, because a disk write takes no time here.";
                plain(ActionStyle::Pause, about(node, "got another disk speed"), text)
            }
            FaultIntervalKind::Cut(pairs) => match describe_split(self.protocol.challenge, pairs) {
                Some(names) => {
                    plain(ActionStyle::NetworkFault, format!("The network cut off {names}."), "")
                }
                None => {
                    plain(ActionStyle::NetworkFault, "The network was split.".to_string(), caption)
                }
            },
        }
    }

    fn ended(&self, fault: &FaultIntervalKind) -> Wording {
        let (subject, rest) = match fault {
            FaultIntervalKind::Down(node) => {
                (self.name(*node), "restarted with what is on its disk")
            }
            FaultIntervalKind::Paused(node) => (self.name(*node), "resumed"),
            FaultIntervalKind::ClockSkewed(node) => (self.name(*node), "has the right time again"),
            FaultIntervalKind::SlowDisk(node) => {
                (self.name(*node), "has its usual disk speed again")
            }
            FaultIntervalKind::Cut(_) => ("The network", "healed"),
        };
        plain(ActionStyle::Repair, format!("{subject} {rest}."), "")
    }

    /// Words a fault of a message. The title has only its type, because the verdict repeats it.
    fn struck(&self, id: u32, message_fault: &str) -> Wording {
        let (message, content) = (&self.trace.messages[id as usize], self.content(id));
        let [from, to] = [message.name.from, message.name.to].map(|node| self.name(node));
        let kind = cut(content.split(" {").next().unwrap_or_default(), 40);
        let details = Vec::from_iter((kind != content).then_some(Detail::Change(content)));
        (
            ActionStyle::NetworkFault,
            [String::new(), kind, format!(" from {from} to {to} {message_fault}.")],
            details,
        )
    }

    fn delayed(&self, id: u32) -> Wording {
        let message = &self.trace.messages[id as usize];
        let due = match message.outcome {
            MessageOutcome::Arrived(event) => Some(self.trace.record(event).time),
            MessageOutcome::InFlight(due) => due,
            MessageOutcome::Lost(..) => None,
        };
        let until = due.map(|due| format!(" until {}", clock(due))).unwrap_or_default();
        self.struck(id, &format!("was delayed{until}"))
    }

    fn lost(&self, id: u32, loss: LossReason) -> Wording {
        let message_fault = match loss {
            LossReason::LinkCut => "was lost in the split",
            LossReason::ReceiverDown => "was lost, because its receiver was down",
            LossReason::Dropped | LossReason::Random => "was lost",
        };
        self.struck(id, message_fault)
    }
}

/// Returns `effects`, with one effect for a message that went to several nodes.
fn merged(effects: Vec<(u32, Effect)>) -> Vec<Effect> {
    let mut all: Vec<Effect> = Vec::new();
    for (_, effect) in effects {
        match (all.last_mut(), &effect) {
            (Some(Effect::Sent { message: last, to: receivers }), Effect::Sent { message, to })
                if last == message =>
            {
                receivers.extend([", ", to]);
            }
            _ => all.push(effect),
        }
    }
    all
}
