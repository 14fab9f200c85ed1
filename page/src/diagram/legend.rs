//! The diagram's legend.

use crate::panel::Panel;
use yew::prelude::*;

const LOG_STRIP: &str = "1 1 2";

/// The legend of this run's symbols, if it has any.
pub fn signs(panel: &Panel) -> Html {
    let mut all = panel.session.trace.legend();
    // If the pattern draws its own scene, its logs are shown in full. The legend then needs no
    // entry for the compact log strips (`LOG_STRIP`).
    all.retain(|(sign, _)| *sign != LOG_STRIP || panel.session.storyboard().is_none());
    html! {
        if !all.is_empty() {
            <p class="signs-key" data-test="signs">
                { for all.iter().map(|(sign, means)| html! {
                    <span><b>{ *sign }</b>{ means }</span>
                }) }
            </p>
        }
    }
}
