//! An exercise's verdict after the first attempt, such as "Solved with 2 interventions" or "Not
//! solved", and the prompt "Play on to see it happen." An attempt with interventions left is only
//! "Not finished". The reason for a failure comes from `crates/course/src/exercise/attempt.rs`.
//!
//! After an intervention, there is no verdict until the run has shown its result.

use super::interventions;
use super::own_interventions::own_intervention;
use crate::panel::Panel;
use crate::text::{capitalize, prose};
use course::exercise::Attempt;
use session::{Move, Session};
use yew::prelude::*;

/// Whether the exercise is solved, and if not, what happened instead. Empty until the first try.
pub(super) fn verdict(panel: &Panel, attempt: &Attempt) -> Html {
    let (session, used) = (&panel.session, attempt.budget_used.count);
    match &attempt.unsolved_reason {
        _ if session.solving.awaits_result() => html! {
            <p class="pinned open" data-test="awaiting">{ waiting(panel) }</p>
        },
        None => html! {
            <p class="pinned good" data-test="solved">
                <b>{ format!("Solved with {}", interventions(used)) }</b>
                    { play_prompt(session) }</p>
        },
        Some(_) if !has_failed(session, attempt) => html! {},
        Some(why) => html! {
            <p class="pinned open" data-test="unsolved">
                <b>{ failure_label(session) }</b>
                { prose(&capitalize(why)) }{ "." }</p>
        },
    }
}

/// Whether the learner has tried something, and has seen that it does not solve the exercise.
pub(super) fn has_failed(session: &Session, attempt: &Attempt) -> bool {
    let has_acted = session
        .trace
        .interventions
        .iter()
        .any(|intervention| own_intervention(intervention).is_some());
    (has_acted || attempt.budget_used.count > 0)
        && !attempt.is_solved()
        && !session.solving.awaits_result()
}

/// Returns the start of the verdict on an attempt that does not solve the exercise.
pub(in crate::exercise) fn failure_label(session: &Session) -> &'static str {
    let mut allowed = session.exercise().into_iter().flat_map(|exercise| &exercise.budget);
    let has_only_settings = allowed.all(|it| it.verb == "set");
    if (has_only_settings || session.teaching().is_budget_spent())
        && !session.teaching().needs_repair()
    {
        "Not solved. "
    } else {
        "Not finished. "
    }
}

/// The text that stands in for the verdict until the run has shown the result.
pub(in crate::exercise) fn waiting(panel: &Panel) -> Html {
    let text = if panel.session.is_playing() {
        "Watch what happens. "
    } else if panel.session.teaching().needs_further_action() {
        "The run waits for you. Choose the moment for your next action. "
    } else {
        "Play on to see the result. "
    };
    html! {
        <>
            <b>{ text }</b>
            <button class="inline" data-test="skip-to-result" onclick={panel.on(Move::End)}>
                { "Skip to the end" }</button>
        </>
    }
}

/// A prompt to continue playback. It is shown until playback reaches the result of the learner's
/// solution.
pub(in crate::exercise) fn play_prompt(session: &Session) -> Html {
    html! {
        if session.teaching().is_before_goal_result() {
            <span class="play-on" data-test="play-on">{ " Play on to see it happen." }</span>
        }
    }
}
