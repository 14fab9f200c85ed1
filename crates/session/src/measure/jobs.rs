//! Background jobs, such as model checks, **Many runs** and the search for an exercise's solution,
//! and the scheduler that runs them in turns, one time slice each.
//!
//! The `Scheduler` normally runs in a web worker. It receives a `Request` for each job and sends
//! back each `Report`, both serialized as text. Without a worker, the page runs the same scheduler
//! between frames.
//!
//! Each call of `Scheduler::run_slice` runs one job for a time slice and returns a report. A job's
//! last report is normally its result. `Request::Measure` instead reports a partial tally for each
//! slice.

use challenges::check::{self, Task, TaskInProgress, TaskResult};
use course::catalog::Catalog;
use course::exercise::proof;
use course::exercise::solver::Solver;
use fault_search::{Search, SearchProgress};
use lesson::kit::trade_offs::{FigureSource, Spread};
use lesson::link::Link;
use lesson::run::{IncrementalRun, Trace};
use lesson::{AnyLesson, AnyRunningCheck, CheckProgress};
use measure::alternatives;
use measure::survey::SeedBatchResults;
use measure::variants::Outcome;
use serde::{Deserialize, Serialize};
use std::collections::VecDeque;

/// Number of states that a model check explores before it asks whether its time slice is over.
const STATES_PER_STEP: u32 = 50;

/// A request for a job.
#[derive(Clone, Debug, PartialEq, Deserialize, Serialize)]
pub enum Request {
    /// Run one of a pattern's model checks. The fields are the pattern's name and the check's
    /// index.
    Check(String, usize),
    /// Switch off a pseudocode line, and find the shortest run that then breaks the guarantee that
    /// the line protects. The string is the line's id.
    Shortest(Link, String),
    /// Check whether an exercise can be solved with this many interventions.
    Fewer(Link, u32),
    /// Search for a solution to an exercise.
    Solve(Link),
    /// Measure the runs for an inclusive range of seeds.
    Measure(Link, (u32, u32)),
    /// Compute a run's outcome for the "Compare settings" panel.
    Compare(Link),
    /// Compute a run's cost, to compare alternative query plans.
    Cost(Link),
    /// Search for a run that breaks a guarantee under the link's settings. The further fields are
    /// the guarantees and the number of runs, as in `Search::new`.
    Break(Link, Vec<String>, u32),
    /// Like `Measure`, but for these figures only.
    Figures(Link, Spread, Vec<FigureSource>, (u32, u32)),
    /// Do a part of the test of a challenge's solution.
    Test(Task),
}

/// A job's progress report or result.
#[derive(Clone, Debug, Deserialize, Serialize)]
pub enum Report {
    /// No result yet. The value is the completed fraction, from 0 to 1.
    Underway(f64),
    /// The progress or result of a check.
    Checked(CheckProgress),
    /// The result of a search for a solution.
    Sought(SolutionSearchOutcome),
    /// The tally of the latest batch of runs.
    Measured(SeedBatchResults),
    /// A run's outcome.
    Compared(Outcome),
    /// A run's cost metrics.
    Costs(Vec<String>),
    /// The request names something that does not exist.
    Unknown,
    /// The progress or result of a search for a failing run.
    Searched(Box<SearchProgress>),
    /// The result of a part of a test.
    Tested(Box<TaskResult>),
}

/// The result of searching for a solution to an exercise.
#[derive(Copy, Clone, Debug, PartialEq, Eq, Deserialize, Serialize)]
pub enum SolutionSearchOutcome {
    /// The exercise is solved without any intervention.
    Already,
    /// The exercise can be solved with this many interventions.
    With(u32),
    /// No solution was found. One may still exist, because the search is not exhaustive.
    Nothing,
}

impl Request {
    /// Returns the name of the request's pattern.
    pub fn pattern(&self) -> &str {
        match self {
            Request::Check(pattern, _) => pattern,
            Request::Test(task) => &task.link().pattern,
            Request::Shortest(link, _)
            | Request::Fewer(link, _)
            | Request::Solve(link)
            | Request::Measure(link, _)
            | Request::Compare(link)
            | Request::Break(link, ..)
            | Request::Figures(link, ..)
            | Request::Cost(link) => &link.pattern,
        }
    }

