//! Checks that the tutorial shows each file of its example exactly, or links to it.
//! The package `tutorial` compiles and runs those files.

use crate::docs::manual::{Page, read, root};
use std::collections::BTreeMap;
use std::fs;

const TUTORIAL: &str = "docs/adding-a-pattern.md";
const EXAMPLE: &str = "examples/sequence_number";

/// Whether `link` opens the example, which is not in the catalog until a reader registers it.
pub fn names_the_example(link: &str) -> bool {
    link.trim_start_matches("#/").split('?').next() == Some("sequence-number")
}

/// Returns the paths of all files below `folder`, relative to the repository root.
fn files(folder: &str) -> Vec<String> {
    let mut all = Vec::new();
    for entry in fs::read_dir(root().join(folder)).expect("a readable folder") {
        let entry = entry.expect("a folder entry");
        if entry.file_name().to_string_lossy().starts_with('.') {
            continue;
        }
        let path = format!("{folder}/{}", entry.file_name().display());
        all.extend(if entry.path().is_dir() { files(&path) } else { vec![path] });
    }
    all
}

/// Whether the file at `path` holds tests, or only a list of modules.
fn may_be_omitted(path: &str) -> bool {
    let is_listing = |line: &str| {
        let is_module = line.trim_start_matches("pub(crate) ").starts_with("mod ");
        line.is_empty() || line.starts_with("//!") || is_module
    };
    path.contains("/tests/") || read(path).lines().all(is_listing)
}

#[test]
fn the_tutorial_shows_or_links_every_file_of_the_example() {
    let page = Page::open(TUTORIAL);
    let mut shown = BTreeMap::new();
    for block in page.blocks {
        match block.file {
            Some(file) => assert_eq!(shown.insert(format!("{EXAMPLE}/{file}"), block.text), None),
            None => assert_ne!(block.language, "rust", "code that is in no file: {}", block.text),
        }
    }
    for path in files(&format!("{EXAMPLE}/src")) {
        let Some(block) = shown.remove(&path) else {
            let is_linked = page.destinations.contains(&format!("../{path}"));
            assert!(is_linked || may_be_omitted(&path), "{TUTORIAL} omits {path}");
            continue;
        };
        assert!(block == read(&path), "{TUTORIAL} differs from {path}: copy the file into it");
    }
    assert_eq!(shown.keys().next(), None, "{TUTORIAL} shows a file that does not exist");
}

/// The other tests of the manual skip the example's links. Its own tests must therefore open them.
#[test]
fn the_links_in_the_tutorial_are_tested_with_the_example() {
    let (text, tests) = (read(TUTORIAL), read(&format!("{EXAMPLE}/src/tests/mod.rs")));
    let words = text.split(['`', '\'', ' ', '\n']).map(|word| word.trim_start_matches("#/"));
    let queries: Vec<_> = words.filter_map(|word| word.strip_prefix("sequence-number?")).collect();
    assert!(!queries.is_empty());
    for query in queries {
        assert!(tests.contains(&format!("\"{query}\"")), "{query}");
    }
}
