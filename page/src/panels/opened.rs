//! What is in the panels that slide over the algorithm.

use super::compare::Compare;
use super::costs::costs;
use super::faults::faults;
use super::inspector::inspector;
use super::orders::Checks;
use super::settings::parameters;
use super::survey::Many;
use crate::panel::{Panel, Steady};
use yew::prelude::*;

/// Parameters, network, and what is done to the cluster.
pub fn set(panel: &Panel) -> Html {
    html! {
        <>
            <Steady panel={panel.clone()} part={parameters as fn(&Panel) -> Html} />
            { faults(panel) }
        </>
    }
}

/// The state of a node, and what the whole run cost.
pub fn state(panel: &Panel) -> Html {
    html! {
        <>
            { inspector(panel) }
            // The whole run would give the answer away.
            if !panel.session.asked() && panel.session.until().is_none() {
                <Steady panel={panel.clone()} part={costs as fn(&Panel) -> Html} />
            }
        </>
    }
}

/// More than one run: other seeds, other settings, every order.
#[component]
pub fn Measured(panel: &Panel) -> Html {
    let session = &panel.session;
    html! {
        <div class="measure">
            <Many session={session.clone()} />
            <div>
                <Compare ..panel.clone() />
                <Checks session={session.clone()} />
            </div>
        </div>
    }
}
