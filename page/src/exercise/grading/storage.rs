//! Connects the marking to the browser's storage, and reports what exists only in this tab. The
//! rules for several tabs are in `crates/grading/src/marking/desk.rs`.
//!
//! A marking that the device does not keep stays in memory while the user visits other pages. Its
//! points and comments also last through a reload, in the tab's storage.

use super::{Grading, Msg, Pass, State, draft};
use crate::breakdown;
use crate::browser::window;
use crate::owner::tab;
use grading::marking::{Marking, MarkingSession, SaveStatus, Store};
use saved_work::ownership::{Saved, Work};
use std::cell::RefCell;
use yew::prelude::*;

/// In the tab: the points and comments, while the device has no room for the marking.
const UNSAVED_MARKS: &str = "patternscope-unsaved-marks";

thread_local! {
    static UNSAVED: RefCell<Option<MarkingSession>> = const { RefCell::new(None) };
}

/// A change in what the device stores.
pub enum Storage {
    /// The user has said whose computer this is.
    Answered,
    /// Another tab has changed the storage.
    Refresh,
    /// Store this tab's marking in place of the one on the device.
    Keep,
    /// Show the marking on the device in place of this tab's.
    Switch,
    /// Show the older copy in the form.
    ShowOlder,
}

/// Whether the marking has the lecturer's latest changes. An older copy is not graded until they
/// change it or ask for that.
#[derive(Copy, Clone, PartialEq, Eq)]
pub(super) enum Age {
    Current,
    Older,
    OlderShown,
}

pub(super) enum Browser {
    /// The place where this computer keeps work.
    Device,
    /// Session storage.
    Tab,
}

impl Store for Browser {
    fn get(&self, key: &str) -> Option<String> {
        match self {
            Browser::Device => tab().read(key),
            Browser::Tab => window().session_storage().ok()??.get_item(key).ok()?,
        }
    }

    fn set(&self, key: &str, text: Option<&str>) -> bool {
        match self {
            Browser::Device => tab().write(key, text.unwrap_or_default()),
            Browser::Tab => window().session_storage().ok().flatten().is_some_and(|storage| {
                text.map_or_else(|| storage.remove_item(key), |it| storage.set_item(key, it))
                    .is_ok()
            }),
        }
    }
}

/// Returns the marking that the device did not keep when the user left the page.
pub(super) fn take_unsaved() -> MarkingSession {
    UNSAVED.take().unwrap_or_default()
}

impl Grading {
    pub(super) fn sync(&mut self, ctx: &Context<Self>, storage: Storage) {
        match storage {
            Storage::Answered => {
                self.is_starting = self.computer.is_none();
                self.load(ctx);
            }
            Storage::Refresh if self.needs_loading() => self.load(ctx),
            Storage::Refresh => {
                self.draft = draft::load();
                let before = self.desk.save_status();
                self.refresh();
                if self.desk.save_status() != before {
                    self.report();
                }
            }
            Storage::Keep => {
                self.desk.resolve_with_own_inputs(&Browser::Device);
                if self.desk.save_status() == SaveStatus::AllSaved {
                    MarkingSession::remove_legacy_marking(&Browser::Tab);
                }
                self.report();
                self.apply_marks();
            }
            Storage::Switch => {
                self.desk = MarkingSession::default();
                self.removed.clear();
                MarkingSession::remove_legacy_marking(&Browser::Tab);
                Browser::Tab.set(UNSAVED_MARKS, None);
                tab().report_in_tab(&Work::Marking, Saved::Nothing);
                self.load(ctx);
            }
            Storage::ShowOlder => {
                (self.age, self.is_starting, self.is_pasted_stale) = (Age::OlderShown, true, true);
            }
        }
    }

    /// Whether this tab has a marking that the device lacks.
    fn has_unsaved(&self) -> bool {
        self.age == Age::Current
            && self.desk.save_status() != SaveStatus::AllSaved
            && !self.desk.marking.is_empty()
    }

    /// Whether another tab may have changed which marking this one is to show.
    fn needs_loading(&self) -> bool {
        self.computer != tab().computer()
            || self.age != Age::Current
            || tab().is_outdated(&Work::Marking) && !self.has_unsaved()
    }

    /// Loads the device's marking, unless this tab has an unsaved one, and shows it.
    pub(super) fn load(&mut self, ctx: &Context<Self>) {
        (self.computer, self.draft) = (tab().computer(), draft::load());
        if self.has_unsaved() {
            self.desk.refresh(&Browser::Device);
        } else {
            self.open_stored();
        }
        self.offer_exercise(&ctx.props().exercise);
        self.resume(ctx);
    }

    fn open_stored(&mut self) {
        self.desk = MarkingSession::open(&Browser::Device, &Browser::Tab);
        self.age = if !tab().is_outdated(&Work::Marking) {
            Age::Current
        } else if self.age == Age::OlderShown || self.desk.marking.is_empty() {
            Age::OlderShown
        } else {
            Age::Older
        };
        if let Some(marks) = Browser::Tab.get(UNSAVED_MARKS) {
            self.desk.marking.marks.merge_document(&marks);
            self.desk.store_marks(&Browser::Device);
            if self.age == Age::Current {
                self.report();
            }
        }
    }

    /// Holds the marking for a return to the page, unless the device keeps it.
    pub(super) fn leave(&mut self) {
        UNSAVED.set(self.has_unsaved().then(|| std::mem::take(&mut self.desk)));
    }

    /// Records where the marking is after a change, which also makes it the current one.
    pub(super) fn report(&mut self) {
        self.age = Age::Current;
        let (Marking { inputs, marks }, status) = (&self.desk.marking, self.desk.save_status());
        let copy = (status == SaveStatus::NoRoom).then(|| marks.to_document());
        let is_copied = Browser::Tab.set(UNSAVED_MARKS, copy.as_deref());
        let has_inputs = || MarkingSession::load(&Browser::Device).marking.inputs == *inputs;
        let saved = match status {
            _ if self.desk.marking.is_empty() => Saved::Nothing,
            SaveStatus::AllSaved => Saved::Stored,
            SaveStatus::NoRoom if is_copied && has_inputs() => Saved::InTab,
            _ => Saved::InMemory,
        };
        match status {
            SaveStatus::AllSaved | SaveStatus::NoRoom => tab().report(&Work::Marking, saved),
            // The stored marking is not an earlier version of this one.
            _ => tab().report_in_tab(&Work::Marking, saved),
        }
    }

    /// Shows what other tabs have stored.
    pub(super) fn refresh(&mut self) {
        if self.desk.refresh(&Browser::Device) {
            self.is_pasted_stale = true;
            self.apply_marks();
        }
    }

    /// Puts `marking` in the place of the current one, here and on the device.
    pub(super) fn replace(&mut self, ctx: &Context<Self>, marking: Marking) {
        breakdown::forget();
        self.awaits_grades = marking.inputs.is_complete();
        self.removed.clear();
        (self.file_notes, self.policy) = Default::default();
        self.desk.replace(&Browser::Device, marking);
        MarkingSession::remove_legacy_marking(&Browser::Tab);
        self.report();
        self.resume(ctx);
    }

    /// Shows a marking that was just loaded, with its grades if it is current.
    fn resume(&mut self, ctx: &Context<Self>) {
        (self.state, self.error, self.status) = (State::Idle, None, None);
        (self.pass, self.is_pasted_stale) = (self.pass + 1, true);
        if self.age == Age::Current && self.desk.marking.inputs.is_complete() {
            ctx.link().send_message(Msg::Pass(Pass::Resume));
        }
    }
}
