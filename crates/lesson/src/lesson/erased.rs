//! Defines [`AnyLesson`], through which other code uses a [`Lesson`] without knowing the pattern's
//! types.
//!
//! This file also has `LessonAdapter`, the adapter that implements `AnyLesson` for any lesson.

use super::about::About;
use super::algorithm::Algorithm;
use super::experiment::Experiment;
use super::features::has_scene;
use super::interface::Lesson;
use super::metric::{RunMeasurements, TheoreticalMean};
use super::phrase::find;
use super::setting_change::LinkScope;
use super::storyboard::Storyboard;
use super::tables::Tables;
use super::telling::{AnyStory, Story};
use crate::check::{AnyRunningCheck, Check};
use crate::lesson::telling::link_params;
use crate::link::Link;
use crate::link::intervention::{AnyIntervention, CommandSpec, SearchSubstitute};
use crate::link::params::{Params, Values};
use crate::live::{self, Button, DefaultPlay, FaultName, LiveEntryPoints, Setup};
use crate::run::IncrementalRun;
use crate::run::limits::EVENTS_MAX;
use crate::run::recorder::{derive_with, initial_verdicts, start_recording};
use crate::run::trace::{Trace, Verdict};
use crate::run::trial::TrialRunner;
use sim::time::NodeId;
use std::marker::PhantomData;

/// A type-erased [`Lesson`], as the catalog provides it.
pub trait AnyLesson: Sync {
    /// Returns the pattern's [metadata](Lesson::about).
    fn about(&self) -> About;
    /// Returns the pattern's [settings](Lesson::params).
    fn params(&self) -> Params;
    /// Returns the pattern's [tables](Lesson::TABLES).
    fn tables(&self) -> &'static Tables;
    /// Returns the chapters of a pattern that draws a [scene](Lesson::scene).
    fn storyboard(&self) -> Option<&'static Storyboard>;
    /// Returns the pattern's [chapters as functions of their runs](Lesson::story).
    fn story(&self) -> Option<&'static dyn AnyStory>;
    /// Whether runs have their [adaptive story](Lesson::beats). In the page, they lack it until
    /// its chunk has loaded.
    fn has_loaded_adaptive_story(&self) -> bool;
    /// Returns the nodes, commands and script lines that a link with these settings may name.
    fn scope(&self, values: &Values) -> Option<LinkScope>;
    /// Returns an intervention's [counterpart under other
    /// settings](crate::Controls::adapt_intervention).
    fn adapt_intervention(
        &self,
        old: &AnyIntervention,
        same: Option<AnyIntervention>,
        values: [&Values; 2],
    ) -> Option<AnyIntervention>;
    /// Returns the verbs of the [commands that stand for many
    /// requests](crate::Controls::bulk_commands).
    fn bulk_commands(&self) -> &'static [&'static str];
    /// Returns the command that **Break it** draws only on request.
    fn optional_command(&self) -> Option<SearchSubstitute>;
    /// Returns the experiment with this id.
    fn experiment(&self, id: &str) -> Option<&'static Experiment> {
        self.tables().experiments.iter().find(|experiment| experiment.id == id)
    }
    /// Returns the displayed title of the guarantee called `name`, or `name` itself if the pattern
    /// declares no wording for it.
    fn title_of(&self, name: &'static str) -> &'static str {
        find(name, self.tables().phrases.guarantees).map_or(name, |phrase| phrase.title)
    }
    /// Returns the [pseudocode](Lesson::algorithm) for the settings `values`.
    fn algorithm(&self, values: &Values) -> Algorithm;
    /// Returns the [commands](Lesson::commands) for the settings `values`.
    fn commands(&self, values: &Values) -> Vec<CommandSpec>;
    /// Returns a command's [default node argument](crate::Controls::default_node) for the settings
    /// `values`.
    fn default_node(&self, values: &Values, verb: &str) -> Option<NodeId>;
    /// Returns the [default word argument](crate::Controls::default_word) of the commands for
    /// `node`.
    fn default_word(&self, node: NodeId) -> Option<&'static str>;
    /// Returns the [theoretical values](crate::Checks::theory) of the metrics for the settings
    /// `values`.
    fn theory(&self, values: &Values) -> Vec<TheoreticalMean>;
    /// Whether the untimed checker [covers](crate::Checks::covers) `guarantee` for the settings
    /// `values`.
    fn checker_covers(&self, values: &Values, guarantee: &str) -> bool;
    /// Returns a description of each command in `check`.
    fn asked(&self, check: &Check) -> Vec<String>;
    /// Starts a model check.
    fn check(&self, check: &Check) -> Box<dyn AnyRunningCheck>;
    /// Simulates `link` with this lesson and returns the trace. The pattern name in the link is
    /// ignored.
    fn run(&self, link: &Link) -> Trace {
        self.run_within(link, EVENTS_MAX)
    }
    /// Returns the metrics and verdicts of the run of `link`. This is several times as fast as
    /// recording a trace.
    fn measure(&self, link: &Link) -> RunMeasurements;
    /// Measures `link` once for each seed in the inclusive range `seeds`, and passes the seed and
    /// the result to `on_result`. Stops early if `on_result` returns false.
    fn measure_each(
        &self,
        link: &Link,
        seeds: (u32, u32),
        on_result: &mut dyn FnMut(u32, RunMeasurements) -> bool,
    );
    /// Starts simulating `link` in small slices, so that the caller can do other work in between.
    fn derive(&self, link: &Link) -> IncrementalRun;
    /// Simulates only the first `events` events of `link`. `events` must be between 1 and
    /// [`EVENTS_MAX`]. Tests use this when many whole runs would take too long.
    fn run_within(&self, link: &Link, events: u32) -> Trace;
    /// Returns the link with which free play opens.
    fn free_play(&self) -> Link {
        live::opening_link(self.about().name, self.play_setup().opening_query)
    }
    /// Returns the constants of free play.
    fn play_setup(&self) -> Setup;
    /// Returns the action bar of free play for `event` of a run that is not live.
    fn buttons(&self, trace: &Trace, event: u32) -> Vec<Button>;
    /// Returns the verbs of the commands that are faults, each with its name.
    fn fault_commands(&self) -> FaultCommands;
    /// Returns the verdict of each guarantee before the first event of a run with these settings.
    fn guarantees(&self, values: &Values) -> Vec<Verdict>;
    /// Calls `visit` with a simulator for the settings of `link`, whose runs have at most `events`
    /// events.
    fn with_trial(&self, link: &Link, events: u32, visit: &mut dyn FnMut(&mut dyn TrialRunner));
}

