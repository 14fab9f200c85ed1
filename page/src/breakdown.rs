//! Bindings to `static/breakdown.js`, which shows the error dialog after a panic or a trap.

use wasm_bindgen::prelude::*;

#[wasm_bindgen(js_namespace = breakdown)]
extern "C" {
    fn show(message: &str);
    /// Whether the page at this address broke down earlier in this tab. It should then start no
    /// saved work by itself, because that work may have been the cause.
    #[wasm_bindgen(js_name = hasHappenedHere)]
    pub fn has_happened_here() -> bool;
    /// Forgets the earlier breakdown.
    pub fn forget();
}

/// Makes a panic show the dialog, with its message.
pub fn install_hook() {
    yew::set_custom_panic_hook(Box::new(|panic| show(&panic.to_string())));
}
