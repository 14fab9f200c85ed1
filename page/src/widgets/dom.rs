//! Creates SVG elements and sets their attributes, while converting as few Rust strings to
//! JavaScript strings as possible.
//!
//! Such a conversion takes longer than setting the attribute itself. Tag and attribute names are
//! therefore converted once and cached. Numbers are passed as numbers, not as text.

use crate::browser::window;
use lesson::SortedMap;
use std::cell::RefCell;
use wasm_bindgen::prelude::*;
use web_sys::Element;

#[wasm_bindgen]
extern "C" {
    /// A document or an element, with methods that take JavaScript values instead of Rust strings.
    type Raw;
    #[wasm_bindgen(method, js_name = createElementNS)]
    fn create(document: &Raw, namespace: &JsValue, name: &JsValue) -> Element;
    #[wasm_bindgen(method, js_name = setAttribute)]
    fn set_word(element: &Raw, name: &JsValue, value: &JsValue);
    #[wasm_bindgen(method, js_name = setAttribute)]
    fn set_text(element: &Raw, name: &JsValue, value: &str);
    #[wasm_bindgen(method, js_name = setAttribute)]
    fn set_number(element: &Raw, name: &JsValue, value: f64);
}

thread_local! {
    static WORDS: RefCell<SortedMap<String, JsValue>> = RefCell::default();
    static DOCUMENT: Raw = window().document().expect("a page has a document").unchecked_into();
    static SVG: JsValue = JsValue::from_str("http://www.w3.org/2000/svg");
}

/// Calls `read` with the interned JavaScript string for `word`.
fn interned<T>(word: &str, read: impl FnOnce(&JsValue) -> T) -> T {
    WORDS.with(|words| {
        if let Some(known) = words.borrow().get(word) {
            return read(known);
        }
        let new = JsValue::from_str(word);
        words.borrow_mut().insert(word.to_string(), new.clone());
        read(&new)
    })
}

/// Creates an SVG element.
pub fn create(tag: &'static str) -> Element {
    interned(tag, |tag| DOCUMENT.with(|document| SVG.with(|svg| document.create(svg, tag))))
}

/// Sets an attribute to any text.
pub fn set_text(element: &Element, name: &'static str, value: &str) {
    interned(name, |name| element.unchecked_ref::<Raw>().set_text(name, value));
}

/// Sets an attribute to a value from a small, fixed vocabulary, such as a list of CSS classes. The
/// value is kept for the lifetime of the page.
pub fn set_word(element: &Element, name: &'static str, value: &str) {
    let value = interned(value, JsValue::clone);
    interned(name, |name| element.unchecked_ref::<Raw>().set_word(name, &value));
}

/// Rounds a length like [`patternscope::view::number`].
pub fn rounded(length: f64) -> f64 {
    (length * 10.0).round() as i64 as f64 / 10.0
}

/// Sets an attribute to a length, which is [`rounded`].
pub fn set_length(element: &Element, name: &'static str, value: f64) {
    interned(name, |name| element.unchecked_ref::<Raw>().set_number(name, rounded(value)));
}

/// Sets the text of an element that has no other content. It keeps the text node, because replacing
/// that would make the browser check the `:has()` rules of every ancestor.
pub fn set_content(element: &Element, text: Option<&str>) {
    match element.first_child() {
        Some(node) => node.set_node_value(text),
        None => element.set_text_content(text),
    }
}
