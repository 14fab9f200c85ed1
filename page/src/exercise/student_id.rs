//! The student ID form ("Show my task", "Change ID"), which opens a student's own variant of an
//! assignment and remembers the ID. In an embedded assignment, the verdict replaces the form once
//! an ID is entered. The rules for a valid ID are in
//! `crates/course/src/exercise/assignment/student_id.rs`.

use super::copy_links::HandIn;
use super::solve::{attempt_key, failure_label, play_prompt, waiting};
use crate::browser::{href, window};
use crate::computer::AskComputer;
use crate::owner::tab;
use crate::panel::Panel;
use crate::text::{capitalize, prose};
use course::exercise::assignment::{normalize_id, student_of};
use patternscope::guide::offered_links;
use session::Session;
use web_sys::HtmlInputElement;
use yew::prelude::*;

/// Asks for the student ID and opens that student's variant. It is not a `<form>`, because a
/// sandboxed frame may not submit one.
#[component]
pub fn AskForId(panel: &Panel) -> Html {
    let typed = use_state(|| tab().remembered_id().unwrap_or_default());
    let error = use_state(|| None::<String>);
    let field = use_node_ref();
    let open = {
        let (session, error, field) = (panel.session.clone(), error.setter(), field.clone());
        Callback::from(move |()| {
            let Some(field) = field.cast::<HtmlInputElement>() else { return };
            match normalize_id(&field.value()) {
                Ok(student) => {
                    // An embedded run stores nothing in the reader's browser.
                    if !session.embedded() {
                        tab().remember_id(&student);
                    }
                    let variant = href(&offered_links::student_variant(&session, &student));
                    let _ = window().location().set_hash(&variant);
                }
                Err(why) => {
                    error.set(Some(format!("{}.", capitalize(&why))));
                    let _ = field.focus();
                }
            }
        })
    };
    let oninput = {
        let (typed, error) = (typed.setter(), error.setter());
        move |event: InputEvent| {
            typed.set(event.target_unchecked_into::<HtmlInputElement>().value());
            error.set(None);
        }
    };
    let onkeydown = {
        let open = open.clone();
        move |event: KeyboardEvent| {
            if event.key() == "Enter" {
                open.emit(());
            }
        }
    };
    let onchange = {
        let (typed, error, field) = (typed.clone(), error.setter(), field.clone());
        move |()| {
            if let Some(id) = tab().remembered_id().filter(|_| typed.is_empty()) {
                typed.set(id);
            }
            error.set(None);
            let _ = field.cast::<HtmlInputElement>().map(|field| field.focus());
        }
    };
    html! {
        <div class="ask-id" data-test="ask-id">
            if !panel.session.embedded() {
                <AskComputer {onchange} />
            }
            <label for="student-id">{ "Student ID" }</label>
            <input id="student-id" class="text" ref={field} value={(*typed).clone()}
                autocapitalize="none" autocomplete="off" spellcheck="false"
                aria-describedby="student-id-help"
                aria-invalid={error.is_some().to_string()} data-test="student-id"
                {oninput} {onkeydown} />
            <button class="button primary" data-test="open-variant" onclick={open.reform(|_| ())}>
                { "Show my task" }</button>
            if let Some(why) = &*error {
                <p class="notice bad" role="alert" data-test="id-error"><span>{ why }</span></p>
            }
            <p class="hint" id="student-id-help">{ "Use the ID or email address that your \
                teacher has for you. Your hand-in contains it and counts only for that ID." }</p>
        </div>
    }
}

/// The student whose variant is open, with a link back to the form. Empty for other exercises.
pub fn identity(session: &Session) -> Html {
    let id = session.exercise().map_or("", |exercise| &exercise.id);
    let Some(student) = student_of(id) else { return html! {} };
    html! {
        <p class="student" data-test="student">
            <span>{ "Variant for " }<b translate="no">{ student }</b></span>{ " " }
            <a href={href(&offered_links::change_id(session))} data-test="change-id">
                { "Change ID" }</a>
        </p>
    }
}

/// The controls below an embedded assignment's task. They ask for the student ID first. Once it is
/// entered, they show the verdict and the hand-in button.
#[component]
pub fn Embedded(panel: &Panel) -> Html {
    let session = &panel.session;
    let attempt = use_memo(attempt_key(session), |_| session.teaching().attempt());
    let has_student = session.link.exercise.as_deref().and_then(student_of).is_some();
    let Some(attempt) = attempt.as_ref().as_ref().filter(|_| has_student) else {
        return html! { <AskForId ..panel.clone() /> };
    };
    html! {
        <div class="assigned">
            { identity(session) }
            <p role="status" data-test="embedded-verdict">
                { match (session.solving.refusal_reason(), &attempt.unsolved_reason) {
                    (Some(why), _) => html! {
                        <>{ capitalize(why) }{ ". Nothing was changed." }</>
                    },
                    (None, _) if session.solving.awaits_result() => waiting(panel),
                    (None, None) => html! { <><b>{ "Solved." }</b>{ play_prompt(session) }</> },
                    (None, Some(_)) if attempt.budget_used.count == 0 => html! {},
                    (None, Some(why)) => html! {
                        <><b>{ failure_label(session) }</b>{ prose(&capitalize(why)) }{ "." }</>
                    },
                } }
            </p>
            <HandIn panel={panel.clone()}
                solved={attempt.is_solved() && !session.solving.awaits_result()} />
        </div>
    }
}
