//! A browser with tabs and histories, which calls [`Tab`] as the page does.

use crate::ownership::{Area, Change, Draft, Storage, Tab, item_link};
use challenges::{Challenge, challenge_of, new_run_link, source_of};
use course::challenge;
use course::worksheet::{Answer, Worksheet};
use lesson::link::Link;
use std::cell::{Cell, RefCell};
use std::collections::BTreeMap;
use std::rc::Rc;

pub const CHALLENGE: &str = "#/write?challenge=charge-once";
pub const EXERCISE: &str = "quorum?n=3&goal=break.fresh&may=read.1&task=Read";

/// Returns a worksheet with a challenge, a question and an exercise. `heading` adds lines.
pub fn sheet(heading: &str) -> Worksheet {
    let file = format!(
        "worksheet 1\ntitle Lab\n{heading}\nexercise {}\ntitle Code\nquestion Why?\n\
         exercise {EXERCISE}\ntitle Read",
        &CHALLENGE[2..]
    );
    Worksheet::from_file(&file).expect("a worksheet")
}

pub fn challenge() -> Challenge {
    challenge_of(&Link::parse(CHALLENGE))
}

pub fn address_with(code: &str) -> String {
    format!("#{}", new_run_link(challenge(), code))
}

pub fn code_in(answer: &Answer) -> Option<String> {
    let Answer::Solution(link) = answer else { return None };
    source_of(link)?.ok()
}

type Values = Rc<RefCell<BTreeMap<String, String>>>;

#[derive(Clone, Default)]
pub struct Memory {
    pub browser: Values,
    pub tab: Values,
    /// Whether `browser` refuses any value that needs more room.
    pub is_full: Rc<Cell<bool>>,
    /// Likewise for `tab`.
    pub is_tab_full: Rc<Cell<bool>>,
    /// The upcoming writes that `browser` refuses, as bits from the lowest. Removals succeed.
    pub refusals: Rc<Cell<u64>>,
    pub is_persistent: Rc<Cell<bool>>,
    pub is_host_shared: Rc<Cell<bool>>,
    tokens: Rc<Cell<u32>>,
}

impl Memory {
    /// Returns the browser of a user who has said that the computer is their own.
    pub fn own() -> Memory {
        let memory = Memory::default();
        memory.clear();
        memory
    }

    /// Clears the browser's storage, after which the user says "own" again.
    pub fn clear(&self) {
        *self.browser.borrow_mut() = [("patternscope-computer".into(), "own".into())].into();
    }

    pub fn has_stored(&self, text: &str) -> bool {
        format!("{:?}", self.browser.borrow()).contains(text)
    }

    fn area(&self, area: Area) -> &Values {
        if area == Area::Browser { &self.browser } else { &self.tab }
    }

    /// Returns a browser with the same stored values, which changes nothing in this one.
    pub fn copy(&self) -> Memory {
        let browser = Rc::new(RefCell::new(self.browser.borrow().clone()));
        Memory { browser, tokens: self.tokens.clone(), ..Memory::default() }
    }
}

impl Storage for Memory {
    fn get(&self, area: Area, key: &str) -> Option<String> {
        self.area(area).borrow().get(key).cloned()
    }

    fn set(&self, area: Area, key: &str, text: &str) -> bool {
        let grows = text.len() > self.get(area, key).unwrap_or_default().len();
        let is_full = if area == Area::Browser { &self.is_full } else { &self.is_tab_full };
        if is_full.get() && grows {
            return false;
        }
        let is_write = area == Area::Browser && !text.is_empty();
        if is_write && self.refusals.replace(self.refusals.get() >> 1) & 1 == 1 {
            return false;
        }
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
        self.tokens.set(self.tokens.get() + 1);
        self.tokens.get().to_string()
    }

    fn persist(&self) {
        self.is_persistent.set(true);
    }

    fn is_host_shared(&self) -> bool {
        self.is_host_shared.get()
    }
}

#[derive(Clone, Default)]
pub struct Entry {
    owner: String,
    pub address: String,
    /// The link with its code, which the page keeps in the tab.
    hidden: Option<String>,
    /// Whether the code that it shows came from elsewhere.
    pub is_pasted: bool,
}

pub struct Window {
    pub tab: Tab,
    pub memory: Memory,
    sheet: Worksheet,
    pub history: Vec<Entry>,
    at: usize,
    /// The draft and the running code, on the page of the challenge.
    editor: Option<(Draft, String)>,
}

impl Window {
    /// Opens the worksheet in a new tab of the browser that `memory` belongs to.
    pub fn new(memory: &Memory, sheet: &Worksheet) -> Window {
        Window::at(memory, sheet, &format!("#{}", sheet.to_link()))
    }

    pub fn at(memory: &Memory, sheet: &Worksheet, address: &str) -> Window {
        let memory = Memory { tab: Values::default(), ..memory.clone() };
        let tab = Tab::new(Box::new(memory.clone()));
        let history = vec![Entry { address: address.into(), is_pasted: true, ..Entry::default() }];
        let mut window = Window { tab, memory, sheet: sheet.clone(), history, at: 0, editor: None };
        window.show();
        window
    }

