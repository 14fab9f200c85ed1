//! Tests of single situations. `random.rs` tests their combinations.

mod browser;
mod builder;
mod computer;
mod failures;
mod kinds;
mod random;
mod replies;
mod stray_work;
mod versions;

use super::{Area, Change, PracticeCodePolicy, RecordAnswerResult, Storage, StorageKey};
use crate::progress::{Attempt, Progress};
use browser::{CHALLENGE, EXERCISE, Memory, Window, address_with, code_in, sheet};
use course::worksheet::{Answer, Submission, Worksheet};
use lesson::link::Link;

fn start() -> (Memory, Worksheet) {
    (Memory::own(), sheet("assessed"))
}

/// Opens a new tab, enters the ID and opens the challenge.
fn work_as(memory: &Memory, sheet: &Worksheet, id: &str) -> Window {
    let mut window = Window::new(memory, sheet);
    window.tab.sign_in(sheet, id).expect("a valid ID");
    window.open_item();
    window
}

fn handed_in(window: &Window, sheet: &Worksheet) -> Option<String> {
    code_in(&window.tab.submission(sheet)?.answers[0])
}

#[test]
fn every_way_to_practice_keeps_a_way_back_and_hands_in_nothing() {
    let ways: [fn(&mut Window, &Worksheet); 3] = [
        |window, _| window.leave(),
        |window, _| ["#/challenges", CHALLENGE].iter().for_each(|it| window.visit(it)),
        |window, sheet| *window = Window::at(&window.memory, sheet, CHALLENGE),
    ];
    for way in ways {
        let (memory, sheet) = start();
        let mut window = work_as(&memory, &sheet, "ada");
        window.write("// Assessed");
        way(&mut window, &sheet);
        window.write("// Practice");
        window.pass();
        window.reload();
        assert_eq!(window.tab.student_sheet(), None);
        assert_eq!(window.tab.sheet_to_return_to(), Some(sheet.fingerprint()));
        let again = work_as(&memory, &sheet, "ada");
        assert_eq!(handed_in(&again, &sheet).as_deref(), Some("// Assessed"));
    }
}

#[test]
fn delete_removes_the_practice_code_and_its_history_only_if_asked() {
    for (practice, left) in
        [(PracticeCodePolicy::Keep, Some("// Solved")), (PracticeCodePolicy::Delete, None)]
    {
        let (memory, sheet) = start();
        let mut window = work_as(&memory, &sheet, "ada");
        window.leave();
        window.write("// Solved");
        window.pass();
        assert!(!window.entry().address.contains("code="));
        window.open_worksheet();
        assert_eq!(window.tab.practiced_items(&sheet), [0]);
        window.tab.delete_student_work(&sheet, practice);
        window.go(-1);
        assert_eq!(window.code(), left);
        let next = Window::at(&memory, &sheet, CHALLENGE);
        assert_eq!(next.code().filter(|code| *code == "// Solved"), left);
    }
}

#[test]
fn a_new_tab_asks_but_a_reload_does_not_and_a_similar_id_gets_nothing() {
    let (memory, sheet) = start();
    let mut first = work_as(&memory, &sheet, "s1002");
    first.write("// Mine");
    first.reload();
    assert_eq!(first.code(), Some("// Mine"));
    let second = Window::new(&memory, &sheet);
    assert_eq!(second.tab.submission(&sheet), None);
    second.tab.sign_in(&sheet, "s1003").expect("a valid ID");
    assert_eq!(handed_in(&second, &sheet), None);
    assert_eq!(second.tab.stray_work(&sheet), None);
    assert!(second.tab.correct_id(&sheet, "S1002").is_err());
    assert!(second.tab.sign_in(&sheet, " ").is_err());
    second.tab.sign_in(&sheet, " S1002").expect("a valid ID");
    assert_eq!(handed_in(&second, &sheet).as_deref(), Some("// Mine"));
    assert!(first.tab.is_work_removed(), "another student may sit there now");
}

