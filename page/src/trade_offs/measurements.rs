//! Runs the measurements of **All values** and of the card in workers, and keeps their results and
//! the assumptions that the learner has changed.
//!
//! Components say which probes they want, and one queue serves them all, so no run is made twice.
//! A job stops as soon as no component wants its probe.

use crate::workers::{self, Job};
use gloo_timers::callback::Timeout;
use patternscope::session::jobs::Report;
use patternscope::session::trade_offs::{Assumed, Measurements, Probe};
use std::cell::RefCell;
use std::collections::VecDeque;
use std::rc::Rc;
use yew::prelude::*;

/// Minimum interval between redraws while results arrive, in ms.
const REDRAW_MS: u32 = 200;
/// Number of jobs that a worker holds, in the first round and later. It never waits for the page.
const JOBS_PER_WORKER: [usize; 2] = [24, 4];

/// A component that waits for results.
struct Client {
    id: u32,
    probes: Rc<Vec<Probe>>,
    redraw: Callback<()>,
    /// Whether it has results that it has not drawn.
    is_stale: bool,
}

/// The runs of one probe in one round.
#[derive(Clone)]
struct Batch {
    probes: Rc<Vec<Probe>>,
    index: usize,
    round: usize,
}

impl Batch {
    fn probe(&self) -> &Probe {
        &self.probes[self.index]
    }

    fn is(&self, other: &Batch) -> bool {
        self.round == other.round && self.probe() == other.probe()
    }
}

#[derive(Default)]
struct Queue {
    /// Ordered by their number of probes, so that the card does not wait for the whole picture.
    clients: Vec<Client>,
    next_id: u32,
    waiting: VecDeque<Batch>,
    running: Vec<(Batch, Job)>,
    /// Whether the workers' code could not be downloaded.
    has_failed: bool,
    plan_timer: Option<Timeout>,
    redraw_timer: Option<Timeout>,
}

thread_local! {
    static ALL: RefCell<Measurements> = RefCell::default();
    static QUEUE: RefCell<Queue> = RefCell::default();
    /// The assumptions of each pattern. The open pattern is the last.
    static ASSUMED: RefCell<Vec<(String, Assumed)>> = RefCell::default();
    static ASSUMING: RefCell<Vec<Callback<()>>> = RefCell::default();
}

impl Queue {
    /// Lists the batches that the clients want, and cancels the others.
    fn plan(&mut self) {
        let is_wanted = |probe: &Probe| self.clients.iter().any(|it| it.probes.contains(probe));
        self.running.retain(|(batch, _)| is_wanted(batch.probe()));
        ALL.with_borrow_mut(|all| all.make_room(is_wanted));
        (self.waiting, self.has_failed) = (VecDeque::new(), false);
        for rounds in [0..1, 1..Measurements::ROUNDS] {
            for Client { probes, .. } in &self.clients {
                for round in rounds.clone() {
                    let batch = |index| Batch { probes: probes.clone(), index, round };
                    self.waiting.extend((0..probes.len()).map(batch));
                }
            }
        }
        self.start_jobs();
    }

    /// Plans after the present render, in which a client may leave and return with other probes.
    fn plan_soon(&mut self) {
        self.plan_timer = Some(Timeout::new(0, || QUEUE.with_borrow_mut(Queue::plan)));
    }

    fn start_jobs(&mut self) {
        let limits = JOBS_PER_WORKER.map(|jobs| jobs * workers::max_test_workers());
        while let Some(batch) = self.waiting.pop_front() {
            if self.running.len() >= limits[batch.round.min(1)] {
                return self.waiting.push_front(batch);
            }
            let seeds = with_results(|all| all.batch(batch.probe(), batch.round));
            if let Some(seeds) = seeds.filter(|_| !self.running.iter().any(|it| it.0.is(&batch))) {
                let (request, own) = (batch.probe().request(seeds), batch.clone());
                let notify = move |progress| QUEUE.with_borrow_mut(|it| it.receive(&own, progress));
                self.running.push((batch, workers::start(request, Callback::from(notify))));
            }
        }
    }

