//! Tests that a run ends when its work is done. A late action that changes nothing makes a run last
//! longer, and that must not repair a guarantee. A timed fault plays out, and a fault that lasts
//! does not send a run to the event limit.

use std::assert_matches;

use lesson::link::Link;
use lesson::run::Trace;
use lesson::run::digest::{DigestMatch, compare, digest, for_link};
use lesson::run::trace::{MessageOutcome, Verdict, VerdictStatus};
use lesson::{AnyLesson, Group, Kind};
use sim::RunEndReason;
use sim::random::uniform_below;
use test_catalog::catalog;
use testing::support::nemesis::settings;
use testing::support::{
    Rules, link, pick, seeded_rng, violated_guarantee, with_random_interventions,
};

/// Event limit of a random run before the late action is added.
const EVENTS: u32 = 1_500;

fn is_broken_at_end(verdict: &Verdict) -> bool {
    verdict.when == "finally" && matches!(verdict.status, VerdictStatus::Broken(..))
}

/// Returns the guarantees that are broken at the end of `trace`, but hold if the run lasts longer.
fn repaired_by_waiting(lesson: &dyn AnyLesson, link: &Link, trace: &Trace) -> Vec<String> {
    let (end, code) = (trace.record(trace.last()).time.0, &trace.cast[0].code);
    let mut repaired = Vec::new();
    for time in [end + 1, end * 4 + 1_000_000] {
        let mut longer = link.clone();
        longer.interventions.push(format!("{time}us.drop.{code}-{code}.60000"));
        for (before, after) in trace.verdicts.iter().zip(lesson.measure(&longer).verdicts) {
            if is_broken_at_end(before) && after.status == VerdictStatus::Held {
                repaired.push(format!("{} holds only in {longer}", before.name));
            }
        }
    }
    repaired
}

/// Returns a random run in which retries matter: its network is lossy, or one message is very late.
fn random_run(lesson: &dyn AnyLesson, number: u64) -> Link {
    let rng = &mut seeded_rng(0xe2d, number);
    let rules = *pick(rng, &[Rules::AllOn, Rules::AllOn, Rules::MaybeOff]);
    let loss = *pick(rng, &["0", "30%", "50%"]);
    let base = settings(lesson, rules, rng).with_param("loss", Some(loss));
    let sample = lesson.run_within(&base, EVENTS / 5);
    let mut link = with_random_interventions(lesson, &base, &sample, 4, rng);
    if !sample.messages.is_empty() && uniform_below(rng, 2) == 0 {
        let name = pick(rng, &sample.messages).name;
        let [from, to] = [name.from, name.to].map(|id| &sample.cast[id.index()].code);
        link.interventions.push(format!(
            "0.delay.{from}-{to}.{}.{}s",
            name.ordinal,
            1 + uniform_below(rng, 9)
        ));
    }
    link
}

#[test]
fn waiting_longer_repairs_no_guarantee() {
    let (mut compared, mut repaired) = (0, Vec::new());
    for lesson in catalog().iter() {
        for number in 0..effort::cases(300) {
            let link = random_run(lesson, number);
            let trace = lesson.run_within(&link, EVENTS);
            if trace.end_reason == RunEndReason::Settled
                && trace.verdicts.iter().any(is_broken_at_end)
            {
                compared += 1;
                repaired.extend(repaired_by_waiting(lesson, &link, &trace));
            }
        }
    }
    assert!(repaired.is_empty(), "{}", repaired.join("\n"));
    assert!(compared >= 10, "only {compared} runs ended with a broken guarantee");
}

fn run(link: &str) -> Trace {
    let trace = catalog().run(&Link::parse(link)).expect("a pattern of the catalog");
    assert_eq!(trace.complaints, [], "{link}");
    trace
}

fn end_us(trace: &Trace) -> u64 {
    trace.record(trace.last()).time.0
}

fn metric(trace: &Trace, name: &str) -> f64 {
    trace.metrics.iter().find(|metric| metric.name == name).and_then(|it| it.value).expect(name)
}

