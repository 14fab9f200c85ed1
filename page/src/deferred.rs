//! Spreads the redrawing of the page over several frames while a run plays.
//!
//! An event changes the scene, the diagram, the code and the story. Drawing all of them in one
//! frame would make the animation stutter, and nobody notices that the code follows 30 ms later.

use crate::browser::window;
use patternscope::session::Session;
use std::rc::Rc;
use wasm_bindgen::JsCast;
use wasm_bindgen::closure::Closure;
use yew::prelude::*;

/// The regions that are redrawn after the scene. Each discriminant is the region's delay in frames.
#[derive(Copy, Clone)]
pub enum Region {
    Diagram = 1,
    Code = 2,
    Story = 3,
}

struct State {
    shown: Rc<Session>,
    latest: Rc<Session>,
    is_waiting: bool,
}

/// Returns the session that `region` should show: a few frames old while the run plays, and
/// otherwise the current one.
#[hook]
pub fn use_deferred(session: &Rc<Session>, region: Region) -> Rc<Session> {
    let shared = use_mut_ref(|| State {
        shown: session.clone(),
        latest: session.clone(),
        is_waiting: false,
    });
    let update = use_force_update();
    let mut state = shared.borrow_mut();
    state.latest = session.clone();
    let plays_on = session.playing && state.shown.playing;
    if !plays_on || !Rc::ptr_eq(&session.trace, &state.shown.trace) {
        state.shown = session.clone();
    } else if !Rc::ptr_eq(&state.shown, session) && !state.is_waiting {
        state.is_waiting = true;
        let shared = shared.clone();
        let catch_up = move || {
            let mut state = shared.borrow_mut();
            (state.shown, state.is_waiting) = (state.latest.clone(), false);
            drop(state);
            update.force_update();
        };
        after_frames(region as u32, Box::new(catch_up));
    }
    state.shown.clone()
}

fn after_frames(frames: u32, then: Box<dyn FnOnce()>) {
    let callback =
        Closure::once_into_js(
            move || {
                if frames > 1 { after_frames(frames - 1, then) } else { then() }
            },
        );
    let _ = window().request_animation_frame(callback.unchecked_ref());
}
