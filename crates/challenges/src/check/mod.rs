//! **Test it**: one run without faults that measures the costs, then 1,000 runs with random
//! requests and faults, and the shortening of the first failures. `nemesis.rs` generates the runs
//! of version 1, and `hunt.rs` those of version 2.
//!
//! A [`ChallengeTest`] hands out [`Task`]s, which may run anywhere and finish in any order. It
//! reads their results in the order of the seeds, so the verdict does not depend on how the work
//! was divided.

pub(crate) mod costs;
mod hunt;
mod nemesis;
mod recipes;
mod runner;
mod shorten;
mod strategies;
mod task;
mod verdict;
pub(crate) mod workloads;

pub use costs::Cost;
pub use task::{Task, TaskInProgress, TaskResult, begin};
pub use verdict::{FailedRun, Verdict};

use crate::challenge::Challenge;
use crate::links::new_run_link;
use lesson::link::Link;
use nemesis::Tried;
use serde::{Deserialize, Serialize};
use sim::SortedMap;
use std::ops::RangeInclusive;
use task::RunSummary;

/// Number of runs with faults.
pub const RUNS_WITH_FAULTS: u32 = 1_000;

/// Number of seeds in one task.
const BATCH: u32 = 20;
/// Maximum number of failures that are shortened.
const FAILURES_MAX: usize = 5;
/// Number of runs after the first failure in which the test looks for a simpler one.
const RUNS_AFTER_FAILURE: u32 = 200;
/// Code that draws random numbers can miss any deadline by bad luck. A test forgives this many
/// narrow misses in [`RUNS_WITH_FAULTS`] runs.
const UNLUCKY_MAX: u32 = 5;
/// The engine steps that a test may use from its start. The rest of its limit grows with each run,
/// so that slow code is stopped early.
const STEPS_ADVANCED: u64 = 400_000_000;
/// Maximum number of engine steps in a whole test. The factor allows for version 2's longer runs.
const STEPS_MAX: u64 = 2 * script::limits::TEST_STEPS;

/// The runs that a test plays. A worksheet keeps the version with which it was made. Both
/// versions forgive the same bad luck and allow the same number of steps, because a learner may
/// practice with one and be graded with the other.
#[derive(Copy, Clone, Debug, Default, PartialEq, Eq, Deserialize, Serialize)]
pub enum Version {
    /// Random requests and faults, as released in 0.4.0.
    One,
    /// Also aims its faults at what the code does.
    #[default]
    Two,
}

/// The state of a test.
#[derive(Clone, Debug)]
pub struct ChallengeTest {
    /// The challenge and the code.
    link: Link,
    version: Version,
    seeds: RangeInclusive<u32>,
    has_started: bool,
    /// The first seed that no task covers yet.
    next_seed: u32,
    /// The costs, once the run without faults has ended.
    costs: Option<Vec<Cost>>,
    /// The results that wait for those of lower seeds.
    unread: SortedMap<u32, RunSummary>,
    runs: u32,
    steps: u64,
    tried: Tried,
    /// Number of runs that narrowly missed a deadline.
    unlucky: u32,
    /// The seeds that failed, in order.
    failing: Vec<u32>,
    /// Number of those seeds that have been handed out for shortening.
    shortening: usize,
    shortened: SortedMap<u32, FailedRun>,
    /// A failure that ends the test at once.
    fatal: Option<FailedRun>,
}

impl ChallengeTest {
    pub fn new(challenge: Challenge, source: &str) -> ChallengeTest {
        ChallengeTest {
            link: new_run_link(challenge, source),
            version: Version::default(),
            seeds: 1..=RUNS_WITH_FAULTS,
            has_started: false,
            next_seed: 1,
            costs: None,
            unread: SortedMap::new(),
            runs: 0,
            steps: 0,
            tried: Tried::default(),
            unlucky: 0,
            failing: Vec::new(),
            shortening: 0,
            shortened: SortedMap::new(),
            fatal: None,
        }
    }

    /// Replaces the version of a test that has not started.
    pub fn with_version(self, version: Version) -> ChallengeTest {
        ChallengeTest { version, ..self }
    }

    /// Replaces the seeds of a test that has not started. They must be below `u32::MAX`.
    pub fn with_seeds(self, seeds: RangeInclusive<u32>) -> ChallengeTest {
        ChallengeTest { next_seed: *seeds.start(), seeds, ..self }
    }

