//! Shows the undo and redo buttons in the playback bar. Their keyboard shortcuts are in
//! `shortcuts.rs`. `crates/session/src/undo.rs` decides what counts as one step.

use crate::widgets::icon::icon;
use yew::prelude::*;

/// The steps of the open mode.
#[derive(Clone, PartialEq)]
pub struct History {
    /// Whether there is a change to undo.
    pub back: bool,
    /// Whether there is a change to redo.
    pub forward: bool,
    /// Undoes (−1) or redoes (1) a change.
    pub go_history: Callback<i32>,
}

/// The undo and redo buttons.
#[component]
pub fn Undo() -> Html {
    let Some(history) = use_context::<History>() else {
        return html! {};
    };
    let button =
        |label: &'static str, name: &'static str, keys: &'static str, by: i32, on: bool| {
            let onclick = history.go_history.reform(move |_: MouseEvent| by);
            html! {
                <button class="round" aria-label={label} title={format!("{label}: {keys}")}
                    data-test={name} disabled={!on} {onclick}>{ icon(name) }</button>
            }
        };
    html! {
        <div class="buttons history" role="group" aria-label="Changes">
            { button("Undo the last change", "undo", "ctrl Z", -1, history.back) }
            { button("Redo it", "redo", "ctrl shift Z", 1, history.forward) }
        </div>
    }
}
