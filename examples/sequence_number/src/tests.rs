//! Tests the pattern with the shared helpers: its rule, its guarantee, its scenes and its chapter.

use crate::draw::{POSTER, Room, layout_problems};
use crate::guide::{PROFILE, Pattern};
use crate::lesson::{AnyLesson, Direction, Entry, Lesson};
use ::lesson::link::Link;
use ::lesson::run::Trace;
use testing::support::{self, Rules};
use testing::{badges, rules, run};
use view::stage;

const LESSON: &dyn AnyLesson = &Entry::<Pattern>::new();

impl testing::Tested for Pattern {}

/// Returns seeded runs with random settings and faults.
fn random_runs(rules: Rules) -> impl Iterator<Item = (Link, Trace)> {
    (0..100).map(move |number| {
        let mut rng = support::seeded_rng(46, number);
        let base = support::random_link(LESSON, rules, &mut rng);
        let link =
            support::with_random_interventions(LESSON, &base, &LESSON.run(&base), 8, &mut rng);
        let trace = LESSON.run(&link);
        (link, trace)
    })
}

#[test]
fn the_profile_passes_the_checks_of_registration() {
    assert!(PROFILE.is_named("sequence-number") && PROFILE.has_card());
}

#[test]
fn a_late_update_replaces_a_newer_one_only_without_the_rule() {
    assert_eq!(badges(&run::<Pattern>("")), ["2", "2", "2"]);
    assert_eq!(badges(&run::<Pattern>("off=ignore-old")), ["2", "1", "2"]);
    let algorithm = run::<Pattern>("").algorithm;
    let rule = algorithm.line("ignore-old").and_then(|line| line.rule).expect("a rule");
    rules::every_rule_is_needed::<Pattern>(std::slice::from_ref(rule));
    rules::every_line_runs::<Pattern>("", &[]);
}

#[test]
fn the_guarantee_holds_under_random_faults() {
    for (link, trace) in random_runs(Rules::AllOn) {
        assert_eq!(support::violated_guarantee(&trace), None, "{link}");
    }
}

#[test]
fn the_poster_and_every_scene_are_laid_out() {
    let poster = stage::poster(LESSON);
    assert!(!poster.is_empty());
    assert_eq!(layout_problems(&poster, POSTER), [""; 0]);
    for (link, trace) in random_runs(Rules::MaybeOff) {
        for (event, room) in (0..=trace.last()).flat_map(|at| Room::ALL.map(|room| (at, room))) {
            let scene = stage::scene(&trace, event, room, &Direction::default()).expect("a scene");
            assert_eq!(scene.layout_problems(), [""; 0], "{link} at {event} ({room:?})");
        }
    }
}

#[test]
fn the_chapter_stops_where_screen_a_shows_and_ignores_an_update() {
    let trace = run::<Pattern>("");
    let parts = Pattern::storyboard().expect("a storyboard").chapters[0].parts;
    let moments: Vec<_> =
        parts.iter().map(|part| rules::highlighted_lines(&trace, part.event).0).collect();
    assert_eq!(moments, [vec![], vec!["ignore-old", "show"], vec!["ignore-old"]]);
    for part in &parts[1..] {
        assert_eq!(trace.record(part.event).node, trace.node("A"), "{}", part.id);
        assert_eq!(trace.stage().cards(part.event)[1].badge, "2", "{}", part.id);
    }
}

#[test]
fn the_runs_differ_as_the_trade_offs_say() {
    let subject = testing::trade_offs::Subject { lesson: LESSON, declared: Pattern::trade_offs() };
    assert_eq!(subject.faults(), [""; 0]);
    assert_eq!(subject.rows("", "screens", "2", "3")[1], "messages");
}

#[test]
fn the_links_in_the_tutorial_open_without_complaints() {
    for query in ["off=ignore-old", "at=5", "screens=3&dup=30"] {
        run::<Pattern>(query);
    }
}
