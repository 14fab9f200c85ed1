//! Opens, restores and deletes whole drafts, and asks before the last copy of one goes. The rules
//! are in `crates/saved_work/src/ownership/builder.rs`.

use super::Builder;
use super::open::ready;
use crate::owner::tab;
use crate::save::save_text;
use crate::worksheet::controls::file_name;
use course::worksheet::Worksheet;
use saved_work::ownership::StorageKey;
use yew::prelude::*;

pub enum DraftMsg {
    /// Replace the draft with this worksheet, and show this status message.
    Open(Worksheet, String),
    /// Swap the draft with the previous one.
    Undo,
    /// Show a question, or withdraw it.
    Ask(Option<Question>),
    /// Do what the question asks.
    Confirm,
    /// Store this draft in the place of an unreadable one.
    Overwrite,
    /// Go on with a stored draft that lacks later changes.
    AcceptOlder,
    /// The user has said whose computer this is.
    Answered,
    /// Another tab has changed the browser's storage, so the draft may have changed.
    Reload,
}

/// An action that deletes work, and so waits for confirmation.
pub enum Question {
    Delete,
    /// Open `sheet`, which deletes the previous draft, whose file is `lost`.
    Open {
        sheet: Worksheet,
        status: String,
        lost: String,
    },
}

impl Builder {
    pub(super) fn handle_draft(&mut self, msg: DraftMsg) {
        match msg {
            DraftMsg::Open(sheet, status) => self.open(sheet, status, None),
            DraftMsg::Undo => {
                tab().restore_builder_draft(&ready());
                self.show_stored("Restored the previous draft.".to_string());
            }
            DraftMsg::Ask(question) => self.ask(question),
            DraftMsg::Confirm => match self.question.take() {
                Some(Question::Open { sheet, status, lost }) => {
                    self.open(sheet, status, Some(&lost));
                }
                Some(Question::Delete) => {
                    tab().delete_builder_draft();
                    self.removals.clear();
                    self.is_checked = false;
                    self.show_stored("Deleted the draft.".to_string());
                }
                None => {}
            },
            DraftMsg::Overwrite => {
                tab().overwrite_builder_draft(&self.sheet);
                self.read_stored();
            }
            DraftMsg::AcceptOlder => {
                tab().save_builder_draft(&self.sheet, None);
                self.show_stored("This is the older draft.".to_string());
            }
            DraftMsg::Answered => {
                self.read_stored();
                self.focus = Some("[data-field=title], .show-older-draft".to_string());
            }
            DraftMsg::Reload => {}
        }
    }

    /// Takes in a draft that another tab has stored, and returns whether there is one.
    pub(super) fn reload(&mut self) -> bool {
        let has_changed = stored_draft() != self.stored;
        if has_changed {
            self.read_stored();
            self.question = None;
        }
        has_changed
    }

    fn read_stored(&mut self) {
        (self.sheet, self.stored, self.expanded) = (tab().builder_draft(), stored_draft(), None);
    }

    fn show_stored(&mut self, status: String) {
        self.read_stored();
        self.status = status;
        self.ask(None);
    }

    fn ask(&mut self, question: Option<Question>) {
        let target = if question.is_some() { ".draft-question" } else { "#items" };
        (self.question, self.focus) = (question, Some(target.to_string()));
    }

    /// Replaces the draft with `sheet`. Asks first if that deletes any other file than `given_up`.
    fn open(&mut self, sheet: Worksheet, status: String, given_up: Option<&str>) {
        if sheet.to_link() == self.sheet.to_link() && sheet == sheet.without_keys() {
            // The lecturer opened the students' link to this same draft. Keep the draft, because
            // the link lacks the answer keys.
            return self.show_stored("This worksheet is already open.".to_string());
        }
        let ready = ready();
        let lost = tab().endangered_draft(&sheet, &ready);
        if let Some(lost) = lost.filter(|it| Some(it.as_str()) != given_up) {
            return self.ask(Some(Question::Open { sheet, status, lost }));
        }
        tab().replace_builder_draft(&sheet, &ready);
        self.is_checked = !sheet.items.is_empty();
        self.show_stored(status);
    }

