//! A short tour for WebKit: every pattern's digest, a changed story and saved progress. The step
//! `e2e-webkit` adds a challenge. The other browsers have longer tests of each.

use crate::worksheets::go;
use crate::{pattern_file, patterns};
use e2e::Page;

const NEXT: &str = "[data-test=beat-next]";
const COUNT: &str = "[data-test=beat-count]";

#[test]
fn every_pattern_reproduces_its_native_digest() {
    let page = Page::open("#/glossary");
    for pattern in patterns() {
        let pinned = pattern_file(&pattern, "tests/golden/digests.txt").expect("pinned digests");
        let story = pinned.lines().find(|line| line.ends_with(&format!(" /{pattern}")));
        let (digest, _) = story.and_then(|line| line.split_once(' ')).expect("the story's digest");
        // The previous pattern and its notice stay on the screen while this one loads.
        let before = page.exec("return document.querySelector('h1').textContent");
        go(&page, &format!("{pattern}?run={}", digest.replace('_', "%5F").replace('-', "%2D")));
        page.wait_until(&pattern, &format!("document.querySelector('h1').textContent != {before}"));
        let notice = page.text("[data-test=reproduced]");
        assert!(notice.contains("Reproduced"), "{pattern}: {notice}");
        page.wait_for(".scene [data-key]");
    }
    page.assert_no_console_errors();
}

#[test]
fn a_story_follows_a_changed_setting_to_the_end_of_its_chapter() {
    let page = Page::open("#/quorum?w=4&note=chapter.2");
    page.click("[data-setting=w] .stepper button:last-of-type");
    page.wait_text("#key-w", "5");
    page.wait_for("[data-test=change][aria-busy=false]");
    page.click(".bar[data-test=beat]:last-child");
    page.wait_text(NEXT, "Next chapter");
    let scene = page.prop("[data-test=stage] .scene", "textContent").unwrap_or_default();
    assert!(scene.contains("Failed write"), "{scene}");
    page.assert_no_console_errors();
}

#[test]
fn progress_outlasts_a_reload() {
    let page = Page::open("#/");
    page.click("[data-test=entry-quorum]");
    page.wait_text(COUNT, "Part 1 of");
    page.wait_loaded();
    page.click(NEXT);
    page.wait_text(COUNT, "Part 2 of");
    let saved = "JSON.parse(localStorage['patternscope-progress']).bookmarks[0].part == 2";
    page.wait_until("the saved part", saved);
    page.assert_no_console_errors();
    page.visit("#/");
    page.wait_text("[data-test=entry-quorum]", "Continue");
    page.click("[data-test=entry-quorum]");
    page.wait_text(COUNT, "Part 2 of");
    page.exec("console.error('Heard')");
    let errors = page.console_errors();
    assert!(errors.len() == 1 && errors[0].contains("Heard"), "{errors:?}");
}
