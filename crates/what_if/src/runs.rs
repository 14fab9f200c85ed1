//! The runs that a changed chapter needs. Baselines are memoized, because a further fault, a repair
//! or an undo keeps the baseline.
//!
//! The page must not simulate a long run in one piece, but only the code that opens a link knows
//! which runs it needs. So the page makes an [attempt](LongRuns::attempt), which cuts a long run
//! short and names it. It then simulates that run in time slices, and tries again.

use lesson::AnyLesson;
use lesson::link::Link;
use lesson::live::is_live;
use lesson::run::Trace;
use std::cell::RefCell;
use std::rc::Rc;

/// Number of baselines that are kept, and of trials. A change of a setting needs two baselines.
const KEPT_MAX: usize = 2;
/// Number of events that an attempt simulates of a run.
const SHORT_EVENTS: u32 = 600;
/// Number of events of the run that stands in for a longer one, until the attempt has failed.
const STAND_IN_EVENTS: u32 = 100;

/// A link with its run.
type Run = (Link, Rc<Trace>);
/// The address of a lesson, and whether its runs have their adaptive story yet.
type Source = (*const (), bool);
/// Runs, the most recently used of which is last.
type Memo = Vec<(Source, Run)>;

thread_local! {
    static BASELINES: RefCell<Memo> = const { RefCell::new(Vec::new()) };
    static TRIALS: RefCell<Memo> = const { RefCell::new(Vec::new()) };
    /// The runs at hand in the current attempt, and the first one that it has lacked.
    static ATTEMPT: RefCell<Option<(LongRuns, Option<Link>)>> = const { RefCell::new(None) };
}

/// The long runs that have been simulated for an attempt.
#[derive(Clone, Default)]
pub struct LongRuns(Vec<Run>);

impl LongRuns {
    /// Whether `trace` is worth keeping for several attempts. Each of them has to copy it.
    pub fn is_long(trace: &Trace) -> bool {
        trace.last() >= SHORT_EVENTS && trace.live().is_none()
    }

    pub fn add(&mut self, link: &Link, trace: Trace) {
        self.0.push((link.run_inputs(), Rc::new(trace)));
    }

    /// Returns the result of `work`, or else the link of a long run that it needs and these lack.
    /// `work` must have no side effects.
    pub fn attempt<T>(&self, work: impl FnOnce() -> T) -> Result<T, Box<Link>> {
        let outer = ATTEMPT.replace(Some((self.clone(), None)));
        let result = work();
        ATTEMPT
            .replace(outer)
            .and_then(|(_, missing)| missing)
            .map_or(Ok(result), |it| Err(it.into()))
    }
}

/// Returns the run of `link`. In an attempt, it may be cut short.
pub fn run(lesson: &dyn AnyLesson, link: &Link) -> Rc<Trace> {
    ATTEMPT.with_borrow_mut(|attempt| {
        let Some((runs, missing)) = attempt.as_mut().filter(|_| !is_live(link)) else {
            return Rc::new(lesson.run(link));
        };
        if let Some((_, trace)) = runs.0.iter().find(|(known, _)| known.same_run(link)) {
            return trace.clone();
        }
        // The recorder yields twice for each event.
        let mut yields = 0..2 * SHORT_EVENTS;
        Rc::new(lesson.derive(link).advance(|| yields.next().is_some()).unwrap_or_else(|| {
            missing.get_or_insert_with(|| link.run_inputs());
            lesson.run_within(link, STAND_IN_EVENTS)
        }))
    })
}

/// Like [`run`], but simulates `link` only if it is not among the latest baselines.
pub(crate) fn baseline(lesson: &dyn AnyLesson, link: &Link) -> Rc<Trace> {
    BASELINES.with_borrow_mut(|kept| memoized(kept, lesson, link, Link::same_run_in_any_order))
}

/// Like [`run`], for a candidate of an edited link. It is kept in case it is [opened](to_open).
pub(crate) fn trial(lesson: &dyn AnyLesson, link: &Link) -> Rc<Trace> {
    TRIALS.with_borrow_mut(|kept| memoized(kept, lesson, link, Link::same_run))
}

/// Returns the run of `link` for a session, and forgets the trials that led to it.
pub fn to_open(lesson: &dyn AnyLesson, link: &Link) -> Trace {
    let is_it = |(of, (known, _)): &(_, Run)| *of == source(lesson) && known.same_run(link);
    let tried = TRIALS.take().into_iter().find(is_it).map(|(_, (_, trace))| trace);
    Rc::unwrap_or_clone(tried.unwrap_or_else(|| run(lesson, link)))
}

fn source(lesson: &dyn AnyLesson) -> Source {
    (std::ptr::from_ref(lesson).cast(), lesson.has_loaded_adaptive_story())
}

fn memoized(
    kept: &mut Memo,
    lesson: &dyn AnyLesson,
    link: &Link,
    is_same: fn(&Link, &Link) -> bool,
) -> Rc<Trace> {
    let is_it = |(of, (known, _)): &(_, Run)| *of == source(lesson) && is_same(known, link);
    if let Some(index) = kept.iter().position(is_it) {
        kept[index..].rotate_left(1);
        return kept[kept.len() - 1].1.1.clone();
    }
    let trace = run(lesson, link);
    // A failed attempt may have cut it short.
    if ATTEMPT.with_borrow(|it| it.as_ref().is_none_or(|(_, missing)| missing.is_none())) {
        kept.push((source(lesson), (link.run_inputs(), trace.clone())));
        kept.drain(..kept.len().saturating_sub(KEPT_MAX));
    }
    trace
}
