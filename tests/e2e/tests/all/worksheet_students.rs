//! Tests that work in a worksheet belongs to one student, in a browser that several of them use.

use crate::challenges::{wait_code, write};
use crate::kept_work::answer_own;
use crate::worksheets::{
    CUSTOM_EXERCISE, by_test_id, choose_file, copy_link, go, item, open_builder, save_run,
};
use e2e::{Key, Page};
use serde_json::json;

const CHALLENGE: &str = "write?challenge=charge-once";
const STARTER: &str =
    include_str!("../../../../crates/challenges/src/texts/starters/charge-once.js");
const OLD_CODE: &str =
    include_str!("../../../../crates/challenges/tests/solutions/charge-once/wrong-1.js");
/// Its first line is a link with `OLD_CODE`.
const OLD_RUN: &str = include_str!("../../../../crates/challenges/tests/browser_verdict.txt");

/// Returns a browser with an empty storage, and the link of an assessed worksheet.
fn hand_out() -> (Page, String) {
    let page = open_builder();
    let file = format!(
        "worksheet 1\rtitle Lab\rassessed\rexercise {CHALLENGE}\rtitle Code\r\
         exercise {CUSTOM_EXERCISE}\rtitle Read\rquestion Why?\r\
         exercise lease?exercise=worst-moment.assigned\rtitle Crash"
    );
    choose_file(&page, "sheet-file", &file);
    page.wait_text("#items", "4 items");
    let link = copy_link(&page)["#/".len()..].to_string();
    page.exec("localStorage.clear()");
    (page, link)
}

fn click(page: &Page, name: &str) {
    page.click(&by_test_id(name));
}

/// Replaces the text in the ID's field, and submits it.
fn submit_id(page: &Page, id: &str) {
    answer_own(page);
    click(page, "student-id");
    page.press_with(Key::Control, 'a');
    id.chars().for_each(|key| page.press(key));
    page.press(Key::Enter);
    page.wait_for(&by_test_id("own-id"));
}

fn switch_to(page: &Page, id: &str) {
    click(page, "sign-out");
    submit_id(page, id);
}

/// Opens the challenge from the worksheet, and waits for the first line of `code`.
fn open_challenge(page: &Page, code: &str) {
    page.wait_for(&by_test_id("own-id"));
    // The sticky tally may cover the link.
    page.exec("scrollTo(0, 0)");
    page.click(&item(1, &by_test_id("open-item")));
    wait_code(page, code.lines().next().unwrap_or_default());
}

/// Deletes the answers, but keeps the practice code.
fn delete_answers(page: &Page) {
    page.click_text("On a shared computer");
    click(page, "clear-practice");
    click(page, "clear");
    if page.count(&by_test_id("clear-anyway")) > 0 {
        click(page, "clear-anyway");
    }
    page.wait_gone(&by_test_id("own-id"));
}

fn stored(page: &Page) -> String {
    page.exec("return JSON.stringify([localStorage, sessionStorage])").to_string()
}

