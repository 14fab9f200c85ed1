//! Lets the scene answer first when a setting changes or playback starts. The story, the subtitle,
//! the card, the address and the saved progress follow once that frame is painted.

use crate::browser::{find, is_visible, window};
use gloo_timers::callback::Timeout;
use session::Session;
use std::cell::RefCell;
use std::rc::Rc;
use wasm_bindgen::JsCast;
use wasm_bindgen::closure::Closure;
use yew::prelude::*;

/// The delay from the start of a frame, in ms. The timer cannot fire while the browser paints, and
/// a delay above zero lets the tasks that were queued meanwhile go first.
const DELAY_MS: u32 = 1;

thread_local! {
    static WAITING: RefCell<Vec<Box<dyn FnOnce()>>> = const { RefCell::new(Vec::new()) };
}

/// Runs `work` once the next frame is painted, or at once in a hidden tab, which paints nothing.
pub fn after_paint(work: Box<dyn FnOnce()>) {
    if !is_visible() {
        return work();
    }
    if WAITING.with_borrow(Vec::is_empty) {
        let on_frame = Closure::once_into_js(|| _ = Timeout::new(DELAY_MS, catch_up).forget());
        let _ = window().request_animation_frame(on_frame.unchecked_ref());
    }
    WAITING.with_borrow_mut(|waiting| waiting.push(work));
    mark_waiting();
}

fn catch_up() {
    for work in WAITING.take() {
        work();
    }
    mark_waiting();
}

/// Sets `data-behind` while work waits, for tests and screenshots to wait on.
fn mark_waiting() {
    if let Some(root) = find("html") {
        let is_behind = !WAITING.with_borrow(Vec::is_empty);
        let _ = root.toggle_attribute_with_force("data-behind", is_behind);
    }
}

/// Returns `session`, or the previous one until the scene has answered.
#[hook]
pub fn use_after_scene(session: &Rc<Session>) -> Rc<Session> {
    let shown = use_mut_ref(|| None::<Rc<Session>>);
    let redraw = use_force_update();
    let waits =
        |shown: &Rc<Session>| is_setting_change(shown, session) || starts_moving(shown, session);
    let held = shown.borrow().clone().filter(waits);
    let Some(held) = held else {
        shown.replace(Some(session.clone()));
        return session.clone();
    };
    after_paint(Box::new(move || {
        shown.take();
        redraw.force_update();
    }));
    held
}

/// Whether `now` is the story of `before` with another setting.
fn is_setting_change(before: &Session, now: &Session) -> bool {
    let is_story = |it: &Session| it.live.is_none() && it.link.with.is_none();
    now.settings().has_changed_setting()
        && now.link.params != before.link.params
        && now.link.pattern == before.link.pattern
        && is_story(before)
        && is_story(now)
}

/// Whether `now` sets the resting story of `before` in motion.
fn starts_moving(before: &Session, now: &Session) -> bool {
    let is_same_story = now.live.is_none() && Rc::ptr_eq(&now.trace, &before.trace);
    is_same_story && before.clip().is_none() && now.clip().is_some()
}
