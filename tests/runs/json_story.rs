//! Tests the field `story` of `--json`, which holds the parts and questions of `--story`.

use super::command::{command, stdout};
use export::json::Document;
use lesson::link::Link;
use patternscope::patterns::catalog;
use serde_json::{Value, json};

fn document(link: &str) -> Value {
    serde_json::from_str(&stdout(&command(&["--json", link]))).expect("one JSON document")
}

fn parts(document: &Value) -> &[Value] {
    document["story"].as_array().expect("a list")
}

fn part<'d>(document: &'d Value, id: &str) -> &'d Value {
    parts(document).iter().find(|part| part["id"] == id).expect(id)
}

fn right_answer(part: &Value) -> Option<&str> {
    let question = &part["question"];
    question["options"][question["answer"].as_u64()? as usize].as_str()
}

#[test]
fn the_story_follows_the_released_fields() {
    let link = Link::of("quorum");
    let trace = catalog().run(&link).expect("a known pattern");
    let released = serde_json::to_string(&Document::new(&link, &trace)).expect("JSON");
    let printed = stdout(&command(&["--json", "quorum"]));
    let (before, _) = printed.split_once(",\"story\":").expect("the field");
    assert_eq!(format!("{before}}}"), released);
}

#[test]
fn every_pattern_exports_its_chapter_with_a_question_and_without_markup() {
    for lesson in catalog().iter() {
        let name = lesson.about().name;
        let storyboard = lesson.storyboard().expect(name);
        let chapter = &storyboard.chapters[1];
        let document = document(&chapter.link(name).to_url_safe());
        let ids: Vec<_> = parts(&document).iter().filter_map(|it| it["id"].as_str()).collect();
        assert_eq!(ids, chapter.parts.iter().map(|part| part.id).collect::<Vec<_>>(), "{name}");
        assert!(parts(&document).iter().any(|part| right_answer(part).is_some()), "{name}");
        assert!(!document["story"].to_string().contains("[["), "{name}");
    }
}

#[test]
fn an_answer_follows_the_settings() {
    for (link, answer) in [("quorum", "No"), ("quorum?r=2&note=chapter.2", "Yes")] {
        let document = document(link);
        let asking = part(&document, "asks-every-clinic");
        assert!(right_answer(asking).expect(link).starts_with(answer), "{asking}");
        assert!(asking["question"]["explanation"].is_string(), "{asking}");
    }
}

#[test]
fn a_further_run_is_told_at_its_own_link() {
    let chapter = document("quorum");
    let further = part(&chapter, "choose-quorums");
    assert!(further["event"].is_null() && further["text"].is_null(), "{further}");
    let played = document(further["runs"][0]["link"].as_str().expect("a link"));
    assert!(part(&played, "choose-quorums")["text"].is_string());
}

#[test]
fn a_part_names_its_event_in_a_changed_chapter_and_in_any_other_run() {
    for (link, id, node) in [
        ("2pc?do=29.544ms.crash.C&note=chapter.2", "fault-added", "C"),
        ("quorum?workload=busy&do=1ms.crash.E", "crash", "E"),
    ] {
        let document = document(link);
        let index = part(&document, id)["event"].as_u64().expect(link);
        let event = &document["events"][index as usize];
        assert_eq!((&event["kind"], &event["node"]), (&json!("fault"), &json!(node)), "{link}");
    }
}
