//! The time on the screen. It moves with every animation frame, but the session learns of it only
//! at each event, a few times per second, and just before an action.

use session::{Action, Live, LivePicture, Select, Session};
use sim::Time;
use std::cell::Cell;
use yew::Callback;

/// Between events, the session's time is a multiple of this, in µs, which keeps links short.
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
        let now = session.intervention_time();
        if now != self.sent.replace(now) || !session.is_playing() {
            self.now_us.set(now.0 as f64);
        }
    }

    /// Lets `ms` milliseconds pass on the screen, as far as `picture` and the trace allow.
    pub fn advance(&self, session: &Session, picture: &mut LivePicture, ms: f64) {
        let Some(run) = session.trace.live() else { return };
        let now_us = picture.advance(session, self.now_us.get(), ms);
        self.now_us.set(now_us.min((run.simulated_until.0 + GRAIN_US) as f64));
    }

    /// Tells the session that it is `now`.
    pub fn report(&self, send: &Callback<Action>, now: Time) {
        if self.sent.replace(now) != now {
            send.emit(Action::Live(Live::Advance(now)));
        }
    }

    /// Sends `action`, so that it happens at the time on the screen.
    pub fn send_in_time(&self, send: &Callback<Action>, action: Action) {
        if !matches!(action, Action::Live(Live::Advance(_)) | Action::Select(Select::Hover(_))) {
            self.report(send, self.rounded());
        }
        send.emit(action);
    }
}
