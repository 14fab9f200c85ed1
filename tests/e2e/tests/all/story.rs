//! Tests the story. It shows one part at a time, has one button to continue, and gives a verdict on
//! every answer.
//!
//! Many links here set `seed=1`, so that the default run is narrated like any other run, not as a
//! chapter.

use e2e::{Key, Page};

use crate::panels;
use crate::screens::out_of_view;

/// A script that returns the number of part titles and whether the current part is visible.
const PART_VISIBILITY: &str = "
    const told = [...document.querySelectorAll('.telling h2')];
    const room = document.querySelector('.column').getBoundingClientRect();
    const { top, bottom } = told[0].getBoundingClientRect();
    return [told.length, top >= room.top - 1 && bottom <= room.bottom + 1]";

/// Parses "Part 7 of 23" as (7, 23).
fn part(page: &Page) -> (usize, usize) {
    let text = page.text("[data-test=beat-count]");
    let numbers: Vec<usize> = text.split(' ').filter_map(|word| word.parse().ok()).collect();
    match numbers.as_slice() {
        [now, total] => (*now, *total),
        [total] => (0, *total),
        _ => panic!("no part in “{text}”"),
    }
}

/// Pressing Next until the end shows every part that occurred, exactly once and within view.
#[test]
fn next_skips_no_part_and_shows_each() {
    let page = Page::open("#/state-machine-replication?seed=1&note=0.Look");
    page.wait_for("[data-test=stage] .node");
    let (mut now, total) = part(&page);
    assert!(total > 10, "{total} parts are a long story");
    let is_at_end = "document.querySelector('.forward[aria-disabled]') != null";
    for _ in 0..60 {
        if page.exec(&format!("return {is_at_end}")) == true {
            assert_eq!(now, total, "the story ends before its last part");
            return;
        }
        // The first press plays to the next part, and a second press jumps there.
        page.press_with(Key::Shift, Key::Right);
        let next = "document.querySelector('[data-test=beat-count]').textContent";
        page.wait_until(
            "the next part, or the end",
            &format!("{next} == 'Part {} of {total}' || {is_at_end}", now + 1),
        );
        let visibility = page.exec(PART_VISIBILITY);
        assert_eq!(visibility[1], true, "part {now} of {total} is out of sight");
        now = part(&page).0;
    }
    panic!("the story does not end");
}

/// On a phone the drawer takes the text's place, and Next brings the text back.
#[test]
fn a_phone_returns_from_the_drawer_to_the_current_part() {
    let page = Page::open_sized("#/state-machine-replication?seed=1&note=0.Look&at=250", 390, 844);
    page.click("[data-test=beat-back]");
    page.wait_for("[data-test=beat-text]");
    panels::open(&page, "diagram");
    page.wait_for("[data-test=diagram] .event");
    panels::close(&page);
    page.wait_until("the part that is told", &format!("(() => {{ {PART_VISIBILITY} }})()[1]"));
    panels::open(&page, "diagram");
    page.click("[data-test=beat-next]");
    page.wait_text("[data-test=beat-count]", "Part 18 of");
    page.wait_gone(".drawer");
    page.assert_no_console_errors();
}

#[test]
fn the_menu_of_a_node_opens_its_state() {
    let page = Page::open("#/quorum?at=12");
    page.click("[data-test=stage] .node[data-target=n1]");
    page.click("[data-test=show-state]");
    page.wait_text("#inspector-title", "Clinic B");
    page.press(Key::Escape);
    page.wait_gone("[data-test=selected]");
    panels::close(&page);
    page.assert_no_console_errors();
}

/// The verdict on an answer is shown even if the next question is asked at the same event.
#[test]
fn the_verdict_on_an_answer_outlives_its_question() {
    let page = Page::open("#/vector-clock?seed=1&note=0.Look&at=3");
    let question = page.text(".predict h3");
    page.press('1');
    page.wait_event(4);
    page.wait_for("[data-test=option]");
    page.wait_text("[data-test=answer]", &question);
    page.wait_text("[data-test=answer]", "your answer");
}

