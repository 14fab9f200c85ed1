//! Tests the pages at 200% and 400% zoom (WCAG 1.4.10), and controls under forced colors.

use e2e::{Browser, Key, Page};
use serde_json::json;

/// A script that lists what keeps a page from being one column with a readable scene.
const PROBLEMS: &str = "
    const shown = (css) => [...document.querySelectorAll(css)].filter((it) => it.checkVisibility());
    const root = document.documentElement;
    const isSmall = (it) => it.clientWidth < 290 || it.clientHeight < 230;
    const isCut = (it) =>
        it.scrollHeight > it.clientHeight + 1 && getComputedStyle(it).overflow != 'visible';
    return [
        ...(root.scrollWidth > root.clientWidth ? ['it scrolls sideways'] : []),
        ...shown('.stage, .show-scene').filter(isSmall).map((it) => `${it.className} is small`),
        ...shown('.lab, .column, .drawer-body, .write-body').filter(isCut)
            .map((it) => `${it.className} is cut`),
    ]";

#[test]
fn pages_are_one_column_with_a_readable_scene_at_400_percent() {
    let page = Page::open("#/");
    page.set_zoomed_viewport(320, 256, 4.0);
    for (link, ready) in [
        ("#/quorum?at=12", ".predict"),
        ("#/quorum?workload=empty&live=on", ".live-action"),
        ("#/quorum?exercise=stale-read", ".budget"),
        ("#/quorum?w=5&at=13&with=price~w:3", ".chosen .scene"),
        ("#/consistency?part=2", ".chosen .scene"),
        ("#/write?challenge=register", ".write-task"),
        ("#/quorum?tab=settings", ".settings"),
    ] {
        page.visit(link);
        page.wait_for(ready);
        assert_eq!(page.exec(PROBLEMS), json!([]), "{link}");
    }
}

#[test]
fn a_story_opens_at_its_top_after_a_scrolled_page() {
    let page = Page::open("#/glossary");
    page.set_zoomed_viewport(320, 256, 4.0);
    page.wait_for(".terms");
    page.exec("scrollTo(0, 2000); location.hash = '#/quorum?at=12'");
    page.wait_for(".predict");
    page.wait_still(".stage");
    assert_eq!(page.exec("return scrollY"), 0);
}

#[test]
fn at_200_percent_the_skip_button_leads_to_the_grid() {
    let page = Page::open("#/");
    page.set_zoomed_viewport(720, 450, 2.0);
    page.visit("#/quorum?n=3&tab=measure.values-r");
    page.wait_for("[data-test=all-values] .squares");
    page.press(Key::Tab);
    page.wait_text("[data-test=skip]:focus", "Skip to Measure");
    page.press(Key::Enter);
    page.wait_for("[data-test=value][aria-checked=true]:focus");
}

#[test]
fn at_200_percent_the_headings_of_what_if_stay_above_its_rows() {
    let page = Page::open("#/two-phase-commit?do=29.544ms.pause.C&note=chapter.2");
    page.set_zoomed_viewport(720, 330, 2.0);
    page.click(".bar[data-test=beat]:last-child");
    page.wait_for("[data-test=now]");
    page.wait_still(".fault-card");
    page.exec(
        "const column = document.querySelector('.column');
         const row = column.querySelector('.fault-card tbody');
         column.scrollTop += row.getBoundingClientRect().top - column.getBoundingClientRect().top",
    );
    let edge = page.rect(".column").1;
    assert!(page.rect(".fault-card table").1 < edge - 2.0, "the table has scrolled");
    assert!(page.rect(".fault-card thead").1 >= edge - 1.0);
}

#[test]
fn forced_colors_tell_the_states_of_controls_apart() {
    let page = Page::open("#/quorum?at=12&tab=settings");
    // The harness can force colors only in Chromium.
    if page.browser() != Browser::Chromium {
        return;
    }
    page.wait_for(".settings .switch");
    page.emulate_media(&[("forced-colors", "active")]);
    let alike = page.exec(
        "const fill = (css, part) =>
             getComputedStyle(document.querySelector(css), part).backgroundColor;
         return [
             ['.switch:checked', '.switch:not(:checked)'],
             ['[role=tab][aria-selected=true]', '[role=tab][aria-selected=false]'],
             ['.bars .now', '.bars .done', '::before'],
             ['.bars .done', '.bars i:not(.done, .now)', '::before'],
         ].filter(([one, other, part]) => fill(one, part) == fill(other, part))",
    );
    assert_eq!(alike, json!([]));
}
