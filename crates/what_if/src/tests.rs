//! Tests edits of quorum's chapter 2. `tests/runs/stories/what_if.rs` checks the cards of all
//! patterns.

use crate::runs::{self, LongRuns};
use crate::scripts::{ScriptLocation, unedited_link};
use crate::{ChangedRun, first_difference, parse_timed_skip, tell};
use crate::{ConditionalRequests, Edits, FaultTexts, NoChangeExplainer, PartWriters};
use lesson::AnyLesson;
use lesson::link::Link;
use lesson::run::Trace;
use sim::time::Time;
use std::rc::Rc;

const CHAPTER: ScriptLocation = (1, None);
/// Leaves too few replicas for any quorum.
const OUTAGE: &str = "do=0.crash.B~0.crash.C~0.crash.D";

fn lesson() -> &'static dyn AnyLesson {
    quorum::guide::lesson()
}

fn link(query: &str) -> Link {
    Link::parse(&format!("quorum?{query}"))
}

fn edited(query: &str) -> (Trace, Edits) {
    let link = link(query);
    let trace = lesson().run(&link);
    assert_eq!(trace.complaints, [], "{query}");
    let edits = Edits::find(lesson(), CHAPTER, &link, &trace);
    (trace, edits.expect("a chapter"))
}

fn changed_results(query: &str) -> usize {
    let (trace, edits) = edited(query);
    let comparison = edits.comparison(lesson().story().expect("a story"), &trace);
    comparison.edited_outcomes.iter().filter(|outcome| comparison.is_changed(outcome)).count()
}

#[test]
fn a_setting_above_the_scene_is_no_edit() {
    for query in ["", "r=4"] {
        let (_, edits) = edited(query);
        assert!(!edits.has_what_if_card() && edits.baseline.is_none(), "{query}");
    }
}

#[test]
fn interventions_are_sorted_into_faults_requests_and_idle_ones() {
    let (_, edits) = edited("do=0.restart.B~1ms.crash.B~2ms.read.A");
    let indices = [&edits.ineffective_faults, &edits.faults, &edits.requests]
        .map(|additions| Vec::from_iter(additions.iter().map(|it| it.index)));
    assert_eq!(indices, [[0], [1], [2]]);
    assert!(edits.first_unscripted_event.is_some(), "the script has no such request");
}

#[test]
fn the_baseline_keeps_the_settings_and_lacks_the_faults() {
    let (trace, edits) = edited("r=4&do=1ms.crash.B");
    let baseline = edits.baseline.as_deref().expect("a baseline");
    assert_eq!(first_difference(baseline, &lesson().run(&link("r=4"))), None);
    assert_eq!(first_difference(baseline, &trace), Some(edits.first_effect_event()));
}

#[test]
fn only_a_result_that_differs_from_the_baseline_has_changed() {
    assert_eq!(changed_results(""), 0);
    assert_eq!(changed_results("do=0.dup.A-B.1"), 0);
    assert!(changed_results(OUTAGE) > 0);
}

#[test]
fn a_harmless_fault_is_explained_by_what_it_meets() {
    let (trace, edits) = edited("do=0.dup.A-B.1");
    let story = lesson().story().expect("a story");
    let texts = FaultTexts { story, trace: &trace };
    let baseline = edits.baseline.as_deref().expect("a baseline");
    let text =
        NoChangeExplainer { texts, baseline }.explain(&edits, edits.comparison(story, &trace));
    let message = edits.faults[0].message(&trace).expect("a message");
    let text = text.expect("an explanation");
    assert!(text.contains(&texts.quoted_message(message)), "{text}");
}

#[test]
fn a_fault_gets_its_part_only_from_the_writers() {
    let (trace, edits) = edited("do=1ms.crash.B");
    let title = FaultTexts { story: lesson().story().expect("a story"), trace: &trace }
        .title(&edits.faults[0]);
    let link = &link("do=1ms.crash.B");
    let run = ChangedRun { lesson: lesson(), place: CHAPTER, link, trace: &trace, edits: &edits };
    for writers in [None, Some(PartWriters::ALL)] {
        let telling = tell(lesson().story().expect("a story"), run, writers);
        assert_eq!(telling.lacks_outcomes, writers.is_none());
        assert_eq!(telling.parts.iter().any(|part| part.title == title), writers.is_some());
    }
}

#[test]
fn a_stalled_request_is_kept_as_the_chapters_own_and_can_be_released() {
    let faulty = link("do=0.crash.A");
    let requests = ConditionalRequests::of(lesson(), Some(CHAPTER), &faulty);
    let kept = requests.pin_requests_after(lesson(), faulty.clone(), Time(0));
    assert!(
        kept.interventions.len() > 1 && kept.skipped_lines.len() == kept.interventions.len() - 1,
        "{kept}"
    );
    let trace = lesson().run(&kept);
    let edits = Edits::find(lesson(), CHAPTER, &kept, &trace);
    assert_eq!(edits.expect("a chapter").additions().count(), 1);
    assert_eq!(requests.unpin_requests_after(lesson(), kept, Time(0)), faulty);
}

#[test]
fn the_two_latest_baselines_are_reused() {
    let run = |query| runs::baseline(lesson(), &link(query));
    let [first, second] = ["r=1", "r=2"].map(run);
    assert!(Rc::ptr_eq(&first, &run("r=1")));
    run("r=4");
    assert!(Rc::ptr_eq(&first, &run("r=1")));
    assert!(!Rc::ptr_eq(&second, &run("r=2")));
}

#[test]
fn an_attempt_names_each_long_run_until_it_has_them_all() {
    let reads = Vec::from_iter((1..=80).map(|second| format!("{second}s.read.A")));
    let long = link(&format!("do={}", reads.join("~")));
    let work = || [&link("r=1"), &long].map(|it| runs::baseline(lesson(), it).digest());
    let mut provided = LongRuns::default();
    assert_eq!(provided.attempt(work), Err(long.clone().into()));
    provided.add(&long, lesson().run(&long));
    assert_eq!(
        provided.attempt(work),
        Ok([&link("r=1"), &long].map(|it| lesson().run(it).digest()))
    );
}

#[test]
fn a_place_that_the_story_lacks_has_no_link() {
    assert!(unedited_link(lesson(), CHAPTER).is_some_and(|own| own.same_run(&link(""))));
    assert_eq!(unedited_link(lesson(), (99, None)), None);
    assert_eq!(unedited_link(lesson(), (1, Some(99))), None);
}

#[test]
fn only_a_skip_with_a_time_is_a_timed_line() {
    assert_eq!(parse_timed_skip("9.1.1s"), Some((9, Time(1_100_000))));
    for other in ["9", "all", "9.1", "x.1s"] {
        assert_eq!(parse_timed_skip(other), None, "{other}");
    }
}
