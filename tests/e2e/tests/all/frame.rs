//! Tests the frame that the modes share, and its drawer.

use e2e::{Key, Page};
use serde_json::json;

use crate::panels;

/// Maximum number of controls on the first screen of a pattern's second chapter.
const CONTROLS_MAX: u64 = 29;

/// A script that counts the controls in the window.
const COUNT_CONTROLS: &str = "
    return [...document.querySelectorAll('button, span[role=button], a, input, select, summary')]
        .filter((one) => one.checkVisibility() && one.getBoundingClientRect().bottom > 0).length";

/// A script that lists the scene's items and their labels.
const DRAWING: &str = "return [...document.querySelectorAll('.scene text')]
    .map((one) => [one.textContent, one.getAttribute('x'), one.getAttribute('y')].join())";

/// Returns whether an element is whole, uncovered and in the window.
pub fn is_in_view(page: &Page, css: &str) -> bool {
    let script = format!(
        "const one = document.querySelector({css:?});
         const {{ left, right, top, bottom }} = one.getBoundingClientRect();
         return right <= innerWidth && one.scrollWidth <= one.clientWidth + 1
             && one.contains(document.elementFromPoint(left + 4, (top + bottom) / 2))"
    );
    page.exec(&script) == true
}

#[test]
fn a_story_opens_with_few_controls_and_a_closed_drawer() {
    let page = Page::open_sized("#/", 1440, 790);
    for pattern in crate::patterns() {
        page.visit(&format!("#/{pattern}"));
        page.wait_for("[data-test=stage] .node");
        page.wait_for("[data-test=share]");
        let controls = page.exec(COUNT_CONTROLS).as_u64().expect("a count");
        assert!(controls <= CONTROLS_MAX, "{pattern} has {controls} controls");
        assert_eq!(page.count(".drawer, .diagram, .algorithm"), 0, "{pattern}");
    }
}

#[test]
fn the_strip_scales_the_scene_but_keeps_its_drawing() {
    let page = Page::open("#/");
    for (width, height, tab) in
        [(1440, 790, "diagram"), (1339, 790, "state"), (1024, 768, "guarantees")]
    {
        page.set_viewport(width, height);
        page.visit("#/quorum?at=20");
        page.wait_for("[data-test=stage] .node");
        let (drawing, stage) = (page.exec(DRAWING), page.rect("[data-test=stage]"));
        panels::open(&page, tab);
        page.wait_still("[data-test=stage] .node");
        assert!(page.rect("[data-test=stage]").3 < stage.3, "{width}×{height}");
        assert_eq!(page.exec(DRAWING), drawing, "{width}×{height}");
        assert!(is_in_view(&page, ".telling h2"), "{width}×{height}");
        panels::close(&page);
    }
}

#[test]
fn on_a_small_laptop_the_scene_stays_legible_above_the_diagram() {
    const SCALE: &str = "return document.querySelector('.stage .scene').getScreenCTM().a";
    let page = Page::open_sized("#/", 1366, 650);
    for pattern in ["quorum", "failure-detector", "version-vector"] {
        page.visit(&format!("#/{pattern}?at=6&tab=diagram"));
        page.wait_for(".divided .scene [data-key]");
        // The smallest text of a scene is 13 units high.
        let smallest = 13.0 * page.exec(SCALE).as_f64().expect("a factor");
        assert!(smallest >= 10.5, "{pattern}: {smallest} px");
        assert!(is_in_view(&page, "[data-test=more-settings]"), "{pattern}");
    }
}

#[test]
fn from_1340_px_a_list_stands_beside_the_scene_at_full_height() {
    let page = Page::open_sized("#/quorum?at=20", 1340, 650);
    for tab in ["algorithm", "settings", "state", "guarantees"] {
        panels::open(&page, tab);
        let (left, _, width, _) = page.rect("[data-test=stage]");
        let panel = page.rect(".drawer");
        assert!(width > 620.0, "{tab}: a narrower stage gets the phone's drawing");
        assert!(left + width <= panel.0 && panel.3 > 520.0, "{tab}: {panel:?}");
        for css in [".telling h2", "[data-test=beat-next]", "[role=tablist]"] {
            assert!(is_in_view(&page, css), "{css} with {tab}");
        }
    }
    page.click("[data-test=drawer-close]");
    page.wait_for("[data-test=drawer][aria-expanded=false]:focus");
}

