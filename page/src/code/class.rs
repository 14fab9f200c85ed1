//! Tests a class's programs for **Mark hand-ins**, one after the other, each on all workers.

use crate::workers::{self, Job, Screen, max_workers};
use challenges::check::ChallengeTest;
use lesson::link::Link;
use session::code_grading::{Tested, graded_result, test_for_link};
use session::jobs::{Report, Request};
use std::any::Any;
use std::cell::RefCell;
use std::rc::Rc;
use yew::Callback;

/// Receives each link's result in order, or `None` if a worker could not run the test.
pub type OnTested = Callback<Option<(Link, Tested)>>;

struct Class {
    /// The links that wait for their test. The last is next.
    waiting: Vec<Link>,
    current: Option<(Link, ChallengeTest)>,
    /// The unfinished jobs of the current test, each with its number.
    jobs: Vec<(u32, Job)>,
    started: u32,
    notify: OnTested,
}

/// Starts the tests. Dropping the returned handle cancels them.
pub(super) fn start(mut links: Vec<Link>, notify: OnTested) -> Rc<dyn Any> {
    links.reverse();
    let class = Class { waiting: links, current: None, jobs: Vec::new(), started: 0, notify };
    let class = Rc::new(RefCell::new(class));
    advance(&class);
    class
}

/// Gives every worker a job, and reports the tests that have ended.
fn advance(shared: &Rc<RefCell<Class>>) {
    let mut results = Vec::new();
    let mut guard = shared.borrow_mut();
    let class = &mut *guard;
    loop {
        let Some((link, test)) = &mut class.current else {
            let Some(link) = class.waiting.pop() else { break };
            match test_for_link(&link) {
                Ok(test) => class.current = Some((link, test)),
                Err(unreadable) => results.push((link, *unreadable)),
            }
            continue;
        };
        if let Some(verdict) = test.verdict() {
            results.push((link.clone(), graded_result(link, &verdict)));
            (class.current, class.jobs) = (None, Vec::new());
        } else if class.jobs.len() <= max_workers(Screen::Waiting)
            && let Some(task) = test.next_task()
        {
            class.started += 1;
            let notify = receiver(shared, class.started);
            let job = workers::start_behind(Screen::Waiting, Request::Test(task), notify);
            class.jobs.push((class.started, job));
        } else {
            break;
        }
    }
    let notify = class.notify.clone();
    drop(guard);
    results.into_iter().for_each(|result| notify.emit(Some(result)));
}

/// Returns the callback of job `number`. It does not keep the tests alive.
fn receiver(shared: &Rc<RefCell<Class>>, number: u32) -> Callback<(Report, bool)> {
    let weak = Rc::downgrade(shared);
    Callback::from(move |(report, is_done): (Report, bool)| {
        let Some(shared) = weak.upgrade().filter(|_| is_done) else { return };
        let mut class = shared.borrow_mut();
        // The job may belong to a test that has ended.
        let Some(at) = class.jobs.iter().position(|(other, _)| *other == number) else { return };
        class.jobs.remove(at);
        if let (Report::Tested(result), Some((_, test))) = (report, &mut class.current) {
            test.record(*result);
            drop(class);
            advance(&shared);
        } else {
            let notify = class.notify.clone();
            drop(class);
            notify.emit(None);
        }
    })
}
