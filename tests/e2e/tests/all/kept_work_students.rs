//! Tests that answers, code, a prepared task and a pasted log are neither lost nor left behind.

use crate::challenges::{code, write};
use crate::grading::capture_downloads;
use crate::kept_work::{Keeping, Kind, answer_own, asks_before_leaving, check};
use crate::worksheets::{by_test_id, item};
use e2e::Page;

/// A challenge and a question.
const SHEET: &str = "#/worksheet?v=1&title=Lab&exercise=write%3Fchallenge%3Dcharge-once\
    &title=Code&question=Why%3F&end=76993045";
const ANSWER: &str = "[data-item='2'] textarea";
const OUTDATED: &str = "[data-test=outdated]";

fn click(page: &Page, name: &str) {
    page.click(&by_test_id(name));
}

fn value(page: &Page, css: &str) -> String {
    page.prop(css, "value").unwrap_or_default()
}

/// Enters the ID, unless this tab has one.
fn sign_in(page: &Page, id: &str) {
    page.wait_for("[data-test=student-id], [data-test=own-id]");
    if page.count(&by_test_id("student-id")) > 0 {
        page.type_keys(&by_test_id("student-id"), &format!("{id}\n"));
    }
    page.wait_for(&by_test_id("own-id"));
}

fn write_comment(page: &Page, word: &str) {
    write(page, &format!("// {word}"));
}

#[test]
fn answers_to_a_worksheet_are_kept_as_the_computer_allows() {
    check(&Kind {
        link: SHEET,
        keeping: Keeping::Asked,
        enter: |page| sign_in(page, "s1001"),
        write: |page, word| page.type_keys(ANSWER, word),
        read: |page| value(page, ANSWER),
        outdated: OUTDATED,
    });
}

#[test]
fn code_in_a_worksheet_is_kept_as_the_computer_allows() {
    check(&Kind {
        link: SHEET,
        keeping: Keeping::Asked,
        enter: |page| {
            if page.link().starts_with("#/worksheet") {
                sign_in(page, "s1001");
                page.click(&item(1, &by_test_id("open-item")));
            }
            code(page);
        },
        write: write_comment,
        read: code,
        outdated: OUTDATED,
    });
}

#[test]
fn practice_code_is_kept_as_the_computer_allows() {
    check(&Kind {
        link: "#/write?challenge=charge-once",
        keeping: Keeping::Unasked,
        enter: |page| drop(code(page)),
        write: write_comment,
        read: code,
        outdated: OUTDATED,
    });
}

#[test]
fn a_prepared_task_is_kept_in_its_tab() {
    const TASK: &str = "[data-test=make-task]";
    check(&Kind {
        link: "#/quorum?n=3&r=1&w=1&skip=all&do=1ms.split.A.B,C",
        keeping: Keeping::InTab,
        enter: |page| {
            page.wait_for(&by_test_id("share"));
            if page.count(&by_test_id("make")) == 0 {
                click(page, "share");
                click(page, "prepare");
            }
            click(page, "make-tab-exercise");
        },
        write: |page, word| {
            if page.count(TASK) == 0 {
                click(page, "make-exercise");
            }
            page.type_keys(TASK, word);
        },
        read: |page| if page.count(TASK) == 0 { String::new() } else { value(page, TASK) },
        outdated: OUTDATED,
    });
}

#[test]
fn a_pasted_log_is_kept_in_its_tab() {
    check(&Kind {
        link: "#/your-log",
        keeping: Keeping::InTab,
        enter: |page| page.wait_for(&by_test_id("log-text")),
        write: |page, word| {
            page.exec(&format!(
                "const field = document.querySelector('[data-test=log-text]');
                 field.value = 'host,event\\nA,{word}\\n';
                 field.dispatchEvent(new Event('input', {{ bubbles: true }}));
                 document.querySelector('[data-test=log-open]').click()"
            ));
            page.wait_text(".logged", word);
        },
        read: |page| {
            page.wait_gone(".notice[data-test=log-news]");
            page.text(&by_test_id("your-log"))
        },
        outdated: "[data-test=log-not-kept]",
    });
}

#[test]
fn a_pasted_log_outlasts_the_examples_and_a_visit_to_another_page() {
    let page = Page::open("#/your-log?example=clocks");
    page.wait_for(".logged");
    assert!(!asks_before_leaving(&page));
    page.type_keys(&by_test_id("log-text"), "D,rests,\n");
    click(&page, "log-example");
    page.exec("location.hash = '#/glossary'");
    page.wait_gone(&by_test_id("your-log"));
    page.back();
    page.wait_text(".logged", "rests");
    page.reload();
    page.wait_text(".logged", "rests");
}

#[test]
fn answers_of_version_0_11_0_open_only_once_the_computer_is_called_own() {
    let page = Page::open(SHEET);
    answer_own(&page);
    sign_in(&page, "s1001");
    page.type_keys(ANSWER, "Mine");
    page.exec(
        "for (const key of Object.keys(localStorage)) {
           if (/-(computer|tracked|current)/.test(key)) localStorage.removeItem(key);
         }",
    );
    page.replace_tab(SHEET);
    page.type_keys(&by_test_id("student-id"), "s1001\n");
    page.wait_text(&by_test_id("id-error"), "own computer");
    assert_eq!(value(&page, ANSWER), "");
    assert_eq!(page.axe(), [""; 0]);
    click(&page, "shared-computer");
    click(&page, "enter-id");
    page.wait_for(&by_test_id("own-id"));
    assert_eq!(value(&page, ANSWER), "");

    page.replace_tab(SHEET);
    click(&page, "change-computer");
    sign_in(&page, "s1001");
    assert_eq!(value(&page, ANSWER), "Mine");
    click(&page, "change-computer");
    page.reload();
    page.wait_text(&by_test_id("tally"), "1 of 2");
    assert_eq!(page.exec("return JSON.stringify(localStorage).includes('Mine')"), false);
    page.assert_no_console_errors();
}

#[test]
fn only_the_other_id_adds_answers_with_the_same_name_and_the_original_stays() {
    let page = Page::open(SHEET);
    answer_own(&page);
    sign_in(&page, "s2001");
    page.type_keys(&by_test_id("student-name"), "Alex");
    page.type_keys(ANSWER, "First");
    click(&page, "sign-out");
    sign_in(&page, "s7777");
    page.type_keys(&by_test_id("student-name"), "alex");
    click(&page, "adopt");
    page.wait_text(&by_test_id("id-error"), "no other answers");
    assert_eq!(value(&page, ANSWER), "");
    page.type_keys(&by_test_id("other-id"), "s2001");
    click(&page, "adopt");
    assert_eq!(value(&page, ANSWER), "First");
    click(&page, "sign-out");
    sign_in(&page, "s2001");
    assert_eq!(value(&page, ANSWER), "First");
}

#[test]
fn a_change_after_saving_the_hand_in_is_warned_of_and_not_deleted_unasked() {
    let page = Page::open(SHEET);
    click(&page, "shared-computer");
    sign_in(&page, "s1001");
    page.type_keys(ANSWER, "First");
    capture_downloads(&page);
    click(&page, "save-hand-in");
    page.wait_text(&by_test_id("saved"), "Saved as");
    assert!(!asks_before_leaving(&page));
    page.type_keys(ANSWER, " and second");
    page.wait_text(&by_test_id("saved"), "changes since");
    assert!(asks_before_leaving(&page));
    click(&page, "clear");
    assert_eq!(value(&page, ANSWER), "First and second");
    click(&page, "clear-anyway");
    page.wait_for(&by_test_id("student-id"));
    assert!(!asks_before_leaving(&page));
}
