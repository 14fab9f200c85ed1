//! Tests the tab Summary: the ways to it and back, its answer, its pager and its printed sheet.

use e2e::{ColorScheme, Page};
use serde_json::json;

const TAB: &str = "[data-test=mode-summary]";
const STORY: &str = "[data-test=mode-story]";
const ANSWER: &str = "[data-test=answer]";
const PART: &str = "[data-test=beat-count]";

#[test]
fn two_clicks_lead_from_the_home_page_to_the_answer_and_the_limits() {
    let page = Page::open_sized("#/", 1440, 790);
    page.click("[data-test=entry-two-phase-commit]");
    page.wait_loaded();
    page.click(TAB);
    page.wait_text(ANSWER, "What is two-phase commit, and how does it work?");
    page.wait_for(&format!("{TAB}[aria-current]"));
    assert_eq!(page.link(), "#/two-phase-commit?at=end");
    assert!(page.rect(".cons li").1 < 790.0, "the limits begin on the first screen");
    page.click("[data-test=brand]");
    page.wait_text("[data-test=entry-two-phase-commit]", "Continue chapter 1");
    page.assert_no_console_errors();
}

#[test]
fn the_story_tab_returns_to_the_readers_part_or_else_to_chapter_1() {
    let page = Page::open("#/quorum?chapter=2&r=2&part=4");
    page.wait_text(PART, "Part 4 of");
    page.click(TAB);
    page.wait_for(ANSWER);
    page.click(STORY);
    page.wait_text(PART, "Part 4 of");
    assert_eq!(page.text("#key-r"), "2");

    page.visit("#/lease?at=end");
    page.wait_text(ANSWER, "only one server");
    page.click(STORY);
    page.wait_for("[data-test=chapter-1][aria-current]");
    page.wait_loaded();
    page.click("[data-test=beat-next]");
    page.wait_text(PART, "Part 2 of");
    page.click(TAB);
    page.wait_for(ANSWER);
    page.reload();
    page.wait_for(ANSWER);
    page.click(STORY);
    page.wait_text(PART, "Part 2 of");
    page.assert_no_console_errors();
}

#[test]
fn a_sentence_plays_in_place_of_the_picture_or_below_itself() {
    for (width, height, place) in [(1440, 790, ".summary-picture"), (390, 750, ".sentences")] {
        let page = Page::open_sized("#/quorum?at=end", width, height);
        // On a phone, the sentence starts out under the pager.
        page.center("[data-test=sentence-3]");
        page.click("[data-test=sentence-3]");
        page.wait_for(&format!("{place} .show-scene[data-event='20'] svg"));
        assert_eq!(page.link(), "#/quorum?at=end");
        assert_eq!(page.axe(), [""; 0]);
        page.click("[data-test=sentence-3]");
        page.wait_gone("[data-test=sentence-run]");
        page.click("[data-test=sentence-1]");
        page.wait_for("[data-test=open-lesson]");
        page.center("[data-test=open-lesson]");
        page.click("[data-test=open-lesson]");
        page.wait_event(10);
        page.assert_no_console_errors();
    }
}

#[test]
fn the_pager_leads_through_every_summary_and_finishes_no_story() {
    let page = Page::open("#/");
    page.click("[data-test=summaries]");
    let count = crate::patterns().len();
    for number in 1..=count {
        page.wait_text("[data-test=summary-count]", &format!("{number} of {count}"));
        for css in [".summary-picture svg", ".sentences button", ".pros li", ".cons li"] {
            page.wait_for(css);
        }
        page.click("[data-test=next-summary]");
    }
    page.wait_text("[data-test=plan-done]", "0 of");
    assert_eq!(page.count("[data-test=plan] [data-mark=check]"), 0);
    page.assert_no_console_errors();
}

#[test]
fn axe_finds_nothing_in_a_summary() {
    let page = Page::open("#/isolation?at=end");
    page.wait_for("[data-test=run-table]");
    for (width, height) in [(1440, 790), (1024, 768), (390, 750)] {
        page.set_viewport(width, height);
        page.set_color_scheme(ColorScheme::Light);
        assert_eq!(page.axe(), [""; 0], "{width}");
        page.set_color_scheme(ColorScheme::Dark);
        assert_eq!(page.axe_colors(), [""; 0], "{width}");
    }
}

#[test]
fn the_essentials_of_every_summary_fill_one_sheet() {
    // The printable width of A4 and the printable height of Letter, which are the smaller ones.
    let (width, height) = (703, 965);
    let page = Page::open_sized("#/", width, height);
    page.emulate_print();
    let printed = "return ['.sentences', '.cons', '.wrong', '.figures', '.summary-pager',
        '.print-button']
        .map((css) => document.querySelector(css).checkVisibility())";
    for pattern in crate::patterns() {
        page.visit(&format!("#/{pattern}?at=end"));
        page.wait_text(".on-paper", &pattern);
        page.wait_for(ANSWER);
        assert_eq!(page.exec(printed), json!([true, true, true, false, false, false]), "{pattern}");
        let (_, top, _, own_height) = page.rect(".essentials");
        let filled = (top + own_height) / f64::from(height);
        assert!((0.9..=1.0).contains(&filled), "{pattern}: {top} + {own_height}");
    }
}

/// Clicks Print, and waits until the page has asked the browser for its print dialog.
fn assert_print_opens_the_dialog(page: &Page) {
    page.wait_for("[data-test=print]:not([hidden])");
    page.exec("window.print = () => { window.isPrinted = true; }");
    page.click("[data-test=print]");
    page.wait_until("the print dialog", "window.isPrinted");
    page.assert_no_console_errors();
}

#[test]
fn the_print_button_works_in_the_lab() {
    assert_print_opens_the_dialog(&Page::open("#/caching?at=end"));
}

#[test]
fn the_print_button_works_on_a_static_page() {
    assert_print_opens_the_dialog(&Page::open("caching.html"));
}

#[test]
fn the_fold_about_a_pattern_has_the_advantages_of_its_summary() {
    let page = Page::open("#/caching?at=end");
    page.click("[data-test=free-play]");
    page.click("[data-test=experiments]");
    page.click("details[data-test=about] > summary");
    page.click("[data-test=about-pros-and-cons] > summary");
    page.wait_text(".trades .for", "A cache hit is answered from memory");
    page.click(".trades .for a");
    page.wait_event(24);
    page.assert_no_console_errors();
}
