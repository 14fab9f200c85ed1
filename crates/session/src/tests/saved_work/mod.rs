//! Tests what is saved of a session. The crate `saved_work` tests the storing itself.

mod positions;
mod reading;

use crate::draft::Drafts;
use saved_work::ownership::{Area, Storage, Tab};
use std::cell::RefCell;
use std::collections::BTreeMap;
use std::rc::Rc;

/// A storage that never refuses a value.
#[derive(Clone, Default)]
struct Memory {
    browser: Rc<RefCell<BTreeMap<String, String>>>,
    tab: RefCell<BTreeMap<String, String>>,
}

impl Memory {
    /// Opens `address` in a new tab of this browser.
    fn open(&self, address: &str) -> Tab {
        let tab = Tab::new(Box::new(self.clone()));
        tab.begin_visit("", address);
        tab.show_current_entry();
        tab
    }

    fn area(&self, area: Area) -> &RefCell<BTreeMap<String, String>> {
        if area == Area::Browser { &self.browser } else { &self.tab }
    }
}

impl Storage for Memory {
    fn get(&self, area: Area, key: &str) -> Option<String> {
        self.area(area).borrow().get(key).cloned()
    }

    fn set(&self, area: Area, key: &str, text: &str) -> bool {
        match text {
            "" => self.area(area).borrow_mut().remove(key),
            text => self.area(area).borrow_mut().insert(key.to_string(), text.to_string()),
        };
        true
    }

    fn keys(&self, area: Area) -> Vec<String> {
        self.area(area).borrow().keys().cloned().collect()
    }

    fn new_token(&self) -> String {
        "token".to_string()
    }
}

#[test]
fn an_exercise_draft_keeps_unknown_fields_and_replaces_nothing_unreadable() {
    let text = Drafts::default().to_text_replacing(r#"{"current":{"task":"Old","future":1}}"#);
    let text = text.expect("a readable draft");
    assert!(text.contains(r#""future":1"#));
    assert_eq!(Drafts::from_text(&text), Some(Drafts::default()));
    assert_eq!(Drafts::default().to_text_replacing(r#"{"current":7}"#), None);
}

#[test]
fn another_tab_s_exercise_draft_is_kept_once() {
    let with_task = |task: &str| {
        let mut drafts = Drafts::default();
        drafts.current.task = task.to_string();
        drafts
    };
    let (before, other, mut own) = (with_task("Mine"), with_task("Other"), with_task("Mine too"));
    own.add_missing(&before, &before);
    assert!(!own.has_earlier());
    own.add_missing(&other, &before);
    own.add_missing(&other, &own.clone());
    assert_eq!((&*own.current.task, own.to_text().matches("Other").count()), ("Mine too", 1));
}