    /// Reduces the request to the work that remains after `report`, so that the job can be resumed.
    /// This only affects requests to measure, which drop the seeds that have been measured.
    pub fn resume_after(&mut self, report: &Report) {
        if let (Request::Measure(_, seeds) | Request::Figures(.., seeds), Report::Measured(tally)) =
            (self, report)
        {
            seeds.0 = tally.seeds.1 + 1;
        }
    }

    /// Creates the job, or returns `None` if the request names something that does not exist.
    fn into_job(self, catalog: &Catalog) -> Option<Box<dyn Job>> {
        let lesson = catalog.get(self.pattern())?;
        let run_job = |link: Link, to_report: fn(&Link, &Trace) -> Report| -> Box<dyn Job> {
            Box::new(RunJob { run: lesson.derive(&link), link, to_report })
        };
        Some(match self {
            Request::Check(_, at) => Box::new(lesson.check(lesson.tables().checks.get(at)?)),
            Request::Shortest(link, line) => {
                let algorithm = lesson.algorithm(&lesson.params().resolve(&link.params).0);
                let rule =
                    algorithm.lines().find_map(|it| it.rule.filter(|rule| rule.line == line))?;
                Box::new(lesson.check(&rule.check?))
            }
            Request::Fewer(link, count) => {
                let exercise = catalog.exercise(&catalog.normalize(link))?;
                Box::new(proof::start_proof(lesson, &exercise, count)?)
            }
            Request::Solve(link) => {
                let solver = Solver::new(lesson, catalog.exercise(&catalog.normalize(link))?);
                Box::new(SolveJob { lesson, solver, has_started: false })
            }
            Request::Measure(link, seeds) => {
                Box::new(MeasureJob { lesson, link, figures: None, seeds })
            }
            Request::Compare(link) => {
                run_job(link, |link, trace| Report::Compared(Outcome::of(link, trace)))
            }
            Request::Cost(link) => {
                run_job(link, |_, trace| Report::Costs(alternatives::measured(trace)))
            }
            Request::Break(link, guarantees, runs) => {
                Box::new(Search::new(lesson, &link, &guarantees, runs))
            }
            Request::Figures(link, spread, figures, seeds) => {
                Box::new(MeasureJob { lesson, link, figures: Some((spread, figures)), seeds })
            }
            Request::Test(task) => Box::new(check::begin(&task)),
        })
    }
}

/// A resumable computation.
trait Job {
    /// Runs while `has_time` returns true. Returns a progress report and whether the job has
    /// finished.
    fn go(&mut self, has_time: &dyn Fn() -> bool) -> (Report, bool);
}

impl Job for Box<dyn AnyRunningCheck> {
    fn go(&mut self, has_time: &dyn Fn() -> bool) -> (Report, bool) {
        loop {
            let checked = self.as_mut().advance(STATES_PER_STEP);
            let is_done = checked.found.is_some();
            if is_done || !has_time() {
                return (Report::Checked(checked), is_done);
            }
        }
    }
}

impl Job for Search<'static> {
    fn go(&mut self, has_time: &dyn Fn() -> bool) -> (Report, bool) {
        let searched = self.advance(has_time);
        let is_over = searched.is_over;
        (Report::Searched(Box::new(searched)), is_over)
    }
}

impl Job for Box<dyn TaskInProgress> {
    fn go(&mut self, has_time: &dyn Fn() -> bool) -> (Report, bool) {
        match self.advance(has_time) {
            Some(result) => (Report::Tested(Box::new(result)), true),
            None => (Report::Underway(0.0), false),
        }
    }
}

struct SolveJob {
    lesson: &'static dyn AnyLesson,
    solver: Solver,
    has_started: bool,
}

impl Job for SolveJob {
    fn go(&mut self, has_time: &dyn Fn() -> bool) -> (Report, bool) {
        if !std::mem::replace(&mut self.has_started, true)
            && self.solver.is_solved_at_start(self.lesson)
        {
            return (Report::Sought(SolutionSearchOutcome::Already), true);
        }
        while self.solver.advance(self.lesson) {
            if !has_time() {
                return (Report::Underway(self.solver.progress()), false);
            }
        }
        let found = self
            .solver
            .best_solution
            .as_ref()
            .map(|(count, _)| SolutionSearchOutcome::With(*count));
        (Report::Sought(found.unwrap_or(SolutionSearchOutcome::Nothing)), true)
    }
}

