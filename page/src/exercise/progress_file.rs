//! The "Your progress" card on the page that lists all exercises. One button exports the reader's
//! progress to a file. Another button imports such a file (`session::ownership`).

use crate::computer::AskComputer;
use crate::owner::tab;
use crate::saved_progress::save_file;
use crate::text::capitalize;
use crate::text_file::{TextFile, read_text};
use lesson::link::Link;
use patternscope::guide::Page;
use saved_work::ownership::ImportResult;
use web_sys::HtmlInputElement;
use yew::prelude::*;

const CARD_ID: &str = "your-progress";

/// Returns the link that scrolls to the card.
pub fn link() -> Link {
    Link::of(Page::Exercises.name()).with_param("entry", Some(CARD_ID))
}

#[derive(Properties, PartialEq)]
pub(super) struct ProgressFileProps {
    pub(super) on_import: Callback<()>,
}

/// Exports and imports progress, to move it to another browser or to back it up.
#[component]
pub(super) fn ProgressFile(ProgressFileProps { on_import }: &ProgressFileProps) -> Html {
    let status = use_state(String::new);
    let field = use_node_ref();
    let save = {
        let status = status.setter();
        move |_: MouseEvent| status.set(save_file())
    };
    let choose = {
        let field = field.clone();
        move |_: MouseEvent| {
            if let Some(field) = field.cast::<HtmlInputElement>() {
                field.click();
            }
        }
    };
    let onchange = {
        let (status, on_import) = (status.setter(), on_import.clone());
        move |event: Event| {
            let field: HtmlInputElement = event.target_unchecked_into();
            let (status, on_import) = (status.clone(), on_import.clone());
            let import = move |file: Result<TextFile, String>| match file {
                Ok(file) => {
                    status.set(file.with_note(describe(tab().import_progress(&file.text))));
                    on_import.emit(());
                }
                Err(why) => {
                    let why = capitalize(why.trim_end_matches('.'));
                    status.set(format!("{why}. Nothing was changed."));
                }
            };
            read_chosen_file(&field, Callback::from(import));
        }
    };
    html! {
        <section class="card keep" id={CARD_ID}>
            <h2>{ "Your progress" }</h2>
            <p>{ "It is kept in this browser only. Save it to a file to take it along." }</p>
            <p class="row">
                <button class="button" data-test="save-progress" onclick={save}>{ "Save to a file" }
                </button>
                <button class="button" data-test="read-progress" onclick={choose}>
                    { "Read a file" }</button>
                <input ref={field} type="file" accept=".json,application/json" hidden=true
                    data-test="progress-file" {onchange} />
            </p>
            <p role="status" data-test="progress-news">{ &*status }</p>
            <AskComputer onchange={on_import} />
        </section>
    }
}

fn describe(import: ImportResult) -> &'static str {
    match import {
        ImportResult::Merged => {
            "The file was added to your progress. Your results, code and answers were kept."
        }
        ImportResult::ReplacedDamaged => {
            "Your progress is as it was in the file. The progress in this browser was damaged, \
             and has been replaced."
        }
        ImportResult::UnreadableFile => {
            "This file holds no progress that this version can read. Nothing was changed."
        }
        ImportResult::NewerSaved => {
            "A newer version of the lab saved the progress in this browser. Nothing was changed. \
             Reload the page, and try again."
        }
        ImportResult::StorageRefused => {
            "This browser's storage is full or blocked. Nothing was changed."
        }
        ImportResult::Occupied => {
            "The file has work that would replace other work, such as your marking. Save that and \
             delete it, and then try again."
        }
    }
}

/// Reads the chosen file and clears the input, so that the same file can be chosen again.
fn read_chosen_file(field: &HtmlInputElement, notify: Callback<Result<TextFile, String>>) {
    let Some(file) = field.files().and_then(|files| files.get(0)) else { return };
    field.set_value("");
    read_text(file, notify);
}