fn holds(trace: &Trace, id: &str) -> bool {
    trace.verdicts.iter().any(|it| it.id == Some(id) && it.status == VerdictStatus::Held)
}

/// Returns the default run, and the same with each other option of each setting.
fn default_runs(lesson: &dyn AnyLesson) -> Vec<Link> {
    let default = link(lesson, "");
    let params = lesson.params();
    let mut links = Vec::new();
    for param in params.applicable(&params.resolve(&[]).0) {
        if let Kind::Choice(options) = param.kind
            && param.group != Group::Mistake
            // A survey's workload has thousands of events by design.
            && param.name != "workload"
        {
            links.extend(
                options.iter().map(|it| default.clone().with_param(param.name, Some(it.0))),
            );
        }
    }
    std::iter::once(default).chain(effort::sample(8, links)).collect()
}

#[test]
fn no_default_run_reaches_a_limit_because_one_node_stays_down() {
    let mut endless = Vec::new();
    for lesson in catalog().iter() {
        for (index, base) in default_runs(lesson).into_iter().enumerate() {
            let trace = lesson.run(&base);
            let verbs: &[&str] = if index == 0 { &["crash", "pause", "split"] } else { &["crash"] };
            for (node, verb) in trace.cast.iter().flat_map(|a| verbs.iter().map(move |b| (a, b))) {
                for time in [0, end_us(&trace) / 4] {
                    let mut link = base.clone();
                    link.interventions.push(format!("{time}us.{verb}.{}", node.code));
                    if matches!(
                        lesson.measure(&link).end,
                        RunEndReason::EventLimit
                            | RunEndReason::MessageLimit
                            | RunEndReason::TimeLimit
                    ) {
                        endless.push(link.to_string());
                    }
                }
            }
        }
    }
    assert!(endless.is_empty(), "{}", endless.join("\n"));
}

#[test]
fn a_write_to_a_store_that_never_answers_ends_the_run_and_is_told() {
    for (fault, is_stored) in
        [("crash.S", false), ("pause.S", false), ("cut.A-S", false), ("cut.S-A", true)]
    {
        let trace = run(&format!("lease?skip=all&do=500ms.{fault}~1s.update.A.95"));
        assert_eq!(trace.end_reason, RunEndReason::Settled, "{fault}");
        assert!(end_us(&trace) < 10_000_000, "{fault}");
        let ending = &trace.parts.iter().rfind(|it| it.trigger_event.is_some()).unwrap().text;
        assert_eq!(ending.contains("$95 at Node A never took effect"), !is_stored, "{ending}");
    }
    assert_eq!(run("lease?do=500ms.crash.S").end_reason, RunEndReason::Settled);
}

#[test]
fn a_blocked_write_is_stored_once_the_store_is_back() {
    let trace = run("lease?skip=all&do=500ms.crash.S~1s.update.A.95~60s.restart.S");
    assert_eq!(metric(&trace, "price"), 95.0);
}

#[test]
fn a_shared_run_that_retried_without_end_is_reported_as_earlier() {
    let shared = "f20000-f8eSZlg6hYkpmLVCRrvAqAtbw1FRjYD3kIfSWC8PhVrg2lKclb0U0YnHFhIYry8YE0sX";
    let trace = run("lease?do=500ms.crash.S");
    assert_eq!(compare(shared, &trace), DigestMatch::FromEarlierRelease(20_000));
    assert_eq!(compare(&for_link(&trace), &trace), DigestMatch::Same);
}

#[test]
fn a_marked_digest_is_not_excused_by_a_correction_that_its_release_had() {
    let trace = run("lease?do=500ms.crash.S");
    let longer = digest(&run("lease?do=500ms.crash.S~100s.restart.S"));
    assert_matches!(compare(&longer, &trace), DigestMatch::FromEarlierRelease(_));
    for mark in ["e", "g"] {
        assert_matches!(
            compare(&format!("{mark}{longer}"), &trace),
            DigestMatch::DiffersBetween(..)
        );
        assert_eq!(compare(&format!("{mark}{}", digest(&trace)), &trace), DigestMatch::Same);
    }
}

