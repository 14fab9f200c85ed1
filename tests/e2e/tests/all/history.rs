//! Tests the address, Back, Undo and saved tasks in free play, and a random walk over its controls.

use e2e::Page;

use crate::{PLAYING, patterns, redo, undo};

const FREE: &str = "[data-test=free] .scene [data-key]";
const FEED: &str = "[data-test=feed]";
const TASKS: &str = "[data-test=tasks]";
const TIME: &str = "[data-test=time]";
/// JavaScript for the time on the screen, in µs.
const NOW: &str = "Number(document.querySelector('[data-test=time]')?.dataset.us)";
/// A run in which the leader has crashed and another node leads.
const ELECTED: &str = "#/raft?workload=idle&live=on&do=980ms.crash.@leader&at=3s";

fn enter(page: &Page) {
    page.click("[data-test=free-play]");
    page.wait_for(FREE);
}

/// Waits until the clock has moved on several times, and returns the time then.
fn let_time_pass(page: &Page) -> u64 {
    let now = || page.exec(&format!("return {NOW}")).as_u64().expect("a time");
    for _ in 0..5 {
        page.wait_until("a later time", &format!("{NOW} > {}", now()));
    }
    now()
}

#[test]
fn the_address_ignores_the_clock_but_a_reload_and_forward_return_to_the_present() {
    let page = Page::open_animated("#/quorum");
    enter(&page);
    let address = page.link();
    let time = let_time_pass(&page);
    assert_eq!(page.link(), address);
    page.back();
    page.wait_for("[data-test=beat-text]");
    page.forward();
    page.wait_for(FREE);
    assert_eq!(page.exec(&format!("return {NOW} >= {time} && {PLAYING}")), true, "Forward");
    let time = let_time_pass(&page);
    page.reload();
    page.wait_for(FREE);
    assert_eq!(page.exec(&format!("return {NOW} >= {time} && {PLAYING}")), true, "a reload");
    for event in ["dispatchEvent(new Event('blur'))", "play.click()"] {
        let address = page.link();
        let_time_pass(&page);
        page.exec(&format!("const play = document.querySelector('[data-test=play]'); {event}"));
        page.wait_until(event, &format!("location.hash != {address:?}"));
    }
    let time = page.text(TIME);
    page.reload();
    page.wait_text("[data-test=state]", "Paused");
    assert_eq!(page.text(TIME), time);
    page.assert_no_console_errors();
}

#[test]
fn back_leaves_free_play_in_one_press_and_undo_keeps_its_steps() {
    let page = Page::open("#/quorum?at=12");
    enter(&page);
    for control in ["press-write", "key-w-1", "press-crash", "start-over"] {
        page.click(&format!("[data-test={control}]"));
    }
    page.wait_count("[data-test=feed] li", 1);
    page.back();
    page.wait_for("[data-test=beat-text]");
    page.forward();
    page.wait_for(FREE);
    undo(&page);
    page.wait_text(FEED, "You crashed");
    page.reload();
    page.click("[data-test=undo]");
    page.wait_until("no crash", "!/crash/.test(location.hash) && /do=/.test(location.hash)");
    redo(&page);
    page.wait_text(FEED, "You crashed");
    page.assert_no_console_errors();
}

#[test]
fn a_link_to_a_moment_opens_paused_and_its_ticks_are_not_saved() {
    let page = Page::open_animated(ELECTED);
    page.wait_text("[data-test=state]", "Paused");
    page.wait_text(TASKS, "1/");
    page.click("[data-test=play]");
    page.wait_until("the clock running", PLAYING);
    page.click("[data-test=start-over]");
    page.wait_text(TASKS, "0/");
}

#[test]
fn a_task_has_a_hint_and_stays_completed() {
    let page = Page::open("#/raft");
    enter(&page);
    page.click("[data-test=next-task]");
    page.click("[data-test=task-title]");
    assert_ne!(page.text("[data-test=task-hint]"), "");
    page.click("[data-test=press-crash]");
    page.wait_until("the address", "location.hash.includes('crash')");
    page.exec("location.hash = location.hash.replace(/&at=[^&]*/, '') + '&at=3s'");
    page.wait_text(TASKS, "1/");
    page.click("[data-test=start-over]");
    page.wait_count("[data-test=feed] li", 1);
    page.wait_text(TASKS, "1/");
    page.visit("#/raft");
    enter(&page);
    page.wait_text(TASKS, "1/");
    page.click("[data-test=chaos]");
    page.wait_text("[data-test=tasks-note]", "Chaos");
}

/// The controls of the walk. Buttons are listed twice, so that they are pressed more often.
const CONTROLS: [&str; 6] = [
    ".live-action[aria-disabled=false]",
    ".live-action[aria-disabled=false], .live-switches input",
    ".key-settings button:not([aria-disabled])",
    "[data-test=mode-story], [data-test=free-play]:not([aria-current])",
    "[data-test=undo]",
    ".key-settings button:not([aria-disabled]), [data-test=start-over]",
];

#[test]
fn random_clicks_give_no_complaint_and_no_error() {
    let page = Page::open("#/");
    let mut seed = 75_u64;
    let mut draw = || {
        seed = seed.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1);
        (seed >> 33) as usize
    };
    for pattern in patterns() {
        page.visit(&format!("#/{pattern}"));
        enter(&page);
        page.click("[data-test=play]");
        for _ in 0..8 {
            let (css, pick) = (CONTROLS[draw() % CONTROLS.len()], draw());
            let is_marked = page.exec(&format!(
                "const shown = [...document.querySelectorAll({css:?})].filter((one) => {{
                   const {{ x, y, width, height }} = one.getBoundingClientRect();
                   return one.contains(document.elementFromPoint(x + width / 2, y + height / 2));
                 }});
                 document.querySelector('[data-walk]')?.removeAttribute('data-walk');
                 return shown[{pick} % shown.length]?.toggleAttribute('data-walk') ?? false"
            ));
            if is_marked == true {
                page.click("[data-walk]");
            }
            let problems = page.count("[data-test=complaints], .breakdown");
            assert_eq!(problems, 0, "after `{css}` in {}", page.link());
        }
        page.assert_no_console_errors();
    }
}
