//! Tests that stored work survives a storage that refuses any of an operation's writes.

use super::browser::{Memory, Window, sheet};
use super::replies::{KEY, open, shown};
use super::{start, store, stored_answers, stored_draft, work_as};
use crate::ownership::{Area, PracticeCodePolicy, Storage, StorageKey};
use course::worksheet::{Answer, Worksheet};

/// Returns values for [`Memory::refusals`]: each single write, and all writes from each on.
fn failures() -> impl Iterator<Item = u64> {
    (0..12).flat_map(|at| [1 << at, u64::MAX << at])
}

fn answer(window: &Window, sheet: &Worksheet, text: &str) {
    window.tab.edit_submission(sheet, |work| work.answers[1] = Answer::Text(text.into()));
}

fn assert_answer(window: &Window, sheet: &Worksheet, text: &str) {
    let work = window.tab.submission(sheet).expect("a student");
    assert_eq!(work.answers[1], Answer::Text(text.into()));
}

/// Returns the tab of `ben`, who has worked after `ada` under the same name.
fn two_students(memory: &Memory, sheet: &Worksheet) -> Window {
    let [_, ben] = ["ada", "ben"].map(|id| {
        let mut window = work_as(memory, sheet, id);
        window.write(&format!("// {id}"));
        window.tab.edit_submission(sheet, |work| work.name = "Kim".into());
        answer(&window, sheet, id);
        window
    });
    ben
}

#[test]
fn changing_students_loses_nothing_and_mixes_nothing() {
    for (refusals, signs_out) in failures().flat_map(|it| [(it, false), (it, true)]) {
        let (memory, sheet) = start();
        let window = two_students(&memory, &sheet);
        if signs_out {
            window.tab.sign_out(&sheet).expect("room");
        }
        memory.refusals.set(refusals);
        let _ = window.tab.sign_in(&sheet, "ada");
        memory.refusals.set(0);
        for id in ["ada", "ben"] {
            let window = work_as(&memory, &sheet, id);
            assert_eq!(window.code(), Some(&*format!("// {id}")), "{refusals:b}");
            assert_answer(&window, &sheet, id);
        }
    }
}

#[test]
fn adding_stray_work_can_be_repeated_after_a_failure() {
    for refusals in failures() {
        let (memory, sheet) = start();
        let window = two_students(&memory, &sheet);
        memory.refusals.set(refusals);
        let result = window.tab.copy_work_of(&sheet, "ada");
        memory.refusals.set(0);
        let window = work_as(&memory, &sheet, "ben");
        assert!(result.is_ok() || window.tab.stray_work(&sheet).is_some());
        window.tab.copy_work_of(&sheet, "ada").expect("room");
        assert_eq!(window.tab.stray_work(&sheet), None);
        assert_answer(&window, &sheet, "ben\n\nada");
        assert_eq!(window.tab.progress().challenges[0].earlier, ["// ada"]);
        assert_answer(&work_as(&memory, &sheet, "ada"), &sheet, "ada");
    }
}

#[test]
fn adopting_work_without_an_id_can_be_repeated_after_a_failure() {
    for refusals in failures() {
        let (memory, sheet) = start();
        store(&memory, &sheet, &[("worksheet-answers-*", stored_answers(&sheet, "", "// Old"))]);
        let window = work_as(&memory, &sheet, "ben");
        answer(&window, &sheet, "ben");
        memory.refusals.set(refusals);
        let result = window.tab.adopt_stray_work(&sheet);
        memory.refusals.set(0);
        let window = work_as(&memory, &sheet, "ben");
        assert_eq!(window.tab.stray_work(&sheet).is_some(), result.is_err());
        window.tab.adopt_stray_work(&sheet).expect("room");
        assert_answer(&window, &sheet, "ben\n\nBecause");
    }
}

#[test]
fn migrations_erase_only_what_they_have_copied() {
    for refusals in failures() {
        let (memory, sheet) = start();
        let answers = ("worksheet-answers-*", stored_answers(&sheet, "ada", "// Ran"));
        store(&memory, &sheet, &[answers, ("progress", stored_draft("// Newer", "// Ran"))]);
        memory.refusals.set(refusals);
        let _ = Window::new(&memory, &sheet).tab.sign_in(&sheet, "ben");
        memory.refusals.set(0);
        let tabs = [open(&memory), work_as(&memory, &sheet, "ada")];
        assert!(tabs.iter().any(|it| it.tab.progress_file().contains("Newer")), "{refusals:b}");

        memory.set(Area::Browser, KEY, r#"{"version":1,"replies":[{"question":"q","text":"a"}]}"#);
        memory.refusals.set(refusals);
        open(&memory).tab.migrate_progress();
        assert_eq!(shown(&open(&memory), "q"), "a");
    }
}

#[test]
fn unsaved_answers_are_stored_later_unless_another_tab_has_stored_some() {
    for other in [None, Some("ada"), Some("ben")] {
        let (memory, sheet) = start();
        let mut first = work_as(&memory, &sheet, "ada");
        memory.is_full.set(true);
        answer(&first, &sheet, "Refused");
        memory.is_full.set(false);
        other.inspect(|id| answer(&work_as(&memory, &sheet, id), &sheet, "Stored"));
        first.reload();
        assert_answer(&first, &sheet, "Refused");
        answer(&first, &sheet, "Later");
        assert_eq!(first.tab.has_failed_write(), other.is_some());
        let (id, text) = other.map_or(("ada", "Later"), |id| (id, "Stored"));
        assert_answer(&work_as(&memory, &sheet, id), &sheet, text);
    }
}

#[test]
fn deleting_needs_no_write() {
    let (memory, sheet) = start();
    let window = two_students(&memory, &sheet);
    memory.refusals.set(u64::MAX);
    window.tab.delete_student_work(&sheet, PracticeCodePolicy::Keep);
    assert!(!format!("{:?}", memory.browser.borrow()).contains("ben"));
    assert_answer(&work_as(&memory.copy(), &sheet, "ada"), &sheet, "ada");
}

#[test]
fn the_progress_file_has_the_code_that_was_refused() {
    let (memory, sheet) = start();
    let mut window = work_as(&memory, &sheet, "ada");
    memory.is_full.set(true);
    window.write("// Refused");
    assert!(window.tab.progress_file().contains("// Refused"));
}

#[test]
fn the_builder_replaces_its_draft_only_with_a_backup() {
    for refusals in failures() {
        let (memory, old) = start();
        let tab = open(&memory).tab;
        tab.save_builder_draft(&old, None);
        memory.refusals.set(refusals);
        tab.save_builder_draft(&sheet(""), Some(old.to_file()));
        assert_eq!(tab.builder_draft(), sheet(""));
        let stored =
            [StorageKey::BuilderDraft, StorageKey::BuilderDraftBackup].map(|slot| tab.stored(slot));
        assert!(stored.contains(&Some(old.to_file())));
    }
}
