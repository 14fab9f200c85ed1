//! Tests scenes outside the story: in experiments, the projector view, embedded frames and under
//! the drawer.

use e2e::{Key, Page};

use crate::{PLAYING, panels};

#[test]
fn three_experiments_are_suggested_and_one_opens_at_its_setup_and_states_its_result() {
    let page = Page::open("#/state-machine-replication");
    page.click("[data-test=free-play]");
    page.click("[data-test=experiments]");
    page.wait_count("[data-test=suggested] a", 3);
    let visible = "return [...document.querySelectorAll('[data-test=preset]')]
        .filter((link) => link.checkVisibility()).length";
    assert_eq!(page.exec(visible), 3, "the others are folded");
    page.visit("#/raft?do=660ms.crash.C&at=setup");
    page.press(Key::Right);
    page.wait_text(".telling", "Node C crashes");
    page.click("[data-test=free-play]");
    page.click("[data-test=experiments]");
    let title = page.text("[data-test=suggested] a");
    page.click("[data-test=suggested] a");
    page.wait_text("[data-test=what-if] h2", &title);
    assert_eq!(page.text("[data-test=beat-next]"), "Next part");
    page.press('f');
    page.wait_text("[data-test=talk-title]", &title);
    page.press(Key::End);
    page.wait_text("[data-test=next-stop]", "Summary");
    page.wait_for(".telling [data-test=beat-text]");
    page.assert_no_console_errors();
}

#[test]
fn a_clicker_returns_from_both_ends_of_an_experiment_that_a_part_opened() {
    let page = Page::open("#/quorum?at=20");
    page.wait_for("[data-test=stage] .node");
    page.press('f');
    for (to_end, beyond) in [(Key::Home, Key::PageUp), (Key::End, Key::PageDown)] {
        page.click("[data-test=lecture] [data-test=offered-run]");
        page.wait_count("[data-test=offered-run]", 0);
        page.press(to_end);
        page.press(beyond);
        page.wait_text(".telling h2", "The quorums overlap");
    }
    page.assert_no_console_errors();
}

#[test]
fn a_clicker_leads_through_a_talk_and_space_does_what_the_button_says() {
    let page = Page::open_sized("#/quorum", 1280, 720);
    page.wait_for("[data-test=stage] .node");
    page.press('f');
    page.wait_for("[data-test=lecture] .scene .node");
    page.press(Key::PageUp);
    page.wait_text(".telling h2", "A dangerous answer");
    page.press(Key::PageDown);
    page.wait_text(".telling h2", "Wait for three of five");
    // Both presses come before the next frame, so the second one finds the run playing.
    let twice = "for (const _ of [1, 2]) document.body.dispatchEvent(
        new KeyboardEvent('keydown', { key: ' ', bubbles: true, cancelable: true }))";
    page.exec(twice);
    page.wait_text(".telling h2", "The write goes to every clinic");
    page.press(Key::PageUp);
    page.wait_text(".telling h2", "Wait for three of five");
    page.assert_no_console_errors();
}

#[test]
fn a_presenter_changes_a_setting_and_goes_on_with_the_clicker() {
    let page = Page::open_sized("#/quorum", 1280, 720);
    page.wait_for("[data-test=stage] .node");
    page.press('f');
    page.wait_text("[data-test=lecture] [data-test=new-run]", "a new run starts here");
    page.click("[data-test=slide-settings]");
    let (x, y) = page.center("[data-test='key-w+1']");
    page.click("[data-test='key-w+1']");
    page.wait_for("[data-test=lecture] [data-test=change]");
    let under_pointer = page.exec(&format!("return document.elementFromPoint({x}, {y}).ariaLabel"));
    assert_eq!(under_pointer, "Increase W, now 4");
    page.click("[data-test=fold-change][aria-expanded=false]");
    let (left, top, width, height) = page.rect("[data-test=change]");
    assert!(top + height <= page.rect(".speech").1, "the card is above the text");
    assert!(left + width <= page.rect("[data-test=stage]").0, "the card is beside the scene");
    for key in [' ', Key::PageDown.into()] {
        let before = page.link();
        page.press(key);
        page.wait_until("the story to go on", &format!("location.hash != {before:?}"));
    }
    page.wait_text("#key-w", "4");
    page.assert_no_console_errors();
}

#[test]
fn the_closing_slide_fits_in_every_pattern() {
    let page = Page::open_sized("#/quorum", 1280, 720);
    page.wait_for("[data-test=stage] .node");
    page.press('f');
    let fits = "[...document.querySelectorAll('.lecture, .closing, .seen')]
        .every((one) => one.scrollHeight <= one.clientHeight + 1)
        && document.querySelector('.seen svg').clientHeight > innerHeight / 3";
    for pattern in crate::patterns() {
        let before = page.exec("return document.title");
        page.exec(&format!("location.hash = '#/{pattern}?at=end'"));
        page.wait_until(&pattern, &format!("document.title != {before}"));
        let recap = crate::pattern_file(&pattern, "src/guide/recap.txt");
        let chapters = recap.map_or(1, |text| text.lines().count());
        page.wait_count("[data-test=lecture] [data-test=seen]", chapters);
        for (width, height) in [(1024, 768), (1920, 1080), (1280, 720)] {
            page.set_viewport(width, height);
            page.wait_until(&format!("a whole slide of {pattern} at {width}×{height}"), fits);
        }
    }
}

#[test]
fn a_changed_chapter_offers_the_way_back() {
    let page = Page::open("#/quorum?at=10");
    page.click("[data-test=key-r-1]");
    page.wait_for("[data-test=change]");
    page.wait_text(".chapters [aria-current]", "2 The pattern");
    page.click("[data-test=chapter-2]");
    page.wait_until("the part that was left", "location.hash == '#/quorum?at=10'");
}

#[test]
fn an_embedded_exercise_shows_its_task() {
    let page = Page::open_sized("#/raft?exercise=majority", 1440, 900);
    let task = page.text("[data-test=task]");
    page.set_viewport(700, 500);
    for part in ["1", "code"] {
        page.visit(&format!("#/raft?exercise=majority&embed={part}"));
        page.wait_text("[data-test=task]", &task);
        page.wait_for(".scene .node");
    }
}

#[test]
fn an_embedded_story_says_when_a_new_run_starts() {
    let page = Page::open_sized("#/quorum?embed=story", 600, 400);
    page.wait_text("[data-test=new-run]", "A new run starts here");
    page.click("[data-test=forward]");
    page.wait_gone("[data-test=new-run]");
}

#[test]
fn proofs_cover_the_scene_until_the_story_goes_on_and_name_their_settings() {
    let page = Page::open("#/quorum");
    panels::proofs(&page);
    page.wait_for(".lab.enlarged");
    page.click("[data-test=check-run]");
    page.wait_text("[data-test=proved]", "It covers only these settings: N");
    page.wait_during("playing", PLAYING, || page.click("[data-test=beat-next]"));
    page.wait_gone(".lab.enlarged");
}

#[test]
fn a_role_of_the_whole_algorithm_is_one_click_away() {
    let page = Page::open_sized("#/two-phase-commit", 1366, 650);
    page.click("[data-test=free-play]");
    page.wait_for("[data-test=free]");
    panels::open(&page, "algorithm");
    page.click("[data-test=role]:last-child");
    page.wait_until(
        "the last role at the top of the listing",
        "(() => { const top = (one) => one.getBoundingClientRect().top;
             const role = [...document.querySelectorAll('.listing .role')].pop();
             return Math.abs(top(role) - top(role.parentElement)) < 12 })()",
    );
}
