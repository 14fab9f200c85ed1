//! Warns that WebKit deletes a site's storage, and so the drafts, after seven days of browsing
//! without a visit. Offers the progress file.

use crate::browser::window;
use crate::owner::tab;
use crate::saved_progress::save_file;
use crate::storage_warning::STORAGE_WARNING;
use js_sys::Reflect;
use std::cell::Cell;
use yew::prelude::*;

thread_local! {
    /// Lasts until the page is loaded again, because every visit's work is at risk.
    static IS_DISMISSED: Cell<bool> = const { Cell::new(false) };
}

/// Whether the browser is Safari, or any browser on iOS.
fn is_webkit() -> bool {
    let vendor = Reflect::get(&window().navigator(), &"vendor".into());
    vendor.ok().and_then(|it| it.as_string()).is_some_and(|it| it.starts_with("Apple"))
}

#[component]
pub(super) fn EvictionWarning() -> Html {
    let update = use_force_update();
    let dismiss = move |_: MouseEvent| {
        IS_DISMISSED.set(true);
        update.force_update();
    };
    html! {
        if !IS_DISMISSED.get() && is_webkit() {
            <p class="notice warn" data-test="eviction">
                <span>{ STORAGE_WARNING }</span>
                if tab().student_sheet().is_none() {
                    <button class="button small" onclick={|_: MouseEvent| drop(save_file())}>
                        { "Save all progress" }</button>
                }
                <button class="button small" data-test="eviction-close" onclick={dismiss}>
                    { "Close" }</button>
            </p>
        }
    }
}
