//! [`Declarations`]: what a pattern declares for the settings of a run.

use crate::change::{setting_label, value_name};
use lesson::storyboard::Storyboard;
use lesson::{
    About, AnyLesson, CommandSpec, Experiment, Param, Params, StudyDefaults, Value, Values,
};

/// The declarations of a pattern that forms and panels need. They are fixed once a link has opened.
pub struct Declarations {
    /// Its title, description and other metadata.
    pub about: About,
    /// Its parameters.
    pub params: Params,
    /// Its experiments.
    pub experiments: &'static [Experiment],
    /// Its suggestions for what to compare and measure.
    pub study: StudyDefaults,
    /// Its commands under the parameter values in `values`.
    pub commands: Vec<CommandSpec>,
    /// The effective parameter values.
    pub values: Values,
    /// The pattern. An imported log has none.
    pub(crate) lesson: Option<&'static dyn AnyLesson>,
    pub(crate) storyboard: Option<&'static Storyboard>,
    /// The pseudocode lines that story parts are about, by part id.
    pub(crate) part_lines: &'static [(&'static str, &'static str)],
    /// Whether the settings give up a guarantee that the defaults promise.
    pub(crate) lacks_promise: bool,
}

impl Declarations {
    pub(crate) fn setting_label(&self, param: &Param) -> &'static str {
        setting_label(self.storyboard, param)
    }

    pub(crate) fn value_name(&self, param: &Param, value: Value) -> String {
        value_name(self.storyboard, param, value)
    }
}
