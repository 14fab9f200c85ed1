//! Tests **Step**, its subtitle, **Replay** and **Play**, and that only one text speaks at a time.

use crate::frame::is_in_view;
use e2e::{Key, Page};

const SCENE: &str = "[data-test=stage] .scene";
const CAPTION: &str = "[data-test=caption]";
const TEXT: &str = "[data-test=beat-text]";
const COUNT: &str = "[data-test=beat-count]";
const STEP: &str = "[data-test=forward]";
const NEXT: &str = "[data-test=beat-next]";

#[test]
fn a_subtitle_is_whole_and_large_and_leaves_the_scene_in_place() {
    let page = Page::open("#/");
    for (width, height) in [(1440, 790), (1366, 650), (390, 750)] {
        page.set_viewport(width, height);
        for (link, words) in [
            ("#/two-phase-commit?at=8", "Node 2 receives COMMIT"),
            ("#/quorum?at=12", "Clinic A receives the read"),
        ] {
            page.visit(link);
            page.wait_for(TEXT);
            assert_eq!(page.text(CAPTION), "");
            let scene = page.rect(SCENE);
            page.click(STEP);
            page.wait_text(CAPTION, words);
            assert_eq!((page.rect(SCENE), page.count(TEXT)), (scene, 0), "{link} at {width}");
            assert!(is_in_view(&page, CAPTION) && page.rect(CAPTION).1 + 1.0 >= scene.1 + scene.3);
            let style = format!("getComputedStyle(document.querySelector('{CAPTION}'))");
            assert_eq!(page.exec(&format!("return parseFloat({style}.fontSize) >= 16")), true);
        }
    }
    page.assert_no_console_errors();
}

#[test]
fn a_step_leaves_the_last_part_in_its_place_and_dims_it() {
    const LAST: &str = "[data-test=last-text]";
    let page = Page::open("#/quorum?at=2");
    let color = |css: &str| {
        page.exec(&format!("return getComputedStyle(document.querySelector('{css}')).color"))
    };
    let (title, text) = (page.text(".telling h2"), page.text(TEXT));
    let (place, ink) = (page.rect(TEXT), color(TEXT));
    for _ in 0..2 {
        page.click(STEP);
        assert_eq!((page.text(".telling h2"), page.text(LAST)), (title.clone(), text.clone()));
        assert_eq!(page.rect(LAST), place);
        assert_ne!(color(LAST), ink);
        page.wait_text(COUNT, "After part 2 of");
    }
}

#[test]
fn a_step_is_told_once_its_message_has_landed() {
    let page = Page::open_animated("#/quorum?at=12");
    page.wait_loaded();
    let press = format!(
        "document.querySelector('{STEP}').click();
         const frame = () => new Promise(requestAnimationFrame);
         return frame().then(frame).then(frame)
             .then(() => document.querySelector('{CAPTION}').textContent)"
    );
    assert_eq!(page.exec(&press), "");
    page.wait_text(CAPTION, "Clinic A receives the read");
}

#[test]
fn one_click_skips_a_question() {
    let page = Page::open("#/quorum?chapter=1&part=3");
    page.wait_text(NEXT, "Skip question");
    page.click(NEXT);
    page.wait_text(COUNT, "Part 4 of");
}

#[test]
fn only_a_tab_with_single_events_makes_every_event_a_step() {
    let page = Page::open("#/");
    for (tab, event) in [("diagram", 3), ("algorithm", 3), ("state", 3), ("settings", 4)] {
        page.visit(&format!("#/quorum?at=2&tab={tab}"));
        page.wait_for(".drawer");
        page.click(STEP);
        page.wait_event(event);
    }
}

#[test]
fn a_text_waits_for_its_picture_also_after_replay() {
    let page = Page::open_animated("#/vector-clock?at=4.1");
    page.wait_loaded();
    let is_dimmed = format!(
        "document.querySelector('[data-key=phone-2][opacity]')?.textContent.includes('1 like') \
         && !document.querySelector('{TEXT}')"
    );
    for button in [NEXT, "[data-test=replay-part]"] {
        page.wait_during("the merge without its text", &is_dimmed, || page.click(button));
        page.wait_text(COUNT, "Part 6 of");
        assert_eq!((page.count(TEXT), page.count("[data-moving]")), (1, 0));
    }
    page.assert_no_console_errors();
}

#[test]
fn play_goes_past_parts_and_stops_at_a_question() {
    let page = Page::open("#/two-phase-commit");
    page.type_keys("[data-test=speed]", "16");
    page.click("[data-test=play]");
    page.wait_for("[data-test=option]");
    page.wait_event(7);
    page.wait_text("[data-test=play]", "Play");
}

#[test]
fn a_long_way_has_subtitles_and_the_status_waits_for_the_picture() {
    let page = Page::open_animated("#/vector-clock?at=4");
    page.wait_loaded();
    let status = page.text("[data-test=live-verdict]");
    page.click(NEXT);
    page.wait_text(CAPTION, "Server 2 sends its copy.");
    assert_eq!(page.text("[data-test=live-verdict]"), status);
    page.wait_text(CAPTION, "That copy is newer");
    page.wait_text("[data-test=live-verdict]", "Servers show 2 likes");
    assert_ne!(page.text("[data-test=live-verdict]"), status);
}

#[test]
fn in_a_presentation_replay_is_beside_the_text_and_offered_runs_are_legible() {
    let page = Page::open("#/quorum?chapter=2&at=12");
    page.press('f');
    page.wait_for(".lecture .option");
    page.wait_until(
        "Replay beside the answers",
        "[...document.querySelectorAll('.option')].every(it => it.getBoundingClientRect().right
           <= document.querySelector('[data-test=replay-part]').getBoundingClientRect().left)",
    );
    page.exec("location.hash = '#/quorum?chapter=2&at=20'");
    page.wait_until(
        "a legible button",
        "[...document.querySelectorAll('.lecture [data-test=offered-run]')]
           .some(it => parseFloat(getComputedStyle(it).fontSize) >= 16)",
    );
}

#[test]
fn in_a_presentation_the_arrows_go_by_parts_and_with_shift_by_steps() {
    let page = Page::open("#/quorum?at=2");
    page.press('f');
    page.click(&format!(".lecture {STEP}"));
    page.press_with(Key::Shift, Key::Right);
    page.wait_text(CAPTION, "Clinic B receives the write");
    page.press(Key::Right);
    page.wait_text(COUNT, "Part 3 of");
    page.press(Key::Left);
    page.wait_text(COUNT, "Part 2 of");
    page.assert_no_console_errors();
}
