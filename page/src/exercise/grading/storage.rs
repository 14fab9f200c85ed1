//! Connects the marking to the browser's storage, and says how much of it the device keeps. The
//! rules are in `crates/course/src/exercise/gradebook/marking/desk.rs`.
//!
//! A marking that the device does not keep stays in memory while the user visits other pages.

use super::files::Place;
use super::form::{Choice, file_button};
use super::{Export, Grading, Msg, Question};
use crate::browser::window;
use crate::storage_warning::STORAGE_WARNING;
use course::exercise::gradebook::marking::{MarkingSession, SaveStatus, Store};
use std::cell::RefCell;
use web_sys::Storage;
use yew::html::Scope;
use yew::prelude::*;

thread_local! {
    static UNSAVED: RefCell<Option<MarkingSession>> = const { RefCell::new(None) };
}

pub(super) enum Browser {
    /// Local storage.
    Device,
    /// Session storage.
    Tab,
}

impl Browser {
    fn storage(&self) -> Option<Storage> {
        match self {
            Browser::Device => window().local_storage().ok()?,
            Browser::Tab => window().session_storage().ok()?,
        }
    }
}

impl Store for Browser {
    fn get(&self, key: &str) -> Option<String> {
        self.storage()?.get_item(key).ok()?
    }

    fn set(&self, key: &str, text: Option<&str>) -> bool {
        let Some(storage) = self.storage() else { return false };
        text.map_or_else(|| storage.remove_item(key), |text| storage.set_item(key, text)).is_ok()
    }
}

/// Returns the marking with which the page opens.
pub(super) fn open() -> MarkingSession {
    let Some(mut desk) = UNSAVED.take() else {
        return MarkingSession::open(&Browser::Device, &Browser::Tab);
    };
    desk.refresh(&Browser::Device);
    desk
}

/// Holds `desk` for a return to the page, unless the device keeps it.
pub(super) fn leave(desk: MarkingSession) {
    UNSAVED.set(Some(desk).filter(|desk| desk.save_status() != SaveStatus::AllSaved));
}

impl Grading {
    /// The buttons that save, open and clear the marking, and the note on where it is kept.
    pub(super) fn keeping(&self, link: &Scope<Grading>) -> Html {
        let has_work = !self.desk.marking.is_empty();
        html! {
            <>
                <div class="row keeping">
                    if has_work {
                        <button class="button small" data-test="save-marking"
                            onclick={link.callback(|_| Msg::Save(Export::Marking))}>
                            { "Save marking as a file" }</button>
                    }
                    { file_button(link, Choice::Marking) }
                    if has_work {
                        <button class="button small" data-test="mark-clear"
                            onclick={link.callback(|_| Msg::Ask(Some(Question::Clear)))}>
                            { "Clear" }</button>
                    }
                    if has_work && self.desk.save_status() == SaveStatus::AllSaved {
                        <p class="hint" data-test="mark-kept">{ "The hand-ins, points and comments \
                            are kept only in this browser, where anyone can open them until you \
                            choose Clear. " }{ STORAGE_WARNING }</p>
                    }
                    <span class="hint" role="status">{ self.status_of(Place::Form) }</span>
                </div>
                if let Some(question) = &self.question { { confirmation(link, question) } }
            </>
        }
    }

    /// The warning that the device does not keep this tab's marking. It stays in view.
    pub(super) fn storage_warning(&self, link: &Scope<Grading>) -> Html {
        let (text, keep, other) = match self.desk.save_status() {
            SaveStatus::AllSaved => return Html::default(),
            SaveStatus::NoRoom => (
                "The browser cannot store all of this. Save the marking as a file before you \
                 reload or close this tab.",
                None,
                None,
            ),
            SaveStatus::ReplacedByOtherTab => (
                "Another tab has changed the marking on this device, so this tab's version is no \
                 longer kept.",
                Some("Keep this tab's"),
                Some("Switch to the other tab's"),
            ),
            SaveStatus::Cleared => (
                "The marking was cleared outside this tab, so this device no longer keeps it.",
                Some("Keep it after all"),
                Some("Clear it here too"),
            ),
            SaveStatus::Unreadable => (
                "The marking on this device is damaged, or from a newer version of the lab. Until \
                 you replace it, save your work as a file.",
                Some("Replace it"),
                None,
            ),
        };
        html! {
            <div class="notice warn ask in-view" role="alert" data-test="mark-kept">
                <span>{ text }</span>
                <button class="button small"
                    onclick={link.callback(|_| Msg::Save(Export::Marking))}>
                    { "Save marking as a file" }</button>
                if let Some(label) = keep {
                    <button class="button small" data-test="mark-keep"
                        onclick={link.callback(|_| Msg::Keep)}>{ label }</button>
                }
                if let Some(label) = other {
                    <button class="button small" data-test="mark-switch"
                        onclick={link.callback(|_| Msg::Switch)}>{ label }</button>
                }
            </div>
        }
    }
}

fn confirmation(link: &Scope<Grading>, question: &Question) -> Html {
    let (text, label) = match question {
        Question::Clear => (
            "Delete the hand-ins, points and comments from this device? Files that you have saved \
             stay."
                .to_string(),
            "Delete",
        ),
        Question::Open(name, _) => (
            format!("Opening “{name}” replaces the hand-ins, points and comments on this page."),
            "Replace",
        ),
        Question::UseDraft(_) => (
            "That worksheet replaces what you assigned, and the hand-ins, points and comments \
             stay. To keep this marking as it is, save it as a file first."
                .to_string(),
            "Replace",
        ),
    };
    html! {
        <div class="notice warn ask" role="alert">
            <span>{ text }</span>
            <button class="button small" data-test="mark-confirm"
                onclick={link.callback(|_| Msg::Confirm)}>{ label }</button>
            <button class="button small" onclick={link.callback(|_| Msg::Ask(None))}>
                { "Cancel" }</button>
        </div>
    }
}
