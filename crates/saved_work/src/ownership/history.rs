//! Gives each entry of the browser's history an owner, which the page keeps in `history.state`.
//!
//! A new entry belongs to a student if its link is an item of the tab's worksheet, and the student
//! has entered their ID in this tab. Any other is practice. An entry whose work was deleted or put
//! aside leads to the worksheet instead.

use super::{Computer, StorageKey, Tab};
use crate::progress::hash;
use course::worksheet::{PAGE_NAME, Worksheet};
use course::{challenge, exercise};
use lesson::link::Link;
use lesson::live::is_live;

/// The key of [`StorageKey::Deletions`].
pub(super) const DELETIONS: &str = "patternscope-worksheet-deletions";
const PRACTICE: &str = "practice";
/// The first line of [`StorageKey::Tasks`] for an assessed worksheet.
const ASSESSED: &str = "assessed";
/// Takes the item's place in [`StorageKey::TabPosition`] once the tab has turned to practice.
const LEFT: &str = "left";

/// An entry of the history.
#[derive(Clone, Default)]
pub(super) struct Visit {
    /// The fingerprint of the student's worksheet. In practice, that of the worksheet to which the
    /// page offers a way back.
    sheet: Option<String>,
    /// The student's token, or `None` in practice.
    token: Option<String>,
    /// The number of the latest deletion of practice when the entry was made.
    deletion: u32,
    task: String,
}

impl Visit {
    /// Parses an owner: `SHEET-TOKEN`, or `practice DELETION SHEET` with optional fields.
    fn read(owner: &str, task: String) -> Visit {
        if let Some((sheet, token)) = owner.split_once('-') {
            return Visit {
                sheet: Some(sheet.into()),
                token: Some(token.into()),
                deletion: 0,
                task,
            };
        }
        let mut words = owner.split_whitespace().skip(1);
        let deletion = words.next().and_then(|it| it.parse().ok()).unwrap_or(0);
        Visit { sheet: words.next().map(str::to_string), token: None, deletion, task }
    }

    fn owner(&self) -> String {
        let sheet = self.sheet.as_deref().unwrap_or_default();
        match &self.token {
            Some(token) => format!("{sheet}-{token}"),
            None => format!("{PRACTICE} {} {sheet}", self.deletion),
        }
    }

    fn suffix(&self) -> String {
        self.token.as_deref().map_or_else(String::new, suffix_of)
    }
}

pub(super) fn suffix_of(token: &str) -> String {
    format!("-{token}")
}

/// Names what `link` asks for, without any work on it. Only the name of a run has no space.
fn task_of(link: &Link) -> String {
    let task = challenge::name(link).or(link.exercise.as_deref()).or(link.goal.as_deref());
    match task.or(link.param("sheet")) {
        Some(task) => format!("{} {task}", link.pattern),
        None if is_live(link) => format!("{}?live", link.pattern),
        None => link.pattern.clone(),
    }
}

/// Returns the number, the task's hash and the worksheet of a line of [`StorageKey::Deletions`].
fn read_deletion(line: &str) -> Option<(u32, u32, &str)> {
    let (number, rest) = line.split_once(' ')?;
    let (task, sheet) = rest.split_once(' ')?;
    Some((number.parse().ok()?, task.parse().ok()?, sheet))
}

impl Tab {
    /// Starts the visit to an entry with this address, and returns its owner. `known` is empty for
    /// a new entry. The entry must have no [way out](Tab::redirect_address).
    pub fn begin_visit(&self, known: &str, address: &str) -> String {
        let link = Link::parse(address);
        // These lists show the progress of practice, so their links must lead there.
        if [challenge::LIST_PAGE, exercise::LIST_PAGE].contains(&link.pattern.as_str()) {
            self.turn_to_practice();
        }
        let entry = Visit::read(known, task_of(&link));
        let visit = if link.embed.is_some() {
            Visit { sheet: None, ..self.practice(entry) }
        } else if known.is_empty() {
            self.item(&entry.task).unwrap_or_else(|| self.practice(entry))
        } else if entry.token.is_none() || self.is_owner_work_cleared(known) {
            self.practice(entry)
        } else {
            entry
        };
        let owner = visit.owner();
        self.next.replace(visit);
        owner
    }

