//! An exercise's verdict after the first attempt, such as "Solved with 2 interventions" or "Not
//! solved", and the prompt "Play on to see it happen." An attempt with interventions left is only
//! "Not finished". The reason for a failure comes from `crates/course/src/exercise/attempt.rs`.

use super::interventions;
use crate::text::{capitalize, prose};
use patternscope::exercise::Attempt;
use patternscope::run::trace::PlannedIntervention;
use patternscope::session::Session;
use yew::prelude::*;

/// Whether the exercise is solved, and if not, what happened instead. Empty until the first try.
pub(super) fn verdict(
    session: &Session,
    attempt: &Attempt,
    own: &[(u32, &PlannedIntervention)],
) -> Html {
    let used = attempt.spent.count;
    match &attempt.missing {
        None => html! {
            <p class="pinned good" data-test="solved">
                <b>{ format!("Solved with {}", interventions(used)) }</b>
                    { play_prompt(session) }</p>
        },
        Some(_) if own.is_empty() && used == 0 => html! {},
        Some(why) => html! {
            <p class="pinned open" data-test="unsolved">
                <b>{ if session.is_budget_spent() { "Not solved. " } else { "Not finished. " } }</b>
                { prose(&capitalize(why)) }{ "." }</p>
        },
    }
}

/// A prompt to continue playback. It is shown until playback reaches the result of the learner's
/// solution.
pub(in crate::exercise) fn play_prompt(session: &Session) -> Html {
    html! {
        if session.is_before_result() {
            <span class="play-on" data-test="play-on">{ " Play on to see it happen." }</span>
        }
    }
}