type Derive = fn(&Link, u32) -> IncrementalRun;
type FaultCommands = &'static [(&'static str, FaultName)];

/// The adapter that implements [`AnyLesson`] for the lesson `L`.
pub struct LessonAdapter<L> {
    begin_check: fn(&Check) -> Box<dyn AnyRunningCheck>,
    engine: fn() -> LiveEntryPoints,
    /// Returns the recorder that tells the adaptive story, once it has loaded.
    narrating: fn() -> Option<Derive>,
    faults: FaultCommands,
    /// The constants of free play.
    setup: Setup,
    lesson: PhantomData<fn() -> L>,
}

impl<L: Lesson> LessonAdapter<L> {
    /// Creates the adapter for `L`.
    pub const fn new() -> LessonAdapter<L> {
        LessonAdapter::with_checker(const { L::CHECKS.start })
    }

    /// Creates an adapter that starts checks with `begin_check`. This lets the page load the model
    /// checker on demand.
    pub const fn with_checker(
        begin_check: fn(&Check) -> Box<dyn AnyRunningCheck>,
    ) -> LessonAdapter<L> {
        let narrating = || Some(start_recording::<L> as Derive);
        LessonAdapter::with_entry_points(
            begin_check,
            live::live_entry_points::<L, DefaultPlay>,
            narrating,
            DefaultPlay::CONSTANTS,
            &[],
        )
    }

    /// Creates an adapter with the pattern's own free play. That and the adaptive story can also
    /// load on demand.
    pub const fn with_entry_points(
        begin_check: fn(&Check) -> Box<dyn AnyRunningCheck>,
        engine: fn() -> LiveEntryPoints,
        narrating: fn() -> Option<Derive>,
        setup: Setup,
        faults: FaultCommands,
    ) -> LessonAdapter<L> {
        LessonAdapter { begin_check, engine, narrating, faults, setup, lesson: PhantomData }
    }

    fn derive_within(&self, link: &Link, events: u32) -> IncrementalRun {
        if live::is_live(link) {
            return ((self.engine)().derive)(link, events);
        }
        match (self.narrating)() {
            Some(derive) => derive(link, events),
            None => derive_with::<L>(link, events, None),
        }
    }

    /// Measures a live run. Without a time in `link`, the run goes on well beyond its last action.
    fn measure_live(&self, link: &Link) -> RunMeasurements {
        let link = match live::shown_time(link) {
            Some(_) => link.clone(),
            None => live::whole_run(&self.setup, link),
        };
        let Trace { metrics, verdicts, end_reason: end, .. } = self.run(&link);
        RunMeasurements { metrics, verdicts, end }
    }
}

