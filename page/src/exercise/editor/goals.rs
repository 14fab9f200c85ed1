//! The goals section of the exercise editor: a row for each goal, with a preview of the sentence
//! that students will read.

use super::controls::{Select, problem, remove_button, suggestion, value};
use super::drafts::Form;
use crate::text::prose;
use course::exercise::describe_goals;
use session::Session;
use session::draft::{GoalKind, GoalRow};
use yew::prelude::*;

const ADD: &str = ".add-goal";

/// Returns an event handler that edits the goals. Until the first edit, the goals are suggestions
/// that follow the author's solution. After it, they stay as the author has set them.
fn on_rows<E: 'static>(
    form: &Form,
    edit: impl Fn(&mut Vec<GoalRow>, &Session, E) + 'static,
) -> Callback<E> {
    let runs = form.runs.clone();
    form.on(move |draft, session, event| {
        let rows = draft.goal_rows(&runs);
        edit(draft.goals.insert(rows), session, event);
    })
}

pub(super) fn goals(form: &Form) -> Html {
    let rows = form.draft.goal_rows(&form.runs);
    let add = on_rows(form, |rows, session, _: MouseEvent| {
        rows.push(GoalRow::unused(rows, &session.trace));
    });
    let reset = form.draft.goals.as_ref().map(|_| form.on(|draft, _, ()| draft.goals = None));
    let source = if rows.is_empty() {
        "Break a guarantee with your solution, or add a goal."
    } else {
        "Suggested from what your solution changes."
    };
    html! {
        <>
            <h3>{ if rows.len() > 1 { "Goals, all to be met" } else { "Goal" } }</h3>
            <ul class="cards" data-test="make-goals">
                { for rows.iter().enumerate().map(|(index, it)| row(form, index, it)) }
            </ul>
            <div class="row spaced">
                <button class="button small add-goal" data-test="add-goal" onclick={add}>
                    { "Add goal" }</button>
                { suggestion(source, reset, ADD) }
            </div>
        </>
    }
}

fn row(form: &Form, index: usize, row: &GoalRow) -> Html {
    let (trace, number) = (&form.panel.session.trace, index + 1);
    let on_kind = on_rows(form, move |rows, session, word: String| {
        if let Some((row, kind)) = rows.get_mut(index).zip(GoalKind::named(&word)) {
            row.set_kind(kind, &session.trace);
        }
    });
    let on_subject = on_rows(form, move |rows, _, subject: String| {
        if let Some(row) = rows.get_mut(index) {
            row.subject = subject;
        }
    });
    let on_amount = on_rows(form, move |rows, _, event: InputEvent| {
        if let Some(row) = rows.get_mut(index) {
            row.amount = value(&event);
        }
    });
    let remove = on_rows(form, move |rows, _, ()| {
        if index < rows.len() {
            rows.remove(index);
        }
    });
    let kinds = GoalKind::ALL.map(|(_, word, label)| (word, label.to_string())).to_vec();
    let subjects = row.kind.subjects(trace).into_iter();
    let subjects: Vec<_> = subjects.map(|(name, title)| (name, title.to_string())).collect();
    let goal = row.goal(trace);
    html! {
        <li key={index}>
            <div class="row">
                <Select label={format!("Kind of goal {number}")} test_id="goal-kind" options={kinds}
                    chosen={row.kind.word().to_string()} choose={on_kind} />
                if row.kind.has_amount() {
                    <input class="text amount" data-test="goal-amount" autocomplete="off"
                        aria-label={format!("Amount of goal {number}")}
                        aria-invalid={goal.is_err().to_string()} value={row.amount.clone()}
                        oninput={on_amount} />
                }
                { remove_button(format!("Remove goal {number}"), ADD, remove) }
            </div>
            <div class="row">
                <Select label={format!("Subject of goal {number}")} test_id="goal-subject"
                    options={subjects} chosen={row.subject.clone()} choose={on_subject} />
            </div>
            { match goal {
                Ok(goal) => html! {
                    <p class="hint" data-test="goal-words">{ "Students read: Make a run in which " }
                        { prose(&describe_goals(&[goal], trace).concat()) }{ "." }</p>
                },
                Err(why) => problem(Some(why)),
            } }
        </li>
    }
}
