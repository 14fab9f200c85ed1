//! Tests that a slide shows its settings only on request, and gives a question their room.

use e2e::{Key, Page};

const BUTTON: &str = "[data-test=slide-settings]";
const SHOWN: &str = "document.querySelector('.lecture .key-settings').checkVisibility()";

fn present(link: &str) -> Page {
    let page = Page::open_sized(link, 1280, 720);
    page.wait_for("[data-test=stage] .node");
    page.press('f');
    page.wait_for("[data-test=lecture] .scene .node");
    page
}

fn wait_hidden(page: &Page) {
    page.wait_until("a slide without settings", &format!("!{SHOWN}"));
}

#[test]
fn a_question_has_the_slide_to_itself_until_the_settings_are_asked_for() {
    let page = present("#/lease?chapter=3&part=4");
    page.wait_for(".lecture .option");
    wait_hidden(&page);
    let (_, top, _, height) = page.rect(".predict h3");
    assert!(top + height <= page.rect(".options").1, "the answers have a row of their own");
    assert!(page.rect(".options").2 > 1_100.0);
    let (_, _, width, height) = page.rect(".lecture .stage");
    for _ in 0..2 {
        page.click(BUTTON);
        page.wait_until("the settings", SHOWN);
        assert_eq!(page.rect(".lecture .stage").2, width);
        assert!((page.rect(".lecture .stage").3 - height).abs() < 2.0);
        page.click(BUTTON);
        wait_hidden(&page);
    }
    page.assert_no_console_errors();
}

#[test]
fn keys_show_the_settings_and_the_clicker_hides_them_at_the_next_question() {
    let page = present("#/quorum?at=10");
    for close in ['s', Key::Escape.into()] {
        page.press('s');
        page.wait_for(".lecture .key-settings:focus");
        page.press(Key::Tab);
        page.wait_for("[data-setting=n] :focus");
        page.press(close);
        wait_hidden(&page);
        page.wait_for("[data-test=next-stop]:focus");
    }
    page.press('s');
    page.wait_until("the settings", SHOWN);
    page.press(Key::PageDown);
    page.wait_for(".lecture .option");
    wait_hidden(&page);
    page.press('s');
    page.click("[data-test='key-w+1']");
    page.wait_for("[data-test=lecture] [data-test=change][aria-busy=false]");
    assert_eq!(page.exec(&format!("return {SHOWN}")), true, "a change leaves them open");
}