/// Returns a random run that holds a message, or pauses its receiver, and never lets it go.
fn stalled_run(lesson: &dyn AnyLesson, number: u64) -> Link {
    let rng = &mut seeded_rng(0x57a1, number);
    let base = settings(lesson, Rules::AllOn, rng);
    let sample = lesson.run_within(&base, EVENTS / 5);
    let mut link = with_random_interventions(lesson, &base, &sample, 2, rng);
    if !sample.messages.is_empty() {
        let message = pick(rng, &sample.messages);
        let [from, to] =
            [message.name.from, message.name.to].map(|id| &sample.cast[id.index()].code);
        let hold = format!("0.hold.{from}-{to}.{}", message.name.ordinal);
        let pause = format!("{}us.pause.{to}", message.sent_at.0);
        link.interventions.push(pick(rng, &[hold, pause]).clone());
    }
    link
}

#[test]
fn a_run_whose_last_messages_never_arrive_is_judged_and_breaks_no_promise() {
    let unfinished = VerdictStatus::Unjudged("the run did not fall quiet".to_string());
    let mut stalled = 0;
    for lesson in catalog().iter() {
        for number in 0..effort::cases(60) {
            let link = stalled_run(lesson, number);
            let trace = lesson.run_within(&link, EVENTS / 3);
            if trace.end_reason == RunEndReason::MessagesHeld {
                stalled += 1;
                assert!(trace.verdicts.iter().all(|it| it.status != unfinished), "{link}");
                assert_eq!(violated_guarantee(&trace), None, "{link}");
            }
        }
    }
    assert!(stalled >= 10, "only {stalled} runs ended with a waiting message");
}

#[test]
fn a_crash_is_found_and_repaired_however_late_the_monitor_can_notice_it() {
    for query in [
        "do=10s.freeze.M.8000~11s.crash.S1",
        "do=10s.freeze.M.60000~11s.stop.S1",
        "model=timeout&timeout=20s&do=10s.freeze.M.16000~11s.crash.S1",
        "do=0.clock.M.0,10%~11s.crash.S1",
        "do=10s.crash.S1.5",
    ] {
        let trace = run(&format!("phi?workload=empty&services=1&{query}"));
        assert_eq!(metric(&trace, "detected"), 1.0, "{query}");
        assert!(holds(&trace, "complete") && holds(&trace, "served"), "{query}");
    }
}

#[test]
fn a_service_is_heard_again_after_a_long_pause_of_its_own() {
    let trace = run("phi?workload=empty&services=1&action=alert&do=5s.gc.S1.30000");
    assert!(end_us(&trace) > 36_000_000);
}

#[test]
fn a_run_outlasts_a_delayed_message_in_every_pattern() {
    for lesson in catalog().iter() {
        let base = link(lesson, "");
        let trace = lesson.run(&base);
        let delay_us = 2 * end_us(&trace);
        for message in effort::sample(10, trace.messages.iter().collect::<Vec<_>>()) {
            let name = message.name;
            let [from, to] = [name.from, name.to].map(|id| &trace.cast[id.index()].code);
            let mut link = base.clone();
            link.interventions.push(format!("0.delay.{from}-{to}.{}.{delay_us}us", name.ordinal));
            let delayed = lesson.run(&link);
            let message = delayed.messages.iter().find(|it| it.name == name).expect("it was sent");
            assert!(
                matches!(message.outcome, MessageOutcome::Arrived(_) | MessageOutcome::Lost(..)),
                "{link}"
            );
        }
    }
}

#[test]
fn a_delay_that_does_not_fit_in_a_run_counts_as_holding_the_message() {
    let delayed = run("raft?do=0.delay.A-B.9.3600s");
    assert_eq!(delayed.end_reason, RunEndReason::Settled);
    assert_eq!(end_us(&delayed), end_us(&run("raft?do=0.hold.A-B.9")));
}