#[test]
fn a_phone_shows_the_explanation_and_its_verdict_before_the_next_question() {
    let page = Page::open_sized("#/caching", 390, 750);
    page.click("[data-test=chapter-3]");
    page.wait_for("[data-test=chapter-3][aria-current]");
    page.click("[data-test=beat]:nth-child(3)");
    let question = page.text(".predict h3");
    page.click("[data-test=option]");
    page.wait_text("[data-test=answer]", &question);
    page.wait_text("[data-test=beat-next]", "Show question");
    assert_eq!(out_of_view(&page, &[".telling h2", ".was-right"]), serde_json::json!([]));
    page.click("[data-test=beat-next]");
    page.wait_text("[data-test=beat-next]", "Skip question");
    assert_eq!(out_of_view(&page, &[".predict h3", ".option"]), serde_json::json!([]));
}

/// A wrong answer gets an explanation, and a link to a run in which it is right.
#[test]
fn a_wrong_answer_leads_to_a_run_where_it_is_right() {
    let page = Page::open("#/quorum?seed=1&note=0.Look&at=12");
    page.wait_for("[data-test=option]");
    page.exec(
        "[...document.querySelectorAll('[data-test=option]')]
            .find((option) => option.textContent.includes('Possibly an old version')).click()",
    );
    page.wait_text("[data-test=answer]", "Possibly an old version (your answer)");
    page.wait_text("[data-test=answer]", "make up a read quorum");
    page.click("[data-test=elsewhere]");
    page.wait_until("that run", "location.hash.includes('r=2')");
    page.wait_for("[data-test=stage] .node");
    page.assert_no_console_errors();
}

/// The projector view is large and shows the question. A digit answers it and plays on.
#[test]
fn a_lecture_has_large_text_and_keyboard_control() {
    let page = Page::open("#/quorum?seed=1&note=0.Look&at=12");
    for (width, height) in [(1280, 720), (1920, 1080)] {
        page.set_viewport(width, height);
        page.wait_for("[data-test=stage] .node");
        page.press('f');
        page.wait_for("[data-test=lecture] [data-test=option]");
        page.wait_for("[data-test=lecture] .node text");
        page.press('d');
        page.wait_for("[data-test=lecture] [data-test=diagram] .event");
        let sizes = "return ['.telling h2', '.telling > p', '.option', '.node text']
            .map((css) => document.querySelector(`.lecture ${css}`))
            .map((one) => parseFloat(getComputedStyle(one).fontSize)
                * (one.closest('.run')?.currentCSSZoom ?? 1))";
        let sizes = page.exec(sizes);
        let size = |at: usize| sizes[at].as_f64().expect("a size");
        assert!(size(0) >= 28.0 && size(1) >= 20.0 && size(2) >= 18.0, "{width}: {sizes}");
        let clipped = "return [...document.querySelectorAll('.lecture, .lecture .run, .speech')]
            .filter((one) => one.scrollWidth > one.clientWidth + 1).map((one) => one.className)";
        assert_eq!(page.exec(clipped), serde_json::json!([]), "{width}");
        page.press(Key::Escape);
        page.wait_gone("[data-test=lecture]");
    }
    page.press('f');
    page.press('1');
    page.wait_text("[data-test=lecture] [data-test=answer]", "your answer");
    page.click("[data-test=lecture] [data-test=stage] .node[data-target=n1]");
    page.wait_for("[data-test=lecture] .node.selected[data-target=n1]");
    page.click("[data-test=leave]");
    page.wait_for("[data-test=drawer]");
    page.assert_no_console_errors();
}

