//! Tests where work is kept on an own and a shared computer, and when closing a tab would lose it.

use super::browser::{CHALLENGE, Memory, Window};
use super::{handed_in, start, store, stored_answers, stored_draft, work_as};
use crate::ownership::{
    Computer, DraftStatus, MoveError, PracticeCodePolicy, Saved, StrayWork, Work,
};
use course::worksheet::{Answer, Worksheet};

const MARKING: &str = "patternscope-marking-inputs";

fn answers(sheet: &Worksheet) -> Work {
    Work::Answers(sheet.fingerprint())
}

/// Returns a browser whose user has answered the question.
fn start_on(computer: Computer) -> (Memory, Worksheet) {
    let (memory, sheet) = start();
    Window::new(&memory, &sheet).tab.set_computer(computer, &answers(&sheet)).expect("room");
    (memory, sheet)
}

fn write(window: &Window, sheet: &Worksheet, text: &str) {
    window.tab.edit_submission(sheet, |work| work.answers[1] = Answer::Text(text.into()));
}

fn written(window: &Window, sheet: &Worksheet) -> Answer {
    window.tab.submission(sheet).expect("a student").answers.remove(1)
}

fn has_stored(memory: &Memory, text: &str) -> bool {
    memory.browser.borrow().values().any(|it| it.contains(text))
}

fn draft_status(window: &Window) -> DraftStatus {
    window.tab.draft(super::browser::challenge()).status
}

#[test]
fn an_own_computer_keeps_work_and_asks_to_keep_its_storage_only_once_there_is_work() {
    let (memory, sheet) = start_on(Computer::Own);
    let mut window = work_as(&memory, &sheet, "ada");
    assert!(!memory.is_persistent.get());
    window.write("// Mine");
    assert!(memory.is_persistent.get());
    assert!(!window.tab.has_work_at_risk());
    assert_eq!(work_as(&memory, &sheet, "ada").code(), Some("// Mine"));
}

#[test]
fn on_a_shared_computer_work_lasts_through_a_reload_and_ends_with_the_tab() {
    let (memory, sheet) = start_on(Computer::Shared);
    let mut window = work_as(&memory, &sheet, "s1001");
    assert!(!window.tab.has_work_at_risk());
    window.write("// Secret");
    write(&window, &sheet, "Secret");
    window.tab.remember_id("s1001");
    window.reload();
    assert_eq!(window.code(), Some("// Secret"));
    assert_eq!(written(&window, &sheet), Answer::Text("Secret".into()));
    assert!(window.tab.has_work_at_risk() && !window.tab.has_failed_write());
    assert!(!has_stored(&memory, "Secret") && !has_stored(&memory, "s1001"));
    assert!(!memory.is_persistent.get());

    let next = work_as(&memory, &sheet, "s1001");
    assert_eq!(next.tab.computer(), Some(Computer::Shared));
    assert_eq!((written(&next, &sheet), next.tab.remembered_id()), (Answer::Blank, None));
}

#[test]
fn leaving_is_safe_after_a_hand_in_or_a_deletion_until_the_next_change() {
    let (memory, sheet) = start_on(Computer::Shared);
    let mut window = work_as(&memory, &sheet, "ada");
    window.write("// Mine");
    window.tab.report_exported(&answers(&sheet));
    window.reload();
    assert!(!window.tab.has_work_at_risk());
    write(&window, &sheet, "More");
    assert!(window.tab.has_work_at_risk());
    window.tab.delete_student_work(&sheet, PracticeCodePolicy::Keep);
    assert!(!window.tab.has_work_at_risk());
}

#[test]
fn a_shared_computer_keeps_the_progress_of_practice_but_not_its_code() {
    let (memory, sheet) = start_on(Computer::Shared);
    let mut window = Window::at(&memory, &sheet, CHALLENGE);
    window.tab.change_progress(|progress| progress.visit("quorum"));
    assert!(has_stored(&memory, "quorum") && !window.tab.has_work_at_risk());
    window.write("// Practice");
    window.reload();
    assert_eq!((window.code(), draft_status(&window)), (Some("// Practice"), DraftStatus::Shared));
    assert!(window.tab.has_work_at_risk() && !has_stored(&memory, "Practice"));

    window.tab.set_computer(Computer::Own, &Work::Named("code".into())).expect("room");
    assert!(!window.tab.has_work_at_risk());
    assert_eq!(Window::at(&memory, &sheet, CHALLENGE).code(), Some("// Practice"));
}

