//! Runs the page's search on the real index, with Node.js in place of a browser. Each line of
//! `search/cases.txt` is a query and the result that must come first.

use patternscope::guide::search::index;
use patternscope::patterns::catalog_with_exercises;
use std::fs;
use std::path::Path;
use std::process::Command;

#[test]
#[ignore = "needs Node.js: `cargo xtask test search` runs it"]
fn every_query_leads_first_to_its_place() {
    let root = Path::new(env!("CARGO_MANIFEST_DIR"));
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join("search");
    fs::create_dir_all(&folder).expect("a folder");
    for name in ["search-match.js", "search-rules.js", "search-corpus.js", "search-words.js"] {
        fs::copy(root.join("static").join(name), folder.join(name)).expect("a copy");
    }
    // Without this file, Node.js before 20.19 reads the scripts as CommonJS.
    fs::write(folder.join("package.json"), r#"{ "type": "module" }"#).expect("a file");
    fs::write(folder.join("search-index.json"), index(&catalog_with_exercises())).expect("a file");
    let script = root.join("tests/guide/search/check.mjs");
    let output = Command::new("node").arg(script).arg(&folder).output().expect("Node.js");
    assert!(output.status.success(), "\n{}", String::from_utf8_lossy(&output.stderr));
}
