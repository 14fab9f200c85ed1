//! Shows the undo and redo buttons in the playback bar. Their keyboard shortcuts are in
//! `shortcuts.rs`. `app/history.rs` decides what counts as one undo step.
//!
//! The two buttons act like the browser's Back and Forward buttons, but never leave the current
//! pattern.

use crate::widgets::icon::icon;
use yew::prelude::*;

/// Undo and redo state: the directions in which the browser's history can move without leaving the
/// pattern.
#[derive(Clone, PartialEq)]
pub struct History {
    /// Whether the previous history entry belongs to this pattern.
    pub back: bool,
    /// Whether the next history entry belongs to this pattern.
    pub forward: bool,
    /// Moves through the history by this many entries.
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
