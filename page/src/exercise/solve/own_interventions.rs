//! Shows each of the learner's interventions as a row in an exercise's "What you have done" list. A
//! row has the intervention's time and a "Take back" button. If the intervention did nothing, the
//! row also says "No effect".

use crate::panel::Panel;
use crate::text::{capitalize, time};
use crate::widgets::icon::icon;
use lesson::run::trace::{InterventionSource, PlannedIntervention};
use session::{Edit, Move};
use yew::prelude::*;

/// Returns `planned` with its index in the link if the learner added it, or `None` if it comes from
/// the story or the exercise.
pub(super) fn own_intervention(
    planned: &PlannedIntervention,
) -> Option<(u32, &PlannedIntervention)> {
    match planned.source {
        InterventionSource::Link(index) => Some((index, planned)),
        InterventionSource::Script(_) | InterventionSource::Given(_) => None,
    }
}

pub(super) fn item(panel: &Panel, index: u32, planned: &PlannedIntervention) -> Html {
    let label_text = capitalize(&panel.session.acting().describe_intervention(planned));
    let label = format!("Take back: {label_text}");
    let why = match (&planned.parse_error, planned.no_effect) {
        (Some(why), _) => Some(why.as_str()),
        (None, why) => why,
    };
    let text = match planned.event {
        Some(event) => html! {
            <button class="plain"
                onclick={panel.on(Move::To(event))}>{ label_text }</button>
        },
        None => html! { <span>{ label_text }</span> },
    };
    html! {
        <li>
            <span class="mono soft">{ planned.time.map_or_else(String::new, time) }</span>
            <span>{ text }
                if let Some(why) = why { <small>{ format!(" No effect: {why}.") }</small> }
            </span>
            <button class="button square small bare" aria-label={label.clone()} title={label}
                data-test="take-back" onclick={panel.on(Edit::Remove(index))}>
                { icon("cross") }</button>
        </li>
    }
}
