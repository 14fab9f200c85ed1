//! Tests where work is kept on an own and a shared computer, and when closing a tab would lose it.

use super::browser::{CHALLENGE, Memory, Window};
use super::{handed_in, start, store, stored_answers, stored_draft, work_as};
use crate::ownership::{
    Area, Computer, DraftStatus, ImportResult, MoveError, PracticeCodePolicy, Saved, StrayWork,
    Work, is_shared_host,
};
use crate::progress::Attempt;
use course::worksheet::{Answer, Worksheet};

const MARKING: &str = "patternscope-marking-inputs";

fn answers(sheet: &Worksheet) -> Work {
    Work::Answers(sheet.fingerprint())
}

/// Returns a browser whose user has answered the question.
fn start_on(computer: Computer) -> (Memory, Worksheet) {
    let (memory, sheet) = start();
    Window::new(&memory, &sheet).tab.set_computer(computer).expect("room");
    (memory, sheet)
}

fn write(window: &Window, sheet: &Worksheet, text: &str) {
    window.tab.edit_submission(sheet, |work| work.answers[1] = Answer::Text(text.into()));
}

fn written(window: &Window, sheet: &Worksheet) -> Answer {
    window.tab.submission(sheet).expect("a student").answers.remove(1)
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
    assert!(!memory.has_stored("Secret") && !memory.has_stored("s1001"));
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
    let (memory, sheet) = (Memory::default(), start().1);
    let values = [
        ("worksheet-token-*", "700".to_string()),
        ("worksheet-answers-*", stored_answers(&sheet, "ada", "// Ada")),
        ("progress-700", stored_draft("// Ada", "// Earlier")),
        ("marking-inputs", "Grades".to_string()),
        ("student", "ada".to_string()),
    ];
    store(&memory, &sheet, &values);
    let tab = Window::new(&memory, &sheet).tab;
    assert_eq!((tab.read(MARKING), tab.remembered_id()), (None, None));
    assert!(tab.write(MARKING, ""));
    tab.set_computer(Computer::Shared).expect("room");
    assert_eq!(tab.read(MARKING), None);
    assert_eq!(handed_in(&work_as(&memory, &sheet, "ada"), &sheet), None);

    tab.set_computer(Computer::Own).expect("room");
    assert_eq!(tab.read(MARKING).as_deref(), Some("Grades"));
    assert!(!tab.is_outdated(&Work::Marking));
    assert_eq!(work_as(&memory, &sheet, "ada").code(), Some("// Ada"));
}

#[test]
fn a_shared_tab_s_work_of_version_0_12_0_moves_to_an_own_computer() {
    let (memory, sheet) = start_on(Computer::Shared);
    let mut window = Window::at(&memory, &sheet, CHALLENGE);
    let attempt = serde_json::to_string(&Attempt::new("charge-once", "// Mine")).expect("JSON");
    for (key, text) in [
        ("shared-patternscope-marking-inputs", "Grades"),
        ("patternscope-draft-charge-once", &attempt),
        ("patternscope-at-risk-marking", "1"),
    ] {
        window.memory.tab.borrow_mut().insert(key.into(), text.into());
    }
    window.reload();
    window.tab.set_computer(Computer::Own).expect("room");
    assert!(!window.tab.has_work_at_risk() && window.tab.hidden_work().is_empty());
    let next = Window::at(&memory, &sheet, CHALLENGE);
    assert_eq!((next.code(), next.tab.read(MARKING)), (Some("// Mine"), Some("Grades".into())));
}

#[test]
fn another_tab_s_answer_neither_hides_nor_stores_shared_work() {
    let (memory, sheet) = start_on(Computer::Shared);
    let mut window = work_as(&memory, &sheet, "ada");
    write(&window, &sheet, "First");
    Window::new(&memory, &sheet).tab.set_computer(Computer::Own).expect("room");
    window.reload();
    assert_eq!(written(&window, &sheet), Answer::Text("First".into()));
    write(&window, &sheet, "Second");
    assert!(!memory.has_stored("Second"));
}

#[test]
fn changing_to_shared_leaves_other_people_s_work_stored_and_says_so() {
    let (memory, sheet) = start_on(Computer::Own);
    let mut ben = work_as(&memory, &sheet, "ben");
    ben.write("// Ben");
    ben.tab.write(MARKING, "Grades");
    Window::at(&memory, &sheet, CHALLENGE).write("// Practice");
    let mut window = work_as(&memory, &sheet, "ada");
    window.write("// Ada");
    window.tab.set_computer(Computer::Shared).expect("room");
    window.reload();
    assert_eq!(window.code(), Some("// Ada"));
    assert!(!memory.has_stored("Ada") && !memory.has_stored("id=ada"));
    assert!(["Grades", "// Ben", "// Practice"].iter().all(|it| memory.has_stored(it)));
    assert!(window.tab.read(MARKING).is_none());
    let [hidden] = window.tab.hidden_work()[..] else { panic!("one store") };
    assert!(hidden.area == Area::Browser && hidden.is_available && hidden.needs_id);
    assert!(!window.tab.hidden_work_file(Area::Browser).contains("Ben"));
    window.tab.delete_hidden_work(Area::Browser);
    assert!(!memory.has_stored("Grades") && !window.tab.hidden_work()[0].is_available);

    window.tab.set_computer(Computer::Own).expect("room");
    assert!(!window.tab.has_work_at_risk());
    for (id, code) in [("ada", "// Ada"), ("ben", "// Ben")] {
        assert_eq!(work_as(&memory, &sheet, id).code(), Some(code));
    }
}

