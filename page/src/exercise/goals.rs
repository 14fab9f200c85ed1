//! Shows the goals of a custom exercise to students, in the sentence "Goal: Make a run in which …".
//! The wording of each goal is in `crates/course/src/exercise/goal.rs`.
//!
//! An exercise is custom if a link defines it. A built-in exercise needs no such sentence, because
//! its task text already states the goals.

use crate::panel::Panel;
use crate::text::prose;
use course::exercise::describe_goals;
use yew::prelude::*;

/// The goals as one sentence, or as a list if there are several.
pub fn goals(panel: &Panel) -> Html {
    let session = &panel.session;
    let Some(exercise) = session.exercise().filter(|it| it.is_custom()) else {
        return html! {};
    };
    match describe_goals(&exercise.goals, &session.trace).as_slice() {
        [] => html! {},
        [goal] => html! {
            <p class="goals" data-test="goals">
                <b>{ "Goal: " }</b>{ "Make a run in which " }{ prose(goal) }{ "." }</p>
        },
        all => html! {
            <div class="goals" data-test="goals">
                <p><b>{ "Goals: " }</b>{ "Make a run in which" }</p>
                <ul>{ for all.iter().map(|goal| html! { <li>{ prose(goal) }</li> }) }</ul>
            </div>
        },
    }
}
