//! Tests the rehearsal of changed settings, with which the page warms up.

use lesson::link::Link;
use lesson::run::trace::VerdictStatus;
use patternscope::patterns::catalog;
use session::Session;
use session::rehearsal::{SettingsWarmUp, WarmUpStep};
use std::rc::Rc;
use test_catalog::chunks::with_only;

fn open(link: Link) -> Rc<Session> {
    Session::open(&catalog(), link).expect("a known pattern").into()
}

/// Returns the rehearsed sessions, and the number of steps.
fn rehearse(session: &Rc<Session>, has_time: fn() -> bool) -> (Vec<Rc<Session>>, usize) {
    let mut rehearsal = SettingsWarmUp::new(session.clone(), catalog());
    let mut changed = Vec::new();
    let mut steps = 0;
    loop {
        steps += 1;
        match rehearsal.step(has_time) {
            WarmUpStep::Working => {}
            WarmUpStep::Precomputed(session) => changed.push(session),
            WarmUpStep::Done => return (changed, steps),
        }
    }
}

/// Names the change that led to `session`, as in `r=2`.
fn change_of(session: &Session) -> String {
    let change = session.settings().settings_change().expect("a changed setting");
    format!("{}={}", change.settings[0].name, change.settings[0].to)
}

#[test]
fn each_number_moves_both_ways_which_includes_a_broken_guarantee() {
    let (changed, _) = rehearse(&open(Link::parse("quorum?at=20")), || true);
    let mut names: Vec<String> = changed.iter().map(|it| change_of(it)).collect();
    names.sort();
    assert_eq!(names, ["n=4", "n=6", "r=2", "r=4", "w=2", "w=4"]);
    let mut verdicts = changed.iter().flat_map(|it| &it.trace.verdicts);
    assert!(verdicts.any(|it| matches!(it.status, VerdictStatus::Broken(..))));
}

#[test]
fn a_number_stays_within_its_range() {
    let (changed, _) = rehearse(&open(Link::parse("quorum?r=1&w=5")), || true);
    let mut names: Vec<String> = changed.iter().map(|it| change_of(it)).collect();
    names.sort();
    assert_eq!(names, ["n=4", "n=6", "r=2", "w=4"]);
}

#[test]
fn a_simulation_yields_when_its_time_is_up() {
    let session = open(Link::parse("quorum"));
    let (_, unhurried) = rehearse(&session, || true);
    let (changed, hurried) = rehearse(&session, || false);
    assert_eq!(changed.len(), 6);
    assert!(hurried > 2 * unhurried, "{hurried} and {unhurried} steps");
}

#[test]
fn exercises_and_free_play_are_not_rehearsed() {
    for link in ["quorum?exercise=stale-read", "quorum?workload=empty&live=on"] {
        let (changed, steps) = rehearse(&open(Link::parse(link)), || true);
        assert_eq!((changed.len(), steps), (0, 1), "{link}");
    }
}

#[test]
fn every_chapter_with_settings_is_rehearsed_with_the_prefetched_chunks() {
    for lesson in catalog().iter() {
        let name = lesson.about().name;
        let chunks = vec![name.to_string(), session::chunks::adaptive(name), "later".to_string()];
        for chapter in lesson.storyboard().expect("a story").chapters {
            let session = open(chapter.link(name));
            let (changed, _) = with_only(chunks.clone(), || rehearse(&session, || true));
            let mut applying = session.declared.params.applicable(&session.declared.values);
            let shown = session.settings().key_settings();
            let has_settings = applying.any(|param| shown.iter().any(|it| it.0 == param.name));
            assert_eq!(!changed.is_empty(), has_settings, "{}", session.link);
            assert!(
                changed.iter().all(|it| it.settings().has_changed_setting()),
                "{}",
                session.link
            );
        }
    }
}
