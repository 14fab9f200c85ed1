//! The form on the grading page, where the lecturer pastes or attaches the exercises and the
//! hand-ins. It has "Grade the class" with a progress bar. `keeping.rs` adds the buttons that save,
//! open and clear the marking.

use super::results::summary;
use super::uploads::chosen;
use super::{Grading, Input, Msg, Pass, State};
use crate::widgets::icon::icon;
use crate::widgets::progress_bar::ProgressBar;
use grading::marking::Attachment;
use web_sys::{HtmlInputElement, HtmlTextAreaElement};
use yew::html::Scope;
use yew::prelude::*;

const TASKS_EXAMPLE: &str = "quorum?exercise=stale-read\nlease?exercise=old-price.assigned";
const LIST_EXAMPLE: &str = "Name,Student ID,Link\nAda,s1001,https://…/#/quorum?exercise=…";

/// The button with which files were chosen. A worksheet or a marking is also recognized by its
/// content.
#[derive(Copy, Clone, PartialEq, Eq)]
pub enum Choice {
    Worksheet,
    Files,
    Folder,
    Marking,
}

impl Grading {
    pub(super) fn form(&self, link: &Scope<Grading>) -> Html {
        let inputs = &self.desk.marking.inputs;
        let typed = link.callback(|event: InputEvent| {
            Msg::Input(Input::Tasks(event.target_unchecked_into::<HtmlTextAreaElement>().value()))
        });
        let pasted = link.callback(|event: InputEvent| {
            Msg::Input(Input::Pasted(event.target_unchecked_into::<HtmlTextAreaElement>().value()))
        });
        let is_busy = !matches!(self.state, State::Idle | State::Done(..));
        let toggle = move |_| Msg::Pass(if is_busy { Pass::Cancel } else { Pass::Start });
        html! {
            <section class="card">
                <div class="beside">
                    <div>
                        <label class="own"><b>{ "1. What you assigned" }</b>
                            { "Links to exercises or challenges, one per line, or a worksheet" }
                            <textarea rows="4" wrap="off" spellcheck="false"
                                class="mono mark-exercise"
                                data-test="mark-exercise" placeholder={TASKS_EXAMPLE}
                                value={inputs.worksheet_or_links.clone()} oninput={typed} /></label>
                        <p class="row">
                            { file_button(link, Choice::Worksheet) }
                            <a href="#/worksheet">{ "Build a worksheet" }</a>
                        </p>
                    </div>
                    <div>
                        <label class="own"><b>{ "2. What students handed in" }</b>
                            { "Links with names, or Canvas’s or Moodle’s download and class list" }
                            <textarea rows="4" wrap="off" spellcheck="false" class="mono"
                                data-test="mark-list" placeholder={LIST_EXAMPLE}
                                ref={self.pasted.clone()} oninput={pasted} /></label>
                        <p class="row">
                            { file_button(link, Choice::Files) }
                            { file_button(link, Choice::Folder) }
                            <span class="hint">{ "or drop them on this page." }</span>
                        </p>
                        <ul class="row attached">{ attached(link, &inputs.files) }</ul>
                        if let Some(files) = self.removed.last() {
                            <button class="button small" data-test="mark-restore"
                                onclick={link.callback(|_| Msg::Input(Input::Restore))}>
                                { format!("Restore {}", group_name(files)) }</button>
                        }
                    </div>
                </div>
                if let Some(exercise) = self.offered.clone() {
                    <p class="notice ask" data-test="mark-offer">
                        <span>{ "The form has your earlier marking, not the exercise that you came \
                            from." }</span>
                        <button class="button small"
                            onclick={link.callback(move |_| {
                                Msg::Input(Input::Offered(exercise.clone()))
                            })}>
                            { "Use that exercise" }</button>
                    </p>
                } else {
                    { self.draft_offer(link) }
                }
                <div class="row run">
                    <button class="button primary" data-test="mark" disabled={self.reading > 0}
                        onclick={link.callback(toggle)}>
                        { if is_busy { "Stop" } else { "Grade the class" } }</button>
                    <p role="status" data-test="mark-news">{ self.news() }</p>
                    if let State::Grading(grader, _) = &self.state {
                        <ProgressBar label="Grading" fraction={fraction(grader.progress())} />
                    } else if let State::Testing { waiting, count, .. } = &self.state {
                        <ProgressBar label="Testing the code"
                            fraction={fraction((count - waiting.len(), *count))} />
                    }
                </div>
                for note in &self.file_notes {
                    <p class="notice info" role="status" data-test="file-note">
                        <span>{ note }</span></p>
                }
                if let (Some(heading), State::Done(..)) = (&self.missing_column, &self.state) {
                    <p class="notice warn" data-test="mark-no-column"><span>{ format!("The list \
                        has no column “{heading}”, so the student IDs were detected.") }</span></p>
                }
                { self.error_notice() }
                { self.keeping(link) }
            </section>
        }
    }