#[test]
fn practice_code_that_a_shared_computer_s_tab_refuses_leaves_an_outdated_draft() {
    let (memory, sheet) = start_on(Computer::Shared);
    let mut window = Window::at(&memory, &sheet, CHALLENGE);
    window.write("// Old");
    memory.is_tab_full.set(true);
    window.write("// Much newer");
    assert_eq!(draft_status(&window), DraftStatus::Refused);
    assert!(window.tab.has_work_at_risk());
    window.reload();
    assert_eq!((window.code(), draft_status(&window)), (Some("// Old"), DraftStatus::Outdated));
}

#[test]
fn work_from_before_the_question_opens_only_on_an_own_computer() {
    let (memory, sheet) = start();
    let values = [
        ("worksheet-token-*", "700".to_string()),
        ("worksheet-answers-*", stored_answers(&sheet, "ada", "// Ada")),
        ("progress-700", stored_draft("// Ada", "// Earlier")),
        ("marking-inputs", "Grades".to_string()),
        ("student", "ada".to_string()),
    ];
    store(&memory, &sheet, &values);
    let tab = Window::new(&memory, &sheet).tab;
    assert_eq!((tab.read_work(MARKING), tab.remembered_id()), (None, None));
    assert!(!tab.write_work(MARKING, ""));
    tab.set_computer(Computer::Shared, &Work::Marking).expect("room");
    assert_eq!(tab.read_work(MARKING), None);
    assert_eq!(handed_in(&work_as(&memory, &sheet, "ada"), &sheet), None);

    tab.set_computer(Computer::Own, &Work::Marking).expect("room");
    assert_eq!(tab.read_work(MARKING).as_deref(), Some("Grades"));
    assert!(!tab.is_outdated(&Work::Marking));
    assert_eq!(work_as(&memory, &sheet, "ada").code(), Some("// Ada"));
}

#[test]
fn another_tab_s_answer_neither_hides_nor_stores_shared_work() {
    let (memory, sheet) = start_on(Computer::Shared);
    let mut window = work_as(&memory, &sheet, "ada");
    write(&window, &sheet, "First");
    Window::new(&memory, &sheet).tab.set_computer(Computer::Own, &Work::Builder).expect("room");
    window.reload();
    assert_eq!(written(&window, &sheet), Answer::Text("First".into()));
    write(&window, &sheet, "Second");
    assert!(!has_stored(&memory, "Second"));
}

#[test]
fn changing_to_shared_takes_only_the_work_on_the_screen_out_of_the_browser() {
    let (memory, sheet) = start_on(Computer::Own);
    work_as(&memory, &sheet, "ben").write("// Ben");
    let mut window = work_as(&memory, &sheet, "ada");
    window.write("// Ada");
    assert!(window.tab.write_work(MARKING, "Grades"));
    window.tab.set_computer(Computer::Shared, &answers(&sheet)).expect("room");
    window.reload();
    assert_eq!(window.code(), Some("// Ada"));
    assert!(window.tab.has_work_at_risk());
    assert!(!has_stored(&memory, "Ada") && !has_stored(&memory, "id=ada"));
    assert!(has_stored(&memory, "Grades") && window.tab.read_work(MARKING).is_none());

    window.tab.set_computer(Computer::Own, &answers(&sheet)).expect("room");
    assert!(!window.tab.has_work_at_risk());
    for (id, code) in [("ada", "// Ada"), ("ben", "// Ben")] {
        assert_eq!(work_as(&memory, &sheet, id).code(), Some(code));
    }
}

