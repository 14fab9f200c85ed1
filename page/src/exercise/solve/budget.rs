//! The budget of an exercise: how many interventions of each kind are left, the instructions for
//! using them, and the settings that the learner may change.
//! `crates/course/src/exercise/budget.rs` counts the interventions.

use crate::panel::Panel;
use crate::widgets::field::field;
use crate::widgets::stop_slider::duration_slider;
use course::exercise::{Attempt, BudgetEntry, Exercise, counted_noun, plural_noun};
use lesson::{Param, Value};
use session::controls::slider_stops;
use session::{Action, Set};
use yew::prelude::*;

/// The allowed interventions and the remaining budget.
pub(super) fn budget(panel: &Panel, exercise: &Exercise, attempt: &Attempt) -> Html {
    let commands = &panel.session.declared.commands;
    let name = |code: &String| {
        let trace = &panel.session.trace;
        trace.node_by_code(code).map_or_else(|| code.clone(), |node| trace.name(node).to_string())
    };
    let row = |(allowed, used): (&BudgetEntry, &u32)| {
        let targets: Vec<String> = match allowed.verb.as_str() {
            "set" => Vec::new(),
            _ => allowed.allowed_targets.iter().map(name).collect(),
        };
        let (text, left) = match allowed.max_uses {
            Some(limit) => {
                let left = limit.saturating_sub(*used);
                (counted_noun(&allowed.verb, limit, commands), Some(format!("{left} left")))
            }
            None if allowed.verb == "set" => {
                ("Changes to the settings below".to_string(), Some(String::new()))
            }
            None => (plural_noun(&allowed.verb, commands).to_string(), None),
        };
        let is_used_up = allowed.max_uses.is_some_and(|limit| *used >= limit);
        html! {
            <li class={is_used_up.then_some("used-up")}>
                <b>{ text }</b>
                if !targets.is_empty() { { " " }{ targets.join(", ") } }
                <span class="soft">{ left.unwrap_or_else(|| "as many as you like".to_string()) }
                </span>
            </li>
        }
    };
    let instructions = match panel.session.acting().gesture_hints().join(" ").as_str() {
        "" => "Everything else is locked.".to_string(),
        gestures => {
            let has_bar = !panel.session.embedded();
            let how = if has_bar { "Press a button by the scene to act." } else { gestures };
            let first = if panel.session.trace.last() > 0 {
                "Play the run once, to see what happens by itself. Then go to a moment of it."
            } else {
                "Nothing happens in this run until you act."
            };
            format!("{first} {how} Undoing your own faults is free.")
        }
    };
    let all = exercise.budget.iter().zip(&attempt.budget_used.uses_per_entry);
    html! {
        <>
            <h3 class="budget-title">{ "Allowed interventions" }</h3>
            <ul class="budget" data-test="budget">{ for all.map(row) }</ul>
            // After a try, the feedback and the list of interventions need the room.
            if panel.session.link.interventions.is_empty() { <p class="hint">{ instructions }</p> }
        </>
    }
}

/// Inline editors for the settings that the exercise lets the learner change, while they apply.
pub(super) fn settings(panel: &Panel, exercise: &Exercise) -> Html {
    let names: Vec<&str> =
        exercise.budget.iter().flat_map(BudgetEntry::settings).map(|(name, _)| name).collect();
    let declared = &panel.session.declared;
    let all = declared.params.applicable(&declared.values).filter(|it| names.contains(&it.name));
    let editor = |param: &Param| {
        html! { <div key={param.name}>{ field(panel, param) }{ fine_slider(panel, param) }</div> }
    };
    html! { <div class="may-set">{ for all.map(editor) }</div> }
}

/// The slider of a duration. The field's own buttons step from 2 s to 5 s, past many answers.
fn fine_slider(panel: &Panel, param: &Param) -> Html {
    let values = &panel.session.declared.values;
    let Value::Span(span) = values.get(param.name) else { return html! {} };
    let (least, most) = param.range_for(values);
    let name = param.name;
    let set =
        panel.send.reform(move |ms: i64| Action::Set(Set::Param(name, Some(format!("{ms}ms")))));
    let stops = slider_stops(least / 1_000, most / 1_000);
    duration_slider(param.label, stops, (span.0 / 1_000) as i64, &set)
}
