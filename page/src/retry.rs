//! Reports failed downloads of chunks, and asks for them again when the user presses **Try again**
//! or the browser is back online.
//!
//! A view with room for it shows the [`notice`] in its place. All other failures share one notice,
//! which floats above the page for as long as something still needs a missing chunk.

use crate::app::redraw;
use crate::chunks::{is_loaded, when_loaded};
use std::cell::{Cell, RefCell};
use std::rc::{Rc, Weak};
use yew::prelude::*;

thread_local! {
    static FAILURES: RefCell<Vec<(Place, Weak<Callback<()>>)>> = const { RefCell::new(Vec::new()) };
}

/// The place of a failure's notice.
#[derive(Copy, Clone, PartialEq, Eq)]
pub enum Place {
    InView,
    Floating,
}

/// A failed download that is still needed. Dropping it withdraws the notice.
pub struct Failure {
    _retry: Rc<Callback<()>>,
}

impl Failure {
    /// Reports a failure. **Try again** calls `retry`.
    pub fn new(place: Place, retry: Callback<()>) -> Failure {
        let retry = Rc::new(retry);
        FAILURES.with_borrow_mut(|all| all.push((place, Rc::downgrade(&retry))));
        redraw();
        Failure { _retry: retry }
    }
}

impl Drop for Failure {
    fn drop(&mut self) {
        redraw();
    }
}

/// Asks again for every chunk that did not arrive.
pub fn retry_all() {
    for retry in FAILURES.take().iter().filter_map(|(_, retry)| retry.upgrade()) {
        retry.emit(());
    }
    redraw();
}

/// Says that a download failed, and offers to try again.
pub fn notice(class: &'static str) -> Html {
    html! {
        <p {class} role="alert">
            { "Part of the page did not arrive. Check your connection. " }
            <button class="button small" onclick={|_| retry_all()}>{ "Try again" }</button>
        </p>
    }
}

/// Renders the floating notice, if a failure needs it.
pub fn floating_notice() -> Html {
    let floats =
        |(place, retry): &(Place, Weak<_>)| *place == Place::Floating && retry.strong_count() > 0;
    if FAILURES.with_borrow(|all| all.iter().any(floats)) {
        notice("later coming")
    } else {
        Html::default()
    }
}

/// A wait for chunks, which outlasts failed downloads. Dropping it gives up.
pub struct Wait {
    _waiter: Rc<Waiter>,
}

struct Waiter {
    chunks: Vec<String>,
    on_loaded: Callback<()>,
    failure: Cell<Option<Failure>>,
}

impl Wait {
    /// Loads `chunks`, and then calls `on_loaded`. If they are loaded already, it does so at once.
    pub fn new(chunks: Vec<String>, on_loaded: Callback<()>) -> Wait {
        let waiter = Rc::new(Waiter { chunks, on_loaded, failure: Cell::new(None) });
        load_next(Rc::downgrade(&waiter));
        Wait { _waiter: waiter }
    }
}

fn load_next(weak: Weak<Waiter>) {
    let Some(waiter) = weak.upgrade() else { return };
    let Some(chunk) = waiter.chunks.iter().find(|chunk| !is_loaded(chunk)) else {
        return waiter.on_loaded.emit(());
    };
    when_loaded(chunk, move |has_arrived| {
        if has_arrived {
            load_next(weak);
        } else if let Some(waiter) = weak.upgrade() {
            let retry = Callback::from(move |()| load_next(weak.clone()));
            waiter.failure.set(Some(Failure::new(Place::Floating, retry)));
        }
    });
}
