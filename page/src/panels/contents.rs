//! Lists, in order, the sections of the Settings, Inspect and Measure panels. Hides the run's costs
//! in the Inspect panel while they could give away the answer to the story's question.

use super::costs::costs;
use super::faults::faults;
use super::inspector::inspector;
use super::settings::parameters;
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
