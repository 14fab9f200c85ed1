//! Prepares the sides of a demonstration for the plan in `playback/side_by_side`: the scenes in
//! which each is drawn, and the events that it plays.

use super::{Demonstration, DemonstrationRun};
use crate::playback::displayed_run::{Cache, DisplayedRun, ViewOptions};
use crate::playback::side_by_side::PlayedRun;
use lesson::SceneOptions;
use lesson::draw::{Room, Scene};
use lesson::run::Trace;
use lesson::run::trace::{InterventionSource, RecordKind};
use sim::time::Time;
use std::cell::RefCell;
use view::narration::PictureRows;
use view::stage::{self, ScenePainter};

/// A live run starts this long before its difference, in ms on the screen of free play.
const LIVE_MS: u64 = 4_000;

/// A picture that takes the place of the pattern's scene.
#[derive(Clone)]
pub struct CustomPicture {
    pub painter: ScenePainter,
    /// The picture's own words. Without rows, it has the pattern's.
    pub rows: PictureRows,
}

/// The way in which the page draws the sides.
#[derive(Clone, Default)]
pub struct DrawingOptions {
    /// The rooms to try, best first. A side with a scene in none of them has no picture.
    pub preferred_rooms: Vec<Room>,
    /// The picture of each side that has one of its own.
    pub custom_pictures: Vec<Option<CustomPicture>>,
    /// Whether the reader prefers reduced motion.
    pub reduces_motion: bool,
}

impl DemonstrationRun {
    /// Returns the pattern's scene after `event`.
    pub fn scene(&self, event: u32, room: Room) -> Option<Scene> {
        stage::scene(&self.trace, event, room, &self.direction())
    }

    /// Whether the pattern draws its outcome in `room`.
    pub fn fits(&self, room: Room) -> bool {
        self.scene(self.outcome.event, room).is_some()
    }

    fn direction(&self) -> SceneOptions {
        let cues = Vec::from_iter(self.trace.live().map(|_| lesson::live::LIVE_SCENE_CUE));
        SceneOptions { cues, ..SceneOptions::default() }
    }
}

impl DrawingOptions {
    pub(super) fn picture(&self, side: usize) -> Option<&CustomPicture> {
        self.custom_pictures.get(side)?.as_ref()
    }

    /// Returns the events that each side plays. `caches` has one entry for each side.
    pub(super) fn played_runs<'r>(
        &self,
        shown: &'r Demonstration,
        caches: &'r [RefCell<Cache>],
    ) -> Vec<PlayedRun<'r>> {
        (0..caches.len()).map(|index| self.played_run(shown, index, &caches[index])).collect()
    }

    fn played_run<'r>(
        &self,
        shown: &'r Demonstration,
        index: usize,
        cache: &'r RefCell<Cache>,
    ) -> PlayedRun<'r> {
        let side = &shown.runs[index];
        let trace = &*side.trace;
        let painter = self.picture(index).map(|picture| picture.painter.clone());
        let room = match painter {
            Some(_) => Some(Room::Narrow),
            None => self.preferred_rooms.iter().copied().find(|room| side.fits(*room)),
        };
        let view_options =
            ViewOptions { room, shows_events: false, reduces_motion: self.reduces_motion };
        let lesson = Some(side.lesson);
        let run = DisplayedRun {
            trace,
            lesson,
            view_options,
            scene_options: side.direction(),
            painter,
            picture_rows: self.picture(index).map(|picture| picture.rows).unwrap_or_default(),
            cache,
        };
        let first = shown
            .runs
            .iter()
            .map(DemonstrationRun::time)
            .fold(opening(shown).max(side.start), Time::min);
        let earlier = trace.records.partition_point(|record| record.time < first);
        let at_stop = trace.event_at(shown.stop_time);
        // A fault that follows the outcome's event may be what makes it final.
        let is_fault = |event: &u32| trace.record(*event).kind == RecordKind::Fault;
        let late_fault = (side.outcome.event..=at_stop).rfind(is_fault);
        let end = late_fault.filter(|_| shown.is_same_script).unwrap_or(side.outcome.event);
        PlayedRun {
            run,
            start: earlier.saturating_sub(1) as u32,
            first_stop_event: end.min(at_stop),
            end,
            outcome_sentence: &side.outcome.text,
            // The reports quote version vectors, which a picture of event clocks does not show.
            shows_reports: side.link.show_clocks.is_none(),
        }
    }
}

/// Returns the events of requests and faults, without the requests of Traffic.
pub(super) fn interventions(trace: &Trace) -> impl Iterator<Item = u32> {
    (0..=trace.last()).filter(|at| {
        let record = trace.record(*at);
        let source = record
            .intervention
            .map(|intervention| trace.interventions[intervention as usize].source);
        match record.kind {
            RecordKind::Fault | RecordKind::MessageFault => true,
            RecordKind::Command => {
                trace.live().is_none() || matches!(source, Some(InterventionSource::Link(_)))
            }
            _ => false,
        }
    })
}

/// Returns the time at which the part to play begins.
fn opening(shown: &Demonstration) -> Time {
    let mut given: Vec<Time> = Vec::new();
    for DemonstrationRun { trace, .. } in &shown.runs {
        given.extend(interventions(trace).map(|at| trace.record(at).time));
    }
    let given = given.into_iter().filter(|time| *time < shown.stop_time);
    let Some(run) = shown.runs.iter().find_map(|side| side.trace.live()) else {
        return given.min().unwrap_or_default();
    };
    let before = |ms| Time(shown.stop_time.0.saturating_sub(run.setup.span_of_screen_ms(ms).0));
    let recent = given.clone().filter(|time| *time >= before(LIVE_MS)).min();
    let earlier = given.filter(|time| *time >= before(3 * LIVE_MS)).max();
    recent.or(earlier).unwrap_or(before(LIVE_MS))
}
