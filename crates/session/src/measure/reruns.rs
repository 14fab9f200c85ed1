//! The runs with which **Measure** repeats the learner's own. Each value of a setting gets the run
//! that choosing it would open, so no row depends on the value that is set now.

use crate::SettingsView;
use crate::story::scripts::without;
use lesson::link::Link;
use lesson::link::intervention::split_time;
use lesson::live::whole_run;
use measure::variants::Rerun;
use what_if::scripts::{longest_matching_script, unedited_link};

impl SettingsView<'_> {
    /// Returns the inputs of this run. Free play ends after the latest time that it has reached.
    pub fn measured_link(self) -> Link {
        let Some((clock, run)) = self.live().zip(self.trace().live()) else {
            return self.link().run_inputs();
        };
        let cursor_event = Some(clock.latest_reached.exact().to_string());
        whole_run(&run.setup, &Link { cursor_event, ..self.link().clone() })
    }

    /// Returns the run with the setting `name` set to `text`, or to its default for `None`.
    pub fn rerun_with(self, name: &'static str, text: Option<&str>) -> Option<Rerun> {
        let applied = self.applied(&[(name, text)])?;
        let values = self.declared().params.resolve(&applied.link.params).0;
        let is_current = values.get(name) == self.declared().values.get(name);
        let link = if is_current { self.link().clone() } else { applied.link };
        let remarks = [
            (!self.story_delays(&link).is_empty(), "the story slows some messages for this value"),
            (!applied.removed_indexes.is_empty(), "interventions that do not apply are left out"),
        ];
        let remarks = remarks.iter().filter(|(applies, _)| *applies).map(|it| it.1.to_string());
        Some(Rerun { remarks: remarks.collect(), link })
    }

    /// Returns the run of one row of **With other seeds**. It leaves out the story's delays,
    /// because the other rows do not have them.
    pub fn survey_row(self, name: &'static str, text: &str) -> Option<Link> {
        let link = self.rerun_with(name, Some(text))?.link;
        Some(Link {
            interventions: without(&link.interventions, &self.story_delays(&link)),
            ..link
        })
    }

    /// Returns the delays of messages that this run's chapter has added to `link` to make its point
    /// under those settings. A chapter that always delays messages adds none.
    pub fn story_delays(self, link: &Link) -> Vec<String> {
        let delays = |mut script: Link| {
            let is_delay = |it: &str| split_time(it).is_some_and(|it| it.1.starts_with("delay."));
            script.interventions.retain(|it| is_delay(it));
            script.interventions
        };
        let added = || {
            let lesson = self.lesson().filter(|_| self.live().is_none())?;
            let place = self.story().replaceable_script(lesson, self.link())?.0;
            delays(unedited_link(lesson, place)?).is_empty().then_some(())?;
            Some(delays(longest_matching_script(lesson, place, link)?))
        };
        added().unwrap_or_default()
    }
}
