//! Finds the part of the window that an on-screen keyboard leaves. Most browsers lay the keyboard
//! over the page, so the page has to shrink itself.

use crate::browser::{is_present, window};
use js_sys::Reflect;
use wasm_bindgen::prelude::*;
use web_sys::EventTarget;
use yew::prelude::*;

/// Minimum height of a keyboard, in CSS pixels. A browser's own bars are lower.
const KEYBOARD_PX: f64 = 120.0;
/// Maximum height of a window that the browser has shrunk for a keyboard, in CSS pixels.
const SHRUNK_PX: f64 = 280.0;
/// Selects the editor while it has the focus.
const TYPING: &str = ".code-field:focus-within";
/// Selects a button under the editor while it is pressed.
const PRESSED: &str = ".write-go :active";

/// Returns CSS variables with the top and the height of the visible part, while a keyboard is open.
#[hook]
pub fn use_keyboard() -> Option<String> {
    let visible = use_state_eq(|| None);
    let setter = visible.setter();
    use_effect_with((), move |()| {
        let listener = Closure::<dyn Fn(Event)>::new(move |event: Event| {
            // A press closes the keyboard, and its button must not move before the click.
            if !is_present(PRESSED) || event.type_() != "resize" {
                setter.set(visible_part());
            }
        });
        let (page, viewport) = (Some(EventTarget::from(window())), viewport());
        let events = [
            (viewport.clone(), "resize"),
            (viewport, "scroll"),
            (page.clone(), "click"),
            (page.clone(), "pointercancel"),
            (page, "input"),
        ];
        let events = events.into_iter().filter_map(|(target, name)| Some((target?, name)));
        for (target, name) in events.clone() {
            let _ =
                target.add_event_listener_with_callback(name, listener.as_ref().unchecked_ref());
        }
        move || {
            let function = listener.as_ref().unchecked_ref();
            for (target, name) in events {
                let _ = target.remove_event_listener_with_callback(name, function);
            }
        }
    });
    (*visible).clone()
}

fn viewport() -> Option<EventTarget> {
    Reflect::get(&window(), &"visualViewport".into()).ok()?.dyn_into().ok()
}

fn visible_part() -> Option<String> {
    let viewport = viewport()?;
    let read = |name: &str| Reflect::get(&viewport, &name.into()).ok()?.as_f64();
    let (top, height) = (read("offsetTop")?, read("height")?);
    let whole = f64::from(window().document()?.document_element()?.client_height());
    // Zooming in also shrinks the viewport.
    let is_covered = read("scale")? < 1.05 && whole - height >= KEYBOARD_PX;
    let is_open = is_covered || whole <= SHRUNK_PX && is_present(TYPING);
    is_open.then(|| format!("--visible-top:{}px;--visible:{}px", top as i32, height as i32))
}
