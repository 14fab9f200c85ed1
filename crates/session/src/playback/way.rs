//! Divides a session's run into ways, the stretches between its parts, and gives each way what the
//! story knows about it: its pictures at both ends, its key moment and its repetitions. Also makes
//! the clips that lead to another part or run without an event.

use super::clip::{Clip, Kind, Pictures};
use super::moves::{Novelty, PLAIN_MOVE_MS, told_layout};
use super::on_demand::motion;
use super::plan::{Goal, Way};
use super::sentences::first_sentence;
use super::viewed::{Viewed, Viewing};
use crate::Session;
use crate::draw::Scene;
use crate::lesson::Direction;
use crate::lesson::telling::{KeyMoment, Repetition};
use std::rc::Rc;

/// Number of events that are planned at a time where no part is ahead.
const STRETCH: u32 = 40;
/// The least time of the move between two parts at one event.
const IN_PLACE_MS: f64 = 1_200.0;

impl Session {
    /// Returns this session's run under `direction`.
    pub(crate) fn viewed(&self, viewing: Viewing, direction: Direction) -> Viewed<'_> {
        let (trace, cache) = (&*self.trace, &*self.pacing.cache);
        Viewed { trace, lesson: self.lesson, viewing, direction, painter: None, cache }
    }

    /// Returns the way from the event `start` to the next part or note, without its pictures. An
    /// exercise, in which the learner acts while the run plays, has short stretches instead, until
    /// it plays the result of their interventions.
    pub(super) fn way_from(&self, start: u32, viewing: Viewing) -> Way<'_> {
        let here = self.under_way_at(start);
        let has_parts = self.exercise.is_none() && !self.hides_story();
        let mut end = if self.exercise.is_none() { here.next_stop() } else { self.trace.last() };
        for note in self.notes.iter().filter(|note| note.at > start) {
            end = end.min(note.at);
        }
        let plays_result = self.plays_result_from(start);
        if plays_result {
            end = end.min(self.result_event());
        }
        let has_goal = self.follows()
            || plays_result
            || has_parts && self.stops_at(end)
            || self.exercise.is_none() && self.has_stopping_note(end);
        if !has_goal {
            end = end.min(start + STRETCH);
            let breaks = |event: &u32| !self.trace.record(*event).breaks.is_empty();
            end = (start + 1..end).find(breaks).unwrap_or(end);
        }
        // A part's own cues may apply only at its event.
        let inside = if start + 1 < end { self.under_way_at(start + 1) } else { here };
        let run = self.viewed(viewing, inside.direction());
        let goal = has_goal.then(|| Goal { needs_examples: plays_result, ..Goal::default() });
        let mut way = Way { goal, ..Way::new(run, start, end) };
        if has_goal && !plays_result && !self.follows() && !self.has_text_at(end) {
            // Playback goes straight on from here, so even a short way needs words.
            way.key_events.push((end, first_sentence(&self.trace.record(end).text).to_string()));
        }
        way
    }

    /// Returns the way from the cursor, ready to be played.
    pub(super) fn coming_way(&self) -> Way<'_> {
        let way = self.way_from(self.cursor, self.pacing.viewing);
        let arrived = self.clone().at_rest().played_to(way.end).paced();
        let is_midway = way.goal.is_none() && way.end < self.trace.last();
        Way {
            before: self.resting_picture(),
            goal: way
                .goal
                .as_ref()
                .map(|it| Goal { needs_examples: it.needs_examples, ..arrived.goal() }),
            closing: arrived.violation_headline().filter(|_| is_midway),
            opening_ms: self.opening_clip().map_or(0.0, |clip| clip.ms()),
            ..way
        }
    }

    /// Returns the clip that shows the first picture of another run, which has to be seen before it
    /// changes.
    pub(super) fn first_picture(&self) -> Clip {
        self.opening_clip().unwrap_or_else(|| {
            let clip = Clip::new(Kind::Layout, self.cursor, self.cursor);
            Clip { move_ms: PLAIN_MOVE_MS, pictures: self.own_pictures().map(Rc::new), ..clip }
        })
    }

    /// Returns the clip with which a further run begins: it says what differs.
    fn opening_clip(&self) -> Option<Clip> {
        Some(told_layout(self.cursor, &self.opening_statement()?, self.own_pictures()))
    }

    /// Returns the pictures of a clip that leads here from whatever is showing.
    fn own_pictures(&self) -> Option<Pictures> {
        let picture = self.viewed(self.pacing.viewing, self.direction()).placed(self.cursor)?;
        Some(Pictures::between(picture.clone(), picture))
    }

    /// Returns the move to `next`, which shows the next part at the same event.
    pub(super) fn move_in_place(&self, next: &Session) -> Clip {
        let (run, goal) = (next.viewed(next.pacing.viewing, next.direction()), next.goal());
        let before = self.resting_picture();
        let clip = run.move_clip((&[], next.cursor), before.as_ref(), Some(&goal), Novelty::New);
        let action = clip.pictures.as_ref().and_then(|it| it.action.as_ref());
        let is_empty = action.is_none_or(|(transition, _)| transition.is_empty());
        let move_ms = if is_empty { clip.move_ms } else { clip.move_ms.max(IN_PLACE_MS) };
        Clip { move_ms, ..clip }
    }

    /// Returns the picture at the cursor while nothing plays.
    pub(super) fn resting_picture(&self) -> Option<Rc<Scene>> {
        self.clone().at_rest().paced().scene(self.pacing.viewing.room?).map(Rc::new)
    }

    /// Returns this resting session as the end of a way.
    pub(super) fn goal(&self) -> Goal {
        Goal {
            picture: self.resting_picture(),
            key_moment: self.key_moment(),
            repetition: self.repetition(),
            needs_examples: false,
        }
    }

    /// Returns the key moment of the part at the cursor. Most keys name a node, so a changed part
    /// has one only if its title and its focus are still the same.
    pub(super) fn key_moment(&self) -> Option<&'static KeyMoment> {
        self.beat_now().filter(|part| part.at == Some(self.cursor))?;
        let part = self.part()?;
        let moment =
            self.lesson?.story()?.all_key_moments().iter().find(|it| it.part == part.id)?;
        let written = self.written_chapter()?.parts.iter().find(|it| it.id == part.id);
        let is_same = written.is_some_and(|it| it.title == part.title && it.focus == part.focus);
        (is_same || moment.fits_any_run).then_some(moment)
    }

    /// Returns the events before the part at the cursor that an unchanged chapter calls repeats.
    fn repetition(&self) -> Option<&'static Repetition> {
        if self.is_changed() || !self.place.is_in_chapter() {
            return None;
        }
        let part = self.trace.beats.iter().find(|part| part.at == Some(self.cursor))?;
        self.lesson?.story()?.repetitions().iter().find(|(id, ..)| *id == part.name)
    }

    fn under_way_at(&self, event: u32) -> Session {
        let mut session = self.clone().with_cursor(event);
        session.playing = true;
        session
    }

    /// Prepares the coming way for as long as `has_time` allows. Returns whether nothing is left to
    /// do.
    #[doc(hidden)]
    pub fn prepare_way(&self, viewing: Viewing, has_time: &dyn Fn() -> bool) -> bool {
        (motion().prepare)(self, viewing, has_time)
    }
}