    /// Returns a task that has not been handed out yet. There may be more after the next result.
    pub fn next_task(&mut self) -> Option<Task> {
        if !std::mem::replace(&mut self.has_started, true) {
            return Some(Task::Measure(self.link.clone()));
        }
        if self.is_over() {
            return None;
        }
        if let Some(seed) = self.failing.get(self.shortening) {
            self.shortening += 1;
            return Some(Task::Shorten(self.link.clone(), self.version, *seed));
        }
        let first = self.next_seed;
        let last = self.last_seed().min(first.saturating_add(BATCH - 1));
        (first <= last).then(|| {
            self.next_seed = last.saturating_add(1);
            let steps = self.steps_allowed(last - self.seeds.start() + 1) - self.steps;
            Task::Try {
                link: self.link.clone(),
                version: self.version,
                seeds: (first, last),
                steps,
            }
        })
    }

    pub fn record(&mut self, result: TaskResult) {
        match result {
            TaskResult::Measured(costs, failed) => (self.costs, self.fatal) = (Some(costs), failed),
            TaskResult::Tried(runs) => self.unread.extend(runs),
            TaskResult::Shortened(seed, failed) => drop(self.shortened.insert(seed, failed)),
        }
        while self.costs.is_some() && self.fatal.is_none() && self.has_runs_left() {
            let seed = self.seeds.start() + self.runs;
            let Some(run) = self.unread.remove(&seed) else { break };
            self.read(seed, &run);
        }
    }

    /// Does all the remaining work on this thread. No task may be unfinished.
    pub fn finish(mut self) -> Verdict {
        loop {
            if let Some(verdict) = self.verdict() {
                return verdict;
            }
            let task = self.next_task().expect("a test without a verdict has a task");
            self.record(task.run());
        }
    }

    /// Returns the number of runs with faults that have been judged.
    pub fn judged_runs(&self) -> u32 {
        self.runs
    }

    pub fn total_runs(&self) -> u32 {
        self.seeds.clone().count() as u32
    }

    /// Returns the kinds of request and fault in those runs, each with its count.
    pub fn counts_by_kind(&self) -> Vec<(&'static str, u32)> {
        self.tried.labeled()
    }

    /// Returns the costs, or nothing while they are unknown.
    pub fn costs(&self) -> &[Cost] {
        self.costs.as_deref().unwrap_or_default()
    }

    /// Returns the simplest failure so far. A simpler one may follow until there is a verdict.
    pub fn failure(&self) -> Option<&FailedRun> {
        let mut best: Option<&FailedRun> = None;
        for failed in self.failing.iter().map_while(|seed| self.shortened.get(seed)) {
            if best.is_none_or(|best| !best.is_simple() && failed.size() < best.size()) {
                best = Some(failed);
            }
        }
        self.fatal.as_ref().or(best)
    }

    /// Returns the verdict, once no further result can change it.
    pub fn verdict(&self) -> Option<Verdict> {
        self.is_over().then(|| match self.failure() {
            Some(failed) => Verdict::Failed(failed.clone()),
            None => Verdict::Passed { runs: self.runs, costs: self.costs().to_vec() },
        })
    }

    fn is_over(&self) -> bool {
        let is_shortened = |seed| self.shortened.contains_key(seed);
        self.fatal.is_some()
            || self.failure().is_some_and(FailedRun::is_simple)
            || self.costs.is_some()
                && !self.has_runs_left()
                && self.failing.iter().all(is_shortened)
    }

    fn has_runs_left(&self) -> bool {
        self.seeds.start() + self.runs <= self.last_seed()
    }

    /// Returns the last seed that counts, as far as the runs that have been read tell.
    fn last_seed(&self) -> u32 {
        let is_cut_short = self.failing.len() == FAILURES_MAX || self.is_too_slow();
        match self.failing.first() {
            _ if is_cut_short => self.seeds.start() + self.runs - 1,
            Some(first) => first.saturating_add(RUNS_AFTER_FAILURE).min(*self.seeds.end()),
            None => *self.seeds.end(),
        }
    }

    /// Returns the number of engine steps that the first `runs` runs may use.
    fn steps_allowed(&self, runs: u32) -> u64 {
        STEPS_ADVANCED
            + (STEPS_MAX - STEPS_ADVANCED) / u64::from(RUNS_WITH_FAULTS) * u64::from(runs)
    }

    fn is_too_slow(&self) -> bool {
        self.steps > self.steps_allowed(self.runs)
    }

    fn read(&mut self, seed: u32, run: &RunSummary) {
        self.runs += 1;
        self.steps += run.steps;
        self.tried.add(&run.tried);
        self.unlucky += u32::from(run.is_unlucky);
        let is_too_often = self.unlucky > UNLUCKY_MAX * self.runs.div_ceil(RUNS_WITH_FAULTS);
        if run.has_failed || run.is_unlucky && is_too_often {
            self.failing.push(seed);
        }
        if self.is_too_slow() && self.failing.is_empty() {
            self.fatal = Some(FailedRun::too_slow(self.link.clone(), seed));
        }
    }
}
