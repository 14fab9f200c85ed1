//! **Break it**: a seeded search for a run that breaks a guarantee under the settings of a link.
//!
//! `nemesis.rs` generates requests and faults while a run goes on, `judge.rs` decides whether a
//! violation counts, and `shrink.rs` removes the interventions that a failure does not need. They
//! see a pattern only as a [`TrialRunner`], so they work on any protocol and are compiled once.
//! Each run depends only on the link and on the runs before it, and `work.rs` limits the search
//! without a clock. The result is therefore the same however the work is divided.

mod finding;
mod inapplicable;
mod judge;
mod known;
mod nemesis;
mod requests;
mod scales;
mod scenario;
mod shortening;
mod shrink;
mod targets;
mod work;

pub use finding::{FINDING_NOTE_PREFIX, Finding};
pub use known::KnownRun;
pub use nemesis::Nemesis;
pub use scenario::Scenario;
pub use shortening::Shortening;
pub use targets::{
    guarantees_given_up, keeps_every_rule, link_to_search, promised_guarantees, rules_off,
};

use inapplicable::inapplicable;
use judge::{Judge, Rank};
use lesson::algorithm::Rule;
use lesson::link::Link;
use lesson::link::intervention::SearchSubstitute;
use lesson::live::{LIVE_MODE_PARAM, is_live};
use lesson::run::trace::Verdict;
use lesson::run::trial::{StepObservation, TrialRunner};
use lesson::{AnyLesson, with_thousands_separators};
use serde::{Deserialize, Serialize};
use shrink::Shrinker;
use sim::sorted::sort_by_key;
use targets::{rules_to_expose, used_option};
use work::WORK_PER_RUN;

/// Number of runs that **Break it** tries, unless they take more work than it allows.
pub const DEFAULT_RUNS: u32 = 5_000;

/// The faults that the search uses, for prose.
pub const FAULTS_TRIED_TEXT: &str = "crashes, pauses, network splits, slow disks, drifting clocks, \
                                and lost, late or repeated messages";

/// The sentence that says which violations do not count.
pub const IGNORED_VIOLATIONS_TEXT: &str = "A violation does not count if its faults go beyond \
                               what the pattern assumes, unless the default settings tolerate \
                               them.";

/// The sentence for a search that reached its limit of work before its number of runs.
pub const WORK_LIMIT_REACHED_TEXT: &str =
    "Runs with these settings take long, so the search tried fewer.";

/// Event limit of each run.
pub const EVENTS_PER_RUN_MAX: u32 = 4_000;

/// The work beyond its budget that a search may use to shorten a failure.
const WORK_TO_SHRINK: u64 = 1_500 * WORK_PER_RUN;

/// Once the search has used one part in this many of its runs or its work, one run in this many is
/// a chase.
const CHASE_SHARE: u32 = 5;

/// Number of further runs in which the search looks for a simpler failure.
const RUNS_AFTER_FINDING: u32 = 300;

/// Number of further runs in which it looks for a failure of a stronger rank.
const RUNS_AFTER_WEAK_FINDING: u32 = 1_500;

/// Maximum number of failures of one rank that are shortened.
const SHRINKS_MAX: u32 = 6;

/// The progress or the result of a search.
#[derive(Clone, Debug, Default, PartialEq, Eq, Deserialize, Serialize)]
pub struct SearchProgress {
    /// Number of runs that were tried, up to and including the first failing one.
    pub runs: u32,
    /// The simplest failing run so far.
    pub found: Option<Finding>,
    /// The names of the guarantees that the runs so far have tested.
    pub checked: Vec<String>,
    /// Whether the search has ended.
    pub is_over: bool,
    /// Whether every run so far has reached the event limit.
    pub is_cut_short: bool,
    /// Whether a run has failed. It is `found` only once it has been shortened.
    pub has_failed: bool,
    /// A prepared run that shows what the search has missed. It is set once the search is over.
    pub known: Option<KnownRun>,
}