    /// Returns a new visit to `task` by this tab's student, if it is one of their items.
    fn item(&self, task: &str) -> Option<Visit> {
        let sheet = self.worksheet_position()?.0;
        let last = self.next.borrow();
        // A task stays practice while the learner works on it, though each run is a new entry.
        let is_practiced = last.token.is_none() && last.task == task;
        if is_practiced || !self.is_signed_in(&sheet) || !self.lists(&sheet, task) {
            return None;
        }
        let token = self.get(StorageKey::StudentToken(&sheet));
        Some(Visit { sheet: Some(sheet), token, deletion: 0, task: task.to_string() })
    }

    /// Returns the visit to `entry` as practice, with the worksheet that it could be taken for.
    fn practice(&self, entry: Visit) -> Visit {
        let (last, task) = (self.next.borrow(), entry.task);
        // Version 0.4.0 stored no tasks.
        let may_list =
            |it: &String| self.get(StorageKey::Tasks(it)).is_none() || self.lists(it, &task);
        let latest = || {
            self.get(StorageKey::LastOpenedSheet).filter(|it| task.contains(' ') && may_list(it))
        };
        let lost = || entry.sheet.filter(|it| self.get(StorageKey::StudentToken(it)).is_none());
        let sheet = if last.task == task {
            last.sheet.clone()
        } else {
            self.own_sheet().or_else(|| self.announced_sheet(&task)).or_else(latest).or_else(lost)
        };
        Visit { sheet, token: None, deletion: self.latest_deletion(), task }
    }

    fn lists(&self, sheet: &str, task: &str) -> bool {
        let tasks = self.get(StorageKey::Tasks(sheet)).unwrap_or_default();
        !task.is_empty() && tasks.lines().skip(1).any(|it| it == task)
    }

    /// Whether `owner` is a student whose work was cleared from the browser's storage. Such an
    /// entry opens as practice, and shows only what its address holds.
    pub fn is_owner_work_cleared(&self, owner: &str) -> bool {
        owner
            .split_once('-')
            .is_some_and(|(sheet, _)| self.get(StorageKey::StudentToken(sheet)).is_none())
    }

    /// Puts the current entry on the screen.
    pub fn show_current_entry(&self) {
        self.shown.replace(self.next.borrow().clone());
        self.is_own_run.set(false);
        self.drop_cleared_backup();
        self.student_sheet().iter().for_each(|sheet| self.back_up(sheet));
    }

    /// If an entry may no longer show its work, returns the address that takes its place.
    pub fn redirect_address(&self, owner: &str, address: &str) -> Option<String> {
        if owner.is_empty() {
            return None;
        }
        self.way_out_of(&Visit::read(owner, task_of(&Link::parse(address))))
    }

    /// Like [`Tab::redirect_address`], for the entry on the screen.
    pub fn shown_redirect_address(&self) -> Option<String> {
        self.way_out_of(&self.shown.borrow())
    }

    fn way_out_of(&self, visit: &Visit) -> Option<String> {
        let sheet = match visit.sheet.as_ref().zip(visit.token.as_ref()) {
            Some((sheet, token)) => {
                if let Some(link) = self.sheet_left_in_browser(sheet) {
                    return Some(format!("#{link}"));
                }
                let is_own = self.get(StorageKey::StudentToken(sheet))? == *token
                    && self.is_signed_in(sheet);
                (!is_own).then(|| sheet.clone())?
            }
            None => {
                let all = self.get(StorageKey::Deletions)?;
                let mut later = all.lines().filter_map(read_deletion);
                later.find(|it| it.0 > visit.deletion && it.1 == hash(&visit.task))?.2.to_string()
            }
        };
        Some(format!("#{}", self.get(StorageKey::Sheet(&sheet)).unwrap_or_default()))
    }