impl<L: Lesson> Default for LessonAdapter<L> {
    fn default() -> Self {
        LessonAdapter::new()
    }
}

impl<L: Lesson> AnyLesson for LessonAdapter<L> {
    fn about(&self) -> About {
        L::about()
    }

    fn params(&self) -> Params {
        link_params::<L>()
    }

    fn tables(&self) -> &'static Tables {
        const { &L::TABLES }
    }

    fn storyboard(&self) -> Option<&'static Storyboard> {
        let empty = has_scene::<L>().then_some(&Storyboard::EMPTY);
        L::story().map(Story::storyboard).or(empty)
    }

    fn story(&self) -> Option<&'static dyn AnyStory> {
        Some(L::story()?)
    }

    fn has_loaded_adaptive_story(&self) -> bool {
        (self.narrating)().is_some()
    }

    fn scope(&self, values: &Values) -> Option<LinkScope> {
        Some(LinkScope::of(L::new(values)))
    }

    fn adapt_intervention(
        &self,
        old: &AnyIntervention,
        same: Option<AnyIntervention>,
        values: [&Values; 2],
    ) -> Option<AnyIntervention> {
        (const { L::CONTROLS.adapt_intervention })(old, same, values)
    }

    fn bulk_commands(&self) -> &'static [&'static str] {
        const { L::CONTROLS.bulk_commands }
    }

    fn optional_command(&self) -> Option<SearchSubstitute> {
        const { L::CONTROLS.optional_command }
    }

    fn algorithm(&self, values: &Values) -> Algorithm {
        L::new(values).algorithm()
    }

    fn commands(&self, values: &Values) -> Vec<CommandSpec> {
        L::new(values).commands()
    }

    fn default_node(&self, values: &Values, verb: &str) -> Option<NodeId> {
        (const { L::CONTROLS.default_node })(&L::new(values), verb)
    }

    fn default_word(&self, node: NodeId) -> Option<&'static str> {
        (const { L::CONTROLS.default_word })(node)
    }

    fn theory(&self, values: &Values) -> Vec<TheoreticalMean> {
        (const { L::CHECKS.theory })(&L::new(values))
    }

    fn checker_covers(&self, values: &Values, guarantee: &str) -> bool {
        !const { L::CHECKS.depends_on_time }
            && (const { L::CHECKS.covers })(&L::new(values), guarantee)
    }

    fn asked(&self, check: &Check) -> Vec<String> {
        crate::check::describe_commands::<L>(check)
    }

    fn check(&self, check: &Check) -> Box<dyn AnyRunningCheck> {
        (self.begin_check)(check)
    }

    fn derive(&self, link: &Link) -> IncrementalRun {
        self.derive_within(link, EVENTS_MAX)
    }

    fn measure(&self, link: &Link) -> RunMeasurements {
        if live::is_live(link) {
            return self.measure_live(link);
        }
        crate::run::recorder::measure::<L>(link)
    }

    fn measure_each(
        &self,
        link: &Link,
        seeds: (u32, u32),
        on_result: &mut dyn FnMut(u32, RunMeasurements) -> bool,
    ) {
        if live::is_live(link) {
            let run = |seed: u32| link.clone().with_param("seed", Some(&seed.to_string()));
            let _ = (seeds.0..=seeds.1).all(|seed| on_result(seed, self.measure_live(&run(seed))));
            return;
        }
        crate::run::recorder::measure_each::<L>(link, seeds.0..=seeds.1, on_result);
    }

    fn run_within(&self, link: &Link, events: u32) -> Trace {
        self.derive_within(link, events).finish()
    }

    fn play_setup(&self) -> Setup {
        self.setup
    }

    fn buttons(&self, trace: &Trace, event: u32) -> Vec<Button> {
        ((self.engine)().buttons)(trace, event)
    }

    fn fault_commands(&self) -> FaultCommands {
        self.faults
    }

    fn guarantees(&self, values: &Values) -> Vec<Verdict> {
        initial_verdicts(&L::new(values))
    }

    fn with_trial(&self, link: &Link, events: u32, visit: &mut dyn FnMut(&mut dyn TrialRunner)) {
        ((self.engine)().with_trial)(link, events, visit);
    }
}

/// Returns the sentence that reports a violation of the guarantee with this title. It takes a title
/// instead of an id, because surveys and comparisons identify guarantees by title.
pub fn violation_text_by_title(lesson: &dyn AnyLesson, title: &str) -> String {
    let phrase = lesson.tables().phrases.guarantees.iter().find(|phrase| phrase.title == title);
    lesson.tables().statements.violation_text(phrase.map_or(title, |phrase| phrase.id), title)
}
