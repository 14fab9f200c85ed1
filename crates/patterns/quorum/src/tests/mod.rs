//! Tests of the quorum pattern. The pattern makes numbered claims about its behavior, and
//! demonstrates each claim with an experiment (a prepared run). A `claim_*` test runs the
//! experiment and asserts the expected result. Statistical claims are checked over many seeds.

mod sentences;
mod add_reads;
mod adds;
mod algorithm;
mod captions;
mod checker;
mod free_play;
mod hints;
mod last_write;
mod story;
mod story_oracles;
mod sweep_results;
mod versions;
mod verdicts;

use super::Quorum;
use crate::checks::guarantees::{CONVERGED, DURABLE, FRESH, LINEARIZABLE, NEWEST};
use crate::engine::message::{Note, OpKind};
use crate::engine::record::{Copy, Item, Version};
use crate::story::adaptive::wording;
use lesson::Lesson;
use lesson::link::Link;
use lesson::run::Trace;
use lesson::run::trace::VerdictStatus;
use sim::{NodeId, SortedSet, Time};
use testing::{
    assert_holds, assert_no_violations, assert_violated, badges, experiment, means, metric, notes,
    promised, samples, verdict_status,
};

testing::use_library!(quorum);

fn run(query: &str) -> Trace {
    testing::run::<Quorum>(query)
}

/// Runs the experiment with this id.
fn run_experiment(id: &str) -> Trace {
    run(experiment::<Quorum>(id))
}

fn mean(query: &str, name: &str, seeds: u64) -> f64 {
    testing::mean::<Quorum>(query, name, seeds)
}

/// Returns the text of the story part with this id, if it occurred.
fn part_text(trace: &Trace, id: &str) -> Option<String> {
    let part = trace.parts.iter().find(|part| part.name == id && part.trigger_event.is_some());
    part.map(|part| part.text.clone())
}

/// Returns the values that reads returned, in order of completion.
fn answers(query: &str) -> Vec<String> {
    let all = notes::<Quorum>(query).into_iter();
    let shown = all.filter_map(|(_, _, note)| match note {
        Note::Answered { copy, .. } => Some(copy.value()),
        _ => None,
    });
    shown.collect()
}

#[test]
fn claim_1_confirmed_with_two_clinics_down() {
    let trace = run_experiment("two-down");
    assert_eq!(metric(&trace, "writes"), Some(1.0));
    assert_eq!(badges(&trace), ["v2", "v2", "v2", "v1", "v1"]);
    let confirmed = |note: &Note| matches!(note, Note::Saved { needs: 3, .. });
    assert!(notes::<Quorum>(experiment::<Quorum>("two-down")).iter().any(|it| confirmed(&it.2)));
    assert_holds(&trace, DURABLE);
}

#[test]
fn claim_2_a_write_times_out_but_may_still_take_effect() {
    let query = experiment::<Quorum>("three-down");
    let failed = notes::<Quorum>(query).into_iter().find_map(|(time, _, note)| match note {
        Note::Refused { ask: OpKind::Write, had, needs, sent, .. } => {
            Some((time, had, needs, sent))
        }
        _ => None,
    });
    assert_eq!(failed, Some((Time(106_000), 2, 3, true)), "in time: 6 ms + 20 delays of 5 ms");
    assert_eq!(answers(query), ["penicillin"], "it shows later all the same");
    let trace = run(query);
    assert_eq!(part_text(&trace, "write-fails"), Some(wording::write_fails(2, 3, true)));
    assert_eq!(metric(&trace, "writes"), Some(0.0));
}

#[test]
fn claim_3_no_stale_read_when_quorums_overlap() {
    for seed in 0..effort::by_level(15, 300, 7_500) {
        for quorum in ["r=3&w=3", "r=1&w=5", "r=5&w=1", "r=2&w=4&write_back=on"] {
            let query = format!(
                "workload=busy&clients=4&latency=exponential&timeout=2s&loss=3%&{quorum}&\
                 seed={seed}"
            );
            let trace = run(&query);
            assert_holds(&trace, FRESH);
            assert_holds(&trace, NEWEST);
            assert_eq!(metric(&trace, "stale_reads"), Some(0.0));
        }
    }
    assert_holds(&run_experiment("busy"), FRESH);
}

#[test]
fn claim_4_stale_reads_happen_as_often_as_theory_says() {
    assert_violated(&run_experiment("stale"), FRESH);
    assert_violated(&run_experiment("one-asked"), FRESH);
    // With quorums chosen at random, a read misses the write with probability C(N−W, R) / C(N, R),
    // where C is the binomial coefficient.
    for (n, r, w, expected) in
        [(3, 1, 1, 0.6667), (3, 1, 2, 0.3333), (5, 2, 2, 0.3), (5, 2, 3, 0.1), (3, 2, 2, 0.0)]
    {
        let query = format!("n={n}&r={r}&w={w}&workload=probe&contact=quorum&read_repair=off");
        let missed = 1.0 - mean(&query, "fresh", effort::cases(6_000));
        // Three standard deviations of a proportion over 6,000 runs are at most 0.0194.
        assert!(
            (missed - expected).abs() < effort::tolerance(0.0195),
            "{query}: {missed} ≠ {expected}"
        );
    }
}

