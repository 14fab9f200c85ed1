//! Enforces the style rules, and the rules of docs/architecture.md that Cargo cannot check.
//!
//! Each rule names a folder and the words that its code must not contain. Comments and test modules
//! are exempt.

use regex::Regex;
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
    // Playback reads the story, so the story must not read playback.
    ("crates/session/src/story/", &[&[".playback()", "playback::", "PlaybackView"]]),
    ("crates/measure/", &[&["World<"]]),
    ("crates/what_if/", &[&["World<"]]),
    // Tests may rename their ids, so the page finds an element by its class or its name.
    ("page/src/", &[&["[data-test"]]),
    ("src/", &[&["[data-test"]]),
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

/// The folders whose text files generic code reads.
const GENERIC_TEXTS: [&str; 3] = ["crates", "src", "page/src"];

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
    files(folder, "rs")
}

/// Returns the sorted paths of the files with this `extension` below `folder`.
pub(crate) fn paths(folder: &str, extension: &str) -> Vec<PathBuf> {
    fn walk(folder: &Path, extension: &str, found: &mut Vec<PathBuf>) {
        let entries = fs::read_dir(folder).expect("a folder of sources");
        for path in entries.map(|entry| entry.expect("an entry").path()) {
            if path.is_dir() && !path.ends_with("target") {
                walk(&path, extension, found);
            } else if path.extension().is_some_and(|end| end == extension) {
                found.push(path);
            }
        }
    }
    let mut paths = Vec::new();
    walk(&root().join(folder), extension, &mut paths);
    paths.sort();
    paths
}

