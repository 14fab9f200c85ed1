//! Names each piece of work that a person writes, and says which keys it consists of.
//!
//! A new kind of work is a [`Work::Named`], with [`Tab::load`] and [`Tab::save`]. It needs no line
//! in this crate.

use super::at_risk::{CURRENT, TRACKED};
use super::{Area, Saved, StorageKey, Tab};

/// Starts the key of a [`Work::Named`].
pub(super) const NAMED: &str = "patternscope-work-";
const SECRET: &str = "secret-";
/// The name of keys that the lab can write again, so that nobody loses anything with them.
pub(super) const DERIVED: &str = "";
/// Larger named work stays in the tab, so that it leaves room for answers and grades.
const STORED_BYTES_MAX: usize = 256 << 10;

/// The starts of the keys that have their own form, with the name of their work. A key without a
/// name here is a piece of work by itself. `belongings.rs` has the keys that list students.
const OTHER_KEYS: &[(&str, Option<&str>)] = &[
    ("worksheet-draft", Some("builder")),
    ("worksheet-previous-draft", Some("builder")),
    ("worksheet-handed-out", Some("builder")),
    ("marking-", Some("marking")),
    ("worksheet-sheet-", Some(DERIVED)),
    ("worksheet-tasks-", Some(DERIVED)),
    ("worksheet-latest", Some(DERIVED)),
    ("student", Some(DERIVED)),
    ("order", Some(DERIVED)),
    ("progress-", None),
    ("positions-", None),
    ("replies", None),
    ("damaged-", None),
    ("worksheet-inherited-", None),
    ("worksheet-copied-", None),
];

/// A piece of work that can be lost.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Work {
    /// The worksheet in the builder.
    Builder,
    Marking,
    /// The current student's answers to the worksheet with this fingerprint.
    Answers(String),
    /// Any other work, by a name that ends with its owner's suffix.
    Named(String),
}

impl Work {
    /// Names work that holds answer keys or grades.
    pub fn secret(name: &str) -> Work {
        Work::Named(format!("{SECRET}{name}"))
    }
}

/// Whether the work with this name holds answer keys or grades.
pub(super) fn is_secret(name: &str) -> bool {
    ["builder", "marking"].contains(&name) || name.starts_with(SECRET)
}

/// Returns the name of the work that `key` belongs to, or `None` if it holds no work.
pub(super) fn name_in(key: &str) -> Option<&str> {
    [NAMED, TRACKED, CURRENT].iter().find_map(|start| key.strip_prefix(start)).or_else(|| {
        let rest = key.strip_prefix("patternscope-")?;
        Some(OTHER_KEYS.iter().find(|it| rest.starts_with(it.0))?.1.unwrap_or(rest))
    })
}

/// Whether `key` holds something that a person would miss.
pub(super) fn is_content(key: &str) -> bool {
    name_in(key).is_some_and(|name| name != DERIVED)
        && !key.starts_with(TRACKED)
        && !key.starts_with(CURRENT)
}

impl Tab {
    pub(super) fn name_of(&self, work: &Work) -> String {
        match work {
            Work::Builder => "builder".to_string(),
            Work::Marking => "marking".to_string(),
            Work::Answers(sheet) => format!("answers{}", self.student_suffix(sheet)),
            Work::Named(name) => name.clone(),
        }
    }

    /// Returns the text that [`Tab::save`] was given last.
    pub fn load(&self, work: &Work) -> Option<String> {
        let name = self.name_of(work);
        self.get(StorageKey::Unsaved(&name, "")).or_else(|| self.read(&format!("{NAMED}{name}")))
    }

    /// Saves `text`, or deletes the work if it is empty. A text that is refused stays in the tab.
    pub fn save(&self, work: &Work, text: &str) {
        let name = self.name_of(work);
        let (key, slot) = (format!("{NAMED}{name}"), StorageKey::Unsaved(&name, ""));
        let has_room = text.len() <= STORED_BYTES_MAX || self.ends_with_tab(&name);
        let is_stored = has_room && self.write(&key, text) && !text.is_empty();
        self.set(slot, if is_stored { "" } else { text });
        self.report(work, if is_stored { Saved::Stored } else { self.saved(slot) });
    }

    /// Returns the saved work whose names begin with `start`, in the order of those names.
    pub fn list(&self, start: &str) -> Vec<Work> {
        let starts = [format!("{NAMED}{start}"), StorageKey::Unsaved(start, "").key()];
        let mut names: Vec<String> = Vec::new();
        for key in self.keys_in(self.home()).into_iter().chain(self.unsaved_keys()) {
            let Some(end) = starts.iter().find_map(|it| key.strip_prefix(it)) else { continue };
            let name = format!("{start}{end}");
            if let Err(at) = names.binary_search(&name) {
                names.insert(at, name);
            }
        }
        names.into_iter().map(Work::Named).filter(|work| self.load(work).is_some()).collect()
    }

    /// Saves as `work` what version 0.12.0 has left in the tab under `key`.
    pub fn adopt(&self, work: &Work, key: &str) {
        if let Some(text) = self.storage.get(Area::Tab, key)
            && self.load(work).is_none()
        {
            self.save(work, &text);
            self.storage.set(Area::Tab, key, "");
            self.report_exported(&Work::Named(key.to_string()));
        }
    }
}
