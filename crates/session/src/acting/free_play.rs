//! The clock of free play, and the actions that behave differently while it runs.
//!
//! The page decides how far the clock has moved. The trace always reaches a little further, and is
//! continued when the clock gets near its end. An action happens at the time on the screen, and
//! discards the actions after that time.

use crate::reducer::on_demand;
use crate::{Action, Session};
use course::catalog::Catalog;
use lesson::link::intervention::split_time;
use lesson::link::{Complaint, Link};
use lesson::live::{self, LOOKAHEAD_S, LiveRun};
use lesson::run::Trace;
use sim::time::Time;
use std::rc::Rc;

/// With no event ahead, a step lets this many milliseconds pass on the screen.
const IDLE_STEP_MS: u64 = 1_000;

/// The position in a live run.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub struct LiveClock {
    /// The time on the screen.
    pub now: Time,
    /// The latest time that the run has reached. It is after `now` only after a rewind.
    pub latest_reached: Time,
}

impl LiveClock {
    /// Returns the clock with which `link` opens.
    pub(crate) fn opening(run: &LiveRun, link: &Link) -> LiveClock {
        let now = live::shown_time(link).unwrap_or(run.setup.opens_at);
        LiveClock { now, latest_reached: now.max(run.last_action_time) }
    }

    /// Whether the screen shows the past.
    pub fn is_rewound(&self) -> bool {
        self.now < self.latest_reached
    }
}

impl Session {
    /// Whether the clock has reached a limit of the run, so that it cannot go on.
    pub fn has_reached_limit(&self) -> bool {
        let both = self.trace.live().zip(self.live);
        both.is_some_and(|(run, clock)| run.reached_limit && clock.now >= run.simulated_until)
    }

    /// Returns the link that starts free play again with the same settings. A branch has a
    /// story's settings, which may switch the pattern off, so it starts with the usual ones.
    pub fn restart_link(&self) -> Link {
        match self.trace.live().filter(|_| self.is_branch()) {
            Some(run) => live::opening_link(&self.link.pattern, run.setup.opening_query),
            None => Link { interventions: Vec::new(), ..self.link.run_inputs() },
        }
    }

    /// Returns the earliest time to which free play can be rewound.
    pub fn live_start(&self) -> Time {
        let run = self.trace.live().filter(|_| !self.is_branch());
        run.map_or(Time(0), |run| run.setup.opens_at.min(self.intervention_time()))
    }

    /// Returns the session after `action`, or `None` if free play does not treat it specially.
    pub(crate) fn update_live(&self, catalog: &Catalog, action: &Action) -> Option<Session> {
        let clock = self.live?;
        if let Some(next) = self.is_presented.then(|| self.update_presented(action)).flatten() {
            return Some(next);
        }
        let paused = || Session { playing: false, ..self.clone() };
        Some(match action {
            Action::AdvanceLiveClock(time) if self.playing => {
                self.clone().at_time((*time).max(clock.now))
            }
            Action::Seek(time) => paused().at_time((*time).min(clock.latest_reached)),
            Action::Home => paused().at_time(self.live_start()),
            Action::End => self.clone().at_time(clock.latest_reached),
            Action::TogglePlay | Action::NextPart => {
                Session { playing: !self.playing && !self.has_reached_limit(), ..self.clone() }
            }
            Action::Part(by) => paused().at_time(self.adjacent_entry(clock, *by)?),
            Action::AddIntervention(text) => {
                Session { free_play_cue: None, ..self.acted(catalog, clock, text) }
            }
            _ => return None,
        })
    }

    /// Whether a step forward would change the moment.
    pub fn can_step_forward(&self) -> bool {
        let has_part = self.has_another_part_here() || self.has_next_part_elsewhere();
        has_part
            || self.cursor < self.trace.last()
            || self.live.is_some() && !self.has_reached_limit()
    }

    /// Whether a step back would change the moment.
    pub fn can_step_back(&self) -> bool {
        let start = self.live_start();
        let has_event = self.cursor > 0 && self.trace.record(self.cursor).time >= start;
        has_event || self.steps_back_to_part() || self.live.is_some_and(|clock| clock.now > start)
    }

    /// Steps through the events of a live run. Unlike [`Action::Step`] alone, it lets time pass
    /// if no event is ahead, and never enters the warm-up before free play's start.
    pub(crate) fn stepped_live(&self, catalog: &Catalog, by: i32) -> Option<Session> {
        self.live?;
        if by > 0 && self.cursor == self.trace.last() {
            return Some(self.after_idle_step(catalog));
        }
        let start = self.live_start();
        let warm_up = self.trace.records.partition_point(|record| record.time < start) as u32;
        let event = self.cursor.saturating_add_signed(by).max(warm_up.saturating_sub(1));
        let next = self.apply(catalog, Action::MoveBy(event.wrapping_sub(self.cursor) as i32));
        let now = next.intervention_time().max(start);
        Some(next.with_clock(now))
    }

