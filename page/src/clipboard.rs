//! Copies text to the clipboard, and reports whether the browser allowed the copy. Each copy button
//! supplies its own confirmation message.

use crate::browser::window;
use js_sys::{Function, Reflect};
use wasm_bindgen::closure::Closure;
use wasm_bindgen::{JsCast, JsValue};
use yew::Callback;

/// Copies text and reports whether that succeeded. The clipboard only exists in secure contexts.
pub fn copy(text: &str, notify: Callback<bool>) {
    let navigator = window().navigator();
    let property = Reflect::get(&navigator, &JsValue::from_str("clipboard"));
    if !property.is_ok_and(|clipboard| clipboard.is_object()) {
        notify.emit(false);
        return;
    }
    let promise = navigator.clipboard().write_text(text);
    let failed = notify.clone();
    let done = Closure::once_into_js(move |_: JsValue| notify.emit(true));
    let failed = Closure::once_into_js(move |_: JsValue| failed.emit(false));
    let then = Reflect::get(&promise, &JsValue::from_str("then"));
    if let Ok(then) = then {
        let then: Function = then.unchecked_into();
        let _ = then.call2(&promise, &done, &failed);
    }
}
