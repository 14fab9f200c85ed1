//! Keeps the keyboard focus on the page. A browser drops the focus when the focused element is
//! removed or disabled, as an answer is once it has been chosen. The focus then moves to the next
//! thing to press.
//!
//! A button that is pressed repeatedly, such as + or Back, must keep the focus at its limit, or the
//! next press would do the opposite. It gets `aria-disabled` and no listener instead of `disabled`.

use crate::browser::{find, is_present, window};
use js_sys::JSON;
use std::cell::{Cell, RefCell};
use wasm_bindgen::prelude::*;
use web_sys::{Element, Event};
use yew::prelude::*;

/// Selectors of the next thing to press, best first.
const NEXT: [&str; 8] = [
    ".next-exercise",
    ".next-challenge",
    ".test-it",
    ".predict .option",
    "button.next",
    ".closing :is([rel=next], .again)",
    ".live-action",
    ".button.play",
];

#[wasm_bindgen]
extern "C" {
    type MutationObserver;
    #[wasm_bindgen(constructor)]
    fn new(callback: &JsValue) -> MutationObserver;
    #[wasm_bindgen(method)]
    fn observe(observer: &MutationObserver, target: &Element, options: &JsValue);

    /// An HTML or SVG element.
    type Focusable;
    #[wasm_bindgen(method)]
    fn focus(element: &Focusable, options: &JsValue);
}

/// The element that last received the focus.
struct Focused {
    element: Element,
    /// Whether it was on the stage or in the stage's menu. A removed element no longer tells.
    is_on_stage: bool,
}

thread_local! {
    static FOCUSED: RefCell<Option<Focused>> = const { RefCell::new(None) };
    static IS_MENU_EXPECTED: Cell<bool> = const { Cell::new(false) };
    static IS_HEADING_EXPECTED: Cell<bool> = const { Cell::new(false) };
}

/// Restores a dropped focus, for the lifetime of the page.
pub fn watch() {
    let Some(body) = window().document().and_then(|document| document.body()) else { return };
    let on_focus = Closure::<dyn FnMut(Event)>::new(|event: Event| {
        // The search returns the focus to its button, although a result has opened a page.
        if !is_present(".search-button:focus") {
            IS_HEADING_EXPECTED.set(false);
        }
        let element = event.target().and_then(|target| target.dyn_into::<Element>().ok());
        FOCUSED.set(element.map(|element| {
            let is_on_stage = element.closest(".stage, .picked").is_ok_and(|it| it.is_some());
            Focused { element, is_on_stage }
        }));
    });
    let _ = body.add_event_listener_with_callback("focusin", on_focus.as_ref().unchecked_ref());
    on_focus.forget();
    let options =
        json(r#"{"childList":true,"subtree":true,"attributeFilter":["disabled","tabindex"]}"#);
    let on_change = Closure::<dyn FnMut()>::new(restore).into_js_value();
    MutationObserver::new(&on_change).observe(&body, &options);
}

/// Moves the focus to the next thing to press when `is_done` becomes true, unless the user is
/// working in a field or a dialog.
#[hook]
pub fn use_advance(is_done: bool) {
    let was_done = use_mut_ref(|| is_done);
    use_effect_with(is_done, move |&is_done| {
        let is_busy = active().is_some_and(|element| {
            let field = element.closest("input, select, textarea, dialog, .code-editor");
            field.is_ok_and(|it| it.is_some())
        });
        if !was_done.replace(is_done) && is_done && !is_busy {
            advance();
        }
    });
}

/// Moves the focus to the exercise's heading whenever there is a new `task`, so that a screen
/// reader begins there.
#[hook]
pub fn use_task_focus(task: Option<(String, String)>) {
    use_effect_with(task, |task| _ = task.is_some() && focus_first(".exercise > h2"));
}

/// Moves the focus to the heading of a page that has just opened, once it has loaded. That lapses
/// if the page or the user puts the focus somewhere first.
pub fn expect_heading() {
    IS_HEADING_EXPECTED.set(!is_present("main :focus"));
    focus_expected_heading();
}

/// Returns whether the focus has moved.
fn focus_expected_heading() -> bool {
    if !IS_HEADING_EXPECTED.get() {
        return false;
    }
    let has_moved = focus_heading("main :is(h1, h2)");
    IS_HEADING_EXPECTED.set(!has_moved && !is_present("main :is(h1, h2)"));
    has_moved
}

fn focus_heading(selector: &str) -> bool {
    let Some(heading) = find(selector) else { return false };
    heading.set_tab_index(-1);
    focus(&heading)
}

/// Focuses the next thing to press if nothing visible has the focus. A screen reader would
/// otherwise be silent.
pub fn ensure() {
    if !is_present("body :focus:not(dialog *)") {
        advance();
    }
}

/// Asks for the focus to move to the next menu of a selection, which may still be loading.
pub fn expect_menu() {
    IS_MENU_EXPECTED.set(true);
}

/// Returns whether a menu that opens now takes the focus. It does if a key or a pointer selected
/// its subject, but not if a link or a form did.
pub fn should_focus_menu() -> bool {
    let is_in = |css| active().is_some_and(|it| it.closest(css).is_ok_and(|it| it.is_some()));
    IS_MENU_EXPECTED.take()
        || is_in(".stage, .diagram, .solving-bar")
        || is_in("[data-by-hand]")
            && !is_in("input, select, textarea, .tab-settings, .tab-state, .code-editor")
}

fn restore() {
    if focus_expected_heading() {
        return;
    }
    let Some(last) = FOCUSED.take() else { return };
    let has_focus = active().as_ref() == Some(&last.element);
    // An item of a scene loses its `tabindex` when it no longer acts.
    let is_inert = last.element.matches("[disabled], g:not([tabindex])").unwrap_or_default();
    if last.element.is_connected() && !is_inert {
        return FOCUSED.set(has_focus.then_some(last));
    }
    let neighbor = || {
        let group = last.element.parent_element().filter(|group| group.is_connected())?;
        group.query_selector(":scope > button:enabled").ok()?
    };
    // An exercise that is still loading will take the focus with its task.
    let awaits_task = || is_present(".column[data-task]:not(:has(.exercise))");
    let is_restored = neighbor().is_some_and(|button| focus(&button))
        // The home page is drawn anew when its pictures arrive.
        || last.element.tag_name() == "H1" && focus_heading("main.home h1")
        || last.is_on_stage && focus_first(".stage")
        || !awaits_task() && advance();
    if !is_restored {
        // The next view may still be loading, so try again after the next change.
        FOCUSED.set(Some(last));
    }
}

/// Focuses the next thing to press, and returns whether there is one.
fn advance() -> bool {
    NEXT.into_iter().any(focus_first)
}

/// Focuses the first visible element that matches `selector`, and returns whether there is one.
fn focus_first(selector: &str) -> bool {
    let all = window().document().and_then(|document| document.query_selector_all(selector).ok());
    all.is_some_and(|all| {
        (0..all.length()).filter_map(|at| all.item(at)).any(|node| focus(node.unchecked_ref()))
    })
}

/// Focuses `element` without scrolling. Returns `false` if it is hidden or disabled.
fn focus(element: &Element) -> bool {
    element.unchecked_ref::<Focusable>().focus(&json(r#"{"preventScroll":true}"#));
    active().as_ref() == Some(element)
}

fn active() -> Option<Element> {
    window().document()?.active_element()
}

fn json(text: &str) -> JsValue {
    JSON::parse(text).unwrap_or_default()
}
