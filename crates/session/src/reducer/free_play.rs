//! Handles the actions of free play, and the others that behave differently while its clock runs.
//!
//! The page decides how far the clock has moved. The trace always reaches a little further, and is
//! continued when the clock gets near its end. An action happens at the time on the screen, and
//! discards the actions after that time.

use crate::acting::free_play::{IDLE_STEP_MS, LiveClock, time_text};
use crate::reducer::on_demand;
use crate::{Live, Move, Session};
use course::catalog::Catalog;
use lesson::link::Link;
use lesson::live;
use lesson::live::LOOKAHEAD_S;
use lesson::run::Trace;
use sim::time::Time;
use std::rc::Rc;

impl Session {
    pub(super) fn apply_live(mut self, action: Live) -> Session {
        match action {
            Live::Advance(time) => match (self.live(), self.free_play.clicker().next_stop()) {
                (Some(_), Some(stop)) if time >= stop => self.paused_at(stop),
                (Some(clock), _) if self.is_playing() => self.at_time(time.max(clock.now)),
                _ => self,
            },
            Live::Seek(time) => match self.live() {
                Some(clock) => self.paused_at(time.min(clock.latest_reached)),
                None => self,
            },
            Live::Cue(cue) => {
                self.free_play.set_cue(Some(cue));
                self.with_selection(None)
            }
        }
    }

    /// Returns the live run after `to`, or `None` if it moves as a recorded run does.
    pub(super) fn moved_live(&self, catalog: &Catalog, to: Move) -> Option<Session> {
        let (clock, next) = (self.live()?, self.clone());
        Some(match to {
            Move::To(_) => return None,
            Move::By(1..) if self.cursor() == self.trace.last() => self.after_idle_step(catalog),
            Move::By(by) => next.moved_by_events(by),
            Move::Part(by) if self.transport.is_presented() => next.at_adjacent_stop(by),
            Move::Part(by) => next.paused_at(self.acting().adjacent_entry(clock, by)?),
            Move::Home => next.paused_at(self.acting().live_start()),
            Move::End => next.at_time(clock.latest_reached),
        })
    }

    pub(super) fn with_clock_toggled(self) -> Session {
        let plays = !self.is_playing() && !self.acting().has_reached_limit();
        self.playing_if(plays)
    }

    pub(super) fn paused_at(self, time: Time) -> Session {
        self.playing_if(false).at_time(time)
    }

    /// Moves through the events, but never into the warm-up before free play's start.
    fn moved_by_events(self, by: i32) -> Session {
        let start = self.acting().live_start();
        let warm_up = self.trace.records.partition_point(|record| record.time < start) as u32;
        let event = self.cursor().saturating_add_signed(by).max(warm_up.saturating_sub(1));
        let next = self.at_event(event);
        let now = next.intervention_time().max(start);
        next.with_clock(now)
    }

    /// Pauses, and lets a moment pass. A timer may be due beyond the end of the trace.
    pub(crate) fn after_idle_step(&self, catalog: &Catalog) -> Session {
        let paused = self.apply(catalog, &Live::Seek(self.intervention_time()).into());
        let Some(run) = self.trace.live() else { return paused };
        paused.at_time(self.intervention_time().after(run.setup.span_of_screen_ms(IDLE_STEP_MS)))
    }

    pub(super) fn acted(&self, catalog: &Catalog, clock: LiveClock, intervention: &str) -> Session {
        let link = self.acting().live_link_with(clock, intervention);
        // After a rewind, the page has already derived the run, in slices.
        let continued = if clock.is_rewound() { None } else { self.trace.extend_live_run(&link) };
        let Some(trace) = continued.or_else(|| catalog.run(&link)) else { return self.clone() };
        let mut next = Session { link, ..self.clone() };
        next.free_play.set_clock(Some(LiveClock { latest_reached: clock.now, ..clock }));
        next.changes.set_previous_run(None);
        next.changes.forget_rejection();
        next.report.forget_digest();
        let next = next.with_trace(trace).at_time(clock.now);
        // A message of the discarded future may no longer exist.
        if clock.is_rewound() { next.with_selection(None).with_cut(None) } else { next }
    }

    pub(crate) fn with_trace(mut self, trace: Trace) -> Session {
        trace.keep_for_reuse(self.trace.clone());
        self.trace = Rc::new(trace);
        self.selecting().drop_stale();
        self
    }

    /// Moves the clock to `time`, and the cursor to the last event before it.
    pub(crate) fn at_time(mut self, time: Time) -> Session {
        self = self.with_clock(time);
        self.playhead
            .follow_clock(self.trace.event_at(self.live().map_or(time, |clock| clock.now)));
        self
    }

    /// Moves the clock to `time`, and continues the trace if that time is near its end.
    pub(crate) fn with_clock(self, time: Time) -> Session {
        if self.live().is_some() { (on_demand::later().with_clock)(self, time) } else { self }
    }

    pub(crate) fn with_live_clock(mut self, time: Time) -> Session {
        let (Some(run), Some(clock)) = (self.trace.live(), self.live()) else { return self };
        let margin = run.setup.span_of_screen_ms(LOOKAHEAD_S * 1_000 / 3);
        if !run.reached_limit && time.after(margin) > run.simulated_until {
            let link = Link { cursor_event: Some(time_text(time)), ..self.link.clone() };
            if let Some(trace) = self.trace.extend_live_run(&link) {
                self = self.with_trace(trace);
            }
        }
        let now = self.trace.live().map_or(time, |run| time.min(run.simulated_until));
        let latest_reached = clock.latest_reached.max(now);
        self.free_play.set_clock(Some(LiveClock { now, latest_reached }));
        self.link.cursor_event = Some(time_text(now));
        self.transport.set_playing(self.is_playing() && !self.acting().has_reached_limit());
        self
    }

    /// Sets the clock from the link, and complains if its `at` is not a time.
    pub(crate) fn with_opening_clock(mut self) -> Session {
        let Some(run) = self.trace.live() else { return self };
        let (clock, typed) = (LiveClock::opening(run, &self.link), self.link.cursor_event.clone());
        if let Some(text) = typed.as_ref().filter(|_| live::shown_time(&self.link).is_none()) {
            let why = "free play needs a time of at most a day, such as 1.5s; the start is shown";
            self.report.complain("at", text, why);
        }
        self.free_play.set_clock(Some(clock));
        let mut next = self.at_time(clock.now);
        let reached = next.live().zip(next.trace.live()).map(|(clock, run)| LiveClock {
            latest_reached: clock.latest_reached.min(run.simulated_until),
            ..clock
        });
        next.free_play.set_clock(reached);
        next.link.cursor_event = typed;
        next
    }

    /// Returns this newly opened session with the clock of `before`, whose settings were changed.
    pub(crate) fn with_clock_of(self, before: &Session) -> Session {
        let Some(clock) = before.live().filter(|_| self.live().is_some()) else { return self };
        let mut next = self.at_time(clock.latest_reached).at_time(clock.now);
        next.free_play.set_cue(before.free_play.cue());
        next
    }
}
