//! Tests that work in a worksheet belongs to one student, in a browser that several of them use.

use crate::challenges::{wait_code, write};
use crate::worksheets::{
    CUSTOM_EXERCISE, by_test_id, choose_file, copy_link, go, item, open_builder,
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

fn enter_id(page: &Page, id: &str) {
    click(page, "student-id");
    page.press_with(Key::Control, 'a');
    id.chars().for_each(|key| page.press(key));
    page.press(Key::Tab);
}

/// Opens the challenge from the worksheet, and waits for the first line of `code`.
fn open_challenge(page: &Page, code: &str) {
    page.click(&item(1, &by_test_id("open-item")));
    wait_code(page, code.lines().next().unwrap_or_default());
}

fn delete_answers(page: &Page) {
    page.click_text("On a shared computer");
    click(page, "clear");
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
    enter_id(&page, "adda");
    open_challenge(&page, STARTER);
    assert_eq!(page.count("[data-test=hint], [data-test=rung]"), 0);
    assert_eq!(page.count(&by_test_id("attempted")), 0, "the starter is no attempt");
    write(&page, "// By Ada");
    click(&page, "run");
    page.wait_until("the code in the address", "location.hash.includes('code=')");
    let code = page.exec("return location.hash.match(/code=([^&]+)/)[1]");
    write(&page, "// Ada ran this last");
    click(&page, "run");
    write(&page, "// By Ada");
    page.wait_for(&by_test_id("attempted"));
    click(&page, "next-item");
    page.wait_text(&by_test_id("task"), "Read stale data");
    go(&page, &format!("{CUSTOM_EXERCISE}&do=40ms.read.B"));
    page.wait_for(&by_test_id("recorded"));
    assert_eq!(page.count("[data-test=explanation], [data-test=panel-measure]"), 0);
    click(&page, "next-exercise");
    page.type_keys(&item(3, "textarea"), "Ada knows");
    enter_id(&page, "ada");
    click(&page, "keep-work");
    page.wait_text(&by_test_id("tally"), "2 of 4");
    // The original is still there.
    enter_id(&page, "adda");
    page.wait_text(&by_test_id("tally"), "2 of 4");
    let hand_in = copy_link(&page);
    assert!(hand_in.contains(code.as_str().expect("code")), "the draft is not in {hand_in}");
    click(&page, "clear");
    enter_id(&page, "ada");
    page.type_keys(&by_test_id("student-name"), "Ada");
    enter_id(&page, "adam");
    page.wait_for(&by_test_id("keep-work"));
    page.type_keys(&by_test_id("student-name"), "Adam");
    page.wait_gone(&by_test_id("keep-work"));
    enter_id(&page, "ada");

    enter_id(&page, "ben");
    page.wait_text(&by_test_id("tally"), "0 of 4");
    assert_eq!(page.count(&by_test_id("keep-work")), 0);
    page.back();
    page.wait_until("the worksheet", "location.hash.startsWith('#/worksheet')");
    page.click(&item(4, &by_test_id("open-item")));
    page.wait_for(&by_test_id("task-times"));
    assert_eq!(page.count(&by_test_id("give-hint")), 0);
    click(&page, "to-worksheet");
    open_challenge(&page, STARTER);
    write(&page, "// By Ben");
    click(&page, "to-worksheet");

    enter_id(&page, "ADA");
    page.wait_text(&by_test_id("tally"), "2 of 4");
    open_challenge(&page, "// By Ada");
    click(&page, "to-worksheet");
    delete_answers(&page);
    page.back();
    page.wait_until("the worksheet", "location.hash.startsWith('#/worksheet')");
    page.reload();
    enter_id(&page, "ben");
    open_challenge(&page, "// By Ben");
    let stored = stored(&page);
    for trace in ["Ada", "ADA", "read.B"] {
        assert!(!stored.contains(trace), "{trace} is in {stored}");
    }
    click(&page, "leave-worksheet");
    wait_code(&page, "// Practice");
    page.wait_for(&by_test_id("hint"));
    page.assert_no_console_errors();
}

#[test]
fn answers_and_drafts_of_earlier_versions_open_and_are_deleted_together() {
    let (page, link) = hand_out();
    go(&page, &link);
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
    page.wait_for(&by_test_id("attempted"));
    wait_code(&page, OLD_CODE.lines().next().unwrap_or_default());
    click(&page, "to-worksheet");
    assert_eq!(page.prop(&item(3, "textarea"), "value").as_deref(), Some("Because"));
    delete_answers(&page);
    let (stored, old_line) = (stored(&page), OLD_CODE.lines().next().unwrap_or_default());
    assert!(stored.contains("// Practice") && !stored.contains(old_line), "{stored}");
    page.assert_no_console_errors();
}
