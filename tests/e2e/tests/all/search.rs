//! Tests the search's dialog, and the runs that it and the glossary open with their reason. The
//! ranking is tested without a browser, in `tests/guide/search.rs`.

use e2e::{Key, Page};

const FIELD: &str = ".search-dialog[open] input";
const SELECTED: &str = ".search-dialog [aria-selected=true]";

fn search(page: &Page, text: &str) {
    page.wait_for(FIELD);
    page.exec(&format!("document.querySelector('{FIELD}').value = ''"));
    page.type_keys(FIELD, text);
}

#[test]
fn the_search_forgives_spelling_and_names_topics_that_are_not_taught() {
    let page = Page::open("#/quorum?at=5");
    page.wait_event(5);
    assert_eq!(page.count(".search-dialog"), 0, "it is loaded on first use");
    page.press_with(Key::Control, 'k');
    search(&page, "fencnig tokens");
    page.wait_text(SELECTED, "fencing token");
    search(&page, "zookeeper");
    page.wait_text(SELECTED, "The nearest lesson is State machine replication");
    assert_eq!(page.axe(), Vec::<String>::new());
    search(&page, "<b>zzzz");
    page.wait_text(".search-message", "Nothing matches “<b>zzzz”");
    assert_eq!(page.link(), "#/quorum?at=5", "no key has reached the lab");
    page.assert_no_console_errors();
}

#[test]
fn the_search_leads_with_what_the_lab_shows_and_opens_it() {
    let page = Page::open("#/quorum?at=5");
    page.wait_event(5);
    page.press_with(Key::Control, 'k');
    search(&page, "event stream");
    page.wait_text(SELECTED, "Event stream");
    page.press(Key::Enter);
    page.wait_text(".scene", "Event stream");
    page.press_with(Key::Control, 'k');
    search(&page, "server loses its disk and starts again");
    page.wait_text(SELECTED, "What goes wrong?");
    page.press(Key::Enter);
    page.wait_text("[data-test=asked]", "loses its disk");
    page.wait_text("[data-test=one-minute]", "It counts from 0 again");
    page.press_with(Key::Control, 'k');
    search(&page, "nextIndex");
    page.wait_text(SELECTED, "nextIndex");
    page.press(Key::Enter);
    page.wait_text("[data-test=algorithm]", "nextIndex");
    page.assert_no_console_errors();
}

#[test]
fn the_search_says_when_it_guesses() {
    let page = Page::open("#/glossary");
    page.click(".top .search-button");
    search(&page, "majority zzzz");
    page.wait_text(".search-message", "The first result leaves out “zzzz”");
    page.wait_text(SELECTED, "majority");
    search(&page, "design twitter");
    page.wait_text(".search-message", "Nothing matches all of “design twitter”");
    page.wait_text(SELECTED, "Vector clocks");
    search(&page, "social media");
    page.wait_for(".search-message[hidden]");
    page.wait_text(SELECTED, "Vector clocks");
    page.assert_no_console_errors();
}

#[test]
fn the_search_works_by_keyboard_and_returns_the_focus() {
    let page = Page::open_sized("#/glossary", 390, 750);
    page.wait_text("article h1", "Glossary");
    page.click(".top .search-button");
    search(&page, "quorum");
    page.wait_text(SELECTED, "quorum");
    page.press(Key::Down);
    page.wait_for("#search-option-1[aria-selected=true]");
    assert_eq!(page.attr(FIELD, "aria-activedescendant").as_deref(), Some("search-option-1"));
    page.press(Key::Escape);
    page.wait_for(".search-button:focus");
    page.press(Key::Enter);
    search(&page, "number of nodes usually odd");
    page.wait_text(SELECTED, "usually odd");
    page.press(Key::Enter);
    page.wait_text("[data-test=asked]", "usually odd");
    page.wait_gone(FIELD);
}

#[test]
fn the_search_needs_no_engine_on_the_home_page_and_in_a_document() {
    for (link, ready) in [("#/", "#home"), ("quorum.html", "body.document")] {
        let page = Page::open(link);
        page.wait_for(ready);
        page.press_with(Key::Control, 'k');
        search(&page, "cap theorem");
        page.wait_text(SELECTED, "CAP theorem");
        assert_eq!(page.count(ready), 1);
        page.press(Key::Enter);
        page.wait_text("[data-test=beat-count]", "Part 7 of 14");
        page.assert_no_console_errors();
    }
}

#[test]
fn a_run_from_the_glossary_plays_from_its_start_and_keeps_its_reason() {
    let page = Page::open_animated("#/glossary");
    page.click("#partition .see");
    page.wait_text("[data-test=reason]", "The run stops at");
    page.wait_until("playback", crate::PLAYING);
    page.click("[data-test=beat-next]");
    page.wait_event(14);
    page.wait_text("[data-test=reason] h2", "Partition");
    page.click("[data-test=reason-back]");
    page.wait_for("#partition:focus");
    page.assert_no_console_errors();
}

#[test]
fn a_stored_run_of_a_term_without_one_claims_no_picture() {
    let page = Page::open("#/quorum?do=6ms.write.B.latex&note=why.lamport-clock.4");
    page.wait_text("[data-test=reason]", "See the clocks of a diagram");
    assert_eq!(page.count("[data-test=moment]"), 0);
}

#[test]
fn a_run_for_a_problem_waits_with_reduced_motion_and_its_reason_can_be_closed() {
    let page = Page::open("#/which-pattern");
    page.click("#which-quorum-1 .see");
    page.wait_text("[data-test=reason] h2", "Our replicas must stay writable");
    page.wait_event(0);
    page.click("[data-test=moment] [role=button]");
    page.wait_event(10);
    page.click("[data-test=close-reason]");
    page.wait_for("[data-test=beat-text]");
    page.wait_until("the plain link", "location.hash == '#/quorum?at=10'");
}
