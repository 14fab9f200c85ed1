//! Keeps a marking on a device whose storage several tabs share.
//!
//! Marks from different tabs are merged. Inputs cannot be merged, so a tab that finds other inputs
//! in the store leaves them there until the lecturer chooses. The same holds for stored text that
//! this version cannot read. A failed write keeps what was stored before.

use super::file::read;
use super::{Marking, MarkingInputs, Marks};
use crate::Grader;
use course::challenge::Tested;
use lesson::link::Link;
use serde_json::Value;
use sim::sorted::SortedMap;

const INPUTS: &str = "patternscope-marking-inputs";
const MARKS: &str = "patternscope-marking-marks";
const TESTS: &str = "patternscope-marking-tests";
/// The keys of versions 0.3 and 0.4, in the tab's storage.
const OLD_INPUTS: &str = "patternscope-grading-inputs";
const OLD_POINTS: &str = "patternscope-grading-points";

/// Maximum size of stored inputs, in bytes. It leaves room for the marks and the rest of the lab.
const INPUTS_MAX: usize = 2 << 20;
/// Maximum size of stored test results, in bytes.
const TESTS_MAX: usize = 1 << 20;
/// Test results are valid only for the version that made them.
const TESTS_HEAD: &str = concat!(env!("CARGO_PKG_VERSION"), "\n");

/// A browser's local or session storage.
pub trait Store {
    fn get(&self, key: &str) -> Option<String>;
    /// Stores `text`, or removes the entry for `None`. Returns whether that succeeded.
    fn set(&self, key: &str, text: Option<&str>) -> bool;
}

/// How much of this tab's marking the device has.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub enum SaveStatus {
    AllSaved,
    /// The storage is full or blocked, or the hand-ins are too large.
    NoRoom,
    /// Another tab has stored other inputs.
    ReplacedByOtherTab,
    /// Another tab has cleared the marking.
    Cleared,
    /// The stored marking is damaged, or from a newer version.
    Unreadable,
}

/// One tab's marking, and its view of the store.
#[derive(Clone, Default)]
pub struct MarkingSession {
    pub marking: Marking,
    /// The stored inputs that this tab last loaded or wrote, and may therefore replace.
    own_inputs: Option<String>,
    /// The stored marks that this tab last merged or wrote.
    merged_marks: Option<String>,
    conflict: Option<SaveStatus>,
    has_unsaved_inputs: bool,
    has_unsaved_marks: bool,
    /// The results of tests by link, so that grading again tests only new code.
    tests: SortedMap<String, Tested>,
}

impl MarkingSession {
    /// Loads the device's marking, or the one that an earlier version has left in `tab`.
    pub fn open(device: &dyn Store, tab: &dyn Store) -> MarkingSession {
        let mut desk = MarkingSession::load(device);
        let old = |key| serde_json::from_str::<Value>(&tab.get(key)?).ok();
        if let Some(marks) = old(OLD_POINTS).as_ref().and_then(Marks::from_json) {
            desk.marking.marks.merge(marks);
            desk.store_marks(device);
        }
        if let Some(inputs) = old(OLD_INPUTS).as_ref().and_then(MarkingInputs::from_json) {
            if inputs != desk.marking.inputs {
                desk.own_inputs = None;
            }
            desk.marking.inputs = inputs;
            desk.store_inputs(device);
        }
        if desk.save_status() == SaveStatus::AllSaved {
            MarkingSession::remove_legacy_marking(tab);
        }
        desk
    }

    /// Removes what an earlier version has left in `tab`.
    pub fn remove_legacy_marking(tab: &dyn Store) {
        tab.set(OLD_INPUTS, None);
        tab.set(OLD_POINTS, None);
    }

    /// Loads the device's marking.
    pub fn load(device: &dyn Store) -> MarkingSession {
        let mut desk = MarkingSession::default();
        desk.refresh(device);
        let tests = device.get(TESTS).unwrap_or_default();
        let lines = tests.strip_prefix(TESTS_HEAD).unwrap_or_default().lines();
        for (link, tested) in lines.filter_map(|line| serde_json::from_str(line).ok()) {
            desk.tests.insert(link, tested);
        }
        desk
    }

    pub fn save_status(&self) -> SaveStatus {
        let is_unsaved = self.has_unsaved_inputs || self.has_unsaved_marks;
        self.conflict.unwrap_or(if is_unsaved { SaveStatus::NoRoom } else { SaveStatus::AllSaved })
    }

