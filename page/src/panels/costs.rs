//! Shows the table "The whole run" in the Inspect panel, with the run's costs and metrics.
//! `contents.rs` decides when the table is hidden.

use crate::panel::Panel;
use patternscope::lesson::format_number;
use yew::prelude::*;

pub fn costs(panel: &Panel) -> Html {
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
