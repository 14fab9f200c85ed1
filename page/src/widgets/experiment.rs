//! `use_experiment`, a Yew hook that returns the parts of a link that determine the run. Memos and
//! effects use them as a dependency, to detect that the run has changed.

use lesson::link::Link;
use std::rc::Rc;
use yew::prelude::*;

/// Returns [`Link::run_inputs`], reusing one allocation until the run changes. A link can have a
/// thousand interventions, which are too many to copy at every event.
#[hook]
pub fn use_experiment(link: &Link) -> Rc<Link> {
    let cached = use_mut_ref(Rc::<Link>::default);
    let mut cached = cached.borrow_mut();
    if !cached.same_run(link) {
        *cached = Rc::new(link.run_inputs());
    }
    cached.clone()
}
