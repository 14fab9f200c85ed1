//! Defines [`AnyLesson`], through which other code uses a [`Lesson`] without knowing the pattern's
//! types.
//!
//! This file also has `LessonAdapter`, the adapter that implements `AnyLesson` for any lesson.

use super::about::About;
use super::algorithm::Algorithm;
use super::experiment::Experiment;
use super::interface::Lesson;
use super::metric::{RunMeasurements, TheoreticalMean};
use super::phrase::{Phrase, Phrases, find};
use super::setting_change::LinkScope;
use super::statement::Statements;
use super::storyboard::Storyboard;
use super::study::StudyDefaults;
use super::sweep::Sweep;
use super::telling::AnyStory;
use crate::check::{AnyRunningCheck, Check};
use crate::lesson::telling::link_params;
use crate::link::Link;
use crate::link::intervention::{AnyIntervention, CommandSpec, SearchSubstitute, split_time};
use crate::link::params::{Params, Values};
use crate::live::{self, Button, DefaultPlay, FaultName, LiveEntryPoints, Setup};
use crate::run::IncrementalRun;
use crate::run::limits::EVENTS_MAX;
use crate::run::recorder::{MEASURED_S, derive_with, initial_verdicts, start_recording};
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
    /// Returns the [wording](Lesson::phrases) for the pattern's ids.
    fn phrases(&self) -> Phrases {
        Phrases::default()
    }
    /// Returns the pattern's [exercises](Lesson::exercises).
    fn exercises(&self) -> &'static str {
        ""
    }
    /// Returns the pattern's [statements](Lesson::statements).
    fn statements(&self) -> Statements {
        Statements::default()
    }
    /// Returns the pattern's [experiments](Lesson::experiments).
    fn experiments(&self) -> &'static [Experiment];
    /// Returns the pattern's [chapters](Lesson::storyboard).
    fn storyboard(&self) -> Option<&'static Storyboard> {
        None
    }
    /// Returns the pattern's [chapters as functions of their runs](Lesson::story).
    fn story(&self) -> Option<&'static dyn AnyStory> {
        None
    }
    /// Whether runs have their [adaptive story](Lesson::beats). In the page, they lack it until
    /// its chunk has loaded.
    fn has_loaded_adaptive_story(&self) -> bool {
        true
    }
    /// Returns the [lines that story parts are about](Lesson::part_lines).
    fn part_lines(&self) -> &'static [(&'static str, &'static str)] {
        &[]
    }
    /// Returns the nodes, commands and script lines that a link with these settings may name.
    fn scope(&self, _values: &Values) -> Option<LinkScope> {
        None
    }
    /// Returns an intervention's [counterpart under other settings](Lesson::adapt_intervention).
    fn adapt_intervention(
        &self,
        _old: &AnyIntervention,
        same: Option<AnyIntervention>,
        _values: [&Values; 2],
    ) -> Option<AnyIntervention> {
        same
    }
    /// Returns the verbs of the [commands that stand for many requests](Lesson::bulk_commands).
    fn bulk_commands(&self) -> &'static [&'static str] {
        &[]
    }
    /// Returns the command that **Break it** draws only on request.
    fn optional_command(&self) -> Option<SearchSubstitute> {
        None
    }
    /// Returns the experiment with this id.
    fn experiment(&self, id: &str) -> Option<&'static Experiment> {
        self.experiments().iter().find(|experiment| experiment.id == id)
    }
    /// Returns the [headings](Lesson::topics) that group the experiments.
    fn topics(&self) -> &'static [Phrase] {
        &[]
    }
    /// Returns the displayed title of the guarantee called `name`, or `name` itself if the pattern
    /// declares no wording for it.
    fn title_of(&self, name: &'static str) -> &'static str {
        find(name, self.phrases().guarantees).map_or(name, |phrase| phrase.title)
    }
    /// Returns the [defaults](Lesson::study) for comparisons and surveys.
    fn study(&self) -> StudyDefaults;
    /// Returns the [pseudocode](Lesson::algorithm) for the settings `values`.
    fn algorithm(&self, _values: &Values) -> Algorithm {
        Algorithm::default()
    }
    /// Returns the [commands](Lesson::commands) for the settings `values`.
    fn commands(&self, values: &Values) -> Vec<CommandSpec>;
    /// Returns a command's [default node argument](Lesson::usual_node) for the settings `values`.
    fn usual_node(&self, _values: &Values, _verb: &str) -> Option<NodeId> {
        None
    }
    /// Returns the [default word argument](Lesson::usual_word) of the commands for `node`.
    fn usual_word(&self, _node: NodeId) -> Option<&'static str> {
        None
    }
    /// Returns the [theoretical values](Lesson::theory) of the metrics for the settings `values`.
    fn theory(&self, values: &Values) -> Vec<TheoreticalMean>;
    /// Returns the pattern's [sweeps](Lesson::sweeps).
    fn sweeps(&self) -> &'static [Sweep];
    /// Returns the pattern's [model checks](Lesson::checks).
    fn checks(&self) -> &'static [Check];
    /// Whether the protocol [depends on timing](Lesson::rests_on_time).
    fn rests_on_time(&self) -> bool {
        true
    }
    /// Whether the untimed checker [covers](Lesson::checker_covers) `guarantee` for the settings
    /// `values`.
    fn checker_covers(&self, _values: &Values, _guarantee: &str) -> bool {
        !self.rests_on_time()
    }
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
    fn measure(&self, link: &Link) -> RunMeasurements {
        let Trace { metrics, verdicts, end_reason: end, .. } = self.run(link);
        RunMeasurements { metrics, verdicts, end }
    }
    /// Measures `link` once for each seed in the inclusive range `seeds`, and passes the seed and
    /// the result to `on_result`. Stops early if `on_result` returns false.
    fn measure_each(
        &self,
        link: &Link,
        seeds: (u32, u32),
        on_result: &mut dyn FnMut(u32, RunMeasurements) -> bool,
    ) {
        let run = |seed: u32| link.clone().with_param("seed", Some(&seed.to_string()));
        let _ = (seeds.0..=seeds.1).all(|seed| on_result(seed, self.measure(&run(seed))));
    }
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
    fn play_setup(&self) -> Setup {
        DefaultPlay::CONSTANTS
    }
    /// Returns the action bar of free play for `event` of a run that is not live.
    fn buttons(&self, _trace: &Trace, _event: u32) -> Vec<Button> {
        Vec::new()
    }
    /// Returns the verbs of the commands that are faults, each with its name.
    fn fault_commands(&self) -> FaultCommands {
        &[]
    }
    /// Returns the verdict of each guarantee before the first event of a run with these settings.
    fn guarantees(&self, _values: &Values) -> Vec<Verdict> {
        Vec::new()
    }
    /// Calls `visit` with a simulator for the settings of `link`, whose runs have at most `events`
    /// events. Does nothing if the pattern has no protocol to simulate.
    fn with_trial(&self, _link: &Link, _events: u32, _visit: &mut dyn FnMut(&mut dyn TrialRunner)) {
    }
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
        LessonAdapter::with_checker(L::begin_check)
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
        let last = link.interventions.iter().filter_map(|text| Some(split_time(text)?.0)).max();
        let end = last.unwrap_or_default().after(self.setup.span_of_screen_ms(MEASURED_S * 1_000));
        let cursor_event = Some(live::shown_time(link).unwrap_or(end).exact().to_string());
        let Trace { metrics, verdicts, end_reason: end, .. } =
            self.run(&Link { cursor_event, ..link.clone() });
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

    fn phrases(&self) -> Phrases {
        L::phrases()
    }

    fn exercises(&self) -> &'static str {
        L::exercises()
    }

    fn statements(&self) -> Statements {
        L::statements()
    }

    fn experiments(&self) -> &'static [Experiment] {
        L::experiments()
    }

    fn storyboard(&self) -> Option<&'static Storyboard> {
        L::storyboard()
    }

    fn story(&self) -> Option<&'static dyn AnyStory> {
        Some(L::story()?)
    }

    fn has_loaded_adaptive_story(&self) -> bool {
        (self.narrating)().is_some()
    }

    fn part_lines(&self) -> &'static [(&'static str, &'static str)] {
        L::part_lines()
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
        L::adapt_intervention(old, same, values)
    }

    fn bulk_commands(&self) -> &'static [&'static str] {
        L::bulk_commands()
    }

    fn optional_command(&self) -> Option<SearchSubstitute> {
        L::optional_command()
    }

    fn topics(&self) -> &'static [Phrase] {
        L::topics()
    }

    fn study(&self) -> StudyDefaults {
        L::study()
    }

    fn algorithm(&self, values: &Values) -> Algorithm {
        L::new(values).algorithm()
    }

    fn commands(&self, values: &Values) -> Vec<CommandSpec> {
        L::new(values).commands()
    }

    fn usual_node(&self, values: &Values, verb: &str) -> Option<NodeId> {
        L::new(values).usual_node(verb)
    }

    fn usual_word(&self, node: NodeId) -> Option<&'static str> {
        L::usual_word(node)
    }

    fn theory(&self, values: &Values) -> Vec<TheoreticalMean> {
        L::new(values).theory()
    }

    fn sweeps(&self) -> &'static [Sweep] {
        L::sweeps()
    }

    fn checks(&self) -> &'static [Check] {
        L::checks()
    }

    fn rests_on_time(&self) -> bool {
        L::rests_on_time()
    }

    fn checker_covers(&self, values: &Values, guarantee: &str) -> bool {
        L::new(values).checker_covers(guarantee)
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
    let phrase = lesson.phrases().guarantees.iter().find(|phrase| phrase.title == title);
    lesson.statements().violation_text(phrase.map_or(title, |phrase| phrase.id), title)
}
