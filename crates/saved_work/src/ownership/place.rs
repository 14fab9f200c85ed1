//! Chooses the store for all work, which nothing else does: the browser on the user's own computer,
//! and otherwise the tab. It knows no kind of work.
//!
//! There are two exceptions. Progress through the stories always stays in the browser. Keys and
//! grades never enter it on a host that others publish on: those that it has are read there, and
//! copied to the tab at their first change.

use super::history::DELETIONS;
use super::progress::{MAIN, POSITIONS};
use super::work::{is_secret, name_in};
use super::{Area, Computer, Saved, Tab};

/// Starts a key in the tab that takes the place of the browser's.
const IN_TAB: &str = "shared-";
/// In the tab: it has its own version of this secret work.
const WITHHELD: &str = "patternscope-withheld-";

/// Whether others are likely to publish pages on `host`, judging by the lab's `path` there. Their
/// pages can read the browser's storage.
pub fn is_shared_host(host: &str, path: &str) -> bool {
    const PEOPLE: [&str; 9] =
        ["user", "users", "people", "staff", "faculty", "personal", "home", "homes", "homepages"];
    let path = path.to_ascii_lowercase();
    let folders = path.rsplit_once('/').map_or("", |it| it.0);
    // One of these words is followed by a folder for each person.
    let above = folders.rsplit_once('/').into_iter().flat_map(|it| it.0.split('/'));
    let site = host.split('.').next().filter(|_| !folders.is_empty());
    path.contains("/~") || path.contains("/%7e") || above.chain(site).any(|it| PEOPLE.contains(&it))
}

impl Computer {
    pub(super) fn area(self) -> Area {
        if self == Computer::Own { Area::Browser } else { Area::Tab }
    }
}

impl Tab {
    /// Returns the store for work under the present answer.
    pub(super) fn home(&self) -> Area {
        self.computer().map_or(Area::Tab, Computer::area)
    }

    /// Whether answer keys and grades end with the tab on any computer.
    pub fn withholds_secrets(&self) -> bool {
        self.storage.is_host_shared()
    }

    pub(super) fn is_withheld(&self, name: &str) -> bool {
        is_secret(name) && self.withholds_secrets()
    }

    /// Whether changes to the work with this name are stored only in the tab.
    pub(super) fn ends_with_tab(&self, name: &str) -> bool {
        self.home() == Area::Tab || self.is_withheld(name)
    }

    /// Returns the store from which `key` is read.
    pub(super) fn area_of(&self, key: &str) -> Area {
        if [MAIN, POSITIONS, DELETIONS].contains(&key) {
            Area::Browser
        } else if name_in(key).is_some_and(|name| self.has_own_version(name)) {
            Area::Tab
        } else {
            self.home()
        }
    }

    pub(super) fn has_own_version(&self, name: &str) -> bool {
        self.is_withheld(name) && self.has_mark(&format!("{WITHHELD}{name}"))
    }

    /// Returns the stored text of `key`.
    pub fn read(&self, key: &str) -> Option<String> {
        self.get_in(self.area_of(key), key)
    }

    /// Stores `text`, or removes the key if it is empty. Returns whether that succeeded.
    pub fn write(&self, key: &str, text: &str) -> bool {
        if let Some(name) = name_in(key).filter(|it| !text.is_empty() && self.is_withheld(it)) {
            if self.read(key).as_deref() == Some(text) {
                return true;
            }
            if !self.withhold(name) {
                return false;
            }
        }
        self.set_in(self.area_of(key), key, text)
    }

    /// Gives the tab its own version of secret work. Returns whether that succeeded.
    pub(super) fn withhold(&self, name: &str) -> bool {
        if !self.has_own_version(name) && self.home() == Area::Browser {
            let mut keys = self.keys_in(Area::Browser);
            keys.retain(|key| name_in(key) == Some(name));
            if !self.set_all_in(Area::Tab, &self.values_in(Area::Browser, keys)) {
                return false;
            }
        }
        self.mark(format!("{WITHHELD}{name}"), Saved::InTab);
        true
    }

    pub(super) fn get_in(&self, area: Area, key: &str) -> Option<String> {
        match area {
            Area::Browser => self.storage.get(area, key),
            Area::Tab => self.storage.get(area, &format!("{IN_TAB}{key}")),
        }
    }

    pub(super) fn set_in(&self, area: Area, key: &str, text: &str) -> bool {
        if area == Area::Browser {
            return self.storage.set(area, key, text);
        }
        if !text.is_empty() {
            self.pin_answer();
        }
        self.storage.set(area, &format!("{IN_TAB}{key}"), text)
    }

    pub(super) fn keys_in(&self, area: Area) -> Vec<String> {
        let start = if area == Area::Tab { IN_TAB } else { "" };
        let keys = self.storage.keys(area);
        keys.iter().filter_map(|key| Some(key.strip_prefix(start)?.to_string())).collect()
    }

    pub(super) fn values_in(&self, area: Area, keys: Vec<String>) -> Vec<(String, String)> {
        keys.into_iter().filter_map(|key| self.get_in(area, &key).map(|it| (key, it))).collect()
    }
}
