//! Tests that a verdict leaves the scene in place, and that the settings above it do not overlap.

use crate::frame::is_in_view;
use crate::panels;
use e2e::{Key, Page};
use serde_json::json;

const SIZES: [(u32, u32); 3] = [(1440, 790), (1366, 650), (390, 750)];
const SCENE: &str = "[data-test=stage] .scene";
const STATUS: &str = "[data-test=live-verdict]";
const BANNER: &str = "[data-test=broken]";
const SWITCH_BACK: &str = "[data-test=switch-back]";
const FIND_OVERLAPS: &str = include_str!("settings_overlaps.js");

/// Opens `link` at each size, and runs `check`.
fn at_every_size(link: &str, check: impl Fn(&Page)) {
    let page = Page::open("#/");
    for (width, height) in SIZES {
        page.set_viewport(width, height);
        page.visit(link);
        page.wait_for("[data-test=stage] .node");
        check(&page);
    }
    page.assert_no_console_errors();
}

#[track_caller]
fn assert_scene_stays(page: &Page, change: impl Fn(&Page)) {
    let before = page.rect(SCENE);
    change(page);
    assert_eq!(page.rect(SCENE), before, "{}", page.link());
}

fn lower_read_quorum(page: &Page) {
    page.click("[data-test=key-r-1]");
    page.wait_text(STATUS, "2 + 3 ≤ 5");
    page.wait_for("[data-test=change][aria-busy=false]");
}

#[test]
fn an_unsafe_change_fills_the_live_region_and_leaves_the_scene_in_place() {
    at_every_size("#/quorum?at=20", |page| {
        page.exec("window.region = document.querySelector('[data-test=verdict-news][aria-live]')");
        assert_eq!(page.exec("return region.textContent"), "");
        assert_scene_stays(page, |page| {
            lower_read_quorum(page);
            page.wait_until("the verdict", "region.textContent.includes('outdated chart')");
            page.click(&format!("{BANNER} summary"));
        });
        for part in ["summary > span", "p", "[data-test=to-violation]"] {
            assert!(is_in_view(page, &format!("{BANNER} {part}")), "{part}");
        }
        let (left, top, width, _) = page.rect(BANNER);
        let (scene_left, scene_top, _, scene_height) = page.rect(SCENE);
        assert!(left + width <= scene_left || top >= scene_top + scene_height);
    });
}

#[test]
fn an_unsafe_change_leaves_the_scene_in_place_in_free_play_and_on_slides() {
    const FREE_PLAY: &str = "#/quorum?live=on&at=2s";
    at_every_size(FREE_PLAY, |page| assert_scene_stays(page, lower_read_quorum));
    for link in ["#/quorum?at=20", FREE_PLAY] {
        at_every_size(link, |page| {
            page.press('f');
            page.wait_for(":is(.lecture, .presenting) .node");
            if link != FREE_PLAY {
                page.press('s');
                page.wait_for(".with-settings");
            }
            assert_scene_stays(page, lower_read_quorum);
        });
    }
}

#[test]
fn a_longer_status_leaves_the_scene_in_place() {
    at_every_size("#/quorum?at=20", |page| {
        assert_scene_stays(page, |page| {
            panels::open(page, "settings");
            page.click("#param-read_repair");
            page.wait_for(&format!("{STATUS}[style*=warn]"));
            panels::close(page);
        });
        assert_eq!(page.exec(FIND_OVERLAPS), json!([]));
    });
}

#[test]
fn a_violation_leaves_an_embedded_scene_in_place() {
    at_every_size("#/quorum?r=1&w=1&seed=2&at=17&embed=1", |page| {
        assert_scene_stays(page, |page| {
            page.click("[data-test=forward]");
            page.wait_for(".subtitle .breaks");
        });
    });
}

#[test]
fn the_rule_to_blame_is_within_reach_and_leaves_the_scene_in_place() {
    at_every_size("#/two-phase-commit?amount=3000&off=check-money&note=0.Look", |page| {
        assert_scene_stays(page, |page| {
            page.press(Key::End);
            page.wait_for(SWITCH_BACK);
        });
        assert!(is_in_view(page, SWITCH_BACK));
    });
}

#[test]
fn in_a_chapter_only_the_what_if_card_judges_a_rule() {
    const CHAPTER: &str = "#/quorum?r=1&w=1&read_repair=off&seed=2&note=chapter.1";
    let page = Page::open("#/");
    for (rule, remark) in [("wait-for-r", "luck"), ("wait-for-w", "now-broken")] {
        page.visit(&format!("{CHAPTER}&off={rule}"));
        page.click(".bar[data-test=beat]:last-child");
        page.wait_for(&format!("[data-test={remark}]"));
        assert_eq!(page.count(BANNER), 0, "{rule}");
    }
}

#[test]
fn no_settings_overlap_in_any_chapter_on_a_phone() {
    let page = Page::open_sized("#/", 390, 750);
    for pattern in crate::patterns() {
        page.visit(&format!("#/{pattern}"));
        for chapter in 1..=3 {
            page.click(&format!("[data-test=chapter-{chapter}]"));
            page.wait_for(&format!("[data-test=chapter-{chapter}][aria-current]"));
            for width in [360, 390] {
                page.set_viewport(width, 750);
                assert_eq!(page.exec(FIND_OVERLAPS), json!([]), "{pattern} {chapter} at {width}");
            }
        }
    }
}

#[test]
fn the_fullest_rows_of_settings_stay_whole_in_free_play_on_a_phone() {
    let page = Page::open_sized("#/", 390, 750);
    for pattern in ["lease", "version-vector", "paxos"] {
        page.visit(&format!("#/{pattern}?live=on&at=1s"));
        page.wait_for(".free-play .key-setting");
        assert_eq!(page.exec(FIND_OVERLAPS), json!([]), "{pattern}");
    }
}