impl SearchProgress {
    /// Returns the number of runs as text: "5,000 runs".
    pub fn runs_text(&self) -> String {
        let noun = if self.runs == 1 { "run" } else { "runs" };
        format!("{} {noun}", with_thousands_separators(self.runs as usize))
    }

    /// Returns the title of each guarantee of `link` that was not tested, with the reason as a
    /// sentence.
    pub fn untested_guarantees(
        &self,
        lesson: &dyn AnyLesson,
        link: &Link,
    ) -> Vec<(&'static str, String)> {
        let mut all = targets::all_guarantees(lesson, link);
        all.retain(|verdict| !self.checked.iter().any(|name| name == verdict.name));
        sort_by_key(&mut all, |verdict| verdict.when == "sometimes");
        let unused = lesson.optional_command().filter(|option| !option.is_used_in(link));
        let inapplicable = inapplicable(lesson, link);
        let why = |guarantee: &Verdict| match inapplicable
            .iter()
            .find(|(name, _)| *name == guarantee.name)
        {
            Some((_, why)) if guarantee.promised.is_ok() => format!("Not judged here: {why}."),
            _ => self.why_untested(guarantee, unused),
        };
        all.iter().map(|it| (it.title, why(it))).collect()
    }

    /// Returns why `guarantee` was not tested. `unused` is the optional command, if the link does
    /// not use it.
    fn why_untested(&self, guarantee: &Verdict, unused: Option<SearchSubstitute>) -> String {
        if guarantee.when == "sometimes" {
            return "It is a goal that a run can reach or miss, but not break.".to_string();
        }
        if let Err(why) = &guarantee.promised {
            return format!("Not guaranteed here: {}.", why.trim_end_matches('.'));
        }
        if let Some(SearchSubstitute { verb, .. }) =
            unused.filter(|option| option.guarantee == guarantee.name)
        {
            return format!("The search uses the command “{verb}” only if your run has one.");
        }
        if guarantee.when == "finally" && self.is_cut_short {
            return "It is judged at the end of a run, and every run reached the event limit."
                .to_string();
        }
        "This search was for another guarantee.".to_string()
    }
}

/// A search that can be continued in time slices.
pub struct Search<'l> {
    lesson: &'l dyn AnyLesson,
    base: Link,
    /// The pattern's optional command, if the search draws it.
    option: Option<SearchSubstitute>,
    judge: Judge<'l>,
    /// The guarantees that these settings leave unjudged.
    inapplicable: Vec<&'static str>,
    nemesis: Option<Nemesis>,
    /// The story and the link's own run, which are tried if no random run fails.
    prepared: Vec<Link>,
    /// The switched-off rules whose harm the search should show.
    rules: Vec<&'static Rule>,
    /// Their examples under these settings. They are tried if random runs break only guarantees
    /// that those rules do not protect.
    examples: Vec<Link>,
    /// Number of random runs so far, and of the chases among them.
    tried: u32,
    chases: u32,
    /// Number of runs after which the search ends, and the work after which it starts no run.
    end: u32,
    budget: u64,
    shrinker: Option<Shrinker>,
    /// The rank of the best failure so far, and the number of shortened failures of that rank.
    best: Option<(Rank, u32)>,
    /// The weakest rank that is still of interest.
    weakest: Rank,
    progress: SearchProgress,
}