#[test]
fn work_under_a_mistyped_id_is_corrected_or_added_with_that_id() {
    let (memory, sheet) = start();
    let mut window = work_as(&memory, &sheet, "adda");
    window.write("// Mine");
    window.tab.edit_submission(&sheet, |work| work.name = "Ada".into());
    window.tab.correct_id(&sheet, "aba").expect("a free ID");
    assert_eq!(handed_in(&work_as(&memory, &sheet, "aba"), &sheet).as_deref(), Some("// Mine"));
    let mut window = work_as(&memory, &sheet, "ada");
    window.tab.edit_submission(&sheet, |work| work.name = "ADA".into());
    window.tab.copy_work_of(&sheet, "ABA").expect("room");
    window.reload();
    assert_eq!(window.code(), Some("// Mine"));
    window.tab.delete_student_work(&sheet, PracticeCodePolicy::Keep);
    work_as(&memory, &sheet, "aba").tab.delete_student_work(&sheet, PracticeCodePolicy::Keep);
    assert!(!format!("{:?}", memory.browser.borrow()).contains("Mine"));
}

#[test]
fn only_the_tab_of_the_builder_leads_back_to_it() {
    let (memory, sheet) = start();
    let author = Window::new(&memory, &sheet);
    author.tab.open_builder();
    author.tab.set(StorageKey::BuilderDraft, &sheet.to_file());
    assert!(author.tab.is_preview(&sheet));
    assert!(!Window::new(&memory, &sheet).tab.is_preview(&sheet));
}

#[test]
fn the_code_of_an_address_is_saved_only_as_a_copy() {
    let (memory, sheet) = start();
    let practice = Window::at(&memory, &sheet, CHALLENGE);
    for mut window in [practice, work_as(&memory, &sheet, "sean")] {
        window.visit(&address_with("// By Zoë"));
        window.pass();
        assert_eq!(window.tab.progress().challenges, []);
        assert_eq!(handed_in(&window, &sheet), None);
        window.change(Change::Replace("// By Zoë".into()));
        assert_eq!(window.tab.progress().challenges[0].draft, "// By Zoë");
    }
}

#[test]
fn the_run_of_an_address_is_saved_only_once_the_student_owns_it() {
    let (memory, sheet) = start();
    let mut window = work_as(&memory, &sheet, "sean");
    let address = format!("#/{EXERCISE}&do=40ms.read.B");
    let answer = || Answer::Solution(Box::new(Link::parse(&address)));
    window.visit(&address);
    assert_eq!(window.tab.record_answer(&sheet, 2, answer()), RecordAnswerResult::AwaitingClaim);
    assert!(window.tab.submission(&sheet).is_some_and(|work| work.answers[2].is_blank()));
    window.tab.claim_run();
    assert_eq!(window.tab.record_answer(&sheet, 2, answer()), RecordAnswerResult::Saved);
    window.reload();
    assert_eq!(window.tab.record_answer(&sheet, 2, answer()), RecordAnswerResult::Saved);
}

#[test]
fn code_that_is_typed_after_the_storage_was_cleared_is_kept() {
    for reloads in [false, true] {
        let (memory, sheet) = start();
        let mut window = work_as(&memory, &sheet, "ada");
        memory.clear();
        window.memory.tab.borrow_mut().clear();
        if reloads {
            window.reload();
        }
        window.write("// New");
        assert_eq!(window.tab.sheet_to_return_to(), Some(sheet.fingerprint()));
        let other = work_as(&memory, &sheet, "ada");
        window.notice_change();
        assert_eq!(window.code(), Some("// New"));
        assert_eq!(window.tab.student_sheet().is_none(), reloads);
        assert_eq!(handed_in(&other, &sheet).is_none(), reloads);
    }
}

#[test]
fn cleared_work_stays_cleared_once_the_tab_moves_on() {
    let (memory, sheet) = start();
    let mut window = work_as(&memory, &sheet, "ada");
    window.write("// Old");
    memory.clear();
    window.open_worksheet();
    window.tab.go_to_item(&sheet, None);
    assert_eq!(window.tab.submission(&sheet), None);
}

