//! Divides a session's run into the ranges between its parts, and gives each range what the story
//! knows about it: its pictures at both ends, its key moment and its declared fast-forwards. Also
//! makes the clips that lead to another part or run without an event.

use super::captions::SILENT_EVENTS_MAX;
use super::clip::{Clip, Kind, Pictures};
use super::displayed_run::{DisplayedRun, ViewOptions};
use super::moves::{Novelty, PLAIN_MOVE_MS, told_layout};
use super::on_demand::motion;
use super::plan::{Destination, EventRange};
use crate::story::found;
use crate::{PlaybackView, Session};
use lesson::SceneOptions;
use lesson::draw::Scene;
use lesson::run::trace::{InterventionSource, StoryPart};
use lesson::telling::{KeyMoment, RepeatedEvents};
use std::rc::Rc;
use view::narration::{PictureRows, first_caption_sentence, reading_ms};

/// The least time of the move between two parts at one event.
const IN_PLACE_MS: f64 = 1_200.0;

impl<'s> PlaybackView<'s> {
    /// Returns this session's run under `scene_options`.
    pub(crate) fn displayed(
        self,
        view_options: ViewOptions,
        scene_options: SceneOptions,
    ) -> DisplayedRun<'s> {
        let (trace, cache) = (&**self.trace(), &*self.transport().cache);
        DisplayedRun {
            trace,
            lesson: self.lesson(),
            view_options,
            scene_options,
            painter: None,
            picture_rows: PictureRows::default(),
            cache,
        }
    }

    /// Returns the range from the event `start` to the next part or note, without its pictures. An
    /// exercise, in which the learner acts while the run plays, has short ranges instead, until
    /// it plays the result of their interventions.
    pub(super) fn range_from(self, start: u32, viewing: ViewOptions) -> EventRange<'s> {
        let here = self.under_way_at(start);
        let has_parts = self.exercise().is_none() && !self.story().hides_story();
        let mut end =
            if self.exercise().is_none() { here.story().next_stop() } else { self.trace().last() };
        for note in self.reading().notes().iter().filter(|note| note.event > start) {
            end = end.min(note.event);
        }
        let plays_result = self.plays_result_from(start);
        if plays_result {
            end = end.min(self.teaching().result_event());
        }
        let has_destination = self.follows_story()
            || plays_result
            || has_parts && self.story().stops_at(end)
            || self.exercise().is_none() && self.story().has_stopping_note(end);
        if !has_destination {
            // With no part ahead, only a few events are planned at a time.
            end = end.min(start + SILENT_EVENTS_MAX);
            let breaks = |event: &u32| !self.trace().record(*event).violated_guarantees.is_empty();
            end = (start + 1..end).find(breaks).unwrap_or(end);
        }
        // A part's own cues may apply only at its event.
        let inside = if start + 1 < end { self.under_way_at(start + 1) } else { here };
        let run = self.displayed(viewing, inside.story().scene_options());
        let destination = Destination {
            repetitions: self.repetitions_before(end),
            narrates_repeats: plays_result,
            ..Destination::default()
        };
        let destination = has_destination.then_some(destination);
        EventRange { destination, ..EventRange::new(run, start, end) }
    }

    /// Returns the range from the cursor, ready to be played.
    pub(super) fn coming_range(self) -> EventRange<'s> {
        let range = self.range_from(self.cursor(), self.transport().view_options());
        let arrived = self.session.clone().without_playback().played_to(range.end).noting_midway();
        let is_midway = range.destination.is_none() && range.end < self.trace().last();
        EventRange {
            start_scene: self.resting_picture(),
            destination: range.destination.as_ref().map(|known| Destination {
                narrates_repeats: known.narrates_repeats,
                ..arrived.playback().destination()
            }),
            closing_subtitle: arrived.playback().violation_headline().filter(|_| is_midway),
            opening_ms: self.opening_clip().map_or(0.0, |clip| clip.ms()),
            ..range
        }
    }

    /// Returns the clip that shows the first picture of another run, which has to be seen before it
    /// changes.
    pub(super) fn first_picture(self) -> Clip {
        self.opening_clip().unwrap_or_else(|| {
            let clip = Clip::new(Kind::LayoutChange, self.cursor(), self.cursor());
            Clip { move_ms: PLAIN_MOVE_MS, pictures: self.own_pictures().map(Rc::new), ..clip }
        })
    }

    /// Returns the clip with which a further run begins: it says what differs.
    fn opening_clip(self) -> Option<Clip> {
        Some(told_layout(self.cursor(), &self.opening_statement()?, self.own_pictures()))
    }

    /// Returns the pictures of a clip that leads here from whatever is showing.
    fn own_pictures(self) -> Option<Pictures> {
        let picture = self
            .displayed(self.transport().view_options(), self.story().scene_options())
            .plain_scene(self.cursor())?;
        Some(Pictures::between(picture.clone(), picture))
    }

    /// Returns the move to `next`, which shows the next part at the same event.
    pub(super) fn move_in_place(self, next: &Session) -> Clip {
        let (run, destination) = (
            next.playback().displayed(next.transport.view_options(), next.story().scene_options()),
            next.playback().destination(),
        );
        let before = self.resting_picture();
        let clip =
            run.move_clip((&[], next.cursor()), before.as_ref(), Some(&destination), Novelty::New);
        if !matches!(clip.kind, Kind::KeyMoment(_)) {
            let move_ms =
                if clip.has_action() { clip.move_ms.max(IN_PLACE_MS) } else { clip.move_ms };
            return Clip { move_ms, ..clip };
        }
        let words =
            destination.subtitle.or_else(|| run.subtitle(next.cursor())).or(destination.title);
        let move_ms = clip.move_ms.max(words.as_deref().map_or(0.0, reading_ms));
        Clip { move_ms, subtitle: words.map(Rc::from), ..clip }
    }

    /// Returns the picture at the cursor while nothing plays.
    pub(super) fn resting_picture(self) -> Option<Rc<Scene>> {
        self.session
            .clone()
            .without_playback()
            .noting_midway()
            .inspector()
            .scene(self.transport().view_options().room?)
            .map(Rc::new)
    }

    /// Returns this resting session as the end of a range.
    pub(super) fn destination(self) -> Destination {
        let part = self
            .story()
            .part_now()
            .filter(|part| part.trigger_event == Some(self.cursor()) && self.follows_story());
        let title = match part {
            Some(part) => part.title,
            None => &first_caption_sentence(self.trace().record(self.cursor())),
        };
        Destination {
            picture: self.resting_picture(),
            key_moment: self.key_moment(),
            repetitions: self.repetitions_before(self.cursor()),
            subtitle: self.reveals_outcome_later().then(|| title.to_string()),
            title: Some(title.to_string()),
            has_text: self.follows_story() || self.story().has_text_at(self.cursor()),
            narrates_repeats: false,
        }
    }

    /// Whether a later part at this event reveals its outcome, as an answer or in a key moment.
    fn reveals_outcome_later(self) -> bool {
        let mut later = (0..self.playhead().pending_parts())
            .map(|it| self.session.clone().with_pending_parts(it));
        let mut all_here = self.story().parts_on(self.cursor());
        let is_answered_here = |part: &StoryPart| {
            part.question
                .as_ref()
                .and_then(|it| it.revealed_answer)
                .is_some_and(|(_, at)| at == self.cursor())
        };
        self.playhead().has_pending_part()
            && (all_here.any(is_answered_here)
                || later.any(|it| it.playback().key_moment().is_some()))
    }

    /// Returns the key moment of the part at the cursor. Most keys name a node, so a changed part
    /// has one only if its title and its focus are still the same.
    pub(super) fn key_moment(self) -> Option<&'static KeyMoment> {
        self.story().part_here()?;
        let part = self.story().part()?;
        let moment =
            self.lesson()?.story()?.all_key_moments().iter().find(|it| it.part == part.id)?;
        let written = self.story().written_chapter()?.parts.iter().find(|it| it.id == part.id);
        let is_same = written.is_some_and(|it| it.title == part.title && it.focus == part.focus);
        (is_same || moment.fits_any_run).then_some(moment)
    }

    /// Returns the fast-forwards that an unchanged chapter declares before its parts at `event`,
    /// or those of a found run.
    fn repetitions_before(self, event: u32) -> Vec<RepeatedEvents> {
        if self.story().follows_found_run_story() {
            return Vec::from_iter(found::preamble(self.trace(), event));
        }
        let Some(story) = self.lesson().and_then(|lesson| lesson.story()) else {
            return Vec::new();
        };
        if self.story().is_changed() || !self.place().is_in_chapter() {
            return Vec::new();
        }
        let parts = self.chapter().into_iter().flat_map(|(_, chapter)| &chapter.parts);
        // A part with a further run may have a place in the chapter's own run too.
        let own = parts.filter(|it| it.further_run("").is_some() == self.story().is_further_run());
        let is_here = |id: &str| {
            let mut placed = self.story().parts_on(event);
            placed.any(|it| it.name == id) && own.clone().any(|it| it.id == id)
        };
        story.fast_forwarded_events().iter().filter(|(id, ..)| is_here(id)).cloned().collect()
    }

    fn under_way_at(self, event: u32) -> Session {
        self.session.clone().with_cursor(event).playing_if(true)
    }

    /// Prepares the coming range and step for as long as `has_time` allows. Returns whether nothing
    /// is left to do.
    pub fn prepare_playback(self, viewing: ViewOptions, has_time: &dyn Fn() -> bool) -> bool {
        (motion().prepare)(self.session, viewing, has_time)
    }

    /// Whether the events after `start` lead from the learner's interventions in an exercise to
    /// their result.
    pub(super) fn plays_result_from(self, start: u32) -> bool {
        let own = self
            .trace()
            .interventions
            .iter()
            .filter(|intervention| matches!(intervention.source, InterventionSource::Link(_)));
        let latest = own.filter_map(|intervention| intervention.event).max();
        let has_acted =
            self.solving().awaits_result() || latest.is_some_and(|event| event <= start);
        self.exercise().is_some() && has_acted && start < self.teaching().result_event()
    }
}
