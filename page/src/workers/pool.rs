//! The pool of web workers, which gives each job to the least busy worker. If the browser refuses
//! to start workers, or if one fails, the jobs run on the main thread in short time slices.

use super::{OnProgress, Screen, hire};
use crate::browser::window;
use crate::chunks::Wait;
use crate::schedule::slices::time_slice;
use course::catalog::Catalog;
use gloo_timers::callback::Timeout;
use js_sys::Function;
use session::jobs::{Report, Request, Scheduler};
use std::cell::RefCell;
use wasm_bindgen::prelude::*;

/// Main-thread time slice, in ms.
const SLICE_MS: f64 = 10.0;

/// Returns the maximum number of workers on this machine.
pub fn max_workers(screen: Screen) -> usize {
    screen.workers(window().navigator().hardware_concurrency() as usize)
}

/// Starts `request` as job `number`.
pub fn start(number: u32, request: Request, screen: Screen, notify: OnProgress) {
    POOL.with_borrow_mut(|pool| {
        let worker = pool.least_busy(max_workers(screen));
        pool.tasks.push(Task { number, request, notify, worker, wait: None });
        pool.dispatch(number);
    });
}

/// Cancels job `number`.
pub fn cancel(number: u32) {
    POOL.with_borrow_mut(|pool| pool.cancel(number));
}

struct Task {
    number: u32,
    /// The request, reduced to the work that remains, so that the job can be resumed if its worker
    /// fails.
    request: Request,
    notify: OnProgress,
    /// Index of the worker, or `None` for the main thread.
    worker: Option<usize>,
    /// The download of the pattern's code, for a job on the main thread.
    wait: Option<Wait>,
}

struct Pool {
    tasks: Vec<Task>,
    /// The send function of each worker.
    workers: Vec<Function>,
    /// Whether all jobs run on the main thread, because the browser refused to start the first
    /// worker or a worker has failed.
    is_main_thread_only: bool,
    /// The scheduler for jobs on the main thread.
    scheduler: Scheduler,
    catalog: Catalog,
    timer: Option<Timeout>,
}

thread_local! {
    static POOL: RefCell<Pool> = RefCell::new(Pool {
        tasks: Vec::new(),
        workers: Vec::new(),
        is_main_thread_only: false,
        scheduler: Scheduler::default(),
        catalog: patternscope::patterns::catalog(),
        timer: None,
    });
}

impl Pool {
    /// Returns the index of the least busy worker. If all are busy and `limit` allows it, spawns a
    /// new one. Returns `None` if jobs must run on the main thread.
    fn least_busy(&mut self, limit: usize) -> Option<usize> {
        let job_count =
            |at: usize| self.tasks.iter().filter(|task| task.worker == Some(at)).count();
        let best = (0..self.workers.len().min(limit)).min_by_key(|at| job_count(*at));
        if self.is_main_thread_only
            || best.is_some_and(|at| job_count(at) == 0)
            || self.workers.len() >= limit
        {
            return best.filter(|_| !self.is_main_thread_only);
        }
        let at = self.workers.len();
        let handler = Closure::<dyn FnMut(String)>::new(|text: String| on_reply(&text));
        match hire(&handler.into_js_value(), &Closure::once_into_js(on_worker_failure)) {
            Ok(worker) => self.workers.push(worker),
            // Keep using the existing workers, if there are any: they still hold jobs.
            Err(_) => {
                self.is_main_thread_only = best.is_none();
                return best;
            }
        }
        Some(at)
    }

    /// Sends job `number` to its worker, or schedules it on the main thread.
    fn dispatch(&mut self, number: u32) {
        let Some(at) = self.tasks.iter().position(|task| task.number == number) else { return };
        let task = &self.tasks[at];
        let pattern = task.request.pattern();
        if let Some(worker) = task.worker {
            return self.send(worker, pattern, &(number, Some(&task.request)));
        }
        let chunks = vec![format!("{pattern}-checks"), format!("{pattern}-live")];
        // Start from a timeout, to avoid borrowing the pool twice if the code is already loaded.
        let start = move |()| _ = Timeout::new(0, move || start_on_main_thread(number)).forget();
        self.tasks[at].wait = Some(Wait::new(chunks, start.into()));
    }

    /// Sends (job number, request) to a worker. A request of `None` cancels the job.
    fn send(&self, worker: usize, pattern: &str, message: &(u32, Option<&Request>)) {
        let text = serde_json::to_string(message).unwrap_or_default();
        let _ = self.workers[worker].call2(&JsValue::NULL, &pattern.into(), &text.into());
    }

    fn cancel(&mut self, number: u32) {
        let Some(at) = self.tasks.iter().position(|task| task.number == number) else { return };
        match self.tasks.remove(at).worker {
            Some(worker) => self.send(worker, "", &(number, None)),
            None => self.scheduler.stop(number),
        }
    }

    /// Records a job's progress and returns its callback.
    fn record(&mut self, (number, report, is_done): &(u32, Report, bool)) -> Option<OnProgress> {
        let at = self.tasks.iter().position(|task| task.number == *number)?;
        if *is_done {
            return Some(self.tasks.remove(at).notify);
        }
        self.tasks[at].request.resume_after(report);
        Some(self.tasks[at].notify.clone())
    }

    /// Schedules the next main-thread slice, if there is work left.
    fn schedule(&mut self) {
        self.timer = (!self.scheduler.is_empty()).then(|| Timeout::new(0, slice));
    }
}

fn deliver_report(message: (u32, Report, bool)) {
    if let Some(callback) = POOL.with_borrow_mut(|pool| pool.record(&message)) {
        callback.emit((message.1, message.2));
    }
}

/// Handles a worker's reply. Once any worker has failed, all replies are ignored, because the main
/// thread has taken over the remaining work.
fn on_reply(text: &str) {
    let is_main_thread_only = POOL.with_borrow(|pool| pool.is_main_thread_only);
    if let (false, Ok(report)) = (is_main_thread_only, serde_json::from_str(text)) {
        deliver_report(report);
    }
}

/// Handles a worker's failure by moving all jobs to the main thread for good.
fn on_worker_failure() {
    POOL.with_borrow_mut(|pool| {
        pool.is_main_thread_only = true;
        let orphaned = pool.tasks.iter_mut();
        let orphaned = orphaned.filter_map(|task| task.worker.take().map(|_| task.number));
        let numbers: Vec<u32> = orphaned.collect();
        numbers.into_iter().for_each(|number| pool.dispatch(number));
    });
}

fn start_on_main_thread(number: u32) {
    POOL.with_borrow_mut(|pool| {
        if let Some(task) = pool.tasks.iter().find(|task| task.number == number) {
            pool.scheduler.begin(number, task.request.clone(), &pool.catalog);
            pool.schedule();
        }
    });
}

/// Runs one time slice on the main thread.
fn slice() {
    let has_time = time_slice(SLICE_MS);
    while let Some(report) = POOL.with_borrow_mut(|pool| pool.scheduler.run_slice(&has_time)) {
        deliver_report(report);
        if !has_time() {
            break;
        }
    }
    POOL.with_borrow_mut(Pool::schedule);
}
