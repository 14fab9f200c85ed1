//! Plays a part's further run, such as the remedy for the problem that its chapter has shown.
//! Decides when **Next part** and **Back** change between that run and the chapter's own.
//!
//! A further run is an ordinary link. A session that opens it belongs to the chapter, and shows the
//! run's parts from the one that the link stands for. That part is also shown before its event. A
//! part that has a place in the chapter's own run offers its further run there as a button.

use super::place::{StoryPlace, ToldChapter};
use crate::StoryView;
use lesson::link::Link;
use lesson::run::Trace;
use lesson::run::trace::StoryPart;
use lesson::storyboard::{Chapter, Part, Storyboard};
use lesson::telling::{OTHER_RUN_EVENT, Telling, ToldPart};
use lesson::{AnyLesson, SceneOptions};
use what_if::first_difference;

/// The largest number of events that are played before the first part's picture.
const PLAYED_EVENTS_MAX: u32 = 32;

/// The place of a further run in its story.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub(crate) struct FurtherRun {
    /// The index of its first part in the chapter.
    pub first_part_index: usize,
    /// Its index in the unchanged chapter.
    pub written_part: usize,
    /// The event at which playback starts.
    pub start: u32,
    /// The event that shows the first part's picture.
    pub first_part_event: u32,
}

impl FurtherRun {
    /// Returns the indexes of the chapter and the part whose further run is `link`. Of several
    /// parts, it is the one with a place in the chapter's own run, or else the first.
    pub fn find(lesson: &dyn AnyLesson, link: &Link) -> Option<(usize, usize)> {
        let has_run = |part: &Part| {
            part.further_run(&link.pattern).is_some_and(|(own, _)| own.same_run_in_any_order(link))
        };
        let mut chapters = lesson.storyboard()?.chapters.iter().enumerate();
        chapters.find_map(|(index, chapter)| {
            let first = chapter.parts.iter().position(has_run)?;
            let last = chapter.last_part_of_run(first);
            Some((index, if chapter.parts[last].is_in_chapter_run() { last } else { first }))
        })
    }

    /// Places the run `trace`, which shows a part of `chapter` at `first_part_event`.
    pub fn new(
        lesson: &dyn AnyLesson,
        chapter: &Chapter,
        (first_part_index, first_part_event): (usize, u32),
        trace: &Trace,
    ) -> FurtherRun {
        let differs = first_difference(&lesson.run(&chapter.link(trace.pattern)), trace);
        let shared =
            differs.filter(|first| *first <= first_part_event).unwrap_or(0).saturating_sub(1);
        let start =
            shared.max(first_part_event.saturating_sub(PLAYED_EVENTS_MAX)).max(trace.opening_event);
        FurtherRun { first_part_index, written_part: first_part_index, start, first_part_event }
    }

    /// Returns the parts of `chapter` in the unchanged further run. Only its own have an event.
    pub fn story_parts(self, written: &Chapter, chapter: &Telling) -> Vec<StoryPart> {
        let own = self.written_part..=written.last_part_of_run(self.written_part);
        let mut placed = chapter.clone();
        for part in &mut placed.parts {
            let origin = part.original_index.filter(|index| own.contains(index));
            let run = origin.and_then(|index| written.parts[index].further_run(""));
            part.event = run.map_or(OTHER_RUN_EVENT, |(_, event)| event);
        }
        placed.to_story_parts()
    }

