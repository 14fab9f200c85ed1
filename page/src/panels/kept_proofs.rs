//! Runs the proofs, and keeps them while another tab is shown. A search cannot be resumed, so it
//! goes on meanwhile. Opening the proofs of another pattern discards them.

use crate::workers::{self, Job};
use lesson::{CheckProgress, SortedMap};
use session::jobs::{Report, Request};
use std::cell::RefCell;
use yew::Callback;

/// The proofs of one pattern, by the index of their check.
#[derive(Default)]
pub struct Proofs {
    pattern: &'static str,
    redraw: Callback<()>,
    pub running: SortedMap<usize, Job>,
    pub checked: SortedMap<usize, CheckProgress>,
}

thread_local! {
    static PROOFS: RefCell<Proofs> = RefCell::default();
}

/// Calls `read` with the proofs so far.
pub fn with_proofs<T>(read: impl FnOnce(&Proofs) -> T) -> T {
    PROOFS.with_borrow(read)
}

/// Turns to the proofs of `pattern`, and calls `redraw` whenever one makes progress.
pub fn show(pattern: &'static str, redraw: Callback<()>) {
    PROOFS.with_borrow_mut(|proofs| {
        if proofs.pattern != pattern {
            *proofs = Proofs { pattern, ..Proofs::default() };
        }
        proofs.redraw = redraw;
    });
}

/// Starts or stops the check with this index.
pub fn toggle(index: usize) {
    PROOFS.with_borrow_mut(|proofs| {
        proofs.checked.remove(&index);
        if proofs.running.remove(&index).is_none() {
            let request = Request::Check(proofs.pattern.to_string(), index);
            let notify = Callback::from(move |progress| receive(index, progress));
            proofs.running.insert(index, workers::start(request, notify));
        }
    });
}

fn receive(index: usize, (report, is_done): (Report, bool)) {
    let redraw = PROOFS.with_borrow_mut(|proofs| {
        if let Report::Checked(checked) = report {
            proofs.checked.insert(index, checked);
        }
        if is_done {
            proofs.running.remove(&index);
        }
        proofs.redraw.clone()
    });
    redraw.emit(());
}
