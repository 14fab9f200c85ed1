//! Tests the controls of settings, the place of the panels, and the ways between the modes.

use e2e::Page;

use crate::panels;

const STORY: &str = "#/quorum?at=19";
const EXERCISE: &str = "#/quorum?exercise=stale-read&do=40ms.read.B";
const FREE_PLAY: &str = "#/quorum?workload=empty&live=on";

fn enter(page: &Page, css: &str, text: &str) {
    page.wait_for(css);
    page.exec(&format!(
        "const field = document.querySelector('{css}'); field.value = '{text}'; \
         field.dispatchEvent(new Event('change', {{ bubbles: true }}))"
    ));
}

/// Waits until the top of the element is on the screen, and nothing covers it.
fn wait_in_view(page: &Page, css: &str) {
    page.wait_for(css);
    page.wait_until(
        &format!("{css} in view"),
        &format!(
            "(one => {{ const {{ x, y, width }} = one.getBoundingClientRect();
               return one.contains(document.elementFromPoint(x + width / 2, y + 8)) }})
             (document.querySelector('{css}'))"
        ),
    );
}

#[test]
fn a_field_shows_the_value_in_effect_and_says_why() {
    let page = Page::open("#/failure-detector");
    page.click("[data-test=free-play]");
    page.wait_for("[data-test=free] .scene [data-key]");
    let stage = page.rect("[data-test=stage]");
    for (text, note) in [("100", "at most 16"), ("abc", "stays 16"), ("100", "at most 16")] {
        enter(&page, "#key-phi", text);
        page.wait_text("[data-test=setting-note]", note);
        assert_eq!(page.prop("#key-phi", "value").as_deref(), Some("16"));
    }
    assert_eq!(page.rect("[data-test=stage]"), stage);
    assert_eq!(page.count("[data-test=complaints]"), 0);
}

#[test]
fn only_the_learners_changes_are_counted() {
    let page = Page::open("#/quorum");
    page.click("[data-test=free-play]");
    page.wait_for("[data-test=free]");
    panels::open(&page, "settings");
    page.wait_text("#params-title", "Settings");
    assert_eq!(page.count("[data-test=params] .count"), 0);
    enter(&page, "#param-seed", "77");
    page.wait_text("[data-test=params] .count", "1 changed");
}

#[test]
fn panels_open_below_their_buttons_and_cover_no_result() {
    for (link, result) in [
        (STORY, ".telling h2"),
        (EXERCISE, "[data-test=solved]"),
        (FREE_PLAY, "[data-test=feed] li"),
        (FREE_PLAY, "[data-test=scoreboard]"),
    ] {
        let page = Page::open_sized(link, 1366, 650);
        for name in ["settings", "guarantees", "inspect"] {
            panels::open(&page, name);
            wait_in_view(&page, result);
            let (left, top, width, _) = page.rect(".opened");
            assert_eq!(((left + width).round(), top.round()), (1366.0, 98.0), "{link}, {name}");
        }
    }
}

#[test]
fn a_phone_shows_the_change_below_the_panel() {
    for link in [STORY, FREE_PLAY] {
        let page = Page::open_sized(link, 390, 750);
        page.click("[data-test=tab-more]");
        enter(&page, "#param-w", "2");
        wait_in_view(&page, "[data-test=undo-change]");
    }
}

#[test]
fn the_card_is_in_view_beside_a_question_and_covers_the_story_on_a_phone() {
    let page = Page::open_sized("#/quorum?seed=1&at=12", 1366, 650);
    page.click("[data-test=key-r-1]");
    for part in [".predict h3", ".option:last-child", ".effect-head", "[data-test=open-values]"] {
        wait_in_view(&page, part);
    }
    page.wait_text("[data-test=price]", "Waits for the answer");
    assert_eq!(page.axe(), [""; 0]);
    page.set_viewport(390, 750);
    wait_in_view(&page, "[data-test=open-values]");
    assert_eq!(page.axe(), [""; 0]);
    page.click("[data-test=change] [aria-label=Dismiss]");
    wait_in_view(&page, "[data-test=tab-story]");
}

#[test]
fn a_setting_survives_the_way_to_free_play_and_back_through_a_list() {
    let page = Page::open(STORY);
    page.click("[data-test=key-r-1]");
    page.wait_text("#key-r", "2");
    page.click("[data-test=free-play]");
    page.wait_text("[data-test=free] #key-r", "2");
    page.click("[data-test='key-w+1']");
    for list in ["experiments", "exercises"] {
        page.click(&format!("[data-test=mode-{list}]"));
        page.wait_for(".live-room.list [data-test=back-to-story]");
        assert_eq!(page.count(".live-tabs, .live-foot"), 0);
    }
    page.click("[data-test=back-to-story]");
    page.wait_gone("[data-test=free]");
    assert_eq!([page.text("#key-w"), page.text("#key-r")], ["4", "2"]);
}

#[test]
fn guarantees_is_not_green_beside_a_warning() {
    let page = Page::open("#/lease?deadline=5s");
    page.wait_text("[data-test=live-verdict]", "No safety margin");
    let color = |css: &str| format!("getComputedStyle(document.querySelector('{css}')).color");
    let (icon, gray) = (color("[data-test=panel-guarantees] > span"), color(".key-setting"));
    page.wait_until("a gray check mark", &format!("{icon} == {gray}"));
}
