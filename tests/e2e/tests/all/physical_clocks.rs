//! Tests the nodes' physical clocks in the page. The tests set a clock's dial by pointer and
//! keyboard, and check the diagram's skewed ticks and the intervals that each node measures.

use e2e::{Key, Page};

use crate::panels;

/// Opens the page at desktop size, with the selected node's clock visible.
fn open(link: &str) -> Page {
    let page = Page::open(link);
    panels::open(&page, "diagram");
    page.click("[data-test=selected] [data-test=open-clock]");
    page.wait_for("[data-test=dial]");
    page
}

fn focus(page: &Page, css: &str) {
    page.wait_for(css);
    page.exec(&format!("document.querySelector({css:?}).focus()"));
}

const HAND: &str = "[data-test=dial-hand]";
const RING: &str = "[data-test=dial-ring]";

#[test]
fn a_dial_is_turned_by_the_keyboard_and_is_one_intervention() {
    // Start at 2.5 s, where there is room for a label beside the lane.
    let page = open("#/lease?latency=constant&at=23&select=A");
    assert_eq!(page.attr(HAND, "aria-valuetext").as_deref(), Some("0"));
    focus(&page, HAND);
    for _ in 0..5 {
        page.press(Key::Up);
    }
    page.wait_until("the offset", "location.hash.includes('clock.A.1s,100%')");
    focus(&page, RING);
    page.press(Key::PageUp);
    page.press(Key::PageUp);
    page.press(Key::Left);
    page.wait_until("the rate", "location.hash.includes('clock.A.1s,119%')");
    let interventions = page.link().matches("clock.A").count();
    assert_eq!(interventions, 1, "set again at the same moment it is changed: {}", page.link());
    panels::unfold(&page, "faults");
    page.wait_text("[data-test=acts]", "Node A's clock is set to +1 s and 119% speed");
    panels::enlarge_diagram(&page);
    page.wait_for("[data-test=diagram] .local-time.jump");
    page.click("[data-test=drawer-size]");
    // While the dial has the focus, keys affect only the dial.
    focus(&page, RING);
    let position = page.prop("[data-test=scrub]", "value");
    page.press(Key::Home);
    page.wait_until("the true rate", "location.hash.includes('clock.A.1s,100%')");
    assert_eq!(page.prop("[data-test=scrub]", "value"), position);
    page.click("[data-test=clock-true]");
    page.wait_until("a true clock", "location.hash.includes('clock.A.0,100%')");
    page.assert_no_console_errors();
}

#[test]
fn a_dial_is_turned_by_the_pointer() {
    let page = open("#/lease?latency=constant&at=6&select=A");
    let (left, top, width, height) = page.rect("[data-test=dial]");
    let point = |x: f64, y: f64| (left + width * (0.5 + x), top + height * (0.5 + y));
    // A quarter turn. A full turn is 20 s.
    page.drag_from_to(point(0.0, -0.2), point(0.2, 0.0));
    page.wait_until(
        "an offset of about 5 s",
        "/clock\\.A\\.(4\\.[6-9]|5(\\.[0-4])?)s,100%/.test(location.hash)",
    );
    let (left, top, width, height) = page.rect("[data-test=dial]");
    let point = |x: f64, y: f64| (left + width * (0.5 + x), top + height * (0.5 + y));
    page.drag_from_to(point(0.0, -0.43), point(0.35, -0.25));
    page.wait_until("a faster clock", "/clock\\.A\\.[45].*,1[4-9]\\d%/.test(location.hash)");
    assert_eq!(page.link().matches("clock.A").count(), 1, "{}", page.link());
    crate::undo(&page);
    page.wait_until("the rate undone", "/clock\\.A\\.[45][^,]*,100%/.test(location.hash)");
    page.assert_no_console_errors();
}

#[test]
fn every_pattern_has_clocks_and_a_set_clock_has_ticks() {
    for (pattern, node) in [("quorum", "B"), ("vector-clock", "S1"), ("two-phase-commit", "N1")] {
        let page = open(&format!("#/{pattern}?at=3&select={node}"));
        assert_eq!(page.count("[data-test=diagram] .local-ticks"), 0, "{pattern}");
        focus(&page, RING);
        page.press(Key::PageUp);
        page.wait_until("the rate", &format!("location.hash.includes('clock.{node}.0,110%')"));
        page.wait_for("[data-test=diagram] .local-ticks");
        page.assert_no_console_errors();
    }
}

#[test]
fn ticks_and_windows_are_drawn_where_time_matters() {
    let slow = "#/lease?skew=-40%25&latency=constant&skip=all&do=1s.cut.A-L";
    let page = Page::open(&format!("{slow}&at=4"));
    panels::enlarge_diagram(&page);
    page.wait_for("[data-test=diagram] .local-ticks");
    page.wait_for("[data-test=diagram] .bar-until");
    // The future is hidden while a question is open.
    page.exec("location.hash = location.hash.replace('at=4', 'at=999')");
    let label = "[...document.querySelectorAll('[data-test=diagram] .overlap title')]
        .some((it) => it.textContent.includes('Node A and Node B both have the lease'))";
    page.wait_until("the overlap", label);
    page.wait_for("[data-test=diagram] .local-time");
    // The ticks are also drawn on a phone.
    page.set_viewport(390, 844);
    page.wait_for("[data-test=diagram] .local-ticks");
    page.assert_no_console_errors();
}

#[test]
fn the_lease_scene_shows_the_loss_from_a_stale_price() {
    let page = Page::open(
        "#/lease?skew=-40%25&latency=constant&skip=all&\
         do=1s.cut.A-L~5.15s.update.B.97~5.35s.read.T1.A&at=999",
    );
    page.wait_text(".scene [data-key=harm-1]", "$300");
    page.wait_text(".scene .node[data-target=n1]", "$97");
}