    /// Pauses, and lets a moment pass. A timer may be due beyond the end of the trace.
    pub(crate) fn after_idle_step(&self, catalog: &Catalog) -> Session {
        let paused = self.apply(catalog, Action::Seek(self.intervention_time()));
        let Some(run) = self.trace.live() else { return paused };
        paused.at_time(self.intervention_time().after(run.setup.span_of_screen_ms(IDLE_STEP_MS)))
    }

    /// Returns the time of the feed's next entry (`by` is 1) or of its previous one (−1).
    fn adjacent_entry(&self, clock: LiveClock, by: i32) -> Option<Time> {
        let run = self.trace.live()?;
        let mut times = run.journal.timeline_marks(clock.latest_reached).map(|(time, _)| time);
        Some(if by > 0 {
            times.find(|time| *time > clock.now).unwrap_or(clock.latest_reached)
        } else {
            times.rfind(|time| *time < clock.now).unwrap_or(self.live_start())
        })
    }

    /// Returns the link with `intervention` at the time on the screen, and without later actions.
    pub(crate) fn with_live_action(&self, clock: LiveClock, intervention: &str) -> Link {
        let mut link =
            Link { cursor_event: Some(time_text(clock.now)), run: None, ..self.link.clone() };
        link.interventions
            .retain(|text| split_time(text).is_none_or(|(time, _)| time <= clock.now));
        link.interventions.push(format!("{}.{intervention}", clock.now.exact()));
        link
    }

    fn acted(&self, catalog: &Catalog, clock: LiveClock, intervention: &str) -> Session {
        let link = self.with_live_action(clock, intervention);
        // After a rewind, the page has already derived the run, in slices.
        let continued = if clock.is_rewound() { None } else { self.trace.extend_live_run(&link) };
        let Some(trace) = continued.or_else(|| catalog.run(&link)) else { return self.clone() };
        let live = Some(LiveClock { latest_reached: clock.now, ..clock });
        let next = Session { link, live, previous_run: None, digest_match: None, ..self.clone() };
        let next = next.without_note().with_trace(trace).at_time(clock.now);
        // A message of the discarded future may no longer exist.
        if clock.is_rewound() { next.with_selection(None).with_cut(None) } else { next }
    }

    pub(crate) fn with_trace(self, trace: Trace) -> Session {
        trace.keep_for_reuse(self.trace.clone());
        Session { trace: Rc::new(trace), hovered: None, ..self }.without_stale_view()
    }

    /// Moves the clock to `time`, and the cursor to the last event before it.
    pub(crate) fn at_time(mut self, time: Time) -> Session {
        self = self.with_clock(time);
        self.previous_cursor = self.cursor;
        self.cursor = self.trace.event_at(self.live.map_or(time, |clock| clock.now));
        self
    }

    /// Moves the clock to `time`, and continues the trace if that time is near its end.
    pub(crate) fn with_clock(self, time: Time) -> Session {
        if self.live.is_some() { (on_demand::later().with_clock)(self, time) } else { self }
    }

    pub(crate) fn with_live_clock(mut self, time: Time) -> Session {
        let (Some(run), Some(clock)) = (self.trace.live(), self.live) else { return self };
        let margin = run.setup.span_of_screen_ms(LOOKAHEAD_S * 1_000 / 3);
        if !run.reached_limit && time.after(margin) > run.simulated_until {
            let link = Link { cursor_event: Some(time_text(time)), ..self.link.clone() };
            if let Some(trace) = self.trace.extend_live_run(&link) {
                self = self.with_trace(trace);
            }
        }
        let now = self.trace.live().map_or(time, |run| time.min(run.simulated_until));
        self.live = Some(LiveClock { now, latest_reached: clock.latest_reached.max(now) });
        self.link.cursor_event = Some(time_text(now));
        self.playing &= !self.has_reached_limit();
        self
    }

    /// Sets the clock from the link, and complains if its `at` is not a time.
    pub(crate) fn with_opening_clock(mut self) -> Session {
        let Some(run) = self.trace.live() else { return self };
        let (clock, typed) = (LiveClock::opening(run, &self.link), self.link.cursor_event.clone());
        if let Some(text) = typed.as_ref().filter(|_| live::shown_time(&self.link).is_none()) {
            let why = "free play needs a time of at most a day, such as 1.5s; the start is shown";
            self.complaints.push(Complaint::new(&format!("at={text}"), why));
        }
        self.live = Some(clock);
        let mut next = self.at_time(clock.now);
        next.live = next.live.zip(next.trace.live()).map(|(clock, run)| LiveClock {
            latest_reached: clock.latest_reached.min(run.simulated_until),
            ..clock
        });
        next.link.cursor_event = typed;
        next
    }

    /// Returns this newly opened session with the clock of `before`, whose settings were changed.
    pub(crate) fn with_clock_of(self, before: &Session) -> Session {
        let Some(clock) = before.live.filter(|_| self.live.is_some()) else { return self };
        Session {
            free_play_cue: before.free_play_cue,
            ..self.at_time(clock.latest_reached).at_time(clock.now)
        }
    }
}

/// Formats a time for `at`. Even zero has a unit, which tells it from an event's number.
pub(crate) fn time_text(time: Time) -> String {
    if time.0 == 0 { "0ms".to_string() } else { time.exact().to_string() }
}
