//! The form on the grading page, where the lecturer pastes or attaches the exercises and the
//! hand-ins. It has "Grade the class" with a progress bar, "Clear" with a confirmation, and a
//! warning if the browser cannot store everything.

use super::results::summary;
use super::{Attachment, Grading, Msg, State};
use crate::widgets::icon::icon;
use crate::widgets::progress_bar::ProgressBar;
use web_sys::{File, FileList, HtmlInputElement, HtmlTextAreaElement};
use yew::html::Scope;
use yew::prelude::*;

const TASKS_EXAMPLE: &str = "quorum?exercise=stale-read\nlease?exercise=old-price.assigned";
const LIST_EXAMPLE: &str = "Name,Student ID,Link\nAda,s1001,https://…/#/quorum?exercise=…";

impl Grading {
    pub(super) fn form(&self, link: &Scope<Grading>) -> Html {
        let typed = link.callback(|event: InputEvent| {
            Msg::Tasks(event.target_unchecked_into::<HtmlTextAreaElement>().value())
        });
        let pasted = link.callback(|event: InputEvent| {
            Msg::Pasted(event.target_unchecked_into::<HtmlTextAreaElement>().value())
        });
        let is_busy = !matches!(self.state, State::Idle | State::Done(..));
        let toggle = move |_| if is_busy { Msg::Cancel } else { Msg::Grade };
        html! {
            <section class="card">
                <div class="beside">
                    <div>
                        <label class="own"><b>{ "1. What you assigned" }</b>
                            { "Links to exercises, one per line, or a worksheet" }
                            <textarea rows="4" wrap="off" spellcheck="false" class="mono"
                                data-test="mark-exercise" placeholder={TASKS_EXAMPLE}
                                value={self.inputs.tasks.clone()} oninput={typed} /></label>
                        <p class="row">
                            { file_button(link, "Choose a worksheet's file", "mark-sheet") }
                            <a href="#/worksheet">{ "Build a worksheet" }</a>
                        </p>
                    </div>
                    <div>
                        <label class="own"><b>{ "2. What students handed in" }</b>
                            { "A CSV export, or one name and link per line" }
                            <textarea rows="4" wrap="off" spellcheck="false" class="mono"
                                data-test="mark-list" placeholder={LIST_EXAMPLE}
                                ref={self.pasted.clone()} oninput={pasted} /></label>
                        <p class="row">
                            { file_button(link, "Choose files", "mark-file") }
                            <span class="hint">{ "or drop them on this page" }</span>
                        </p>
                        <ul class="row attached">
                            for (at, it) in self.inputs.files.iter().enumerate() {
                                { file(link, at, it) }
                            }
                        </ul>
                    </div>
                </div>
                <div class="row run">
                    <button class="button primary" data-test="mark"
                        onclick={link.callback(toggle)}>
                        { if is_busy { "Stop" } else { "Grade the class" } }</button>
                    <p role="status" data-test="mark-news">{ self.status() }</p>
                    if let State::Grading(grader, _) = &self.state {
                        <ProgressBar label="Grading" fraction={fraction(grader.progress())} />
                    } else if let State::Testing { progress, .. } = &self.state {
                        <ProgressBar label="Testing the code" fraction={fraction(*progress)} />
                    }
                </div>
                if self.inputs.size() > 0 || !self.manual_points.0.is_empty() {
                    { self.storage_notice(link) }
                }
                if let Some(error) = &self.error {
                    <p class="notice bad" role="alert" data-test="mark-error">
                        <span>{ error }</span></p>
                }
            </section>
        }
    }

    /// The note on how long the lecturer's work is kept, and a button that clears the work. The
    /// button asks for confirmation first.
    fn storage_notice(&self, link: &Scope<Grading>) -> Html {
        let (class, note) = if self.are_inputs_stored && self.are_points_stored {
            ("hint", "This tab keeps the list and your points until you close it.")
        } else {
            (
                "notice warn",
                "The browser cannot store all of this. You can visit other pages of \
                the lab, but save the grades before you reload or close this tab.",
            )
        };
        html! {
            <div class="row run">
                <button class="button small" data-test="mark-clear"
                    onclick={link.callback(|_| Msg::ToggleClear)}>
                    { if self.is_asking_to_clear { "Cancel" } else { "Clear" } }</button>
                if self.is_asking_to_clear {
                    <button class="button small" data-test="mark-clear-all"
                        onclick={link.callback(|_| Msg::Clear)}>
                        { "Clear the form and all your points" }</button>
                } else {
                    <p {class} data-test="mark-kept"><span>{ note }</span></p>
                }
            </div>
        }
    }

    fn status(&self) -> String {
        match &self.state {
            State::Idle => String::new(),
            State::Loading(..) => "Loading the patterns…".to_string(),
            State::Grading(..) => "Grading…".to_string(),
            State::Testing { progress: (done, all), .. } => {
                format!("Testing the code: {done} of {all} programs are done.")
            }
            State::Done(_, book) => summary(book),
        }
    }
}

fn fraction((done, all): (usize, usize)) -> f64 {
    done as f64 / all.max(1) as f64
}

pub(super) fn files(list: Option<FileList>) -> Vec<File> {
    list.iter().flat_map(|all| (0..all.length()).filter_map(|at| all.item(at))).collect()
}

/// A button for choosing files. A worksheet is recognized by its content, whichever button is used.
fn file_button(link: &Scope<Grading>, label: &'static str, test: &'static str) -> Html {
    let onchange = link.callback(|event: Event| {
        let field: HtmlInputElement = event.target_unchecked_into();
        let chosen = files(field.files());
        // Clear the input, so that the same file can be chosen again.
        field.set_value("");
        Msg::Files(chosen)
    });
    html! {
        <label class="button">{ label }
            <input class="hidden" type="file" multiple=true data-test={test} {onchange} /></label>
    }
}

fn file(link: &Scope<Grading>, at: usize, file: &Attachment) -> Html {
    html! {
        <li class="chip" data-test="mark-attached">{ &file.name }
            <button class="button square small bare" aria-label={format!("Remove {}", file.name)}
                onclick={link.callback(move |_| Msg::Remove(at))}>{ icon("cross") }</button>
        </li>
    }
}
