//! Runs the clock of a presented live run from stop to stop. `acting/consequence.rs` finds them.

use crate::acting::consequence::Stop;
use crate::acting::free_play::time_text;
use crate::reducer::on_demand;
use crate::{Action, Edit, Session};
use lesson::link::Link;
use sim::time::Time;

impl Session {
    /// Jumps to the next stop if `by` is positive, or else to the previous one.
    pub(super) fn at_adjacent_stop(mut self, by: i32) -> Session {
        if by > 0 && self.free_play.clicker().next_stop().is_none() {
            self = self.running_to_next_stop();
        }
        let stop = if by > 0 {
            self.free_play.clicker().next_stop()
        } else {
            self.acting().previous_stop()
        };
        let time = stop.unwrap_or(self.intervention_time());
        self.paused_at(time).without_menu()
    }

    /// Closes an open menu, which would hold the clock.
    pub(super) fn without_menu(self) -> Session {
        if self.selection.has_menu() { self.with_selection(None) } else { self }
    }

    /// Returns this session, which `action` made of `before`, with the stop that its clock runs to.
    pub(super) fn with_stop_after(self, before: &Session, action: &Action) -> Session {
        if !self.transport.is_presented() || self.live().is_none() {
            return self.without_stop();
        }
        (on_demand::later().with_live_stop)(self, before, action)
    }

    /// Like [`Session::with_stop_after`], for a live run that is presented.
    pub(super) fn with_live_stop(mut self, before: &Session, action: &Action) -> Session {
        let added = if let Action::Edit(Edit::Add(text)) = action { Some(text) } else { None };
        let is_other_run = !self.link.same_run(&before.link);
        if is_other_run {
            // An action keeps the past, but any other change replays it.
            let since = if added.is_some() { self.intervention_time() } else { Time(0) };
            self.free_play.clicker_mut().forget_from(since);
        }
        // Free play that runs by itself goes on, as it does outside a presentation.
        let is_stepped = self.free_play.is_branch() || !before.acting().runs_until_paused();
        let branches = matches!(action, Action::Open(_))
            && before.live().is_none()
            && self.free_play.is_branch()
            && self.intervention_time() == before.intervention_time();
        if let Some(text) =
            added.filter(|it| it.starts_with("traffic.") || it.starts_with("chaos."))
        {
            let is_on = !text.ends_with(".off");
            self.playing_if(is_on || before.acting().runs_until_paused()).without_stop()
        } else if added.is_some() && is_stepped || branches {
            self.running_to_consequence()
        } else if !self.is_playing() {
            self.without_stop()
        } else if is_stepped && is_other_run {
            self.running_to_next_stop()
        } else {
            self
        }
    }

    /// Starts the clock towards the consequence of the link's last action.
    fn running_to_consequence(self) -> Session {
        match self.acting().consequence() {
            Some(stop) => self.running_to(stop),
            None => self.running_to_next_stop(),
        }
    }

    /// Starts the clock towards the next visited stop, or else the next news.
    pub(super) fn running_to_next_stop(mut self) -> Session {
        if let Some(time) = self.free_play.clicker().retraced_stop(self.intervention_time()) {
            let stop = self.acting().stop_at(time);
            return self.running_to(stop);
        }
        let link =
            Link { cursor_event: Some(time_text(self.intervention_time())), ..self.link.clone() };
        if let Some(trace) = self.trace.extend_live_run(&link) {
            self = self.with_trace(trace);
        }
        let stop = self.acting().next_news(&link);
        self.running_to(stop)
    }

    fn running_to(mut self, stop: Stop) -> Session {
        let now = self.intervention_time();
        self.free_play.clicker_mut().head_for(now, stop);
        let has_stop = self.free_play.clicker().next_stop().is_some();
        self.playing_if(has_stop)
    }

    fn without_stop(mut self) -> Session {
        self.free_play.clicker_mut().cancel();
        self
    }
}
