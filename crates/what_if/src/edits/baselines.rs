//! Memoizes the runs that a changed chapter is compared with. A session shares them with the
//! sessions that follow it, because a further fault, a repair or an undo keeps the baseline.

use lesson::AnyLesson;
use lesson::link::Link;
use lesson::run::Trace;
use std::cell::RefCell;
use std::rc::Rc;

/// Number of runs that are kept. A change of a setting needs those before and after it.
const KEPT_MAX: usize = 2;

type Baseline = (Link, Rc<Trace>);

/// The baselines, with the most recently used one last.
#[derive(Clone, Default)]
pub struct Baselines(Rc<RefCell<Vec<Baseline>>>);

impl Baselines {
    /// Returns the run of `link`, and simulates it only if it is not kept.
    pub fn get_or_run(&self, lesson: &dyn AnyLesson, link: &Link) -> Rc<Trace> {
        let mut kept = self.0.borrow_mut();
        let trace = match kept.iter().position(|(known, _)| known.same_run_in_any_order(link)) {
            Some(index) => kept.remove(index).1,
            None => Rc::new(lesson.run(link)),
        };
        if kept.len() == KEPT_MAX {
            kept.remove(0);
        }
        kept.push((link.run_inputs(), trace.clone()));
        trace
    }
}
