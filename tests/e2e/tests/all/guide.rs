//! Tests the home page, the end of a story, and the guide's pages.

use e2e::{Key, Page};

/// JavaScript condition that holds once the engine has started and replaced the static page. The
/// engine may be prefetched earlier.
const LOADED: &str = "!document.querySelector('#home')";

#[test]
fn the_home_page_needs_no_engine() {
    let page = Page::open("#/");
    page.wait_text("[data-test=entry-lease]", "Leases");
    let posters = "[data-test=catalog] > :not(.alone) .poster > svg:has(text)";
    page.wait_count(posters, crate::patterns().len());
    assert_eq!(page.exec(&format!("return {LOADED}")), false);
    page.click("[data-test=entry-lease]");
    page.wait_for("[data-test=stage] .node");
    assert_eq!(page.exec(&format!("return {LOADED}")), true);
    page.assert_no_console_errors();
}

#[test]
fn for_teachers_is_reached_from_every_kind_of_page() {
    let is_in_view = "document.querySelector('#for-teachers h2')?.getBoundingClientRect().bottom \
        < innerHeight && !document.querySelector('[data-test=complaints]')";
    for (link, ready) in [("#/", "#home"), ("quorum.html", ".document"), ("#/glossary", ".terms")] {
        let page = Page::open(link);
        page.wait_for(ready);
        assert_eq!(page.count(".top nav a"), 4, "{link}");
        page.click_text("For teachers");
        page.wait_until("the section for teachers", is_in_view);
        page.click("[data-test=for-teachers] [data-test=own-log]");
        page.wait_text("h1", "Open your own log");
        page.assert_no_console_errors();
    }
}

#[test]
fn a_document_shares_the_choice_of_colors_with_the_lab() {
    let page = Page::open("quorum.html");
    page.click("[data-test=theme]");
    for link in ["glossary.html", "#/glossary"] {
        page.visit(link);
        page.wait_for("[data-theme=light] [data-test=theme][aria-label='Colors: light']");
    }
}

/// Waits until the live scene has stopped moving, and checks that it shows `text` but not `gone`.
#[track_caller]
fn wait_live(page: &Page, text: &str, gone: &str) {
    let shows = |text: &str| {
        format!(
            "[...document.querySelectorAll('[data-test=live] text')].some((one) => \
             one.getBoundingClientRect().width > 0 && one.textContent.includes({text:?}) \
             && getComputedStyle(one).visibility == 'visible')"
        )
    };
    let is_still = "document.getAnimations().every((one) => one.playState != 'running')";
    page.wait_until(text, &format!("{is_still} && {} && !{}", shows(text), shows(gone)));
}

#[test]
fn the_live_scene_is_crashed_and_replayed_without_the_engine() {
    for (width, height) in [(1366, 650), (390, 750)] {
        let page = Page::open_animated_sized("#/", width, height);
        wait_live(&page, "$1,500", "$4,000");
        let (_, top, _, button_height) = page.rect("[data-test=live-crash]");
        assert!(
            top + button_height <= f64::from(height),
            "the button is in view at {width}×{height}"
        );
        page.exec("document.querySelector('[data-test=live-crash]').focus()");
        // A phone has no room to explain a total that the two accounts do not add up to.
        let running = if width > 390 { "$5,000" } else { "In transit" };
        page.press(Key::Enter);
        wait_live(&page, "$4,000", running);
        page.press(Key::Enter);
        wait_live(&page, running, "$4,000");
        assert_eq!(page.exec(&format!("return {LOADED}")), false);
        page.assert_no_console_errors();
    }
}

#[test]
fn the_live_scene_leads_into_the_lesson_and_works_again_afterwards() {
    let page = Page::open_animated("#/");
    for _ in 0..2 {
        page.click("[data-test=live-crash]");
        wait_live(&page, "$4,000", "$5,000");
        page.click("[data-test=live-lesson]");
        page.wait_text(".chapters [aria-current]", "2 The pattern");
        page.wait_loaded();
        page.click("[data-test=brand]");
        page.wait_text("[data-test=entry-two-phase-commit]", "Continue chapter 2");
    }
    page.assert_no_console_errors();
}

#[test]
fn with_reduced_motion_the_live_scene_starts_where_it_waits() {
    let page = Page::open_animated("#/");
    page.emulate_media(&[("prefers-reduced-motion", "reduce")]);
    page.reload();
    page.wait_for("[data-test=live-crash]");
    assert_eq!(page.exec("return document.getAnimations().length"), 0);
    wait_live(&page, "$1,500", "$4,000");
}

