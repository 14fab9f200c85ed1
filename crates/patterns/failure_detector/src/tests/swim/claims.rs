//! Tests SWIM's message load, detection time, indirect probes and refutations, which are the
//! pattern's claims 9 to 12. Also tests joining, leaving, and the effect of switching off a rule.
//! The tests run each claim's experiments, and check statistical claims over many seeds.

use std::assert_matches;

use crate::FailureDetector;
use crate::checks::swim::guarantees::{FORWARD, LEARN, LIVE, LIVES, OWNER, REFUTES, SUICIDE};
use crate::checks::swim::theory::{first_probe_random, first_probe_round_robin};
use crate::engine::message::{Message as DetectorMessage, Note as DetectorNote};
use crate::engine::swim::{Message, Note};
use crate::tests::count;
use lesson::Lesson;
use lesson::run::trace::{Trace, VerdictStatus};
use std::f64::consts::E;
use testing::{
    assert_holds, assert_no_violations, assert_violated, badges, experiment, messages, metric,
    notes, promised, run, samples, verdict_status,
};

type L = FailureDetector;

/// Runs the experiment for a claim, and asserts that its guarantees hold.
fn run_claim(id: &str) -> Trace {
    let trace = run_experiment(id);
    assert_no_violations(&trace);
    trace
}

/// Runs an experiment without checking its guarantees.
fn run_experiment(id: &str) -> Trace {
    run::<L>(experiment::<L>(id))
}

/// Returns whether any SWIM note in the run of `query` matches `wanted`.
fn has_note(query: &str, wanted: fn(&Note) -> bool) -> bool {
    notes::<L>(query)
        .iter()
        .any(|(.., note)| matches!(note, DetectorNote::Swim(note) if wanted(note)))
}

/// Returns the mean and standard error of a metric over seeds. Every run must have the metric.
fn sample(query: &str, name: &str, seeds: u64) -> (f64, f64) {
    let [values] = samples::<L, 1>(query, [name], seeds);
    assert_eq!(values.len() as u64, seeds, "{query}");
    let n = seeds as f64;
    let mean = values.iter().sum::<f64>() / n;
    let variance = values.iter().map(|value| (value - mean).powi(2)).sum::<f64>() / (n - 1.0);
    (mean, (variance / n).sqrt())
}

/// Claim 9: per member and period, SWIM sends two messages, whereas all-to-all heartbeats send
/// n − 1 in a group of n.
#[test]
fn swim_costs_the_same_per_member_whatever_the_size() {
    assert_eq!(metric(&run_claim("constant-load"), "messages"), Some(2.0));
    assert_eq!(metric(&run_claim("all-to-all"), "messages"), Some(19.0));
    for members in [3, 8, 30, 100, 200] {
        let query = format!("detector=swim&members={members}&periods=8&skip=all");
        let trace = run::<L>(&query);
        assert_eq!(metric(&trace, "messages"), Some(2.0), "{members}");
        assert_eq!(trace.costs.messages, 2 * 8 * members, "{members}");
    }
    for members in [3, 8, 30, 40] {
        let query = format!("detector=swim&probe=everybody&members={members}&periods=8&skip=all");
        let trace = run::<L>(&query);
        assert_eq!(trace.costs.messages, 8 * members * (members - 1), "{members}");
    }
}

/// A crash adds load for a while, but the load per member still does not grow with the group.
#[test]
fn a_crash_costs_little() {
    for members in [8, 30, 100] {
        let query = format!("detector=swim&members={members}&periods=25&skip=2&skip=3&skip=4");
        let per_member = metric(&run::<L>(&query), "messages").expect("counted");
        assert!((2.0..2.6).contains(&per_member), "{members}: {per_member}");
    }
}

/// Claim 10: the mean time from a crash to the first probe is within five standard errors of its
/// theoretical value, which hardly depends on the group size.
#[test]
fn a_crash_is_probed_as_soon_as_theory_says() {
    assert!(metric(&run_claim("first-probe"), "first_probe").is_some());
    for (members, seeds) in [(3, 600), (5, 600), (20, 300), (60, 150)] {
        let base = format!("detector=swim&members={members}&periods=15&skip=2&skip=3&skip=4");
        for (order, expected) in [
            ("random", first_probe_random(members)),
            ("round-robin", first_probe_round_robin(members, 2)),
        ] {
            let query = format!("{base}&probe={order}");
            let (mean, error) = sample(&query, "first_probe", effort::cases(seeds).min(seeds));
            let deviation = (mean - expected).abs();
            assert!(deviation < 5.0 * error, "{query}: {mean} ± {error}, not {expected}");
            assert!((expected - E / (E - 1.0)).abs() < 0.35, "{members}: {expected}");
        }
    }
}

