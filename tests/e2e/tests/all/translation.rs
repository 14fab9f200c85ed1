//! Tests the lab under a browser's translation, which the scripts in `translation/` emulate.

use crate::worksheets::{choose_file, copy_link, open_builder};
use e2e::{Key, Page};

const STYLES: [&str; 3] = ["chrome", "firefox", "safari"];
const CLICKS: u64 = 15;
const SCRIPTS: [&str; 3] = [
    include_str!("translation/translator.js"),
    include_str!("translation/untouched.js"),
    include_str!("translation/clicks.js"),
];
/// Leaves out the scene, because acting there ends the story.
const STORY: &str = ".column, .key-settings";

/// Translates the page, and waits until it has marked its code and symbols.
fn translate(page: &Page, style: &str) {
    for script in SCRIPTS {
        page.exec(script);
    }
    page.exec(&format!("translator.translate('{style}')"));
    page.wait_for("[data-original]");
}

/// Clicks within `scope`. After each click, the page must say what an untouched page says.
fn click_at_random(page: &Page, style: &str, scope: &str, seed: u32) {
    let changes =
        page.exec(&format!("return clickAtRandom('{style}', '{scope}', {seed}, {CLICKS})"));
    assert!(changes.as_u64() > Some(0), "no click changed the page under {style}");
    page.assert_no_console_errors();
}

fn click_under_each_translator(page: &Page, scope: &str) {
    translate(page, STYLES[0]);
    for (style, seed) in STYLES.into_iter().zip(1..) {
        click_at_random(page, style, scope, seed);
    }
}

#[test]
fn translated_stories_follow_random_clicks() {
    for (style, pattern) in STYLES.into_iter().zip(["quorum", "2pc", "raft"]) {
        let page = Page::open(&format!("#/{pattern}"));
        translate(&page, style);
        click_at_random(&page, style, STORY, 1);
    }
}

#[test]
fn translated_free_play_follows_random_clicks() {
    let page = Page::open("#/quorum");
    page.click("[data-test=free-play]");
    page.wait_for("[data-test=free] .scene [data-key]");
    click_under_each_translator(&page, "main");
}

#[test]
fn a_translated_interview_follows_random_clicks() {
    let page = Page::open("#/interview");
    page.wait_for("[data-test=asked]");
    click_under_each_translator(&page, "main");
}

#[test]
fn a_translated_worksheet_follows_random_clicks() {
    let page = open_builder();
    let choices = "\nchoice Is R large enough?\noption No\nright Yes".repeat(30);
    choose_file(&page, "sheet-file", &format!("worksheet 1\ntitle Quorums{choices}"));
    page.wait_text("#items", "30 items");
    page.visit(&copy_link(&page));
    page.type_keys("[data-test=student-id]", "ada");
    page.press(Key::Enter);
    page.wait_for("[data-test=own-id]");
    click_under_each_translator(&page, ".items");
    assert_eq!(page.text("[data-test=own-id]"), "ada");
}

#[test]
fn code_and_symbols_stay_and_a_cloned_button_works() {
    let page = Page::open("#/quorum?tab=algorithm");
    let code = page.text(".listing .code");
    assert_eq!(page.count("[data-original]"), 0, "an untranslated page needs no marks");
    translate(&page, "chrome");
    page.exec("translator.translate('chrome')");
    assert_eq!(page.text(".listing .code"), code);
    assert_eq!(page.text("[data-setting=w] label b"), "W");
    assert!(page.text("[data-test=more-settings]").starts_with("Mȍrȅ"), "words are translated");
    page.exec(
        "const button = document.querySelector('[data-test=more-settings]');
         button.replaceWith(button.cloneNode(true))",
    );
    page.click("[data-test=more-settings]");
    page.wait_for(".tab-settings");
    page.assert_no_console_errors();
}