    /// Whether the work on the screen was deleted or put aside, so that nothing may be saved.
    pub fn is_work_removed(&self) -> bool {
        self.shown_redirect_address().is_some()
    }

    fn latest_deletion(&self) -> u32 {
        let all = self.get(StorageKey::Deletions).unwrap_or_default();
        all.lines().find_map(read_deletion).map_or(0, |it| it.0)
    }

    /// Makes all entries so far that practice the task of `link` lead to `sheet`.
    pub(super) fn close_practice(&self, sheet: &str, link: &Link) {
        // The name of a variant holds the student's ID, so only its hash is stored.
        let task = hash(&task_of(link));
        let mut all = format!("{} {task} {sheet}\n", self.latest_deletion() + 1);
        let earlier = self.get(StorageKey::Deletions).unwrap_or_default();
        let is_other = |line: &&str| read_deletion(line).is_some_and(|it| it.1 != task);
        all.extend(earlier.split_inclusive('\n').filter(is_other));
        self.set(StorageKey::Deletions, &all);
    }

    /// Returns the end of the storage keys of the work on the screen.
    pub fn storage_key_suffix(&self) -> String {
        self.shown.borrow().suffix()
    }

    /// Like [`Tab::storage_key_suffix`], for the entry that is being opened.
    pub fn next_storage_key_suffix(&self) -> String {
        self.next.borrow().suffix()
    }

    /// Whether the entry that is being opened has another owner than the one on the screen.
    pub fn is_owner_changing(&self) -> bool {
        self.storage_key_suffix() != self.next_storage_key_suffix()
    }

    /// Returns the fingerprint of the worksheet to which the work on the screen belongs.
    pub fn student_sheet(&self) -> Option<String> {
        self.sheet_to_return_to().filter(|_| self.shown.borrow().token.is_some())
    }

    /// Returns that fingerprint, or in practice that of the worksheet to offer a way back to.
    pub fn sheet_to_return_to(&self) -> Option<String> {
        self.shown.borrow().sheet.clone()
    }

    fn is_assessed_sheet(&self, sheet: &str) -> bool {
        self.get(StorageKey::Tasks(sheet)).is_some_and(|it| it.starts_with(ASSESSED))
    }

    /// Whether the work on the screen belongs to an assessed worksheet.
    pub fn is_assessed(&self) -> bool {
        self.student_sheet().is_some_and(|sheet| self.is_assessed_sheet(&sheet))
    }

    /// Returns `link` as the address bar may show it. Browsers list every visited address, so it
    /// holds no code on a shared computer, nor for a challenge of the tab's assessed worksheet.
    pub fn public_link(&self, link: Link) -> Link {
        if challenge::name(&link).is_none() {
            return link;
        }
        let task = task_of(&link);
        let mut sheets = self.student_sheet().into_iter().chain(self.own_sheet());
        // A worksheet that has lost its storage may have been assessed.
        let is_lost =
            self.sheet_to_return_to().is_some_and(|it| self.get(StorageKey::Sheet(&it)).is_none());
        let is_shared = self.computer() == Some(Computer::Shared) && link.embed.is_none();
        if is_shared
            || is_lost
            || sheets.any(|it| self.is_assessed_sheet(&it) && self.lists(&it, &task))
        {
            return link.with_param("code", None);
        }
        link
    }

    /// Whether the item on the screen is the last one. Returns `None` outside a worksheet.
    pub fn is_last_item(&self) -> Option<bool> {
        let tasks = self.get(StorageKey::Tasks(&self.student_sheet()?))?;
        let task = &self.shown.borrow().task;
        let opened = self.worksheet_position().and_then(|(_, item)| item);
        // The first line is no item, and the last one is the hand-in.
        let items = || tasks.lines().skip(1);
        let at = opened.filter(|at| items().nth(*at) == Some(task));
        let at = at.or_else(|| items().position(|it| it == task))?;
        Some(at + 2 >= items().count())
    }

