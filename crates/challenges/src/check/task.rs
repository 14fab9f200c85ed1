//! The parts of a test that can run in a worker, as messages and as resumable work.

use super::costs::{self, Cost};
use super::nemesis::{self, Tried};
use super::runner::Runner;
use super::shorten::Shortener;
use super::verdict::Failed;
use super::{FAILURES_MAX, Version, workloads};
use crate::lesson::Lesson;
use crate::link::Link;
use crate::protocol::Scripted;
use ::lesson::split_point;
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
    Measured(Vec<Cost>, Option<Failed>),
    /// The result of each seed.
    Tried(Vec<(u32, RunSummary)>),
    Shortened(u32, Failed),
}

/// The result of one run with faults.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize, Serialize)]
pub struct RunSummary {
    pub(super) has_failed: bool,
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
pub trait Work {
    /// Plays at least one run, and further ones while `has_time` returns true. Returns the result
    /// once the task is done.
    fn advance(&mut self, has_time: &dyn Fn() -> bool) -> Option<TaskResult>;
}

split_point!("write_checks", pub fn begin(task: &Task) -> Box<dyn Work> = new_work);

fn new_work(task: &Task) -> Box<dyn Work> {
    let protocol = Scripted::new(&Scripted::params().resolve(&task.link().params).0);
    let progress = Progress { task: task.clone(), runs: Vec::new(), shortener: None };
    Box::new(Job { protocol, progress })
}

struct Job {
    protocol: Scripted,
    progress: Progress,
}

struct Progress {
    task: Task,
    runs: Vec<(u32, RunSummary)>,
    shortener: Option<Shortener>,
}

impl Work for Job {
    fn advance(&mut self, has_time: &dyn Fn() -> bool) -> Option<TaskResult> {
        let mut runner = Runner::new(&self.protocol);
        loop {
            let result = self.progress.step(&mut runner);
            if result.is_some() || !has_time() {
                return result;
            }
        }
    }
}

impl Progress {
    fn step(&mut self, runner: &mut Runner<'_>) -> Option<TaskResult> {
        match (&self.task, &mut self.shortener) {
            (Task::Measure(link), None) => {
                let run = runner.scenario(link.clone(), workloads::steady(runner.challenge()));
                if runner.play(&run).is_none() {
                    let (costs, failed) = costs::measure(runner, run.link());
                    return Some(TaskResult::Measured(costs, failed));
                }
                self.shortener = Some(Shortener::new(runner, run));
                None
            }
            (Task::Measure(_), Some(shortener)) => {
                Some(TaskResult::Measured(Vec::new(), Some(shortener.step(runner)?)))
            }
            (Task::Shorten(link, _, seed), None) => {
                let (run, _) = nemesis::play(runner, link, *seed);
                self.shortener = Some(Shortener::new(runner, run));
                None
            }
            (Task::Shorten(.., seed), Some(shortener)) => {
                let failed = Failed { seed: Some(*seed), ..shortener.step(runner)? };
                Some(TaskResult::Shortened(*seed, failed))
            }
            (Task::Try { link, seeds: (first, last), steps, .. }, _) => {
                let seed = first + self.runs.len() as u32;
                let (_, tried) = nemesis::play(runner, link, seed);
                let run =
                    RunSummary { has_failed: runner.has_failed(), steps: runner.steps, tried };
                self.runs.push((seed, run));
                let runs = || self.runs.iter().map(|(_, run)| run);
                let is_done = seed >= *last
                    || runs().filter(|run| run.has_failed).count() == FAILURES_MAX
                    || runs().map(|run| run.steps).sum::<u64>() > *steps;
                is_done.then(|| TaskResult::Tried(std::mem::take(&mut self.runs)))
            }
        }
    }
}
