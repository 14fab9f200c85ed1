//! Finds the current part of the story, and sorts the story's parts for display. Also determines
//! which parts do not occur in this run.

use crate::Session;
use export::narrator::is_about_faults;
use lesson::run::trace::StoryPart;
use sim::sorted::sort_by_key;

impl Session {
    /// Returns the current story part.
    pub fn part_now(&self) -> Option<&StoryPart> {
        let past = |part: &&StoryPart| part.trigger_event.is_some_and(|at| at <= self.cursor);
        self.trace.parts.iter().rev().filter(past).nth(self.pending_parts)
    }

    /// Returns the story parts in an order that does not give away what happens next. Parts that
    /// have occurred come first, in event order. Those that may still occur follow in the pattern's
    /// declared order. Parts that are already known not to occur come last. A part about a fault
    /// is listed only once it has occurred.
    pub fn spoiler_free_parts(&self) -> Vec<&StoryPart> {
        let mut parts: Vec<&StoryPart> = self.trace.parts.iter().collect();
        parts.retain(|part| !is_about_faults(part) || part.trigger_event <= Some(self.cursor));
        sort_by_key(&mut parts, |part| match part.trigger_event {
            Some(at) if at <= self.cursor => (0, at, part.declared_index),
            _ if self.may_reveal_as_missed(part) => (2, 0, part.declared_index),
            _ => (1, 0, part.declared_index),
        });
        parts
    }

    /// Whether the page may reveal that `part` does not occur in this run. Doing so early would be
    /// a spoiler. It is allowed at the end of the run. It is also allowed after a later part has
    /// occurred, unless a question is open.
    pub fn may_reveal_as_missed(&self, part: &StoryPart) -> bool {
        let is_at_end = self.cursor == self.trace.last();
        let past = |other: &StoryPart| {
            let is_later =
                other.declared_index > part.declared_index && self.trace.is_declared_part(other);
            is_later && other.trigger_event.is_some_and(|at| at <= self.cursor)
        };
        part.trigger_event.is_none()
            && (is_at_end || !self.has_open_question() && self.trace.parts.iter().any(past))
    }

    /// Whether `part` is current: the cursor has reached its event, but no later event that has a
    /// part. Parts that share an event are all current. A part about a fault does not count, so a
    /// reader can crash a node and then answer the question, unless the script has gone on by then.
    pub(crate) fn is_current_part(&self, part: &StoryPart) -> bool {
        let now = self.part_now().and_then(|now| now.trigger_event);
        let mut others = self.trace.parts.iter().filter(|other| !is_about_faults(other));
        let is_over = others
            .any(|other| part.trigger_event < other.trigger_event && other.trigger_event <= now);
        let is_outdated =
            part.trigger_event.zip(now).is_some_and(|(at, now)| self.script_lines_between(at, now));
        part.trigger_event.is_some_and(|at| at <= self.cursor) && !is_over && !is_outdated
    }

    /// Whether a changed chapter makes a request or a fault of its own between two events.
    fn script_lines_between(&self, earlier: u32, later: u32) -> bool {
        let Some(edits) = self.place.edits() else { return false };
        let is_readers =
            |event: u32| edits.faults.iter().any(|fault| fault.injection_event == event);
        let mut events =
            self.trace.interventions.iter().filter_map(|intervention| intervention.event);
        events.any(|event| earlier < event && event < later && !is_readers(event))
    }
}
