//! The worker pool, which assigns jobs to workers and falls back to the main thread.

use super::{Told, hands, hire};
use crate::arrival::when_there;
use gloo_timers::callback::Timeout;
use js_sys::Function;
use patternscope::lesson::Catalog;
use patternscope::session::jobs::{Desk, News, Order};
use std::cell::RefCell;
use wasm_bindgen::prelude::*;

/// Main-thread time slice, in ms.
const PAGE_MS: f64 = 10.0;

/// Starts `order` as job `number`.
pub fn begin(number: u32, order: Order, told: Told) {
    OFFICE.with_borrow_mut(|office| {
        let worker = office.least_busy();
        office.asked.push(Asked { number, order, told, worker });
        office.give(number);
    });
}

/// Cancels job `number`.
pub fn give_up(number: u32) {
    OFFICE.with_borrow_mut(|office| office.give_up(number));
}

struct Asked {
    number: u32,
    /// The remaining work.
    order: Order,
    told: Told,
    /// Index of the worker, or `None` for the main thread.
    worker: Option<usize>,
}

struct Office {
    asked: Vec<Asked>,
    /// The send function of each worker.
    workers: Vec<Function>,
    /// Whether a worker was refused or has failed.
    alone: bool,
    /// The scheduler for jobs on the main thread.
    desk: Desk,
    catalog: Catalog,
    timer: Option<Timeout>,
}

thread_local! {
    static OFFICE: RefCell<Office> = RefCell::new(Office {
        asked: Vec::new(),
        workers: Vec::new(),
        alone: false,
        desk: Desk::default(),
        catalog: patternscope::patterns::catalog(),
        timer: None,
    });
}

impl Office {
    /// Returns the least busy worker, spawning one if all are busy, or `None` without workers.
    fn least_busy(&mut self) -> Option<usize> {
        let busy = |at: usize| self.asked.iter().filter(|asked| asked.worker == Some(at)).count();
        let least = (0..self.workers.len()).min_by_key(|at| busy(*at));
        if self.alone || least.is_some_and(|at| busy(at) == 0) || self.workers.len() >= hands() {
            return least.filter(|_| !self.alone);
        }
        let at = self.workers.len();
        let heard = Closure::<dyn FnMut(String)>::new(|text: String| heard(&text));
        match hire(&heard.into_js_value(), &Closure::once_into_js(lost)) {
            Ok(worker) => self.workers.push(worker),
            Err(_) => {
                self.alone = true;
                return None;
            }
        }
        Some(at)
    }

    /// Sends job `number` to its worker, or schedules it on the main thread.
    fn give(&mut self, number: u32) {
        let Some(asked) = self.asked.iter().find(|asked| asked.number == number) else { return };
        match asked.worker {
            Some(at) => self.send(at, asked.order.pattern(), &(number, Some(&asked.order))),
            None => {
                // Defer, because a loaded chunk would call back while the pool is still borrowed.
                let checks = format!("{}-checks", asked.order.pattern());
                let ask = move || when_there(&checks, move |came| begin_here(number, came));
                Timeout::new(0, ask).forget();
            }
        }
    }

    fn send(&self, worker: usize, pattern: &str, what: &(u32, Option<&Order>)) {
        let text = serde_json::to_string(what).unwrap_or_default();
        let _ = self.workers[worker].call2(&JsValue::NULL, &pattern.into(), &text.into());
    }

    fn give_up(&mut self, number: u32) {
        let Some(at) = self.asked.iter().position(|asked| asked.number == number) else { return };
        match self.asked.remove(at).worker {
            Some(worker) => self.send(worker, "", &(number, None)),
            None => self.desk.stop(number),
        }
    }

    /// Records a job's progress and returns its callback.
    fn note(&mut self, (number, news, is_over): &(u32, News, bool)) -> Option<Told> {
        let at = self.asked.iter().position(|asked| asked.number == *number)?;
        if *is_over {
            return Some(self.asked.remove(at).told);
        }
        self.asked[at].order.go_on_after(news);
        Some(self.asked[at].told.clone())
    }

    /// Schedules the next main-thread slice, if there is work left.
    fn go_on(&mut self) {
        self.timer = (!self.desk.is_empty()).then(|| Timeout::new(0, slice));
    }
}

fn pass_on(told: (u32, News, bool)) {
    if let Some(callback) = OFFICE.with_borrow_mut(|office| office.note(&told)) {
        callback.emit((told.1, told.2));
    }
}

/// Handles a worker's reply. After any worker has failed, replies are ignored and the work is
/// redone.
fn heard(text: &str) {
    let alone = OFFICE.with_borrow(|office| office.alone);
    if let (false, Ok(told)) = (alone, serde_json::from_str(text)) {
        pass_on(told);
    }
}

/// Handles a worker's failure by moving all jobs to the main thread for good.
fn lost() {
    OFFICE.with_borrow_mut(|office| {
        office.alone = true;
        let theirs = office.asked.iter_mut();
        let theirs = theirs.filter_map(|asked| asked.worker.take().map(|_| asked.number));
        let numbers: Vec<u32> = theirs.collect();
        numbers.into_iter().for_each(|number| office.give(number));
    });
}

/// Starts a job on the main thread, or fails it if its chunk did not load.
fn begin_here(number: u32, can: bool) {
    if !can {
        return pass_on((number, News::Unknown, true));
    }
    OFFICE.with_borrow_mut(|office| {
        if let Some(asked) = office.asked.iter().find(|asked| asked.number == number) {
            office.desk.begin(number, asked.order.clone(), &office.catalog);
            office.go_on();
        }
    });
}

/// Runs one time slice on the main thread.
fn slice() {
    let until = js_sys::Date::now() + PAGE_MS;
    let told = OFFICE.with_borrow_mut(|office| {
        let told = office.desk.turn(&|| js_sys::Date::now() < until);
        office.go_on();
        told
    });
    if let Some(told) = told {
        pass_on(told);
    }
}
