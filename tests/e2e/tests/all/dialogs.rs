//! Tests that playback waits and shortcuts rest while a dialog is open.

use e2e::{Key, Page};
use serde_json::Value;

const DIALOG: &str = "dialog[open]";
const OPENERS: [fn(&Page); 3] = [
    |page| page.press_with(Key::Control, 'k'),
    |page| page.press('?'),
    |page| page.click("[data-test=share]"),
];

/// Makes each animation frame count for a second, so that a few frames are a long wait.
const HURRY: &str = "
    const request = requestAnimationFrame.bind(window);
    let [real, shown] = [0, performance.now()];
    window.requestAnimationFrame = (draw) => request((now) => {
        if (now != real) [real, shown] = [now, shown + 1000];
        draw(shown);
    })";

/// Returns the markup of `css` after this many animation frames.
fn after_frames(page: &Page, count: u32, css: &str) -> Value {
    page.exec(&format!(
        "return (async () => {{
             for (let left = {count}; left > 0; left -= 1) await new Promise(requestAnimationFrame);
             return [...document.querySelectorAll({css:?})].map((one) => one.outerHTML).join();
         }})()"
    ))
}

#[test]
fn a_story_and_show_me_wait_behind_every_dialog_and_then_go_on() {
    const MOVING: &str = ".scene, [type=range]";
    let page = Page::open_animated("#/");
    for link in ["#/2pc?chapter=2", "#/quorum?w=5&at=13&with=price~w:3"] {
        for open in OPENERS {
            page.visit(link);
            page.wait_for(".scene [data-key]");
            if !link.contains("with=") {
                page.click("[data-test=play]");
            }
            open(&page);
            page.wait_for(DIALOG);
            page.exec(HURRY);
            let before = after_frames(&page, 3, MOVING);
            assert!(after_frames(&page, 15, MOVING) == before, "{link} plays on");
            page.press(Key::Escape);
            page.wait_gone(DIALOG);
            assert!(after_frames(&page, 15, MOVING) != before, "{link} stays paused");
        }
    }
    page.assert_no_console_errors();
}

#[test]
fn shortcuts_rest_and_escape_closes_a_dialog_that_has_lost_the_focus() {
    let page = Page::open("#/quorum?at=12");
    for open in OPENERS {
        open(&page);
        page.wait_for(DIALOG);
        // A screen reader does this while it reads plain text.
        page.exec("document.activeElement.blur()");
        for key in [Key::Right.into(), ' ', '1', 'n', 'f'] {
            page.press(key);
        }
        page.press_with(Key::Control, 'k');
        assert_eq!(page.count(DIALOG), 1);
        page.press(Key::Escape);
        page.wait_gone(DIALOG);
        assert_eq!(page.link(), "#/quorum?at=12");
        assert_eq!(page.count(".lab .predict .options"), 1);
    }
}
