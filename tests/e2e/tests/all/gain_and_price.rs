//! Tests that a changed main setting shows its gain and its price together, and a verdict once.

use crate::screens::out_of_view;
use e2e::Page;
use serde_json::json;

const CARD: &str = "[data-test=change][aria-busy=false]";

/// A script that changes the main setting with the index `at` by one step, and returns its name.
const CHANGE: &str = "
    const setting = document.querySelectorAll('.key-setting')[at];
    const find = (css) => setting.querySelector(css);
    const enter = (field, value) => {
        field.value = value;
        const send = (name) => field.dispatchEvent(new Event(name, { bubbles: true }));
        ['input', 'change'].forEach(send);
    };
    const [button, list] = [find('button:not([aria-disabled]), .switch'), find('select')];
    const [slider, text] = [find('.slider'), find('.text')];
    if (button) button.click();
    else if (list) enter(list, [...list.options].find((it) => !it.selected).value);
    else if (slider) enter(slider, Math.floor(slider.value / 2));
    else enter(text, text.value.replace(/[\\d.]+/, (number) => 2 * number || 10));
    return setting.dataset.setting";

#[test]
fn every_main_setting_shows_its_gain_and_price_on_a_small_laptop() {
    let page = Page::open_sized("#/", 1366, 650);
    let mut problems = Vec::new();
    for pattern in crate::patterns() {
        page.visit(&format!("#/{pattern}"));
        // The last part comes after the questions, and has any verdict below the card.
        page.click(".chapters [data-test=beat]:last-child");
        page.wait_for(".chapters .now:last-child");
        for index in 0..page.count(".key-setting") {
            let name = page.exec(&format!("const at = {index}; {CHANGE}"));
            page.wait_for(&format!("{CARD} .effect-row"));
            page.wait_still(CARD);
            let hidden = out_of_view(&page, &[".effect-head", ".effect-row"]);
            if hidden != json!([]) {
                problems.push(format!("{pattern}, {name}: {hidden} out of view"));
            }
            page.click("[data-test=undo-change]");
            page.wait_gone("[data-test=change]");
        }
    }
    assert!(problems.is_empty(), "{}", problems.join("\n"));
}

#[test]
fn the_text_stays_in_view_and_the_verdict_is_said_once() {
    let page = Page::open_sized("#/quorum?at=20", 1366, 650);
    page.click("[data-test=key-r-1]");
    page.wait_for(&format!("{CARD} [data-test=price]"));
    let wanted = [".telling h2", "[data-test=gain]", "[data-test=price]", "[data-test=broken]"];
    assert_eq!(out_of_view(&page, &wanted), json!([]));
    let places = [".column", "[data-test=broken]", ".subtitle .words"];
    let has_verdict = places.map(|css| page.text(css).contains("saw an outdated chart"));
    assert_eq!(has_verdict, [false, true, false]);
}

#[test]
fn a_phone_keeps_the_text_in_view_through_a_change_and_back() {
    let page = Page::open_sized("#/quorum?at=20", 390, 750);
    for button in ["key-r-1", "key-r-1", "key-r+1"] {
        page.click(&format!("[data-test='{button}']"));
        page.wait_for(&format!("{CARD} .effect-row"));
        assert_eq!(out_of_view(&page, &[".telling h2", "[data-test=beat-text]"]), json!([]));
    }
}