#[test]
fn a_student_whose_answers_a_classmate_has_hidden_gets_them_back_with_her_id() {
    let (memory, sheet) = start_on(Computer::Own);
    let mut first = work_as(&memory, &sheet, "ada");
    first.write("// Ada");
    Window::new(&memory, &sheet).tab.set_computer(Computer::Shared).expect("room");
    first.notice_change();
    assert!(first.is_on_worksheet() && first.tab.submission(&sheet).is_none());
    let ada = work_as(&memory, &sheet, "ada");
    assert!(ada.tab.hidden_work()[0].is_available);

    let elsewhere = Memory::own();
    let file = ada.tab.hidden_work_file(Area::Browser);
    for _ in 0..2 {
        let result = Window::new(&elsewhere, &sheet).tab.import_progress(&file);
        assert_eq!(result, ImportResult::Merged);
    }
    assert_eq!(work_as(&elsewhere, &sheet, "ada").code(), Some("// Ada"));

    ada.tab.set_computer(Computer::Own).expect("room");
    assert_eq!(handed_in(&ada, &sheet).as_deref(), Some("// Ada"));
    assert_eq!((ada.tab.hidden_work(), ada.tab.stray_work(&sheet)), (vec![], None));
}

#[test]
fn changing_to_own_leaves_the_student_before_in_the_tab() {
    let (memory, sheet) = start_on(Computer::Shared);
    let mut window = work_as(&memory, &sheet, "ben");
    window.write("// Ben");
    window.tab.save(&Work::Named("log".into()), "Ben's log");
    window.open_worksheet();
    window.tab.sign_out(&sheet).expect("room");
    window.tab.sign_in(&sheet, "ada").expect("a valid ID");
    write(&window, &sheet, "Ada");
    window.tab.set_computer(Computer::Own).expect("room");
    assert!(memory.has_stored("Ada") && !memory.has_stored("Ben") && !memory.has_stored("id=ben"));
    assert!(window.tab.has_work_at_risk());
    assert_eq!(window.tab.hidden_work()[0].area, Area::Tab);

    window.tab.sign_out(&sheet).expect("room");
    window.tab.sign_in(&sheet, "ben").expect("a valid ID");
    window.tab.set_computer(Computer::Shared).expect("room");
    window.open_item();
    assert_eq!(window.code(), Some("// Ben"));
    assert!(memory.has_stored("Ada") && !memory.has_stored("id=ben"));
}

#[test]
fn answers_that_a_full_browser_has_refused_move_to_a_shared_computer_s_tab() {
    let (memory, sheet) = start_on(Computer::Own);
    let window = work_as(&memory, &sheet, "ada");
    write(&window, &sheet, "Old");
    memory.is_full.set(true);
    write(&window, &sheet, "Much newer");
    window.tab.set_computer(Computer::Shared).expect("room");
    assert_eq!(written(&window, &sheet), Answer::Text("Much newer".into()));
    assert!(window.tab.has_work_at_risk() && !window.tab.has_failed_write());
    assert!(!memory.has_stored("Old"));
}

#[test]
fn code_from_before_the_answer_joins_the_stored_code() {
    let (memory, sheet) = (Memory::default(), start().1);
    store(&memory, &sheet, &[("progress", stored_draft("// Stored", "// Earlier"))]);
    let mut window = Window::at(&memory, &sheet, CHALLENGE);
    window.run();
    assert!(!window.tab.has_work_at_risk(), "the starter is no work");
    window.write("// Typed");
    window.tab.set_computer(Computer::Own).expect("room");
    let attempt = window.tab.progress().challenges.remove(0);
    assert_eq!(attempt.draft, "// Typed");
    assert_eq!(attempt.earlier, ["// Stored", "// Earlier"]);
}

#[test]
fn another_tab_knows_the_worksheet_while_it_is_open_but_not_the_student() {
    let (memory, mut sheet) = start_on(Computer::Shared);
    let file =
        "worksheet 1\ntitle Secret\nexercise quorum?exercise=stale-read.assigned\ntitle Read";
    sheet.items.extend(Worksheet::from_file(file).expect("a worksheet").items);
    let first = work_as(&memory, &sheet, "s1001");
    let way_back = |address| Window::at(&memory, &sheet, address).tab.sheet_to_return_to();
    for address in [CHALLENGE, "#/quorum?exercise=stale-read.id.s1001"] {
        assert_eq!(way_back(address), Some(sheet.fingerprint()));
    }
    assert_eq!(way_back("#/lease"), None);
    assert!(!memory.has_stored("s1001") && !memory.has_stored("Lab"));
    let duplicate = first.duplicate();
    assert!(duplicate.is_on_worksheet() && duplicate.tab.submission(&sheet).is_none());
    first.tab.withdraw_worksheet();
    assert_eq!(way_back(CHALLENGE), None);
}

