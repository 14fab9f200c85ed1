//! Tests what only a browser shows of a changed chapter: dragging the φ lines, the sliders' scale,
//! **Back**, and a change while a part plays.

use e2e::Page;

/// The part of chapter 2 whose bell curve has the lines of both thresholds.
const BELL: &str = "#/failure-detector?at=41";
const PHI_KNOB: &str = "[data-setting-line=phi] > i";

fn number(page: &Page, css: &str) -> f64 {
    page.text(css).parse().expect("a number")
}

fn wait_below(page: &Page, id: &str, limit: f64) {
    page.wait_until(id, &format!("Number(document.getElementById('{id}').textContent) < {limit}"));
}

#[test]
fn the_lines_on_the_bell_curve_are_dragged_with_the_mouse() {
    let page = Page::open(BELL);
    let (x, y) = page.center(PHI_KNOB);
    page.drag_from_to((x, y), (x + 25.0, y));
    page.wait_until("a higher φ", "Number(document.getElementById('key-phi').textContent) > 8");
    page.wait_loaded();
    let (x, y) = page.center("[data-setting-line=alert] > i");
    page.drag_from_to((x, y), (x - 20.0, y));
    wait_below(&page, "key-alert", 3.0);
    assert!(number(&page, "#key-phi") > 8.0);
    let (x, y) = page.center(PHI_KNOB);
    page.drag_from_to((x, y), (x - 300.0, y));
    page.wait_text("#key-phi", "0.5");
    assert_eq!(page.count("[data-test=knife]"), 0);
    page.assert_no_console_errors();
}

#[test]
fn both_thresholds_have_one_scale_and_a_close_up_offers_no_split() {
    let page = Page::open("#/failure-detector?phi=1.4&note=chapter.2&at=39");
    let slider = |name: &str, key: &str| page.prop(&format!("[data-setting={name}] .slider"), key);
    for key in ["min", "max", "value"] {
        assert_eq!(slider("alert", key), slider("phi", key), "{key}");
    }
    page.type_keys("[data-setting=alert] .slider", "\u{e010}");
    assert_eq!(slider("alert", "value").as_deref(), Some("14"), "End stops at the other threshold");
    let (x, y, width, height) = page.rect("[data-test=stage]");
    page.drag_from_to((x + width * 0.3, y + 8.0), (x + width * 0.3, y + height - 8.0));
    page.wait_loaded();
    assert_eq!(page.count(".knife, [data-test=knife]"), 0);
}

#[test]
fn back_works_on_a_later_part_at_the_first_event_and_from_the_next_chapter() {
    let page = Page::open("#/two-phase-commit?do=0.crash.N2&note=chapter.2&at=0.1");
    page.click("[data-test=beat-next]");
    page.wait_text("[data-test=beat-count]", "Part 2 of");
    page.click("[data-test=beat-back]:not([aria-disabled])");
    page.wait_text("[data-test=beat-count]", "Part 1 of");

    page.visit("#/quorum?w=5&note=chapter.2");
    page.wait_text("#key-w", "5");
    page.click(".bar[data-test=beat]:last-child");
    page.wait_text("[data-test=beat-next]", "Next chapter");
    let title = page.text(".telling h2");
    page.click("[data-test=beat-next]");
    page.wait_text("#key-w", "3");
    page.click("[data-test=beat-back]:not([aria-disabled])");
    page.wait_text(".telling h2", &title);
    page.wait_text("#key-w", "5");
}

#[test]
fn moving_phi_while_a_part_plays_keeps_that_part() {
    let page = Page::open_animated("#/failure-detector");
    // The way must outlast the checks below.
    page.click("[data-test=speed] [value='25']");
    page.click("[data-test=beat-next]");
    page.wait_text("[data-test=beat-count]", "On the way to part 2 of");
    page.type_keys("[data-setting=phi] .slider", "\u{e012}");
    page.wait_text("#key-phi", "7.9");
    page.wait_text("[data-test=beat-count]", "On the way to part 2 of");
    page.wait_text("[data-test=beat-next]", "Skip the wait");
    page.click("[data-test=beat-next]");
    page.wait_text("[data-test=beat-next]", "Next part");
    page.wait_text("[data-test=beat-count]", "Part 2 of");
}
