//! Tests that students' answers and pasted logs are neither lost nor left behind.

use crate::challenges::code;
use crate::grading::{capture_downloads, paste};
use crate::kept_work::{answer_own, asks_before_leaving, is_stored};
use crate::worksheets::{by_test_id, item};
use e2e::Page;

/// A challenge and a question.
pub const SHEET: &str = "#/worksheet?v=1&title=Lab&exercise=write%3Fchallenge%3Dcharge-once\
    &title=Code&question=Why%3F&end=76993045";
pub const ANSWER: &str = "[data-item='2'] textarea";

fn click(page: &Page, name: &str) {
    page.click(&by_test_id(name));
}

fn value(page: &Page, css: &str) -> String {
    page.prop(css, "value").unwrap_or_default()
}

/// Enters the ID, unless this tab has one.
pub fn sign_in(page: &Page, id: &str) {
    page.wait_for("[data-test=student-id], [data-test=own-id]");
    if page.count(&by_test_id("student-id")) > 0 {
        page.type_keys(&by_test_id("student-id"), &format!("{id}\n"));
    }
    page.wait_for(&by_test_id("own-id"));
}

/// Fills the paste field, even if it is folded, and shows the diagram.
pub fn paste_log(page: &Page, text: &str) {
    paste(page, "log-text", text);
    page.exec("document.querySelector('[data-test=log-open]').click()");
}

#[test]
fn pasted_logs_outlast_a_refused_one_which_its_button_then_reads() {
    const LOGS: &str = "[data-test=log-shown] option";
    let page = Page::open("#/your-log");
    page.wait_for(&by_test_id("log-text"));
    for count in 1..=4 {
        paste_log(&page, &format!("host,event\nA,event {count}\n"));
        page.wait_count(LOGS, count);
    }
    paste_log(&page, "P1: send m1 to P2\nP2: receive m1 from P1\n");
    page.wait_for(&by_test_id("log-read-with"));
    page.reload();
    page.wait_count(LOGS, 4);
    click(&page, "log-read-with");
    page.wait_text(&by_test_id("log-size"), "2 hosts, 2 events");
    page.reload();
    page.wait_count(LOGS, 5);
    (0..5).for_each(|_| click(&page, "log-remove"));
    assert!(!asks_before_leaving(&page));
    page.assert_no_console_errors();
}

#[test]
fn an_item_in_a_second_tab_says_that_it_does_not_count() {
    for computer in ["own", "shared"] {
        let page = Page::open(SHEET);
        click(&page, &format!("{computer}-computer"));
        sign_in(&page, "s1001");
        let link = page.attr(&item(1, &by_test_id("open-item")), "href").expect("a link");
        page.reload();
        page.wait_for(&by_test_id("own-id"));
        page.in_new_tab(&link, || {
            code(&page);
            page.wait_text(&by_test_id("practice"), "will not be handed in");
        });
    }
}

#[test]
fn an_ipad_has_a_notice_for_as_long_as_work_is_only_in_the_tab() {
    let page = Page::open(SHEET);
    page.exec(
        "Object.defineProperty(navigator, 'userAgent', { value: 'Mozilla/5.0 (Macintosh)' });
         Object.defineProperty(navigator, 'maxTouchPoints', { value: 5 });",
    );
    sign_in(&page, "s1001");
    assert_eq!(page.count(&by_test_id("tab-only")), 0);
    page.type_keys(ANSWER, "Mine");
    page.exec("location.hash = '#/quorum'");
    page.wait_for("[data-test=tab-only] ~ .lab");
    page.back();
    answer_own(&page);
    page.wait_gone(&by_test_id("tab-only"));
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
    sign_in(&page, "s1001");
    page.wait_text(&by_test_id("ask-computer"), "saved here before");
    assert_eq!(value(&page, ANSWER), "");
    assert_eq!(page.axe(), [""; 0]);
    click(&page, "shared-computer");
    page.wait_for(&by_test_id("save-hidden"));
    assert_eq!(value(&page, ANSWER), "");
    assert_eq!(page.axe(), [""; 0]);
    click(&page, "change-computer");
    assert_eq!(value(&page, ANSWER), "Mine");
    click(&page, "change-computer");
    page.reload();
    page.wait_text(&by_test_id("tally"), "1 of 2");
    assert!(!is_stored(&page, "Mine"));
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
