//! The "Students may use" section of the exercise editor. It sets the budget: which interventions
//! students may use (such as crashing a node), how often, and on which nodes.

use super::controls::{Select, problem, remove_button, suggestion, value};
use super::drafts::Form;
use session::Session;
use session::draft::{BudgetRow, budget_verbs};
use yew::prelude::*;

const ADD: &str = ".add-budget";

/// Returns an event handler that edits the budget. From the first edit on, the budget is no longer
/// suggested from the author's solution.
fn on_rows<E: 'static>(
    form: &Form,
    edit: impl Fn(&mut Vec<BudgetRow>, &Session, E) + 'static,
) -> Callback<E> {
    form.on(move |draft, session, event| {
        let rows = draft.budget_rows(session);
        edit(draft.budget.insert(rows), session, event);
    })
}

/// Returns an event handler that edits the row at `index`.
fn on_row<E: 'static>(
    form: &Form,
    index: usize,
    edit: impl Fn(&mut BudgetRow, &Session, E) + 'static,
) -> Callback<E> {
    on_rows(form, move |rows, session, event| {
        if let Some(row) = rows.get_mut(index) {
            edit(row, session, event);
        }
    })
}

pub(super) fn budget(form: &Form) -> Html {
    let rows = form.draft.budget_rows(&form.panel.session);
    let add = on_rows(form, |rows, session, _: MouseEvent| {
        rows.push(BudgetRow::unused(rows, session));
    });
    let reset = form.draft.budget.as_ref().map(|_| form.on(|draft, _, ()| draft.budget = None));
    let source = if rows.is_empty() {
        "Your solution has no interventions."
    } else {
        "Suggested from what your solution uses."
    };
    html! {
        <>
            <h3>{ "Students may use" }</h3>
            <ul class="cards" data-test="make-budget">
                { for rows.iter().enumerate().map(|(index, it)| row(form, index, it)) }
            </ul>
            <div class="row spaced">
                <button class="button small add-budget" data-test="add-budget" onclick={add}>
                    { "Add intervention" }</button>
                { suggestion(source, reset, ADD) }
            </div>
        </>
    }
}

fn row(form: &Form, index: usize, row: &BudgetRow) -> Html {
    let (session, number) = (&form.panel.session, index + 1);
    let on_verb = on_row(form, index, |row, session, verb| row.set_verb(verb, session));
    let on_count = on_row(form, index, |row, _, event: InputEvent| row.count = value(&event));
    let remove = on_rows(form, move |rows, _, ()| {
        if index < rows.len() {
            rows.remove(index);
        }
    });
    html! {
        <li key={index}>
            <div class="row">
                <Select label={format!("Allowed intervention {number}")} test_id="budget-verb"
                    options={budget_verbs(session)} chosen={row.verb.clone()} choose={on_verb} />
                <label class="tick">{ "at most" }
                    <input class="text amount" data-test="budget-count" inputmode="numeric"
                        autocomplete="off" placeholder="no limit" value={row.count.clone()}
                        oninput={on_count} /></label>
                { remove_button(format!("Remove allowed intervention {number}"), ADD, remove) }
            </div>
            { nodes(form, index, row) }
            { problem(row.text(session).err()) }
        </li>
    }
}

fn nodes(form: &Form, index: usize, row: &BudgetRow) -> Html {
    let session = &form.panel.session;
    let name = |code: &str| {
        session.trace.node_by_code(code).map_or(code, |node| session.trace.name(node)).to_string()
    };
    let mut codes: Vec<&str> = row.targets(session).iter().map(|it| it.code.as_str()).collect();
    // A chosen node that the run no longer has stays listed, so that it can be deselected.
    let missing = row.nodes.iter().map(String::as_str).filter(|code| !codes.contains(code));
    codes.extend(missing.collect::<Vec<_>>());
    let chip = |code: &&str| {
        let own = code.to_string();
        let is_chosen = row.nodes.contains(&own);
        let onclick = on_row(form, index, move |row, _, _: MouseEvent| row.toggle_node(&own));
        html! {
            <button class="chip" aria-pressed={is_chosen.to_string()}
                data-test={format!("node-{code}")} {onclick}>{ name(code) }</button>
        }
    };
    let relation = match row.verb.as_str() {
        "drop" | "dup" | "hold" | "deliver" | "delay" | "cut" => "From",
        "split" => "Cutting off",
        _ => "At",
    };
    let chosen: Vec<String> = row.nodes.iter().map(|code| name(code)).collect();
    let chosen = if chosen.is_empty() { "any node".to_string() } else { chosen.join(", ") };
    html! {
        if !codes.is_empty() {
            <details>
                <summary data-test="budget-nodes">{ format!("{relation} {chosen}") }</summary>
                <div class="row choices">{ for codes.iter().map(chip) }</div>
            </details>
        }
    }
}
