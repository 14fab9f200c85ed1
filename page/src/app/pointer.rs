//! Listens for the start and end of a drag anywhere on the page. Releasing a key or committing a
//! field's value also counts as an end.
//!
//! This lets `Address` record a whole slider drag as one entry in the browser's history, and update
//! the address bar as soon as the drag ends.

use crate::browser::window;
use wasm_bindgen::JsCast;
use wasm_bindgen::closure::Closure;
use web_sys::Event;
use yew::Callback;

/// The events to watch, and whether each one means a press.
const EVENTS: [(&str, bool); 5] = [
    ("pointerdown", true),
    ("pointerup", false),
    ("pointercancel", false),
    ("change", false),
    ("keyup", false),
];

/// The event listeners. Dropping this removes them.
pub struct PointerListener(Closure<dyn FnMut(Event)>);

/// Calls `notify` with whether a pointer is down, whenever that may have changed.
pub fn listen(notify: Callback<bool>) -> PointerListener {
    let closure = Closure::new(move |event: Event| {
        notify.emit(EVENTS.contains(&(event.type_().as_str(), true)));
    });
    for (name, _) in EVENTS {
        let function = closure.as_ref().unchecked_ref();
        let _ = window().add_event_listener_with_callback(name, function);
    }
    PointerListener(closure)
}

impl Drop for PointerListener {
    fn drop(&mut self) {
        for (name, _) in EVENTS {
            let function = self.0.as_ref().unchecked_ref();
            let _ = window().remove_event_listener_with_callback(name, function);
        }
    }
}
