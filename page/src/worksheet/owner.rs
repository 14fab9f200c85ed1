//! Decides whose work an entry of the browser's history shows: the browser's practice, or one
//! student's work on one worksheet. Drafts, progress and undo steps are stored under keys that end
//! with the owner's [`suffix`].
//!
//! An entry gets its owner when it is first opened, and keeps it in `history.state`. It belongs to
//! the active worksheet's student if its link is one of the items. Once that student's answers are
//! deleted or put aside, the entry leads to the worksheet instead.

use super::storage::Slot;
use patternscope::guide::Page;
use patternscope::link::Link;
use patternscope::live::is_live;
use patternscope::session::code_grading::challenge_name;
use std::cell::RefCell;

/// The owner of an entry outside any worksheet. Any other is `FINGERPRINT-TOKEN`.
const PRACTICE: &str = "practice";
/// The first line of [`Slot::Tasks`] for an assessed worksheet.
pub(super) const ASSESSED: &str = "assessed";
/// The value of [`Slot::Tab`] in a tab that has turned to practice.
const LEFT: &str = "-";

#[derive(Clone, Default)]
struct Visit {
    owner: String,
    task: String,
}

thread_local! {
    /// The entry on the screen.
    static SHOWN: RefCell<Visit> = RefCell::default();
    /// The current entry, which may still be loading.
    static NEXT: RefCell<Visit> = RefCell::default();
}

/// Names what `link` asks for, without any work on it. Only the name of a run has no space.
pub(super) fn task_of(link: &Link) -> String {
    let task = challenge_name(link).or(link.exercise.as_deref()).or(link.goal.as_deref());
    match task.or(link.param("sheet")) {
        Some(task) => format!("{} {task}", link.pattern),
        None if is_live(link) => format!("{}?live", link.pattern),
        None => link.pattern.clone(),
    }
}

/// Returns the fingerprint of this tab's worksheet, or else of the one that was opened last.
pub(super) fn active_sheet() -> Option<String> {
    match Slot::Tab.get() {
        Some(tab) => Some(tab.split_once(' ')?.0.to_string()),
        None => Slot::Latest.get(),
    }
}

fn owner_of(link: &Link, task: &str) -> Option<String> {
    // A task stays practice while the learner works on it, though each run is a new entry.
    let continues = NEXT.with_borrow(|last| last.owner == PRACTICE && last.task == task);
    let counts = !continues && !task.is_empty() && link.embed.is_none();
    // In another tab, a pattern's story is more likely an ordinary visit than an item.
    let counts = counts && (task.contains(' ') || Slot::Tab.get().is_some());
    let sheet = active_sheet().filter(|_| counts)?;
    let is_set = Slot::Tasks(&sheet).get()?.lines().skip(1).any(|it| it == task);
    is_set.then_some(format!("{sheet}-{}", Slot::Token(&sheet).get()?))
}

/// Starts the visit to an entry with this address, and returns its owner. `known` is empty for a
/// new entry.
pub fn enter(known: &str, address: &str) -> String {
    let link = Link::parse(address);
    // These lists show the progress of practice, so their links must lead there.
    let is_list = matches!(Page::named(&link.pattern), Some(Page::CHALLENGES | Page::Exercises));
    if is_list && active_sheet().is_some() {
        Slot::Tab.set(LEFT);
    }
    let task = task_of(&link);
    let owner = match known {
        "" => owner_of(&link, &task).unwrap_or_else(|| PRACTICE.to_string()),
        known => known.to_string(),
    };
    NEXT.set(Visit { owner: owner.clone(), task });
    owner
}

/// Lets the next entry belong to a worksheet, even if its task is being practiced.
pub(super) fn end_practice() {
    NEXT.with_borrow_mut(|last| last.task.clear());
}

/// Puts the current entry on the screen.
pub fn arrive() {
    SHOWN.set(NEXT.with_borrow(Visit::clone));
}

/// If the work of `owner` was deleted or put aside, returns the address of its worksheet.
pub fn way_out(owner: &str) -> Option<String> {
    let (sheet, token) = owner.split_once('-')?;
    let is_gone = Slot::Token(sheet).get()? != token;
    is_gone.then(|| format!("#{}", Slot::Sheet(sheet).get().unwrap_or_default()))
}

/// Returns the owner of the work on the screen.
pub fn shown() -> String {
    SHOWN.with_borrow(|it| it.owner.clone())
}

/// Whether the work on the screen was deleted or put aside, so that nothing may be saved.
pub fn is_gone() -> bool {
    way_out(&shown()).is_some()
}

fn suffix_of(visit: &Visit) -> String {
    visit.owner.find('-').map_or_else(String::new, |at| visit.owner[at..].to_string())
}

/// Returns the end of the storage keys of the work on the screen: `-TOKEN`, or none for practice.
pub fn suffix() -> String {
    SHOWN.with_borrow(suffix_of)
}

/// Like [`suffix`], for the entry that is being opened.
pub fn next_suffix() -> String {
    NEXT.with_borrow(suffix_of)
}

/// Whether the entry that is being opened has another owner than the one on the screen.
pub fn is_changing() -> bool {
    suffix() != next_suffix()
}

/// Returns the fingerprint of the worksheet to which the work on the screen belongs.
pub fn sheet() -> Option<String> {
    Some(shown().split_once('-')?.0.to_string())
}

fn tasks() -> Option<String> {
    Slot::Tasks(&sheet()?).get()
}

/// Whether the work on the screen belongs to an assessed worksheet.
pub fn is_assessed() -> bool {
    tasks().is_some_and(|it| it.starts_with(ASSESSED))
}

/// Returns the label of the way on from the item on the screen, or `None` outside a worksheet.
pub(super) fn onward_label() -> Option<&'static str> {
    let (tasks, task) = (tasks()?, SHOWN.with_borrow(|it| it.task.clone()));
    let opened = super::storage::tab().and_then(|(_, item)| item);
    // The first line is no item, and the last one is the hand-in.
    let items = || tasks.lines().skip(1);
    let at = opened.filter(|at| items().nth(*at) == Some(&task));
    let at = at.or_else(|| items().position(|it| it == task))?;
    Some(if at + 2 < items().count() { "Next item" } else { "Hand in" })
}
