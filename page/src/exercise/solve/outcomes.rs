//! Tells what the people in the scene got in the run of a failed attempt.

use super::attempt_key;
use crate::owner::tab;
use crate::text::prose;
use crate::widgets::scroll::scroll_into_view;
use patternscope::exercise::Attempt;
use patternscope::lesson::telling::Outcome;
use patternscope::session::Session;
use std::cell::OnceCell;
use std::rc::Rc;
use yew::prelude::*;

/// Room for the sticky verdict above the outcomes, in pixels.
const VERDICT_HEIGHT: f64 = 120.0;

/// Renders the outcomes of the `failed` attempt, if there is one.
#[hook]
pub fn use_outcomes(session: &Session, failed: Option<&Attempt>) -> Html {
    // The starting run is simulated at most once, so that dragging a setting stays fast.
    let start = session.exercise.as_ref().map(|exercise| exercise.start.clone());
    let starting: Rc<OnceCell<Vec<Outcome>>> = use_memo(start, |_| OnceCell::new());
    let key = failed.map(|_| attempt_key(session));
    let outcomes = use_memo(key.clone(), |key| match key {
        Some(_) => session.attempt_outcomes(starting.get_or_init(|| session.starting_outcomes())),
        None => Vec::new(),
    });
    use_effect_with(key, |_| {
        scroll_into_view(".exercise-verdict + .attempt-outcomes", (VERDICT_HEIGHT, 0.0));
    });
    html! {
        if !outcomes.is_empty() {
            <div class="attempt-outcomes" data-test="outcomes">
                <b>{ "In your run" }</b>
                <ul>{ for outcomes.iter().map(item) }</ul>
            </div>
        }
    }
}

/// An outcome. An assessed worksheet withholds its cause, as it does every explanation.
fn item(outcome: &Outcome) -> Html {
    html! {
        <li>
            { prose(&outcome.result) }
            if !tab().is_assessed() {
                { " " }<span class="soft">{ prose(&outcome.cause) }</span>
            }
        </li>
    }
}
