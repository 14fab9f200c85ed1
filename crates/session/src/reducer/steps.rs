//! **Step** and **Step back**. In free play, they have the picture and the subtitle of a story's
//! steps, until any other action moves the run. An embedded live run plays as a row of such steps.

use crate::playback::clip::Clip;
use crate::playback::displayed_run::ViewOptions;
use crate::playback::on_demand::motion;
use crate::playback::transport::Drive;
use crate::{Move, Session};
use course::catalog::Catalog;
use std::rc::Rc;
use view::narration::{first_caption_sentence, reading_ms};

impl Session {
    /// Ends whatever is playing, and plays the next step.
    pub(super) fn stepped_forward(mut self, catalog: &Catalog) -> Session {
        let options = self.transport.view_options();
        self = self.without_playback();
        let is_at_end = self.cursor() == self.trace.last();
        let leaves_run = is_at_end
            || self.playhead.has_pending_part()
            || !self.playback().steps_by_event(options);
        if leaves_run && self.story().has_next_part_elsewhere() {
            return self.advanced(catalog).without_playback();
        }
        if self.playhead.has_pending_part() {
            let next = self.apply(catalog, &Move::Part(1).into());
            return next.driven_by(Drive::Step).with_move_in_place(&self);
        }
        if is_at_end {
            return self;
        }
        let events = self.playback().steps_from(self.cursor(), options).after(self.cursor());
        let to = events[events.len() - 1];
        let next = self.apply(catalog, &Move::To(to).into()).at_first_part().noting_midway();
        let clips = (motion().plan_step)(&self, &next, &events);
        next.driven_by(Drive::Step).with_clips(clips)
    }

    pub(super) fn stepped_back(self, catalog: &Catalog) -> Session {
        if self.playback().steps_back_to_part() {
            return self.apply(catalog, &Move::Part(-1).into());
        }
        let Some(previous) = self.cursor().checked_sub(1) else { return self };
        let steps = self.playback().steps_from(previous, self.transport.view_options());
        let first = steps.ending_at(self.cursor())[0];
        self.apply(catalog, &Move::To(steps.before(first).unwrap_or(0)).into())
    }

    pub(super) fn stepped_forward_live(&self, catalog: &Catalog) -> Session {
        match self.before_step(self.transport.view_options()).next_step(catalog) {
            Some((next, clips)) => next.driven_by(Drive::Step).with_clips(clips),
            None => self.after_idle_step(catalog).unpaced(),
        }
    }

    pub(super) fn stepped_back_live(&self, catalog: &Catalog) -> Session {
        let start = || self.apply(catalog, &Move::By(i32::MIN).into()).unpaced();
        self.before_step(self.transport.view_options()).previous_step(catalog).unwrap_or_else(start)
    }

    /// Drops the picture of a step, unless this session rests where the live run `before` did.
    pub(super) fn paced_live(self, before: &Session) -> Session {
        let is_same_moment = (self.live(), self.cursor()) == (before.live(), before.cursor());
        let stays = is_same_moment && !self.is_playing() && Rc::ptr_eq(&self.trace, &before.trace);
        if stays { self } else { self.unpaced() }
    }

    fn before_step(&self, options: ViewOptions) -> Session {
        let mut resting = self.clone().without_playback();
        // The trace may have grown since the last step.
        resting.transport.set_view_options(options);
        resting.transport.forget_scenes();
        resting
    }

    /// Plays the next visible step for as long as its subtitle needs. An embedded run has no clock,
    /// so that is how it plays.
    pub(super) fn played_step(&self, catalog: &Catalog) -> Session {
        let options = self.transport.view_options();
        let resting = self.before_step(ViewOptions { shows_events: false, ..options });
        let Some((mut next, mut clips)) = resting.next_step(catalog) else { return resting };
        let words = first_caption_sentence(next.trace.record(next.cursor()));
        if let Some(last) = clips.last_mut() {
            let flight_ms = last.approach.as_ref().map_or(0.0, |it| it.ms - last.wait_ms);
            last.move_ms = last.move_ms.max(flight_ms + reading_ms(&words));
            last.subtitle = Some(words.into());
        }
        // Unlike a step, this plays its last move with reduced motion too.
        next.transport.queue(clips);
        next.driven_by(Drive::Play)
    }

    /// Returns the session after the next step, and the clips that lead there.
    fn next_step(&self, catalog: &Catalog) -> Option<(Session, Vec<Clip>)> {
        let steps = self.playback().steps_from(self.cursor(), self.transport.view_options());
        let events = steps.after(self.cursor());
        if self.cursor() == self.trace.last() || !steps.has(events[0]) {
            return None;
        }
        let next = self.stepped_to(catalog, *events.last()?);
        let clips = (motion().plan_step)(self, &next, &events);
        Some((next, clips))
    }

    fn previous_step(&self, catalog: &Catalog) -> Option<Session> {
        let steps = self.playback().steps_from(self.cursor(), self.transport.view_options());
        let first = if self.playback().is_at_event() {
            steps.ending_at(self.cursor())[0]
        } else {
            self.cursor() + 1
        };
        let event = steps.before(first)?;
        let is_in_warm_up = self.trace.record(event).time < self.acting().live_start();
        (!is_in_warm_up).then(|| self.stepped_to(catalog, event))
    }

    fn stepped_to(&self, catalog: &Catalog, event: u32) -> Session {
        let mut next = self.apply(catalog, &Move::To(event).into());
        next.free_play.set_follows_step(true);
        next
    }

    fn unpaced(mut self) -> Session {
        self.free_play.set_follows_step(false);
        self.transport.drop_clips();
        self.transport.forget_scenes();
        self
    }
}