    pub(super) fn confirmation(&self, send: &Callback<DraftMsg>) -> Html {
        let (text, label, lost) = match &self.question {
            None => return Html::default(),
            Some(Question::Delete) => {
                let previous = tab().previous_builder_draft();
                let also = previous.map(|it| format!(" and the previous one, {}", name(&it)));
                let text = format!(
                    "Delete this draft{}? Files that you have saved stay.",
                    also.unwrap_or_default()
                );
                (text, "Delete", None)
            }
            Some(Question::Open { lost, .. }) => {
                let previous = Worksheet::from_draft(lost).unwrap_or_default();
                let text = format!(
                    "The builder keeps one previous draft, so {} takes the place of {}, which is \
                     deleted.",
                    name(&self.sheet),
                    name(&previous)
                );
                let file = file_name(&format!("worksheet {}", previous.title));
                (text, "Delete it and go on", Some(save_button(file, lost.clone())))
            }
        };
        html! {
            <p class="notice warn ask draft-question" role="alert" tabindex="-1"
                data-test="draft-question">
                <span>{ text }</span>
                { for lost }
                <button class="button small" data-test="draft-confirm"
                    onclick={send.reform(|_: MouseEvent| DraftMsg::Confirm)}>{ label }</button>
                <button class="button small" data-test="draft-cancel"
                    onclick={send.reform(|_: MouseEvent| DraftMsg::Ask(None))}>{ "Cancel" }</button>
            </p>
        }
    }
}

/// Returns the draft's text in the storage.
pub(super) fn stored_draft() -> Option<String> {
    tab().get(StorageKey::BuilderDraft)
}

fn name(sheet: &Worksheet) -> String {
    match sheet.title.trim() {
        "" => "an untitled draft".to_string(),
        title => format!("“{title}”"),
    }
}

fn save_button(name: String, file: String) -> Html {
    let onclick = move |_: MouseEvent| drop(save_text(&name, "text/plain", &file));
    html! {
        <button class="button small" data-test="save-draft" {onclick}>{ "Save it as a file" }
        </button>
    }
}

pub(super) fn previous_button(send: &Callback<DraftMsg>) -> Html {
    let Some(previous) = tab().previous_builder_draft() else { return Html::default() };
    html! {
        <button class="button small" data-test="undo" title={previous.title}
            onclick={send.reform(|_: MouseEvent| DraftMsg::Undo)}>
            { "Restore the previous draft" }</button>
    }
}

pub(super) fn unreadable_warning(send: &Callback<DraftMsg>) -> Html {
    let Some(file) = tab().unreadable_builder_draft() else { return Html::default() };
    html! {
        <p class="notice warn ask" role="alert" data-test="unreadable-draft">
            <span>{ "The draft in this browser is damaged, or from a newer version of the lab. \
                Until you replace it, your changes stay in this tab." }</span>
            { save_button("worksheet-draft.txt".to_string(), file) }
            <button class="button small" data-test="overwrite-draft"
                onclick={send.reform(|_: MouseEvent| DraftMsg::Overwrite)}>{ "Replace it" }</button>
        </p>
    }
}

/// The notice that takes the place of the editor while the stored draft is outdated.
pub(super) fn older_notice(send: &Callback<DraftMsg>) -> Html {
    html! {
        <p class="notice warn ask" role="alert" data-test="older-draft">
            <span>{ "The browser could not keep your latest changes, so it has only an older \
                draft. If another tab still has them, go on there." }</span>
            <button class="button small show-older-draft" data-test="show-older-draft"
                onclick={send.reform(|_: MouseEvent| DraftMsg::AcceptOlder)}>
                { "Go on with the older draft" }</button>
        </p>
    }
}
