//! Checks **Break it**'s table of causes, and the stories that it gives to runs of a known cause.

use super::without_each_rule;
use lesson::link::Link;
use lesson::run::trace::{RecordKind, StoryPart};
use session::Session;
use session::evidence::Rule;
use test_catalog::catalog;

const CAUSES: &str = include_str!("../../../crates/session/src/story/found/causes.txt");

fn open(link: &str) -> Session {
    Session::open(&catalog(), Link::parse(link)).expect("a known pattern")
}

fn named<'s>(session: &'s Session, id: &str) -> Vec<&'s StoryPart> {
    session.trace.parts.iter().filter(|part| part.name == id).collect()
}

/// Returns the pattern and the name of each section.
fn sections() -> Vec<(&'static str, &'static str)> {
    CAUSES.lines().filter_map(|line| line.strip_prefix("# ")?.split_once(' ')).collect()
}

#[test]
fn every_line_can_be_read() {
    let lines = CAUSES.lines().filter(|line| !line.is_empty() && !line.starts_with("# "));
    for line in lines {
        assert!(Rule::parse(line.trim_start_matches("or ")).is_some(), "{line}");
    }
}

#[test]
fn the_sections_are_those_of_the_rules() {
    let catalog = catalog();
    for (pattern, name) in sections() {
        let story = catalog.get(pattern).and_then(|lesson| lesson.story()).expect(pattern);
        let is_shared = ["always", "otherwise"].contains(&name);
        assert!(is_shared || story.rule_off_text(name).is_some(), "{pattern} has no rule {name}");
    }
}

#[test]
fn a_forgotten_promise_is_told_at_the_restart_and_at_the_accept_that_breaks_it() {
    let session = open(
        "paxos?off=save-promise&skip=all&note=breaks.agreement&do=40ms.propose.M.purple~\
         40ms.propose.T.gold~50ms.crash.A~52ms.restart.A~55.802ms.crash.C~58ms.restart.C",
    );
    let fact =
        |part: &&StoryPart| session.trace.record(part.trigger_event.unwrap()).notes[0].fact_id;
    let causes = named(&session, "found-cause");
    assert_eq!(causes.iter().map(fact).collect::<Vec<_>>(), ["forgot", "forgot", "accepted"]);
    assert!(causes[0].text.starts_with("Acceptor A restarts, and has forgotten"), "{causes:?}");
    assert!(named(&session, "fault-restart").is_empty());
}

#[test]
fn a_lost_like_is_explained_with_the_clocks_of_the_scene() {
    let session = open(
        "vector-clock?merge=last-writer-wins&do=105ms.like.S1.C~105ms.like.S2.D&skip=all\
         &note=breaks.complete",
    );
    let text = &named(&session, "found-failure")[0].text;
    assert!(text.contains("later timestamp") && text.contains("[1, 1]"), "{text}");
    assert!(!text.contains("[2, 2]"), "{text}");
}

#[test]
fn a_stale_hit_is_blamed_on_what_kept_the_delete_away() {
    for (fault, cause) in [("", "overtakes"), ("~0.drop.B-C.1", "never reaches")] {
        let late = if fault.is_empty() { "289ms" } else { "400ms" };
        let session = open(&format!(
            "caching?skip=all&note=breaks.fresh\
             &do=72ms.read.A~278ms.write.B.30~{late}.read.A{fault}"
        ));
        let causes = named(&session, "found-cause");
        let told: Vec<String> = causes.iter().map(|it| [it.title, &it.text].concat()).collect();
        assert!(told.len() == 1 && told[0].contains(cause), "{told:?}");
    }
}

#[test]
fn a_rule_that_the_failure_does_not_need_is_not_blamed() {
    let interventions =
        "do=3ms.split.A~5ms.write.A.penicillin~21ms.read.E&skip=all&note=breaks.fresh";
    let texts = |off: &str| {
        let session = open(&format!("quorum?r=1&w=1{off}&{interventions}"));
        session.trace.parts.iter().map(|part| part.text.clone()).collect::<Vec<_>>()
    };
    assert_eq!(texts("&off=count-once"), texts(""));
    assert!(texts("").concat().contains("R + W = 2"));
}

#[test]
fn a_story_about_a_first_misstep_plays_on_to_the_harm() {
    let session = open(
        "two-phase-commit?force=30ms&off=log-then-vote&skip=all&note=breaks.logged\
         &do=3ms.collect.C.N1.1000~16.719ms.crash.N1",
    );
    let last = session.trace.parts.last().unwrap();
    let broken = &session.trace.record(last.trigger_event.unwrap()).violated_guarantees;
    let names: Vec<_> = broken.iter().map(|it| session.trace.verdicts[*it as usize].name).collect();
    assert_eq!((last.name, names), ("found-harm", vec!["money"]));
}

#[test]
fn a_later_violation_with_another_cause_is_not_told_as_the_harm() {
    let session = open(
        "failure-detector?off=two-thresholds&do=10.579203s.split.S2&skip=all&note=breaks.founded",
    );
    let failure = session.trace.parts.last().unwrap();
    let later = &session.trace.records[failure.trigger_event.unwrap() as usize + 1..];
    assert_eq!(failure.name, "found-failure");
    assert!(later.iter().any(|record| !record.violated_guarantees.is_empty()));
}

#[test]
fn each_request_is_titled_with_its_own_sentence() {
    let session = open(
        "isolation?skip=all&note=breaks.serializable\
         &do=2ms.sell.B.cats.2~5ms.sell.A.adults.2~5ms.commit.A~7ms.commit.B",
    );
    let requests = session.trace.records.iter().filter(|it| it.kind == RecordKind::Command);
    let captions: Vec<_> = requests.map(|record| record.text.trim_end_matches('.')).collect();
    let titles: Vec<_> = named(&session, "found-request").iter().map(|part| part.title).collect();
    assert_eq!((titles.len(), titles), (4, captions));
}

/// Returns the words after the last placeholder of each sentence about this rule.
fn endings(pattern: &str, rule: &str) -> impl Iterator<Item = &'static str> {
    let heading = format!("# {pattern} {rule}\n");
    let section = CAUSES.split("\n\n").find(|section| section.starts_with(&heading));
    let lines = section.unwrap_or_default().lines().skip(1);
    lines.filter_map(|line| line.rsplit(['}', '|']).next()).filter(|ending| ending.len() > 1)
}

/// The story falls back on a rule's general text if no line of its section fits the run.
#[test]
fn the_example_of_every_rule_is_told_with_a_cause_of_its_own() {
    let mut problems = Vec::new();
    for lesson in catalog().iter() {
        for (rule, link) in without_each_rule(lesson) {
            let Some(general) = lesson.story().and_then(|it| it.rule_off_text(rule.line)) else {
                continue;
            };
            let query =
                format!("{}&off={}&note=breaks.{}", rule.run, rule.line, rule.protected_guarantee);
            let link = Link::parse(&format!("{}?{query}", link.pattern));
            let story = Session::open(&catalog(), link.clone()).unwrap().story().printed_story();
            let is_told = endings(&link.pattern, rule.line).any(|ending| story.contains(ending));
            if story.contains(general.text) || !is_told {
                problems.push(story);
            }
        }
    }
    assert!(problems.is_empty(), "{}", problems.join("\n"));
}
