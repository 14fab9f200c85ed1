//! [`Changes`]: what the learner has changed, and the runs from before.

use super::change::Before;
use lesson::run::Trace;
use lesson::setting_change::AppliedChange;
use std::rc::Rc;

/// An earlier run, and the first event at which the current one differs from it, if there is one.
pub type PreviousRun = (Rc<Trace>, Option<u32>);

/// The learner's choices of settings.
#[derive(Clone, Default)]
pub(crate) struct Choices {
    /// The names of the settings that the learner has changed.
    pub(super) touched: Vec<&'static str>,
    /// The result of the latest change.
    pub(super) latest: Option<Rc<AppliedChange>>,
}

/// The learner's changes to a run.
#[derive(Clone, Default)]
pub struct Changes {
    previous_run: Option<PreviousRun>,
    shows_previous_run: bool,
    /// The run before the latest change of settings.
    pub(super) before: Option<Rc<Before>>,
    pub(super) choices: Choices,
    /// The latest setting that was typed, and the reason why its value was not used as it was.
    rejected: (&'static str, Option<Rc<str>>),
    setting_in_all_values: Option<&'static str>,
}

/// Compares what is visible. The earlier runs change only with the current one.
impl PartialEq for Changes {
    fn eq(&self, other: &Changes) -> bool {
        let shown = |it: &Changes| {
            let has_runs = (it.previous_run.is_some(), it.before.is_some());
            (has_runs, it.shows_previous_run, it.setting_in_all_values)
        };
        shown(self) == shown(other) && self.rejected.1 == other.rejected.1
    }
}

impl Changes {
    /// Returns the run before the last change.
    pub fn previous_run(&self) -> Option<&PreviousRun> {
        self.previous_run.as_ref()
    }

    /// Whether that run is drawn behind the current one.
    pub fn shows_previous_run(&self) -> bool {
        self.shows_previous_run
    }

    /// Returns the setting whose picture **All values** shows, while that is open.
    pub fn setting_in_all_values(&self) -> Option<&'static str> {
        self.setting_in_all_values
    }

    /// Returns the reason why the latest value was not used as it was typed.
    pub fn rejected_value_reason(&self) -> Option<&str> {
        self.rejected.1.as_deref()
    }

    /// Returns the name of the setting that this reason is about.
    pub fn rejected_value_setting(&self) -> &'static str {
        self.rejected.0
    }

    pub(crate) fn choices(&self) -> &Choices {
        &self.choices
    }

    pub(crate) fn set_previous_run(&mut self, run: Option<PreviousRun>) {
        self.previous_run = run;
    }

    pub(crate) fn set_shows_previous_run(&mut self, is_shown: bool) {
        self.shows_previous_run = is_shown;
    }

    pub(crate) fn show_all_values(&mut self, setting: Option<&'static str>) {
        self.setting_in_all_values = setting;
    }

    pub(crate) fn set_before(&mut self, before: Option<Rc<Before>>) {
        self.before = before;
    }

    /// Corrects the time of the latest change of settings.
    pub(crate) fn set_changed_at(&mut self, time: sim::Time) {
        if let Some(before) = &mut self.before {
            Rc::make_mut(before).changed_at = time;
        }
    }

    pub(crate) fn set_choices(&mut self, choices: Choices) {
        self.choices = choices;
    }

    /// Records that the learner has changed the settings `names`. An open **All values** follows.
    pub(crate) fn choose(&mut self, names: &[&'static str], applied: Rc<AppliedChange>) {
        self.choices.latest = Some(applied);
        self.touch(names);
        self.setting_in_all_values = self.setting_in_all_values.and(names.first().copied());
    }

    /// Counts the settings `names` as the learner's own.
    pub(crate) fn touch(&mut self, names: &[&'static str]) {
        self.choices.touched.retain(|name| !names.contains(name));
        self.choices.touched.extend(names);
    }

    pub(crate) fn reject(&mut self, setting: &'static str, reason: Option<Rc<str>>) {
        self.rejected = (setting, reason);
    }

    pub(crate) fn forget_rejection(&mut self) {
        self.rejected.1 = None;
    }
}

impl Choices {
    pub(crate) fn touched(&self) -> &[&'static str] {
        &self.touched
    }
}