#[test]
fn the_tabs_stay_in_place_when_the_layout_changes() {
    for (width, height) in [(1440, 790), (1024, 768)] {
        let page = Page::open_sized("#/two-phase-commit?at=8&tab=diagram", width, height);
        let (x, y) = page.center("[data-test=tab-state]");
        for tab in panels::TABS {
            panels::open(&page, tab);
            let (now_x, now_y) = page.center("[data-test=tab-state]");
            assert!((now_x - x).abs() < 8.0, "{tab} at {width}: {now_x}, not {x}");
            // Measure also takes the room of the playback bar.
            let allowed = if tab == "measure" { 90.0 } else { 2.0 };
            assert!((now_y - y).abs() < allowed, "{tab} at {width}: {now_y}, not {y}");
        }
    }
}

#[test]
fn every_tab_has_a_title_and_closes_in_its_upper_right_corner() {
    for (width, height) in [(1440, 790), (1366, 650), (390, 750)] {
        let page = Page::open_sized("#/quorum?at=20", width, height);
        for tab in panels::TABS {
            panels::open(&page, tab);
            assert_eq!(page.text("[data-test=drawer-title]").to_lowercase(), tab);
            let (left, top, wide, _) = page.rect(".drawer");
            let (x, y) = page.center("[data-test=drawer-close]");
            assert!(left + wide - x < 30.0 && y - top < 30.0, "{tab} at {width}: {x}, {y}");
            page.click("[data-test=drawer-close]");
            page.wait_for("[data-test=drawer][aria-expanded=false]:focus");
        }
    }
}

#[test]
fn a_phone_shows_a_chart_over_the_scene() {
    let page = Page::open_sized("#/failure-detector?phi=3.4&note=chapter.2&at=42", 390, 750);
    page.click("[data-test=drawer]");
    page.wait_for(".enlarged [data-test=chart]");
    assert!(page.rect("[data-test=chart]").3 > 200.0);
    page.click("[data-test=drawer-size]");
    page.wait_for(".divided [data-test=diagram]");
}

#[test]
fn switching_tabs_keeps_the_focus() {
    let page = Page::open("#/quorum?at=20&tab=diagram");
    page.click("[data-test=tab-diagram]");
    for tab in &panels::TABS[1..] {
        page.press(Key::Tab);
        page.press(Key::Enter);
        page.wait_for(&format!("[data-test={tab}-panel] > :not(.later)"));
        assert_eq!(page.count(&format!("[data-test=tab-{tab}]:focus")), 1, "{tab}");
    }
}

#[test]
fn the_drawer_is_remembered_except_where_it_would_hide_the_lesson() {
    let page = Page::open("#/quorum");
    panels::open(&page, "state");
    page.click("[data-test=free-play]");
    page.wait_for(".free [data-test=state-panel]");
    page.visit("#/lease");
    page.wait_for("[data-test=state-panel]");

    page.set_viewport(390, 750);
    page.reload();
    page.wait_for("[data-test=stage] .node");
    assert_eq!(page.count(".drawer"), 0, "a phone shows the text");

    page.set_viewport(1440, 790);
    panels::open(&page, "measure");
    page.visit("#/quorum");
    page.wait_for("[data-test=stage] .node");
    assert_eq!(page.count(".enlarged"), 0, "the next lesson shows its scene");
}

#[test]
fn measure_covers_the_scene_until_the_next_part() {
    let page = Page::open("#/quorum");
    panels::open(&page, "measure");
    assert!(is_in_view(&page, ".telling h2"));
    let is_shown = "return ['.stage', '.transport'].map((css) =>
        document.querySelector(css).checkVisibility({ visibilityProperty: true }))";
    assert_eq!(page.exec(is_shown), json!([false, false]));
    page.click("[data-test=beat-next]");
    page.wait_gone(".drawer");
    assert_eq!(page.exec(is_shown), json!([true, true]));

    panels::open(&page, "measure");
    page.exec("document.activeElement.blur()");
    page.press_with(Key::Shift, Key::Right);
    page.wait_gone(".drawer");
}

