//! Tests the way of a new reader: from the home page to one of the scenarios, and from a
//! story's first screen to its main settings.

use e2e::{Key, Page};
use serde_json::json;

const SIZES: [(u32, u32); 2] = [(1366, 650), (390, 750)];
const CONTINUE: &str = "[data-test=start]";
const PHI: &str = "[data-setting=phi] :focus";
const TO_SETTINGS: &str = "[data-test=to-key-settings]";
/// The pattern of each scenario, its name and its pattern's title.
const SCENARIOS: [(&str, &str, &str); 4] = [
    ("vector-clock", "Likes on a post", "Vector clocks"),
    ("two-phase-commit", "A bank transfer", "Two-phase commit"),
    ("quorum", "One patient, five clinics", "Quorum reads and writes"),
    ("failure-detector", "Slow or dead? Set φ", "Failure detectors"),
];

/// Checks that each scenario is whole on the first screen, with its picture.
#[track_caller]
fn assert_scenarios_in_view(page: &Page, (width, height): (u32, u32)) {
    assert_eq!(page.exec("return scrollY"), json!(0));
    for (pattern, name, title) in SCENARIOS {
        let css = format!("[data-test=scenario-{pattern}]");
        let (left, top, wide, high) = page.rect(&css);
        let fits = left + wide <= f64::from(width) && top + high <= f64::from(height);
        assert!(left >= 0.0 && top >= 0.0 && fits, "{pattern} at {width}×{height}");
        assert_eq!(page.text(&format!("{css} strong")), name);
        assert_eq!(page.text(&format!("{css} span")), title);
        assert!(page.rect(&format!("{css} svg")).3 >= 48.0, "{pattern} has a picture");
    }
}

#[test]
fn the_scenarios_are_on_the_first_screen_and_one_click_opens_each() {
    for (width, height) in SIZES {
        let page = Page::open_sized("#/", width, height);
        assert_scenarios_in_view(&page, (width, height));
        assert_eq!(page.count(CONTINUE), 0);
        for (pattern, _, title) in SCENARIOS {
            page.click(&format!("[data-test=scenario-{pattern}]"));
            let has_slider = pattern == "failure-detector";
            page.wait_for(if has_slider { PHI } else { "[data-test=chapter-1][aria-current]" });
            page.wait_text(".top h1", title);
            page.click("[data-test=brand]");
        }
        page.assert_no_console_errors();
    }
}

#[test]
fn a_card_has_its_progress_and_its_duration_in_one_row() {
    let page = Page::open("#/");
    let row = "[data-test=entry-quorum] > :last-child";
    let [(left, top, wide, high), (right, middle, ..)] =
        [":nth-child(2)", ":last-child"].map(|part| page.rect(&format!("{row} > {part}")));
    assert!(left + wide + 8.0 < right && (top - middle).abs() < high / 2.0);
}

#[test]
fn continue_comes_before_the_scenarios_which_stay_in_view() {
    let page = Page::open("#/state-machine-replication?chapter=1");
    page.wait_loaded();
    page.press_with(Key::Shift, Key::Right);
    page.wait_text("[data-test=beat-count]", "Part 2 of");
    page.click("[data-test=brand]");
    page.wait_text(CONTINUE, "Continue with State machine replication");
    for (width, height) in SIZES {
        page.set_viewport(width, height);
        assert_scenarios_in_view(&page, (width, height));
        let (_, top, _, high) = page.rect(CONTINUE);
        assert!(top + high <= page.rect(".scenarios").1, "{width}×{height}");
    }
}

#[test]
fn continue_opens_where_the_reader_stopped() {
    let [step, back, next] = ["forward", "back", "beat-next"].map(|it| format!("[data-test={it}]"));
    let (part_4, chapter_3) = ("[data-test=beat]:nth-child(4)", "[data-test=chapter-3]");
    let page = Page::open("#/two-phase-commit?chapter=2");
    for (way, clicks, offer) in [
        ("a skip", vec![part_4, &next], "Chapter 2, part 5"),
        ("a look ahead", vec![chapter_3, "[data-test=chapter-1]", &next], "Chapter 1, part 2"),
        ("a step back", vec![&step, &step, &step, &back, &back], "Chapter 1, part"),
        ("a reload", vec![&step], "Chapter 1, part"),
    ] {
        for control in clicks {
            page.click(control);
            page.wait_until("the playback ends", &format!("!({})", crate::PLAYING));
        }
        let shown = || [".chapters [aria-current]", ".transport .time"].map(|it| page.text(it));
        let left = shown();
        if way == "a reload" {
            page.reload();
        }
        page.click("[data-test=brand]");
        page.wait_text(CONTINUE, offer);
        page.click(CONTINUE);
        page.wait_for("[data-test=stage] .scene");
        assert_eq!(shown(), left, "after {way}");
    }
    page.assert_no_console_errors();
}

#[test]
fn a_teacher_presents_a_story_with_one_click_and_the_search_opens_a_setting() {
    let page = Page::open("#/");
    page.click("[data-test=to-present]");
    page.wait_for(".lecture");
    page.press(Key::Escape);
    page.click(".top .search-button");
    page.type_keys(".search-dialog input", "phi threshold");
    page.wait_for("[data-kind=setting] [aria-selected=true]");
    page.press(Key::Enter);
    page.wait_for(PHI);
}

#[test]
fn the_button_to_the_main_settings_puts_the_focus_on_them() {
    let page = Page::open("#/");
    for (width, height) in SIZES {
        page.set_viewport(width, height);
        for (pattern, label, setting) in
            [("quorum", "Set N, R and W", "n"), ("failure-detector", "Set φ", "phi")]
        {
            page.visit(&format!("#/{pattern}?chapter=1"));
            // The second time, the reader has come back.
            for _ in 0..2 {
                page.wait_text(TO_SETTINGS, label);
                page.click(TO_SETTINGS);
                page.wait_for(&format!("[data-setting={setting}] :focus"));
                page.click("[data-test=chapter-1]");
            }
        }
    }
    page.assert_no_console_errors();
}

#[test]
fn every_first_screen_has_its_main_settings_or_leads_the_keyboard_to_them() {
    let page = Page::open("#/");
    for pattern in crate::patterns() {
        page.visit(&format!("#/{pattern}?chapter=1"));
        page.wait_for("[data-test=stage] .scene");
        if page.count(TO_SETTINGS) == 0 {
            assert!(page.count(".key-setting") > 0, "{pattern}");
            continue;
        }
        assert_eq!(page.count("[data-test=more-settings]"), 0, "{pattern}");
        page.exec(&format!("document.querySelector('{TO_SETTINGS}').focus()"));
        page.press(Key::Enter);
        page.wait_for(".lab:has([data-test=chapter-2][aria-current]) .key-setting :focus");
    }
}
