//! The time on the screen. It moves with every animation frame, but the session learns of it only
//! at each event, a few times per second, and just before an action.

use patternscope::session::{Action, Session, Time};
use std::cell::Cell;
use yew::Callback;

/// The session's time is a multiple of this, in µs, which keeps links short.
const GRAIN_US: u64 = 100;

/// The clock of free play.
#[derive(Default)]
pub struct Clock {
    now_us: Cell<f64>,
    /// The time that the session was last given.
    sent: Cell<Time>,
}

/// There is only one clock.
impl PartialEq for Clock {
    fn eq(&self, other: &Clock) -> bool {
        std::ptr::eq(self, other)
    }
}

impl Clock {
    /// Returns the time on the screen.
    pub fn now(&self) -> Time {
        Time(self.now_us.get() as u64)
    }

    /// Returns the time that the session gets.
    pub fn rounded(&self) -> Time {
        Time(self.now().0 / GRAIN_US * GRAIN_US).max(self.sent.get())
    }

    /// Takes the session's time, unless the session is only following this clock.
    pub fn follow(&self, session: &Session) {
        let now = session.act_time();
        if now != self.sent.replace(now) || !session.playing {
            self.now_us.set(now.0 as f64);
        }
    }

    /// Lets `ms` milliseconds pass on the screen, but stays within the trace.
    pub fn advance(&self, session: &Session, ms: f64) {
        let Some(run) = session.trace.live() else { return };
        let us_per_ms = run.setup.screen_ms(1_000).0 as f64 / 1_000.0;
        let now_us = self.now_us.get() + ms * us_per_ms * f64::from(session.clock_speed()) / 100.0;
        self.now_us.set(now_us.min((run.horizon.0 + GRAIN_US) as f64));
    }

    /// Tells the session the time.
    pub fn report(&self, send: &Callback<Action>) {
        let now = self.rounded();
        if self.sent.replace(now) != now {
            send.emit(Action::Advance(now));
        }
    }

    /// Sends `action`, so that it happens at the time on the screen.
    pub fn send_in_time(&self, send: &Callback<Action>, action: Action) {
        if !matches!(action, Action::Advance(_) | Action::Hover(_)) {
            self.report(send);
        }
        send.emit(action);
    }
}
