//! Writes the feed of a challenge. It lists only requests and faults: each request with its answer,
//! and each fault with the messages that it affected.

use crate::challenge::Challenge;
use crate::history::Request;
use crate::kit::words::listed;
use crate::lesson::Moment;
use crate::live::{EntryId, Journal, duration};
use crate::protocol::{Message, Note, Scripted};
use crate::scene::values::cut;
use crate::sim::simulation::Envelope;
use crate::sim::{
    Event, Fault, Intervention, MessageFault, MessageName, NodeId, Outcome, Span, Status,
};
use crate::texts::phrases::{fill, phrases};

/// Maximum number of lost messages that are listed under one fault.
const LOSSES_MAX: u8 = 2;
/// Maximum number of characters of a message in a sentence.
const MESSAGE_MAX: usize = 60;

/// The entries that may still get a sentence.
#[derive(Clone, Default)]
pub(super) struct Feed {
    /// The unanswered requests, by id. Traffic's requests have no entries.
    requests: Vec<(u32, EntryId)>,
    /// The faults of messages that have not been sent yet.
    awaited: Vec<(MessageName, EntryId)>,
    /// The servers that will crash while they send.
    doomed: Vec<(NodeId, EntryId)>,
    /// The latest crash of each server and the latest split (`None`), with their listed losses.
    outages: Vec<(Option<NodeId>, EntryId, u8)>,
    /// Number of violations that have been reported.
    violations: usize,
    is_unjudged: bool,
}

/// Returns the title of an intervention without its subject, or `None` for the general title.
pub(super) fn title(challenge: Challenge, action: &Intervention<Scripted>) -> Option<String> {
    match action {
        Intervention::Command(client, command) => {
            let action = fill(phrases(command.kind).action, &[&command.fields], 20);
            let (client, server) = (challenge.name_of(*client), challenge.name_of(command.to));
            Some(format!("had {client} {action} at {server}"))
        }
        Intervention::Fault(Fault::Cut(pairs)) => {
            let (far, near): (Vec<NodeId>, Vec<NodeId>) =
                challenge.servers().partition(|node| pairs.contains(&(NodeId(0), *node)));
            let is_split = !far.is_empty() && pairs.len() == 2 * far.len() * near.len();
            let smaller = if far.len() <= near.len() { far } else { near };
            let names: Vec<&str> = smaller.into_iter().map(|it| challenge.name_of(it)).collect();
            is_split.then(|| format!("cut off {}", listed(&names)))
        }
        Intervention::Fault(_) | Intervention::Fate(..) => None,
    }
}

fn brief(message: &Message) -> String {
    cut(&message.to_string(), MESSAGE_MAX)
}

/// Removes the entry with this key from `entries`, and returns it.
fn take<K: PartialEq>(entries: &mut Vec<(K, EntryId)>, key: &K) -> Option<EntryId> {
    let index = entries.iter().position(|(other, _)| other == key)?;
    Some(entries.remove(index).1)
}

impl Feed {
    pub(super) fn observe(&mut self, moment: &Moment<'_, Scripted>, journal: &mut Journal) {
        let step = moment.step;
        let flight = step.flight.map(|index| &moment.flights[index as usize]);
        match (&step.event, step.fate, step.applied.outcome) {
            (Some(Event::Fault(fault)), _, Outcome::Done) => self.on_fault(fault, journal),
            (_, Some((_, fate)), Outcome::Done | Outcome::Lost(_)) if flight.is_some() => {
                let sentence = flight.map(|flight| describe_fate(&flight.message, fate));
                journal.tell(journal.action(), &sentence.unwrap_or_default());
            }
            (_, Some((name, _)), Outcome::Done) => {
                self.awaited.extend(journal.action().map(|entry| (name, entry)));
                journal.pend(journal.action(), "Not sent");
            }
            (_, None, Outcome::Lost(_)) => self.on_loss(moment, flight, journal),
            _ => {}
        }
        for sent in step.sent.iter().map(|index| &moment.flights[*index as usize]) {
            while let Some(entry) = take(&mut self.awaited, &sent.name) {
                journal.tell(entry, &format!("It was {}.", brief(&sent.message)));
            }
        }
        for (node, note) in moment.notes() {
            self.on_note(moment, (node, note), journal);
        }
        self.report_judgment(moment, journal);
    }

