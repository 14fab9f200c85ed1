//! The keyboard shortcuts for playback, selection, clocks, undo, redo and the cut (a snapshot
//! line). Also holds the help dialog's list of all keys. A key that a focused field or button needs
//! is not treated as a shortcut. Shortcuts of one character can be switched off (WCAG 2.1.4).
//!
//! Every action can be reached by keyboard, either through a shortcut or with the Tab key.
//!
//! Some features handle their own keys:
//!
//! - `diagram/shortcuts.rs`: +, −, 0 and T
//! - `code/screen.rs`: Ctrl+Enter
//! - `header.rs`: the key that starts presentation mode
//! - `presenter.rs`: the presenter's keys
//! - `trade_offs/show_me/player.rs`: all keys of a run, while a demonstration hides it
//! - `story/question.rs`: the keys that answer a question
//! - `help.rs`: `?`
//! - `static/inline-buttons.js`: Enter and Space on a button within a sentence
//! - `static/search-button.js`: Ctrl+K

use crate::browser::{
    focus, is_dialog_open, is_present, read_preference, window, write_preference,
};
use gloo_timers::callback::Timeout;
use session::{Action, Inspect, Move, Play, Select, SelectionKind, Show};
use std::cell::Cell;
use wasm_bindgen::closure::Closure;
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{Element, Event, KeyboardEvent};
use yew::prelude::*;

/// One row of the help dialog: related keys, and what they do.
type Line = (&'static [&'static str], &'static str);

/// The shortcuts that the help dialog lists, grouped under headings.
pub const SHORTCUTS: [(&str, &[Line]); 3] = [
    (
        "Time",
        &[
            (&["space"], "play, pause"),
            (&["←", "→"], "one step back, on"),
            (&["shift ←", "shift →"], "one part of the story back, on"),
            (&["1", "2", "3"], "answer the question of the story"),
            (&["home", "end"], "to the start, to the end"),
        ],
    ),
    (
        "Diagram",
        &[
            (&["+", "−"], "zoom in, out"),
            (&["0"], "the whole run"),
            (&["T"], "by time, or one step per event"),
            (&["L"], "write the logical clocks, when there are any"),
            (&["X"], "put a cut at this event, take it away"),
            (&["F"], "present: large, for a projector"),
            (&["D"], "while presenting: scene, both, diagram"),
            (&["S"], "while presenting: show, hide the settings"),
            (&["←", "→", "page ↑", "page ↓"], "while presenting: one part back, on"),
            (&["shift ←", "shift →"], "while presenting: one step back, on"),
            (&["B", "."], "while presenting: a blank screen"),
        ],
    ),
    (
        "Select",
        &[
            (&["N"], "the next node"),
            (&["M"], "the next message on its way"),
            (&["E"], "this event: its past and future"),
            (&["C"], "compare it with this event"),
            (&["↑", "↓"], "turn the dial of a clock that has the focus"),
            (&["esc"], "select nothing, close what is open"),
            (&["ctrl Z"], "undo the last change"),
            (&["ctrl shift Z"], "redo it"),
            (&["ctrl K"], "search the whole lab"),
            (&["?"], "this map"),
        ],
    ),
];

/// The name of the preference for shortcuts of one character.
const STORAGE_KEY: &str = "patternscope-shortcuts";

thread_local! {
    static HAS_CHARACTER_KEYS: Cell<bool> = Cell::new(read_preference(STORAGE_KEY) != "off");
}

/// Whether letters, digits and symbols act as shortcuts.
pub fn has_character_keys() -> bool {
    HAS_CHARACTER_KEYS.get()
}

/// Switches the shortcuts of one character on or off, and saves the choice.
pub fn toggle_character_keys() {
    let is_on = !has_character_keys();
    HAS_CHARACTER_KEYS.set(is_on);
    write_preference(STORAGE_KEY, if is_on { "on" } else { "off" });
}

/// The phase of a DOM event in which a listener runs.
#[derive(Copy, Clone, PartialEq, Eq)]
enum Phase {
    Capture,
    Bubble,
}

