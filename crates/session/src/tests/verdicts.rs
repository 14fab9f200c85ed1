//! Tests that a broken guarantee is reported in plain language: in the banner above the scene, the
//! list of guarantees, exercises, comparisons and surveys.

use super::*;
use crate::inspection::blame::BlameTrials;
use crate::inspection::verdict::{Violation, broken_so_far};
use ::measure::survey::Survey;
use ::measure::variants::{Outcome, VariantComparison};
use lesson::text::{capitalize, split_bracketed_spans};

const STALE: &str = "quorum?n=3&r=1&w=1&latency=constant&skip=all\
    &do=1ms.split.A.B,C~5ms.write.A.penicillin~40ms.read.B";

/// Runs the link `text` to its end and returns the violation in the banner. `off` lists the
/// pseudocode lines that are switched off. Each is switched on in turn to find the one to blame.
fn banner(text: &str, off: &[&str]) -> Option<Violation> {
    let session = after(text, &[Action::Move(Move::End)]);
    let lesson = catalog().get(session.trace.pattern).expect("a known pattern");
    let off: Vec<_> = off.iter().map(|id| session.trace.algorithm.line(id).expect(id)).collect();
    let mut blame = BlameTrials::new(lesson, &session, &off);
    assert_eq!(
        session.inspector().violation(&blame).and_then(|it| it.blamed_line_id),
        None,
        "no run is made yet"
    );
    for (at, link) in blame.pending_runs() {
        blame.set_outcome(at, Outcome::of(&link, &lesson.run(&link)));
    }
    session.inspector().violation(&blame)
}

#[test]
fn a_violation_is_reported_from_its_event_on() {
    let violation = banner(STALE, &[]).expect("a stale read");
    let statements = catalog().get("quorum").expect("a pattern").tables().statements;
    assert_eq!(
        violation.headline,
        capitalize(statements.happened_text("fresh").expect("a statement"))
    );
    assert!(violation.why_not_promised.is_some() && violation.blamed_line_id.is_none());
    let at = |event| after(STALE, &[Action::Move(Move::To(event))]);
    assert_eq!(
        at(violation.event).inspector().violation(&BlameTrials::default()).as_ref(),
        Some(&violation)
    );
    let before = at(violation.event - 1);
    assert_eq!(before.inspector().violation(&BlameTrials::default()), None);
    let fresh = &before.trace.verdicts[0];
    let absent = capitalize(statements.absent_text("fresh").expect("a statement"));
    assert_eq!(before.inspector().guarantee_status(fresh).words, format!("{absent} yet"));
}

#[test]
fn exercises_and_chapters_have_no_banner() {
    assert_eq!(banner("quorum?exercise=stale-read&do=40ms.read.B", &[]), None);
    let catalog = catalog();
    for lesson in catalog.iter() {
        for chapter in lesson.storyboard().iter().flat_map(|it| it.chapters) {
            let session = Session::open(&catalog, chapter.link(lesson.about().name));
            let end = session.expect("a known pattern").update(&catalog, Move::End);
            assert_eq!(end.inspector().violation(&BlameTrials::default()), None, "{}", end.link);
        }
    }
}

#[test]
fn the_banner_offers_only_a_rule_that_cures_the_run() {
    let text = "2pc?amount=3000&off=check-money~only-once";
    let culprit = banner(text, &["check-money", "only-once"]).and_then(|it| it.blamed_line_id);
    assert_eq!(culprit, Some("check-money"));
    let cured = after(
        text,
        &[
            Action::Move(Move::End),
            Action::Edit(Edit::SwitchLine("check-money", true)),
            Action::Move(Move::End),
        ],
    );
    assert_eq!(cured.inspector().violation(&BlameTrials::default()), None);
    let innocent = banner(&format!("{STALE}&off=count-once"), &["count-once"]);
    assert_eq!(innocent.map(|it| it.blamed_line_id), Some(None));
}

#[test]
fn an_unmet_goal_is_a_plain_statement() {
    for (text, missing) in [
        ("vector-clock?exercise=lost-like", "no like has been lost yet"),
        ("quorum?exercise=stale-read", "no doctor has seen an outdated chart yet"),
        (
            "quorum?exercise=choose-quorum&r=2&w=3",
            "no doctor has seen an outdated chart, but that is not guaranteed here",
        ),
        (
            "2pc?goal=least.committed.2",
            "the bank committed 1 transfer, but the task needs at least 2",
        ),
        ("2pc?goal=most.committed.0", "the bank committed 1 transfer, but the task allows none"),
        (
            "2pc?goal=least.committed.3~most.committed.3",
            "the bank committed 1 transfer, but the task needs exactly 3",
        ),
        ("2pc?goal=least.audit.1", "this run has no value for “Found by the last audit, $”"),
        (
            "vector-clock?skip=all&goal=least.comments_waited.1",
            "this run has 0 for “Comments held back”, but the task needs at least 1",
        ),
    ] {
        let attempt = open(text).teaching().attempt().expect("an exercise");
        assert_eq!(attempt.unsolved_reason.as_deref(), Some(missing), "{text}");
    }
}

#[test]
fn findings_name_the_violation() {
    let (lesson, link) = (catalog().get("quorum").expect("a pattern"), Link::parse(STALE));
    let mut variants = VariantComparison::new(lesson, &link, "w").expect("several values");
    assert!(variants.findings(lesson).is_empty());
    while variants.advance(lesson) {}
    let first = &variants.findings(lesson)[0];
    let outdated = lesson.tables().statements.happened_text("fresh").expect("a statement");
    assert!(first.ends_with(&format!(" 1, {outdated}.")), "{first}");

    let mut survey = Survey::new(lesson, &link, None, 3);
    while survey.advance(lesson) {}
    let findings = survey.findings(lesson);
    let stale = findings.iter().find(|it| it.statement == outdated);
    assert_eq!(stale.map(|it| (it.count, survey.contains_run(&it.example))), Some((3, true)));
}

#[test]
fn vectors_are_found_in_a_sentence() {
    let pieces = split_bracketed_spans("φ [1, 0] and [0, 1]");
    assert_eq!(pieces, [("φ ", false), ("[1, 0]", true), (" and ", false), ("[0, 1]", true)]);
    let long = format!("[{}0]", "10, ".repeat(20));
    for text in ["no vector", "] and [", &long] {
        assert_eq!(split_bracketed_spans(text), [(text, false)]);
    }
}

#[test]
fn a_violation_counts_only_from_its_event_on_also_in_free_play() {
    let story = open(STALE);
    let is_broken = |event: &u32| !story.trace.record(*event).violated_guarantees.is_empty();
    let event = (0..=story.trace.last()).find(is_broken).expect("a stale read");
    let count = |session: &Session| broken_so_far(session).len().min(1);
    let at = |event| count(&after(STALE, &[Action::Move(Move::To(event))]));
    assert_eq!([event - 1, event, event - 1].map(at), [0, 1, 0]);

    let [early, late] = ["39ms", "80ms"].map(|time| open(&format!("{STALE}&live=on&at={time}")));
    assert!(::what_if::broken_verdicts(&early.trace).next().is_some(), "it is simulated ahead");
    assert_eq!([count(&early), count(&late)], [0, 1]);
}
