//! Tells other tabs which tasks belong to the worksheet that a student has open, so that they can
//! say that work on them does not count there.
//!
//! On a shared computer, tabs have no work in common. So the browser gets only the worksheet's
//! fingerprint and a hash of each task without the student's ID, and only while the page is open.

use super::{Area, StorageKey, Tab};
use crate::progress::hash;

/// In the browser, followed by a fingerprint: the hashes. In the tab: that fingerprint.
const OPEN: &str = "patternscope-open-worksheet-";

/// Returns the hash of a task, which is the same for all variants.
fn task_hash(task: &str) -> String {
    hash(task.split(".id.").next().unwrap_or_default()).to_string()
}

impl Tab {
    /// Lists the tasks of this tab's student for other tabs, if it has a student.
    pub fn announce_worksheet(&self) {
        let sheet = self.own_sheet().filter(|it| self.is_signed_in(it));
        if sheet != *self.announced.borrow() {
            self.withdraw_worksheet();
        }
        let Some(sheet) = sheet else { return };
        let tasks = self.get(StorageKey::Tasks(&sheet)).unwrap_or_default();
        let hashes: Vec<_> =
            tasks.lines().skip(1).filter(|it| !it.is_empty()).map(task_hash).collect();
        self.storage.set(Area::Tab, OPEN, &sheet);
        self.storage.set(Area::Browser, &format!("{OPEN}{sheet}"), &hashes.join(" "));
        self.announced.replace(Some(sheet));
    }

    /// Ends that listing, because the page is closing.
    pub fn withdraw_worksheet(&self) {
        if let Some(sheet) = self.announced.take() {
            self.storage.set(Area::Browser, &format!("{OPEN}{sheet}"), "");
            self.storage.set(Area::Tab, OPEN, "");
        }
    }

    /// Returns the fingerprint of an open worksheet that has `task`.
    pub(super) fn announced_sheet(&self, task: &str) -> Option<String> {
        self.storage.keys(Area::Browser).iter().find_map(|key| {
            let (sheet, task) = (key.strip_prefix(OPEN)?, task_hash(task));
            let hashes = self.storage.get(Area::Browser, key)?;
            hashes.split(' ').any(|it| it == task).then(|| sheet.to_string())
        })
    }

    /// Makes a duplicate of an open tab ask who is there, if its answers are only a copy. A reload
    /// has withdrawn the worksheet first.
    pub(super) fn sign_out_duplicate(&self) {
        if let Some(sheet) = self.storage.get(Area::Tab, OPEN)
            && self.home() == Area::Tab
        {
            self.set(StorageKey::TabStudentClaim(&sheet), "");
            self.storage.set(Area::Tab, OPEN, "");
        }
    }
}
