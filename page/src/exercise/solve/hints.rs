//! Help with an unsolved exercise: the "Give me a hint" button, and the length of the shortest
//! known solution, or par. The hints themselves are in the pattern's `exercises.txt`.

use super::interventions;
use crate::exercise::another_variant;
use course::exercise::{Exercise, Par};
use yew::prelude::*;

/// Returns the par, which is the fewest interventions known to solve the exercise. It is declared
/// by the exercise or, for a generated variant, found by the solver.
pub(super) fn par(exercise: &Exercise) -> Option<Par> {
    let found = || {
        another_variant::par(&exercise.id)
            .map(|fewest_interventions| Par { fewest_interventions, proved: false })
    };
    exercise.par.or_else(found)
}

/// States the fewest interventions known to solve the exercise, unless finding that number is the
/// task.
pub(super) fn par_hint(exercise: &Exercise) -> Html {
    let shown = par(exercise).filter(|_| !exercise.asks_for_fewest());
    let Some(Par { fewest_interventions: count, proved }) = shown else { return html! {} };
    let count = interventions(count);
    let text = if proved {
        format!("The shortest solution uses {count}.")
    } else {
        format!("The shortest known solution uses {count}.")
    };
    html! { <p class="hint" data-test="least">{ text }</p> }
}

#[derive(Properties, PartialEq)]
pub(super) struct HintsProps {
    pub(super) hints: Vec<String>,
}

/// Reveals the hints one at a time.
#[component]
pub(super) fn Hints(HintsProps { hints }: &HintsProps) -> Html {
    let shown = use_state(|| 0);
    let more = {
        let shown = shown.clone();
        move |_: MouseEvent| shown.set(*shown + 1)
    };
    let label = if *shown == 0 { "Give me a hint" } else { "Another hint" };
    html! {
        <div class="hints" role="status">
            { for hints.iter().take(*shown).map(|hint| html! { <p data-test="hint">{ hint }</p> }) }
            if *shown < hints.len() {
                <button class="button small" data-test="give-hint" onclick={more}>{ label }</button>
            }
        </div>
    }
}