    /// Stores the tasks that `sheet` sets the student with this ID.
    pub(super) fn publish(&self, sheet: &Worksheet, student: &str) {
        let fingerprint = sheet.fingerprint();
        let mut tasks = String::from(if sheet.is_assessed { ASSESSED } else { PAGE_NAME });
        for item in &sheet.items {
            tasks.push('\n');
            tasks.extend(item.link_for(student).as_ref().map(task_of));
        }
        self.set(StorageKey::Tasks(&fingerprint), &format!("{tasks}\n{PAGE_NAME} {fingerprint}"));
    }

    /// Returns the fingerprint of the worksheet that this tab has opened, even if it has left it.
    pub(super) fn own_sheet(&self) -> Option<String> {
        Some(self.get(StorageKey::TabPosition)?.split_once(' ')?.0.to_string())
    }

    /// Returns the fingerprint of the worksheet that this tab works on, and the index of the item
    /// that it opened last.
    pub fn worksheet_position(&self) -> Option<(String, Option<usize>)> {
        let text = self.get(StorageKey::TabPosition)?;
        let (sheet, item) = text.split_once(' ').filter(|(_, item)| *item != LEFT)?;
        Some((sheet.to_string(), item.parse().ok()))
    }

    /// Makes this tab work on `sheet`. `item` is the index of the current item.
    pub fn activate(&self, sheet: &Worksheet, item: Option<usize>) {
        let fingerprint = sheet.fingerprint();
        self.set(StorageKey::Sheet(&fingerprint), &sheet.to_link());
        self.publish(sheet, &self.current_answers(sheet).student_id);
        self.set(StorageKey::LastOpenedSheet, &fingerprint);
        let item = item.map_or_else(String::new, |at| at.to_string());
        self.set(StorageKey::TabPosition, &format!("{fingerprint} {item}"));
        self.add_missing_drafts(sheet);
        self.back_up(&fingerprint);
        self.announce_worksheet();
    }

    /// Prepares to follow a link to an item of `sheet`, even if its task is being practiced.
    pub fn go_to_item(&self, sheet: &Worksheet, item: Option<usize>) {
        self.restore(&sheet.fingerprint());
        self.activate(sheet, item);
        self.next.borrow_mut().task.clear();
    }

    /// Makes new entries of this tab practice, with a way back to its worksheet.
    pub fn turn_to_practice(&self) {
        if let Some(sheet) = self.student_sheet().or_else(|| self.own_sheet()) {
            self.set(StorageKey::TabPosition, &format!("{sheet} {LEFT}"));
        }
    }

    /// Stops offering the way back from this practice, and from any that is no worksheet's task.
    pub fn dismiss_worksheet(&self) {
        self.set(StorageKey::TabPosition, "");
        for visit in [&self.shown, &self.next] {
            visit.borrow_mut().sheet = None;
        }
    }

    /// Makes this the author's tab, and ends any preview: the runs that a lecturer opens to prepare
    /// items are no student's work.
    pub fn open_builder(&self) {
        self.set(StorageKey::IsAuthorTab, "yes");
        self.set(StorageKey::LastOpenedSheet, "");
        self.set(StorageKey::TabPosition, "");
    }

    /// Whether `sheet` is the builder's draft, in a tab that came from the builder. Any other tab
    /// may be a student's, and gets no link to the model answers.
    pub fn is_preview(&self, sheet: &Worksheet) -> bool {
        self.get(StorageKey::IsAuthorTab).is_some()
            && self.builder_draft().to_link() == sheet.to_link()
    }

    /// Returns the worksheet with this fingerprint, if it has been opened in this browser.
    pub fn sheet(&self, fingerprint: &str) -> Option<Worksheet> {
        Worksheet::from_link(&self.get(StorageKey::Sheet(fingerprint))?).ok()
    }
}
