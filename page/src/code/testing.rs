//! Runs **Test it**: hands the test's tasks to the workers, and opens each simpler failing run as
//! it is found.

use crate::app::navigate;
use crate::workers::{self, Job, Screen, max_workers};
use challenges::Challenge;
use challenges::check::{ChallengeTest, Version};
use session::jobs::{Report, Request};
use std::cell::RefCell;
use std::rc::{Rc, Weak};
use yew::prelude::*;

/// A test of one version of the code. Dropping it cancels its jobs.
pub struct Testing {
    pub source: Rc<str>,
    pub test: ChallengeTest,
    challenge: Challenge,
    version: Version,
    /// Whether a worker could not load its code, which ends the test without a verdict.
    pub is_lost: bool,
    /// The unfinished jobs, each with its number.
    jobs: Vec<(u32, Job)>,
    started: u32,
}

impl Testing {
    pub fn is_running(&self) -> bool {
        !self.jobs.is_empty()
    }
}

type Slot = RefCell<Option<Testing>>;

/// The latest test, which renders the component again when it makes progress.
#[derive(Clone)]
pub struct Tester {
    pub latest: Rc<Slot>,
    update: UseForceUpdateHandle,
}

#[hook]
pub fn use_tester() -> Tester {
    Tester { latest: use_mut_ref(|| None), update: use_force_update() }
}

impl Tester {
    pub fn start(&self, challenge: Challenge, source: Rc<str>) {
        let (version, jobs) = (super::VERSION.get(), Vec::new());
        let test = ChallengeTest::new(challenge, &source).with_version(version);
        let testing =
            Testing { source, test, challenge, version, is_lost: false, jobs, started: 0 };
        self.latest.replace(Some(testing));
        self.hand_out();
    }

    /// Cancels the test if it is running.
    pub fn cancel(&self) {
        if self.latest.borrow_mut().take_if(|testing| testing.is_running()).is_some() {
            self.update.force_update();
        }
    }

    /// Starts jobs until every worker has one. One more keeps them busy while a result travels.
    fn hand_out(&self) {
        if let Some(testing) = self.latest.borrow_mut().as_mut() {
            while !testing.is_lost
                && testing.jobs.len() <= max_workers(Screen::Animated)
                && let Some(task) = testing.test.next_task()
            {
                testing.started += 1;
                let notify = self.receiver(testing.started);
                testing.jobs.push((testing.started, workers::start(Request::Test(task), notify)));
            }
        }
        self.update.force_update();
    }

    /// Returns the callback of job `number`. It does not keep the test alive.
    fn receiver(&self, number: u32) -> Callback<(Report, bool)> {
        let (latest, update): (Weak<Slot>, _) = (Rc::downgrade(&self.latest), self.update.clone());
        Callback::from(move |(report, is_done): (Report, bool)| {
            if let Some(latest) = latest.upgrade().filter(|_| is_done) {
                Tester { latest, update: update.clone() }.record(number, report);
            }
        })
    }

    fn record(&self, number: u32, report: Report) {
        let mut latest = self.latest.borrow_mut();
        let Some(testing) = latest.as_mut() else { return };
        let shown = testing.test.failure().map(|failed| failed.link.clone());
        match report {
            Report::Tested(result) => testing.test.record(*result),
            _ => testing.is_lost = true,
        }
        let is_over = testing.is_lost || testing.test.verdict().is_some();
        testing.jobs.retain(|(other, _)| !is_over && *other != number);
        let found = testing.test.failure().map(|failed| failed.link.clone());
        let passed = (is_over && !testing.is_lost && found.is_none()).then(|| {
            (challenges::new_run_link(testing.challenge, &testing.source), testing.version)
        });
        drop(latest);
        passed.into_iter().for_each(super::report_pass);
        if let Some(link) = found.filter(|link| Some(link) != shown.as_ref()) {
            navigate(&link);
        }
        self.hand_out();
    }
}
