//! The "Hand in" section of a student's worksheet, with "Copy hand-in", "Save as a file", the
//! unanswered items and any reason why the student cannot hand in yet. Its "Delete my answers"
//! button is handled in `student.rs`.
//!
//! A hand-in is a link that holds all answers.

use super::controls::{file_name, sentence, url};
use super::copy_link::CopyLink;
use super::student::card_selector;
use crate::browser::{find, focus};
use crate::owner::tab;
use crate::save::save_text;
use crate::storage_warning::STORAGE_WARNING;
use course::worksheet::{Submission, Worksheet};
use saved_work::ownership::{PracticeCodePolicy, Work};
use std::rc::Rc;
use web_sys::{ScrollIntoViewOptions, ScrollLogicalPosition};
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub struct Props {
    pub sheet: Rc<Worksheet>,
    pub submission: Submission,
    /// The indices of the challenges for which the browser has practice code.
    pub practiced: Vec<usize>,
    /// Deletes the student's work.
    pub clear: Callback<PracticeCodePolicy>,
}

/// The hand-in section.
#[component]
pub fn HandIn(Props { sheet, submission, practiced, clear }: &Props) -> Html {
    // The link that was last saved as a file, with the status message.
    let saved = use_state(|| None::<(String, String)>);
    // The link that the student last took, in either way.
    let taken = use_state(|| None::<String>);
    let is_asking = use_state(|| false);
    let is_unfolded = use_state(|| false);
    let problems = submission.problems_with_id_label(&sheet.id_label_in_messages());
    let link = problems.is_empty().then(|| url(&submission.to_link()));
    // Both buttons lead to the first problem, or else unfold "Delete my answers".
    let follow_up = {
        let (is_unfolded, is_ready) = (is_unfolded.setter(), link.is_some());
        let item = problems.first().and_then(|problem| problem.item);
        Callback::from(move |()| match item {
            Some(at) => _ = focus(&card_selector(at)),
            None => is_unfolded.set(is_ready),
        })
    };
    use_effect_with((*saved).clone(), |saved| {
        if saved.is_some() {
            reveal_delete();
        }
    });
    let practice = use_state(|| PracticeCodePolicy::Delete);
    let take = {
        let (taken, link, work) =
            (taken.setter(), link.clone(), Work::Answers(sheet.fingerprint()));
        Callback::from(move |()| {
            tab().report_exported(&work);
            taken.set(link.clone());
        })
    };
    let has_answers = submission.answers.iter().any(|answer| !answer.is_blank());
    let is_last_copy = has_answers && (link.is_none() || *taken != link);
    let chosen = *practice;
    let delete = clear.reform(move |_: MouseEvent| chosen);
    let ask = |is_open| {
        let is_asking = is_asking.setter();
        Callback::from(move |_: MouseEvent| is_asking.set(is_open))
    };
    let status = match &*saved {
        Some((saved, status)) if Some(saved) == link.as_ref() => status.as_str(),
        Some(_) => "There are changes since you saved the file.",
        None => "",
    };
    let save = {
        let (saved, link, follow_up) = (saved.setter(), link.clone(), follow_up.clone());
        let take = take.clone();
        let name = file_name(&format!("hand-in {} {}", submission.student_id, sheet.title));
        move |_: MouseEvent| {
            if let Some(link) = &link {
                let status = save_text(&name, "text/plain", &format!("{link}\n"));
                saved.set(Some((link.clone(), status)));
                take.emit(());
            }
            follow_up.emit(());
        }
    };
    html! {
        <section class="card hand-in" tabindex="-1" aria-labelledby="hand-in">
            <h2 id="hand-in">{ "Hand in" }</h2>
            { unanswered_items(sheet, submission) }
            <>{ for problems.iter().map(|problem| html! {
                <p class="notice warn" data-test="problem">
                    { sentence(&format!("you cannot hand in yet: {problem}")) }</p>
            }) }</>
            <CopyLink label="Copy hand-in" url={link} onclick={follow_up}
                onshown={|()| reveal_delete()} oncopied={take}
                copied="Copied. Send this link to your teacher, because nothing is sent for you.">
                <button class="button" data-test="save-hand-in" onclick={save}>
                    { "Save as a file" }</button>
            </CopyLink>
            <p class="status" role="status" data-test="saved">{ status }</p>
            <p class="hint" data-test="storage-warning">{ STORAGE_WARNING }</p>
            <details open={*is_unfolded}>
                <summary>{ "On a shared computer" }</summary>
                <p>{ "After you have handed in, remove this ID and its name, answers and code \
                    from this browser. This cannot be undone." }</p>
                if !practiced.is_empty() { { practice_choice(sheet, practiced, &practice) } }
                <button class="button" data-test="clear"
                    onclick={if is_last_copy { ask(true) } else { delete.clone() }}>
                    { "Delete my answers" }</button>
                if *is_asking && is_last_copy {
                    <p class="notice warn last-copy" role="alert">
                        <span>{ "You have not copied or saved these answers since you opened this \
                            page or last changed them, so this may be the only copy." }</span>
                        <button class="button small" data-test="clear-anyway" onclick={delete}>
                            { "Delete anyway" }</button>
                        <button class="button small" onclick={ask(false)}>{ "Cancel" }</button>
                    </p>
                }
            </details>
        </section>
    }
}

/// Scrolls "Delete my answers" into view.
fn reveal_delete() {
    if let Some(details) = find(".hand-in details") {
        let options = ScrollIntoViewOptions::new();
        options.set_block(ScrollLogicalPosition::Nearest);
        details.scroll_into_view_with_scroll_into_view_options(&options);
    }
}

/// The checkbox that makes "Delete my answers" remove practice code too.
fn practice_choice(
    sheet: &Worksheet,
    items: &[usize],
    choice: &UseStateHandle<PracticeCodePolicy>,
) -> Html {
    let titles: Vec<String> =
        items.iter().map(|at| format!("“{}”", sheet.items[*at].title)).collect();
    let is_checked = **choice == PracticeCodePolicy::Delete;
    let toggled = if is_checked { PracticeCodePolicy::Keep } else { PracticeCodePolicy::Delete };
    let choice = choice.setter();
    html! {
        <label class="tick">
            <input type="checkbox" checked={is_checked} data-test="clear-practice"
                onchange={move |_: Event| choice.set(toggled)} />
            { format!("Also delete the practice code for {}", titles.join(", ")) }
        </label>
    }
}

fn unanswered_items(sheet: &Worksheet, submission: &Submission) -> Html {
    let unanswered: Vec<usize> =
        (0..sheet.items.len()).filter(|at| !submission.has_answered(sheet, *at)).collect();
    if unanswered.is_empty() {
        return html! { <p>{ "Every item is done. One link holds all your answers." }</p> };
    }
    let button = |at: usize| {
        html! {
            <button class="chip" aria-label={format!("Go to item {}", at + 1)}
                onclick={move |_: MouseEvent| _ = focus(&card_selector(at))}>{ at + 1 }</button>
        }
    };
    html! {
        <p class="actions" data-test="open-items">{ "Items still to do:" }
            { for unanswered.into_iter().map(button) }</p>
    }
}
