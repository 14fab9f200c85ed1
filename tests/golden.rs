//! Golden tests: the narrated text of runs, and the digests that every platform must reproduce.
//!
//! ```text
//! UPDATE=1 cargo test --test all golden::      rewrites the golden files; review the diff first
//! ```
//!
//! A golden text narrates a run in order, so a changed line means a changed lesson.
//!
//! A text is checked only if it has a file, so create an empty file to add one. `story.txt` is the
//! default run, `claim_2_1.txt` the first experiment for claim 2, and `mistake_1.txt` the first
//! mistake.
//!
//! `digests.txt` has one line per link. `tests/wasm.rs` runs the same links in a browser and must
//! find the same digests.

mod causes;

use testing::support;

use export::json::transcript;
use export::mermaid::mermaid;
use export::shiviz::shiviz;
use lesson::link::Link;
use lesson::run::digest::digest;
use lesson::{AnyLesson, ExperimentPurpose, Kind, Value};
use std::collections::BTreeMap;
use std::fmt::Write;
use std::fs;
use std::path::PathBuf;
use support::{Rules, random_link, seeded_rng, stories, with_random_interventions};
use test_catalog::{catalog, has_quotas};

/// Returns the folder with the golden files of the pattern `name`.
fn folder(name: &str) -> PathBuf {
    test_catalog::folder(name).join("tests/golden")
}

/// Returns the path of a golden file, given as `pattern/file`.
fn path_of(name: &str) -> PathBuf {
    let (pattern, file) = name.split_once('/').expect("a pattern and a file");
    folder(pattern).join(file)
}

/// Compares `text` with the golden file `name`, or rewrites the file if `UPDATE=1`.
pub(crate) fn check(name: &str, text: &str) -> Result<(), String> {
    let path = path_of(name);
    if std::env::var_os("UPDATE").is_some_and(|update| update == "1") {
        let folder = fs::create_dir_all(path.with_file_name(""));
        let written = folder.and_then(|()| fs::write(&path, text));
        return written.map_err(|why| format!("{}: {why}", path.display()));
    }
    let golden = fs::read_to_string(&path)
        .map_err(|why| format!("{}: {why}\n{UPDATE_HINT}", path.display()))?
        .replace("\r\n", "\n");
    match difference(&golden, text) {
        None => Ok(()),
        Some(lines) => {
            Err(format!("The golden file {name} differs from the run.\n{lines}{UPDATE_HINT}"))
        }
    }
}

/// Like `check`, for a file that a new pattern need not have.
fn check_optional(pattern: &str, file: &str, text: &str) -> Result<(), String> {
    let name = format!("{pattern}/{file}");
    if has_quotas(pattern) || path_of(&name).exists() { check(&name, text) } else { Ok(()) }
}

const UPDATE_HINT: &str =
    "If you understand why, and want it: UPDATE=1 cargo test --test all golden::";

/// Returns the first differing lines with their line numbers, or `None` if the texts are equal.
fn difference(golden: &str, now: &str) -> Option<String> {
    if golden == now {
        return None;
    }
    let (golden, now): (Vec<&str>, Vec<&str>) = (golden.lines().collect(), now.lines().collect());
    let first = golden.iter().zip(&now).position(|(a, b)| a != b);
    let first = first.unwrap_or(golden.len().min(now.len()));
    let mut out = String::new();
    for line in first..(first + 3).min(golden.len().max(now.len())) {
        for (sign, text) in [('-', golden.get(line)), ('+', now.get(line))] {
            if let Some(text) = text {
                let _ = writeln!(out, "{:>5} {sign} {text}", line + 1);
            }
        }
    }
    Some(out)
}

#[track_caller]
fn assert_all_ok(results: Vec<Result<(), String>>) {
    let wrong: Vec<String> = results.into_iter().filter_map(Result::err).collect();
    assert!(wrong.is_empty(), "{}", wrong.join("\n\n"));
}

fn narration(lesson: &dyn AnyLesson, link: &Link) -> String {
    let trace = lesson.run(link);
    assert_eq!(trace.complaints, [], "{link}");
    transcript(link, &trace)
}

#[test]
fn the_default_story_of_every_pattern() {
    let one = |lesson: &dyn AnyLesson| {
        let name = lesson.about().name;
        check_optional(name, "story.txt", &narration(lesson, &Link::of(name)))
    };
    assert_all_ok(catalog().iter().map(one).collect());
}

/// Checks the default stories in the export formats of other tools.
#[test]
fn the_default_story_of_every_pattern_for_mermaid_and_shiviz() {
    let mut results = Vec::new();
    for lesson in catalog().iter() {
        let name = lesson.about().name;
        let link = Link::of(name);
        let trace = lesson.run(&link);
        results.push(check_optional(name, "story.mmd", &mermaid(&link, &trace)));
        results.push(check_optional(name, "story.shiviz.log", &shiviz(&trace)));
    }
    assert_all_ok(results);
}

