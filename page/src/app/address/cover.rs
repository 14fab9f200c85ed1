//! The history entry of **All values**, which covers the scene. It lies over the run's entry, so
//! that Back uncovers the scene and stays in the lesson.

use super::{Entry, STATE, go_below};
use crate::browser::window;
use wasm_bindgen::JsCast;
use wasm_bindgen::closure::Closure;
use yew::prelude::*;

/// Adds the entry, unless the run's own is already covered.
pub fn push() {
    STATE.with_borrow_mut(|state| {
        if state.is_left() || depth(&state.entry) > 0 {
            return;
        }
        state.catch_up();
        let mut entry = Entry::new(state.entry.mode.clone());
        entry.id = format!("{}+{}", state.entry.id, entry.id);
        entry.owner.clone_from(&state.entry.owner);
        if window().history().and_then(|it| it.push_state(&entry.state(), "")).is_ok() {
            state.entry = entry;
        }
    });
}

/// Calls `close` when Back leaves the entry. Leaves the entry when the view closes in another way.
#[hook]
pub fn use_back(close: Callback<()>) {
    let has_entry = use_mut_ref(|| false);
    // The entry of a demonstration that has just closed does not count.
    *has_entry.borrow_mut() |=
        STATE.with_borrow(|state| depth(&state.entry) > usize::from(state.is_returning));
    use_effect_with((), move |()| {
        let listener = Closure::<dyn Fn()>::new(move || {
            if *has_entry.borrow() && Entry::read().is_some_and(|entry| depth(&entry) == 0) {
                close.emit(());
            }
        });
        let _ = window()
            .add_event_listener_with_callback("popstate", listener.as_ref().unchecked_ref());
        move || {
            let _ = window()
                .remove_event_listener_with_callback("popstate", listener.as_ref().unchecked_ref());
            pop();
        }
    });
}

fn pop() {
    if !is_showing() {
        go_below();
    }
}

/// Whether **Show me** is open, whose entry lies over this one.
fn is_showing() -> bool {
    super::shown().is_some_and(|(session, _)| session.settings().demonstration_spec().is_some())
}

/// Returns the number of entries between `entry` and the run's own, including itself.
fn depth(entry: &Entry) -> usize {
    entry.id.matches('+').count()
}
