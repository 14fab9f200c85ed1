//! The drawer's tab State: a node's state, the selected message, and the costs of the whole run.

use super::fold::summary;
use super::inspector::inspector;
use crate::drawer::Tab;
use crate::panel::{Memo, Panel};
use lesson::format_number;
use patternscope::patterns::evidence_tab;
use yew::prelude::*;

pub fn state(panel: &Panel) -> Html {
    html! {
        <>
            { inspector(panel) }
            // Hide the costs of the whole run while the story asks a question or still hides later
            // events, because they could give an answer away.
            if !panel.session.story().has_open_question()
                && panel.session.story().last_revealed_event().is_none() {
                <Memo panel={panel.clone()} view={costs as fn(&Panel) -> Html} />
            }
        </>
    }
}

/// The run's metrics and costs. They are folded, unless an experiment is about them.
fn costs(panel: &Panel) -> Html {
    let trace = &panel.session.trace;
    let row = |(name, value): (&'static str, Option<f64>)| {
        html! { <tr><th scope="row">{ name }</th><td>{ format_number(value) }</td></tr> }
    };
    let experiment = panel.session.story().original_experiment();
    let evidence = experiment.and_then(|it| evidence_tab(trace.pattern, it.purpose));
    let is_evidence = evidence == Some(Tab::State.id());
    let metrics = trace.metrics.iter().map(|metric| (metric.label, metric.value));
    html! {
        <details class="block panel-fold" data-test="costs" open={is_evidence}>
            { summary("The whole run in numbers", None) }
            <table class="card">
                <tbody>
                    { for trace.costs.figures().into_iter().chain(metrics).map(row) }
                </tbody>
            </table>
        </details>
    }
}
