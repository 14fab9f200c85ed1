//! Injects random faults into a SWIM group, and tests that the guarantees hold and that the group
//! recovers afterward.

use crate::FailureDetector;
use crate::checks::swim::guarantees::{LEARN, bound};
use crate::tests::count;
use lesson::Lesson;
use lesson::link::Link;
use lesson::run::trace::{FaultInterval, FaultIntervalKind, VerdictStatus};
use rand_pcg::Pcg32;
use sim::random::{Random, StreamPurpose, uniform_below};
use testing::{assert_no_violations, badges, run, verdict_status};

type L = FailureDetector;

fn choose<'w>(rng: &mut Pcg32, options: &[&'w str]) -> &'w str {
    options[uniform_below(rng, options.len() as u64) as usize]
}

/// Returns a link query and the size of its group. The query has random settings, and random faults
/// in the first 40 s. Only some of the faults are repaired. `loss` lists the loss rates to choose
/// from.
fn random_faults(seed: u64, loss: &[&str]) -> (String, u64) {
    let rng = &mut Random::stream(seed, StreamPurpose::Test, [77, 0, 0]);
    let members = 3 + uniform_below(rng, 8);
    let (k, suspicion) = (choose(rng, &["0", "1", "3"]), choose(rng, &["0", "1", "4", "5"]));
    let (gossip, probe) = (choose(rng, &["0", "1", "4"]), choose(rng, &["round-robin", "random"]));
    let latency = choose(rng, &["constant", "uniform", "exponential", "pareto"]);
    let (delay, loss) = (choose(rng, &["1ms", "20ms", "200ms"]), choose(rng, loss));
    let dup = choose(rng, &["0", "0", "20"]);
    let mut faults = Vec::new();
    for _ in 0..3 + uniform_below(rng, 9) {
        let time = 1 + uniform_below(rng, 40_000);
        let who = 1 + uniform_below(rng, members);
        let other = 1 + (who + uniform_below(rng, members - 1)) % members;
        faults.push(match uniform_below(rng, 11) {
            9 => format!("{time}ms.leave.M{who}"),
            10 => format!("{time}ms.join.M{who}"),
            0 | 1 => format!("{time}ms.crash.M{who}"),
            2 => format!("{time}ms.crash.M{who}.{}", uniform_below(rng, 3)),
            3 => format!("{time}ms.restart.M{who}"),
            4 => format!("{time}ms.pause.M{who}"),
            5 => format!("{time}ms.resume.M{who}"),
            6 => format!("{time}ms.cut.M{who}-M{other}"),
            7 => format!("{time}ms.heal"),
            _ => format!(
                "{time}ms.clock.M{who}.{}s,{}%",
                uniform_below(rng, 9),
                90 + uniform_below(rng, 21)
            ),
        });
    }
    let query = format!(
        "detector=swim&members={members}&k={k}&suspicion={suspicion}&gossip={gossip}\
         &probe={probe}&latency={latency}&delay={delay}&loss={loss}&dup={dup}&seed={seed}\
         &skip=all&do={}",
        faults.join("~")
    );
    (query, members)
}

/// No guarantee is violated in random runs. In many of them, a member must crash and the others
/// must learn of it. Otherwise the test could pass without checking anything.
#[test]
fn guarantees_hold_under_random_faults() {
    let (mut checked, mut deaths) = (0, 0);
    for number in 0..effort::by_level(60, 1_200, 30_000) {
        let (query, _) = random_faults(number, &["0", "0", "5", "30"]);
        let trace = run::<L>(&query);
        for verdict in trace.verdicts.iter().filter(|verdict| verdict.promised.is_ok()) {
            let broken = matches!(verdict.status, VerdictStatus::Broken(..));
            assert!(!broken, "{query}\n{}: {:?}", verdict.name, verdict.status);
        }
        let is_down = |one: &FaultInterval| matches!(one.kind, FaultIntervalKind::Down(_));
        let crashed = trace.fault_intervals.iter().any(is_down);
        checked += u32::from(crashed && *verdict_status(&trace, LEARN) == VerdictStatus::Held);
        deaths += u32::from(count(&trace, "declares-dead") > 0);
    }
    assert!(checked > effort::by_level(8, 300, 300), "{checked}");
    assert!(deaths > effort::by_level(13, 500, 500), "{deaths}");
}

/// Once all faults are repaired and no messages are lost, all members list each other as alive.
#[test]
fn the_group_recovers_after_faults_are_repaired() {
    for number in 0..effort::by_level(10, 300, 5_000) {
        let (mut query, members) = random_faults(number, &["0"]);
        for who in 1..=members {
            query.push_str(&format!(
                "~60s.clock.M{who}.0s,100%~60s.resume.M{who}~60s.restart.M{who}~60s.join.M{who}\
                 ~100s.restart.M{who}"
            ));
        }
        query.push_str("~60s.heal~260s.heal");
        let query = query.replace("200ms", "50ms").replace("pareto", "uniform");
        let trace = run::<L>(&query.replace("gossip=0", "gossip=2").replace("k=0", "k=3"));
        assert_no_violations(&trace);
        let whole = format!("{members} up");
        let all = badges(&trace);
        assert!(all.iter().all(|badge| *badge == whole), "{query}\n{all:?}");
    }
}

/// `bound`, the worst-case time until all members have detected a crash, has the expected value. No
/// run exceeds it, and the slowest run comes within one period of it.
#[test]
fn the_completeness_bound_holds_and_is_tight() {
    let config = |query: &str| {
        let link = Link::parse(&format!("failure-detector?{query}"));
        L::new(&L::params().resolve(&link.params).0).swim
    };
    assert_eq!(bound(&config("detector=swim")).0, (2 * 7 + 1 + 24) * 1_000_000);
    assert_eq!(bound(&config("detector=swim&probe=everybody")).0, 6_000_000);
    let mut longest = 0.0_f64;
    for seed in 0..100 {
        let query = format!(
            "detector=swim&members=4&gossip=0&suspicion=2&seed={seed}\
             &skip=all&do={}s.crash.M4",
            2 + seed % 3
        );
        let trace = run::<L>(&query);
        assert_no_violations(&trace);
        let known = trace.metrics.iter().find(|metric| metric.name == "known");
        longest = longest.max(known.and_then(|known| known.value).expect("everybody knows"));
    }
    // With 4 members, the bound is 9 periods: 2 · 3 + 1 for probing, plus a suspicion timeout of 2.
    assert!((8.0..=9.0).contains(&longest), "{longest}");
}
