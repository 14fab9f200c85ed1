//! The clock of free play, and the times between which it can move. `reducer/free_play.rs` moves
//! it.

use crate::ActingView;
use lesson::link::Link;
use lesson::link::intervention::split_time;
use lesson::live::{self, LiveRun};
use sim::time::Time;

/// With no event ahead, a step lets this many milliseconds pass on the screen.
pub(crate) const IDLE_STEP_MS: u64 = 1_000;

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

impl ActingView<'_> {
    /// Whether the clock has reached a limit of the run, so that it cannot go on.
    pub fn has_reached_limit(self) -> bool {
        let both = self.trace().live().zip(self.live());
        both.is_some_and(|(run, clock)| run.reached_limit && clock.now >= run.simulated_until)
    }

    /// Returns the link that starts free play again with the same settings. A branch has a
    /// story's settings, which may switch the pattern off, so it starts with the usual ones.
    pub fn restart_link(self) -> Link {
        match self.trace().live().filter(|_| self.free_play().is_branch()) {
            Some(run) => live::opening_link(&self.link().pattern, run.setup.opening_query),
            None => Link { interventions: Vec::new(), ..self.link().run_inputs() },
        }
    }

    /// Returns the earliest time to which free play can be rewound.
    pub fn live_start(self) -> Time {
        let run = self.trace().live().filter(|_| !self.free_play().is_branch());
        run.map_or(Time(0), |run| run.setup.opens_at.min(self.intervention_time()))
    }

    /// Whether a step forward would change the moment.
    pub fn can_step_forward(self) -> bool {
        let has_part = self.playhead().has_pending_part() || self.story().has_next_part_elsewhere();
        has_part
            || self.cursor() < self.trace().last()
            || self.live().is_some() && !self.has_reached_limit()
    }

    /// Whether a step back would change the moment.
    pub fn can_step_back(self) -> bool {
        let start = self.live_start();
        let has_event = self.cursor() > 0 && self.trace().record(self.cursor()).time >= start;
        has_event
            || self.playback().steps_back_to_part()
            || self.live().is_some_and(|clock| clock.now > start)
    }

    /// Returns the time of the feed's next entry (`by` is 1) or of its previous one (−1).
    pub(crate) fn adjacent_entry(self, clock: LiveClock, by: i32) -> Option<Time> {
        let run = self.trace().live()?;
        let mut times = run.journal.timeline_marks(clock.latest_reached).map(|(time, _)| time);
        Some(if by > 0 {
            times.find(|time| *time > clock.now).unwrap_or(clock.latest_reached)
        } else {
            times.rfind(|time| *time < clock.now).unwrap_or(self.live_start())
        })
    }

    /// Returns the link with `intervention` at the time on the screen, and without later actions.
    pub(crate) fn live_link_with(self, clock: LiveClock, intervention: &str) -> Link {
        let mut link =
            Link { cursor_event: Some(time_text(clock.now)), run: None, ..self.link().clone() };
        link.interventions
            .retain(|text| split_time(text).is_none_or(|(time, _)| time <= clock.now));
        link.interventions.push(format!("{}.{intervention}", clock.now.exact()));
        link
    }
}

/// Formats a time for `at`. Even zero has a unit, which tells it from an event's number.
pub(crate) fn time_text(time: Time) -> String {
    if time.0 == 0 { "0ms".to_string() } else { time.exact().to_string() }
}
