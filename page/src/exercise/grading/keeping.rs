//! The buttons that save, open and clear the marking, and the notices on how much of it the device
//! keeps.

use super::files::Place;
use super::form::{Choice, file_button};
use super::{Age, Export, Grading, Msg, Question, Storage};
use crate::owner::tab;
use grading::marking::SaveStatus;
use saved_work::ownership::Computer;
use yew::html::Scope;
use yew::prelude::*;

pub(super) fn save_button(link: &Scope<Grading>) -> Html {
    html! {
        <button class="button small" data-test="save-marking"
            onclick={link.callback(|_| Msg::Save(Export::Marking))}>
            { "Save marking as a file" }</button>
    }
}

impl Grading {
    /// The button that saves the marking, if there is one to save.
    pub(super) fn save_offer(&self, link: &Scope<Grading>) -> Html {
        let has_work = !self.desk.marking.is_empty();
        html! { if has_work && self.age != Age::Older { { save_button(link) } } }
    }

    /// The buttons that save, open and clear the marking, and the note on where it is kept.
    pub(super) fn keeping(&self, link: &Scope<Grading>) -> Html {
        let has_work = !self.desk.marking.is_empty();
        let is_kept = self.desk.save_status() == SaveStatus::AllSaved && self.age == Age::Current;
        html! {
            <>
                <div class="row keeping">
                    { self.save_offer(link) }
                    { file_button(link, Choice::Marking) }
                    if has_work {
                        <button class="button small" data-test="mark-clear"
                            onclick={link.callback(|_| Msg::Ask(Some(Question::Clear)))}>
                            { "Clear" }</button>
                    }
                    if has_work && is_kept {
                        <p class="hint" data-test="mark-kept">
                            if self.computer == Some(Computer::Own) && !tab().withholds_secrets() {
                                { "The hand-ins, points and comments are kept only in this \
                                    browser, until you choose Clear." }
                            } else {
                                { "To go on later, save the marking as a file before you close \
                                    this tab." }
                            }
                        </p>
                    }
                    <span class="hint" role="status">{ self.status_of(Place::Form) }</span>
                </div>
                { self.confirmation(link) }
            </>
        }
    }

    /// The card that takes the place of the form while the device has only an older copy.
    pub(super) fn older_copy(&self, link: &Scope<Grading>) -> Html {
        html! {
            <section class="card" data-test="mark-older">
                <h2>{ "Your latest changes were not kept" }</h2>
                <p>{ "The browser could not keep them, so it has only an older copy of your \
                    marking, which is not graded. If another tab still has the marking, go on \
                    there. Otherwise open your saved marking, or add the missing hand-ins to the \
                    older copy." }</p>
                <p class="row">
                    <button class="button primary mark-show-older" data-test="mark-show-older"
                        onclick={link.callback(|_| Msg::Storage(Storage::ShowOlder))}>
                        { "Show the older copy" }</button>
                </p>
                { self.error_notice() }
                { self.keeping(link) }
            </section>
        }
    }

    /// The warning that the device does not keep this tab's marking. It stays in view.
    pub(super) fn storage_warning(&self, link: &Scope<Grading>) -> Html {
        let (text, keep, other) = match self.desk.save_status() {
            SaveStatus::AllSaved | SaveStatus::NoRoom if self.age == Age::OlderShown => {
                return html! {
                    <p class="notice warn" role="alert" data-test="mark-older"><span>
                        { "The browser did not keep your latest changes, so this marking may lack \
                            hand-ins, points or comments. Add any missing hand-ins before you \
                            choose Grade the class. The points and comments that were kept return \
                            with them." }</span></p>
                };
            }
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
                { save_button(link) }
                if let Some(label) = keep {
                    <button class="button small" data-test="mark-keep"
                        onclick={link.callback(|_| Msg::Storage(Storage::Keep))}>{ label }</button>
                }
                if let Some(label) = other {
                    <button class="button small" data-test="mark-switch"
                        onclick={link.callback(|_| Msg::Storage(Storage::Switch))}>
                        { label }</button>
                }
            </div>
        }
    }
}
