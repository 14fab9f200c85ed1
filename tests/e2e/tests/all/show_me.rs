//! Tests **Show me**: its playback, its keys, and its entry in the browser's history.

use e2e::{Key, Page};

const SHOWN: &str = "[data-test=demonstration]";
const SCENE: &str = "[data-test=show-side-1] .scene [data-key]";
const STATUS: &str = "[data-test=show-status]";
const BUTTON: &str = "[data-test=price] [data-test=show-me]";
const PRICE: &str = "#/quorum?w=5&at=13&with=price~w:3";

#[test]
fn every_way_back_returns_to_the_entry_of_the_run() {
    let page = Page::open("#/quorum?w=4&at=0");
    page.click("[data-test='key-w+1']");
    page.wait_until("the new setting", "location.hash.includes('w=5')");
    let (link, entries) = (page.link(), page.exec("return history.length").as_u64());
    let ways: [fn(&Page); 3] =
        [|page| page.click("[data-test=show-back]"), |page| page.press(Key::Escape), Page::back];
    for leave in ways {
        page.click(BUTTON);
        page.wait_text(STATUS, "Now, W = 5");
        assert!(page.link().contains("with=price"));
        page.press(Key::Right);
        leave(&page);
        page.wait_gone(SHOWN);
        page.wait_until("the run's address", &format!("location.hash == {link:?}"));
        page.wait_until("the focus", &format!("document.activeElement.matches({BUTTON:?})"));
    }
    assert_eq!(page.exec("return history.length - 1").as_u64(), entries);
    page.assert_no_console_errors();
}

#[test]
fn the_outcomes_appear_when_the_scenes_have_played() {
    let page = Page::open_animated(PRICE);
    page.wait_for(SCENE);
    page.press(Key::Home);
    page.wait_gone(".show-side.ended");
    page.press(Key::Space);
    page.wait_count(".show-side.ended", 2);
    assert_eq!(page.attr("[data-test=show-play]", "title").as_deref(), Some("Replay"));
    page.assert_no_console_errors();
}

#[test]
fn a_step_has_a_subtitle_that_names_the_side_that_acts() {
    let page = Page::open(PRICE);
    page.wait_text("[data-test=speaker]", "Now");
    page.press(Key::Home);
    page.wait_gone("[data-test=speaker]");
    page.click("[data-test=forward]");
    page.wait_text("[data-test=caption]", "crashes");
    page.wait_count(".show-side [data-key^=focus-]", 2);
}

#[test]
fn a_shared_demonstration_is_accessible_and_a_phone_switches_its_sides() {
    let page = Page::open(PRICE);
    page.wait_for(SCENE);
    page.wait_for("aside [inert]");
    assert_eq!(page.axe(), [""; 0]);
    page.set_viewport(390, 750);
    let time = page.text("[data-test=show-time]");
    page.click("[data-test=show-switch-0]");
    page.wait_for("[data-test=show-side-0].chosen .scene [data-key]");
    assert_eq!(page.text("[data-test=show-time]"), time);
    assert_eq!(page.axe(), [""; 0]);
}

#[test]
fn the_speed_of_a_story_is_remembered_and_a_phone_can_change_it_here() {
    const SPEED: &str = "[data-test=show-speed]";
    let page = Page::open("#/two-phase-commit");
    page.type_keys("[data-test=speed]", "2");
    page.set_viewport(390, 750);
    page.visit(PRICE);
    page.reload();
    page.wait_text(SPEED, "2×");
    page.click(SPEED);
    page.wait_text(SPEED, "¼×");
    page.set_viewport(1440, 790);
    page.click("[data-test=show-back]");
    page.wait_until("the same speed", "document.querySelector('[data-test=speed]')?.value == 25");
}
