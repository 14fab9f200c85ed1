//! Checks that a card promises no more than holds, and that **Show me** plays what its title names.

use super::subject;
use lesson::link::Link;
use lesson::run::fault_kinds::FaultKind;
use lesson::run::trace::InterventionSource;
use session::trade_offs::{Demonstration, DemonstrationRun, Playback, Role};
use session::{Session, Set};
use test_catalog::catalog;
use testing::page::send;

/// Returns the session after these changes of `link`.
fn changed(link: &str, changes: &[(&'static str, &str)]) -> Session {
    let start = Session::open(&catalog(), Link::parse(link)).expect("a pattern");
    changes.iter().fold(start, |session, (name, text)| {
        send(&catalog(), &session, Set::Param(name, Some(text.to_string())))
    })
}

fn sentence(session: &Session, role: Role) -> String {
    let change = session
        .trade_offs()
        .latest_settings_change(subject(&session.link.pattern).declared)
        .unwrap();
    let claim = change.claims().into_iter().find(|claim| claim.role == role).expect("a row");
    change.sentence(&claim, session)
}

#[test]
fn overlapping_quorums_promise_only_confirmed_writes() {
    let lowered = changed("quorum", &[("n", "3"), ("w", "3"), ("r", "1")]);
    let raised = changed("quorum", &[("r", "4")]);
    for text in [sentence(&lowered, Role::Price), sentence(&raised, Role::Gain)] {
        assert!(text.contains("overlap") && text.contains("confirmed write"), "{text}");
    }
}

#[test]
fn a_gain_has_a_reservation_only_while_a_rule_is_off() {
    for (link, is_limited) in [("paxos?q1=1", false), ("paxos?q1=1&off=check-accept", true)] {
        let text = sentence(&changed(link, &[("q1", "2")]), Role::Gain);
        assert_eq!(text.contains("With a rule off"), is_limited, "{text}");
    }
}

/// Returns the requests and faults of the first side that neither side plays. A script may end
/// with a repair that only keeps its run going.
fn unplayed(shown: Demonstration) -> Vec<String> {
    let playback = Playback::new(shown);
    let missed = |(side, run): (usize, &DemonstrationRun)| -> Vec<String> {
        let end = playback.event_and_time(side, playback.end_position).0;
        let own = run
            .trace
            .interventions
            .iter()
            .filter(|it| matches!(it.source, InterventionSource::Link(_)));
        let mut later: Vec<_> = own.filter(|it| it.event > Some(end)).collect();
        later.pop_if(|it| {
            it.event.and_then(|at| run.trace.fault_kind(at)) == Some(FaultKind::Repair)
        });
        later.iter().map(|it| it.text.clone()).collect()
    };
    let sides: Vec<_> = playback.demonstration.runs.iter().enumerate().map(missed).collect();
    sides[0].iter().filter(|text| sides[1].contains(text)).cloned().collect()
}

#[test]
fn show_me_plays_every_request_and_fault_of_its_script() {
    let mut faults = Vec::new();
    for lesson in catalog().iter() {
        let subject = subject(lesson.about().name);
        for setting in subject.declared.settings {
            let Some(query) = subject.query_for(&Link::of(lesson.about().name), setting.name)
            else {
                continue;
            };
            let mut seen = Vec::new();
            for (from, to) in subject.changes(&query, setting.name) {
                let pair = subject.pair(&query, setting.name, &from, &to);
                for claim in pair.claims() {
                    let Some((_, effect)) = &claim.demonstrated_effect else { continue };
                    if seen.contains(&effect.id) {
                        continue;
                    }
                    seen.push(effect.id);
                    let missed = pair.demonstration(&claim).map(unplayed).unwrap_or_default();
                    if !missed.is_empty() {
                        faults.push(format!(
                            "{} {} {from} → {to}: “{}” lacks {missed:?}",
                            lesson.about().name,
                            setting.name,
                            effect.title
                        ));
                    }
                }
            }
        }
    }
    assert!(faults.is_empty(), "{}", faults.join("\n"));
}

#[test]
fn only_the_further_copies_of_a_larger_w_lie_beyond_the_cut() {
    for (query, from, to, holders) in [
        ("", "3", "5", "2 clinics have"),
        ("", "3", "4", "1 clinic has"),
        ("r=5", "1", "5", "4 clinics have"),
    ] {
        let pair = subject("quorum").pair(query, "w", from, to);
        let shown = pair.demonstration(&pair.claims()[0]).expect("a demonstrated gain");
        for (run, expected) in shown.runs.iter().zip(["no clinic has", holders]) {
            assert!(
                run.outcome.text.replace('\u{a0}', " ").contains(expected),
                "{}",
                run.outcome.text
            );
            assert!(run.outcome.event >= run.trace.fault_intervals[0].start_event);
        }
    }
}
