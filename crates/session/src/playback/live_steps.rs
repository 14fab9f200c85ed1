//! **Step** and **Step back** in free play. They are those of the stories (`steps.rs`), with their
//! picture and their subtitle, until any other action moves the run. An embedded run plays as a
//! row of such steps.

use super::clip::Clip;
use super::displayed_run::ViewOptions;
use super::on_demand::motion;
use super::paced::{Drive, Pacing};
use crate::{Action, Session};
use course::catalog::Catalog;
use lesson::{SceneOptions, live};
use std::rc::Rc;
use view::narration::{first_sentence, reading_ms};

impl Session {
    /// Whether this is a live run that a step has led to.
    pub fn is_live_after_step(&self) -> bool {
        self.live.is_some() && self.pacing.follows_step && !self.playing
    }

    pub(super) fn is_challenge(&self) -> bool {
        self.link.pattern == challenges::PATTERN_NAME
    }

    /// Returns the display options of a step's scene.
    pub(super) fn step_direction(&self) -> SceneOptions {
        if self.live.is_none() {
            return self.scene_options();
        }
        SceneOptions {
            cues: [live::LIVE_SCENE_CUE].into_iter().chain(self.free_play_cue).collect(),
            ..SceneOptions::default()
        }
    }

    /// Like [`Session::paced`], for a live run. A challenge steps through single events,
    /// beside its code.
    pub(crate) fn paced_live(&self, catalog: &Catalog, action: Action) -> Session {
        let viewing = self.pacing.view_options;
        match action {
            Action::TogglePlay | Action::NextPart if self.embedded() && self.can_pause() => {
                self.clone().without_playback()
            }
            Action::TogglePlay | Action::NextPart if self.embedded() => {
                self.played_step(catalog, viewing)
            }
            Action::Tick if self.clip().is_some() => {
                let next = self.clone().after_clip();
                let plays_on = self.pacing.drive == Drive::Play && next.clip().is_none();
                if plays_on { next.played_step(catalog, viewing) } else { next }
            }
            Action::Step if !self.is_challenge() => {
                let idle = || self.after_idle_step(catalog).unpaced();
                let play =
                    |(next, clips): (Session, _)| next.driven_by(Drive::Step).with_clips(clips);
                self.before_step(viewing).next_step(catalog).map_or_else(idle, play)
            }
            Action::StepBack if !self.is_challenge() => {
                let start = || self.edit(catalog, Action::MoveBy(i32::MIN)).unpaced();
                self.before_step(viewing).previous_step(catalog).unwrap_or_else(start)
            }
            _ => {
                let next = self.edit(catalog, action.by_event());
                let is_same_moment = (next.live, next.cursor) == (self.live, self.cursor);
                let stays = is_same_moment && !next.playing && Rc::ptr_eq(&next.trace, &self.trace);
                if stays { next } else { next.unpaced() }
            }
        }
    }

    fn before_step(&self, viewing: ViewOptions) -> Session {
        let mut resting = self.clone().without_playback();
        // The trace may have grown since the last step.
        (resting.pacing.view_options, resting.pacing.cache) = (viewing, Rc::default());
        resting
    }

    /// Plays the next visible step for as long as its subtitle needs. An embedded run has no clock,
    /// so that is how it plays.
    fn played_step(&self, catalog: &Catalog, viewing: ViewOptions) -> Session {
        let resting = self.before_step(ViewOptions { shows_events: false, ..viewing });
        let Some((next, mut clips)) = resting.next_step(catalog) else { return resting };
        let words = first_sentence(&next.trace.record(next.cursor).text);
        if let Some(last) = clips.last_mut() {
            last.move_ms = last.move_ms.max(reading_ms(words));
            last.subtitle = Some(words.into());
        }
        next.driven_by(Drive::Play).with_queue(clips)
    }

    /// Returns the session after the next step, and the clips that lead there.
    fn next_step(&self, catalog: &Catalog) -> Option<(Session, Vec<Clip>)> {
        let steps = self.steps_from(self.cursor, self.pacing.view_options);
        let events = steps.after(self.cursor);
        if self.cursor == self.trace.last() || !steps.has(events[0]) {
            return None;
        }
        let next = self.stepped_to(catalog, *events.last()?);
        let clips = (motion().plan_step)(self, &next, &events);
        Some((next, clips))
    }

    fn previous_step(&self, catalog: &Catalog) -> Option<Session> {
        let steps = self.steps_from(self.cursor, self.pacing.view_options);
        let first =
            if self.is_at_event() { steps.ending_at(self.cursor)[0] } else { self.cursor + 1 };
        let event = steps.before(first)?;
        let is_in_warm_up = self.trace.record(event).time < self.live_start();
        (!is_in_warm_up).then(|| self.stepped_to(catalog, event))
    }

    fn stepped_to(&self, catalog: &Catalog, event: u32) -> Session {
        let mut next = self.apply(catalog, Action::GoToEvent(event));
        next.pacing.follows_step = true;
        next
    }

    /// Whether no time has passed since the current event.
    pub(super) fn is_at_event(&self) -> bool {
        self.intervention_time() == self.trace.record(self.cursor).time
    }

    fn unpaced(self) -> Session {
        Session { pacing: Pacing::default(), ..self }
    }
}
