//! Lists, in order, the sections of the Settings, Inspect and Measure panels. Hides the run's costs
//! in the Inspect panel while they could give away the answer to the story's question.

use super::compare::Compare;
use super::costs::costs;
use super::faults::faults;
use super::inspector::inspector;
use super::model_checks::Checks;
use super::settings::parameters;
use super::survey::Surveys;
use crate::break_it::search::offer;
use crate::panel::{Memo, Panel};
use yew::prelude::*;

/// The Settings panel: parameters, network settings and interventions.
pub fn settings(panel: &Panel) -> Html {
    html! {
        <>
            <Memo panel={panel.clone()} view={parameters as fn(&Panel) -> Html} />
            { faults(panel) }
        </>
    }
}

/// The Inspect panel: a node's state and the run's costs.
pub fn inspect(panel: &Panel) -> Html {
    html! {
        <>
            <h2 class="sheet-title">{ "Inspect" }</h2>
            { inspector(panel) }
            // Hide the costs of the whole run while the story asks a question or still hides later
            // events, because they could give an answer away.
            if !panel.session.has_open_question() && panel.session.until().is_none() {
                <Memo panel={panel.clone()} view={costs as fn(&Panel) -> Html} />
            }
        </>
    }
}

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
