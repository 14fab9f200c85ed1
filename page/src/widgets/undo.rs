//! The Undo button, and the context that it shares with Redo. Their keyboard shortcuts are in
//! `shortcuts.rs`. `crates/session/src/reducer/undo.rs` decides what counts as one step.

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

/// The Undo button, once there is something to undo.
#[component]
pub fn UndoButton() -> Html {
    let Some(history) = use_context::<History>().filter(|history| history.back) else {
        return html! {};
    };
    html! {
        <button class="button undo" title="Undo the last change: ctrl Z" data-test="undo"
            onclick={history.go_history.reform(|_: MouseEvent| -1)}>
            { icon("undo") }<span>{ "Undo" }</span></button>
    }
}
