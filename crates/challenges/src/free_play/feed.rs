//! Writes the feed of a challenge. Each request, retry, answer, fault and lost message gets an
//! entry at its own time. `calls.rs` adds the calls of the learner's code.

use super::calls::Calls;
use crate::challenge::Challenge;
use crate::kit::words::listed;
use crate::lesson::Moment;
use crate::live::{EntryId, Journal, Style};
use crate::protocol::{Message, Note, Scripted};
use crate::scene::values::{cut, shortened};
use crate::sim::simulation::Envelope;
use crate::sim::{
    Event, Fault, Intervention, MessageFault, MessageName, NodeId, Outcome, Status, Time,
};
use crate::texts::phrases::{answer, clock, fill};

/// Maximum number of lost messages that are listed for one fault after each action.
const LOSSES_MAX: usize = 2;
/// Maximum number of characters of a message in a sentence.
const MESSAGE_MAX: usize = 60;

/// The entries that may still get a sentence.
#[derive(Clone, Default)]
pub(super) struct Feed {
    /// The unanswered requests, by id. Traffic's requests have no entries.
    requests: Vec<(u32, EntryId)>,
    /// The ids of all requests that have an entry.
    listed: Vec<u32>,
    calls: Calls,
    /// The faults of messages that have not been sent yet.
    awaited: Vec<(MessageName, (EntryId, MessageFault))>,
    /// The servers that will crash while they send.
    doomed: Vec<(NodeId, EntryId)>,
    /// The cause of each loss that was listed since the last action: a crashed server, or a split.
    losses: Vec<Option<NodeId>>,
    /// Number of violations that have been reported.
    violations: usize,
    is_unjudged: bool,
}

/// Returns the title of an intervention without its subject, or `None` for the general title.
pub(super) fn title(challenge: Challenge, action: &Intervention<Scripted>) -> Option<String> {
    match action {
        Intervention::Command(client, command) => {
            let action = fill(challenge.phrases(command.kind)[0], &[&command.fields], 20);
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
fn take<K: PartialEq, V>(entries: &mut Vec<(K, V)>, key: &K) -> Option<V> {
    let index = entries.iter().position(|(other, _)| other == key)?;
    Some(entries.remove(index).1)
}

impl Feed {
    pub(super) fn observe(&mut self, moment: &Moment<'_, Scripted>, journal: &mut Journal) {
        let step = moment.step;
        let flight = step.flight.map(|index| &moment.flights[index as usize]);
        if journal.action().is_some() {
            self.losses.clear();
            self.calls.on_action();
        }
        match (&step.event, step.fate, step.applied.outcome) {
            (Some(Event::Fault(fault)), _, Outcome::Done) => self.on_fault(fault, journal),
            (_, Some((_, fate)), Outcome::Done | Outcome::Lost(_)) if flight.is_some() => {
                let sentence = flight.map(|flight| describe_fate(&flight.message, fate, step.time));
                journal.tell(journal.action(), &sentence.unwrap_or_default());
            }
            (_, Some((name, fate)), Outcome::Done) => {
                self.awaited.extend(journal.action().map(|entry| (name, (entry, fate))));
                journal.pend(journal.action(), "Not sent");
            }
            (_, None, Outcome::Lost(_)) => self.on_loss(moment, flight, journal),
            _ => {}
        }
        for sent in step.sent.iter().map(|index| &moment.flights[*index as usize]) {
            while let Some((entry, fate)) = take(&mut self.awaited, &sent.name) {
                journal.tell(entry, &describe_fate(&sent.message, fate, step.time));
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
    }

    /// Lists a message that a crash or a split has cost.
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
        if self.losses.iter().filter(|other| **other == cause).count() < LOSSES_MAX {
            self.losses.push(cause);
            let [from, to] = [name.from, name.to].map(|it| moment.protocol.challenge.name_of(it));
            let title = format!("{to} missed “{}” from {from}.", message.kind);
            let entry = journal.step(Style::Split, &title);
            journal.tell(entry, cause.map_or("The network was split.", |_| "It was down."));
        }
    }

    fn on_note(
        &mut self,
        moment: &Moment<'_, Scripted>,
        (node, note): (NodeId, &Note),
        journal: &mut Journal,
    ) {
        let (challenge, now) = (moment.protocol.challenge, clock(moment.step.time));
        let name = challenge.name_of(node);
        match note {
            Note::Booted { .. } => self.calls.on_boot(moment.protocol, node),
            Note::Asked { id, .. } => {
                self.requests.extend(journal.action().map(|entry| (*id, entry)));
                self.listed.extend(journal.action().map(|_| *id));
                journal.pend(journal.action(), "No answer");
            }
            Note::Retried(id) if self.listed.contains(id) => {
                journal.step(Style::Request, &format!("{name} had no answer, and retried."));
            }
            Note::Answered { id, message } | Note::AnsweredAgain { id, message }
                if self.listed.contains(id) =>
            {
                journal.tell(take(&mut self.requests, id), &format!("Answered at {now}."));
                let verb = if matches!(note, Note::Answered { .. }) { "got" } else { "also got" };
                let title = format!("{name} {verb} {}.", answer(challenge, message));
                let entry = journal.step(Style::Read, &title);
                if let Some(index) = moment.step.flight {
                    let Envelope { name, sent, .. } = &moment.flights[index as usize];
                    let server = challenge.name_of(name.from);
                    journal.tell(entry, &format!("{server} sent it at {}.", clock(*sent)));
                }
            }
            Note::TimedOut(id) if self.listed.contains(id) => {
                journal.tell(take(&mut self.requests, id), "It was not answered in time.");
                let entry = journal.step(Style::Request, &format!("{name} stopped waiting."));
                journal.tell(entry, "No answer came within 1\u{a0}s, so the outcome is unknown.");
            }
            Note::Stored { by, prices } if !journal.switches_at(moment.step.time)[0] => {
                let title = format!("The store accepted a write from {}.", challenge.name_of(*by));
                let entry = journal.step(Style::Notice, &title);
                journal.tell(entry, &format!("Prices: {}.", shortened(prices, MESSAGE_MAX)));
            }
            Note::Handled(call) => {
                self.calls.on_call(moment, (node, call), &self.listed, journal);
                if moment.world.slot(node).status == Status::Down
                    && let Some(entry) = take(&mut self.doomed, &node)
                {
                    journal.tell(entry, &format!("It crashed at {now}."));
                    let entry = journal.step(Style::Crash, &format!("{name} crashed."));
                    journal.tell(entry, "It saved its disk, but could not send more.");
                }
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

fn describe_fate(message: &Message, fate: MessageFault, now: Time) -> String {
    match fate {
        MessageFault::Delay(wait) => {
            format!("It was {}, now due at {}.", brief(message), clock(now.after(wait)))
        }
        _ => format!("It was {}.", brief(message)),
    }
}
