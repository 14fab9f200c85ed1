//! Checks that every story stays true when a setting above the scene changes. `walk.rs` checks
//! the adaptive story, `placed.rs` the chapter that the page shows, and each complete pattern
//! has a file with its oracle.

mod brevity;
mod changes;
mod coincidences;
mod cold_opening;
mod design_choices;
mod failure_detector;
mod fate;
mod federated_query;
mod idempotency;
mod inserted_parts;
mod kept_lesson;
mod kept_place;
mod leader_follower;
mod lease;
mod navigation;
mod oracle;
mod placed;
mod playback;
mod quorum;
mod recovery;
mod sharding;
mod state_machine_replication;
mod stored_places;
mod told_causes;
mod two_phase_commit;
mod typed_links;
mod vector_clock;
mod version_vector;
pub(super) mod walk;
mod what_if;

use super::sentences::false_sentences;
use crate::scenes::Problems;
use lesson::AnyLesson;
use lesson::draw::Room;
use lesson::link::Link;
use oracle::Oracle;
use session::{Session, Set};
use test_catalog::{catalog, has_quotas, is_complete};
use view::stage;

const ORACLES: &[(&str, Oracle)] = &[
    ("failure-detector", failure_detector::ORACLE),
    ("federated-query", federated_query::ORACLE),
    ("idempotency", idempotency::ORACLE),
    ("leader-follower", leader_follower::ORACLE),
    ("lease", lease::ORACLE),
    ("quorum", quorum::ORACLE),
    ("sharding", sharding::ORACLE),
    ("state-machine-replication", state_machine_replication::ORACLE),
    ("two-phase-commit", two_phase_commit::ORACLE),
    ("vector-clock", vector_clock::ORACLE),
    ("version-vector", version_vector::ORACLE),
];

/// Returns the faults of each story that one change in a chapter leads to.
fn walk(lesson: &dyn AnyLesson, oracle: Option<&Oracle>) -> Vec<String> {
    let (mut all, mut layout) = (Vec::new(), Problems::default());
    let links = walk::changed_links(lesson);
    let name = lesson.about().name;
    if is_complete(name) {
        assert!(oracle.is_some(), "list the oracle of {name} in ORACLES");
    }
    assert!(links.len() >= 10 || !has_quotas(name), "{name} has only {} stories", links.len());
    for link in effort::thin(8, links) {
        let trace = lesson.run(&link);
        let session = open(link.clone());
        let mut faults = false_sentences(&trace);
        faults.extend(placed::faults(&session));
        if let Some(oracle) = oracle {
            faults.extend(walk::faults(oracle, &trace));
            faults.extend(walk::page_faults(oracle, &link));
            faults.extend(placed::oracle_faults(oracle, &session));
        } else {
            faults.extend(walk::untold_violations(&without_chapter(session.clone()).trace));
        }
        all.extend(faults.iter().map(|fault| format!("{link}\n    {fault}")));
        for stop in session.story().stops() {
            let direction = session.story().scene_options_at(stop.event, stop.parts[0].name);
            let scene = |room| stage::scene(&session.trace, stop.event, room, &direction);
            for scene in Room::ALL.into_iter().filter_map(scene) {
                layout.check(&scene, &trace, &format!("{link} at {}", stop.event));
            }
        }
    }
    all.extend(layout.examples());
    all
}

#[test]
fn every_story_is_true_after_any_change_of_a_setting_above_the_scene() {
    let catalog = catalog();
    let lessons: Vec<_> = catalog.iter().collect();
    let faults = crate::parallel_map(&lessons, |lesson| {
        let found = ORACLES.iter().find(|(name, _)| *name == lesson.about().name);
        walk(*lesson, found.map(|(_, oracle)| oracle))
    });
    let faults = faults.concat();
    assert!(faults.is_empty(), "{} faults:\n{}", faults.len(), faults.join("\n"));
}

fn open(link: Link) -> Session {
    Session::open(&catalog(), link).unwrap()
}

/// Opens `link` with its adaptive story.
fn adaptive(link: Link) -> Session {
    testing::page::by_button(&catalog(), link)
}

/// Returns the run of `session` with its adaptive story.
fn without_chapter(session: Session) -> Session {
    adaptive(session.link.with_origin(None))
}

#[test]
fn setting_an_option_back_leads_back_to_the_chapter() {
    let catalog = catalog();
    for lesson in catalog.iter() {
        let storyboard = lesson.storyboard().unwrap();
        for chapter in storyboard.chapters {
            let start = open(chapter.link(lesson.about().name));
            let (params, values) = (&start.declared.params, &start.declared.values);
            for param in storyboard.shown_settings.iter().filter_map(|(name, _)| params.get(name)) {
                let lesson::Kind::Choice(options) = param.kind else { continue };
                let set = |session: &Session, text: String| {
                    session.update(&catalog, Set::Param(param.name, Some(text)))
                };
                for (option, _) in options.iter().filter(|_| param.applies(values)) {
                    let changed = set(&start, option.to_string());
                    let back = set(&changed, param.text(values.get(param.name)));
                    let script = |it: &Session| {
                        (it.link.interventions.clone(), it.link.skipped_lines.clone())
                    };
                    assert_eq!(script(&back), script(&start), "{}", changed.link);
                }
            }
        }
    }
}

#[test]
fn a_changed_story_colors_its_names() {
    let session = open(Link::parse("quorum?r=4"));
    let passages =
        session.story().passages("Clinic C tells Doctor 2 about both. Clinic Cs does not.");
    let colored = passages.iter().filter(|it| it.color.is_some());
    let colored: Vec<_> = colored.map(|it| (it.text, it.node.is_some())).collect();
    assert_eq!(colored, [("Clinic C", true), ("Doctor 2", false)]);
}

#[test]
fn a_name_that_begins_with_another_is_colored_whole() {
    let session = open(Link::parse("federated-query?chapter=2"));
    let passages = session.story().passages("Feed B cannot send to Feed B replica.");
    let names: Vec<_> = passages.iter().filter_map(|it| Some((it.text, it.node?))).collect();
    let node = |code| session.trace.node_by_code(code).unwrap();
    assert_eq!(names, [("Feed B", node("FB1")), ("Feed B replica", node("FB2"))]);
}

#[test]
fn json_appends_the_questions_and_lists_the_ending_last() {
    let link = Link::parse("quorum?w=5");
    let trace = catalog().run(&link).unwrap();
    let document = export::json::Document::new(&link, &trace);
    let text = serde_json::to_string(&document).unwrap();
    assert!(text.rfind("\"questions\":") > text.rfind("\"digest\":"));
    let json: serde_json::Value = serde_json::from_str(&text).unwrap();
    assert_eq!(json["captions"].as_array().unwrap().last().unwrap()["id"], "ending");
    let questions = json["questions"].as_array().unwrap();
    let read = questions.iter().find(|question| question["part"] == "read").unwrap();
    let answer = &read["options"][read["answer"].as_u64().unwrap() as usize];
    assert!(answer.as_str().unwrap().contains("never confirmed"), "{read}");
    assert!(
        read["explanation"].is_string() && read["answered_by"].as_u64() > read["event"].as_u64()
    );
}