/// A `keydown` listener on the window, which rests while a dialog is open. Dropping it removes the
/// listener.
pub struct Listener {
    closure: Closure<dyn FnMut(KeyboardEvent)>,
    /// Whether it listens in the capture phase.
    capture: bool,
}

impl Listener {
    pub fn new(handler: impl FnMut(KeyboardEvent) + 'static) -> Listener {
        Listener::in_phase(handler, Phase::Bubble)
    }

    fn in_phase(mut handler: impl FnMut(KeyboardEvent) + 'static, phase: Phase) -> Listener {
        let capture = phase == Phase::Capture;
        // The event's target does not tell: a screen reader moves the focus to the body while it
        // reads a dialog's text.
        let closure = Closure::new(move |event: KeyboardEvent| {
            if !is_dialog_open() {
                handler(event);
            }
        });
        let function = closure.as_ref().unchecked_ref();
        let _ = window().add_event_listener_with_callback_and_bool("keydown", function, capture);
        Listener { closure, capture }
    }
}

impl Drop for Listener {
    fn drop(&mut self) {
        let (function, capture) = (self.closure.as_ref().unchecked_ref(), self.capture);
        let _ = window().remove_event_listener_with_callback_and_bool("keydown", function, capture);
    }
}

/// An attribute of the root element. It is present if the focus was last moved by a pointer. Space
/// then plays the run instead of pressing the focused button: a user who clicks "Crash" and presses
/// Space does not want to crash the node again.
const POINTER_FOCUS: &str = "data-by-hand";

fn root() -> Option<Element> {
    window().document()?.document_element()
}

/// Tracks whether the focus was last moved by a pointer or by Tab, for the lifetime of the page.
pub fn watch_focus() {
    let on_pointer = Closure::<dyn FnMut(Event)>::new(move |_| {
        let _ = root().map(|root| root.set_attribute(POINTER_FOCUS, ""));
    });
    let on_key = Closure::<dyn FnMut(KeyboardEvent)>::new(move |event: KeyboardEvent| {
        if event.key() == "Tab" {
            let _ = root().map(|root| root.remove_attribute(POINTER_FOCUS));
        }
    });
    let add_listener = |name, closure: &JsValue| {
        let _ = window().add_event_listener_with_callback(name, closure.unchecked_ref());
    };
    add_listener("pointerdown", on_pointer.as_ref());
    add_listener("keydown", on_key.as_ref());
    on_pointer.forget();
    on_key.forget();
}

/// Translates shortcuts into actions until the listener is dropped.
pub fn listen(send: Callback<Action>, go_history: Callback<i32>) -> Listener {
    Listener::new(move |event| {
        if let Some(by) = history_step(&event) {
            event.prevent_default();
            go_history.emit(by);
        } else if is_present("main.home, main.practice, article.guide, .lab.closed") {
            // No run is shown, so let the keys scroll the page.
        } else if let Some(action) =
            unclaimed_key(&event).and_then(|key| action_for(&key, event.shift_key()))
        {
            event.prevent_default();
            let selects = matches!(action, Action::Inspect(Inspect::Next(_)));
            if selects {
                crate::focus::expect_menu();
            }
            send.emit(action);
            if selects {
                // The key selected a node or a message. Once its menu is rendered, move the focus
                // there.
                Timeout::new(0, focus_selected).forget();
            }
        }
    })
}

/// Offers each shortcut's action to `handler` before `listen` sees it. If `handler` returns `true`,
/// the action is not sent to the session.
pub fn intercept(handler: Callback<Action, bool>) -> Listener {
    capture(move |event| {
        let action = unclaimed_key(&event).and_then(|key| action_for(&key, event.shift_key()));
        if action.is_some_and(|action| handler.emit(action)) {
            event.prevent_default();
        }
    })
}

/// Calls `handler` with each key press, before any element or other listener sees it.
pub fn capture(handler: impl FnMut(KeyboardEvent) + 'static) -> Listener {
    Listener::in_phase(handler, Phase::Capture)
}