impl<'l> Search<'l> {
    /// Prepares a search of `runs` runs with the settings of `link`. It looks for a violation of
    /// one of `guarantees`. If that list is empty, it looks for those that these settings or the
    /// default settings promise, and for those that a switched-off rule protects.
    ///
    /// It tries fewer runs if they are costly, and a few more if it expects a failure.
    pub fn new(lesson: &'l dyn AnyLesson, link: &Link, guarantees: &[String], runs: u32) -> Self {
        let base = settings_of(link);
        let story = Link { skipped_lines: Vec::new(), ..base.clone() };
        let interventions =
            link.given_interventions.iter().chain(&link.interventions).cloned().collect();
        let own = Link { interventions, skipped_lines: link.skipped_lines.clone(), ..base.clone() };
        let own = Some(own).filter(|own| !is_live(link) && *own != story);
        let is_wanted = |option: &SearchSubstitute| guarantees == [option.guarantee];
        let option = used_option(lesson, link).or(lesson.optional_command().filter(is_wanted));
        let mut rules = rules_to_expose(lesson, &base);
        rules.retain(|rule| {
            guarantees.is_empty() || guarantees.iter().any(|it| it == rule.protected_guarantee)
        });
        let example = |rule| Link { params: base.params.clone(), ..known::example(&base, rule) };
        Search {
            lesson,
            examples: rules.iter().copied().map(example).collect(),
            rules,
            judge: Judge::new(lesson, &base, option, guarantees),
            inapplicable: inapplicable(lesson, link).into_iter().map(|(name, _)| name).collect(),
            option,
            base,
            nemesis: None,
            prepared: [story].into_iter().chain(own).collect(),
            tried: 0,
            chases: 0,
            end: runs,
            budget: u64::from(runs) * WORK_PER_RUN,
            shrinker: None,
            best: None,
            weakest: Rank::Blameless,
            progress: SearchProgress { is_cut_short: true, ..SearchProgress::default() },
        }
    }

    /// Searches to the end.
    pub fn finish(mut self) -> SearchProgress {
        self.advance(&|| true)
    }

    /// Simulates at least one run, and further ones while `has_time` returns true.
    pub fn advance(&mut self, has_time: &dyn Fn() -> bool) -> SearchProgress {
        let (lesson, base) = (self.lesson, self.base.clone());
        let mut has_simulator = false;
        lesson.with_trial(&base, EVENTS_PER_RUN_MAX, &mut |trial| {
            has_simulator = true;
            while !self.is_over() {
                self.step(trial);
                if !has_time() {
                    break;
                }
            }
        });
        self.progress.is_over = self.is_over() || !has_simulator;
        let all = self.judge.targets.all.iter().filter(|it| !self.inapplicable.contains(&it.name));
        let tested = all.filter(|target| !(target.is_final && self.progress.is_cut_short));
        self.progress.checked = tested.map(|target| target.name.to_string()).collect();
        if self.progress.is_over && (self.progress.found.is_none() || self.misses_the_harm()) {
            self.progress.known = self.known_run();
        }
        self.progress.clone()
    }

    fn known_run(&self) -> Option<KnownRun> {
        if let Some(rule) = self.rules.first() {
            return Some(KnownRun::without_rule(&self.base, rule));
        }
        let all = self.judge.targets.all.iter();
        let mut missed = all.filter(|it| !it.is_promised && !self.inapplicable.contains(&it.name));
        missed.find_map(|target| KnownRun::experiment(self.lesson, &self.base, target.name))
    }

    fn is_over(&self) -> bool {
        let has_example = self.misses_the_harm() && !self.examples.is_empty();
        self.shrinker.is_none() && !self.has_runs_left() && self.prepared.is_empty() && !has_example
    }

    /// Whether the finding so far is about another guarantee than the switched-off rules protect.
    fn misses_the_harm(&self) -> bool {
        let Some(found) = &self.progress.found else { return false };
        self.judge.targets.all.iter().any(|it| it.is_indirect && it.name == found.guarantee)
    }

    fn has_runs_left(&self) -> bool {
        self.tried < self.end && self.work() < self.budget
    }

    fn work(&self) -> u64 {
        self.judge.work.charged(self.tried)
    }