/// The theoretical values on the page match the formulas.
#[test]
fn theory_is_shown_only_where_it_applies() {
    let theory = |query: &str| {
        let link = lesson::link::Link::parse(&format!("failure-detector?{query}"));
        (L::CHECKS.theory)(&L::new(&L::params().resolve(&link.params).0))
    };
    for (query, expected) in [
        ("detector=swim&probe=random&members=3", 4.0 / 3.0),
        ("detector=swim&probe=random&members=5", 256.0 / 175.0),
        ("detector=swim&members=3", 1.25),
    ] {
        let theory = theory(query);
        assert_eq!(theory[0].metric, "first_probe");
        assert!((theory[0].mean - expected).abs() < 1e-12, "{query}: {}", theory[0].mean);
    }
    assert_eq!(theory("detector=swim&probe=everybody"), []);
    assert_eq!(theory("detector=swim&workload=empty&latency=exponential"), []);
    let [fails] = &theory("detector=swim&workload=empty&loss=10%&k=1")[..] else { panic!("one") };
    assert_eq!(fails.metric, "unanswered");
    assert!((fails.mean - 100.0 * 0.19 * 0.3439).abs() < 1e-12, "{}", fails.mean);
}

/// Claim 10, continued: every member learns of the crash.
#[test]
fn all_members_learn_of_a_crash() {
    let trace = run_claim("to-the-last");
    assert_holds(&trace, LEARN);
    assert_holds(&trace, LIVE);
    assert!(count(&trace, "suspects-too") > 0);
    let all = badges(&trace);
    assert!(all[..7].iter().all(|badge| badge == "7 up"), "{all:?}");
    let stage = |name| metric(&trace, name).expect("it happened");
    assert!(stage("first_probe") < stage("suspected"));
    assert!(stage("suspected") + 3.0 < stage("declared"));
    assert!(stage("declared") <= stage("known"));
    // Dissemination takes logarithmic time: a group that is 25 times as large needs only a few more
    // periods.
    let known = |members: u32| {
        let query = format!("detector=swim&members={members}&skip=2&skip=3&skip=4&periods=24");
        let trace = run::<L>(&query);
        let (declared, known) = (metric(&trace, "declared"), metric(&trace, "known"));
        known.expect("known") - declared.expect("declared")
    };
    assert!(known(200) <= known(8) + 5.0);
}

/// Claim 11: if the connection between two members is cut, indirect probes through k = 3 others
/// bypass it. With k = 0, a live member is declared dead.
#[test]
fn indirect_probes_survive_a_bad_link() {
    let trace = run_claim("others-reach-it");
    assert_holds(&trace, LIVE);
    assert_eq!(metric(&trace, "false_deaths"), Some(0.0));
    assert!(count(&trace, "asks-others") > 0);
    let sent = messages::<L>(experiment::<L>("others-reach-it")).into_iter();
    let ping_reqs =
        sent.filter(|(_, it)| matches!(it, DetectorMessage::Swim(Message::PingReq { .. })));
    assert!(ping_reqs.count() >= 3);
    let trace = run_claim("nobody-asked");
    let why = assert_violated(&trace, LIVE);
    for code in ["M1", "M2"] {
        assert!(why.contains(trace.name(trace.node_by_code(code).expect("a member"))), "{why}");
    }
    assert!(promised(&trace, LIVE).is_err());
    for seed in 1..=effort::cases(60) {
        let query = format!(
            "detector=swim&suspicion=0&skip=all&do=0.cut.M1-M2~0.cut.M2-M1~20s.heal&seed={seed}"
        );
        assert_holds(&run::<L>(&query), LIVE);
        let no_relays = run::<L>(&format!("{query}&k=0"));
        assert_matches!(verdict_status(&no_relays, LIVE), VerdictStatus::Broken(..), "{seed}");
    }
}

/// Claim 12: a slow member refutes the suspicion. Without a suspicion timeout it is declared dead.
#[test]
fn a_slow_member_refutes_its_suspicion() {
    let trace = run_claim("slow-refutes");
    assert_holds(&trace, LIVE);
    assert_eq!(metric(&trace, "refutations"), Some(1.0));
    assert_eq!(count(&trace, "refutes"), 1);
    let link = experiment::<L>("slow-refutes");
    assert!(has_note(link, |note| matches!(note, Note::Refutes { of } if of.number == 1)));
    assert!(badges(&trace).iter().all(|badge| badge == "8 up"));
    let trace = run_claim("no-time");
    assert_violated(&trace, LIVE);
    assert_eq!(count(&trace, "new-instance"), 1);
    assert!(badges(&trace).iter().all(|badge| badge == "8 up"), "{:?}", badges(&trace));
}

