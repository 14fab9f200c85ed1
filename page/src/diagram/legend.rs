//! The diagram's legend.

use crate::panel::Panel;
use yew::prelude::*;

const LOG_STRIP: &str = "1 1 2";

/// The legend of this run's symbols, if it has any.
pub fn signs(panel: &Panel) -> Html {
    let mut all = panel.session.trace.legend();
    // Omit the legend entry for log strips if the pattern has a scene, which draws its logs in
    // full.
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
