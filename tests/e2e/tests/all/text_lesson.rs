//! Tests the consistency lesson: its predictions, keys, history, progress and layouts.

use e2e::{Key, Page};

const NEXT: &str = "[data-test=beat-next]";
const TEXT: &str = "[data-test=beat-text]";
const COUNT: &str = "[data-test=beat-count]";
const SCENE: &str = "[data-test=show-side-0] .scene [data-key]";

#[test]
fn a_prediction_precedes_the_runs_and_outlasts_a_visit_to_their_pattern() {
    let page = Page::open_animated("#/consistency?part=7");
    page.wait_for(SCENE);
    page.wait_count("[data-test=option]", 3);
    assert_eq!([TEXT, ".more-detail"].map(|css| page.count(css)), [0; 2]);
    // The outcomes only keep their room.
    let shown = "return [...document.querySelectorAll('.show-outcome')].map((it) => it.innerText)";
    assert_eq!(page.exec(shown), serde_json::json!(["", ""]));
    page.press('3');
    page.wait_text(NEXT, "Skip the wait");
    page.click(NEXT);
    page.wait_text(TEXT, "CAP theorem");
    page.wait_count(".show-side.ended", 2);
    page.wait_for(".operations[aria-label*='misses penicillin'] [data-key=pair]");
    page.click("[data-test=show-side-1] [data-test=open-run]");
    page.wait_event(12);
    page.back();
    page.wait_for(".verdict.as-said");
    page.reload();
    page.wait_for("[data-test=show-side-0] [data-event='18']");
    page.press(Key::Left);
    page.wait_gone(".show-side.ended");
    page.assert_no_console_errors();
}

#[test]
fn the_runs_wait_until_the_reader_starts_them() {
    let page = Page::open_animated("#/consistency?part=3");
    page.wait_for(SCENE);
    page.wait_text(NEXT, "Play the runs");
    assert_eq!(page.text("[data-test=caption]"), "");
    page.click(NEXT);
    page.wait_text("[data-test=caption]", "Ben");
    page.wait_text(NEXT, "Skip the wait");
}

#[test]
fn the_address_and_the_progress_follow_the_parts() {
    let page = Page::open("#/consistency?part=99");
    page.wait_text("[data-test=complaints]", "between 1 and 14");
    let entries = page.exec("return history.length");
    page.wait_for(TEXT);
    page.press_with(Key::Shift, Key::Right);
    page.wait_text("[data-test=show-outcome-1]", "Ana waits");
    assert_eq!(page.link(), "#/consistency?part=2");
    assert_eq!(page.exec("return history.length"), entries);
    page.click("[data-test=brand]");
    page.wait_text("[data-test=entry-consistency]", "Continue chapter 1");
    page.click("[data-test=entry-consistency]");
    page.wait_text(COUNT, "Part 2 of 14");
    page.visit("#/consistency?part=14");
    page.wait_text(NEXT, "What you have seen");
    page.press('f');
    page.wait_for("[data-test=lecture] .show-side.ended");
    page.press(Key::PageDown);
    page.wait_for("[data-test=lecture] table");
    page.press(Key::Escape);
    page.click("[data-test=brand]");
    page.wait_text("[data-test=entry-consistency]", "Done");
    page.assert_no_console_errors();
}

#[test]
fn a_part_and_the_closing_page_pass_axe_on_a_desktop_and_a_phone() {
    let page = Page::open("#/consistency?part=12");
    page.wait_for(TEXT);
    assert_eq!(page.axe(), [""; 0]);
    page.set_viewport(390, 750);
    page.click("[data-test=show-switch-1]");
    page.wait_for("[data-test=show-side-1].chosen .scene [data-key]");
    page.wait_text("[data-test=show-switch-0]", "Saved in 20");
    assert_eq!(page.axe(), [""; 0]);
    page.visit("#/consistency?part=end");
    page.wait_count("[data-test=asked]", 3);
    assert_eq!(page.axe(), [""; 0]);
}
