//! The types in which a pattern declares a story that adapts to any run: its script and its parts.
//! Their questions are in `narration.rs`, and chapters are in `telling/mod.rs`.
//!
//! The script lists the interventions that happen by default. The narration is divided into parts,
//! each of which is shown once its condition holds in the run.

use sim::fault::{Intervention, MessageFault};
use sim::protocol::{Effect, Protocol};
use sim::simulation::{Envelope, Step};
use sim::time::{NodeId, Span, Time};
use sim::world::{Event, Outcome, World};

/// The trigger condition of a script line.
pub type Condition<P> = Box<dyn Fn(&Moment<'_, P>) -> bool>;

/// A predicate on a message's sender, receiver and content.
pub type MessagePredicate<P> = Box<dyn Fn(NodeId, NodeId, &<P as Protocol>::Message) -> bool>;

/// A line of the script: an intervention that happens by default, without appearing in the link.
pub enum Cue<P: Protocol> {
    /// An intervention at a fixed time.
    At(Time, Intervention<P>),
    /// An intervention that happens a fixed delay after the first step at which the condition
    /// holds.
    AfterCondition(Condition<P>, Span, Intervention<P>),
    /// A fault for the first message that matches the predicate. The string describes it before
    /// that message exists, as in "the write to Clinic D is slow".
    Sent(MessagePredicate<P>, MessageFault, String),
}

impl<P: Protocol> Cue<P> {
    /// Schedules `intervention` at `time`.
    pub fn at(time: Time, intervention: Intervention<P>) -> Cue<P> {
        Cue::At(time, intervention)
    }

    /// Schedules `intervention` after the first step at which the condition `when` holds. `wait` is
    /// the delay from that step.
    pub fn after_condition(
        when: impl Fn(&Moment<'_, P>) -> bool + 'static,
        wait: Span,
        intervention: Intervention<P>,
    ) -> Cue<P> {
        Cue::AfterCondition(Box::new(when), wait, intervention)
    }

    /// Applies the fault `message_fault` to the first message that matches `pick`. `description` is
    /// the fault's text in the list of interventions.
    pub fn sent(
        pick: impl Fn(NodeId, NodeId, &P::Message) -> bool + 'static,
        message_fault: MessageFault,
        description: String,
    ) -> Cue<P> {
        Cue::Sent(Box::new(pick), message_fault, description)
    }

    /// If `moment` triggers this line, returns the intervention and its delay.
    pub fn triggered_by(&self, moment: &Moment<'_, P>) -> Option<(Intervention<P>, Span)> {
        match self {
            Cue::At(..) => None,
            Cue::AfterCondition(when, wait, intervention) => {
                when(moment).then(|| (intervention.clone(), *wait))
            }
            Cue::Sent(pick, message_fault, _) => {
                let mut sent =
                    moment.step.sent_envelopes.iter().map(|id| &moment.envelopes[*id as usize]);
                let picked = sent.find(|envelope| {
                    pick(envelope.name.from, envelope.name.to, &envelope.message)
                })?;
                Some((Intervention::MessageFault(picked.name, *message_fault), Span(0)))
            }
        }
    }
}

/// A moment of a run: the latest step, and the cluster after it.
pub struct Moment<'m, P: Protocol> {
    /// The pattern with its parameters.
    pub protocol: &'m P,
    /// The cluster after the step.
    pub world: &'m World<P>,
    /// The step.
    pub step: &'m Step<P>,
    /// Every message sent so far.
    pub envelopes: &'m [Envelope<P>],
}

impl<'m, P: Protocol> Moment<'m, P> {
    /// Returns the notes reported in this step, each with its node.
    pub fn notes(&self) -> impl Iterator<Item = (NodeId, &'m P::Note)> {
        self.step.applied.effects.iter().filter_map(|(node, effect)| match effect {
            Effect::Note(note) => Some((*node, note)),
            _ => None,
        })
    }

    /// Returns the sender, receiver and content of the message that this step delivered, if any.
    pub fn delivered_message(&self) -> Option<(NodeId, NodeId, &'m P::Message)> {
        match (&self.step.event, self.step.applied.outcome) {
            (Some(Event::Deliver { from, to, message }), Outcome::TookEffect) => {
                Some((*from, *to, message))
            }
            _ => None,
        }
    }

    /// Returns the sender, receiver and content of the message that was lost in this step, if any.
    pub fn lost_message(&self) -> Option<(NodeId, NodeId, &'m P::Message)> {
        match (&self.step.event, self.step.applied.outcome) {
            (Some(Event::Deliver { from, to, message }), Outcome::Lost(_)) => {
                Some((*from, *to, message))
            }
            _ => None,
        }
    }

    /// Returns the messages that this step sent, without the network's duplicates.
    pub fn sent(&self) -> impl Iterator<Item = &'m Envelope<P>> {
        let envelopes = self.envelopes;
        self.step
            .sent_envelopes
            .iter()
            .map(|id| &envelopes[*id as usize])
            .filter(|it| it.copy_of.is_none())
    }

    /// Whether the node crashed in the middle of this step, which may have prevented messages.
    pub fn crashed_mid_step(&self) -> bool {
        self.step.applied.crashed.is_some()
    }

    /// Returns the target node and the command that this step issued, if any.
    pub fn command(&self) -> Option<(NodeId, &'m P::Command)> {
        match &self.step.event {
            Some(Event::Command { node, command }) => Some((*node, command)),
            _ => None,
        }
    }
}

/// A part of the story. It waits for a trigger and then narrates what happened. If the trigger
/// never occurs, the story says so.
pub struct Beat<P: Protocol> {
    /// The id under which `Tables::phrases` has the part's title. If the pattern has no phrases,
    /// this is the title itself. The title must be true under all settings.
    pub title: &'static str,
    /// The trigger: returns the narration if the part occurs at this moment.
    pub when: fn(&Moment<'_, P>) -> Option<String>,
    /// The text to show if the part never occurs. If empty, the part is listed only in runs in
    /// which it occurs.
    pub text_if_absent: &'static str,
}
