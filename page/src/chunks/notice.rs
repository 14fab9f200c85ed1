//! Says that a download failed, and offers **Try again**. A file that the server no longer has was
//! probably replaced by a newer version of the lab, so the notice then offers a reload too.

use super::wait::{has_floating_failure, retry_all};
use wasm_bindgen::prelude::*;
use yew::prelude::*;

#[wasm_bindgen(js_namespace = patternscope)]
extern "C" {
    /// Whether the server lacks a chunk that the page has asked for.
    #[wasm_bindgen(js_name = isOutdated)]
    fn is_outdated() -> bool;
}

/// Returns the sentence that says what to do about a failed download.
pub fn advice() -> &'static str {
    if is_outdated() {
        "The lab may have been updated, so reload the page."
    } else {
        "Check your connection."
    }
}

/// Renders the ways out of a failed download. `static/boot.js` handles `data-reload`.
pub fn buttons() -> Html {
    html! {
        <>
            <button type="button" class="button small" data-test="try-again"
                onclick={|_| retry_all()}>{ "Try again" }</button>
            if is_outdated() {
                { " " }
                <button type="button" class="button small primary" data-test="reload"
                    data-reload="">{ "Reload" }</button>
            }
        </>
    }
}

/// Renders the notice for a view that has room for it.
pub fn notice(class: &'static str) -> Html {
    html! {
        <p {class} role="alert" data-test="not-arrived">
            { format!("Part of the page did not arrive. {} ", advice()) }{ buttons() }
        </p>
    }
}

/// Renders the notice that all other failures share, while one of them still needs its chunk.
pub fn floating_notice() -> Html {
    if has_floating_failure() { notice("later coming") } else { Html::default() }
}