#[test]
fn a_full_storage_loses_neither_new_code_nor_the_previous_student() {
    let (memory, sheet) = start();
    work_as(&memory, &sheet, "ada").write("// By Ada");
    memory.is_full.set(true);
    assert!(Window::new(&memory, &sheet).tab.sign_in(&sheet, "ben").is_err());
    assert_eq!(work_as(&memory, &sheet, "ada").code(), Some("// By Ada"));

    let memory = Memory::own();
    memory.is_full.set(true);
    let mut window = work_as(&memory, &sheet, "ben");
    window.write("// By Ben");
    window.reload();
    assert!(window.tab.has_failed_write());
    assert_eq!(handed_in(&window, &sheet).as_deref(), Some("// By Ben"));
}

/// Returns the answers of `id` as earlier versions stored them.
fn stored_answers(sheet: &Worksheet, id: &str, code: &str) -> String {
    let answers = vec![
        Answer::attempt(Link::parse(&address_with(code))),
        Answer::Text(format!("Because {id}")),
        Answer::Blank,
    ];
    Submission { student_id: id.to_string(), answers, ..Submission::new(sheet) }.to_link()
}

fn stored_draft(code: &str, earlier: &str) -> String {
    let mut attempt = Attempt::new("charge-once", earlier);
    attempt.record_run(earlier);
    attempt.replace(code);
    let mut progress = Progress::default();
    progress.save_attempt(attempt, "");
    progress.text()
}

fn store(memory: &Memory, sheet: &Worksheet, values: &[(&str, String)]) {
    for (key, text) in values {
        let key = format!("patternscope-{}", key.replace('*', &sheet.fingerprint()));
        memory.set(Area::Browser, &key, text);
    }
}

#[test]
fn the_students_of_version_0_5_0_open_whole() {
    let (memory, sheet) = start();
    let values = [
        ("worksheet-token-*", "700".to_string()),
        ("worksheet-answers-*", stored_answers(&sheet, "ada", "// Ada")),
        ("worksheet-aside-*", format!("800 {}\n", stored_answers(&sheet, "ben", "// Ben"))),
        ("progress-700", stored_draft("// Ada", "// Earlier")),
        ("progress-800", stored_draft("// Ben", "// Earlier")),
    ];
    store(&memory, &sheet, &values);
    for (id, code) in [("ada", "// Ada"), ("ben", "// Ben"), ("ada", "// Ada")] {
        let window = work_as(&memory, &sheet, id);
        assert_eq!(window.code(), Some(code));
        assert_eq!(window.tab.progress().challenges[0].earlier, ["// Earlier"]);
        let work = window.tab.submission(&sheet).expect("a student");
        assert_eq!(work.answers[1], Answer::Text(format!("Because {id}")));
    }
}

#[test]
fn the_work_of_version_0_4_0_opens_whole_even_without_an_id_or_a_draft() {
    for (id, draft) in [("ada", Some("// Newer")), ("", Some("// Newer")), ("ada", None)] {
        let (memory, sheet) = start();
        let progress = draft.map_or_else(String::new, |code| stored_draft(code, "// Ran"));
        let answers = stored_answers(&sheet, id, "// Ran");
        store(&memory, &sheet, &[("worksheet-answers-*", answers), ("progress", progress)]);
        assert_eq!(handed_in(&work_as(&memory, &sheet, "ben"), &sheet), None);
        let mut window = work_as(&memory, &sheet, "ada");
        assert_eq!(window.tab.stray_work(&sheet).is_some(), id.is_empty());
        window.tab.adopt_stray_work(&sheet).expect("room");
        window.reload();
        assert_eq!(window.code(), draft.or(Some("// Ran")));
        let work = window.tab.submission(&sheet).expect("a student");
        assert_eq!(work.answers[1], Answer::Text(format!("Because {id}").trim().to_string()));
        assert_eq!(window.tab.practiced_items(&sheet), [0; 0]);
    }
}
