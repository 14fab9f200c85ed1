//! Supplies the search index to `static/search-dialog.js` in a build without chunks, which may lack
//! the index file. A split build always has that file, and leaves this code out.

use crate::browser::window;
use crate::chunks::with_all_code;
use js_sys::Reflect;
use patternscope::guide::search::index;
use patternscope::patterns::catalog_with_exercises;
use wasm_bindgen::closure::Closure;

/// Defines `window.searchIndex()`, which returns the index as JSON.
pub fn offer() {
    let build = || with_all_code(|| index(&catalog_with_exercises()));
    let build = Closure::<dyn Fn() -> String>::new(build);
    let _ = Reflect::set(&window(), &"searchIndex".into(), &build.into_js_value());
}
