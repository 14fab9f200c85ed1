//! Tests **All values** beside the scene, on a phone and under Measure.

use e2e::{Key, Page};

use crate::panels;

const FINAL: &str = "[data-test=all-values][data-state=final]";

#[test]
fn the_grid_sets_both_quorums_and_plays_a_counted_failure() {
    let page = Page::open_sized("#/quorum?n=3&at=2", 1366, 650);
    page.click("[data-test='key-w+1']");
    page.click("[data-test=open-values]");
    page.wait_for(FINAL);
    page.wait_count("[data-test=value]", 9);
    assert_eq!(page.axe(), Vec::<String>::new());

    let place = page.rect("[data-cell='0']");
    page.click("[data-cell='0']");
    page.wait_for("[data-cell='0'][aria-checked=true]");
    page.press(Key::Right);
    page.wait_for("[data-cell='1'][aria-checked=true]:focus");
    assert_eq!(page.rect("[data-cell='0']"), place);
    assert_eq!(page.count(FINAL), 1, "nothing is measured again");

    page.click("[data-test=show-one-outdated]");
    page.wait_gone("[data-test=all-values]");
    page.press(Key::Escape);
    page.wait_for(FINAL);
    page.set_viewport(390, 750);
    page.click("[data-test=need]");
    page.wait_for("[data-test=need][aria-pressed=true]");
    page.click("[data-test=close-values]");
    page.wait_gone("[data-test=all-values]");
    page.assert_no_console_errors();
}

#[test]
fn measure_starts_with_rows_or_curves_that_the_keyboard_sets() {
    let page = Page::open("#/two-phase-commit");
    panels::open(&page, "measure");
    let choose = |name: &str| {
        page.wait_for("#values-of");
        page.exec(&format!(
            "const list = document.querySelector('#values-of');
             list.value = '{name}';
             list.dispatchEvent(new Event('change', {{ bubbles: true }}))"
        ));
    };
    choose("protocol");
    page.click("[data-cell='0']");
    page.press(Key::Down);
    page.wait_for("[data-cell='1'][aria-pressed=true]:focus");
    page.wait_for(FINAL);
    assert_eq!(page.axe(), Vec::<String>::new());

    choose("participants");
    page.click("[data-test=curves]");
    page.press(Key::Home);
    page.wait_for("[data-test=all-values] [role=slider][aria-valuenow='0']:focus");
    page.wait_for(FINAL);
    assert_eq!(page.axe(), Vec::<String>::new());
    page.assert_no_console_errors();
}