/// If R + W ≤ N, a read may still be fresh. The story must say that this was not guaranteed.
#[test]
fn claim_4_a_fresh_read_without_overlap_is_called_not_guaranteed() {
    let quorum = |n, r, w| {
        let (values, _) =
            Quorum::params().resolve(&Link::parse(&format!("?n={n}&r={r}&w={w}")).params);
        Quorum::new(&values)
    };
    let version = Version { time: None, counter: 2, clinic: 1 };
    let new = Copy::of(Item { version, value: "penicillin".to_string(), past: SortedSet::new() });
    let old = Copy::default();
    assert_eq!(
        part_text(&run(""), "answer"),
        Some(wording::answer(&quorum(5, 3, 3), &new, None, false))
    );
    assert_eq!(
        part_text(&run("r=1&w=1"), "answer"),
        Some(wording::answer(&quorum(5, 1, 1), &new, None, false))
    );
    assert_eq!(
        part_text(&run_experiment("stale"), "answer"),
        Some(wording::answer(
            &quorum(3, 1, 1),
            &old,
            Some(wording::MissReason::NotInReplies(1)),
            false
        ))
    );
}

#[test]
fn claim_4_within_k_versions() {
    // A read returns one of the last k versions with probability 1 − p^k, where p is the
    // probability that it misses one write. For N = 3 and R = W = 1, p is 2/3.
    let query = "n=3&r=1&w=1&workload=probe&contact=quorum&read_repair=off&writes=5";
    let [behind] = samples::<Quorum, 1>(query, ["versions_behind"], effort::cases(6_000));
    for (k, expected) in [(2.0, 0.5556), (3.0, 0.7037), (5.0, 0.8683)] {
        let within = behind.iter().filter(|missed| **missed < k).count() as f64;
        let share = within / behind.len() as f64;
        assert!(
            (share - expected).abs() < effort::tolerance(0.0195),
            "k = {k}: {share} ≠ {expected}"
        );
    }
}

#[test]
fn claim_5_read_repair_updates_stale_copies() {
    let query = experiment::<Quorum>("read-repair");
    let e_had_the_old = |note: &Note| match note {
        Note::Stale { owner: NodeId(4), had, newest } => *had == Copy::default() && had != newest,
        _ => false,
    };
    assert!(notes::<Quorum>(query).iter().any(|(_, _, note)| e_had_the_old(note)));
    assert_eq!(badges(&run(query)), ["v2"; 5]);
    let without = run(&format!("{query}&read_repair=off"));
    assert_eq!(badges(&without)[4], "v1");
}

#[test]
fn claim_6_all_copies_converge() {
    let trace = run_experiment("split");
    assert_holds(&trace, CONVERGED);
    assert_eq!(badges(&trace), ["v2"; 5]);
    let before = trace.state_queries().cards(trace.event_at(Time(90_000)) - 1);
    assert_eq!(before[3].badge, "v1", "they did differ");
}

#[test]
fn claim_7_larger_quorums_cost_latency() {
    let latency = |quorum: u32| {
        let query = format!("r={quorum}&w={quorum}&workload=probe&latency=exponential");
        means::<Quorum, 2>(&query, ["write_latency_ms", "read_latency_ms"], effort::cases(400))
            .into()
    };
    let all: Vec<(f64, f64)> = (1..=5).map(latency).collect();
    for pair in all.windows(2) {
        assert!(pair[0].0 < pair[1].0 && pair[0].1 < pair[1].1, "{all:?}");
    }
    let (slow, fast) = (run_experiment("wait-for-all"), run_experiment("wait-for-one"));
    assert!(metric(&slow, "write_latency_ms") > metric(&fast, "write_latency_ms"));
}

#[test]
fn claim_8_a_sloppy_quorum_reads_stale() {
    assert_eq!(answers(experiment::<Quorum>("sloppy")), ["none"]);
    let trace = run_experiment("sloppy");
    assert_violated(&trace, FRESH);
    assert_eq!(badges(&trace)[..3], ["v2"; 3], "the hints are replayed in the end");
}

#[test]
fn claim_9_concurrent_writes() {
    assert_eq!(metric(&run_experiment("last-writer-wins"), "writes"), Some(2.0));
    assert_eq!(answers(experiment::<Quorum>("last-writer-wins")), ["latex"]);
    assert_eq!(
        answers(experiment::<Quorum>("siblings")),
        ["penicillin | latex", "penicillin, latex"],
        "both, and then one write that saw both"
    );
}

#[test]
fn claim_10_one_read_sees_it_and_the_next_does_not() {
    assert_eq!(answers(experiment::<Quorum>("new-then-old")), ["penicillin", "none"]);
    let trace = run_experiment("new-then-old");
    assert_violated(&trace, LINEARIZABLE);
    assert_holds(&trace, FRESH);
    let fixed = run_experiment("write-back");
    assert_holds(&fixed, LINEARIZABLE);
    assert_eq!(metric(&fixed, "reads"), Some(2.0));
    let busy = "workload=busy&clients=4&latency=exponential&timeout=2s&loss=5%&dup=5%&n=3";
    let breaks = |more: &str, seed: u64| {
        let trace = run(&format!("{busy}{more}&seed={seed}"));
        *verdict_status(&trace, LINEARIZABLE) != VerdictStatus::Held
    };
    let happens = (0..200).any(|seed| breaks("&read_repair=off", seed));
    assert!(happens, "it happens by itself without write-back");
    let found = (0..effort::cases(200)).find(|seed| breaks("&write_back=on", *seed));
    assert_eq!(found, None, "never with it");
}

