//! Two students take random steps in one browser. Neither sees or hands in the other's work without
//! entering the other's ID, and nothing that they type is lost.

use super::browser::{CHALLENGE, Memory, Window, address_with, code_in, sheet};
use crate::ownership::{Change, PracticeCodePolicy};
use challenges::source_of;
use course::worksheet::{Answer, Worksheet};
use lesson::link::Link;
use lesson::live::Dice;
use std::collections::BTreeMap;

/// The IDs are neighbors, and one begins with the other.
const STUDENTS: [&str; 2] = ["s100", "s1001"];
const PRACTICE: &str = "practice";
const STEPS: usize = 70;
const TABS_MAX: usize = 3;

/// Returns the owner in a text of [`Walk::new_text`].
fn author(text: &str) -> Option<&str> {
    text.strip_prefix("// by ")?.split(' ').next()
}

struct Walk {
    dice: Dice,
    sheet: Worksheet,
    memory: Memory,
    /// Each tab, with the ID that was entered there unless another was entered since.
    tabs: Vec<(Window, Option<&'static str>)>,
    /// The latest code and written answer of each owner.
    code: BTreeMap<&'static str, String>,
    answers: BTreeMap<&'static str, String>,
    /// The texts that were typed since the storage was cleared, and those that were deleted.
    typed: Vec<String>,
    deleted: Vec<String>,
    /// Visited addresses and shared links.
    addresses: Vec<String>,
    log: Vec<String>,
}

impl Walk {
    fn new(seed: u64) -> Walk {
        let sheet = sheet(if seed.is_multiple_of(2) { "assessed" } else { "" });
        let memory = Memory::own();
        Walk {
            dice: Dice::new(seed, 0, 0),
            tabs: vec![(Window::new(&memory, &sheet), None)],
            sheet,
            memory,
            code: BTreeMap::new(),
            answers: BTreeMap::new(),
            typed: Vec::new(),
            deleted: Vec::new(),
            addresses: vec![CHALLENGE.to_string()],
            log: vec![format!("seed {seed}")],
        }
    }

    fn new_text(&mut self, owner: &str) -> String {
        let text = format!("// by {owner} at {}.", self.log.len());
        self.typed.push(text.clone());
        text
    }

    fn step(&mut self) {
        let at = self.dice.between(0, self.tabs.len() as u64 - 1) as usize;
        let on_worksheet = ["enter", "enter", "item", "item", "item", "answer", "switch", "delete"];
        let in_lab = ["type", "type", "type", "run", "pass", "share", "copy", "leave", "worksheet"];
        let anywhere = ["back", "back", "forward", "reload", "paste", "list", "new tab", "clear"];
        let steps: &[&str] = match &self.tabs[at].0 {
            _ if self.dice.one_in(3) => &anywhere,
            window if window.is_on_worksheet() => &on_worksheet,
            _ => &in_lab,
        };
        let step = *self.dice.pick(steps).expect("a step");
        self.log.push(format!("tab {at}: {step}"));
        let before = self.memory.browser.borrow().clone();
        self.take(at, step);
        // Clearing the site's data sends no event.
        if step != "clear" && before != *self.memory.browser.borrow() {
            self.tabs.iter_mut().for_each(|(window, _)| window.notice_change());
        }
        self.addresses.extend(self.tabs.get(at).map(|it| it.0.entry().address.clone()));
    }

    fn take(&mut self, at: usize, step: &str) {
        let address = self.dice.pick(&self.addresses).expect("an address").clone();
        let window = &mut self.tabs[at].0;
        match step {
            "enter" => self.enter(at),
            "item" => window.open_item(),
            "answer" => self.answer(at),
            "switch" if window.tab.submission(&self.sheet).is_some() => {
                window.tab.sign_out(&self.sheet).expect("room");
                self.tabs.iter_mut().for_each(|(_, id)| *id = None);
            }
            "delete" if window.tab.submission(&self.sheet).is_some() => self.delete(at),
            "type" if !window.is_foreign() => self.write(at),
            "copy" if window.is_foreign() => {
                window.change(Change::Replace(window.code().expect("code").into()));
                self.write(at);
            }
            "run" => _ = window.run(),
            "pass" => window.pass(),
            "share" => self.addresses.extend(window.code().map(address_with)),
            "leave" => window.leave(),
            "worksheet" => window.open_worksheet(),
            "back" => window.go(-1),
            "forward" => window.go(1),
            "reload" => window.reload(),
            "paste" => window.visit(&address),
            "list" => ["#/challenges", CHALLENGE].iter().for_each(|it| window.visit(it)),
            "new tab" => {
                self.tabs.truncate(TABS_MAX - 1);
                self.tabs.insert(0, (Window::at(&self.memory, &self.sheet, &address), None));
            }
            "clear" if self.dice.one_in(3) => self.clear(),
            _ => {}
        }
    }

    fn enter(&mut self, at: usize) {
        let id = *self.dice.pick(&STUDENTS).expect("an ID");
        self.tabs[at].0.tab.sign_in(&self.sheet, id).expect("a valid ID");
        self.tabs.iter_mut().for_each(|(_, other)| *other = other.filter(|it| *it == id));
        self.tabs[at].1 = Some(id);
    }

