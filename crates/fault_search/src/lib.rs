//! **Break it**: a seeded search for a run that breaks a guarantee under the settings of a link.
//!
//! `nemesis.rs` generates requests and faults while a run goes on, and `shrink.rs` removes those
//! that a failure does not need. Both see a pattern only as a [`Trial`], so they work on any
//! protocol and are compiled once. Run number n depends only on the link and on n. The result is
//! therefore the same however the work is divided.

use ::lesson::{lesson, link, live, run, sim};

mod finding;
mod nemesis;
mod requests;
mod scales;
mod shortening;
mod shrink;
mod targets;

pub use finding::{FOUND, Finding, faults_of};
pub use nemesis::Nemesis;
pub use shortening::Shortening;
pub use targets::{given_up, promised_by};

use crate::lesson::AnyLesson;
use crate::link::Link;
use crate::live::MODE;
use crate::run::trial::Trial;
use serde::{Deserialize, Serialize};
use shrink::Shrinker;
use targets::Targets;

/// Number of runs that **Break it** tries.
pub const RUNS: u32 = 5_000;

/// The faults that the search uses, for prose.
pub const FAULTS_TRIED: &str = "crashes, pauses, network splits, slow disks, drifting clocks, \
                                and lost, late or repeated messages";

/// Event limit of each run.
pub const EVENTS: u32 = 4_000;

/// Number of further runs in which the search looks for a simpler failure, if the shortened one
/// has more than one fault.
const RUNS_AFTER_FINDING: u32 = 300;

/// Maximum number of failures that are shortened.
const SHRINKS_MAX: u32 = 3;

/// The progress or the result of a search.
#[derive(Clone, Debug, Default, PartialEq, Eq, Deserialize, Serialize)]
pub struct Searched {
    /// Number of runs that were tried, up to and including the first failing one.
    pub runs: u32,
    /// The simplest failing run so far.
    pub found: Option<Finding>,
    /// The names of the guarantees that are checked.
    pub checked: Vec<String>,
    /// Whether the search has ended.
    pub is_over: bool,
}

/// A search that can be continued in time slices.
pub struct Search<'l> {
    lesson: &'l dyn AnyLesson,
    base: Link,
    targets: Targets<'l>,
    nemesis: Option<Nemesis>,
    /// The number of the next run, and that of the first run that is not tried.
    next: u32,
    end: u32,
    shrinker: Option<Shrinker>,
    shrinks: u32,
    progress: Searched,
}

impl<'l> Search<'l> {
    /// Prepares a search of `runs` runs with the settings of `link`. It looks for a violation of
    /// one of `guarantees`. If that list is empty, it looks for those that these settings or the
    /// default settings promise, and for those that a switched-off rule protects.
    pub fn new(lesson: &'l dyn AnyLesson, link: &Link, guarantees: &[String], runs: u32) -> Self {
        let base = settings_of(link);
        let targets = Targets::new(lesson, &base, guarantees);
        let checked = targets.guarantees().into_iter().map(String::from).collect();
        let progress = Searched { checked, ..Searched::default() };
        Search {
            lesson,
            targets,
            base,
            nemesis: None,
            next: 0,
            end: runs,
            shrinker: None,
            shrinks: 0,
            progress,
        }
    }

    /// Searches to the end.
    pub fn finish(mut self) -> Searched {
        self.advance(&|| true)
    }

    /// Simulates at least one run, and further ones while `has_time` returns true.
    pub fn advance(&mut self, has_time: &dyn Fn() -> bool) -> Searched {
        let (lesson, base) = (self.lesson, self.base.clone());
        let mut has_simulator = false;
        lesson.with_trial(&base, EVENTS, &mut |trial| {
            has_simulator = true;
            while !self.is_over() {
                self.step(trial);
                if !has_time() {
                    break;
                }
            }
        });
        self.progress.is_over = self.is_over() || !has_simulator;
        self.progress.clone()
    }

    fn is_over(&self) -> bool {
        self.shrinker.is_none() && self.next >= self.end
    }

    fn step(&mut self, trial: &mut dyn Trial) {
        let Some(shrinker) = &mut self.shrinker else { return self.try_next_run(trial) };
        if shrinker.step(trial, &self.targets) {
            return;
        }
        let finding = shrinker.finding(self.lesson);
        self.shrinker = None;
        self.shrinks += 1;
        if finding.faults <= 1 || self.shrinks == SHRINKS_MAX {
            self.end = self.next;
        }
        if self.progress.found.as_ref().is_none_or(|best| finding.size() < best.size()) {
            self.progress.found = Some(finding);
        }
    }

    fn try_next_run(&mut self, trial: &mut dyn Trial) {
        trial.watch(&self.targets.guarantees());
        let nemesis =
            self.nemesis.get_or_insert_with(|| Nemesis::new(self.lesson, &self.base, trial));
        let link = nemesis.run(trial, &self.base, self.next.into());
        self.next += 1;
        let is_first = self.progress.found.is_none();
        if is_first {
            self.progress.runs = self.next;
        }
        if let Some(breach) = self.targets.most_important(&link, trial.breaches()) {
            self.shrinker = Some(Shrinker::new(self.lesson, link, breach));
            if is_first {
                self.end = self.next + RUNS_AFTER_FINDING;
            }
        }
    }
}

/// Returns the settings and rules of `link`, without its script and its interventions.
fn settings_of(link: &Link) -> Link {
    let (params, skips) = (link.params.clone(), vec!["all".to_string()]);
    Link { params, skips, ..Link::of(&link.pattern) }.with_param(MODE.0, None)
}
