//! Watches the short story in which **Break it** tells its counterexample.

use super::*;
use crate::runs::fault_search::without_each_rule;
use fault_search::Search;
use lesson::run::trace::{RecordKind, VerdictStatus};
use session::Play;
use session::found_run::story_link;

/// Number of random runs in a search. It is enough for most rules and guarantees.
const RUNS: u32 = 200;

/// Returns links that the search finds with a rule off, or for a guarantee that may fail.
fn findings(lesson: &dyn AnyLesson) -> Vec<Link> {
    let default = Link::of(lesson.about().name);
    let verdicts = lesson.run(&default).verdicts;
    let allowed = verdicts.iter().filter(|it| it.promised.is_err() && it.when != "sometimes");
    let mut searches: Vec<_> = allowed.map(|it| (default.clone(), vec![it.name.into()])).collect();
    searches.extend(without_each_rule(lesson).into_iter().map(|(_, link)| (link, Vec::new())));
    let search = |(link, wanted): &(Link, Vec<String>)| {
        Some(Search::new(lesson, link, wanted, RUNS).finish().found?.link)
    };
    let found: Vec<Link> =
        searches.iter().filter_map(search).take(effort::by_level(1, 6, 99)).collect();
    assert!(!found.is_empty(), "nothing found in {default}");
    found
}

fn check_story(lesson: &dyn AnyLesson, found: Link) -> Vec<String> {
    let start = open(story_link(lesson, &found).unwrap_or_else(|| panic!("{found} has no story")));
    let (clips, end) = watch(&start, Action::Play(Play::Toggle));
    let VerdictStatus::Broken(failure, _) = end.story().found_verdict().unwrap().status else {
        panic!("{} holds", start.link)
    };
    let told = start.trace.parts.iter().find(|part| part.name == "found-failure");
    assert_eq!(told.and_then(|part| part.trigger_event), Some(failure), "{}", start.link);
    assert!(!end.trace.record(end.cursor()).violated_guarantees.is_empty(), "{}", start.link);
    assert_eq!(end.story().found_time(), open(found).story().found_time());
    assert!(clips.iter().all(|session| session.story().question().is_none()));
    assert!(start.trace.parts.iter().all(|part| part.title != "What is not repaired"));
    let read = clips.iter().filter(|it| it.transport.is_in_reading_pause()).map(|it| it.cursor());
    let stops: Vec<u32> = start.story().stops().iter().map(|stop| stop.event).collect();
    assert!(read.chain([end.cursor()]).eq(stops), "{} does not rest at each part", start.link);
    ways::faults(LAPTOP, &start.link)
}

#[test]
fn a_counterexample_plays_from_its_start_to_the_failure_by_the_rules_of_motion() {
    check_patterns(|lesson| {
        findings(lesson).into_iter().flat_map(|found| check_story(lesson, found)).collect()
    });
}

#[test]
fn the_story_has_a_sentence_at_the_fault_each_request_and_the_failure() {
    let link = "quorum?r=2&w=2&latency=constant&skip=all&note=breaks.fresh\
                &do=1ms.split.A,B~2ms.write.A.latex~100ms.read.D";
    let session = at(link);
    let parts = &session.trace.parts;
    let titles: Vec<_> = parts.iter().map(|part| part.title).collect();
    let write = "Doctor 1 records “latex” at Clinic A";
    let read = "Doctor 2 opens the chart at Clinic D";
    assert_eq!(titles, ["The network splits", write, read, "The failure"]);
    assert!(parts[1].text.contains("latex") && parts[1].text.contains("is saved"), "{parts:?}");
    assert_eq!(session.trace.record(parts[2].trigger_event.unwrap()).kind, RecordKind::Command);
    let (_, end) = watch(&session, Action::Play(Play::Toggle));
    assert_eq!(press(&end, Play::Toggle).cursor(), session.cursor(), "Play starts over");
    let (settings, remedy) =
        end.story().fix_by_resetting(catalog().get("quorum").unwrap()).unwrap_or_default();
    assert!(settings.contains("= 3"), "{settings}");
    let (_, kept) = watch(&open(remedy), Action::Play(Play::Toggle));
    assert!(
        kept.story().follows_found_run_story()
            && kept.story().is_at_story_end()
            && kept.story().found_time().is_none()
    );
}

#[test]
fn a_chapter_that_breaks_is_told_as_a_counterexample_and_again_as_the_chapter() {
    let chapter = at("quorum?chapter=1");
    let noted = Link { notes: vec!["breaks.fresh".into()], origin: None, ..chapter.link.clone() };
    let told = press(&chapter, Action::Open(Box::new(noted)));
    assert!(told.story().follows_found_run_story() && told.chapter().is_none());
    assert!(press(&told, Action::Open(Box::new(chapter.link))).chapter().is_some());
}

#[test]
fn the_election_before_the_first_request_is_one_fast_forward() {
    let start = at("state-machine-replication?off=compare-logs&skip=all&note=breaks.complete\
                    &do=1.618s.remove.B.B~1.67s.remove.B.C");
    let (clips, _) = watch(&start, Action::Play(Play::NextPart));
    let request = start.trace.records.iter().position(|it| it.kind == RecordKind::Command).unwrap();
    let mut early =
        clips.iter().filter(|it| it.clip().is_some_and(|it| (it.to as usize) < request));
    assert_eq!(start.cursor(), 0);
    assert!(
        early.clone().count() > 0 && early.all(|it| it.transport.fast_forward_label().is_some())
    );
}
