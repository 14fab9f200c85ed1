//! Checks that the manual names every flag, every field of the JSON document and every grading
//! column.

use crate::docs::assert_no_problems;
use crate::docs::manual::Page;
use export::json::Document;
use grading::hand_in::CSV_HEADER;
use lesson::link::Link;
use patternscope::patterns::catalog;
use regex::Regex;
use serde_json::Value;
use session::Session;
use std::collections::BTreeSet;
use std::process::Command;

/// Objects whose keys depend on the pattern.
const MAPS: [&str; 2] = ["metrics", "clock"];

fn flags(text: &str) -> BTreeSet<String> {
    let flag = Regex::new(r"--[a-z][a-z-]*").expect("a valid expression");
    flag.find_iter(text).map(|found| found.as_str().to_owned()).collect()
}

fn collect_fields(value: &Value, fields: &mut BTreeSet<String>) {
    match value {
        Value::Array(items) => items.iter().for_each(|item| collect_fields(item, fields)),
        Value::Object(object) => {
            for (name, value) in object {
                fields.insert(name.clone());
                if !MAPS.contains(&name.as_str()) {
                    collect_fields(value, fields);
                }
            }
        }
        _ => {}
    }
}

#[track_caller]
fn assert_documented(path: &str, names: impl IntoIterator<Item = String>) {
    let spans = Page::open(path).spans;
    let missing = names.into_iter().filter(|name| !spans.contains(name));
    assert_no_problems(&missing.map(|name| format!("{path} omits `{name}`")).collect::<Vec<_>>());
}

#[test]
fn the_documented_flags_are_those_of_help() {
    let help = Command::new(env!("CARGO_BIN_EXE_patternscope")).arg("--help").output();
    let mut offered = flags(&String::from_utf8_lossy(&help.expect("the command runs").stdout));
    offered.insert("--help".to_owned());
    let mut spans = Page::open("docs/command-line.md").spans;
    spans.retain(|span| span.starts_with("--"));
    assert_eq!(flags(&spans.join(" ")), offered, "left: docs/command-line.md, right: --help");
}

#[test]
fn every_field_of_the_json_document_is_documented() {
    let catalog = catalog();
    let stories = catalog.listed().iter().map(|listed| Link::of(listed.about.name));
    // Some fields appear only after a complaint, a held message or a partition.
    let disturbed = Link::parse("quorum?r=99&do=0.hold.A-B.1~1ms.split.D");
    let mut fields = BTreeSet::new();
    for link in stories.chain([disturbed]) {
        let trace = catalog.run(&link).expect("a known pattern");
        let session = Session::open(&catalog, link.clone()).expect("a known pattern");
        let document = session.story().append_story(Document::new(&link, &trace));
        collect_fields(&serde_json::to_value(document).expect("valid JSON"), &mut fields);
    }
    assert_documented("docs/json.md", fields);
}

#[test]
fn every_grading_column_is_documented() {
    assert_documented("docs/teaching-reference.md", CSV_HEADER.split(',').map(str::to_owned));
}
