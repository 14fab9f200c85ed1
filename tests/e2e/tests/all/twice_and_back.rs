//! Does things on the main path twice and back: drags φ down and up again, and finishes a chapter
//! by each control before a reload.

use e2e::{Browser, Page};
use serde_json::json;

const PHI: &str = "[data-setting-line=phi] > i";
const ALERT: &str = "[data-setting-line=alert] > i";
const VERDICT: &str = "[data-test=broken]";
const NEXT: &str = "[data-test=beat-next]";
const OPTION: &str = "[data-test=option]";
const ANSWER: &str = "[data-test=answer]";

/// Drags the middle of a knob sideways by some pixels, and releases it.
type Drag = fn(&Page, &str, f64);

fn by_mouse(page: &Page, knob: &str, by: f64) {
    let (x, y) = page.center(knob);
    page.drag_from_to((x, y), ((x + by).max(1.0), y));
}

fn by_finger(page: &Page, knob: &str, by: f64) {
    let (x, y) = page.center(knob);
    let touch = |kind: &str, points: &[f64]| {
        let points: Vec<_> =
            points.iter().map(|x| json!({ "x": x.clamp(1.0, 389.0), "y": y })).collect();
        page.cdp("Input.dispatchTouchEvent", json!({ "type": kind, "touchPoints": points }));
    };
    touch("touchStart", &[x]);
    // The browser holds back the moves of a finger until it has gone some way.
    touch("touchMove", &[x + by + 20_f64.copysign(by)]);
    touch("touchMove", &[x + by]);
    touch("touchEnd", &[]);
}

/// Waits until the condition on the JavaScript numbers `phi` and `alert` holds.
fn wait_thresholds(page: &Page, condition: &str) {
    let values = "['phi', 'alert'].map((it) => +document.getElementById('key-' + it).textContent)";
    page.wait_until(condition, &format!("(([phi, alert]) => {condition})({values})"));
}

fn drag_down_and_up(page: &Page, drag: Drag) {
    page.wait_loaded();
    for _ in 0..2 {
        drag(page, PHI, -300.0);
        wait_thresholds(page, "phi == 0.5 && alert == 0.5");
        page.wait_text(VERDICT, "suspected a live service");
        drag(page, PHI, 300.0);
        wait_thresholds(page, "phi == 16 && alert == 3");
        page.wait_gone(VERDICT);
    }
    drag(page, ALERT, 300.0);
    wait_thresholds(page, "phi == 16 && alert == 16");
    drag(page, ALERT, -300.0);
    wait_thresholds(page, "phi == 16 && alert == 0.5");
    page.assert_no_console_errors();
}

#[test]
fn phi_is_dragged_to_a_false_alarm_and_back_by_mouse() {
    drag_down_and_up(&Page::open("#/failure-detector?at=41"), by_mouse);
}

#[test]
fn phi_is_dragged_to_a_false_alarm_and_back_by_touch() {
    let page = Page::open_sized("#/failure-detector?at=41", 390, 750);
    if page.browser() == Browser::Chromium {
        drag_down_and_up(&page, by_finger);
    }
}

/// Opens the bank's chapter 2 with its animations, at the highest speed.
fn open_bank() -> Page {
    let page = Page::open_animated("#/2pc?chapter=2");
    page.wait_loaded();
    page.click("[data-test=speed] [value='1600']");
    page
}

/// Waits until nothing plays and **Next** has one of these labels.
fn wait_at_rest(page: &Page, labels: &str) {
    let label = format!("document.querySelector('{NEXT}').textContent");
    page.wait_until(labels, &format!("!({}) && /{labels}/.test({label})", crate::PLAYING));
}

/// Presses `control` until the chapter ends. Each press waits for the picture.
fn finish_by(page: &Page, control: &str) {
    while !page.text(NEXT).contains("Next chapter") {
        page.click(control);
        wait_at_rest(page, "Next|Skip question");
    }
}

/// Checks, after a reload, that the home page continues at the end of the chapter, which is read.
fn assert_chapter_is_read(page: &Page) {
    let count = page.text("[data-test=beat-count]").to_lowercase();
    page.reload();
    page.click("[data-test=brand]");
    let offer = page.text("[data-test=start]").to_lowercase();
    assert!(offer.contains(count.lines().next().unwrap_or("no count")), "{offer}, after {count}");
    let progress = page.exec("return localStorage.getItem('patternscope-progress')");
    assert!(progress.to_string().contains(r#"[\"two-phase-commit\",1]"#), "{progress}");
    page.click("[data-test=start]");
    page.wait_text(NEXT, "Next chapter");
    page.assert_no_console_errors();
}

#[test]
fn a_chapter_is_finished_by_step() {
    let page = open_bank();
    finish_by(&page, "[data-test=forward]");
    assert_chapter_is_read(&page);
}

#[test]
fn a_chapter_is_finished_by_next_part_after_some_steps() {
    let page = open_bank();
    for _ in 0..3 {
        page.click("[data-test=forward]");
        wait_at_rest(&page, "Next|Skip question");
    }
    finish_by(&page, NEXT);
    assert_chapter_is_read(&page);
}

#[test]
fn a_chapter_is_finished_by_one_press_of_play_and_its_answers() {
    let page = open_bank();
    page.click("[data-test=play]");
    wait_at_rest(&page, "Skip question");
    while page.count(OPTION) > 0 {
        page.click(OPTION);
        wait_at_rest(&page, "Next chapter|Skip question");
    }
    assert_chapter_is_read(&page);
}

#[test]
fn a_reload_keeps_the_moment_if_the_address_is_written_while_it_waits_for_the_host() {
    let page = Page::open("#/quorum?chapter=2");
    page.wait_loaded();
    page.exec(
        "const step = document.querySelector('[data-test=forward]');
         addEventListener('beforeunload', () => step.click());
         addEventListener('beforeunload', () => dispatchEvent(new Event('blur')))",
    );
    page.reload();
    assert_eq!(page.link(), "#/quorum?at=1");
}

#[test]
fn an_answer_outlasts_two_reloads_but_not_a_new_start_or_the_tab() {
    const QUESTION: &str = "#/quorum?chapter=1&part=3";
    let page = Page::open(QUESTION);
    page.click(OPTION);
    let answer = page.text(ANSWER);
    for _ in 0..2 {
        page.reload();
        page.wait_text(ANSWER, &answer);
    }
    page.in_new_tab(QUESTION, || page.wait_for(OPTION));
    page.visit("#/quorum?chapter=1");
    for part in ["Part 2 of", "Part 3 of"] {
        page.click(NEXT);
        page.wait_text("[data-test=beat-count]", part);
    }
    page.wait_for(OPTION);
}
