//! Runs the measurements of **All values** in workers, in rounds of growing size, and keeps their
//! results. A job stops as soon as the picture no longer needs its probe.

use crate::workers::{self, Job, Screen};
use gloo_timers::callback::Timeout;
use session::jobs::Report;
use session::trade_offs::{MeasurementPlan, Measurements};
use std::cell::RefCell;
use std::collections::VecDeque;
use std::rc::Rc;
use yew::prelude::*;

/// Minimum interval between redraws while results arrive, in ms.
const REDRAW_MS: u32 = 200;
/// Number of jobs that a worker holds, in the first round and later. It never waits for the page.
const JOBS_PER_WORKER: [usize; 2] = [24, 4];

/// The runs of one probe in one round.
#[derive(Clone, PartialEq)]
struct Batch {
    probe: MeasurementPlan,
    round: usize,
}

#[derive(Default)]
struct Queue {
    /// The probes of the picture that is shown.
    probes: Rc<Vec<MeasurementPlan>>,
    redraw: Callback<()>,
    /// The round and the index of the probe of each batch that has yet to start.
    waiting: VecDeque<(usize, usize)>,
    running: Vec<(Batch, Job)>,
    plan_timer: Option<Timeout>,
    redraw_timer: Option<Timeout>,
}

thread_local! {
    static ALL: RefCell<Measurements> = RefCell::default();
    static QUEUE: RefCell<Queue> = RefCell::default();
}

impl Queue {
    /// Plans after the present render, in which a picture may be replaced by one that shares
    /// probes.
    fn want(&mut self, probes: Rc<Vec<MeasurementPlan>>, redraw: Callback<()>) {
        (self.probes, self.redraw) = (probes, redraw);
        self.waiting.clear();
        self.plan_timer = Some(Timeout::new(0, plan));
    }

    /// Lists the batches of the probes, and cancels the others.
    fn plan(&mut self) {
        self.running.retain(|(batch, _)| self.probes.contains(&batch.probe));
        ALL.with_borrow_mut(|all| all.evict_if_full(|probe| self.probes.contains(probe)));
        let of_round = |round| (0..self.probes.len()).map(move |index| (round, index));
        self.waiting = (0..Measurements::ROUNDS).flat_map(of_round).collect();
        self.start_jobs();
    }

    fn start_jobs(&mut self) {
        let limits = JOBS_PER_WORKER.map(|jobs| jobs * workers::max_workers(Screen::Animated));
        while let Some((round, index)) = self.waiting.pop_front() {
            if self.running.len() >= limits[round.min(1)] {
                return self.waiting.push_front((round, index));
            }
            let batch = Batch { probe: self.probes[index].clone(), round };
            let seeds = with_results(|all| all.seeds_for_round(&batch.probe, round));
            if let Some(seeds) = seeds.filter(|_| self.running.iter().all(|it| it.0 != batch)) {
                let (request, own) = (batch.probe.survey_request(seeds), batch.clone());
                let notify = move |progress| QUEUE.with_borrow_mut(|it| it.receive(&own, progress));
                self.running.push((batch, workers::start(request, Callback::from(notify))));
            }
        }
    }

    fn receive(&mut self, batch: &Batch, (report, is_done): (Report, bool)) {
        if let Report::Measured(tally) = report {
            ALL.with_borrow_mut(|all| all.merge(&batch.probe, tally));
        }
        if is_done {
            self.running.retain(|(other, _)| other != batch);
            self.start_jobs();
        }
        let ends_first = batch.round == 0 && self.running.iter().all(|(it, _)| it.round > 0);
        if ends_first || self.running.is_empty() {
            self.redraw_timer = Some(Timeout::new(0, redraw));
        }
        self.redraw_timer.get_or_insert_with(|| Timeout::new(REDRAW_MS, redraw));
    }
}

fn redraw() {
    let redraw = QUEUE.with_borrow_mut(|queue| {
        queue.redraw_timer = None;
        queue.redraw.clone()
    });
    redraw.emit(());
}

/// Starts measuring.
fn plan() {
    QUEUE.with_borrow_mut(Queue::plan);
    redraw();
}

/// Calls `read` with the results so far.
pub fn with_results<T>(read: impl FnOnce(&Measurements) -> T) -> T {
    ALL.with_borrow(read)
}

/// Measures `probes`. Redraws the component as results arrive, and returns a number that then
/// changes.
#[hook]
pub fn use_measuring(probes: Rc<Vec<MeasurementPlan>>) -> u32 {
    let (version, update) = (use_mut_ref(|| 0), use_force_update());
    let counter = version.clone();
    use_effect_with(probes, move |probes| {
        let redraw = Callback::from(move |()| {
            *counter.borrow_mut() += 1;
            update.force_update();
        });
        QUEUE.with_borrow_mut(|queue| queue.want(probes.clone(), redraw));
        || QUEUE.with_borrow_mut(|queue| queue.want(Rc::default(), Callback::noop()))
    });
    *version.borrow()
}