    fn answer(&mut self, at: usize) {
        let Some(work) = self.tabs[at].0.tab.submission(&self.sheet) else { return };
        let text = self.new_text(&work.student_id);
        let (window, id) = &self.tabs[at];
        window.tab.edit_submission(&self.sheet, |it| it.answers[1] = Answer::Text(text.clone()));
        self.answers.insert(id.expect("a student"), text);
    }

    fn write(&mut self, at: usize) {
        let (window, id) = &self.tabs[at];
        if window.code().is_none() {
            return;
        }
        let owner = window.tab.student_sheet().map_or(PRACTICE, |_| id.expect("a student"));
        let text = self.new_text(owner);
        self.tabs[at].0.write(&text);
        assert_eq!(self.tabs[at].0.code(), Some(&*text), "{:#?}", self.log);
        self.code.insert(owner, text);
    }

    fn delete(&mut self, at: usize) {
        let (window, id) = &self.tabs[at];
        let mut owners = vec![id.expect("a student")];
        let practice =
            if self.dice.one_in(2) { PracticeCodePolicy::Keep } else { PracticeCodePolicy::Delete };
        window.tab.delete_student_work(&self.sheet, practice);
        owners.extend((practice == PracticeCodePolicy::Delete).then_some(PRACTICE));
        let is_deleted = |text: &&String| author(text).is_some_and(|it| owners.contains(&it));
        self.deleted.extend(self.typed.iter().filter(is_deleted).cloned());
        self.code.retain(|owner, _| !owners.contains(owner));
        self.answers.remove(owners[0]);
        self.tabs.iter_mut().for_each(|(_, id)| *id = None);
        let stored = format!("{:?}", self.memory.browser.borrow());
        for trace in [format!("id={}&", owners[0]), format!("by {} ", owners[0])] {
            // Code that was copied on purpose stays with the copier's earlier versions.
            let is_copied = self.log.iter().any(|step| step.ends_with("copy"));
            assert!(is_copied || !stored.contains(&trace), "{stored} {:#?}", self.log);
        }
    }

    fn clear(&mut self) {
        self.memory.clear();
        let clears_tabs = self.dice.one_in(2);
        for (window, _) in &mut self.tabs {
            if clears_tabs {
                window.memory.tab.borrow_mut().clear();
            }
            // No page can erase the code in an address, or tell any more whose it was.
            let with_code = window.history.iter_mut().filter(|it| it.address.contains("code="));
            with_code.for_each(|entry| entry.is_pasted = true);
        }
        self.code.clear();
        self.answers.clear();
        self.typed.clear();
        self.deleted.clear();
    }

    fn check_privacy(&self) {
        for (window, id) in &self.tabs {
            let is_own = |text: &str| author(text).is_none_or(|it| Some(it) == *id);
            if let Some(work) = window.tab.submission(&self.sheet) {
                assert_eq!(Some(&*work.student_id), *id, "{:#?}", self.log);
                assert!(code_in(&work.answers[0]).is_none_or(|it| is_own(&it)), "{:#?}", self.log);
                let is_other = matches!(&work.answers[1], Answer::Text(text) if !is_own(text));
                assert!(!is_other, "{:#?}", self.log);
            }
            let Some(code) = window.code() else { continue };
            let is_practice =
                author(code) == Some(PRACTICE) && window.tab.storage_key_suffix().is_empty();
            let is_kept =
                (is_own(code) || is_practice) && !self.deleted.iter().any(|it| it == code);
            let is_linked = window.is_foreign() && window.entry().is_pasted;
            assert!(is_kept || is_linked, "{code} {:#?}", self.log);
            let in_address = source_of(&Link::parse(&window.entry().address));
            let is_listed = in_address.is_some() && !window.entry().is_pasted;
            assert!(!(window.tab.is_assessed() && is_listed), "{:#?}", self.log);
        }
    }

    /// Checks what each owner would find in a new tab.
    fn check_nothing_is_lost(&self) {
        let memory = self.memory.copy();
        if let Some(code) = self.code.get(PRACTICE) {
            let window = Window::at(&memory, &self.sheet, CHALLENGE);
            assert_eq!(window.code(), Some(&**code), "{:#?}", self.log);
        }
        for id in STUDENTS {
            let mut window = Window::new(&memory, &self.sheet);
            assert_eq!(window.tab.submission(&self.sheet), None, "{:#?}", self.log);
            window.tab.sign_in(&self.sheet, id).expect("a valid ID");
            let work = window.tab.submission(&self.sheet).expect("a student");
            if let Some(text) = self.answers.get(id) {
                assert_eq!(work.answers[1], Answer::Text(text.clone()), "{:#?}", self.log);
            }
            if let Some(code) = self.code.get(id) {
                let is_handed_in = code_in(&work.answers[0]).as_ref() == Some(code);
                assert!(is_handed_in || work.has_answered(&self.sheet, 0), "{:#?}", self.log);
                window.open_item();
                assert_eq!(window.code(), Some(&**code), "{:#?}", self.log);
            }
        }
    }
}

#[test]
fn two_students_keep_their_work_apart_and_lose_none() {
    for seed in 0..effort::cases(120) {
        let mut walk = Walk::new(seed);
        for step in 1..=STEPS {
            walk.step();
            walk.check_privacy();
            if step % 5 == 0 {
                walk.check_nothing_is_lost();
            }
        }
    }
}
