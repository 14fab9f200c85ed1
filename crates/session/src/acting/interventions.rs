//! Adds, edits and removes the user's interventions (commands and faults) in the link. Also skips
//! or restores the interventions of the story's script. A new intervention happens at the current
//! time, and the cursor moves to its effect. Dragging a message's arrowhead in the diagram adds a
//! message delay, of at least 1 µs.
//!
//! Dragging the same arrowhead again replaces the earlier intervention. So does setting the same
//! clock again at the same moment.

use crate::{ActingView, Action, Edit};
use lesson::link::Link;
use lesson::link::intervention::AnyIntervention;
use lesson::run::trace::{InterventionSource, Message, PlannedIntervention};
use lesson::text::describe_titled_message_fault;
use sim::fault::MessageFault;
use sim::time::{NodeId, Span, Time};

impl ActingView<'_> {
    /// Returns the action that makes the intervention `intervention` at the current moment.
    pub fn action_to_add(self, intervention: &AnyIntervention) -> Action {
        Action::Edit(Edit::Add(intervention.text(&self.trace().cast)))
    }

    pub(crate) fn link_skipping(self, line: u32) -> Link {
        let mut link = self.link_unskipping(line);
        link.skipped_lines.push(line.to_string());
        link
    }

    /// Returns a link that no longer skips this `line` of the story's script. `skip=all` becomes a
    /// list of all the other lines.
    pub(crate) fn link_unskipping(self, line: u32) -> Link {
        let mut link = self.link().clone();
        let text = line.to_string();
        if link.skipped_lines.iter().any(|typed| typed == "all") {
            let script = self.trace().interventions.iter().filter_map(|intervention| {
                match intervention.source {
                    InterventionSource::Script(line) => Some(line.to_string()),
                    InterventionSource::Link(_) | InterventionSource::Given(_) => None,
                }
            });
            link.skipped_lines = script.collect();
        }
        link.skipped_lines.retain(|typed| *typed != text);
        link
    }

    /// Prepares `intervention` for the current time. Returns the index that it will have in
    /// `link.interventions`, and its text with the time prepended.
    pub(crate) fn intervention(self, intervention: &str) -> (usize, String) {
        (
            self.link().interventions.len(),
            format!("{}.{intervention}", self.intervention_time().exact()),
        )
    }

    /// Prepares an intervention that sets the clock of `node` now. Returns its index in
    /// `link.interventions` and its text. It replaces any intervention that sets the same clock at
    /// the same moment.
    pub(crate) fn clock_intervention(
        self,
        node: NodeId,
        offset_us: i64,
        rate_ppm: u32,
    ) -> (usize, String) {
        let time = self.intervention_time();
        let index = self.position_of(&|at, intervention| match intervention {
            AnyIntervention::SetClock(target, ..) => at == time && target.node() == Some(node),
            _ => false,
        });
        (
            index,
            AnyIntervention::SetClock(node.into(), offset_us, rate_ppm)
                .text_at(time, &self.trace().cast),
        )
    }

    /// Returns the index of the link's first intervention that `is_wanted` accepts, or else the
    /// index that a new one would get.
    pub(crate) fn position_of(self, is_wanted: &dyn Fn(Time, &AnyIntervention) -> bool) -> usize {
        let matches = |text: &String| {
            self.parse_intervention(text)
                .is_some_and(|(time, intervention)| is_wanted(time, &intervention))
        };
        self.link()
            .interventions
            .iter()
            .position(matches)
            .unwrap_or(self.link().interventions.len())
    }

    /// Returns the link with `intervention` at position `index` of its interventions. It replaces
    /// the intervention there, or is appended if there is none.
    pub(crate) fn link_with(self, (index, intervention): (usize, String)) -> Link {
        let mut link = self.link().clone();
        match link.interventions.get_mut(index) {
            Some(old) => *old = intervention,
            None => link.interventions.push(intervention),
        }
        link
    }

    /// Returns the time at which a fault reaches `message`, which has the index `id`, or `None` if
    /// the current time does.
    ///
    /// Interventions come after all events of their time. So a fault for a message that arrives at
    /// this very time must come a microsecond earlier.
    pub fn fault_time(self, id: u32, message: &Message) -> Option<Time> {
        let end = self.trace().message_end_time(message);
        let time = if self.trace().in_flight(self.cursor()).any(|(other, _)| other == id) {
            end.filter(|end| *end == self.intervention_time() && message.held_at.is_none())?
        } else {
            message.sent_at
        };
        Some(Time(time.0.saturating_sub(u64::from(end == Some(time)))))
    }

    /// Returns the actions that make the message with index `message` take `span`. Unlike
    /// `Edit::DeliverAt`, they play the result in an exercise.
    pub fn delay_actions(self, message: u32, span: Span) -> Vec<Action> {
        let (index, text) = self.delay_intervention(message, span);
        let earlier = (index < self.link().interventions.len())
            .then_some(Action::Edit(Edit::Remove(index as u32)));
        earlier.into_iter().chain([Action::Edit(Edit::AddTimed(text))]).collect()
    }

    /// Prepares the delay of a message. Returns its index in `link.interventions` and its text.
    pub(crate) fn delay_intervention(self, message: u32, span: Span) -> (usize, String) {
        let message = &self.trace().messages[message as usize];
        let delay = MessageFault::Delay(Span(span.0.max(1)));
        let index = self.position_of(&|_, intervention| match intervention {
            AnyIntervention::MessageFault(name, MessageFault::Delay(_)) => *name == message.name,
            _ => false,
        });
        (
            index,
            AnyIntervention::MessageFault(message.name, delay)
                .text_at(message.sent_at, &self.trace().cast),
        )
    }

    /// Describes an intervention for a list. A message is named by its title, if it is ever sent.
    pub fn describe_intervention(self, planned: &PlannedIntervention) -> String {
        let with_title = || {
            let InterventionSource::Link(index) = planned.source else { return None };
            let text = self.link().interventions.get(index as usize)?;
            let (_, intervention) = self.parse_intervention(text)?;
            let AnyIntervention::MessageFault(name, fault) = intervention else { return None };
            let message = self.trace().messages.iter().find(|message| message.name == name)?;
            let title = self.trace().message_title(message).replace(['“', '”'], "");
            Some(describe_titled_message_fault(&title, name, fault, &self.trace().cast))
        };
        with_title().unwrap_or_else(|| planned.text.clone())
    }
}