#[test]
fn experiments_with_a_golden_file_match_it() {
    let mut results = Vec::new();
    for lesson in catalog().iter() {
        let name = lesson.about().name;
        let mut numbers = BTreeMap::new();
        let mut checked = 0;
        for experiment in lesson.tables().experiments {
            let number = numbers.entry(experiment.purpose).or_insert(0);
            *number += 1;
            let file = match experiment.purpose {
                ExperimentPurpose::Claim(claim) => format!("{name}/claim_{claim}_{number}.txt"),
                ExperimentPurpose::Mistake => format!("{name}/mistake_{number}.txt"),
            };
            if path_of(&file).exists() {
                let link = support::link(lesson, experiment.query);
                let narrated = narration(lesson, &link);
                let text = format!("{}\n{}\n\n{narrated}", experiment.title, experiment.watch);
                results.push(check(&file, &text));
                checked += 1;
            }
        }
        assert!(checked >= 2 || !has_quotas(name), "{name} has {checked} golden experiments");
    }
    assert_all_ok(results);
}

/// Returns the links that are already pinned, followed by any new ones. Pinned links are never
/// removed.
fn pinned(lesson: &dyn AnyLesson) -> Vec<Link> {
    let file = folder(lesson.about().name).join("digests.txt");
    let pinned = fs::read_to_string(file).unwrap_or_default();
    let link = |line: &str| line.splitn(3, ' ').nth(2).map(Link::parse);
    let mut links: Vec<Link> = pinned.lines().filter_map(link).collect();
    let random = if links.is_empty() { RANDOM } else { 0 };
    for link in links_to_pin(lesson, random) {
        if !links.iter().any(|pinned| pinned.same_run(&link)) {
            links.push(link);
        }
    }
    links
}

/// Returns links for the stories, every choice of every parameter, every disabled rule, and message
/// loss and duplication. The choices include every delay distribution. Also adds `random` random
/// experiments.
fn links_to_pin(lesson: &dyn AnyLesson, random: u64) -> Vec<Link> {
    let name = lesson.about().name;
    let mut links = stories(lesson);
    let params = lesson.params();
    let (defaults, _) = params.resolve(&[]);
    for param in params.iter() {
        let (Kind::Choice(words) | Kind::Subset(words)) = param.kind else { continue };
        for (word, _) in
            words.iter().filter(|word| defaults.get(param.name) != Value::Choice(word.0))
        {
            links.push(Link::of(name).with_param(param.name, Some(word)));
        }
    }
    for query in ["loss=20%&seed=3", "dup=50%&seed=4", "loss=10%&dup=10%&seed=9007199254740991"] {
        links.push(support::link(lesson, query));
    }
    for number in 0..random {
        let mut rng = seeded_rng(0x601d, number);
        let base = random_link(lesson, Rules::MaybeOff, &mut rng);
        let trace = lesson.run_within(&base, EVENTS);
        links.push(with_random_interventions(lesson, &base, &trace, 12, &mut rng));
    }
    links
}

/// Number of random experiments pinned per pattern.
const RANDOM: u64 = 38;

/// Number of events pinned per link. Every browser reruns them all, and without a limit the longest
/// runs of one pattern would dominate the test time.
const EVENTS: u32 = 3_000;

/// Each line has the short digest of a shared link, the digest of the full text, and the link.
#[test]
fn native_digests_match_the_golden_files() {
    let one = |lesson: &dyn AnyLesson| {
        let mut text = String::new();
        for link in pinned(lesson) {
            let trace = lesson.run_within(&link, EVENTS);
            let _ = writeln!(text, "{} {:016x} {link}", digest(&trace), trace.digest());
        }
        assert!(text.lines().count() >= 20);
        check(&format!("{}/digests.txt", lesson.about().name), &text)
    };
    assert_all_ok(catalog().iter().map(one).collect());
}

#[test]
fn a_difference_is_shown_by_its_first_lines() {
    for (golden, now, expected) in [
        ("a\nb\n", "a\nb\n", None),
        ("a\nb\n", "a\nc\n", Some("    2 - b\n    2 + c\n")),
        ("a\n", "a\nb\n", Some("    2 + b\n")),
    ] {
        assert_eq!(difference(golden, now).as_deref(), expected);
    }
}

/// The home page numbers a bookmark with this table.
#[test]
fn the_home_page_has_the_length_of_every_chapter() {
    let path = concat!(env!("CARGO_MANIFEST_DIR"), "/src/guide/texts/chapter_lengths.txt");
    let mut lines = Vec::new();
    for lesson in patternscope::patterns::catalog().iter() {
        let chapters = lesson.storyboard().map_or(&[][..], |storyboard| storyboard.chapters);
        let lengths: String = chapters.iter().map(|it| format!(" {}", it.parts.len())).collect();
        lines.push(format!("{}{lengths}\n", lesson.about().name));
    }
    lines.sort();
    if std::env::var_os("UPDATE").is_some_and(|update| update == "1") {
        fs::write(path, lines.concat()).expect("a writable table");
    }
    let table = fs::read_to_string(path).expect("the table").replace("\r\n", "\n");
    assert_eq!(table, lines.concat(), "{UPDATE_HINT}");
}
