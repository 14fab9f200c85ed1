//! Runs the clock of a presented live run from stop to stop. `acting/consequence.rs` finds them.

use crate::acting::consequence::Stop;
use crate::acting::free_play::time_text;
use crate::reducer::on_demand;
use crate::{Action, Edit, Live, Move, Pace, Play, Session};
use lesson::link::Link;
use sim::time::Time;

impl Session {
    /// Returns the presented live run after `action`, or `None` if presenting makes no difference.
    pub(crate) fn update_presented(&self, action: &Action) -> Option<Session> {
        let paused_at = |time| self.clone().playing_if(false).at_time(time);
        let next = match (action, self.free_play.clicker().next_stop()) {
            (Action::Live(Live::Advance(time)), Some(stop)) if *time >= stop => {
                return Some(paused_at(stop));
            }
            (Action::Pace(Pace::Speed(speed)), Some(_)) => {
                let mut next = self.clone();
                next.transport.set_speed(*speed);
                next.free_play.clicker_mut().set_speed(*speed);
                return Some(next);
            }
            (Action::Play(Play::NextPart) | Action::Move(Move::Part(1..)), Some(stop)) => {
                paused_at(stop)
            }
            (Action::Play(Play::NextPart), None) => self.clone().running_to_next_stop(),
            (Action::Move(Move::Part(1..)), None) => {
                let next = self.clone().running_to_next_stop();
                let time = next.free_play.clicker().next_stop().unwrap_or(next.intervention_time());
                next.playing_if(false).at_time(time)
            }
            (Action::Move(Move::Part(_)), _) => {
                paused_at(self.acting().previous_stop().unwrap_or(self.intervention_time()))
            }
            _ => return None,
        };
        // An open menu would hold the clock.
        let has_menu = next.selection.has_menu();
        Some(if has_menu { next.with_selection(None) } else { next })
    }

    /// Returns this session, which `action` made of `before`, with the stop that its clock runs to.
    pub(crate) fn with_stop_after(mut self, before: &Session, action: &Action) -> Session {
        let is_presented = if let Action::Pace(Pace::Present(it)) = action {
            *it
        } else {
            before.transport.is_presented()
        };
        self.transport.set_presented(is_presented);
        if !is_presented || self.live().is_none() {
            return self.without_stop();
        }
        (on_demand::later().with_live_stop)(self, before, action)
    }

    /// Like [`Session::with_stop_after`], for a live run that is presented.
    pub(crate) fn with_live_stop(mut self, before: &Session, action: &Action) -> Session {
        if !self.link.same_run(&before.link) {
            // An action keeps the past, but any other change replays it.
            let is_action = matches!(action, Action::Edit(Edit::Add(_)));
            let since = if is_action { self.intervention_time() } else { Time(0) };
            self.free_play.clicker_mut().forget_from(since);
        }
        // Free play that runs by itself goes on, as it does outside a presentation.
        let is_stepped = self.free_play.is_branch() || !before.acting().runs_until_paused();
        let is_same_moment = self.intervention_time() == before.intervention_time();
        match action {
            Action::Edit(Edit::Add(text))
                if text.starts_with("traffic.") || text.starts_with("chaos.") =>
            {
                let is_on = !text.ends_with(".off");
                self.playing_if(is_on || before.acting().runs_until_paused()).without_stop()
            }
            Action::Edit(Edit::Add(_)) if is_stepped => self.running_to_consequence(),
            Action::Open(_)
                if before.live().is_none() && self.free_play.is_branch() && is_same_moment =>
            {
                self.running_to_consequence()
            }
            _ if !self.is_playing() => self.without_stop(),
            _ if is_stepped && !self.link.same_run(&before.link) => self.running_to_next_stop(),
            _ => self,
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
    fn running_to_next_stop(mut self) -> Session {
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