/// Across seeds, the paused member always refutes when suspected, and nearly always in time. A
/// refutation can be too late because there is little slack. The pause takes three periods, and the
/// suspicion timeout can be as short as four. The refutation has to spread in the remaining time.
#[test]
fn suspicion_protects_slow_members() {
    let (mut refuted, mut died, mut late) = (0, 0, 0);
    let runs = effort::by_level(30, 100, 100);
    for seed in 1..=runs {
        let base = format!("detector=swim&skip=all&do=2s.pause.M3~5s.resume.M3&seed={seed}");
        let trace = run::<L>(&base);
        late += u32::from(metric(&trace, "false_deaths") > Some(0.0));
        let suspicions = metric(&trace, "suspicions").expect("counted");
        let refutations = metric(&trace, "refutations").expect("counted");
        assert_eq!(suspicions > 0.0, refutations > 0.0, "{seed}");
        refuted += u32::from(refutations > 0.0);
        let no_suspicion = run::<L>(&format!("{base}&suspicion=0"));
        died += u32::from(metric(&no_suspicion, "false_deaths") > Some(0.0));
    }
    assert!(refuted.min(died) > runs * 4 / 5 && late < 5, "{refuted} {died} {late}");
}

#[test]
fn both_sides_of_a_partition_find_each_other() {
    let trace = run_claim("partition");
    assert_violated(&trace, LIVE);
    assert!(badges(&trace).iter().all(|badge| badge == "8 up"), "{:?}", badges(&trace));
    assert!(count(&trace, "looks-again") > 0);
}

/// A restarted member joins as a new instance, through any of its contacts that is alive. If none
/// is, it starts a new group.
#[test]
fn a_restarted_member_rejoins() {
    let link = |script: &str| format!("detector=swim&members=4&skip=all&do={script}");
    let run_script = |script: &str| run::<L>(&link(script));
    let script = "2s.crash.M4~3s.restart.M4";
    let trace = run_script(script);
    assert!(badges(&trace).iter().all(|badge| badge == "4 up"), "{:?}", badges(&trace));
    assert_eq!(count(&trace, "lets-in"), 1);
    assert!(has_note(
        &link(script),
        |note| matches!(note, Note::Begins { of } if of.generation == 2)
    ));
    let script = "2s.crash.M4~2s.crash.M1~2s.crash.M2~30s.restart.M4";
    assert!(has_note(&link(script), |note| matches!(note, Note::Joined { known: 3 })));
    let trace =
        run_script("2s.crash.M1~2s.crash.M2~2s.crash.M3~2s.crash.M4~3s.restart.M2~20s.restart.M4");
    assert_eq!(count(&trace, "starts-a-group"), 1);
    let all = badges(&trace);
    assert_eq!((&*all[1], &*all[3]), ("2 up", "2 up"));
    let script = "2s.crash.M4~3s.restart.M4~20s.crash.M4~40s.restart.M4";
    assert!(has_note(
        &link(script),
        |note| matches!(note, Note::Begins { of } if of.generation == 3)
    ));
}

/// A member that leaves is neither suspected nor declared dead, and it can rejoin.
#[test]
fn a_member_leaves_and_joins_again() {
    let trace = run::<L>("detector=swim&skip=all&do=2s.leave.M8");
    assert_no_violations(&trace);
    assert!(badges(&trace)[..7].iter().all(|badge| badge == "7 up"), "{:?}", badges(&trace));
    assert_eq!(badges(&trace)[7], "out");
    assert_eq!((count(&trace, "suspects"), count(&trace, "declares-dead")), (0, 0));
    let trace = run::<L>("detector=swim&skip=all&do=2s.leave.M8~20s.join.M8");
    assert_no_violations(&trace);
    assert!(badges(&trace).iter().all(|badge| badge == "8 up"), "{:?}", badges(&trace));
    let trace = run::<L>("detector=swim&skip=all&do=2s.join.M8~3s.leave.M8~4s.leave.M8");
    assert_eq!(count(&trace, "no-effect"), 2);
}

/// Each broken rule violates the guarantee that it protects, and does not violate the other
/// guarantees listed for it.
#[test]
fn every_mistake_breaks_its_guarantee() {
    for (id, guarantee, others) in [
        ("own-incarnation", OWNER, &[FORWARD, LIVES][..]),
        ("refute", REFUTES, &[OWNER, FORWARD, LIVES]),
        ("later-wins", FORWARD, &[OWNER, SUICIDE, REFUTES, LIVES]),
        ("new-instance", LIVES, &[OWNER, SUICIDE, FORWARD, REFUTES]),
    ] {
        let trace = run_experiment(id);
        assert_eq!(promised(&trace, guarantee), Ok(()), "{id}");
        assert_violated(&trace, guarantee);
        others.iter().for_each(|other| assert_holds(&trace, other));
    }
    let trace = run_experiment("refute");
    assert_violated(&trace, LIVE);
    assert_violated(&trace, SUICIDE);
    let all = badges(&run_experiment("new-instance"));
    assert!(all[..7].iter().all(|badge| badge == "7 up"), "{all:?}");
}
