//! Tests links that a person writes by hand: `chapter=N`, and settings without a chapter.

use e2e::Page;

const CARD: &str = "[data-test=change]";
const TO_PROBLEM: &str = "[data-test=start-with-problem]";

#[test]
fn a_short_link_opens_its_chapter_with_the_card_and_stays_in_the_address() {
    let link = "#/quorum?chapter=2&n=7&r=2&w=2";
    let page = Page::open(link);
    page.wait_text(CARD, "miss a confirmed allergy");
    assert_eq!(page.link(), link);
    page.click("[data-test=forward]");
    page.wait_until("the full run", "location.hash.includes('do=')");
    assert!(!page.link().contains("chapter="));

    page.exec("location.hash = '#/quorum?chapter=3'");
    page.wait_for("[data-test=chapter-3][aria-current]");
    page.wait_gone(CARD);
    page.exec("location.hash = '#/quorum?chapter=4'");
    page.wait_text("[data-test=complaints]", "chapters 1 to 3");
    page.assert_no_console_errors();
}

#[test]
fn a_link_with_settings_is_told_as_chapter_2_without_a_further_history_entry() {
    let page = Page::open("#/lease");
    page.exec("location.hash = '#/quorum?n=7&r=2&w=2&at=11'");
    page.wait_text(CARD, "You gain");
    page.wait_for("[data-test=chapter-2][aria-current]");
    page.wait_event(11);
    assert_eq!(page.link(), "#/quorum?n=7&r=2&w=2&note=chapter.2&at=11");
    assert_eq!(page.exec("return Object.values(localStorage).join().includes('quorum')"), false);
    page.reload();
    page.wait_text(CARD, "You gain");
    page.back();
    page.wait_until("the lease", "location.hash == '#/lease'");
    page.assert_no_console_errors();
}

#[test]
fn a_newcomer_in_chapter_2_is_offered_the_problem() {
    let page = Page::open("#/vector-clock");
    page.click(TO_PROBLEM);
    page.wait_for("[data-test=chapter-1][aria-current]");
    while page.count("[data-test=chapter-2][aria-current]") == 0 {
        page.click("[data-test=beat-next]");
    }
    page.visit("#/vector-clock");
    page.wait_for("[data-test=new-run]");
    assert_eq!(page.count(TO_PROBLEM), 0);
}

#[test]
fn on_a_phone_a_link_with_settings_opens_at_its_story_and_only_a_click_scrolls() {
    let scrolled = "document.querySelector('[data-test=story]').scrollTop + scrollY";
    let page = Page::open_sized("#/failure-detector?threshold=16", 390, 750);
    page.wait_for("[data-test=change][aria-busy=false]");
    page.wait_still(CARD);
    assert_eq!(page.exec(&format!("return {scrolled} < 20")), true);

    page.visit("#/quorum?w=4");
    page.wait_for("[data-test=change][aria-busy=false]");
    page.click("[data-test='key-r+1']");
    page.wait_until("the card", &format!("{scrolled} > 20"));
}