#[test]
fn a_story_ends_with_a_summary_and_next_steps() {
    let page = Page::open("#/quorum?at=26");
    page.wait_text("[data-test=beat-next]", "Next chapter");
    page.click("[data-test=beat-next]");
    page.wait_text(".chapters [aria-current]", "3 Where it breaks");
    page.press(Key::End);
    page.wait_text("[data-test=beat-next]", "Summary");
    page.click("[data-test=beat-next]");
    page.wait_for("[data-test=closing]");
    assert_eq!(page.link(), "#/quorum?at=end");
    page.wait_text("[data-test=answer]", "R + W");
    page.click("[data-question=stale] summary");
    page.click("[data-question=stale] .see");
    page.wait_for("[data-test=stage] .node");
    page.back();
    page.wait_for("[data-test=closing]");
    page.wait_for("[data-question=stale][open]");
    assert_eq!(page.count("[data-test=seen]"), 0, "only a presentation recaps the chapters");
    page.click("[data-test=to-exercise]");
    page.wait_for("[data-test=budget]");
    page.back();
    page.wait_for("[data-test=closing]");
    page.back();
    page.wait_event(41);
    page.assert_no_console_errors();
}

/// The closing summary of a modified run describes that run.
#[test]
fn the_summary_of_a_modified_run_describes_that_run() {
    let page = Page::open("#/quorum?r=1&w=1&at=end");
    page.wait_for("[data-test=closing]");
    let summary = page.text("[data-test=closing] .seen-parts");
    assert!(!summary.contains("W = 3") && summary.len() > 100, "{summary}");
    page.wait_count("button[data-test=seen] svg.picture", 3);
}

#[test]
fn the_home_page_shows_the_learners_progress() {
    let page = Page::open("#/quorum?at=19");
    page.wait_for("[data-test=stage] .node");
    page.click("[data-test=brand]");
    page.wait_text("[data-test=entry-lease]", "Not started");
    page.wait_text("[data-test=start]", "Chapter 2, part"); // any moment is a place to continue at
    page.visit("#/quorum");
    page.click("[data-test=beat-next]");
    page.wait_text(".chapters [aria-current]", "2 The pattern");
    page.click("[data-test=brand]");
    page.wait_text("[data-test=entry-quorum]", "Continue chapter 2");
    page.wait_text("[data-test=start]", "Continue with Quorum");
    page.reload();
    page.wait_text("[data-test=start]", "Continue with Quorum");
    page.click("[data-test=start]");
    page.wait_for("[data-test=stage] .node");
    page.click("[data-test=chapter-3]");
    page.wait_for("[data-test=chapter-3][aria-current]");
    page.press(Key::End);
    page.wait_text("[data-test=beat-next]", "Summary");
    page.click("[data-test=brand]");
    page.wait_text("[data-test=entry-quorum]", "Done");
    page.assert_no_console_errors();
}

#[test]
fn a_term_is_explained_inline() {
    let page = Page::open("#/lease?at=2");
    page.click("[data-test=term]");
    page.wait_text("[data-test=meaning]", "See it happen");
    page.click("[data-test=term]");
    page.wait_gone("[data-test=meaning]");
}

#[test]
fn keys_open_a_definition_in_a_live_region_that_was_there_before() {
    let page = Page::open("#/lease?at=2");
    page.wait_for("[data-test=term]");
    page.exec(
        "document.querySelector('.definition[aria-live]:empty').id = 'earlier';
         document.querySelector('[data-test=term]').focus()",
    );
    page.press(' ');
    page.wait_for("#earlier > [data-test=meaning]");
    page.press(e2e::Key::Enter);
    page.wait_for("#earlier:empty");
    page.wait_event(2);
}

#[test]
fn pages_are_read_in_the_lab_and_as_documents() {
    let page = Page::open("#/which-pattern");
    page.wait_text("article h1", "Which pattern when?");
    page.wait_until("its title", "document.title.startsWith('Which pattern')");
    page.visit("quorum.html");
    page.wait_text("h1", "Quorum");
    page.wait_at_least(".see", 20);
    assert_eq!(
        page.count(
            "script:not([src$='search-button.js'], [src$='print-button.js'], [src$='theme.js'])"
        ),
        0,
        "it is a document"
    );
    page.wait_text("[data-test=pros-and-cons]", "Limits");
    page.click("[data-test=answer] .see");
    page.wait_for("[data-test=stage] .node");
    page.visit("quorum-and-raft.html");
    page.wait_text("h1", "Quorum and Raft");
    page.wait_count("iframe", 2);
    page.assert_no_console_errors();
}

#[test]
fn the_home_page_says_that_it_is_loading_while_it_draws_its_scene() {
    let page = Page::open("#/two-phase-commit");
    page.wait_for("[data-test=share]");
    // A development build has no file of pictures.
    page.exec(
        "Object.assign(homePictures, { load() {}, get() {} });
         new MutationObserver(() => {
             window.firstText ??= document.querySelector('[data-test=live]')?.textContent;
         }).observe(document.body, { childList: true, subtree: true });
         location.hash = '#/'",
    );
    page.wait_for("[data-test=live-crash]");
    assert_eq!(page.exec("return firstText"), "Loading the scene…");
    assert_eq!(page.count("[data-test=live] progress"), 0);
}