#[test]
fn changing_to_own_replaces_no_stored_work_even_if_a_write_fails() {
    for refusals in (0..16).map(|at| 1 << at).chain([0]) {
        let (memory, sheet) = start_on(Computer::Own);
        write(&work_as(&memory, &sheet, "ada"), &sheet, "Stored");
        let tab = Window::new(&memory, &sheet).tab;
        tab.set_computer(Computer::Shared, &answers(&sheet)).expect("room");
        let window = work_as(&memory, &sheet, "ada");
        write(&window, &sheet, "In the tab");
        memory.refusals.set(refusals);
        let result = window.tab.set_computer(Computer::Own, &answers(&sheet));
        memory.refusals.set(0);
        assert_eq!(window.tab.has_work_at_risk(), result.is_err());
        window.tab.set_computer(Computer::Own, &answers(&sheet)).expect("room");
        assert_eq!(window.tab.stray_work(&sheet), Some(StrayWork::Unclaimed));
        window.tab.adopt_stray_work(&sheet).expect("room");
        assert_eq!(written(&window, &sheet), Answer::Text("In the tab\n\nStored".into()));
    }
}

#[test]
fn a_marking_in_the_tab_never_replaces_the_browser_s() {
    let (memory, sheet) = start_on(Computer::Shared);
    store(&memory, &sheet, &[("marking-inputs", "Stored".to_string())]);
    let tab = Window::new(&memory, &sheet).tab;
    assert!(tab.write_work(MARKING, "In the tab"));
    let result = tab.set_computer(Computer::Own, &Work::Marking);
    assert_eq!(result, Err(MoveError::Occupied(Work::Marking)));
    assert_eq!(tab.read_work(MARKING).as_deref(), Some("In the tab"));
    assert!(has_stored(&memory, "Stored"));
}

#[test]
fn after_a_failed_write_only_the_tab_with_the_change_has_current_work() {
    let (memory, sheet) = start_on(Computer::Own);
    let mut window = work_as(&memory, &sheet, "ada");
    window.write("// Old");
    memory.refusals.set(u64::MAX);
    window.write("// Newer");
    window.reload();
    assert_eq!((window.code(), draft_status(&window)), (Some("// Newer"), DraftStatus::Refused));
    assert!(window.tab.has_work_at_risk() && !window.tab.is_outdated(&answers(&sheet)));

    let other = work_as(&memory.copy(), &sheet, "ada");
    assert_eq!((other.code(), draft_status(&other)), (Some("// Old"), DraftStatus::Outdated));
    assert!(other.tab.is_outdated(&answers(&sheet)));

    memory.refusals.set(0);
    window.write("// Newest");
    assert!(!window.tab.has_work_at_risk());
    let other = work_as(&memory, &sheet, "ada");
    assert_eq!((other.code(), draft_status(&other)), (Some("// Newest"), DraftStatus::Saved));
    assert!(!other.tab.is_outdated(&answers(&sheet)));
}

#[test]
fn work_that_only_memory_held_leaves_an_outdated_copy_after_a_reload() {
    for work in [Work::Marking, Work::InTab("log".into())] {
        let (memory, sheet) = start_on(Computer::Own);
        let mut window = Window::new(&memory, &sheet);
        window.tab.report(&work, Saved::Stored);
        assert_eq!(window.tab.has_work_at_risk(), work != Work::Marking);
        window.tab.report(&work, Saved::InMemory);
        assert!(window.tab.has_work_at_risk() && !window.tab.is_outdated(&work));
        window.reload();
        assert!(!window.tab.has_work_at_risk() && window.tab.is_outdated(&work));
        window.tab.report(&work, Saved::Nothing);
        assert!(!window.tab.is_outdated(&work));
    }
}

#[test]
fn a_full_storage_still_takes_the_answer_and_forgets_the_earlier_one() {
    let (memory, sheet) = start_on(Computer::Own);
    memory.is_full.set(true);
    let mut window = Window::new(&memory, &sheet);
    window.tab.set_computer(Computer::Shared, &Work::Builder).expect("nothing to move");
    window.reload();
    assert_eq!(window.tab.computer(), Some(Computer::Shared));
    assert_eq!(Window::new(&memory, &sheet).tab.computer(), None);
}