#[test]
fn claim_11_hints() {
    assert_eq!(badges(&run_experiment("hint")), ["v2"; 3]);
    let delivered = |note: &Note| matches!(note, Note::HandedOver { owner: NodeId(2), .. });
    assert!(notes::<Quorum>(experiment::<Quorum>("hint")).iter().any(|it| delivered(&it.2)));
    assert_eq!(badges(&run_experiment("hint-lost")), ["v2", "v2", "v1"]);
}

#[test]
fn every_broken_rule_breaks_a_guarantee() {
    for (id, guarantee) in [
        ("count-once", DURABLE),
        ("newest-copy", NEWEST),
        ("keep-newest", FRESH),
        ("save-first", DURABLE),
        ("save-first", FRESH),
    ] {
        let trace = run_experiment(id);
        assert_violated(&trace, guarantee);
        assert_eq!(promised(&trace, guarantee), Ok(()), "{id}");
        let link = experiment::<Quorum>(id);
        let word = link.split('&').find(|part| part.starts_with("mistake=")).expect("a rule");
        assert_no_violations(&run(&link.replace(word, "mistake=none")));
    }
}

/// Reproduces two results of Probabilistically Bounded Staleness (PBS, VLDB 2012) for N = 3 and
/// R = W = 1. One is the probability that a read is fresh if it starts right after the write is
/// confirmed. The other is the 99.9th-percentile latency of reads and writes, in ms.
#[test]
fn measured_latencies_are_those_of_pbs() {
    let runs = effort::cases(120_000);
    for (fit, fresh, tail_read, tail_write) in [
        ("linkedin-ssd", (0.973, 0.974), 0.66, 0.66),
        ("linkedin-disk", (0.436, 0.439), 0.66, 10.99),
    ] {
        let query = format!("n=3&r=1&w=1&workload=probe&read_repair=off&latency={fit}");
        let all =
            samples::<Quorum, 3>(&query, ["read_latency_ms", "write_latency_ms", "fresh"], runs);
        assert!(all.iter().all(|sample| sample.len() as u64 == runs), "{fit}: a request failed");
        let [reads, writes, fresh_reads] = all;
        let (share, slack) =
            (fresh_reads.iter().sum::<f64>() / runs as f64, effort::tolerance(0.01));
        assert!((fresh.0 - slack..=fresh.1 + slack).contains(&share), "{fit}: {share}");
        for (measured, expected) in [(p999(reads), tail_read), (p999(writes), tail_write)] {
            assert!(
                (measured - expected).abs() < effort::tolerance(0.03) * expected,
                "{fit}: {measured}"
            );
        }
    }
}

fn p999(mut values: Vec<f64>) -> f64 {
    values.sort_by(f64::total_cmp);
    values[values.len() * 999 / 1_000]
}

#[test]
fn the_default_story_is_the_scenario() {
    let trace = run("");
    let occurred = trace.parts.iter().filter(|part| part.trigger_event.is_some());
    let ids: Vec<&str> = occurred.map(|part| part.name).collect();
    assert_eq!(
        ids,
        [
            "record",
            "crash",
            "write",
            "confirmed",
            "restart",
            "read",
            "answer",
            "repair",
            "converged",
            "ending"
        ]
    );
    let answers: Vec<Option<usize>> = trace
        .parts
        .iter()
        .filter_map(|told| told.question.as_ref())
        .map(|prediction| prediction.revealed_answer.map(|(option, _)| option))
        .collect();
    assert!(answers.len() >= 3, "at least three predictions");
    assert!(answers.iter().all(Option::is_some), "{answers:?}");
}

/// With anti-entropy every 5 ms and a delay of 100 ms, some message is always in flight. The run
/// must still end.
#[test]
fn a_run_ends_with_anti_entropy_in_flight() {
    let trace = run("anti_entropy=5ms&n=9&delay=100ms");
    assert_eq!(trace.end_reason, sim::RunEndReason::Settled);
    assert!(trace.in_flight(trace.last()).count() > 0, "some are still on their way");
}

/// An operation takes one round trip (two message delays), or two round trips with write-back. The
/// cost counts consecutive messages, not time, so waiting for a slow clinic does not raise it.
#[test]
fn message_delays_are_counted_from_the_request() {
    for (query, operations, delays) in [
        ("", 2, 4),
        ("write_back=on", 2, 8),
        ("w=5&r=5", 1, 2),
        ("workload=probe&anti_entropy=5ms", 2, 4),
    ] {
        let costs = run(query).costs;
        assert_eq!((costs.operations, costs.message_delays), (operations, delays), "{query}");
    }
}
