//! Enforces the style rules, and the rules of docs/architecture.md that Cargo cannot check.
//!
//! Each rule names a folder and the words that its code must not contain. Comments and test modules
//! are exempt.

use std::fs;
use std::path::{Path, PathBuf};

/// Float functions of std whose results differ between native code and wasm. Use `libm` instead.
const FLOATS: &[&str] =
    &[".ln()", ".ln_1p(", ".exp(", ".exp2(", ".exp_m1(", ".powf(", ".log(", ".log2(", ".log10("];
/// Sources of nondeterminism.
const NONDETERMINISM: &[&str] = &["SystemTime", "Instant", "thread_rng", "RandomState", "std::env"];

/// Generic code that adds kilobytes to the page for each type. `sim::sorted` shares one
/// implementation instead.
const CODE_BLOAT: &[&str] =
    &["BTreeMap", "BTreeSet", ".sort()", ".sort_by(", ".sort_by_key(", ".sort_unstable"];

/// Each folder with its forbidden words.
const RULES: &[(&str, &[&[&str]])] = &[
    ("crates/", &[NONDETERMINISM, FLOATS]),
    ("crates/sim/", &[&["std::thread", "static mut"]]),
    ("crates/view/", &[&["World<"]]),
    ("crates/session/", &[&["World<"]]),
    ("", &[CODE_BLOAT]),
];

/// Exceptions to the rules, each with its reason.
const EXCEPTIONS: &[(&str, &str)] = &[
    // The single sort implementation that all other code shares.
    ("crates/sim/src/sorted/stable_sort.rs", ".sort_by("),
    // Holds hundreds of thousands of states, for which a sorted vector would be too slow.
    ("crates/sim/src/linearizable.rs", "BTreeSet"),
    // Serialized as JSON objects, only by the command and by Share.
    ("crates/export/src/json.rs", "BTreeMap"),
    ("crates/export/src/key_order.rs", "BTreeMap"),
    ("crates/export/src/seed_line.rs", "BTreeMap"),
    // Decides only whether a test may load the engine, and no result.
    ("crates/script/src/native.rs", "std::env"),
    // Only tests call it.
    ("crates/sim/src/search/reduction/oracle.rs", "BTreeMap"),
    ("crates/sim/src/search/reduction/oracle.rs", "BTreeSet"),
];

const COLUMNS: usize = 100;

struct Source {
    /// The path with forward slashes, relative to the requested folder.
    path: String,
    text: String,
}

impl Source {
    /// Returns the numbered lines of code, excluding comments and everything after `mod tests {`.
    fn code(&self) -> impl Iterator<Item = (usize, &str)> {
        let lines = (1..).zip(self.text.lines());
        let code = lines.take_while(|(_, line)| !line.starts_with("mod tests {"));
        code.filter(|(_, line)| !line.trim_start().starts_with("//"))
    }

    fn is_test(&self) -> bool {
        let is_helper = ["crates/effort/", "crates/testing/"].map(|it| self.path.starts_with(it));
        self.path.contains("/tests/")
            || self.path.ends_with("tests.rs")
            || is_helper.contains(&true)
    }
}

fn root() -> PathBuf {
    PathBuf::from(env!("CARGO_MANIFEST_DIR"))
}

/// Returns every Rust file below `folder`, sorted by path.
fn sources(folder: &str) -> Vec<Source> {
    fn walk(folder: &Path, found: &mut Vec<PathBuf>) {
        let entries = fs::read_dir(folder).expect("a folder of sources");
        for path in entries.map(|entry| entry.expect("an entry").path()) {
            if path.is_dir() && !path.ends_with("target") {
                walk(&path, found);
            } else if path.extension().is_some_and(|end| end == "rs") {
                found.push(path);
            }
        }
    }
    let base = root().join(folder);
    let mut paths = Vec::new();
    walk(&base, &mut paths);
    paths.sort();
    let source = |path: PathBuf| Source {
        path: path.strip_prefix(&base).expect("below").to_string_lossy().replace('\\', "/"),
        text: fs::read_to_string(&path).expect("text"),
    };
    paths.into_iter().map(source).collect()
}

