//! Words what becomes of a message that is lost, or that arrives twice.

use super::fault_texts::FaultTexts;
use super::impact::keeps_state;
use crate::kit::words::capitalize;
use crate::run::trace::{Ending, Message};
use crate::sim::simulation::Loss;

impl FaultTexts<'_> {
    pub(super) fn loss(self, message: &Message) -> String {
        let it = self.message(message);
        let receiver = self.noun(message.name.to);
        match message.ending {
            Ending::Lost(_, Loss::Down) => format!("{it} is lost, because {receiver} is down."),
            Ending::Lost(_, Loss::Cut) => {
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
