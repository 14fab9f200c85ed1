//! Says that `cargo xtask serve` is still building the challenges' engine and editor. Its script,
//! `xtask/serve/src/reload.js`, reloads a page with this notice once they are ready.

use crate::browser::is_present;
use yew::prelude::*;

const TEXT: &str = "The challenges' JavaScript engine and editor are still being built, which \
    takes a few minutes. This page reloads when they are ready.";

/// Returns the notice while the files are being built.
pub fn notice() -> Option<Html> {
    is_present("meta[name=code-pending]")
        .then(|| html! { <p class="notice" data-test="code-pending">{ TEXT }</p> })
}
