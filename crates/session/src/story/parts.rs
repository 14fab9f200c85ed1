//! Finds the current part of the story, and the parts at an event.

use crate::StoryView;
use export::narrator::is_about_faults;
use lesson::run::trace::StoryPart;

impl<'s> StoryView<'s> {
    /// Returns the current story part.
    pub fn part_now(self) -> Option<&'s StoryPart> {
        let past = |part: &&StoryPart| part.trigger_event.is_some_and(|at| at <= self.cursor());
        self.trace().parts.iter().rev().filter(past).nth(self.playhead().pending_parts())
    }

    /// Whether `part` is current: the cursor has reached its event, but no later event that has a
    /// part. Parts that share an event are all current. A part about a fault does not count, so a
    /// reader can crash a node and then answer the question, unless the script has gone on by then.
    pub(crate) fn is_current_part(self, part: &StoryPart) -> bool {
        let now = self.part_now().and_then(|now| now.trigger_event);
        let mut others = self.trace().parts.iter().filter(|other| !is_about_faults(other));
        let is_over = others
            .any(|other| part.trigger_event < other.trigger_event && other.trigger_event <= now);
        let is_outdated =
            part.trigger_event.zip(now).is_some_and(|(at, now)| self.script_lines_between(at, now));
        part.trigger_event.is_some_and(|at| at <= self.cursor()) && !is_over && !is_outdated
    }

    /// Whether a changed chapter makes a request or a fault of its own between two events.
    fn script_lines_between(self, earlier: u32, later: u32) -> bool {
        let Some(edits) = self.place().edits() else { return false };
        let is_readers =
            |event: u32| edits.faults.iter().any(|fault| fault.injection_event == event);
        let mut events =
            self.trace().interventions.iter().filter_map(|intervention| intervention.event);
        events.any(|event| earlier < event && event < later && !is_readers(event))
    }

    /// Returns the parts that are told at `event`.
    pub(crate) fn parts_on(self, event: u32) -> impl DoubleEndedIterator<Item = &'s StoryPart> {
        self.trace().parts.iter().filter(move |part| part.trigger_event == Some(event))
    }

    /// Returns the current part if it is told at the current event.
    pub(crate) fn part_here(self) -> Option<&'s StoryPart> {
        self.part_now().filter(|part| part.trigger_event == Some(self.cursor()))
    }
}