    fn step(&mut self, trial: &mut dyn TrialRunner) {
        let has_work_left = self.work() < self.budget + WORK_TO_SHRINK;
        let Some(shrinker) = &mut self.shrinker else { return self.try_next_run(trial) };
        if has_work_left && shrinker.step(trial, &self.judge) {
            return;
        }
        let finding = if shrinker.run.base.skipped_lines == self.base.skipped_lines {
            Finding::new(self.lesson, &shrinker.run, &shrinker.failure.breach)
        } else {
            Finding::recorded(self.lesson, &shrinker.run, &shrinker.failure.breach)
        };
        let rank = shrinker.failure.rank;
        self.shrinker = None;
        let shrinks = self.best.filter(|best| best.0 == rank).map_or(1, |best| best.1 + 1);
        (self.best, self.weakest) = (Some((rank, shrinks)), rank);
        if shrinks == 1 {
            let is_weak = rank > Rank::Plain;
            self.end =
                self.tried + if is_weak { RUNS_AFTER_WEAK_FINDING } else { RUNS_AFTER_FINDING };
        }
        if finding.is_simple() || shrinks == SHRINKS_MAX {
            match rank {
                Rank::Plain => self.end = self.tried,
                Rank::Indirect => self.weakest = Rank::Plain,
                Rank::Excused => self.weakest = Rank::Indirect,
                Rank::Blameless => self.weakest = Rank::Excused,
            }
        }
        let found = &mut self.progress.found;
        if shrinks == 1 || found.as_ref().is_none_or(|best| finding.size() < best.size()) {
            *found = Some(finding);
        }
    }

    fn try_next_run(&mut self, trial: &mut dyn TrialRunner) {
        trial.limit_checks_to(&self.judge.targets.guarantees());
        let run = if self.has_runs_left() {
            self.random_run(trial)
        } else {
            let parse = |link| Scenario::parse(self.lesson, &link, trial.cast());
            let mut prepared = || self.prepared.pop().or_else(|| self.examples.pop());
            let next = self.judge.close().or_else(|| prepared().map(parse));
            let Some(run) = next else { return };
            run.start(trial);
            while trial.step(&mut StepObservation::default()) {}
            // A failure of a prepared run is the last resort, so no random run follows it.
            self.budget = self.budget.min(self.work());
            run
        };
        if let Some(failure) = self.judge.failure(trial, &run, self.weakest) {
            self.prepared.clear();
            self.progress.has_failed = true;
            let shrinker = Shrinker::new(self.lesson, run, failure);
            self.shrinker = Some(shrinker.narrowing_partitions());
        }
    }

    fn random_run(&mut self, trial: &mut dyn TrialRunner) -> Scenario {
        let used = self.work().max(u64::from(self.tried) * WORK_PER_RUN);
        let (lesson, base, work) = (self.lesson, &self.base, &self.judge.work);
        let nemesis = self.nemesis.get_or_insert_with(|| {
            let nemesis = Nemesis::with_option(lesson, base, self.option, trial);
            work.add(trial, 1);
            nemesis
        });
        let is_chase = self.tried % CHASE_SHARE == 1 && used * u64::from(CHASE_SHARE) > self.budget;
        let run = if is_chase {
            nemesis.chase(trial, base, self.chases.into())
        } else {
            nemesis.run(trial, base, (self.tried - self.chases).into())
        };
        self.tried += 1;
        self.chases += u32::from(is_chase);
        // Where a failure is expected, chases do not take the place of ordinary runs.
        self.end += u32::from(is_chase && self.best.is_none() && self.judge.targets.is_at_risk());
        if self.best.is_none() {
            self.progress.runs = self.tried;
        }
        if self.progress.is_cut_short {
            self.progress.is_cut_short = trial.size().events >= EVENTS_PER_RUN_MAX.into();
        }
        run
    }
}

/// Returns the settings and rules of `link`, without its script and its interventions.
fn settings_of(link: &Link) -> Link {
    let (params, skipped_lines) = (link.params.clone(), vec!["all".to_string()]);
    Link { params, skipped_lines, ..Link::of(&link.pattern) }.with_param(LIVE_MODE_PARAM.0, None)
}
