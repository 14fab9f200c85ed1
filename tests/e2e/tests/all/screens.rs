//! Tests a story, an exercise and free play in windows of every shape, and with the keyboard
//! alone.

use e2e::{Key, Page};
use serde_json::{Value, json};

const WINDOWS: [(u32, u32); 7] =
    [(750, 340), (720, 395), (820, 1100), (1024, 768), (390, 750), (360, 640), (1366, 650)];
const QUESTION: &str = "#/quorum?at=12";
const EXERCISE: &str = "#/quorum?exercise=stale-read";
const FREE_PLAY: &str = "#/raft?workload=idle&live=on&at=1s";
const NEXT: &str = "[data-test=beat-next]";
/// Minimum share of the stage's width or height that a scene fills.
const FILL_MIN: f64 = 0.85;

/// A script that returns the larger of the shares of the stage's width and height that are drawn.
const FILL: &str = "
    const scene = document.querySelector('[data-test=stage] .scene');
    const [drawn, frame] = [scene.getBBox(), scene.viewBox.baseVal];
    return Math.max(drawn.width / frame.width, drawn.height / frame.height)";

/// Returns the selectors that match nothing, or something that is covered or needs scrolling.
pub fn out_of_view(page: &Page, selectors: &[&str]) -> Value {
    page.exec(&format!(
        "const isInView = (one) => {{
             const {{ left, right, top, bottom }} = one.getBoundingClientRect();
             return [top + 3, bottom - 3].every((y) =>
                 one.contains(document.elementFromPoint((left + right) / 2, y)));
         }};
         return {selectors:?}.filter((css) => {{
             // The window's width decides which of its two places shows the time.
             const isUsed = (one) => !one.matches('.time') || one.checkVisibility();
             const all = [...document.querySelectorAll(css)].filter(isUsed);
             return all.length == 0 || !all.every(isInView);
         }})"
    ))
}

/// Returns the problems of the open page in every window.
fn window_problems(page: &Page, selectors: &[&str]) -> Vec<String> {
    page.wait_for(selectors[0]);
    let mut problems = Vec::new();
    for (width, height) in WINDOWS {
        page.set_viewport(width, height);
        page.wait_still("[data-test=stage] .scene");
        let label = format!("{} at {width}×{height}", page.link());
        let (hidden, fill) = (out_of_view(page, selectors), page.exec(FILL));
        if hidden != json!([]) {
            problems.push(format!("{label}: {hidden} out of view"));
        }
        if fill.as_f64().is_none_or(|fill| fill < FILL_MIN) {
            problems.push(format!("{label}: the scene fills {fill}"));
        }
    }
    problems
}

#[test]
fn the_next_thing_to_press_is_in_view_and_the_scene_fills_every_window() {
    let page = Page::open("#/");
    let mut problems = Vec::new();
    for (link, selectors) in [
        (QUESTION, &[".predict h3", ".option", NEXT][..]),
        ("#/raft?at=106", &[".predict h3", ".option", NEXT]),
        (EXERCISE, &["[data-test=task]", "[data-test=play]", ".lab .time", ".scrub input"]),
        (&format!("{EXERCISE}&do=40ms.read.B"), &["[data-test=next-exercise]"]),
        (FREE_PLAY, &[".live-action", "[data-test=play]"]),
    ] {
        page.visit(link);
        problems.extend(window_problems(&page, selectors));
    }
    assert!(problems.is_empty(), "{}", problems.join("\n"));
}

#[test]
fn a_phone_shows_the_links_of_the_home_page_and_a_counter_in_one_line() {
    let page = Page::open_sized("#/", 390, 750);
    page.wait_for(".live .frames");
    assert_eq!(out_of_view(&page, &[".top nav a", ".live summary"]), json!([]));
    page.visit("#/caching?exercise=slow-fill");
    page.wait_for("[data-test=task]");
    assert!(page.rect("[data-test=live-verdict]").3 < 24.0);
}

#[test]
fn a_4_by_3_projector_shows_terms_and_large_questions_and_menus() {
    let page = Page::open_sized("#/raft?at=106", 1024, 768);
    page.click("[data-test=present]");
    page.wait_for("[data-test=lecture] .node [data-key^=term-]");
    assert_eq!(out_of_view(&page, &[".predict h3", ".option"]), json!([]));
    page.click("[data-test=lecture] .node[data-target=n0]");
    page.wait_for("[data-test=selected] .choice");
    let sizes = "return ['.predict h3', '.option', '.picked .choice'].filter((css) =>
        parseFloat(getComputedStyle(document.querySelector(css)).fontSize) < 24)";
    assert_eq!(page.exec(sizes), json!([]));
}

