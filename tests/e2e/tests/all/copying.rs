//! Tests that **Copy hand-in** copies in a frame from another origin, or says that it did not.

use e2e::{Key, Page, StaticServer};
use std::{env, fs, process};

const HAND_IN: &str = "exercise=stale-read.id.s1234567&do=2440ms.read.B";

/// Opens a solved assignment in a frame with these `attributes`, and runs `test` inside the frame.
fn in_frame(attributes: &str, test: impl FnOnce(&Page)) {
    let host = StaticServer::start(e2e::dist_folder()).expect("a host");
    let source = format!("{}#/quorum?{HAND_IN}&embed=1", host.url());
    let frame = format!("<iframe {attributes} width='800' height='740' src='{source}'></iframe>");
    let name = format!("patternscope-copying-{}-{}", process::id(), attributes.len());
    let folder = env::temp_dir().join(name);
    fs::create_dir_all(&folder).expect("a folder");
    fs::write(folder.join("index.html"), format!("<!doctype html>{frame}")).expect("a page");
    let page = Page::start_at(folder.clone()).expect("a browser");
    page.visit("");
    page.enter_frame();
    page.wait_for("[data-test=hand-in]");
    test(&page);
    fs::remove_dir_all(folder).expect("the folder");
}

#[test]
fn a_hand_in_reaches_the_clipboard_whether_or_not_the_frame_allows_it() {
    for attributes in ["allow='clipboard-write'", ""] {
        in_frame(attributes, |page| {
            page.click("[data-test=hand-in]");
            page.wait_text("[data-test=handed]", "Copied");
            page.exec(
                "window.field = document.body.appendChild(document.createElement('input'));
                 field.focus()",
            );
            page.press_with(Key::Control, 'v');
            // Each host has its own port, so an earlier copy would not match.
            let own = format!("`${{location.origin}}${{location.pathname}}#/quorum?{HAND_IN}`");
            page.wait_until("the pasted hand-in", &format!("field.value == {own}"));
        });
    }
}

#[test]
fn a_hand_in_that_cannot_be_copied_is_shown_with_a_warning() {
    in_frame("title='refusing'", |page| {
        page.exec(
            "navigator.clipboard.writeText = () => Promise.reject('no');
             document.execCommand = () => false",
        );
        page.click("[data-test=hand-in]");
        page.wait_text("[data-test=handed]", "Not copied");
        let shown = page.prop("[data-test=handed] input", "value").expect("a field");
        assert!(shown.ends_with(HAND_IN), "{shown}");
    });
}
