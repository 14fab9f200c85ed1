//! Tracks whether a pointer is down, so that address updates can wait until a drag ends.

use crate::address::window;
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
pub struct Hand(Closure<dyn FnMut(Event)>);

/// Calls `told` with whether a pointer is down, whenever that may have changed.
pub fn listen(told: Callback<bool>) -> Hand {
    let closure = Closure::new(move |event: Event| {
        told.emit(EVENTS.contains(&(event.type_().as_str(), true)));
    });
    for (name, _) in EVENTS {
        let function = closure.as_ref().unchecked_ref();
        let _ = window().add_event_listener_with_callback(name, function);
    }
    Hand(closure)
}

impl Drop for Hand {
    fn drop(&mut self) {
        for (name, _) in EVENTS {
            let function = self.0.as_ref().unchecked_ref();
            let _ = window().remove_event_listener_with_callback(name, function);
        }
    }
}