#[test]
fn two_students_use_one_browser_in_turn_and_see_nothing_of_each_other_or_of_practice() {
    let (page, link) = hand_out();
    go(&page, CHALLENGE);
    wait_code(&page, "on(");
    write(&page, "// Practice");
    go(&page, &link);
    page.wait_for(&by_test_id("assessed"));
    submit_id(&page, "adda");
    open_challenge(&page, STARTER);
    assert_eq!(page.count("[data-test=hint], [data-test=rung]"), 0);
    assert_eq!(page.count(&by_test_id("attempted")), 0, "the starter is no attempt");
    write(&page, "// By Ada");
    click(&page, "run");
    page.wait_until("the run", "location.hash.includes('live=')");
    write(&page, "// Ada ran this last");
    click(&page, "run");
    write(&page, "// By Ada");
    page.wait_for(&by_test_id("attempted"));
    assert!(!page.link().contains("code="), "the worksheet is assessed");
    click(&page, "share");
    let shared = page.prop(&by_test_id("shared-link"), "value").expect("a link");
    let code = shared.split(['?', '&']).find_map(|it| it.strip_prefix("code=")).expect("code");
    page.press(Key::Escape);
    click(&page, "next-item");
    page.wait_text(&by_test_id("task"), "Read stale data");
    save_run(&page, "40ms.read.B");
    page.wait_for(&by_test_id("recorded"));
    crate::panels::open(&page, "guarantees");
    let withheld = "[data-test=explanation], [data-test=tab-measure], [data-test=proofs]";
    assert_eq!(page.count(withheld), 0);
    click(&page, "next-exercise");
    page.type_keys(&item(3, "textarea"), "Ada knows");
    click(&page, "correct-id");
    submit_id(&page, "ada");
    page.wait_text(&by_test_id("tally"), "2 of 4");
    let hand_in = copy_link(&page);
    assert!(hand_in.contains("id=ada&") && hand_in.contains(code), "{hand_in}");
    page.type_keys(&by_test_id("student-name"), "Ada");
    switch_to(&page, "adam");
    page.wait_text(&by_test_id("tally"), "0 of 4");
    page.type_keys(&by_test_id("student-name"), "Ada");
    page.wait_for(&by_test_id("adopt"));
    page.type_keys(&by_test_id("student-name"), "m");
    page.wait_gone(&by_test_id("adopt"));
    delete_answers(&page);

    submit_id(&page, "ben");
    page.wait_text(&by_test_id("tally"), "0 of 4");
    assert_eq!(page.count(&by_test_id("adopt")), 0);
    page.back();
    page.wait_until("the worksheet", "location.hash.startsWith('#/worksheet')");
    page.click(&item(4, &by_test_id("open-item")));
    page.wait_for(&by_test_id("task-times"));
    assert_eq!(page.count(&by_test_id("give-hint")), 0);
    click(&page, "to-worksheet");
    open_challenge(&page, STARTER);
    write(&page, "// By Ben");
    click(&page, "to-worksheet");

    switch_to(&page, "ADA");
    page.wait_text(&by_test_id("tally"), "2 of 4");
    open_challenge(&page, "// By Ada");
    click(&page, "to-worksheet");
    delete_answers(&page);
    page.back();
    page.wait_until("the worksheet", "location.hash.startsWith('#/worksheet')");
    page.reload();
    submit_id(&page, "ben");
    open_challenge(&page, "// By Ben");
    let stored = stored(&page);
    for trace in ["Ada", "ADA", "read.B"] {
        assert!(!stored.contains(trace), "{trace} is in {stored}");
    }
    click(&page, "leave-worksheet");
    wait_code(&page, "// Practice");
    page.wait_for(&by_test_id("hint"));
    page.wait_text(&by_test_id("practice"), "will not be handed in");
    click(&page, "to-worksheet");
    open_challenge(&page, "// By Ben");
    page.assert_no_console_errors();
}

#[test]
fn answers_and_drafts_of_earlier_versions_open_and_are_deleted_together() {
    let (page, link) = hand_out();
    go(&page, &link);
    answer_own(&page);
    page.wait_until("the worksheet", "localStorage['patternscope-worksheet-latest']");
    let code = OLD_RUN.split(['&', '\n']).find(|it| it.starts_with("code=")).expect("code");
    let drafts = json!({ "version": 1, "challenges": [
        { "challenge": "charge-once", "draft": OLD_CODE },
        { "challenge": "gossip", "draft": "// Practice" },
    ] });
    page.exec(&format!(
        "const key = 'patternscope-worksheet-', sheet = localStorage[key + 'latest'];
         ['token-', 'tasks-'].forEach(it => localStorage.removeItem(key + it + sheet));
         localStorage['patternscope-progress'] = {};
         localStorage[key + 'answers-' + sheet] = `/worksheet?hand-in=1&sheet=${{sheet}}&id=ada`
           + '&name=&solution=' + encodeURIComponent('{CHALLENGE}&{code}&at=end')
           + '&blank=1&wrote=Because&blank=1&end=04';",
        json!(drafts.to_string())
    ));
    go(&page, CHALLENGE);
    page.wait_for(&by_test_id("practice"));
    click(&page, "to-worksheet");
    submit_id(&page, "ada");
    open_challenge(&page, OLD_CODE);
    page.wait_for(&by_test_id("attempted"));
    click(&page, "to-worksheet");
    assert_eq!(page.prop(&item(3, "textarea"), "value").as_deref(), Some("Because"));
    delete_answers(&page);
    let (stored, old_line) = (stored(&page), OLD_CODE.lines().next().unwrap_or_default());
    assert!(stored.contains("// Practice") && !stored.contains(old_line), "{stored}");
    page.assert_no_console_errors();
}