fn focus_selected() {
    // The focus now comes from the keyboard, so Space should press the button that Tab reaches.
    let _ = root().map(|root| root.remove_attribute(POINTER_FOCUS));
    focus(".picked");
}

/// Calls `handler` with each key press, unless the key belongs to the browser, a form field or a
/// menu. `handler` returns whether it handled the key.
#[hook]
pub fn use_keys(handler: Callback<String, bool>) {
    use_effect_with(handler, |handler| {
        let handler = handler.clone();
        let listener = Listener::new(move |event| {
            if unclaimed_key(&event).is_some_and(|key| handler.emit(key)) {
                event.prevent_default();
            }
        });
        move || drop(listener)
    });
}

/// Returns −1 for the undo shortcut and 1 for redo. Text fields keep their own undo.
fn history_step(event: &KeyboardEvent) -> Option<i32> {
    let command = (event.ctrl_key() || event.meta_key()) && !event.alt_key();
    let taken = event.default_prevented()
        || is_inside(event, "input:not([type=range], [type=checkbox]), textarea");
    match event.key().as_str() {
        _ if !command || taken => None,
        "z" | "Z" => Some(if event.shift_key() { 1 } else { -1 }),
        _ => None,
    }
}

/// Returns the key, unless it is switched off or belongs to the browser, a form field or a menu.
pub fn unclaimed_key(event: &KeyboardEvent) -> Option<String> {
    if event.default_prevented() || event.ctrl_key() || event.meta_key() || event.alt_key() {
        return None;
    }
    let key = event.key();
    let is_character = key != " " && key.chars().nth(1).is_none();
    if is_character && !has_character_keys() {
        return None;
    }
    let is_pointer_focus = || is_inside(event, &format!("[{POINTER_FOCUS}]"));
    let is_on_button = is_inside(event, "button, a, summary, [role=button]") && !is_pointer_focus();
    // A presenter who has clicked a control goes on with the clicker.
    const CLICKED: &str = ":is(.lecture, .presenting) :is(select, input:not(.text))";
    if is_pointer_focus() && is_inside(event, CLICKED) {
        return Some(key);
    }
    let activates_control = key == " " && (is_on_button || is_inside(event, "[type=checkbox]"));
    const TAKEN: &str = "input:not([type=checkbox]), select, textarea, [role=dialog], [role=menu]";
    let taken = is_inside(event, TAKEN);
    (!activates_control && !taken).then_some(key)
}

/// Whether the event's target or one of its ancestors matches the selector.
pub fn is_inside(event: &KeyboardEvent, css: &str) -> bool {
    let target = event.target();
    let element = target.and_then(|target| target.dyn_into::<web_sys::Element>().ok());
    element.is_some_and(|element| element.closest(css).ok().flatten().is_some())
}

fn action_for(key: &str, shift: bool) -> Option<Action> {
    match (key, shift) {
        (" ", _) => Some(Action::Play(Play::Toggle)),
        ("ArrowRight", false) => Some(Action::Play(Play::Step)),
        ("ArrowLeft", false) => Some(Action::Play(Play::StepBack)),
        ("ArrowRight", true) => Some(Action::Move(Move::Part(1))),
        ("ArrowLeft", true) => Some(Action::Move(Move::Part(-1))),
        ("Home", _) => Some(Action::Move(Move::Home)),
        ("End", _) => Some(Action::Move(Move::End)),
        ("n" | "N", _) => Some(Action::Inspect(Inspect::Next(SelectionKind::Node))),
        ("m" | "M", _) => Some(Action::Inspect(Inspect::Next(SelectionKind::Message))),
        ("e" | "E", _) => Some(Action::Inspect(Inspect::CurrentEvent)),
        ("c" | "C", _) => Some(Action::Inspect(Inspect::CompareWithCurrentEvent)),
        ("l" | "L", _) => Some(Action::Select(Select::ToggleClocks)),
        ("x" | "X", _) => Some(Action::Inspect(Inspect::ToggleCut)),
        ("Escape", _) => Some(Action::Show(Show::Escape)),
        _ => None,
    }
}