struct MeasureJob {
    lesson: &'static dyn AnyLesson,
    link: Link,
    /// The figures to read, or `None` for all metrics and guarantees.
    figures: Option<(Spread, Vec<FigureSource>)>,
    seeds: (u32, u32),
}

impl Job for MeasureJob {
    fn go(&mut self, has_time: &dyn Fn() -> bool) -> (Report, bool) {
        let tally = match &self.figures {
            Some((spread, all)) => SeedBatchResults::of_figures(
                self.lesson,
                (&self.link, *spread),
                all,
                self.seeds,
                has_time,
            ),
            None => SeedBatchResults::of(self.lesson, &self.link, self.seeds, has_time),
        };
        self.seeds.0 = tally.seeds.1 + 1;
        (Report::Measured(tally), self.seeds.0 > self.seeds.1)
    }
}

/// A job that simulates one run and extracts a result from its trace.
struct RunJob {
    run: IncrementalRun,
    link: Link,
    to_report: fn(&Link, &Trace) -> Report,
}

impl Job for RunJob {
    fn go(&mut self, has_time: &dyn Fn() -> bool) -> (Report, bool) {
        match self.run.advance(has_time) {
            Some(trace) => ((self.to_report)(&self.link, &trace), true),
            None => (Report::Underway(self.run.progress()), false),
        }
    }
}

/// A round-robin scheduler for jobs. Starting a job does not cancel the others.
#[derive(Default)]
pub struct Scheduler {
    /// The run queue, with each job's number. The front job runs next. A job is `None` if its
    /// request names something that does not exist.
    jobs: VecDeque<(u32, Option<Box<dyn Job>>)>,
}

impl Scheduler {
    /// Whether no job is running.
    pub fn is_empty(&self) -> bool {
        self.jobs.is_empty()
    }

    /// Starts a job alongside those already running.
    pub fn begin(&mut self, number: u32, request: Request, catalog: &Catalog) {
        self.jobs.push_back((number, request.into_job(catalog)));
    }

    /// Cancels the job with this number.
    pub fn stop(&mut self, number: u32) {
        self.jobs.retain(|(own, _)| *own != number);
    }

