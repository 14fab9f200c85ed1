//! The way in, the end of a story, and the pages that are read.

use e2e::Page;

/// Whether the engine or a part of it was loaded.
const LOADED: &str = "performance.getEntriesByType('resource').some(e => e.name.endsWith('.wasm'))";

#[test]
fn the_home_page_needs_no_engine() {
    let page = Page::open("#/");
    page.wait_text("[data-test=entry-lease]", "Leases");
    page.wait_count("[data-test=catalog] .living", 8);
    page.wait_least("[data-test=catalog] .living svg", 32); // pictures of real runs
    assert_eq!(page.exec(&format!("return {LOADED}")), false);
    page.click("[data-test=entry-lease]");
    page.wait_for("[data-test=stage] .node");
    assert_eq!(page.exec(&format!("return {LOADED}")), true);
    page.assert_no_console_errors();
}

#[test]
fn a_story_ends_with_what_was_seen_and_what_comes_next() {
    let page = Page::open("#/quorum?at=26");
    page.wait_text("[data-test=beat-next]", "Next chapter");
    page.click("[data-test=beat-next]");
    page.wait_text(".chapters [aria-current]", "3 Where it breaks");
    page.click("[data-test=last]");
    page.wait_text("[data-test=beat-next]", "What you have seen");
    page.click("[data-test=beat-next]");
    page.wait_for("[data-test=closing]");
    assert_eq!(page.link(), "#/quorum?at=end");
    page.wait_count("[data-test=seen] svg", 3);
    page.click("[data-test=answer] summary");
    page.wait_text("[data-test=answer]", "R + W");
    page.click("[data-test=answer] .see");
    page.wait_for("[data-test=stage] .node");
    page.back();
    page.wait_for("[data-test=closing]");
    page.click("[data-test=seen]");
    page.wait_text("[data-test=position]", "event 10 /");
    page.back();
    page.wait_for("[data-test=closing]");
    page.back();
    page.wait_text("[data-test=position]", "event 41 /");
    page.assert_no_console_errors();
}

/// Another run has other moments, and is told in its own words.
#[test]
fn the_end_of_another_run_tells_of_that_run() {
    let page = Page::open("#/quorum?r=1&w=1&at=end");
    page.wait_for("[data-test=closing]");
    let seen = page.text("[data-test=closing] .seen-parts");
    assert!(!seen.contains("W = 3") && seen.len() > 100, "{seen}");
}

#[test]
fn home_knows_how_far_somebody_has_come() {
    let page = Page::open("#/lease?at=23");
    page.wait_for("[data-test=stage] .node");
    page.click("[data-test=brand]");
    page.wait_text("[data-test=start]", "Start with"); // Who looks at one thing has not begun.
    page.visit("#/lease");
    page.click("[data-test=beat-next]");
    page.wait_text("[data-test=beat-count]", "Part ");
    page.click("[data-test=brand]");
    page.wait_text("[data-test=entry-lease]", "Part ");
    page.wait_text("[data-test=start]", "Continue with Leases");
    page.reload();
    page.wait_text("[data-test=start]", "Continue with Leases");
    page.click("[data-test=start]");
    page.wait_for("[data-test=stage] .node");
    page.exec("location.hash = '#/lease?at=end'");
    page.wait_for("[data-test=closing]");
    page.click("[data-test=brand]");
    page.wait_text("[data-test=entry-lease]", "Done");
    page.assert_no_console_errors();
}

#[test]
fn a_question_is_answered_compared_and_comes_again() {
    let page = Page::open("#/interview");
    page.wait_for("[data-test=asked]");
    let first = page.text("[data-test=asked]");
    page.type_keys("[data-test=own-answer]", "<b>I ask the others</b>");
    page.click("[data-test=compare]");
    page.wait_for("[data-test=one-minute] .see");
    page.click("[data-test=one-minute] .see");
    page.wait_for("[data-test=stage] .node");
    page.click("[data-test=to-question]");
    assert_eq!(page.text("[data-test=asked]"), first, "the same question");
    let written = page.prop("[data-test=own-answer]", "value");
    assert_eq!(written.as_deref(), Some("<b>I ask the others</b>"));
    page.click("[data-test=compare]");
    page.click("[data-test=went-badly]");
    let asked = "document.querySelector('[data-test=asked]').textContent";
    page.wait_until("another question", &format!("{asked} != {first:?}"));
    for _ in 0..2 {
        page.click("[data-test=compare]");
        page.click("[data-test=went-well]");
    }
    page.wait_until("the first again", &format!("{asked} == {first:?}"));
    page.assert_no_console_errors();
}

#[test]
fn a_term_is_explained_where_it_stands() {
    let page = Page::open("#/lease?at=2");
    page.click("[data-test=term]");
    page.wait_text("[data-test=meaning]", "See it happen");
    page.click("[data-test=term]");
    page.wait_gone("[data-test=meaning]");
}

#[test]
fn pages_are_read_in_the_lab_and_as_documents() {
    let page = Page::open("#/which-pattern");
    page.wait_text("article h1", "Which pattern when?");
    page.wait_until("its title", "document.title.startsWith('Which pattern')");
    page.visit("quorum.html");
    page.wait_text("h1", "Quorum");
    page.wait_least(".see", 20);
    assert_eq!(page.exec("return document.scripts.length"), 0, "it is a document");
    page.click("[data-test=answer] summary");
    page.click("[data-test=answer] .see");
    page.wait_for("[data-test=stage] .node");
    page.visit("quorum-and-raft.html");
    page.wait_text("h1", "Quorum and Raft");
    page.wait_count("iframe", 2);
    page.assert_no_console_errors();
}
