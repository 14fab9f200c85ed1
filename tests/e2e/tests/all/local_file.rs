//! Tests that the page explains what to do if it is opened as a local file, or served without being
//! built.

use std::fs;
use std::path::{Path, PathBuf};

use e2e::{Browser, Page};
use serde_json::json;

/// Returns the repository root, where a newcomer might open the page.
fn repository_root() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../..")
}

/// Opens a `file://` URL, as a double click does. Returns `None` in Firefox, whose driver cannot
/// open local files.
fn open_file(file: &Path) -> Option<Page> {
    let page = Page::start().unwrap_or_else(|message| panic!("{message}"));
    if page.browser() == Browser::Firefox {
        return None;
    }
    let file = file.canonicalize().expect("a file to open");
    page.cdp("Page.navigate", json!({ "url": format!("file://{}", file.display()) }));
    Some(page)
}

/// Asserts that the page says it needs a server and gives the command, with no other error and no
/// loading state.
fn assert_explains(page: &Page) {
    page.wait_text("[data-test=failure] h1", "needs a web server");
    page.wait_text("[data-test=failure]", "cargo xtask serve");
    let text = page.text("[data-test=arrival]").to_lowercase();
    for word in ["network", "offline", "try again", "loading"] {
        assert!(!text.contains(word), "{word} in {text}");
    }
}

#[test]
fn a_built_page_opened_as_a_file_names_the_server_it_needs() {
    let Some(page) = open_file(&e2e::dist_folder().join("index.html")) else { return };
    assert_explains(&page);
    page.wait_text("[data-test=failure]", "python3 -m http.server");
}

#[test]
fn the_source_of_the_page_opened_as_a_file_says_how_to_build_it() {
    let Some(page) = open_file(&repository_root().join("index.html")) else { return };
    assert_explains(&page);
    assert!(!page.text("[data-test=failure]").contains("python3"), "that would serve the source");
}

#[test]
fn the_source_of_the_page_on_a_server_says_how_to_build_it() {
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join("sources");
    fs::create_dir_all(folder.join("static")).expect("a folder");
    for file in ["index.html", "static/boot.js"] {
        fs::copy(repository_root().join(file), folder.join(file)).expect("a source");
    }
    let page = Page::start_at(folder).unwrap_or_else(|message| panic!("{message}"));
    page.visit("#/quorum");
    page.wait_text("[data-test=failure] h1", "has to be built");
    page.wait_text("[data-test=failure]", "cargo xtask serve");
}