    fn on_fault(&mut self, fault: &Fault, journal: &mut Journal) {
        let Some(entry) = journal.action() else { return };
        let sentence = match fault {
            Fault::Crash(_) => "Its memory and its timers are gone.",
            Fault::CrashAfter(node, _) => {
                self.doomed.push((*node, entry));
                return journal.pend(entry, "Still running");
            }
            Fault::Restart(_) => "It starts again, with what is on its disk.",
            Fault::Pause(_) => "Its messages and timers wait until it resumes.",
            Fault::Resume(_) => "It handles what has been waiting.",
            Fault::Cut(_) => "Messages across the split are lost.",
            Fault::Heal => "Every connection works again.",
            Fault::Clock(..) => "Its now() differs from that of the others.",
            Fault::Disk(..) => "Nothing changes, because a disk write takes no time here.",
        };
        journal.tell(entry, sentence);
        if matches!(fault, Fault::Crash(_) | Fault::Cut(_)) {
            self.begin_outage(fault.node(), entry);
        }
    }

    fn begin_outage(&mut self, node: Option<NodeId>, entry: EntryId) {
        self.outages.retain(|(other, ..)| *other != node);
        self.outages.push((node, entry, 0));
    }

    /// Lists a lost message under the crash or the split that caused the loss.
    fn on_loss(
        &mut self,
        moment: &Moment<'_, Scripted>,
        flight: Option<&Envelope<Scripted>>,
        journal: &mut Journal,
    ) {
        let Some(Envelope { name, message, .. }) = flight else { return };
        let cause = match moment.world.slot(name.to).status {
            Status::Down => Some(name.to),
            _ if !moment.world.reaches(name.from, name.to) => None,
            _ => return,
        };
        let mut outages = self.outages.iter_mut();
        if let Some((_, entry, losses)) = outages.find(|it| it.0 == cause && it.2 < LOSSES_MAX) {
            *losses += 1;
            let [from, to] = [name.from, name.to].map(|it| moment.protocol.challenge.name_of(it));
            journal.tell(*entry, &format!("{to} missed {} from {from}.", message.kind));
        }
    }

    fn on_note(
        &mut self,
        moment: &Moment<'_, Scripted>,
        (node, note): (NodeId, &Note),
        journal: &mut Journal,
    ) {
        let history = moment.world.history();
        match note {
            Note::Asked { id, .. } => {
                self.requests.extend(journal.action().map(|entry| (*id, entry)));
                journal.pend(journal.action(), "No answer");
            }
            Note::Retried(id) => {
                let entry = self.requests.iter().find(|(other, _)| other == id).map(|it| it.1);
                journal.tell(entry, "No answer came, so the phone sent it again.");
                journal.pend(entry, "No answer");
            }
            Note::Answered { id, message } => {
                let wait = |request: &Request| moment.step.time.since(request.began);
                let wait = duration(history.request(*id).map_or(Span(0), wait));
                let sentence = if message.is_refusal() {
                    format!("It was refused after {wait}.")
                } else {
                    format!("The answer was {}, after {wait}.", brief(message))
                };
                journal.tell(take(&mut self.requests, id), &sentence);
            }
            Note::TimedOut(id) => {
                let sentence = "No answer came within 1\u{a0}s, so the outcome is unknown.";
                journal.tell(take(&mut self.requests, id), sentence);
            }
            Note::Handled(_) if moment.world.slot(node).status == Status::Down => {
                let Some(entry) = take(&mut self.doomed, &node) else { return };
                journal.tell(entry, "It saved its disk, and crashed before it could send more.");
                self.begin_outage(Some(node), entry);
            }
            _ => {}
        }
    }

    /// Reports new violations, and the moment from which the run is no longer judged.
    fn report_judgment(&mut self, moment: &Moment<'_, Scripted>, journal: &mut Journal) {
        let history = moment.world.history();
        for violation in history.violations.iter().skip(self.violations) {
            journal.incident(&format!("{}.", violation.title), &violation.text);
        }
        self.violations = history.violations.len();
        if let Some(why) = history.unjudged.filter(|_| !self.is_unjudged) {
            self.is_unjudged = true;
            let sentence = format!("From here on the run is not judged, because {why}.");
            journal.tell(journal.action().unwrap_or(Journal::GREETING), &sentence);
        }
    }
}

fn describe_fate(message: &Message, fate: MessageFault) -> String {
    match fate {
        MessageFault::Delay(wait) => {
            format!("{} arrives {} later.", brief(message), duration(wait))
        }
        _ => format!("It was {}.", brief(message)),
    }
}
