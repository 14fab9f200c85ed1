//! The drawer's tab Measure.

mod compare;
mod survey;

use crate::break_it::search::offer;
use crate::panel::Panel;
use crate::panels::model_checks::Checks;
use compare::Compare;
use survey::Surveys;
use yew::prelude::*;

/// The Measure panel: "Many runs" (surveys), "Break it", "Compare settings" and model checks.
#[component]
pub fn MeasurePanel(panel: &Panel) -> Html {
    let session = &panel.session;
    html! {
        <div class="measure">
            <Surveys session={session.clone()} />
            <div>
                if session.exercise.is_none() {
                    <section class="block" aria-labelledby="own-title" data-test="own-settings">
                        <h2 id="own-title">{ "Are your settings safe?" }</h2>
                        { offer(session, None) }
                    </section>
                }
                <Compare ..panel.clone() />
                <Checks session={session.clone()} />
            </div>
        </div>
    }
}
