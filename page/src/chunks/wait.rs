//! Waits for chunks. A failed download is asked for again when the user presses **Try again** or
//! the browser is back online.

use super::{are_loaded, is_loaded};
use crate::app::redraw;
use crate::code;
use std::cell::{Cell, RefCell};
use std::rc::{Rc, Weak};
use wasm_bindgen::prelude::*;
use yew::prelude::*;

#[wasm_bindgen(js_namespace = patternscope)]
extern "C" {
    /// Loads a chunk and calls `notify` with whether that succeeded.
    #[wasm_bindgen(js_name = bring)]
    fn load_now(chunk: &str, notify: &JsValue);
    /// Like `load_now`, but leaves the chunk its place in the order of prefetching.
    #[wasm_bindgen(js_name = bringInTurn)]
    fn load_in_turn(chunk: &str, notify: &JsValue);
}

thread_local! {
    static FAILED: RefCell<Vec<Weak<Waiter>>> = const { RefCell::new(Vec::new()) };
}

/// The place of a failure's notice.
#[derive(Copy, Clone, PartialEq, Eq)]
pub enum Place {
    /// The waiting view shows its own notice.
    InView,
    /// One shared notice floats above the page.
    Floating,
}

#[derive(Copy, Clone, PartialEq, Eq)]
pub enum Urgency {
    Now,
    /// Does not compete with the downloads that the reader is waiting for.
    InTurn,
}

#[derive(Copy, Clone, PartialEq, Eq)]
pub enum LoadState {
    Loading,
    Failed,
    Loaded,
}

/// A wait for chunks, which outlasts failed downloads. Dropping it gives up.
#[must_use]
pub struct Wait(Rc<Waiter>);

struct Waiter {
    chunks: Vec<String>,
    place: Place,
    urgency: Urgency,
    state: Cell<LoadState>,
    on_change: Callback<LoadState>,
}

impl Wait {
    /// Loads `chunks` in order, and then calls `on_loaded`. If they are loaded already, it does so
    /// at once. A failure shows the floating notice.
    pub fn new(chunks: Vec<String>, on_loaded: Callback<()>) -> Wait {
        let on_change = Callback::from(move |state| {
            if state == LoadState::Loaded {
                on_loaded.emit(());
            }
        });
        Wait::watched(chunks, Place::Floating, Urgency::Now, on_change)
    }

    /// Like [`Wait::new`], but reports every change of its state.
    pub fn watched(
        chunks: Vec<String>,
        place: Place,
        urgency: Urgency,
        on_change: Callback<LoadState>,
    ) -> Wait {
        let state = Cell::new(LoadState::Loading);
        let waiter = Rc::new(Waiter { chunks, place, urgency, state, on_change });
        waiter.load_next();
        Wait(waiter)
    }

    pub fn state(&self) -> LoadState {
        self.0.state.get()
    }

    /// Keeps waiting for as long as the page is open.
    pub fn forget(self) {
        std::mem::forget(self);
    }
}

impl Drop for Wait {
    fn drop(&mut self) {
        if self.state() == LoadState::Failed {
            redraw();
        }
    }
}

impl Waiter {
    fn load_next(self: &Rc<Waiter>) {
        let Some(chunk) = self.chunks.iter().find(|chunk| !is_loaded(chunk)) else {
            return self.change_to(LoadState::Loaded);
        };
        let weak = Rc::downgrade(self);
        let notify = move |has_arrived: bool| {
            let Some(waiter) = weak.upgrade() else { return };
            if has_arrived { waiter.load_next() } else { waiter.fail() }
        };
        if chunk == code::ENGINE {
            // A challenge opens without its engine too, and says what went wrong.
            return code::load_engine(Box::new(move || notify(true)));
        }
        let notify = Closure::once_into_js(notify);
        match self.urgency {
            Urgency::Now => load_now(chunk, &notify),
            Urgency::InTurn => load_in_turn(chunk, &notify),
        }
    }

    fn fail(self: &Rc<Waiter>) {
        FAILED.with_borrow_mut(|all| all.push(Rc::downgrade(self)));
        self.change_to(LoadState::Failed);
        redraw();
    }

    fn change_to(&self, state: LoadState) {
        self.state.set(state);
        self.on_change.emit(state);
    }
}

/// Asks again for every chunk that did not arrive.
pub fn retry_all() {
    for waiter in FAILED.take().iter().filter_map(Weak::upgrade) {
        waiter.change_to(LoadState::Loading);
        waiter.load_next();
    }
    redraw();
}

/// Whether a wait without a notice of its own has failed.
pub(super) fn has_floating_failure() -> bool {
    let floats = |waiter: Rc<Waiter>| waiter.place == Place::Floating;
    FAILED.with_borrow(|all| all.iter().filter_map(Weak::upgrade).any(floats))
}

/// Waits for `chunks` while the component needs them, and returns their state.
#[hook]
pub fn use_chunks(chunks: Vec<String>, place: Place, urgency: Urgency) -> LoadState {
    let wait = use_mut_ref(|| None::<Wait>);
    let redraw = use_force_update();
    let is_ready = are_loaded(&chunks);
    let own = |wait: &&Wait| wait.0.chunks == chunks;
    let state = wait.borrow().as_ref().filter(own).map_or(LoadState::Loading, Wait::state);
    use_effect_with((chunks, is_ready), move |(chunks, _)| {
        let on_change = Callback::from(move |_| redraw.force_update());
        wait.replace((!is_ready).then(|| Wait::watched(chunks.clone(), place, urgency, on_change)));
    });
    if is_ready { LoadState::Loaded } else { state }
}