    /// Takes in what other tabs have stored. Returns whether the marks or the inputs have changed.
    pub fn refresh(&mut self, device: &dyn Store) -> bool {
        let (inputs, marks) = (device.get(INPUTS), device.get(MARKS));
        let mut has_changed = false;
        self.conflict = None;
        if inputs != self.own_inputs {
            let parse = |text: &str| MarkingInputs::from_document(&read(text).ok()?);
            match inputs.as_deref().map(parse) {
                Some(None) => self.conflict = Some(SaveStatus::Unreadable),
                Some(Some(other)) if other == self.marking.inputs => {
                    (self.own_inputs, self.has_unsaved_inputs) = (inputs, false);
                }
                // Nothing is being marked here yet.
                Some(Some(other))
                    if !self.has_unsaved_inputs && !self.marking.inputs.is_complete() =>
                {
                    (self.marking.inputs, self.own_inputs, has_changed) = (other, inputs, true);
                }
                Some(_) => self.conflict = Some(SaveStatus::ReplacedByOtherTab),
                None => self.conflict = Some(SaveStatus::Cleared),
            }
        }
        if marks != self.merged_marks {
            let parse = |text: &str| Marks::from_document(&read(text).ok()?);
            match marks.as_deref().map(parse) {
                Some(None) => self.conflict = Some(SaveStatus::Unreadable),
                Some(Some(other)) => {
                    self.marking.marks.merge(other.clone());
                    // The other tab may have opened a file, or written at the same moment.
                    if self.marking.marks.all != other.all {
                        self.conflict.get_or_insert(SaveStatus::ReplacedByOtherTab);
                    } else {
                        self.merged_marks = marks;
                    }
                    has_changed = true;
                }
                None => self.conflict = self.conflict.or(Some(SaveStatus::Cleared)),
            }
        }
        has_changed
    }

    /// Stores the inputs after a change, unless that would replace another tab's.
    pub fn store_inputs(&mut self, device: &dyn Store) {
        self.has_unsaved_inputs = true;
        if device.get(INPUTS) != self.own_inputs {
            self.refresh(device);
            return;
        }
        let (inputs, size) = (&self.marking.inputs, self.marking.inputs.size());
        if size <= INPUTS_MAX {
            let text = (size > 0).then(|| inputs.to_document());
            if set(device, INPUTS, text.as_deref()) {
                (self.own_inputs, self.has_unsaved_inputs) = (text, false);
            }
        }
    }

    /// Stores the marks after a change, together with those of other tabs.
    pub fn store_marks(&mut self, device: &dyn Store) {
        self.refresh(device);
        self.has_unsaved_marks = true;
        if !matches!(self.conflict, Some(SaveStatus::Unreadable | SaveStatus::Cleared)) {
            let marks = &self.marking.marks;
            let text = (*marks != Marks::default()).then(|| marks.to_document());
            if set(device, MARKS, text.as_deref()) {
                (self.merged_marks, self.has_unsaved_marks) = (text, false);
                self.refresh(device);
            }
        }
    }

    /// Ends a conflict by storing this tab's inputs. The other tabs' marks stay.
    pub fn resolve_with_own_inputs(&mut self, device: &dyn Store) {
        self.refresh(device);
        self.replace(device, self.marking.clone());
    }

    /// Puts `marking` in the place of this tab's and the device's. An empty one clears both.
    pub fn replace(&mut self, device: &dyn Store, marking: Marking) {
        if marking.is_empty() {
            self.tests.clear();
            device.set(TESTS, None);
        }
        (self.own_inputs, self.merged_marks) = (device.get(INPUTS), device.get(MARKS));
        self.marking = marking;
        self.store_marks(device);
        self.store_inputs(device);
    }

    /// Gives `grader` the known results for `links`, and returns the links that have none.
    pub fn apply_cached_tests(&mut self, grader: &mut Grader, mut links: Vec<Link>) -> Vec<Link> {
        let mut known = std::mem::take(&mut self.tests);
        links.retain(|link| {
            let Some(tested) = known.remove(&link.to_string()) else { return true };
            self.record_test(grader, link, tested);
            false
        });
        links
    }

    /// Gives `grader` the result of a test, and remembers it.
    pub fn record_test(&mut self, grader: &mut Grader, link: &Link, tested: Tested) {
        grader.record_test(link, &tested);
        self.tests.insert(link.to_string(), tested);
    }

    /// Stores as many results of tests as fit.
    pub fn store_tests(&self, device: &dyn Store) {
        let mut text = TESTS_HEAD.to_string();
        for line in self.tests.iter().filter_map(|pair| serde_json::to_string(&pair).ok()) {
            if text.len() + line.len() < TESTS_MAX {
                text.extend([&line, "\n"]);
            }
        }
        if self.save_status() == SaveStatus::AllSaved {
            device.set(TESTS, Some(&text));
        }
    }
}

/// Writes an entry. If the store is full, the results of tests make room.
fn set(device: &dyn Store, key: &str, text: Option<&str>) -> bool {
    device.set(key, text) || text.is_none() || device.set(TESTS, None) && device.set(key, text)
}