    pub fn entry(&self) -> &Entry {
        &self.history[self.at]
    }

    fn show(&mut self) {
        let entry = &mut self.history[self.at];
        if let Some(address) = self.tab.redirect_address(&entry.owner, &entry.address) {
            *entry = Entry { address, ..Entry::default() };
        }
        entry.hidden.take_if(|_| self.tab.is_owner_work_cleared(&entry.owner));
        let address = entry.hidden.clone().unwrap_or_else(|| entry.address.clone());
        entry.owner = self.tab.begin_visit(&entry.owner, &address);
        let link = Link::parse(&address);
        let run = challenge::name(&link).is_some().then(|| self.tab.with_draft(link));
        self.tab.show_current_entry();
        let running = run.and_then(|run| source_of(&run)?.ok());
        self.editor = running.map(|running| (self.tab.draft(challenge()), running));
        if self.is_on_worksheet() {
            self.tab.activate(&self.sheet, None);
        } else if self.tab.student_sheet().is_some() {
            self.tab.activate(&self.sheet, Some(0));
            self.record_draft();
        }
    }

    pub fn is_on_worksheet(&self) -> bool {
        self.entry().address.starts_with("#/worksheet")
    }

    fn push(&mut self, entry: Entry) {
        self.at += 1;
        self.history.truncate(self.at);
        self.history.push(entry);
        self.show();
    }

    pub fn visit(&mut self, address: &str) {
        self.push(Entry { address: address.to_string(), is_pasted: true, ..Entry::default() });
    }

    pub fn open_worksheet(&mut self) {
        self.visit(&format!("#{}", self.sheet.to_link()));
    }

    /// Follows the link on the challenge's card, if the worksheet shows one.
    pub fn open_item(&mut self) {
        let Some(work) = self.tab.submission(&self.sheet) else { return };
        let link = item_link(&self.sheet, &work, 0).expect("a link");
        self.tab.go_to_item(&self.sheet, Some(0));
        self.push(Entry { address: format!("#{link}"), ..Entry::default() });
    }

    fn reopen(&mut self, address: String) {
        self.history[self.at] = Entry { address, ..Entry::default() };
        self.show();
    }

    /// Presses the bar's ×.
    pub fn leave(&mut self) {
        if self.tab.student_sheet().is_none() {
            return self.tab.dismiss_worksheet();
        }
        self.tab.turn_to_practice();
        self.reopen(CHALLENGE.to_string());
    }

    pub fn go(&mut self, by: isize) {
        self.at = self.at.saturating_add_signed(by).min(self.history.len() - 1);
        self.show();
    }

    /// Uses the browser's "Duplicate tab", which copies the tab's storage and its history.
    pub fn duplicate(&self) -> Window {
        let tab = Rc::new(RefCell::new(self.memory.tab.borrow().clone()));
        let memory = Memory { tab, ..self.memory.clone() };
        let (tab, sheet) = (Tab::new(Box::new(memory.clone())), self.sheet.clone());
        let history = self.history.clone();
        let mut window = Window { tab, memory, sheet, history, at: self.at, editor: None };
        window.show();
        window
    }

    pub fn reload(&mut self) {
        self.tab.withdraw_worksheet();
        self.tab = Tab::new(Box::new(self.memory.clone()));
        self.show();
    }

    /// Handles the browser's `storage` event.
    pub fn notice_change(&mut self) {
        if let Some(address) = self.tab.shown_redirect_address() {
            self.reopen(address);
        } else if let Some((draft, _)) = &mut self.editor {
            *draft = self.tab.draft(challenge());
        }
    }

    pub fn code(&self) -> Option<&str> {
        self.editor.as_ref().map(|(draft, running)| draft.text(running))
    }

    pub fn is_foreign(&self) -> bool {
        self.editor.as_ref().is_some_and(|(draft, running)| draft.is_others_code(running))
    }

    pub fn change(&mut self, change: Change) {
        let Some((draft, running)) = &mut self.editor else { return };
        self.tab.change_draft(draft, running, change);
        *draft = self.tab.draft(challenge());
        self.record_draft();
    }

    pub fn write(&mut self, code: &str) {
        self.change(Change::Edit(code.to_string()));
    }

    fn record_draft(&self) {
        let answer = self.tab.drafted_answer(&Link::parse(CHALLENGE));
        answer.into_iter().for_each(|answer| _ = self.tab.record_answer(&self.sheet, 0, answer));
    }

    /// Runs the code in the editor, and returns its link.
    pub fn run(&mut self) -> Option<Link> {
        let (link, is_pasted) = (new_run_link(challenge(), self.code()?), self.is_foreign());
        self.change(Change::Run);
        let address = format!("#{}", self.tab.public_link(link.clone()));
        self.push(Entry { address, hidden: Some(format!("#{link}")), is_pasted, owner: "".into() });
        Some(link)
    }

    /// Tests the code in the editor, which passes.
    pub fn pass(&mut self) {
        if let Some(answer) = self.run().and_then(|link| self.tab.passed_answer(&link)) {
            self.tab.record_answer(&self.sheet, 0, answer);
        }
        self.change(Change::PassedTest);
    }
}
