//! Runs one model check on several threads, with the same result as on one thread. Another thread
//! starts only when a core is idle and there are enough states to keep it busy.
//!
//! The search is breadth-first and proceeds in rounds. In each round, the threads compute the
//! successors of the next unexpanded states. The calling thread then merges those successors into
//! the shared search tree, and starts the next round.

mod round;

use super::plan::Plan;
use super::{Check, CheckProgress};
use crate::lesson::{AnyLesson, Lesson};
use round::Round;
use sim::search::Space;
use sim::search::tree::{SearchEndReason, VisitedTree, WorkerRoundResults};
use sim::search::worker::Worker;
use std::num::NonZeroUsize;
use std::sync::RwLock;
use std::sync::atomic::AtomicUsize;
use std::sync::atomic::Ordering::Relaxed;
use std::sync::mpsc::{Receiver, Sender, channel};
use std::thread::{self, Scope};

/// Minimum number of states per thread in a round. With fewer, waking a thread costs more time than
/// it saves.
const STATES_PER_THREAD_MIN: usize = 32;

const NO_PANIC: &str = "no thread of the check has panicked";

/// A type-erased [`Worker`].
pub trait AnyWorker {
    /// Returns a tree of the initial states.
    fn initial_tree(&mut self) -> VisitedTree;
    /// Starts a round and empties `batch`, which holds the states found in this worker's last
    /// round. The worker first records the ids that `tree` gave them.
    fn begin_round(&mut self, tree: &VisitedTree, batch: &mut WorkerRoundResults);
    /// Expands state `id` into `batch`.
    fn expand(&mut self, tree: &VisitedTree, id: u32, batch: &mut WorkerRoundResults);
    /// Returns the result of the check.
    fn conclude(&mut self, tree: &VisitedTree, ending: SearchEndReason) -> CheckProgress;
}

impl<L: Lesson, S: Space<Protocol = L>> AnyWorker for (Plan<L>, Worker<S>) {
    fn initial_tree(&mut self) -> VisitedTree {
        self.1.initial_tree()
    }

    fn begin_round(&mut self, tree: &VisitedTree, batch: &mut WorkerRoundResults) {
        self.1.begin_round(tree, batch);
    }

    fn expand(&mut self, tree: &VisitedTree, id: u32, batch: &mut WorkerRoundResults) {
        self.1.expand(tree, id, batch);
    }

    fn conclude(&mut self, tree: &VisitedTree, ending: SearchEndReason) -> CheckProgress {
        let explored = self.1.conclude(tree, ending);
        let found = Some(self.0.result(&explored));
        CheckProgress { states: explored.states, depth: explored.depth, found }
    }
}

/// Runs `check` to completion on up to `threads` threads, stopping at roughly `states_max` states.
/// The result does not depend on the number of threads.
pub fn run_on_threads(
    lesson: &dyn AnyLesson,
    check: &Check,
    states_max: u32,
    threads: NonZeroUsize,
) -> CheckProgress {
    match threads.get() - 1 {
        0 => run_single_threaded(lesson, check, states_max),
        spare => run_on_idle_cores(lesson, check, states_max, &AtomicUsize::new(spare)),
    }
}

fn run_single_threaded(lesson: &dyn AnyLesson, check: &Check, states_max: u32) -> CheckProgress {
    let mut checking = lesson.check(check);
    checking.set_states_max(states_max);
    checking.advance(u32::MAX)
}

/// Runs `check` to completion on this thread. Whenever there is enough work and a core is idle, it
/// starts a helper thread. `spare` counts the idle cores, and concurrent checks may share it.
pub fn run_on_idle_cores(
    lesson: &dyn AnyLesson,
    check: &Check,
    states_max: u32,
    spare: &AtomicUsize,
) -> CheckProgress {
    let Some(mut worker) = lesson.check(check).into_worker() else {
        return run_single_threaded(lesson, check, states_max);
    };
    let shared = RwLock::new(Round::new(worker.initial_tree(), states_max));
    let claim_core = || spare.try_update(Relaxed, Relaxed, |it| it.checked_sub(1)).is_ok();
    thread::scope(|scope| {
        let (mut helpers, mut batches) = (Vec::new(), vec![WorkerRoundResults::default()]);
        let ending = loop {
            let mut round = shared.write().expect(NO_PANIC);
            let useful_threads = (round.advance() / STATES_PER_THREAD_MIN).max(1);
            while batches.len() < useful_threads && claim_core() {
                let helper = Helper::spawn(scope, lesson, check, &shared, batches.len());
                let Some(helper) = helper else { break };
                helpers.push(helper);
                batches.push(WorkerRoundResults::default());
            }
            // If a helper is not needed in this round, its batch stays untouched until a round that
            // needs it.
            let batches = &mut batches[..useful_threads.min(helpers.len() + 1)];
            round.assign(batches.len());
            drop(round);

            for (helper, batch) in helpers.iter().zip(&mut batches[1..]) {
                helper.requests.send(std::mem::take(batch)).expect(NO_PANIC);
            }
            shared.read().expect(NO_PANIC).work(&mut *worker, 0, &mut batches[0]);
            for (helper, batch) in helpers.iter().zip(&mut batches[1..]) {
                *batch = helper.results.recv().expect(NO_PANIC);
            }
            if let Some(ending) = shared.write().expect(NO_PANIC).merge(batches) {
                break ending;
            }
        };
        // Stop the helpers first, so that they free their memory while this thread builds the
        // result.
        spare.fetch_add(helpers.len(), Relaxed);
        drop(helpers);
        let checked = worker.conclude(shared.read().expect(NO_PANIC).tree(), ending);
        drop(worker);
        checked
    })
}

/// A handle to a helper thread. Sending it a batch starts its work on the current round, and it
/// sends the filled batch back.
struct Helper {
    requests: Sender<WorkerRoundResults>,
    results: Receiver<WorkerRoundResults>,
}

impl Helper {
    /// Starts the thread of worker number `index`. Returns `None` if the system has no more
    /// threads.
    fn spawn<'scope>(
        scope: &'scope Scope<'scope, '_>,
        lesson: &'scope dyn AnyLesson,
        check: &'scope Check,
        shared: &'scope RwLock<Round>,
        index: usize,
    ) -> Option<Helper> {
        let ((requests, inbox), (outbox, results)) = (channel(), channel());
        let help = move || {
            let mut worker = lesson.check(check).into_worker().expect("the same check as before");
            for mut batch in inbox {
                shared.read().expect(NO_PANIC).work(&mut *worker, index, &mut batch);
                if outbox.send(batch).is_err() {
                    return;
                }
            }
        };
        thread::Builder::new().spawn_scoped(scope, help).ok()?;
        Some(Helper { requests, results })
    }
}
