//! Tests vector clocks in the page: highlighted cells, clocks beside events and comparisons of two
//! clocks. Also tests model checks that run in the page.

use e2e::{Key, Page};

use crate::panels;

/// Opens the page at desktop size.
fn open(link: &str) -> Page {
    let page = Page::open(link);
    page.wait_for("[data-test=stage] .node");
    page
}

fn texts(page: &Page, css: &str) -> Vec<String> {
    let script =
        format!("return [...document.querySelectorAll({css:?})].map((e) => e.textContent)");
    let all = page.exec(&script);
    let text = |one: &serde_json::Value| one.as_str().unwrap_or_default().to_owned();
    all.as_array().into_iter().flatten().map(text).collect()
}

#[test]
fn the_same_events_give_one_two_or_three_likes() {
    let page = open("#/vector-clock");
    for (merge, shown) in [
        ("per-slot-max", ["2", "2"]),
        ("set-of-users", ["2", "2"]),
        ("last-writer-wins", ["1", "1"]),
        ("add", ["3", "2"]),
    ] {
        page.exec(&format!("location.hash = '#/vector-clock?merge={merge}&at=99999'"));
        page.wait_until(
            merge,
            &format!(
                "JSON.stringify([...document.querySelectorAll('.scene .node [data-key=count]')]
                 .map((e) => e.textContent)) === JSON.stringify({shown:?})"
            ),
        );
        assert_eq!(page.count(".scene [data-key^=phone-] [data-key=count]"), 2, "{merge}");
    }
    page.assert_no_console_errors();
}

#[test]
fn a_clock_is_a_row_of_cells_that_light_up() {
    let page = open("#/vector-clock?at=1&select=S1");
    panels::open(&page, "state");
    page.wait_for("[data-test=card] [data-test=cells]");
    page.wait_text("[data-test=cells] .changed .of", "S1");
    page.wait_text("[data-test=cells] .changed .says", "1");
    page.wait_at_least("[data-test=cells] .changed", 1); // the like incremented one entry
}

#[test]
fn clocks_are_shown_beside_events_and_kept_in_the_link() {
    let page = open("#/vector-clock?at=4");
    panels::open(&page, "diagram");
    page.wait_for("[data-test=diagram] .event");
    assert_eq!(page.count("[data-test=diagram] .clocked, [data-test=clock-key]"), 0);
    page.press('0');
    page.press('l');
    page.wait_for("[data-test=diagram] .clocked");
    page.wait_text("[data-test=clock-key]", "count events");
    page.wait_until("the address", "location.hash.includes('clocks=1')");
    page.reload();
    page.wait_for("[data-test=diagram] .clocked");
    page.press('0');
    let all = texts(&page, "[data-test=diagram] .clocked").join(" ");
    assert!(all.contains("[1, 0]") && all.contains("[0, 1]") && all.contains("[2, 2]"), "{all}");
}

#[test]
fn two_servers_and_two_events_are_compared_cell_by_cell() {
    let page = open("#/vector-clock?at=2&select=S1&with=S2");
    page.wait_text(
        "[data-test=pair-words]",
        "neither is ahead: what Server 1 and Server 2 say is concurrent",
    );
    page.exec("location.hash = '#/vector-clock?at=11&select=event.1&with=event.2'");
    page.wait_text("[data-test=related]", "concurrent");
    page.wait_text("[data-test=clock-words]", "neither is ahead");
    page.exec("location.hash = '#/vector-clock?at=11&select=event.1&with=event.4'");
    page.wait_text("[data-test=related]", "Event 1 happened before event 4");
    page.wait_text("[data-test=clock-words]", "Every entry ≤");
}

#[test]
fn model_checks_run_in_the_page_and_a_counterexample_opens() {
    let page = open("#/vector-clock");
    panels::proofs(&page);
    let checks = texts(&page, "[data-test=check] .row > span");
    let at = |text: &str| {
        let found = checks.iter().position(|title| title.contains(text));
        found.unwrap_or_else(|| panic!("no check says {text}: {checks:?}")) + 1
    };
    let run = |number: usize| {
        page.click(&format!("[data-test=check]:nth-child({number}) [data-test=check-run]"));
    };
    run(1);
    page.wait_text("[data-test=check]:nth-child(1) [data-test=proved]", "The search covered all");
    let lww_check = at("If the last writer wins");
    run(lww_check);
    page.wait_for(&format!("[data-test=check]:nth-child({lww_check}) [data-test=refuted]"));
    page.click(&format!("[data-test=check]:nth-child({lww_check}) [data-test=counterexample]"));
    page.wait_until("the address", "location.hash.includes('merge=last-writer-wins')");
    page.press(Key::End);
    panels::open(&page, "guarantees");
    page.wait_for("[data-test=guarantee] .broken, [data-test=guarantee].broken");
    page.assert_no_console_errors();
}
