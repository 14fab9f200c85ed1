//! Says that `cargo xtask serve` is still building the challenges' engine and editor. Its script,
//! `xtask/serve/src/reload.js`, reloads a page with this notice once they are ready.

use crate::browser::is_present;
use yew::prelude::*;

const TEXT: &str = "The challenges' JavaScript engine and editor are still being built, which \
    takes a few minutes. This page reloads when they are ready.";

fn is_pending() -> bool {
    is_present("meta[name=code-pending]")
}

/// Returns the text that stands for a run while there is no engine yet. Every handler would fail.
pub(super) fn in_place_of_run() -> Option<Html> {
    (is_pending() && super::engine_error().is_some()).then(|| {
        html! {
            <p class="soft write-pending" data-test="run-pending">
                { "The run starts once the engine is ready." }</p>
        }
    })
}

/// Returns the notice while the files are being built.
pub fn notice() -> Option<Html> {
    is_pending().then(|| html! { <p class="notice" data-test="code-pending">{ TEXT }</p> })
}
