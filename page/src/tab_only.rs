//! The notice that work exists only in this tab, for browsers that close a tab without asking.

use crate::app::redraw;
use crate::browser::window;
use crate::owner::tab;
use js_sys::Reflect;
use std::cell::Cell;
use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

thread_local! {
    static IS_SHOWN: Cell<bool> = const { Cell::new(false) };
}

/// Whether `beforeunload` may not fire. It never does on iOS, nor in Android's list of tabs.
fn may_close_unasked() -> bool {
    let navigator = window().navigator();
    let agent = navigator.user_agent().unwrap_or_default();
    ["iPhone", "iPad", "Android"].iter().any(|name| agent.contains(name))
        // An iPad calls itself a Mac.
        || agent.contains("Macintosh") && navigator.max_touch_points() > 0
        || Reflect::has(&window(), &"onbeforeunload".into()) != Ok(true)
}

/// Shows or removes the notice, once the present changes to the tab's storage are complete.
pub fn follow_storage() {
    if may_close_unasked() {
        spawn_local(async {
            let is_due = tab().has_work_at_risk();
            if IS_SHOWN.replace(is_due) != is_due {
                redraw();
            }
        });
    }
}

pub fn notice() -> Html {
    html! {
        if IS_SHOWN.get() {
            <p class="tab-only" role="status" data-test="tab-only">
                { "Your work is only in this tab. Save it before you close it." }</p>
        }
    }
}