    /// Runs one time slice of the next job, while `has_time` returns true. Returns the job's
    /// number, its progress report and whether it has finished. A finished job leaves the queue.
    pub fn run_slice(&mut self, has_time: &dyn Fn() -> bool) -> Option<(u32, Report, bool)> {
        let (number, job) = self.jobs.pop_front()?;
        let Some(mut job) = job else { return Some((number, Report::Unknown, true)) };
        let (report, is_done) = job.go(has_time);
        if !is_done {
            self.jobs.push_back((number, Some(job)));
        }
        Some((number, report, is_done))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::patterns::catalog;
    use lesson::CheckResult;
    use measure::survey::Survey;
    use measure::variants::VariantComparison;

    /// A fake model check. The fields are the number of states explored so far, and the number
    /// after which it reports that the guarantee holds.
    struct Holds(u32, u32);

    impl AnyRunningCheck for Holds {
        fn advance(&mut self, more: u32) -> CheckProgress {
            self.0 = (self.0 + more).min(self.1);
            let found = (self.0 == self.1).then_some(CheckResult::Holds);
            CheckProgress { states: self.0, depth: 1, found }
        }
    }

    fn check(states: u32) -> Option<Box<dyn Job>> {
        let check: Box<dyn AnyRunningCheck> = Box::new(Holds(0, states));
        Some(Box::new(check))
    }

    fn states(scheduler: &mut Scheduler, has_time: bool) -> (u32, u32, bool) {
        match scheduler.run_slice(&|| has_time) {
            Some((number, Report::Checked(checked), is_done)) => (number, checked.states, is_done),
            other => panic!("{other:?}"),
        }
    }

    #[test]
    fn jobs_run_round_robin() {
        let mut scheduler = Scheduler::default();
        scheduler.jobs.push_back((0, check(150)));
        assert_eq!(states(&mut scheduler, false), (0, 50, false));
        scheduler.jobs.push_back((3, check(100)));
        let turns: Vec<_> = (0..4).map(|_| states(&mut scheduler, false)).collect();
        assert_eq!(turns, [(0, 100, false), (3, 50, false), (0, 150, true), (3, 100, true)]);
        assert!(scheduler.is_empty() && scheduler.run_slice(&|| true).is_none());
    }

    #[test]
    fn stopping_one_leaves_the_others_running() {
        let mut scheduler = Scheduler::default();
        scheduler.jobs.extend([(1, check(1_000)), (2, check(1_000))]);
        scheduler.stop(1);
        assert_eq!(states(&mut scheduler, true), (2, 1_000, true), "as long as there is time");
        assert!(scheduler.is_empty());
    }

    /// Runs `request` and returns its reports. The request and each report pass through JSON, as
    /// they do on the way to and from a worker.
    fn round_trip(request: &Request, has_time: bool) -> Vec<Report> {
        let (catalog, mut scheduler) = (catalog(), Scheduler::default());
        let text = serde_json::to_string(request).expect("text");
        scheduler.begin(7, serde_json::from_str(&text).expect("a request"), &catalog);
        let mut all = Vec::new();
        while let Some((7, report, is_done)) = scheduler.run_slice(&|| has_time) {
            let text = serde_json::to_string(&report).expect("text");
            all.push(serde_json::from_str(&text).expect("a report"));
            assert_eq!(is_done, scheduler.is_empty());
        }
        all
    }

    #[test]
    fn a_survey_from_a_worker_equals_a_local_one() {
        let (catalog, link) = (catalog(), Link::parse("quorum?workload=probe&latency=uniform"));
        let lesson = catalog.get("quorum").expect("a pattern");
        let begun = || {
            let mut survey = Survey::new(lesson, &link, Some("r"), 9);
            (0..7).for_each(|_| assert!(survey.advance(lesson)));
            survey
        };
        let (mut local, mut remote) = (begun(), begun());
        while local.advance(lesson) {}
        let batches = remote.batches(12);
        assert!(batches.len() >= 12, "{batches:?}");
        for (row, link, seeds) in batches.into_iter().rev() {
            for report in round_trip(&Request::Measure(link, seeds), false) {
                let Report::Measured(tally) = report else { panic!("{report:?}") };
                remote.merge(row, tally.clone());
                remote.merge(row, tally);
            }
        }
        assert!(local.progress() == 1.0 && local == remote);
    }

    #[test]
    fn a_comparison_from_a_worker_equals_a_local_one() {
        let (catalog, link) = (catalog(), Link::of("quorum"));
        let lesson = catalog.get("quorum").expect("a pattern");
        let mut local = VariantComparison::new(lesson, &link, "w").expect("a choice");
        let mut remote = local.clone();
        assert!(local.all[remote.pending_runs()[0].0].is_current);
        while local.advance(lesson) {}
        for (at, link) in remote.pending_runs() {
            let Some(Report::Compared(outcome)) = round_trip(&Request::Compare(link), false).pop()
            else {
                panic!("a run that is over")
            };
            remote.set_outcome(at, outcome);
        }
        assert_eq!(local, remote);
    }

    #[test]
    fn every_kind_of_request_gets_a_result() {
        let link = Link::parse;
        let last = |request: Request| round_trip(&request, true).pop().expect("a report");
        let checked = |request: Request| match last(request) {
            Report::Checked(CheckProgress { found: Some(CheckResult::Broken(shown)), .. }) => {
                shown.run.is_some()
            }
            Report::Checked(CheckProgress { found: Some(CheckResult::Holds), .. }) => false,
            other => panic!("{other:?}"),
        };
        assert!(checked(Request::Shortest(link("quorum"), "wait-for-w".to_string())));
        let exercise = link("quorum?exercise=stale-read");
        assert!(matches!(
            last(Request::Solve(exercise)),
            Report::Sought(SolutionSearchOutcome::With(1))
        ));
        let solved = link("quorum?n=3&goal=least.writes.0&may=read");
        assert!(matches!(
            last(Request::Solve(solved)),
            Report::Sought(SolutionSearchOutcome::Already)
        ));
        let costs = last(Request::Cost(link("federated-query")));
        assert!(matches!(costs, Report::Costs(costs) if !costs.is_empty()));
        assert!(matches!(last(Request::Check("quorum".to_string(), 999)), Report::Unknown));
        assert!(matches!(last(Request::Cost(Link::default())), Report::Unknown));
    }
}
