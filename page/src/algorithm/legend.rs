//! The legend of the listing's marks. A screen reader skips it, because each line says its state.

use crate::widgets::icon::icon;
use session::Session;
use yew::prelude::*;

pub(super) fn legend(session: &Session) -> Html {
    let algorithm = &session.trace.algorithm;
    html! {
        <p class="code-legend" aria-hidden="true" data-test="code-legend">
            <span><i class="mark-now" />{ "runs now" }</span>
            <span>
                <b>if algorithm.is_pseudocode() { { "green" } } else { { icon("check") } }</b>
                { "has run" }
            </span>
            if algorithm.lines().any(|line| line.rule.is_some()) {
                <span><i class="mark-rule" />{ "rule is on" }</span>
            }
            if session.inspector().shown_line().is_some() {
                <span><i class="mark-subject" />{ "story’s topic" }</span>
            }
        </p>
    }
}
