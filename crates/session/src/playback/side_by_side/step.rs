//! **Step** beside two runs. As in a story, it goes to the next visible change, also where **Play**
//! joins events or fast-forwards them. Each step is planned when the reader asks for it.

use super::words::{brief_sentence, step_sentence};
use super::{PlayedEvent, PlayedRun, Schedule, TimeSlot};
use crate::playback::moves::Novelty;
use crate::playback::steps::Steps;

/// Number of events by which the search for the previous step goes back at a time.
const LOOK_BACK: usize = 40;

impl Schedule {
    /// Returns the position at which the step after `position` ends, or else the end.
    pub fn next_step(&self, runs: &[PlayedRun], position: f64) -> f64 {
        let found = self.step_from(runs, self.shown_count(position));
        found.map_or(self.end_ms(), |(last, _)| last.position)
    }

    /// Returns the last position before `position` at which a step ends, or else 0.
    pub fn previous_step(&self, runs: &[PlayedRun], position: f64) -> f64 {
        let mut count = self.shown_count(position);
        while count > 0 {
            count = count.saturating_sub(LOOK_BACK);
            let mut previous = None;
            let mut next = self.step_from(runs, count);
            while let Some((last, _)) = next.filter(|(last, _)| last.position < position) {
                previous = Some(last.position);
                next = self.step_from(runs, self.shown_count(last.position));
            }
            if let Some(previous) = previous {
                return previous;
            }
        }
        0.0
    }

    /// Returns the slot that plays the step after `position`. `showing` is the slot at that
    /// position, if it has come to rest.
    pub fn step_slot(
        &self,
        runs: &[PlayedRun],
        position: f64,
        showing: Option<&TimeSlot>,
    ) -> Option<TimeSlot> {
        let (last, events) = self.step_from(runs, self.shown_count(position))?;
        let picture = |side: usize, event: u32| match showing {
            Some(slot) => slot.actions[side].picture.clone(),
            None => runs[side].run.plain_scene(event),
        };
        let side = last.actor.unwrap_or(0);
        let sending = Steps::until(runs[side].run.clone(), last.event).sending_before(events[0]);
        let before = match sending {
            Some(event) => runs[side].run.plain_scene(event),
            None => picture(side, events[0] - 1),
        };
        let mut clip =
            runs[side].run.move_clip((&events, last.event), before.as_ref(), None, Novelty::New);
        clip.approach = runs[side].run.wordless_for(clip.flight_ms());
        let mut sentence = step_sentence(&runs[side], &events);
        let mut twin = None;
        if let Some(shared) = self.shared.as_ref().filter(|_| last.actor.is_none()) {
            let [from, to] = [events[0] - 1, last.event].map(|it| shared.counterpart(it));
            twin = runs[1].run.twin(&clip, (from, to), picture(1, from).as_ref());
            let others: Vec<u32> = events.iter().map(|it| shared.counterpart(*it)).collect();
            if step_sentence(&runs[1], &others) != sentence {
                // The rest holds for only one of the runs.
                sentence = brief_sentence(&runs[side], last.event);
            }
        }
        clip.subtitle = Some(sentence.into());
        let mut clips = vec![(side, clip)];
        clips.extend(twin.map(|twin| (1, twin)));
        let index = self.slots.partition_point(|(end, _)| *end < last.position);
        Some(TimeSlot::after(&self.slots[index].1, last.actor, clips))
    }

    /// Returns the number of events that have been shown at `position`.
    fn shown_count(&self, position: f64) -> usize {
        self.events.partition_point(|it| it.position <= position)
    }

    /// Returns the step that follows this number of events: its last event, and all of them.
    fn step_from(&self, runs: &[PlayedRun], count: usize) -> Option<(PlayedEvent, Vec<u32>)> {
        for range in self.events[count..].chunk_by(|one, next| one.actor == next.actor) {
            let (first, last) = (range[0], range[range.len() - 1]);
            let played = &runs[first.actor.unwrap_or(0)];
            let steps = Steps::until(played.run.clone(), last.event);
            let events = steps.after(first.event - 1);
            let event = *events.last()?;
            if event < last.event || event == played.end || steps.is_visible(event) {
                return Some((range[(event - first.event) as usize], events));
            }
        }
        None
    }
}
