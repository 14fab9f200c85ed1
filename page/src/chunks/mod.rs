//! Chunks, the wasm files into which a release build is split. This file says which of them a link
//! or an action needs, and `static/boot.js` fetches them. [`Wait`] is the only way to load one.
//!
//! A development build is one file, but withholds each chunk until it is asked for. A call that
//! comes too early therefore stops both pages, with the same message.
//!
//! The chunk `later` loads with every chunk that a story does not need. It has small views, and the
//! code behind `crates/session/src/reducer/on_demand.rs`. `static/boot.js` prefetches the likeliest
//! chunks one at a time. The service worker then stores all files, the smallest first.

mod notice;
pub mod prefetch;
mod wait;

use crate::browser::hash;
use crate::{code, embedded, free_play};
use course::catalog::Catalog;
use lesson::link::Link;
use lesson::live::is_live;
use lesson::split::set_is_loaded_hook;
use session::{Action, SharedView};
use wasm_bindgen::prelude::*;

pub use notice::{advice, buttons, floating_notice, notice};
pub use wait::{LoadState, Place, Urgency, Wait, retry_all, use_chunks};

/// The name of the chunk that loads with every other, except with a pattern's story. It has the
/// session's code for exercises and free play, and small views.
pub const LATER: &str = "later";

#[wasm_bindgen(js_namespace = patternscope)]
extern "C" {
    /// Whether the page or this worker has loaded the chunk with this name.
    fn has(chunk: &str) -> bool;
    /// Makes a page without chunk files withhold every chunk until it is asked for.
    #[wasm_bindgen(js_name = simulateChunks)]
    fn simulate_chunks(patterns: &str);
}

/// Connects the split points of this thread to its loader.
pub fn connect() {
    set_is_loaded_hook(has);
    if !cfg!(feature = "chunks") && web_sys::window().is_some() {
        let catalog = patternscope::patterns::catalog();
        let names: Vec<&str> = catalog.listed().iter().map(|it| it.about.name).collect();
        simulate_chunks(&names.join(" "));
    }
}

/// Runs `make` with the code of all patterns, to compute something that a release has in a file.
/// In a split build, `make` still has only the loaded chunks.
pub fn with_all_code<T>(make: impl FnOnce() -> T) -> T {
    if !cfg!(feature = "chunks") {
        set_is_loaded_hook(|_| true);
    }
    let made = make();
    set_is_loaded_hook(has);
    made
}

/// Whether the chunk with this name, such as a pattern, is loaded.
pub fn is_loaded(chunk: &str) -> bool {
    if chunk == code::ENGINE { code::has_tried_engine() } else { has(chunk) }
}

/// Whether all of `chunks` are loaded.
pub fn are_loaded(chunks: &[String]) -> bool {
    chunks.iter().all(|chunk| is_loaded(chunk))
}

/// Returns the chunks that computing and showing the run of `link` needs. The link must name its
/// pattern, not an alias.
pub fn of_run(link: &Link) -> Vec<String> {
    let mut chunks = session::chunks::of_run(link);
    let is_challenge = link.pattern == code::PATTERN_NAME;
    if is_live(link) || is_challenge {
        chunks.push(free_play::CHUNK.name());
    }
    if is_challenge {
        chunks.extend([code::CHUNK.name(), code::ENGINE.to_string()]);
    }
    if link.embed.is_some() {
        chunks.push(embedded::CHUNK.name());
    }
    if SharedView::split(&hash()).1.earlier_settings.is_some() {
        chunks.push(LATER.to_string());
    }
    chunks
}

/// Returns the chunks that a session of `link` needs. The list may grow once those of its run have
/// loaded, so ask again after a wait.
pub fn of_session(catalog: &Catalog, link: &Link) -> Vec<String> {
    let mut chunks = of_run(link);
    if are_loaded(&chunks) {
        chunks.extend(session::chunks::of_story(catalog, link));
    }
    chunks
}

/// Returns the chunks that `action` needs, besides those of the open run.
pub fn of_action(catalog: &Catalog, action: &Action) -> Vec<String> {
    if let Action::Open(link) = action { of_session(catalog, link) } else { action.chunks() }
}