/// Returns the product's sources, with paths relative to the root.
fn product() -> Vec<Source> {
    let below = |folder: &'static str| {
        let with_folder = move |source: Source| Source {
            path: format!("{folder}/{}", source.path),
            text: source.text,
        };
        sources(folder).into_iter().map(with_folder)
    };
    ["src", "crates", "page/src"].into_iter().flat_map(below).collect()
}

/// Returns the source of all patterns' `text` modules, with continued string literals joined.
pub(crate) fn pattern_texts() -> String {
    let mut all = String::new();
    for source in sources("crates/patterns").iter().filter(|it| it.path.contains("/text/")) {
        for (_, line) in source.code() {
            let line = line.trim_start();
            all.push_str(line.strip_suffix('\\').unwrap_or(line));
        }
    }
    all
}

/// Whether `code` contains `word` other than as part of a longer name.
fn contains_word(code: &str, word: &str) -> bool {
    let name = |c: char| c.is_alphanumeric() || c == '_';
    code.match_indices(word).any(|(at, _)| {
        let before = code[..at].chars().next_back().filter(|_| word.starts_with(name));
        let after = code[at + word.len()..].chars().next().filter(|_| word.ends_with(name));
        !before.is_some_and(name) && !after.is_some_and(name)
    })
}

#[track_caller]
fn assert_no_problems(problems: &[String]) {
    assert!(problems.is_empty(), "\n{}\n", problems.join("\n"));
}

#[test]
fn no_folder_uses_its_forbidden_words() {
    let mut problems = Vec::new();
    for source in product().iter().filter(|source| !source.is_test()) {
        let rules = RULES.iter().filter(|(folder, _)| source.path.starts_with(folder));
        let words: Vec<&str> = rules.flat_map(|(_, words)| words.concat()).collect();
        for (number, line) in source.code() {
            for word in words.iter().filter(|word| contains_word(line, word)) {
                if !EXCEPTIONS.contains(&(source.path.as_str(), word)) {
                    problems.push(format!("{}:{number} uses {word}: {line}", source.path));
                }
            }
        }
    }
    assert_no_problems(&problems);
}

#[test]
fn every_exception_is_still_needed() {
    let (product, mut problems) = (product(), Vec::new());
    for (path, word) in EXCEPTIONS {
        let mut rules = RULES.iter().filter(|(folder, _)| path.starts_with(folder));
        let is_forbidden = rules.any(|(_, words)| words.concat().contains(word));
        let source = product.iter().find(|source| source.path == *path && !source.is_test());
        let is_used = source.is_some_and(|it| it.code().any(|(_, line)| contains_word(line, word)));
        if !(is_forbidden && is_used) {
            problems.push(format!("remove from EXCEPTIONS: {word} in {path}"));
        }
    }
    assert_no_problems(&problems);
}

/// Returns the lines of product code for which `is_wrong(path, line)` holds, each with its
/// location.
fn offending(is_wrong: impl Fn(&str, &str) -> bool) -> Vec<String> {
    let mut problems = Vec::new();
    for source in product().iter().filter(|source| !source.is_test()) {
        let lines = source.code().filter(|(_, line)| is_wrong(&source.path, line));
        problems.extend(lines.map(|(number, line)| format!("{}:{number}: {line}", source.path)));
    }
    problems
}

/// The files that every complete pattern has.
const PATTERN_FILES: &[&str] = &[
    "about.rs",
    "algorithm.rs",
    "cards.rs",
    "chapters.rs",
    "commands.rs",
    "experiments.rs",
    "fingerprint.rs",
    "guarantees.rs",
    "measures.rs",
    "message.rs",
    "model_checks.rs",
    "protocol.rs",
    "pseudocode.rs",
    "script.rs",
    "settings.rs",
    "text/events.rs",
    "text/experiments.rs",
    "text/guarantees.rs",
    "text/rules.rs",
    "text/settings.rs",
    "verdicts.rs",
];

