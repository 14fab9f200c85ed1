//! Exercises: listing, solving, authoring and grading them.

mod fewer;
pub mod list;
pub mod make;
pub mod mark;
mod more;
mod seek;
pub mod solve;

use js_sys::{ArrayBuffer, Function, Uint8Array};
use wasm_bindgen::closure::Closure;
use wasm_bindgen::{JsCast, JsValue};
use web_sys::HtmlInputElement;

/// Reads the chosen file and clears the input, so that the same file can be chosen again.
fn file(field: &HtmlInputElement, told: impl FnOnce(Vec<u8>) + 'static) {
    let Some(file) = field.files().and_then(|files| files.get(0)) else { return };
    field.set_value("");
    bytes_of(&file, told);
}

/// Reads a file.
pub fn bytes_of(file: &web_sys::File, told: impl FnOnce(Vec<u8>) + 'static) {
    let read = file.array_buffer();
    let done = Closure::once_into_js(move |buffer: JsValue| {
        if let Ok(buffer) = buffer.dyn_into::<ArrayBuffer>() {
            told(Uint8Array::new(&buffer).to_vec());
        }
    });
    let failed = Closure::once_into_js(|_: JsValue| {});
    let then = js_sys::Reflect::get(&read, &JsValue::from_str("then"));
    if let Ok(then) = then {
        let then: Function = then.unchecked_into();
        let _ = then.call2(&read, &done, &failed);
    }
}
