//! Renders the diagram's legend as HTML. `crates/lesson/src/run/legend.rs` chooses the symbols and
//! supplies their meanings.

use crate::panel::Panel;
use lesson::run::Trace;
use yew::prelude::*;

/// The legend of this run's symbols, if it has any.
pub fn legend(panel: &Panel) -> Html {
    let mut all = panel.session.trace.legend();
    // `LOG_STRIP_SYMBOL` explains the abbreviated drawing of a node's log. Leave it out if the
    // pattern draws its own scene, which shows the nodes' logs in full.
    all.retain(|(sign, _)| {
        *sign != Trace::LOG_STRIP_SYMBOL || panel.session.storyboard().is_none()
    });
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