    pub(super) fn error_notice(&self) -> Html {
        html! {
            if let Some(error) = &self.error {
                <p class="notice bad" role="alert" data-test="mark-error"><span>{ error }</span></p>
            }
        }
    }

    fn news(&self) -> String {
        match &self.state {
            _ if self.reading > 0 => "Reading the files…".to_string(),
            State::Idle => String::new(),
            State::Loading(..) => "Loading the patterns…".to_string(),
            State::Examining { .. } | State::Grading(..) => "Grading…".to_string(),
            State::Testing { waiting, count, .. } => {
                format!("Testing the code: {} of {count} programs are done.", count - waiting.len())
            }
            State::Done(_, marked) => summary(&marked.book),
        }
    }
}

fn fraction((done, all): (usize, usize)) -> f64 {
    done as f64 / all.max(1) as f64
}

/// A button for choosing files.
pub(super) fn file_button(link: &Scope<Grading>, choice: Choice) -> Html {
    let (label, test) = match choice {
        Choice::Worksheet => ("Choose a worksheet's file", "mark-sheet"),
        Choice::Files => ("Choose files", "mark-file"),
        Choice::Folder => ("Choose a folder", "mark-folder"),
        Choice::Marking => ("Open a saved marking", "mark-saved"),
    };
    let onchange = link.callback(move |event: Event| {
        let field: HtmlInputElement = event.target_unchecked_into();
        let sources = chosen(field.files());
        // Clear the input, so that the same file can be chosen again.
        field.set_value("");
        Msg::Input(Input::Files(choice, sources))
    });
    let is_marking = choice == Choice::Marking;
    html! {
        <label class={classes!("button", is_marking.then_some("small"))}>{ label }
            <input class="hidden" type="file" multiple={!is_marking} data-test={test} {onchange}
                webkitdirectory={choice == Choice::Folder} /></label>
    }
}

/// A chip for each attached file or folder.
fn attached(link: &Scope<Grading>, files: &[Attachment]) -> Html {
    let mut start = 0;
    let chip = |group: &[Attachment]| {
        let (range, name) = (start..start + group.len(), group_name(group));
        start = range.end;
        // The second click of a double click would hit the chip that has moved up.
        let onclick = link.batch_callback(move |event: MouseEvent| {
            (event.detail() < 2).then(|| Msg::Input(Input::Remove(range.clone())))
        });
        html! {
            <li class="chip" data-test="mark-attached">{ &name }
                <button class="button square small bare" aria-label={format!("Remove {name}")}
                    {onclick}>{ icon("cross") }</button>
            </li>
        }
    };
    let groups =
        files.chunk_by(|a, b| folder(&a.path).is_some_and(|it| folder(&b.path) == Some(it)));
    groups.map(chip).collect()
}

/// Returns the name of a single file, or of the folder that holds `group`.
fn group_name(group: &[Attachment]) -> String {
    let path = &group[0].path;
    match (folder(path), group.len()) {
        (None, _) => path.clone(),
        (Some(folder), 1) => format!("{folder} (1 file)"),
        (Some(folder), count) => format!("{folder} ({count} files)"),
    }
}

fn folder(path: &str) -> Option<&str> {
    Some(path.split_once('/')?.0)
}
