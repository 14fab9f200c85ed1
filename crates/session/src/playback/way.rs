//! Divides a run into ways, the stretches between its parts, and classifies their events by what
//! they change in the scene. That takes two scenes per event, so the results are cached, and the
//! page computes them while it is idle.

use super::paced::Viewing;
use crate::draw::{Room, Scene};
use crate::lesson::Direction;
use crate::{Session, Span};
use std::ops::Range;
use view::stage::{Camera, Change};

/// A way with more events than this is not classified as a whole.
pub(super) const CLASSIFIED_MAX: u32 = 300;
/// Number of events that are classified at each end of such a way.
const MARGIN: u32 = 60;
/// Number of events that are planned at a time where no part is ahead.
const STRETCH: u32 = 60;
/// Screen time from which a wait with a single change would look frozen.
const LONG_GAP_MS: u64 = 500;
/// The change of every event in a run without a scene.
const WITHOUT_SCENE: Change =
    Change { changes_items: true, moves_label: false, follows_time: false };

/// The classified events of one run, for each room and direction.
#[derive(Default)]
pub(super) struct Changes(Vec<Classified>);

struct Classified {
    room: Room,
    direction: Direction,
    by_event: Vec<Option<Change>>,
    /// The event that was classified last, with its scene, which the next event needs too.
    latest: Option<(u32, Scene)>,
}

impl Changes {
    fn of(&mut self, camera: Camera, event: u32, long: Span) -> Option<Change> {
        let Camera { room, direction, trace } = camera;
        let found = self.0.iter().position(|it| it.room == room && it.direction == *direction);
        let index = found.unwrap_or(self.0.len());
        if found.is_none() {
            let by_event = vec![None; trace.records.len()];
            self.0.push(Classified { room, direction: direction.clone(), by_event, latest: None });
        }
        let known = &mut self.0[index];
        let change = known.by_event.get_mut(event as usize)?;
        if change.is_none() {
            let previous = match known.latest.take() {
                Some((at, scene)) if at + 1 == event => scene,
                _ => camera.after(event.checked_sub(1)?)?,
            };
            let after = camera.after(event)?;
            *change = Some(camera.change(event, [&previous, &after], long));
            known.latest = Some((event, after));
        }
        *change
    }
}

/// The events after `start`, up to and including `end`.
pub(super) struct Way<'s> {
    pub session: &'s Session,
    pub start: u32,
    pub end: u32,
    /// The scene's display options between the two.
    pub direction: Direction,
    /// Whether the reader waits for its end, so that it must not take long.
    pub has_goal: bool,
}

impl Way<'_> {
    pub fn change(&self, event: u32) -> Change {
        let Session { trace, pacing, .. } = self.session;
        let Some(room) = pacing.viewing.room else { return WITHOUT_SCENE };
        let camera = Camera { trace, room, direction: &self.direction };
        let long = self.session.lesson.map_or(Span(0), |it| it.play_setup().screen_ms(LONG_GAP_MS));
        pacing.changes.borrow_mut().of(camera, event, long).unwrap_or(WITHOUT_SCENE)
    }

    /// Returns the events in the middle of a very long way, which playback does not look at.
    pub fn unclassified(&self) -> Range<u32> {
        if self.end - self.start > CLASSIFIED_MAX {
            self.start + MARGIN..self.end - MARGIN
        } else {
            0..0
        }
    }
}

impl Session {
    /// Returns the way from the event `start` to the next part or note. An exercise, in which the
    /// learner acts while the run plays, has short stretches instead.
    pub(super) fn way_from(&self, start: u32) -> Way<'_> {
        let here = self.under_way_at(start);
        let has_parts = self.exercise.is_none() && !self.hides_story();
        let mut end = if self.exercise.is_none() { here.next_stop() } else { self.trace.last() };
        for note in self.notes.iter().filter(|note| note.at > start) {
            end = end.min(note.at);
        }
        let has_goal = self.follows()
            || has_parts && self.stops_at(end)
            || self.exercise.is_none() && self.has_stopping_note(end);
        if !has_goal {
            end = end.min(start + STRETCH);
            let breaks = |event: &u32| !self.trace.record(*event).breaks.is_empty();
            end = (start + 1..end).find(breaks).unwrap_or(end);
        }
        // A part's own cues may apply only at its event.
        let inside = if start + 1 < end { self.under_way_at(start + 1) } else { here };
        Way { session: self, start, end, direction: inside.direction(), has_goal }
    }

    fn under_way_at(&self, event: u32) -> Session {
        let mut session = self.clone().with_cursor(event);
        session.playing = true;
        session
    }

    /// Classifies the events of the coming way for as long as `has_time` allows. Returns whether
    /// nothing is left to do.
    #[doc(hidden)]
    pub fn prepare_way(&self, viewing: Viewing, has_time: &dyn Fn() -> bool) -> bool {
        let session = self.seen_as(viewing);
        let way = session.way_from(self.cursor);
        let skipped = way.unclassified();
        for event in (way.start + 1..=way.end).filter(|event| !skipped.contains(event)) {
            way.change(event);
            if !has_time() {
                return event == way.end;
            }
        }
        true
    }
}
