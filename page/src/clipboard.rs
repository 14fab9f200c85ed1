//! Copies text to the clipboard, and reports whether the browser allowed the copy. Each copy button
//! supplies its own confirmation message.

use crate::browser::{find, window};
use js_sys::{Function, Reflect};
use wasm_bindgen::prelude::*;
use web_sys::{HtmlElement, HtmlTextAreaElement};
use yew::Callback;

#[wasm_bindgen]
extern "C" {
    #[wasm_bindgen(js_namespace = document, js_name = execCommand, catch)]
    fn exec_command(name: &str) -> Result<bool, JsValue>;
}

/// Copies text and reports whether that succeeded.
pub fn copy(text: &str, notify: Callback<bool>) {
    let navigator = window().navigator();
    let guarantee = Reflect::get(&navigator, &JsValue::from_str("clipboard"));
    if !guarantee.is_ok_and(|clipboard| clipboard.is_object()) {
        notify.emit(copy_by_selection(text).unwrap_or(false));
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

/// Copies `text` from a temporary field, because plain HTTP has no Clipboard API.
fn copy_by_selection(text: &str) -> Option<bool> {
    let document = window().document()?;
    let focused = document.active_element();
    let field: HtmlTextAreaElement = document.create_element("textarea").ok()?.unchecked_into();
    field.set_value(text);
    // A phone then shows no keyboard.
    field.set_read_only(true);
    Reflect::set(&field, &"style".into(), &"position: fixed; top: 0; opacity: 0".into()).ok()?;
    // Nothing outside a modal dialog can be selected.
    find("dialog:modal").or_else(|| document.body())?.append_child(&field).ok()?;
    let _ = field.focus();
    field.select();
    let is_copied = exec_command("copy").ok();
    field.remove();
    if let Some(focused) = focused {
        let _ = focused.unchecked_into::<HtmlElement>().focus();
    }
    is_copied
}
