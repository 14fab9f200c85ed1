//! Copies text to the clipboard, and reports whether the browser allowed the copy. Each copy button
//! supplies its own confirmation message.

use crate::browser::{find, window};
use js_sys::{Promise, Reflect};
use wasm_bindgen::prelude::*;
use wasm_bindgen_futures::{JsFuture, spawn_local};
use web_sys::{HtmlElement, HtmlTextAreaElement};
use yew::Callback;

#[wasm_bindgen]
extern "C" {
    #[wasm_bindgen(js_namespace = document, js_name = execCommand, catch)]
    fn exec_command(name: &str) -> Result<bool, JsValue>;

    #[wasm_bindgen(js_namespace = ["navigator", "clipboard"], js_name = writeText, catch)]
    fn write_text(text: &str) -> Result<Promise, JsValue>;
}

/// Copies text and reports whether that succeeded.
pub fn copy(text: &str, notify: Callback<bool>) {
    let (written, text) = (write_text(text), text.to_string());
    spawn_local(async move {
        let is_written = match written {
            Ok(promise) => JsFuture::from(promise).await.is_ok(),
            Err(_) => false,
        };
        notify.emit(is_written || copy_by_selection(&text) == Some(true));
    });
}

/// Copies `text` from a temporary field. Plain HTTP has no Clipboard API, and Chromium refuses it
/// in a frame from another origin that lacks `allow="clipboard-write"`.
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