/// Presses Enter, and checks that the focus stays on a control.
#[track_caller]
fn enter(page: &Page) {
    page.press(Key::Enter);
    page.wait_still("body");
    assert_eq!(page.exec("return document.activeElement == document.body"), false);
}

/// Presses Tab, or Shift+Tab, until the first element that matches `css` has the focus.
#[track_caller]
fn tab_to(page: &Page, css: &str) {
    page.wait_for(css);
    let direction = format!(
        "const [from, to] = [document.activeElement, document.querySelector({css:?})];
         if (from == to) return 0;
         return from.compareDocumentPosition(to) & Node.DOCUMENT_POSITION_FOLLOWING ? 1 : -1"
    );
    for _ in 0..80 {
        match page.exec(&direction).as_i64() {
            Some(0) => return,
            Some(1) => page.press(Key::Tab),
            _ => page.press_with(Key::Shift, Key::Tab),
        }
    }
    panic!("Tab does not reach `{css}`");
}

#[test]
fn a_story_is_completed_with_the_keyboard_alone() {
    let page = Page::open("#/two-phase-commit");
    tab_to(&page, "[data-test=chapter-3]");
    enter(&page);
    page.wait_for("[data-test=chapter-3][aria-current]");
    tab_to(&page, NEXT);
    let mut answers = 0;
    for _ in 0..20 {
        if page.count("[data-test=closing]") > 0 {
            break;
        }
        if page.count(".option") > 0 {
            tab_to(&page, ".option");
            enter(&page);
            page.wait_for("button.next:focus");
            answers += 1;
        } else {
            enter(&page);
        }
        page.wait_until(
            "a stop",
            &format!("!document.querySelector('.transport') || !({})", crate::PLAYING),
        );
    }
    page.wait_for("[data-test=closing] :focus");
    assert!(answers > 0, "the chapter asks no question");
}

#[test]
fn an_exercise_and_free_play_are_completed_with_the_keyboard_alone() {
    let page = Page::open(EXERCISE);
    page.wait_for("h2[aria-describedby=exercise-task]:focus ~ #exercise-task");
    page.press('n');
    page.wait_for("[data-test=selected][aria-label^='Clinic A: ']:focus");
    page.press(Key::Escape);
    tab_to(&page, "[data-test=skip]");
    enter(&page);
    tab_to(&page, "[data-test=stage] .node[data-target=n1]");
    enter(&page);
    tab_to(&page, "[data-test=selected] [data-test=do-read]");
    enter(&page);
    page.wait_for("[data-test=next-exercise]:focus");
    enter(&page);
    page.wait_for(".exercise > h2:focus");

    page.visit(FREE_PLAY);
    tab_to(&page, "[data-test=skip]");
    enter(&page);
    tab_to(&page, "[data-test=stage] .node[data-target=n0]");
    enter(&page);
    tab_to(&page, "[data-test=selected] [aria-label='Crash Node A']");
    enter(&page);
    page.wait_text("[data-test=feed]", "You crashed Node A");
    page.wait_text("[data-test=live-news]", "You crashed Node A. ");
    page.wait_for(".scene[aria-label^='Crashed: Node A.']");
    assert_eq!(page.count(".scene text:not([aria-hidden])"), 0);
    tab_to(&page, "[data-test=press-repair]");
    enter(&page);
    page.wait_text("[data-test=feed]", "You repaired everything");
}

#[test]
fn tab_reaches_a_message_in_a_scene_and_on_the_ring_of_cards() {
    for (link, drawing) in
        [("#/quorum?at=2", ".scene"), ("#/version-vector?warehouses=7&at=4", ".drawing")]
    {
        let page = Page::open_sized(link, 470, 900);
        tab_to(&page, "[data-test=skip]");
        enter(&page);
        tab_to(&page, &format!("[data-test=stage] {drawing} .letter"));
        enter(&page);
        page.wait_for(
            "[data-test=selected][aria-label*=', sent '] [aria-label^='Drop '][aria-label*=' to ']",
        );
    }
}
