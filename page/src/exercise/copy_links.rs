//! The buttons that copy an exercise's links. "Copy hand-in" gives a student the link that contains
//! their solution. "Copy assignment link" gives a lecturer the link to send to a class. That button
//! comes with a "Practice only" warning if students could copy from each other.

use crate::browser::{href, window};
use crate::clipboard::copy;
use crate::owner::tab;
use crate::panel::Panel;
use course::exercise::assignment::{practice_reason, student_of, variant_count};
use lesson::link::Link;
use patternscope::guide::offered_links;
use saved_work::ownership::{Saved, Work};
use std::rc::Rc;
use web_sys::HtmlInputElement;
use yew::prelude::*;

const NO_VARIANTS: &str = "This exercise has no variants, so everyone gets the same task, and \
    students can share a solution.";

/// The state of a button that copies a link.
struct CopyState {
    url: Rc<str>,
    onclick: Callback<MouseEvent>,
    /// Whether the browser has copied this URL, or `None` before the first click.
    is_copied: Option<bool>,
}

#[hook]
fn use_copy(link: &Link) -> CopyState {
    let last = use_state(|| None::<(Rc<str>, bool)>);
    let address = window().location().href().unwrap_or_default();
    let page = address.split('#').next().unwrap_or_default();
    let url: Rc<str> = format!("{page}{}", href(link)).into();
    let onclick = {
        let (last, url) = (last.setter(), url.clone());
        Callback::from(move |_| {
            let (last, copied) = (last.clone(), url.clone());
            copy(
                &url,
                Callback::from(move |is_copied| last.set(Some((copied.clone(), is_copied)))),
            );
        })
    };
    let is_copied =
        last.as_ref().filter(|(copied, _)| *copied == url).map(|(_, is_copied)| *is_copied);
    CopyState { url, onclick, is_copied }
}

impl CopyState {
    /// Shows `confirmation`, or the URL in a field named `label` if the browser did not copy it.
    fn status(&self, confirmation: &'static str, label: &'static str) -> Html {
        let onfocus = |it: FocusEvent| it.target_unchecked_into::<HtmlInputElement>().select();
        match self.is_copied {
            None => html! {},
            Some(true) => html! { confirmation },
            Some(false) => html! {
                <>
                    <b class="tone-bad">{ "Not copied. " }</b>
                    { "The browser did not allow it, so copy the link from this field." }
                    <input class="text mono" readonly=true aria-label={label}
                        value={self.url.to_string()} {onfocus} />
                </>
            },
        }
    }
}

#[derive(Properties, Clone, PartialEq)]
pub struct HandInProps {
    pub panel: Panel,
    pub solved: bool,
}

/// Copies the hand-in link, which holds only the exercise and the learner's changes.
#[component]
pub fn HandIn(HandInProps { panel, solved }: &HandInProps) -> Html {
    let link = panel.session.teaching().hand_in_link();
    let copy_state = use_copy(&link);
    // Check the link's interventions too, because `budget_used` omits those that the exercise
    // allows without a limit.
    let is_begun = !link.interventions.is_empty()
        || panel.session.teaching().attempt().is_some_and(|attempt| attempt.budget_used.count > 0);
    // Outside a worksheet, only the address has the work on an assignment.
    let student = link.exercise.as_deref().and_then(student_of);
    let is_own = student.is_some() && student == tab().remembered_id().as_deref();
    let is_in_address = !panel.session.embedded() && tab().student_sheet().is_none();
    let is_at_risk = is_own && is_in_address && is_begun && copy_state.is_copied != Some(true);
    use_effect_with(is_at_risk, |is_at_risk| {
        let report = |saved| tab().report_in_tab(&Work::Named("assignment".into()), saved);
        if *is_at_risk {
            report(Saved::InMemory);
        }
        move || report(Saved::Nothing)
    });
    let (label, confirmation) = if is_begun {
        ("Copy hand-in", "Copied. Send this link to your teacher.")
    } else {
        ("Copy link", "Copied: a link to this exercise.")
    };
    html! {
        <>
            <button class={classes!("button", "own-hand-in", "next", solved.then_some("primary"))}
                data-test="hand-in" onclick={&copy_state.onclick}>{ label }</button>
            <span class="copied" role="status" data-test="handed">
                { copy_state.status(confirmation, "Your hand-in") }</span>
        </>
    }
}

#[derive(Properties, Clone, PartialEq)]
pub struct AssignProps {
    pub pattern: &'static str,
    /// The pattern's `exercises.txt`.
    pub exercises: &'static str,
    /// The id of the built-in exercise to assign.
    pub id: String,
}

/// Copies the link for a class, and says whether each student gets a variant. Warns if students
/// could still copy each other's solutions.
#[component]
pub fn Assign(AssignProps { pattern, exercises, id }: &AssignProps) -> Html {
    let copy_state = use_copy(&offered_links::for_class(pattern, exercises, id));
    let hint = if variant_count(exercises, id) > 0 {
        "An assignment link asks each student for their ID and gives them a variant of this \
         exercise."
    } else {
        NO_VARIANTS
    };
    html! {
        <>
            <p class="hint" data-test="assignment-hint">{ hint }</p>
            if let Some(why) = practice_reason(exercises, id) {
                <p class="notice warn" data-test="practice-only">
                    <span><b>{ "Practice only. " }</b>{ why }
                        { " Students can copy it from each other." }</span></p>
            }
            <button class="button" data-test="copy-assignment" onclick={&copy_state.onclick}>
                { "Copy assignment link" }</button>
            <p class="copied" role="status" data-test="assignment-copied">
                { copy_state.status("Copied. Send this link to your students.", "Assignment link") }
            </p>
        </>
    }
}
