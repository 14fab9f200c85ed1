//! The drawer's tab Algorithm: the listing or the query plan.

use super::Listing;
use super::operator_tree::TreePanel;
use crate::drawer::{PLAN, Place, Tab, on_show, use_drawer};
use crate::stage::{Props as Run, mechanism_class};
use crate::widgets::icon::icon;
use yew::prelude::*;

#[component]
pub fn AlgorithmTab(run: &Run) -> Html {
    super::add_styles();
    let (session, panel) = (&run.session, run.panel());
    let drawer = use_drawer();
    let is_requested = use_state(|| false);
    // A run with a rule off is about the listing, and its remark keeps the answer to itself.
    let is_spoiler = mechanism_class(session).is_some()
        || session.story().has_open_question() && !session.inspector().has_rule_off();
    let shows_plan = session.trace.tree_name.is_some()
        && drawer.as_ref().is_some_and(|drawer| drawer.section() == Some(PLAN));
    html! {
        <div class="algorithm-tab">
            if let Some(drawer) = drawer.filter(|_| shows_plan) {
                <TreePanel {panel} back={on_show(&drawer, Tab::Algorithm)} />
            } else if is_spoiler && !*is_requested {
                <div class="spoiler">
                    <p>{ "The algorithm gives away what the story shows next." }</p>
                    <button class="quiet" data-test="show-algorithm"
                        onclick={move |_: MouseEvent| is_requested.set(true)}>
                        { "Show the algorithm" }</button>
                    <PlanButton name={session.trace.tree_name} />
                </div>
            } else {
                <Listing ..panel />
            }
        </div>
    }
}

#[derive(Properties, PartialEq)]
pub(super) struct PlanProps {
    /// The name of the run's operator tree, if it has one.
    pub name: Option<&'static str>,
}

/// The button that leads from the listing to the query plan.
#[component]
pub(super) fn PlanButton(PlanProps { name }: &PlanProps) -> Html {
    let Some((drawer, name)) = use_drawer().zip(*name) else { return html! {} };
    html! {
        <button class="quiet" data-test="plan"
            onclick={on_show(&drawer, Place::section(Tab::Algorithm, PLAN))}>
            { name }{ icon("next") }</button>
    }
}
