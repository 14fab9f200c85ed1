//! Tests how much the page renders per frame and per event. The tests count operations and never
//! measure time.

use e2e::{Key, Page};

use crate::{PLAYING, panels};

const BUSY: &str = "#/quorum?workload=busy&clients=5&note=no-story";

/// Moves the scrubber to an event.
fn jump(page: &Page, event: u32) {
    page.exec(&format!(
        "const scrub = document.querySelector('[data-test=scrub]');
         scrub.value = {event};
         scrub.dispatchEvent(new InputEvent('input', {{ bubbles: true }}));"
    ));
    page.wait_event(event);
    page.wait_for(&format!("[data-test=diagram] .event.now[data-target=e{event}]"));
}

fn play_freely(page: &Page) {
    page.click("[data-test=play]");
    page.wait_until("playback", PLAYING);
}

#[test]
fn pausing_and_resuming_starts_no_further_animation_loops() {
    let page = Page::open_animated(BUSY);
    play_freely(&page);
    let most = page.exec(
        "return (async () => {
           const request = window.requestAnimationFrame.bind(window);
           const callbacks = new Map();
           window.requestAnimationFrame = (callback) => request((now) => {
             callbacks.set(now, (callbacks.get(now) ?? 0) + 1);
             callback(now);
           });
           for (let click = 0; click < 10; click += 1) {
             document.querySelector('[data-test=play]').click();
             await null;
           }
           for (let frame = 0; frame < 30; frame += 1) await new Promise(request);
           return Math.max(0, ...callbacks.values());
         })()",
    );
    assert_eq!(most, 1, "one clock serves the player, the scene and the story");
}

#[test]
fn every_region_follows_while_the_run_plays() {
    for (tab, region) in [("diagram", "[data-test=diagram] .drawing"), ("algorithm", ".listing")] {
        let page = Page::open_animated(BUSY);
        panels::open(&page, tab);
        page.wait_for(region);
        play_freely(&page);
        page.exec(&format!(
            "window.regions = ['{region}', '.stage', '.subtitle'];
             window.first = regions.map((css) => document.querySelector(css).innerHTML);
             window.changed = new Set();",
        ));
        let changed =
            "regions.filter((css, at) => document.querySelector(css).innerHTML != first[at])";
        let all = format!("({changed}.forEach((css) => changed.add(css)), changed.size == 3)");
        page.wait_until("every region to change during playback", &format!("{PLAYING} && {all}"));
    }
}

#[test]
fn an_event_touches_only_its_own_shapes_in_a_large_diagram() {
    let page = Page::open_animated(BUSY);
    // The diagram reveals only the events that the reader has reached.
    panels::open(&page, "diagram");
    page.press(Key::End);
    page.press('0');
    jump(&page, 40);
    let elements = page.count("[data-test=diagram] .drawing *");
    assert!(elements > 500, "{elements} elements");
    page.exec(
        "window.touched = new Set();
         const note = ({ target, addedNodes, removedNodes }) =>
           [target, ...addedNodes, ...removedNodes].forEach((node) => touched.add(node));
         const drawing = document.querySelector('[data-test=diagram] .drawing');
         new MutationObserver((records) => records.forEach(note))
           .observe(drawing, { subtree: true, childList: true, attributes: true });",
    );
    jump(&page, 41);
    let touched = page.exec("return touched.size").as_u64().unwrap_or(0) as usize;
    assert!((1..elements / 10).contains(&touched), "{touched} of {elements} elements");
}

/// Returns the tags, attributes and texts of the element `css` and its descendants.
fn markup(page: &Page, css: &str) -> serde_json::Value {
    page.exec(&format!(
        "const markup = (element) => [
           element.tagName,
           [...element.attributes].map((it) => it.name + '=' + it.value).sort().join(' '),
           element.children.length ? [...element.children].map(markup) : element.textContent,
         ];
         return markup(document.querySelector({css:?}))"
    ))
}

#[test]
fn a_patched_diagram_equals_one_that_is_drawn_afresh() {
    const DRAWING: &str = "[data-test=diagram] .drawing";
    let link = "#/quorum?do=1ms.hold.A-B.1~12ms.crash.C&note=0.Look";
    let page = Page::open_animated(&format!("{link}&at=9"));
    panels::open(&page, "diagram");
    page.wait_for("[data-test=diagram] .event.now[data-target=e9]");
    page.press('0');
    page.wait_still(DRAWING);
    let fresh = markup(&page, DRAWING);
    for event in [20, 3, 14, 0, 12] {
        jump(&page, event);
        page.press('+');
    }
    jump(&page, 9);
    page.press('0');
    page.wait_still(DRAWING);
    assert_eq!(markup(&page, DRAWING), fresh);
}

#[test]
fn a_patched_scene_equals_one_that_is_drawn_afresh() {
    const ITEMS: &str = "svg.scene > g";
    let page = Page::open("#/quorum?do=1ms.hold.A-B.1~12ms.crash.C&at=9");
    panels::open(&page, "diagram");
    page.wait_for("svg.scene [data-target=n0] > .halo");
    page.wait_still(ITEMS);
    let fresh = markup(&page, ITEMS);
    for event in [20, 3, 14, 0, 12] {
        jump(&page, event);
        assert_ne!(markup(&page, ITEMS), fresh, "at {event}");
    }
    jump(&page, 9);
    assert_eq!(markup(&page, ITEMS), fresh);
}

/// See the comment at the top of static/scene.css.
#[test]
fn no_style_rule_restyles_the_page_whenever_an_element_is_added() {
    let page = Page::open("#/quorum");
    let selectors = page.exec(
        "const of = (parent) => [...(parent.cssRules ?? [])]
           .flatMap((rule) => [rule.selectorText ?? '', ...of(rule)]);
         return [...document.styleSheets].flatMap(of).filter((it) => it.includes(':has('));",
    );
    let selectors = selectors.as_array().expect("a list");
    assert!(!selectors.is_empty());
    let lists = selectors.iter().filter_map(|list| list.as_str());
    // This also splits the arguments of `:has()`, so look for its closing parenthesis.
    for selector in lists.flat_map(|list| list.split(',')) {
        let last = selector.rsplit(' ').next().unwrap_or_default();
        let is_common = ["*", "span", "button", "div", "p", "li", "g", "path"].contains(&last);
        assert!(!(is_common && selector.contains(')')), "{selector}");
    }
}

#[test]
fn the_card_and_the_address_follow_the_frame_of_the_scene() {
    let page = Page::open("#/quorum?at=20");
    page.wait_until("the card's code", "patternscope.has('trade-offs')");
    page.wait_still("[data-test=stage] .scene");
    let without_a_frame = page.exec(
        "return (async () => {
           const find = (css) => document.querySelector(css);
           const request = window.requestAnimationFrame;
           const held = [];
           window.requestAnimationFrame = (callback) => held.push(callback);
           find('[data-test=\"key-r+1\"]').click();
           while (!/4\\s\\+\\s3/.test(find('.stage .scene').textContent)) {
             await new Promise((done) => setTimeout(done, 5));
           }
           const seen = [find('#key-r').textContent, !!find('[data-test=change]'), location.hash];
           window.requestAnimationFrame = request;
           held.forEach((callback) => requestAnimationFrame(callback));
           return seen;
         })()",
    );
    assert_eq!(without_a_frame, serde_json::json!(["4", false, "#/quorum?at=20"]));
    page.wait_for("[data-test=change]");
    assert!(page.link().contains("r=4"));
}
