//! The page's side: which worker gets an order, and what the page does where it has none.

use super::{Told, hands, hire};
use crate::arrival::when_there;
use gloo_timers::callback::Timeout;
use js_sys::Function;
use patternscope::lesson::Catalog;
use patternscope::session::jobs::{Desk, News, Order};
use std::cell::RefCell;
use wasm_bindgen::prelude::*;

/// How long the page may be busy before it looks up, in milliseconds.
const PAGE_MS: f64 = 10.0;

/// Has `order` worked out under this number.
pub fn begin(number: u32, order: Order, told: Told) {
    OFFICE.with_borrow_mut(|office| {
        let worker = office.least_busy();
        office.asked.push(Asked { number, order, told, worker });
        office.give(number);
    });
}

/// Gives up the order of this number.
pub fn give_up(number: u32) {
    OFFICE.with_borrow_mut(|office| office.give_up(number));
}

struct Asked {
    number: u32,
    /// What is still to be done of it.
    order: Order,
    told: Told,
    /// By its place; nobody but the page, where there is no worker.
    worker: Option<usize>,
}

struct Office {
    asked: Vec<Asked>,
    /// What takes texts for each worker.
    workers: Vec<Function>,
    /// Whether the browser has refused one, or one has failed.
    alone: bool,
    /// What the page works out itself.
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
    /// The worker with the least to do, a new one if all have something; none, where there is none.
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

    /// Sends the order of this number to who is to work it out.
    fn give(&mut self, number: u32) {
        let Some(asked) = self.asked.iter().find(|asked| asked.number == number) else { return };
        match asked.worker {
            Some(at) => self.send(at, asked.order.pattern(), &(number, Some(&asked.order))),
            None => {
                // Not at once: what is there already is told while the office is still busy.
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

    /// Keeps what is still to be done, and says who wants to know.
    fn note(&mut self, (number, news, is_over): &(u32, News, bool)) -> Option<Told> {
        let at = self.asked.iter().position(|asked| asked.number == *number)?;
        if *is_over {
            return Some(self.asked.remove(at).told);
        }
        self.asked[at].order.go_on_after(news);
        Some(self.asked[at].told.clone())
    }

    /// The page goes on itself as soon as it has looked up.
    fn go_on(&mut self) {
        self.timer = (!self.desk.is_empty()).then(|| Timeout::new(0, slice));
    }
}

fn pass_on(told: (u32, News, bool)) {
    if let Some(callback) = OFFICE.with_borrow_mut(|office| office.note(&told)) {
        callback.emit((told.1, told.2));
    }
}

/// A worker has said something. What it says after another has failed is worked out again.
fn heard(text: &str) {
    let alone = OFFICE.with_borrow(|office| office.alone);
    if let (false, Ok(told)) = (alone, serde_json::from_str(text)) {
        pass_on(told);
    }
}

/// A worker does not work: from now on the page does it all itself.
fn lost() {
    OFFICE.with_borrow_mut(|office| {
        office.alone = true;
        let theirs = office.asked.iter_mut();
        let theirs = theirs.filter_map(|asked| asked.worker.take().map(|_| asked.number));
        let numbers: Vec<u32> = theirs.collect();
        numbers.into_iter().for_each(|number| office.give(number));
    });
}

/// The page begins to work out an order itself, now that it can, or cannot.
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

/// The page works itself for as long as nobody sees it.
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
