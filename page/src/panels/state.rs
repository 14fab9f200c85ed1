//! The drawer's tab State: a node's state, the selected message, and the costs of the whole run.

use super::inspector::inspector;
use crate::panel::{Memo, Panel};
use patternscope::lesson::format_number;
use yew::prelude::*;

pub fn state(panel: &Panel) -> Html {
    html! {
        <>
            { inspector(panel) }
            // Hide the costs of the whole run while the story asks a question or still hides later
            // events, because they could give an answer away.
            if !panel.session.has_open_question() && panel.session.until().is_none() {
                <Memo panel={panel.clone()} view={costs as fn(&Panel) -> Html} />
            }
        </>
    }
}

/// The run's metrics and costs.
fn costs(panel: &Panel) -> Html {
    let trace = &panel.session.trace;
    let row = |(name, value): (&'static str, Option<f64>)| {
        html! { <tr><th scope="row">{ name }</th><td>{ format_number(value) }</td></tr> }
    };
    let metrics = trace.metrics.iter().map(|metric| (metric.label, metric.value));
    html! {
        <section class="block" aria-labelledby="costs-title" data-test="costs">
            <h2 id="costs-title">{ "The whole run" }</h2>
            <table class="card">
                <tbody>
                    { for trace.costs.figures().into_iter().chain(metrics).map(row) }
                </tbody>
            </table>
        </section>
    }
}