#[test]
fn complete_patterns_share_one_layout() {
    let mut problems = Vec::new();
    for lesson in test_catalog::complete() {
        let folder = format!("crates/patterns/{}/src", lesson.about().name.replace('-', "_"));
        let paths = PATTERN_FILES.iter().map(|file| format!("{folder}/{file}"));
        // With `pieces`, the wording stands in the declarations.
        let manifest = fs::read_to_string(root().join(&folder).with_file_name("Cargo.toml"));
        let uses_pieces = manifest.expect("a manifest").contains("pieces.workspace");
        let is_wording = |path: &String| path.contains("/text/") || path.ends_with("verdicts.rs");
        let paths = paths.filter(|path| !(uses_pieces && is_wording(path)));
        let missing = paths.filter(|path| !root().join(path).is_file());
        problems.extend(missing.map(|path| format!("{path} is missing")));
    }
    assert_no_problems(&problems);
}

/// Lessons, views and sessions treat all patterns alike, so they must not name a pattern even in a
/// string literal.
#[test]
fn generic_code_names_no_pattern() {
    let catalog = patternscope::patterns::catalog();
    let names: Vec<String> =
        catalog.iter().map(|lesson| format!("\"{}\"", lesson.about().name)).collect();
    let mut problems = Vec::new();
    for source in product().iter().filter(|source| !source.is_test()) {
        let exempt = ["crates/patterns/", "crates/logs/", "crates/lesson/src/draw/", "src/"];
        // The challenges link to their lessons.
        let mut exempt = exempt.iter().chain(&["crates/challenges/"]);
        if !exempt.any(|folder| source.path.starts_with(folder)) {
            for (number, line) in source.code() {
                if names.iter().any(|name| line.contains(name)) {
                    problems.push(format!("{}:{number} names a pattern: {line}", source.path));
                }
            }
        }
    }
    assert_no_problems(&problems);
}

#[test]
fn no_code_uses_hash_map_or_hash_set() {
    let mut problems = Vec::new();
    for source in product().iter().filter(|source| !source.is_test()) {
        for (number, line) in source.code() {
            if contains_word(line, "HashMap") || contains_word(line, "HashSet") {
                problems.push(format!("{}:{number}: {line}", source.path));
            }
        }
    }
    assert_no_problems(&problems);
}

#[test]
fn files_have_a_header_and_fit_in_100_columns() {
    let mut problems = Vec::new();
    for folder in ["src", "crates", "page/src", "tests", "xtask/src", "examples"] {
        for Source { path, text } in sources(folder) {
            if !text.starts_with("//! ") {
                problems.push(format!("{folder}/{path} has no //! header"));
            }
            for (number, line) in (1..).zip(text.lines()) {
                let columns = line.chars().count();
                if columns > COLUMNS {
                    problems.push(format!("{folder}/{path}:{number} has {columns} columns"));
                }
            }
        }
    }
    assert_no_problems(&problems);
}

#[test]
fn no_code_matches_on_a_bool() {
    assert_no_problems(&offending(|_, line| line.trim_start().starts_with("true =>")));
}

/// Comments often point to other files, and the compiler does not notice when those move. A path
/// in backticks must be relative to the comment's module or to a folder above it.
#[test]
fn files_named_in_comments_exist() {
    let mut problems = Vec::new();
    for source in &product() {
        let module = root().join(&source.path).with_extension("");
        let lines = (1..).zip(source.text.lines());
        for (number, line) in lines.filter(|(_, line)| line.trim_start().starts_with("//")) {
            for path in line.split('`').skip(1).step_by(2).filter(|span| span.ends_with(".rs")) {
                let mut folders = module.ancestors().filter(|folder| folder.starts_with(root()));
                if !folders.any(|folder| folder.join(path).is_file()) {
                    problems.push(format!("{}:{number}: cannot find {path}", source.path));
                }
            }
        }
    }
    assert_no_problems(&problems);
}

#[test]
fn words_are_found_whole() {
    for (code, word, found) in [
        ("use yew::prelude::*;", "yew", true),
        ("let eyewear = 1;", "yew", false),
        ("x.powf(2.0)", ".powf(", true),
        ("fn f(world: &World<L>)", "World<", true),
        ("crate::simple", "crate::sim", false),
    ] {
        assert_eq!(contains_word(code, word), found, "{code} / {word}");
    }
}
