//! Tests the layout at every screen size, when zoomed, in print and with reduced motion. The tests
//! compare bounding boxes, not pixels.

use e2e::{Key, Page};

use crate::panels;
use serde_json::{Value, json};

/// A script that returns one line per misplaced element.
const FIND_PROBLEMS: &str = include_str!("layout.js");
const SIZES: [(u32, u32); 5] = [(1440, 900), (1024, 768), (768, 1024), (390, 844), (360, 640)];
const LINKS: [&str; 6] = [
    "#/quorum",
    "#/quorum?at=12",
    "#/quorum?seed=1&at=4",
    "#/quorum?at=14&select=B",
    "#/quorum?at=14&select=A-B.1",
    "#/quorum?n=77&flavour=mint&do=12ms.crash.Z&at=9",
];
/// The height that a page may take up.
#[derive(Copy, Clone, PartialEq)]
enum Height {
    Window,
    /// For a page that scrolls or is printed.
    Unlimited,
}

/// Returns the current layout problems, each prefixed with `label`.
fn layout_problems(page: &Page, height: Height, label: &str) -> Vec<String> {
    let is_unlimited = height == Height::Unlimited;
    let found = page.exec(&format!("return (function () {{ {FIND_PROBLEMS} }})({is_unlimited})"));
    let lines = found.as_array().expect("layout.js returns a list");
    lines.iter().map(|line| format!("{label}: {}", line.as_str().unwrap_or_default())).collect()
}

#[track_caller]
fn assert_no_problems(problems: &[String]) {
    assert!(problems.is_empty(), "{} things are wrong:\n{}", problems.len(), problems.join("\n"));
}

/// Checks the layout of a pattern's page, with the drawer closed and at each of its tabs.
fn check_tabs(page: &Page, label: &str) -> Vec<String> {
    page.wait_for("[data-test=stage] .node");
    if page.count(".drawer") > 0 {
        panels::close(page);
    }
    for part in ["beat-next", "play", "drawer", "stage", "story"] {
        let inside = "top >= 0 && bottom <= innerHeight && bottom - top > 10";
        page.wait_until(
            &format!("`{part}` on the screen at {label}"),
            &format!(
                "(({{ top, bottom }}) => {inside})\
                 (document.querySelector('[data-test={part}]').getBoundingClientRect())"
            ),
        );
    }
    let mut found = layout_problems(page, Height::Window, label);
    // On a phone, the menu of a selection lies over the drawer's tabs.
    page.press(Key::Escape);
    for tab in panels::TABS {
        panels::open(page, tab);
        let shown = "document.querySelector('.drawer-body').offsetHeight > 60";
        page.wait_until(&format!("room for {tab} at {label}"), shown);
        found.extend(layout_problems(page, Height::Window, &format!("{label}, {tab}")));
    }
    found
}

#[test]
fn nothing_overlaps_is_cut_or_scrolls_sideways_on_any_screen() {
    let page = Page::open("#/");
    let mut found = Vec::new();
    for (width, height) in SIZES {
        page.set_viewport(width, height);
        page.visit("#/");
        page.wait_for("[data-test=scenario-vector-clock]");
        found.extend(layout_problems(
            &page,
            Height::Unlimited,
            &format!("home at {width}×{height}"),
        ));
        for link in LINKS {
            page.visit(link);
            found.extend(check_tabs(&page, &format!("{link} at {width}×{height}")));
        }
    }
    assert_no_problems(&found);
}

/// WCAG 1.4.4: a 1440 by 900 window at 200% zoom has half as many CSS pixels in each dimension.
#[test]
fn the_layout_holds_at_200_percent_zoom() {
    let page = Page::open("#/quorum?at=14");
    page.set_zoomed_viewport(720, 450, 2.0);
    let mut found = check_tabs(&page, "200 %");
    page.click("[data-test=forward]");
    page.wait_event(15);
    page.visit("#/");
    page.wait_for("[data-test=scenario-vector-clock]");
    found.extend(layout_problems(&page, Height::Unlimited, "home at 200 %"));
    assert_no_problems(&found);
}

#[test]
fn the_print_layout_has_no_controls_and_clips_nothing() {
    let page = Page::open("#/quorum?at=12");
    panels::unfold(&page, "display");
    page.click("[data-test=theme]");
    page.click("[data-test=theme]");
    page.wait_for("[data-test=stage] .node");
    page.emulate_print();
    // The width of a desktop, and of an A4 sheet with margins.
    for width in [1440, 718] {
        page.set_viewport(width, 1000);
        let (_, top, _, height) = page.rect("[data-test=stage]");
        assert!(height > 200.0 && top + height <= page.rect("[data-test=beat-text]").1);
        let hidden = "[...document.querySelectorAll('.lab :is(.buttons, .scrub, .drawer, .share)')]
            .every((one) => !one.checkVisibility())";
        page.wait_until("no controls on paper", hidden);
        let clipped = "return [...document.querySelectorAll('.lab, .lab *:not(svg *, .hidden)')]
            .filter((one) => getComputedStyle(one).overflowY !== 'visible'
                && one.checkVisibility() && one.scrollHeight > one.clientHeight + 1)
            .map((one) => one.getAttribute('class'))";
        assert_eq!(page.exec(clipped), json!([]), "what scrolls on the screen is whole on paper");
        assert_no_problems(&layout_problems(
            &page,
            Height::Unlimited,
            &format!("paper {width} wide"),
        ));
        let color_scheme = "return getComputedStyle(document.body).colorScheme";
        assert_ne!(page.exec(color_scheme), "dark", "paper is white");
    }
}