#[test]
fn the_verdict_and_a_broken_guarantee_show_at_every_width() {
    let page = Page::open("#/");
    for (link, parts) in [
        ("#/quorum?r=1&w=1&seed=2&at=18", &["live-verdict", "broken"][..]),
        ("#/failure-detector", &["live-verdict"]),
        ("#/failure-detector?live=on&at=2s", &["live-verdict"]),
        ("#/lease", &["live-verdict"]),
    ] {
        page.visit(link);
        page.wait_for("[data-test=live-verdict]");
        panels::open(&page, "state");
        for width in [360, 599, 600, 820, 959, 960, 1100, 1279, 1280, 1339, 1340, 1366, 1440] {
            page.set_viewport(width, 790);
            page.wait_count(".side-panel", usize::from(width >= 1340));
            for part in parts {
                let css = format!("[data-test={part}]");
                assert!(is_in_view(&page, &css), "{part} of {link} at {width}");
            }
        }
    }
}

/// The card is removed, and the line about the risk is inserted before it, in one render.
#[test]
fn outside_a_chapter_a_crash_after_a_changed_setting_replaces_the_card() {
    let page = Page::open("#/quorum?skip=all&do=6ms.write.A.latex&at=2");
    panels::unfold(&page, "faults");
    page.click("#param-read_repair");
    page.wait_for("[data-test=change]");
    page.click("[data-test=stage] .node[data-target=n1]");
    page.click("[data-test=selected] .is-fault");
    page.wait_gone("[data-test=change]");
    page.wait_for("[data-test=stage] .node.down[data-target=n1]");
    page.assert_no_console_errors();
}

#[test]
fn a_run_that_the_story_opened_offers_no_undo() {
    let page = Page::open("#/paxos");
    page.click("[data-test=chapter-3]");
    page.wait_for("[data-test=chapter-3][aria-current]");
    // The last part has a run of its own.
    page.click(".chapters [data-test=beat]:last-child");
    page.wait_for(".chapters .now:last-child");
    assert_eq!(page.count("[data-test=undo]"), 0);
}

#[test]
fn the_list_of_exercises_folds_the_instructions_for_teachers() {
    let is_shown = "document.querySelector('[data-test=to-marking]').checkVisibility()";
    let page = Page::open("#/quorum");
    page.click_text("Exercises");
    page.wait_for("[data-test=exercise-link]");
    assert_eq!(page.exec(&format!("return {is_shown}")), false);
    page.click("[data-test=course-links]");
    page.wait_until("the link to grading", is_shown);
}

#[test]
fn undo_appears_once_there_is_something_to_undo() {
    let page = Page::open("#/quorum?skip=all&do=6ms.write.A.latex&at=5");
    panels::unfold(&page, "faults");
    assert_eq!(page.count("[data-test=undo]"), 0);
    panels::add(&page, "crash");
    page.click("[data-test=undo]");
    page.wait_gone("[data-test=undo]");
    page.wait_until("the first run", "!location.hash.includes('crash')");
}

#[test]
fn above_the_diagram_an_action_bar_leaves_the_scene_as_large_as_in_a_story() {
    let page = Page::open_sized("#/quorum?at=20&tab=diagram", 1366, 650);
    page.wait_for(".divided [data-test=stage] .node");
    let in_story = page.rect("[data-test=stage]").3;
    for link in ["quorum?live=on&at=1s", "isolation?live=on&at=1s", "raft?exercise=deposed"] {
        page.visit(&format!("#/{link}&tab=diagram"));
        page.wait_for(".divided .live-action");
        let (_, _, width, height) = page.rect("[data-test=stage]");
        assert!(width > 700.0 && height >= in_story, "{link}: {width}×{height}");
        assert!(is_in_view(&page, ".live-action"), "{link}");
    }
    page.click(".live-action[aria-expanded]");
    page.wait_for("[data-test=picks]");
    assert!(is_in_view(&page, ".pick-submit"));
    assert_eq!(page.axe(), [""; 0]);
}
