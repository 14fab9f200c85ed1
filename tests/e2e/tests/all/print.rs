//! Prints a story to a PDF, as Ctrl+P does, and reads its text. Emulated print media cannot show
//! what falls off the last sheet.

use base64::Engine;
use base64::prelude::BASE64_STANDARD;
use e2e::{Browser, Page};
use lopdf::Document;
use serde_json::json;

/// Returns only the letters and digits, because a PDF has its own spaces and line breaks.
/// Those that may form a ligature are left out too.
fn letters(text: &str) -> String {
    text.chars().filter(|it| it.is_ascii_alphanumeric() && !"fil".contains(*it)).collect()
}

/// Returns the letters on each sheet.
fn sheets(page: &Page) -> Vec<String> {
    // The tests' browser emulates a screen, which would also apply to paper.
    page.cdp("Emulation.setEmulatedMedia", json!({ "media": "" }));
    let answer = page.cdp("Page.printToPDF", json!({}));
    let bytes = BASE64_STANDARD.decode(answer["data"].as_str().expect("a file")).expect("base64");
    let pdf = Document::load_mem(&bytes).expect("a PDF");
    let text = |number| letters(&pdf.extract_text(&[number]).expect("a sheet's text"));
    pdf.get_pages().into_keys().map(text).collect()
}

#[test]
fn one_sheet_has_the_scene_and_the_current_part() {
    let page = Page::open("#/");
    if page.browser() != Browser::Chromium {
        return;
    }
    for (link, in_scene, in_column) in [
        ("#/quorum?chapter=2&part=6", "Write coordinator", "[data-test=beat-text]"),
        ("#/quorum?at=12&tab=diagram", "Clinic E", ".predict h3"),
        ("#/quorum?at=14", "Clinic E", "[data-test=last-text]"),
        ("#/2pc?do=29.544ms.pause.C&note=chapter.2&at=32", "PREPARED", ".fault-card .cause"),
    ] {
        page.visit(link);
        page.wait_for("[data-test=stage] .node");
        let wanted = [in_scene.to_string(), page.text(".telling h2"), page.text(in_column)];
        let sheets = sheets(&page);
        assert_eq!(sheets.len(), 1, "{link}: {sheets:#?}");
        for text in wanted {
            assert!(sheets[0].contains(&letters(&text)), "{link} lacks “{text}”: {}", sheets[0]);
        }
    }
}

#[test]
fn no_option_of_a_question_looks_chosen_on_paper() {
    const OPTION: &str = "[data-test=option]";
    let page = Page::open("#/quorum?at=12");
    if page.browser() != Browser::Chromium {
        return;
    }
    page.hover(OPTION);
    page.exec(&format!("document.querySelector('{OPTION}').focus({{ focusVisible: true }})"));
    let looks = format!(
        "const all = [...document.querySelectorAll('{OPTION}')].map((it) => getComputedStyle(it));
         return new Set(all.map((it) => it.outlineStyle + it.borderColor + it.background)).size"
    );
    assert_eq!(page.exec(&looks), 2);
    page.emulate_print();
    assert_eq!(page.exec(&looks), 1);
}
