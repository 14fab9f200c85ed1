//! Tests the search, and the runs that it and the glossary open with their reason.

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
    for (text, first) in [
        ("SPLIT BRAINS", "split brain"),
        ("fencnig tokens", "fencing token"),
        ("phi accrual", "φ accrual"),
        ("heart beat", "heartbeat"),
        ("2pc", "Two-phase commit"),
        ("zookeeper", "The nearest lesson is State machine replication"),
        ("cache invalidation", "cache invalidation"),
        ("cache eviction", "Cache eviction and CDNs: not taught"),
        ("bloom filter", "Bloom filters: not taught"),
        ("rate limiting", "Rate limiting: not taught"),
        ("circuit breakers", "Circuit breakers: not taught"),
        ("circuit", "Circuit breakers: not taught"),
        ("load balancer", "Load balancing: not taught"),
        ("paxso", "Paxos"),
    ] {
        search(&page, text);
        page.wait_text(SELECTED, first);
    }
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
    for (text, first) in [
        ("hot partition", "hot key"),
        ("hot cart", "hot cart"),
        ("caching", "Caching"),
        ("write ahead log", "write-ahead log"),
        ("manual intervention", "A person"),
        ("source selection", "catalog proves"),
        ("event stream", "Event stream"),
    ] {
        search(&page, text);
        page.wait_text(SELECTED, first);
        assert_eq!(page.count("[data-kind=missing] [aria-selected=true]"), 0, "{text}");
    }
    page.press(Key::Enter);
    page.wait_text(".scene", "Event stream");
    page.press_with(Key::Control, 'k');
    search(&page, "server loses its disk and starts again");
    page.wait_text(SELECTED, "What goes wrong?");
    page.press(Key::Enter);
    page.wait_text("[data-test=asked]", "loses its disk");
    page.assert_no_console_errors();
}

#[test]
fn the_search_knows_use_cases_symptoms_products_and_words_for_revision() {
    let page = Page::open("#/glossary");
    page.click(".top .search-button");
    for (text, first) in [
        ("social media", "Vector clocks"),
        ("banking", "Two-phase commit"),
        ("healthcare", "Quorum reads and writes"),
        ("supply chain", "Version vectors"),
        ("cloud monitoring", "Failure detectors"),
        ("stock trading", "Leases"),
        ("industrial IoT", "State machine replication"),
        ("portfolio analysis", "Federated queries"),
        ("bank transfer", "Two-phase commit"),
        ("why was my customer charged twice", "Retries and idempotency"),
        ("casandra", "Quorum reads and writes"),
        ("zookeeper lock", "Leases"),
        ("two face commit", "Two-phase commit"),
        ("2pc pros and cons", "Summary: Two-phase commit"),
        ("kafka cheat sheet", "Summary: Message queues"),
        ("raft interview questions", "Interview questions: State machine replication"),
        ("study plan", "Practice for an interview"),
        ("saga vs 2pc", "Saga and two-phase commit"),
    ] {
        search(&page, text);
        page.wait_text(&format!("{SELECTED} strong"), first);
    }
    search(&page, "majority zzzz");
    page.wait_text(".search-message", "These results leave out “zzzz”");
    page.wait_text(SELECTED, "majority");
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
