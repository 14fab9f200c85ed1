//! The parts of a test that can run in a worker, as messages and as resumable work.

use super::costs::{self, Cost};
use super::nemesis::{self, Tried};
use super::runner::Runner;
use super::shorten::Shortener;
use super::verdict::FailedRun;
use super::{FAILURES_MAX, Version, hunt, workloads};
use crate::challenge::Feature;
use crate::guarantees::DEADLINES;
use crate::protocol::ChallengeProtocol;
use fault_search::Scenario;
use lesson::link::Link;
use lesson::{Lesson, split_point};
use serde::{Deserialize, Serialize};

/// A part of a test. Its link holds the challenge and the code.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize, Serialize)]
pub enum Task {
    /// Play the run without faults, and shorten it if it fails.
    Measure(Link),
    /// Play the runs of an inclusive range of seeds. Stop early if they take more than `steps`
    /// engine steps, or if enough of them have failed.
    Try { link: Link, version: Version, seeds: (u32, u32), steps: u64 },
    /// Shorten the failing run of a seed.
    Shorten(Link, Version, u32),
}

#[derive(Clone, Debug, PartialEq, Eq, Deserialize, Serialize)]
pub enum TaskResult {
    /// The costs, and the failure of the run without faults.
    Measured(Vec<Cost>, Option<FailedRun>),
    /// The result of each seed.
    Tried(Vec<(u32, RunSummary)>),
    Shortened(u32, FailedRun),
}

/// The result of one run with faults.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize, Serialize)]
pub struct RunSummary {
    pub(super) has_failed: bool,
    /// Whether code that draws random numbers missed a deadline, but passed with a longer one.
    pub(super) is_unlucky: bool,
    pub(super) steps: u64,
    pub(super) tried: Tried,
}

impl Task {
    pub fn link(&self) -> &Link {
        match self {
            Task::Measure(link) | Task::Try { link, .. } | Task::Shorten(link, ..) => link,
        }
    }

    /// Does the whole task on this thread.
    pub fn run(&self) -> TaskResult {
        begin(self).advance(&|| true).expect("work ends if it has time")
    }
}

/// A task in progress.
pub trait TaskInProgress {
    /// Plays at least one run, and further ones while `has_time` returns true. Returns the result
    /// once the task is done.
    fn advance(&mut self, has_time: &dyn Fn() -> bool) -> Option<TaskResult>;
}

split_point!("write_checks", pub fn begin(task: &Task) -> Box<dyn TaskInProgress> = new_work);

fn new_work(task: &Task) -> Box<dyn TaskInProgress> {
    let protocol =
        ChallengeProtocol::new(&ChallengeProtocol::params().resolve(&task.link().params).0);
    Box::new(Job { task: task.clone(), protocol, runs: Vec::new(), shortener: None })
}

struct Job {
    task: Task,
    protocol: ChallengeProtocol,
    runs: Vec<(u32, RunSummary)>,
    shortener: Option<Shortener>,
}

impl TaskInProgress for Job {
    fn advance(&mut self, has_time: &dyn Fn() -> bool) -> Option<TaskResult> {
        loop {
            let result = self.step();
            if result.is_some() || !has_time() {
                return result;
            }
        }
    }
}

impl Job {
    fn step(&mut self) -> Option<TaskResult> {
        match (&self.task, &mut self.shortener) {
            (Task::Measure(link), None) => {
                let runner = &mut Runner::new(&self.protocol);
                let run = runner.scenario(link.clone(), workloads::steady(runner.challenge()));
                if runner.play(&run).is_none() {
                    let (costs, failed) = costs::measure(runner, run.link());
                    return Some(TaskResult::Measured(costs, failed));
                }
                self.shortener = Some(Shortener::new(runner, run, Version::One));
                None
            }
            (Task::Measure(_), Some(shortener)) => {
                Some(TaskResult::Measured(Vec::new(), Some(shortener.step()?)))
            }
            (Task::Shorten(link, version, seed), None) => {
                let protocol = version.protocol(&self.protocol, *seed);
                let runner = &mut Runner::new(&protocol);
                let (run, _) = version.play(runner, link, *seed);
                self.shortener = Some(Shortener::new(runner, run, *version));
                None
            }
            (Task::Shorten(.., seed), Some(shortener)) => {
                let failed = FailedRun { seed: Some(*seed), ..shortener.step()? };
                Some(TaskResult::Shortened(*seed, failed))
            }
            (Task::Try { link, version, seeds: (first, last), steps }, _) => {
                let seed = first + self.runs.len() as u32;
                let protocol = version.protocol(&self.protocol, seed);
                self.runs.push((seed, version.try_run(protocol, link, seed)));
                let runs = || self.runs.iter().map(|(_, run)| run);
                let is_done = seed >= *last
                    || runs().filter(|run| run.has_failed).count() == FAILURES_MAX
                    || runs().map(|run| run.steps).sum::<u64>() > *steps;
                is_done.then(|| TaskResult::Tried(std::mem::take(&mut self.runs)))
            }
        }
    }
}

impl Version {
    /// Returns the protocol for the run of `seed`.
    fn protocol(self, usual: &ChallengeProtocol, seed: u32) -> ChallengeProtocol {
        let mut protocol = usual.clone();
        protocol.has_random_ids = self == Version::Two && hunt::is_scrambled(seed);
        protocol.needs_any_amount = self == Version::Two && usual.challenge.has(Feature::Amounts);
        protocol
    }

    fn play(self, runner: &mut Runner<'_>, link: &Link, seed: u32) -> (Scenario, Tried) {
        match self {
            Version::One => nemesis::play(runner, link, seed),
            Version::Two => hunt::play(runner, link, seed),
        }
    }

    fn try_run(self, mut protocol: ChallengeProtocol, link: &Link, seed: u32) -> RunSummary {
        let mut runner = Runner::new(&protocol);
        let (_, tried) = self.play(&mut runner, link, seed);
        let (has_failed, steps) = (runner.has_failed(), runner.steps);
        let is_late = runner.failure().is_some_and(|(it, _)| DEADLINES.contains(&it.guarantee));
        let is_unlucky = is_late && runner.has_drawn && {
            protocol.is_lenient = true;
            let mut runner = Runner::new(&protocol);
            self.play(&mut runner, link, seed);
            !runner.has_failed()
        };
        RunSummary { has_failed: has_failed && !is_unlucky, is_unlucky, steps, tried }
    }
}