/// Two answers, a part and a verdict all fit, along with the Next button.
#[test]
fn long_text_keeps_the_lecture_button_visible() {
    let page = Page::open("#/quorum?seed=1&note=0.Look&at=11");
    page.wait_for("[data-test=stage] .node");
    page.press('f');
    page.click("[data-test=lecture] [data-test=option]:nth-child(2)");
    page.wait_until("the next question", "location.hash.endsWith('at=12')");
    page.click("[data-test=lecture] [data-test=option]:nth-child(2)");
    page.wait_until("its answer", "location.hash.endsWith('at=20')");
    page.wait_text("[data-test=lecture] [data-test=answer]", "your answer");
    for (width, height) in [(1440, 900), (1280, 720), (1920, 1080)] {
        page.set_viewport(width, height);
        page.wait_until(
            &format!("all words and the button at {width}×{height}"),
            "(() => { const told = document.querySelector('.speech .telling');
                 const foot = document.querySelector('.speech .foot').getBoundingClientRect();
                 const words = told.getBoundingClientRect();
                 const { top, bottom } = document.querySelector('[data-test=next-stop]')
                     .getBoundingClientRect();
                 return told.scrollHeight <= told.clientHeight + 1 && foot.bottom <= innerHeight
                     && top >= 0 && bottom <= words.top + 1 && words.bottom <= innerHeight + 1
             })()",
        );
    }
    page.assert_no_console_errors();
}

/// The space bar does the same as the button, including at the end.
#[test]
fn a_lecture_ends_with_the_summary() {
    let page = Page::open("#/quorum?seed=1&note=0.Look&at=26");
    page.wait_for("[data-test=stage] .node");
    page.press('f');
    page.wait_text("[data-test=next-stop]", "Summary");
    page.press(' ');
    page.wait_for("[data-test=lecture] [data-test=closing]");
    page.press(' ');
    page.wait_until("the same end", "location.hash.includes('at=end')");
    page.click("[data-test=lecture] [data-test=again]");
    page.wait_for("[data-test=lecture] [data-test=next-stop]");
    page.press(Key::Escape);
    page.wait_event(0);
    page.assert_no_console_errors();
}

#[test]
fn the_closing_slide_starts_the_story_over_at_its_first_chapter() {
    let page = Page::open("#/quorum?at=end");
    page.wait_for("[data-test=closing]");
    page.press('f');
    page.click("[data-test=lecture] [data-test=again]");
    page.wait_gone("[data-test=closing]");
    page.press(Key::Escape);
    page.wait_for("[data-test=chapter-1][aria-current]");
}

#[test]
fn the_bars_and_back_return_to_a_part_with_its_answer() {
    let page = Page::open("#/quorum?at=12");
    page.click("[data-test=option]");
    page.wait_for("[data-test=answer]");
    let title = page.text(".telling h2");
    page.press_with(Key::Shift, Key::Right);
    page.wait_gone("[data-test=answer]");
    page.click("[data-test=beat-back]");
    page.wait_text(".telling h2", &title);
    page.wait_text("[data-test=answer]", "your answer");
    page.click("[data-test=beat]:first-child");
    page.wait_text("[data-test=beat-count]", "Part 1 of 9");
    page.wait_for("[data-test=start-with-problem]");
    page.click("[data-test=chapter-3]");
    page.wait_text("[data-test=new-run]", "a new run starts here");
    page.assert_no_console_errors();
}

/// A wiki page may need the story, the algorithm or a chart beside the run.
#[test]
fn a_frame_shows_the_part_that_is_asked_for() {
    let page = Page::open_sized("#/", 600, 400);
    for (link, part) in [
        ("#/quorum?at=12&embed=story", "[data-test=option]"),
        ("#/quorum?at=12&embed=code", "[data-test=algorithm] .line.now"),
        ("#/failure-detector?at=40&embed=chart", "[data-test=chart] .curve"),
        ("#/quorum?at=20&embed=1", "[data-test=diagram] .event"),
    ] {
        page.visit(link);
        page.wait_for("[data-test=stage] .node");
        page.wait_for(part);
        assert_eq!(page.count("header, [data-test=share]"), 0, "{link}");
        let whole = "(({ scrollHeight, clientHeight }) => scrollHeight <= clientHeight + 1)\
                     (document.querySelector('[data-test=caption]'))";
        page.wait_until(&format!("a whole caption in {link}"), whole);
    }
    page.assert_no_console_errors();
}