    /// Returns the part of `trace` that is shown at `event`. Of several there, it is the one with
    /// this `id`.
    pub fn part_at<'t>(self, trace: &'t Trace, event: u32, id: &str) -> &'t StoryPart {
        let mut reached =
            trace.parts.iter().filter(|part| part.trigger_event.is_some_and(|at| at <= event));
        let named =
            reached.clone().find(|part| part.trigger_event == Some(event) && part.name == id);
        named.or(reached.next_back()).unwrap_or(&trace.parts[self.first_part_index])
    }

    /// Returns the scene's display options at `event`, under the part `shown`.
    pub fn scene_options(
        self,
        storyboard: &Storyboard,
        chapter: &Telling,
        trace: &Trace,
        shown: &StoryPart,
        event: u32,
    ) -> SceneOptions {
        let part = &chapter.parts[shown.declared_index as usize];
        let own = chapter.scene_options(storyboard, part.event, part.id);
        let has_cues = shown.trigger_event == Some(event) || part.has_lasting_cues;
        let cues = if has_cues { own.cues.clone() } else { chapter.cues.to_vec() };
        let earlier =
            trace.parts.iter().filter_map(|part| part.trigger_event).rfind(|at| *at < event);
        let previous =
            earlier.filter(|_| trace.parts.iter().any(|part| part.trigger_event >= Some(event)));
        SceneOptions { cues, show_losses_after: Some(previous.unwrap_or(self.start)), ..own }
    }
}

impl StoryView<'_> {
    /// Whether the story has just left one run for another: at the opening of a later chapter, or
    /// in the first part of a further run.
    pub fn has_just_switched_run(self) -> bool {
        let (Some((index, chapter)), Some(part)) = (self.chapter(), self.part()) else {
            return false;
        };
        let is_opening = part.id == chapter.parts[0].id && part.event == self.cursor();
        let first = self.place().further_run().map(|run| chapter.parts[run.first_part_index].id);
        first == Some(part.id) || (index > 0 && is_opening)
    }

    /// Whether this run is the further run of one of the chapter's parts.
    pub fn is_further_run(self) -> bool {
        self.place().further_run().is_some()
    }

    /// Whether a further run shows its first part before that part's event.
    pub(crate) fn is_entering_further_run(self) -> bool {
        self.place().further_run().is_some_and(|run| self.cursor() < run.first_part_event)
    }

    /// Returns whether **Next part** opens another run of this chapter.
    pub fn has_next_part_elsewhere(self) -> bool {
        self.next_part_elsewhere().is_some()
    }

    /// Returns the link to that run.
    pub(crate) fn next_part_elsewhere(self) -> Option<Link> {
        if self.is_playing() { None } else { self.part_elsewhere(1) }
    }

    /// Returns the runs that `part` offers as buttons, without the one that is open.
    pub fn offered_runs(self, part: &ToldPart) -> &[(&'static str, &'static str)] {
        part.run_buttons.get(usize::from(self.is_further_run())..).unwrap_or_default()
    }

    /// Returns the link to the next part if `by` is positive, or to the previous one, if that part
    /// is in another run of this chapter.
    pub(crate) fn part_elsewhere(self, by: i32) -> Option<Link> {
        // Another link would drop the notes that a teacher attached to this one.
        if !self.follows_story() || !self.reading().notes().is_empty() {
            return None;
        }
        let current = self.parts_shown().checked_sub(1)?;
        let event = self.trace().parts[current].trigger_event?;
        let index = match by {
            1.. if self.cursor() >= event => current + 1,
            ..=-1 if self.cursor() <= event => current.checked_sub(1)?,
            _ => return None,
        };
        self.link_to_other_run(index)
    }

    /// Returns the link to the chapter's part with this index, if it is shown in another run.
    pub(crate) fn link_to_other_run(self, index: usize) -> Option<Link> {
        let (chapter, pattern) = (self.chapter()?.1, &self.link().pattern);
        let further = chapter.parts.get(index)?.further_run(pattern);
        if self.is_further_run() && self.trace().parts[index].trigger_event.is_some() {
            return None;
        }
        let link = match (further, self.place()) {
            (Some((link, _)), _) => link,
            (None, StoryPlace::Chapter(_)) => return None,
            (None, StoryPlace::Further(ToldChapter { changed_run: Some(link), .. }, _)) => {
                Link { cursor_event: Some(chapter.at_value_for_part(index)), ..Link::clone(link) }
            }
            // A fault in a further run adds parts, which the written chapter lacks.
            (None, _) => {
                self.written_chapter()?.part_link(pattern, self.written_part_index(index)?)
            }
        };
        Some(Link { embed: self.link().embed.clone(), ..link })
    }
}