#[test]
fn a_shared_computer_s_history_gets_no_code() {
    for (computer, has_code) in [(Computer::Own, true), (Computer::Shared, false)] {
        let (memory, sheet) = start_on(computer);
        let mut window = Window::at(&memory, &sheet, CHALLENGE);
        window.write("// Mine");
        window.run();
        assert_eq!(window.entry().address.contains("code="), has_code);
    }
}

#[test]
fn a_shared_host_opens_stored_grades_but_stores_no_change_to_them() {
    const MARKS: &str = "patternscope-marking-marks";
    let (memory, sheet) = start_on(Computer::Own);
    store(&memory, &sheet, &[("marking-inputs", "Class".into()), ("marking-marks", "Old".into())]);
    memory.is_host_shared.set(true);
    let mut window = Window::new(&memory, &sheet);
    assert!(window.tab.write(MARKS, "Old") && window.tab.hidden_work().is_empty());
    assert!(window.tab.write(MARKS, "New"));
    window.tab.report(&Work::Marking, Saved::Stored);
    window.reload();
    assert_eq!([MARKING, MARKS].map(|it| window.tab.read(it).expect("text")), ["Class", "New"]);
    assert!(!memory.has_stored("New") && !window.tab.is_outdated(&Work::Marking));
    let other = Window::new(&memory, &sheet).tab;
    assert!(other.read(MARKS).as_deref() == Some("Old") && other.is_outdated(&Work::Marking));
    window.tab.delete_hidden_work(Area::Browser);
    assert!(!memory.has_stored("Class") && window.tab.has_work_at_risk());
}

#[test]
fn a_folder_for_each_person_marks_a_shared_host() {
    for (host, path, is_shared) in [
        ("university.example", "/~teacher/lab/", true),
        ("university.example", "/cs/%7Eteacher/index.html", true),
        ("university.example", "/People/kim/", true),
        ("users.university.example", "/kim/lab/", true),
        ("users.university.example", "/index.html", false),
        ("lab.example", "/home/", false),
        ("kim.github.io", "/patternscope/", false),
    ] {
        assert_eq!(is_shared_host(host, path), is_shared, "{host}{path}");
    }
}

#[test]
fn changing_to_own_replaces_no_stored_work_even_if_a_write_fails() {
    for refusals in (0..16).map(|at| 1 << at).chain([0]) {
        let (memory, sheet) = start_on(Computer::Own);
        write(&work_as(&memory, &sheet, "ada"), &sheet, "Stored");
        let tab = Window::new(&memory, &sheet).tab;
        tab.set_computer(Computer::Shared).expect("room");
        let window = work_as(&memory, &sheet, "ada");
        write(&window, &sheet, "In the tab");
        memory.refusals.set(refusals);
        let result = window.tab.set_computer(Computer::Own);
        memory.refusals.set(0);
        assert_eq!(window.tab.has_work_at_risk(), result.is_err());
        window.tab.set_computer(Computer::Own).expect("room");
        window.tab.sign_in(&sheet, "ada").expect("room");
        assert_eq!(window.tab.stray_work(&sheet), Some(StrayWork::Unclaimed));
        window.tab.adopt_stray_work(&sheet).expect("room");
        let Answer::Text(text) = written(&window, &sheet) else { panic!("a text") };
        assert!(text.contains("In the tab") && text.contains("Stored"), "{refusals:b}");
    }
}

#[test]
fn a_marking_in_the_tab_never_replaces_the_browser_s() {
    let (memory, sheet) = start_on(Computer::Shared);
    store(&memory, &sheet, &[("marking-inputs", "Stored".to_string())]);
    let tab = Window::new(&memory, &sheet).tab;
    assert!(tab.write(MARKING, "In the tab"));
    tab.report(&Work::Marking, Saved::Stored);
    let result = tab.set_computer(Computer::Own);
    assert_eq!(result, Err(MoveError::Occupied));
    assert_eq!(tab.read(MARKING).as_deref(), Some("In the tab"));
    assert!(memory.has_stored("Stored"));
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
    for computer in [Computer::Own, Computer::Shared] {
        let ((memory, sheet), work) = (start_on(computer), Work::Marking);
        let mut window = Window::new(&memory, &sheet);
        window.tab.report(&work, Saved::Stored);
        assert_eq!(window.tab.has_work_at_risk(), computer == Computer::Shared);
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
    window.tab.set_computer(Computer::Shared).expect("nothing to move");
    window.reload();
    assert_eq!(window.tab.computer(), Some(Computer::Shared));
    assert_eq!(Window::new(&memory, &sheet).tab.computer(), None);
}
