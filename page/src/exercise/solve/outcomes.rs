//! Tells why an attempt failed, and what the people in the scene got in its run.

use super::attempt_key;
use crate::owner::tab;
use crate::text::prose;
use crate::widgets::scroll::scroll_into_view;
use course::exercise::Attempt;
use lesson::telling::Outcome;
use patternscope::causes::cause;
use session::Session;
use std::cell::OnceCell;
use std::rc::Rc;
use yew::prelude::*;

/// Room for the sticky verdict above the outcomes, in pixels.
const VERDICT_HEIGHT: f64 = 120.0;

/// Renders the outcomes of the `failed` attempt, if there is one.
#[hook]
pub fn use_outcomes(session: &Session, failed: Option<&Attempt>) -> Html {
    // The starting run is simulated at most once, so that dragging a setting stays fast.
    let start = session.exercise().map(|exercise| exercise.start.clone());
    let starting: Rc<OnceCell<Vec<Outcome>>> = use_memo(start, |_| OnceCell::new());
    let key = failed.map(|_| attempt_key(session));
    let is_explained = !tab().is_assessed();
    let cause = use_memo(key.clone(), |key| key.as_ref().and_then(|_| cause(session)));
    let cause = cause.as_ref().as_ref().filter(|_| is_explained);
    let outcomes = use_memo((key.clone(), is_explained), |(key, _)| match key {
        Some(_) if cause.is_some_and(|it| it.stands_alone) => Vec::new(),
        Some(_) => session
            .teaching()
            .attempt_outcomes(starting.get_or_init(|| session.teaching().starting_outcomes())),
        None => Vec::new(),
    });
    use_effect_with(key, |_| {
        scroll_into_view(".exercise-verdict + .attempt-outcomes", (VERDICT_HEIGHT, 0.0));
    });
    html! {
        if cause.is_some() || !outcomes.is_empty() {
            <div class="attempt-outcomes" data-test="outcomes">
                <b>{ "In your run" }</b>
                <ul>
                    if let Some(cause) = cause { <li data-test="cause">{ prose(&cause.text) }</li> }
                    { for outcomes.iter().map(item) }
                </ul>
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