#[test]
fn a_new_tab_asks_who_is_there_and_delete_is_in_view_after_handing_in() {
    let (page, link) = hand_out();
    page.set_viewport(1366, 650);
    go(&page, &link);
    submit_id(&page, "s1002");
    page.type_keys(&item(3, "textarea"), "Mine");
    page.replace_tab(&format!("#/{link}"));
    page.wait_for(&by_test_id("student-id"));
    assert!(!page.text(&by_test_id("worksheet")).contains("s1002"));
    assert_eq!(page.prop(&item(3, "textarea"), "value").as_deref(), Some(""));
    submit_id(&page, "s1002");
    page.reload();
    page.wait_text(&by_test_id("tally"), "1 of 4");
    open_challenge(&page, STARTER);
    click(&page, "leave-worksheet");
    page.wait_for(&by_test_id("practice"));
    write(&page, "// Practice");
    click(&page, "run");
    page.wait_until("the run", "location.hash.includes('live=')");
    click(&page, "to-worksheet");
    copy_link(&page);
    let bottom = "document.querySelector('[data-test=clear]').getBoundingClientRect().bottom";
    page.wait_until("Delete in view", &format!("{bottom} <= innerHeight"));
    page.wait_for("[data-test=clear-practice]:checked");
    click(&page, "clear");
    page.back();
    page.wait_until("the worksheet", "location.hash.startsWith('#/worksheet')");
    assert!(!stored(&page).contains("Practice"));
    page.assert_no_console_errors();
}

#[test]
fn a_link_saves_no_code_and_a_cleared_storage_loses_none() {
    let (page, link) = hand_out();
    go(&page, &link);
    submit_id(&page, "sean");
    go(&page, &OLD_RUN.lines().next().expect("a link")["#/".len()..]);
    page.wait_for(&by_test_id("foreign"));
    click(&page, "to-worksheet");
    assert!(!copy_link(&page).contains("code"));
    open_challenge(&page, STARTER);
    page.exec("localStorage.clear(); sessionStorage.clear()");
    write(&page, "// After clearing");
    page.wait_for(&by_test_id("attempted"));
    page.reload();
    wait_code(&page, "// After clearing");
    page.exec("sessionStorage.clear()");
    page.reload();
    page.wait_text(&by_test_id("practice"), "link again");
    page.assert_no_console_errors();
}

#[test]
fn an_assessed_worksheet_has_no_search_that_could_lead_to_the_summary() {
    let page = open_builder();
    let file = format!("worksheet 1\rtitle Lab\rassessed\rexercise {CUSTOM_EXERCISE}\rtitle Read");
    choose_file(&page, "sheet-file", &file);
    page.wait_text("#items", "1 item");
    let link = copy_link(&page)["#/".len()..].to_string();
    go(&page, &link);
    page.wait_for(&by_test_id("assessed"));
    let is_visible = "return [...document.querySelectorAll('.search-button')]\
                      .some((button) => button.checkVisibility())";
    assert_eq!(page.exec(is_visible), false);
    submit_id(&page, "adda");
    page.click(".item a.button");
    page.wait_text(&by_test_id("task"), "Read stale data");
    assert_eq!(page.count(".search-button"), 0);
}