    fn receive(&mut self, batch: &Batch, (report, is_done): (Report, bool)) {
        if let Report::Measured(tally) = report {
            ALL.with_borrow_mut(|all| all.merge(batch.probe(), tally));
        } else {
            (self.waiting, self.running, self.has_failed) = (VecDeque::new(), Vec::new(), true);
        }
        for client in &mut self.clients {
            client.is_stale =
                client.is_stale || self.has_failed || client.probes.contains(batch.probe());
        }
        if is_done {
            self.running.retain(|(other, _)| !other.is(batch));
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
    let stale: Vec<Callback<()>> = QUEUE.with_borrow_mut(|queue| {
        queue.redraw_timer = None;
        let take = |it: &mut Client| std::mem::take(&mut it.is_stale).then(|| it.redraw.clone());
        queue.clients.iter_mut().filter_map(take).collect()
    });
    stale.iter().for_each(|redraw| redraw.emit(()));
}

/// Calls `read` with the results so far.
pub fn with_results<T>(read: impl FnOnce(&Measurements) -> T) -> T {
    ALL.with_borrow(read)
}

/// Whether measuring has stopped because a download failed.
pub fn has_failed() -> bool {
    QUEUE.with_borrow(|queue| queue.has_failed)
}

/// Resumes measuring after a failed download.
pub fn try_again() {
    QUEUE.with_borrow_mut(|queue| {
        queue.plan();
        queue.clients.iter_mut().for_each(|client| client.is_stale = true);
    });
    redraw();
}

/// Makes `pattern` the one whose assumptions are read and changed.
pub fn open_pattern(pattern: &str) {
    ASSUMED.with_borrow_mut(|all| {
        let known = all.iter().position(|(name, _)| name == pattern);
        let own = known.map_or_else(|| (pattern.to_string(), Vec::new()), |at| all.remove(at));
        all.push(own);
    });
}

/// Changes an assumption, for the picture and the card.
pub fn assume(name: &str, value: String) {
    ASSUMED.with_borrow_mut(|all| {
        if let Some((_, own)) = all.last_mut() {
            own.retain(|(other, _)| other != name);
            own.push((name.to_string(), value));
        }
    });
    ASSUMING.with_borrow(Clone::clone).iter().for_each(|redraw| redraw.emit(()));
}

/// Returns the assumptions that the learner has changed, and redraws the component when they do.
#[hook]
pub fn use_assumed() -> Assumed {
    let update = use_force_update();
    use_effect_with((), move |()| {
        let redraw = Callback::from(move |()| update.force_update());
        ASSUMING.with_borrow_mut(|all| all.push(redraw.clone()));
        move || ASSUMING.with_borrow_mut(|all| all.retain(|other| *other != redraw))
    });
    ASSUMED.with_borrow(|all| all.last().map(|(_, own)| own.clone()).unwrap_or_default())
}

/// Measures `probes` once they have stayed the same for `delay_ms`. Redraws the component as
/// results arrive, and returns a number that then changes.
#[hook]
pub fn use_measuring(probes: Rc<Vec<Probe>>, delay_ms: u32) -> u32 {
    let (version, update) = (use_mut_ref(|| 0), use_force_update());
    let counter = version.clone();
    use_effect_with(probes, move |probes| {
        let id = QUEUE.with_borrow_mut(|queue| {
            queue.next_id += 1;
            queue.next_id
        });
        let redraw = Callback::from(move |()| {
            *counter.borrow_mut() += 1;
            update.force_update();
        });
        // Another client may finish these probes during the delay, so the newcomer is redrawn.
        let client = Client { id, probes: probes.clone(), redraw, is_stale: true };
        let join = move || {
            QUEUE.with_borrow_mut(|queue| {
                let at = queue.clients.partition_point(|it| it.probes.len() < client.probes.len());
                queue.clients.insert(at, client);
                queue.plan();
            });
            self::redraw();
        };
        let timer = (!probes.is_empty()).then(|| Timeout::new(delay_ms, join));
        move || {
            drop(timer);
            QUEUE.with_borrow_mut(|queue| {
                if let Some(at) = queue.clients.iter().position(|client| client.id == id) {
                    queue.clients.remove(at);
                    queue.plan_soon();
                }
            });
        }
    });
    *version.borrow()
}