/// Steps forward with the animation clock frozen, then advances the clock almost to the step's end.
/// Returns the positions of all animated elements before and after advancing it.
fn step(page: &Page) -> [Value; 2] {
    let positions = "const frame = () => new Promise(requestAnimationFrame);
        return frame().then(frame).then(() =>
            [...document.querySelectorAll('[data-motion], .scene .letter > .halo')]
                .map((one) => ['transform', 'x', 'y'].map((name) => one.getAttribute(name))))";
    page.wait_for("[data-test=stage] .letter");
    let before = page.prop("[data-test=scrub]", "value");
    page.exec(
        "const request = requestAnimationFrame.bind(window);
         window.frameTime = 0;
         window.requestAnimationFrame = (draw) => request(() => draw(frameTime))",
    );
    page.click("[data-test=forward]");
    assert_ne!(page.prop("[data-test=scrub]", "value"), before);
    [page.exec(positions), page.exec(&format!("window.frameTime = 600; {positions}"))]
}

#[test]
fn with_reduced_motion_a_step_is_not_animated() {
    for link in ["#/quorum?at=14", "#/state-machine-replication?at=20"] {
        let page = Page::open_animated(link);
        let [first, last] = step(&page);
        assert_ne!(first, last, "as a rule a step is seen: {link}");
        page.emulate_media(&[("prefers-reduced-motion", "reduce")]);
        page.visit(link);
        let [first, last] = step(&page);
        assert_eq!(first, last, "{link}");
        assert_ne!(last, json!([]), "{link}");
        let others = page.exec("return document.getAnimations().length");
        assert_eq!(others, 0, "nothing else is animated: {link}");
    }
}

/// In a frame of a common size, the stage shows cards, the diagram shows every lane, and nothing is
/// clipped.
#[test]
fn frames_of_usual_sizes_show_cards_and_every_lane() {
    let page = Page::open("#/");
    for (width, height) in [(800, 600), (640, 480), (720, 500), (1000, 700)] {
        page.set_viewport(width, height);
        page.visit("#/quorum?at=14&embed=1");
        let label = format!("{width}×{height}");
        let cards =
            "document.querySelectorAll('[data-test=stage] .node [data-key=chart]').length == 5";
        page.wait_until(&format!("cards at {label}"), cards);
        let room = "return (({ scrollHeight, clientHeight }) => [scrollHeight, clientHeight])
            (document.querySelector('[data-test=diagram] .room'))";
        let room = page.exec(room);
        assert_eq!(room[0], room[1], "the diagram is whole at {label}");
        let (_, top, _, pane_height) = page.rect("[data-test=diagram] .room");
        let (_, drawn_top, _, drawn_height) = page.rect("[data-test=diagram] .drawing");
        let free = top + pane_height - drawn_top - drawn_height;
        assert!(free < 40.0 || width == 1000, "{free} px are unused at {label}");
        assert_no_problems(&layout_problems(&page, Height::Window, &label));
    }
}

#[test]
fn modes_and_help_are_reached_on_the_smallest_screen() {
    const MENU: &str = "[data-test=mode-menu]";
    let page = Page::open_sized("#/quorum", 360, 640);
    panels::open(&page, "settings");
    for (mode, name) in
        [("free-play", "Free play"), ("mode-exercises", "Exercises"), ("mode-story", "Story")]
    {
        page.click(MENU);
        page.click(&format!("[data-test={mode}]"));
        page.wait_text(&format!("{MENU}[aria-expanded=false]"), name);
        page.wait_gone(".drawer");
    }
    page.press('?');
    page.wait_for("[data-test=keys][open]");
    let (x, _, width, _) = page.rect("[data-test=keys]");
    assert!(x >= 0.0 && x + width <= 360.0);
}

#[test]
fn a_stepper_holds_its_buttons_on_a_small_phone_held_sideways() {
    let overhang =
        "return Math.max(...[...document.querySelectorAll('.key-settings .stepper')].map(it =>
        it.lastElementChild.getBoundingClientRect().right - it.getBoundingClientRect().right))";
    for (link, width) in [("#/quorum", 600), ("#/quorum", 667), ("#/quorum", 740), ("#/raft", 600)]
    {
        let page = Page::open_sized(link, width, 375);
        page.wait_for(".key-settings .stepper");
        assert!(page.exec(overhang).as_f64().is_some_and(|it| it <= 0.0), "{link} at {width}");
    }
}
