//! Tests a challenge's way from a worksheet to **Mark hand-ins**.

use crate::grading::{self, paste};
use crate::kept_work::answer_own;
use crate::worksheets::open_builder;
use e2e::Page;
use serde_json::json;

const TASK: &str = "#/write?challenge=charge-once";
const REFERENCE: &str =
    include_str!("../../../../crates/challenges/tests/solutions/charge-once/reference.js");
/// The failing link of a wrong solution, and then the lines of its verdict.
const FAILING: &str = include_str!("../../../../crates/challenges/tests/browser_verdict.txt");

fn copy_link(page: &Page) -> String {
    page.click("[data-test=copy-link]");
    page.prop("[data-test=link]", "value").expect("a link")
}

/// Passes the challenge of the worksheet at `sheet`, and returns the hand-in.
fn solve(sheet: &str) -> String {
    let page = Page::open(&sheet[sheet.find('#').expect("a fragment")..]);
    answer_own(&page);
    page.type_keys("[data-test=student-id]", "ada\n");
    page.click("[data-item='1'] a[href*=write]");
    let editor = "document.querySelector('[data-test=editor]')?.shadowRoot";
    let content = format!("{editor}?.querySelector('.cm-content')");
    page.wait_until("the editor", &format!("Boolean({content})"));
    page.wait_for("[data-test=next-item]");
    page.exec(&format!("{content}.focus()"));
    page.press_with(e2e::Key::Control, 'a');
    page.exec(&format!(
        "const clipboardData = new DataTransfer();
         clipboardData.setData('text/plain', {});
         {content}.dispatchEvent(new ClipboardEvent('paste', {{ clipboardData, bubbles: true }}));",
        json!(REFERENCE)
    ));
    page.wait_for("[data-test=attempted]");
    page.click("[data-test=test]");
    page.wait_for("[data-test=recorded]");
    page.wait_for("[data-test=costs]");
    assert_eq!(page.count("[data-test=explanation]"), 0, "the worksheet is assessed");
    page.click("[data-test=next-challenge]");
    copy_link(&page)
}

#[test]
fn passing_code_is_handed_in_and_graded_with_the_students_verdict() {
    let builder = open_builder();
    builder.type_keys("[data-test=title]", "Lab 1");
    paste(&builder, "item-link", TASK);
    builder.click("[data-test=add-link]");
    builder.wait_text("#items", "1 item");
    builder.click("[data-test=assess]");
    let sheet = copy_link(&builder);
    drop(builder);
    let hand_in = solve(&sheet);

    let mut failing = FAILING.lines();
    let list = format!("ada {hand_in}\nbob {}\n", failing.next().expect("a link"));
    let page = grading::open();
    paste(&page, "mark-exercise", &sheet);
    paste(&page, "mark-list", &list);
    page.click("[data-test=mark]");
    page.wait_text("[data-test=mark-news]", "1 of 2 are solved");
    page.wait_text("[data-test=grades]", failing.next().expect("a verdict"));
    page.click("[data-test=mark-row] button");
    page.wait_text("[data-test=mark-code]", REFERENCE.lines().next().expect("a line"));
    page.click("[data-test=mark-next-student]");
    page.wait_text("[data-test=mark-run]", "failing run");
    page.assert_no_console_errors();
}
