//! Tests a fault's loop in the three main stories: break something, read on, press the main button,
//! and see it recover.

use e2e::Page;

use crate::frame::is_in_view;
use crate::what_if::crash;

const NEXT: &str = "[data-test=beat-next]";
const TITLE: &str = ".telling h2";
const PRESSES_MAX: usize = 40;

/// Looks and presses in one script, because the wait may end by itself at any moment.
fn skip_the_wait(page: &Page) {
    let button = format!("document.querySelector('{NEXT}')");
    let script = format!("!{button}.innerText.includes('Skip the wait') || {button}.click()");
    page.wait_until("the story at rest", &script);
}

/// Presses the main button until the story has its ending. Returns the offers on the way.
fn read_to_the_ending(page: &Page) -> Vec<String> {
    let mut offers = Vec::new();
    for _ in 0..PRESSES_MAX {
        page.wait_loaded();
        skip_the_wait(page);
        if page.text(TITLE).ends_with(" cost") {
            return offers;
        }
        let (label, before) = (page.text(NEXT), page.text(".telling"));
        if page.count("[data-test=skip-offer]") == 1 {
            assert!(is_in_view(page, NEXT), "{label}");
            offers.push(label);
        }
        page.click(NEXT);
        let text = "document.querySelector('.telling').innerText.trim()";
        page.wait_until("the next text", &format!("{text} !== {before:?}"));
    }
    panic!("no ending in {}", page.link());
}

#[test]
fn a_crash_is_repaired_by_the_main_button_and_the_story_recovers() {
    for (link, node, offers, ending) in [
        ("#/vector-clock?chapter=2&part=3", 1, &["Restart Server 2"][..], "every accepted like"),
        ("#/two-phase-commit?chapter=2&part=4", 0, &["Restart the coordinator"], "$5,000"),
        ("#/quorum?chapter=2", 1, &["Restart Clinic B", "Open the chart at Clinic B"], "All five"),
    ] {
        let page = Page::open(link);
        crash(&page, node);
        page.wait_for(".fault-card.folded");
        assert_eq!(read_to_the_ending(&page), offers);
        page.wait_text(".telling", ending);
        page.wait_for(".fault-card.folded.recovered");
        page.assert_no_console_errors();
    }
}

#[test]
fn a_phone_has_the_repair_in_view() {
    let page = Page::open_sized("#/2pc?chapter=2&do=60ms.crash.N1", 390, 750);
    assert_eq!(read_to_the_ending(&page), ["Restart Node 1"]);
    assert_eq!(page.axe(), [""; 0]);
}

#[test]
fn the_card_repairs_at_an_earlier_part_and_skips_the_repair_at_the_last() {
    let page = Page::open("#/quorum?chapter=2&do=0.crash.B&part=5");
    page.wait_text("[data-test=repair-fault]", "Restart Clinic B");
    page.click("[data-test=repair-fault]");
    page.wait_text(TITLE, "Clinic B restarts");
    page.click("[data-test=undo-fault]");
    page.wait_until("no restart", "!location.hash.includes('restart')");
    page.press(e2e::Key::End);
    page.click("[data-test=skip-offer]");
    page.wait_for("[data-test=earlier-what-if]");
}

#[test]
fn a_click_on_a_wire_cuts_and_reconnects_it_in_the_story() {
    let page = Page::open("#/vector-clock?chapter=2");
    page.hover("[data-test=stage] .node[data-target=n0]");
    for (label, title) in [("Cut", "Cut off"), ("Reconnect", "repaired")] {
        page.click("[data-test=stage] .wire[data-key$='track-0-1']");
        page.wait_text("[data-test=wire-toggle]", label);
        page.click("[data-test=wire-toggle]");
        page.wait_text(TITLE, title);
        assert_eq!(page.count("[data-test=free]"), 0);
    }
}
