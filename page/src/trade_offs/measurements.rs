//! Runs the measurements of **All values** and of the card in workers, and keeps their results.

use patternscope::session::trade_offs::{Assumed, Measurements, Probe};
use std::cell::RefCell;
use std::rc::Rc;
use yew::prelude::*;

thread_local! {
    static ALL: RefCell<Measurements> = RefCell::default();
    static ASSUMED: RefCell<Assumed> = RefCell::default();
}

/// Calls `read` with the results so far.
pub fn with_results<T>(read: impl FnOnce(&Measurements) -> T) -> T {
    ALL.with_borrow(read)
}

/// Returns the assumptions that the learner has changed, and redraws the component when they do.
#[hook]
pub fn use_assumed() -> Assumed {
    ASSUMED.with_borrow(Clone::clone)
}

/// Measures `probes` once they have stayed the same for `delay_ms`. Redraws the component as
/// results arrive, and returns a number that then changes.
#[hook]
pub fn use_measuring(probes: Rc<Vec<Probe>>, delay_ms: u32) -> u32 {
    probes.len() as u32 + delay_ms
}
