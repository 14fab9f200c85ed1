//! Gives a part to the first consequence of each fault of the reader, unless a part shows it.

use super::{Teller, numbered};
use crate::compare::row_in;
use crate::edits::additions::Addition;
use crate::explain::fault_texts::FaultTexts;
use crate::explain::impact::{Hit, hits, keeps_state};
use crate::kit::words::capitalize;
use crate::lesson::telling::{ADDED_FAULTS, Telling, ToldPart, label};
use crate::live::duration;
use crate::run::trace::{Ending, Message};
use crate::sim::simulation::Loss;

/// The id of such a part. It begins like that of a fault, so it may follow a question.
const CONSEQUENCE: &str = "fault-added-effect";

impl Teller<'_> {
    pub(super) fn tell_consequences(&self, telling: &mut Telling) {
        for (number, fault) in self.edits.faults.iter().enumerate() {
            let Some((event, hit)) = self.first_hit(fault) else { continue };
            let is_shown = telling.parts.iter().any(|it| it.event == event && self.shows(it, hit));
            if is_shown || event < telling.parts[0].event {
                continue;
            }
            let (title, text) = self.texts().consequence(event, hit);
            let part = ToldPart::new(numbered(CONSEQUENCE, number), event, label(title));
            self.insert_cause(telling, part).say(text);
        }
    }

    /// Whether `part`, which is at the event of `hit`, leaves nothing to tell about it.
    fn shows(&self, part: &ToldPart, hit: Hit) -> bool {
        if !part.rows.is_empty() {
            let mut rows = part.rows.iter().filter_map(|key| row_in(&self.comparison().now, key));
            return rows.any(|row| !row.is_lasting);
        }
        match hit {
            // The scene does not show a wait or a repetition.
            Hit::Delayed(_) | Hit::Repeated(_) | Hit::Written(_) => false,
            Hit::Postponed(..) => !part.id.starts_with(ADDED_FAULTS),
            Hit::Lost(_) | Hit::Queued(_) | Hit::Refused(..) => true,
        }
    }

    pub(super) fn first_hit(&self, fault: &Addition) -> Option<(u32, Hit<'_>)> {
        let baseline = self.edits.baseline.as_deref()?;
        hits(fault, self.trace, baseline).into_iter().find(|(_, hit)| !hit.is_usual(baseline))
    }
}

impl FaultTexts<'_> {
    /// Returns the title and the text about `hit`.
    fn consequence(self, event: u32, hit: Hit) -> (String, String) {
        let record = self.trace.record(event);
        match hit {
            Hit::Lost(message) => {
                let receiver = capitalize(&self.noun(message.name.to));
                (format!("{receiver} misses a message"), self.loss(message))
            }
            Hit::Queued(message) => {
                let receiver = self.noun(message.name.to);
                let it = self.message(message);
                let text = format!(
                    "{it} is on its way to {receiver}, which is paused. The message has to wait \
                     there, unread, for as long as the pause lasts."
                );
                (format!("A message waits for {receiver}"), text)
            }
            Hit::Delayed(message) => {
                let receiver = self.noun(message.name.to);
                let it = self.message(message);
                let wait = duration(record.time.since(message.sent));
                let text = format!("{it} reaches {receiver} now, {wait} after it was sent.");
                ("The delayed message arrives".to_string(), text)
            }
            Hit::Repeated(message) => {
                ("The second copy arrives".to_string(), self.repetition(event, message))
            }
            Hit::Refused(node, act) => {
                let name = capitalize(&self.noun(node));
                let step = self.command(node, act);
                let text = format!("{name} is down, so the next step there, {step}, is lost.");
                (format!("{name} cannot act"), text)
            }
            Hit::Postponed(node, act) => {
                let name = capitalize(&self.noun(node));
                let step = self.command(node, act);
                let text = format!("{name} is paused, so the next step there, {step}, must wait.");
                (format!("{name} cannot act"), text)
            }
            Hit::Written(node) => {
                let name = self.noun(node);
                let start = self.trace.record(record.cause.unwrap_or(event)).time;
                let wait = duration(record.time.since(start));
                let text = format!(
                    "A write of {name} is on disk only now, after {wait}. Every step that needs \
                     this write has had to wait for it."
                );
                ("A disk write ends".to_string(), text)
            }
        }
    }

    pub fn loss(self, message: &Message) -> String {
        let it = self.message(message);
        let receiver = self.noun(message.name.to);
        match message.ending {
            Ending::Lost(_, Loss::Down) => {
                format!("{it} is lost, because {receiver} is down. The sender is not told.")
            }
            Ending::Lost(_, Loss::Cut) => {
                format!("{it} is lost at the cut, on its way to {receiver}.")
            }
            _ => format!("{it} is lost on its way to {receiver}."),
        }
    }

    /// Tells how a node reacts to the second copy of `message`, which arrives at `event`.
    pub fn repetition(self, event: u32, message: &Message) -> String {
        let node = message.name.to;
        let is_unmoved = keeps_state(self.trace, node, event);
        let has_sequel = self.trace.records.iter().any(|it| it.cause == Some(event));
        let sent = self.trace.record(event).sent.first();
        let reaction = match sent.map(|id| self.quoted(&self.trace.letters[*id as usize])) {
            Some(reply) if is_unmoved => format!("It sends {reply}, but its state stays the same."),
            Some(reply) => format!("It reacts by sending {reply}."),
            None if has_sequel => "It handles this copy too.".to_string(),
            None if is_unmoved => "It ignores this copy.".to_string(),
            None => "It sends no immediate reply.".to_string(),
        };
        let receiver = capitalize(&self.noun(node));
        format!("{receiver} gets {} a second time. {reaction}", self.message(message))
    }
}
