//! Tests what a failed attempt says about its run.

use super::HAND_INS;
use course::exercise::Outcome;
use lesson::link::Link;
use patternscope::causes::cause;
use session::Session;
use test_catalog::catalog;

fn results(link: &str) -> Vec<String> {
    let session = Session::open(&catalog(), Link::parse(link)).expect(link);
    let outcomes = session.teaching().attempt_outcomes(&session.teaching().starting_outcomes());
    outcomes.into_iter().map(|outcome| outcome.result).collect()
}

#[test]
fn attempts_that_miss_the_same_goal_tell_their_own_results() {
    for (interventions, expected) in [
        ("115ms.pause.A~1s.resume.A", "Ana gets $30"),
        ("200ms.pause.A~400ms.resume.A", "Ana gets $40"),
        ("200ms.pause.A", "Ana gets no page"),
    ] {
        let results = results(&format!("caching?exercise=slow-fill&do={interventions}"));
        assert!(results.iter().any(|it| it.starts_with(expected)), "{interventions}: {results:?}");
    }
}

fn near_misses() -> Vec<Link> {
    let mut exercise = None;
    let mut all = Vec::new();
    for line in HAND_INS.lines().filter(|line| !line.starts_with('#')) {
        match line.split_whitespace().collect::<Vec<_>>()[..] {
            [heading] => exercise = catalog().exercise(&Link::parse(heading)),
            ["no", link, ..] => {
                let exercise = exercise.as_ref().expect("hand-ins follow their exercise");
                let mut link = Link { exercise: Some(exercise.id.clone()), ..Link::parse(link) };
                link.interventions.retain(|intervention| {
                    !exercise.start.given_interventions.contains(intervention)
                });
                all.push(link);
            }
            _ => {}
        }
    }
    all
}

#[test]
fn every_near_miss_tells_a_few_results() {
    for link in near_misses() {
        // Some exercises about leases have no trader and no price change to tell of.
        let least = usize::from(link.pattern != "lease");
        assert!((least..=3).contains(&results(&link.to_string()).len()), "{link}");
    }
}

/// For a broken budget or an unmet `need` line, the verdict itself is the cause. Only a delay
/// that is too long gets a further one.
#[test]
fn every_near_miss_of_a_goal_has_a_cause() {
    let mut wrong = Vec::new();
    for link in near_misses() {
        let session = Session::open(&catalog(), link).expect("a run");
        let trace = &session.trace;
        let outcome =
            Outcome { metrics: &trace.metrics, verdicts: &trace.verdicts, end: trace.end_reason };
        let mut goals = session.exercise().into_iter().flat_map(|it| &it.goals);
        let is_allowed =
            session.teaching().attempt().is_some_and(|it| it.budget_used.violations.is_empty());
        let needs_cause = is_allowed && goals.any(|it| it.unmet_reason(&outcome).is_some());
        if needs_cause != cause(&session).is_some_and(|it| !it.text.contains("too long: the vote"))
        {
            wrong.push(session.teaching().hand_in_link().to_string());
        }
    }
    assert!(wrong.is_empty(), "\n{}", wrong.join("\n"));
}

#[test]
fn the_cause_is_told_in_the_terms_of_the_task() {
    for (link, expected) in [
        (
            "lease?exercise=dead-writer&do=1.02s.delay.A-S.2.7s~2s.crash.A",
            "Node B had no lease at 6 s, so $96 was never set.",
        ),
        ("lease?exercise=dead-writer.2&do=20s.crash.A", "at 14 s, so $118 was never set"),
        ("lease?exercise=dead-writer&do=0.delay.A-S.2.2s~1.2s.crash.A", "the store at 3.02 s"),
        ("raft?exercise=deposed&do=350ms.split.E", "Node E reached term 6"),
        ("raft?exercise=deposed&do=350ms.split.E~360ms.heal", "healed at 360 ms, before"),
        ("raft?exercise=former-leader&do=400ms.split.C", "The former leader, Node C"),
        ("quorum?exercise=sloppy-quorum&do=0.split.A~60ms.read.B", "never confirmed"),
        ("quorum?exercise=sloppy-quorum&do=0.split.B,C~0.read.B", "confirmed at 40 ms"),
        ("quorum?exercise=new-then-old&do=0.hold.A-B.1~0.hold.A-C.1", "heard from Clinic A,"),
        ("quorum?exercise=choose-quorum&r=2&w=3", "R + W = 5"),
        ("2pc?exercise=half-a-transfer&do=40ms.crash.C", "crash of the coordinator at 40 ms"),
        ("2pc?exercise=deadlock&do=0.delay.C-N2.2.50ms", "one transfer got both locks"),
        ("2pc?exercise=deadlock&do=0.delay.C-N2.1.400ms", "The delay was too long"),
        ("sharding?exercise=lost-item&do=0.drop.D-C.1~450ms.add.R.38.tea", "only cart 63"),
    ] {
        let session =
            Session::open(&catalog(), catalog().normalize(Link::parse(link))).expect(link);
        let text = cause(&session).expect(link).text.replace('\u{a0}', " ");
        assert!(text.contains(expected), "{link}: {text}");
    }
}