/// Returns every file with this `extension` below `folder`, sorted by path.
fn files(folder: &str, extension: &str) -> Vec<Source> {
    let base = root().join(folder);
    let source = |path: PathBuf| Source {
        path: path.strip_prefix(&base).expect("below").to_string_lossy().replace('\\', "/"),
        text: fs::read_to_string(&path).expect("text"),
    };
    paths(folder, extension).into_iter().map(source).collect()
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

/// Returns the source of all patterns without their tests, with continued string literals joined.
pub(crate) fn pattern_texts() -> String {
    let mut all = String::new();
    for source in sources("crates/patterns").iter().filter(|it| !it.is_test()) {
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

/// The modules that a pattern's `src/` may have.
const PATTERN_LAYOUT: [&str; 10] = [
    "activities",
    "checks",
    "engine",
    "guide",
    "lib",
    "scene",
    "settings",
    "story",
    "tests",
    "text",
];

#[test]
fn all_patterns_share_one_layout() {
    for listed in patternscope::patterns::catalog().listed() {
        let folder = test_catalog::folder(listed.about.name).join("src");
        let entries = fs::read_dir(&folder).expect("a pattern's sources").flatten();
        let names = entries.map(|it| it.file_name().to_string_lossy().replace(".rs", ""));
        let is_known = |name: &String| PATTERN_LAYOUT.contains(&name.as_str());
        let others: Vec<String> =
            names.filter(|it| !it.starts_with('.') && !is_known(it)).collect();
        assert!(others.is_empty(), "{}: move {others:?} into a folder", folder.display());
        assert!(folder.join("engine/mod.rs").is_file(), "{} has no engine", folder.display());
    }
}

/// Returns the modules for teaching that the code of `source` imports or names in a path.
fn teaching_imports(source: &Source) -> Vec<&'static str> {
    let code: Vec<&str> = source.code().map(|(_, line)| line).collect();
    let code = code.join("\n");
    let is_imported = |module: &&str| {
        let import = format!(r"\b{module}::|(?m)^\s*(pub\S* )?use [^;]*\b{module}\b");
        Regex::new(&import).expect("a valid expression").is_match(&code)
    };
    ["scene", "story", "activities"].into_iter().filter(is_imported).collect()
}

#[test]
fn no_engine_imports_scenes_stories_or_activities() {
    let is_engine = |it: &&Source| it.path.contains("/src/engine/") && !it.is_test();
    let mut problems = Vec::new();
    for source in sources("crates/patterns").iter().filter(is_engine) {
        let imports = teaching_imports(source);
        problems.extend(imports.iter().map(|module| format!("{} imports {module}", source.path)));
    }
    assert_no_problems(&problems);
}

#[test]
fn an_import_is_found_in_any_form() {
    for (text, expected) in [
        ("use crate::scene::cue;", &["scene"][..]),
        ("use crate::{\n    Quorum,\n    story as told,\n};", &["story"]),
        ("let all = super::super::activities::ALL;", &["activities"]),
        ("use crate::checks::history::History;\n// See story::parts.\nlet story = 1;", &[]),
    ] {
        let source = Source { path: String::new(), text: text.to_string() };
        assert_eq!(teaching_imports(&source), expected, "{text}");
    }
}

/// Lessons, views and sessions treat all patterns alike, so they must not name a pattern even in a
/// string literal or a table. The guide's texts in `src/guide/` are about the patterns.
#[test]
fn generic_code_names_no_pattern() {
    let catalog = patternscope::patterns::catalog();
    let names: Vec<String> =
        catalog.iter().map(|lesson| format!("\"{}\"", lesson.about().name)).collect();
    let mut problems = Vec::new();
    for source in product().iter().filter(|source| !source.is_test()) {
        let exempt = ["crates/patterns/", "crates/logs/", "crates/lesson/src/draw/", "src/"];
        // The challenges link to their lessons. Saved progress is migrated before a pattern loads.
        let mut exempt = exempt
            .iter()
            .chain(&["crates/challenges/", "crates/saved_work/src/progress/added_parts.rs"]);
        if !exempt.any(|folder| source.path.starts_with(folder)) {
            for (number, line) in source.code() {
                if names.iter().any(|name| line.contains(name)) {
                    problems.push(format!("{}:{number} names a pattern: {line}", source.path));
                }
            }
        }
    }
    for folder in GENERIC_TEXTS {
        let is_generic = |it: &Source| {
            !it.is_test() && !["patterns/", "guide/"].iter().any(|own| it.path.starts_with(own))
        };
        for source in files(folder, "txt").into_iter().filter(is_generic) {
            for (number, line) in (1..).zip(source.text.lines()) {
                if catalog.iter().any(|lesson| contains_word(line, lesson.about().name)) {
                    let path = &source.path;
                    problems.push(format!("{folder}/{path}:{number} names a pattern: {line}"));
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

/// `cargo xtask test` finds the ignored tests by this word, so any other would never run. The
/// exception is the ranking of the search, which has a step of its own.
#[test]
fn every_ignored_test_has_a_reason_and_quickjs_in_its_path() {
    let mut problems = Vec::new();
    for Source { path, text } in product().into_iter().chain(sources("tests")) {
        let lines: Vec<&str> = text.lines().map(str::trim).collect();
        for pair in lines.windows(2).filter(|pair| pair[0].starts_with("#[ignore")) {
            let has_own_step = path == "guide/search.rs";
            let is_found = has_own_step || path.contains("quickjs") || pair[1].contains("quickjs");
            if !is_found || !pair[0].starts_with("#[ignore = ") {
                problems.push(format!("{path}: {}", pair[1]));
            }
        }
    }
    assert_no_problems(&problems);
}

#[test]
fn plain_cargo_commands_cover_every_crate_of_the_lab() {
    let list = |key: &str| -> Vec<&str> {
        let (_, rest) = include_str!("../Cargo.toml").split_once(key).expect("a list of crates");
        let (list, _) = rest.split_once(']').expect("the list's end");
        list.split('"').skip(1).step_by(2).collect()
    };
    let defaults = list("\ndefault-members = [");
    let is_tool =
        |path: &str| ["xtask", "benches/", "tests/e2e"].iter().any(|it| path.starts_with(it));
    let mut missing = list("\nmembers = [");
    missing.retain(|path| !is_tool(path) && !defaults.contains(path));
    assert!(missing.is_empty(), "add {missing:?} to default-members in Cargo.toml");
}

/// The engines reuse their libraries' generic code, so a single unoptimized one slows every test.
#[test]
fn the_libraries_under_the_engines_are_optimized() {
    let mut problems = Vec::new();
    for name in ["sim", "lesson", "pieces", "view"] {
        let manifest = fs::read_to_string(root().join(format!("crates/{name}/Cargo.toml")));
        let manifest = manifest.expect("a manifest");
        let lines = manifest.lines().skip_while(|line| *line != "[dependencies]").skip(1);
        for line in lines.take_while(|line| !line.is_empty()) {
            let library = line.split(['.', ' ']).next().unwrap_or_default();
            let is_ours = root().join("crates").join(library).is_dir();
            let entry = format!("\n{library} = {{ opt-level = 1, debug-assertions = false }}");
            if !is_ours && !include_str!("../Cargo.toml").contains(&entry) {
                problems.push(format!("optimize {library} under [profile.dev.package]"));
            }
        }
    }
    assert_no_problems(&problems);
}

/// A query belongs to the struct or the view of its folder, and a transition to the reducer.
#[test]
fn the_session_has_few_fields_and_its_methods_in_three_places() {
    let (mut fields, mut misplaced) = (0, Vec::new());
    for source in sources("crates/session/src") {
        let mut block = "";
        for (number, line) in source.code() {
            if !line.starts_with(' ') && !line.is_empty() {
                block = line;
            }
            let is_member = line.starts_with("    ") && !line.starts_with("     ");
            fields += usize::from(block == "pub struct Session {" && is_member);
            let is_allowed =
                ["lib.rs", "opening/", "reducer/"].map(|it| source.path.starts_with(it));
            if line.trim() == "impl Session {" && !is_allowed.contains(&true) {
                misplaced.push(format!("{}:{number}: `impl Session`", source.path));
            }
        }
    }
    assert_no_problems(&misplaced);
    assert!((1..=12).contains(&fields), "{fields} fields");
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
