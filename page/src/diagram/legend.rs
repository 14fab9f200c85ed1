//! Renders the diagram's legend as HTML. `src/run/legend.rs` chooses the symbols and supplies their
//! meanings.

use crate::panel::Panel;
use yew::prelude::*;

const LOG_STRIP: &str = "1 1 2";

/// The legend of this run's symbols, if it has any.
pub fn legend(panel: &Panel) -> Html {
    let mut all = panel.session.trace.legend();
    // `LOG_STRIP` is the symbol for a node's log in compact form. A pattern that draws its own
    // scene shows the logs in full, so its legend does not need that entry.
    all.retain(|(sign, _)| *sign != LOG_STRIP || panel.session.storyboard().is_none());
    html! {
        if !all.is_empty() {
            <p class="signs-key" data-test="signs">
                { for all.iter().map(|(sign, meaning)| html! {
                    <span><b>{ *sign }</b>{ meaning }</span>
                }) }
            </p>
        }
    }
}
