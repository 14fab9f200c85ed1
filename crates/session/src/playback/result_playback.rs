//! The playback around an intervention in a recorded run. A menu holds the playback while it is
//! open. In an exercise, an intervention plays its result, and the verdict waits for that result.

use crate::{Action, Session};
use lesson::run::trace::InterventionSource;
use view::Target;

impl Session {
    /// Whether the learner has changed an exercise's run and has not seen the result yet. The page
    /// withholds the verdict until then.
    pub fn awaits_result(&self) -> bool {
        self.awaits_result
    }

    /// Whether the events after `start` lead from the learner's interventions in an exercise to
    /// their result.
    pub(super) fn plays_result_from(&self, start: u32) -> bool {
        let own = self
            .trace
            .interventions
            .iter()
            .filter(|intervention| matches!(intervention.source, InterventionSource::Link(_)));
        let latest = own.filter_map(|intervention| intervention.event).max();
        let has_acted = self.awaits_result || latest.is_some_and(|event| event <= start);
        self.exercise.is_some() && has_acted && start < self.result_event()
    }

    /// Returns this session, which `action` made of `before`, with its playback held or resumed.
    pub(crate) fn with_playback_after(mut self, before: &Session, action: &Action) -> Session {
        if self.live.is_some() {
            return self;
        }
        let has_menu = matches!(self.selected, Some(Target::Node(_) | Target::Message(_)));
        match action {
            Action::Select(_) | Action::SelectNext(_) | Action::ClearSelectionOrCut => {
                let runs = before.playing || before.is_held;
                (self.playing, self.is_held) = (runs && !has_menu, runs && has_menu);
            }
            Action::Hover(_) => {}
            _ => self.is_held = false,
        }
        if self.exercise.is_none() {
            return self;
        }
        if self.link.interventions != before.link.interventions {
            let is_own = !matches!(action, Action::Open(_)) && !self.link.interventions.is_empty();
            self.awaits_result = is_own;
            let is_new =
                matches!(action, Action::AddIntervention(_) | Action::AddTimedIntervention(_));
            self.playing = is_own && is_new && self.is_before_goal_result();
        }
        if self.awaits_result && !self.is_before_goal_result() {
            (self.awaits_result, self.playing) = (false, false);
        }
        self
    }
}
