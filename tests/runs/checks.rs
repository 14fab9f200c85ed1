//! Runs every declared model check. Each must give its expected result, and each counterexample
//! must be a shortest one that opens as a link.

use lesson::run::Trace;
use lesson::run::trace::{Message, MessageOutcome, RecordKind, VerdictStatus};
use lesson::{AnyLesson, Check, CheckResult, ExpectedResult};
use sim::{LossReason, NodeId};
use std::collections::BTreeSet;
use test_catalog::{catalog, has_quotas, is_complete};

/// The pattern and id of each check whose run cannot follow the counterexample exactly. In a run, a
/// node's timers fire in clock order, but the checker fires them in any order.
const INEXACT_REPLAYS: &[(&str, &str)] = &[("failure-detector", "refute")];

/// The start of a move that advances discrete time. If it is reworded, `expected_event` panics.
const TICK: &str = "it is ";

/// Returns the event that a move of an untimed counterexample must cause in the run, or `None` for
/// a command, a drop or a duplication. A move is only text, so this panics on unknown wording.
fn expected_event(trace: &Trace, text: &str) -> Option<String> {
    if let Some((node, _)) = text.split_once(", timer: ") {
        return Some(format!("{node}: a timer"));
    }
    let subject = text.split_once(": ").map(|(subject, _)| subject);
    let node = subject.filter(|name| trace.cast.iter().any(|info| info.name == *name));
    match (node, text.rsplit(' ').next()) {
        (Some(node), Some("durable")) => Some(format!("{node}: a write")),
        (None, Some("arrives" | "crashes" | "restarts")) => Some(text.to_string()),
        (Some(_), _) | (None, Some("lost" | "doubled")) => None,
        (None, _) => panic!("unknown move: {text}"),
    }
}

/// Checks that the run follows the counterexample exactly: the same deliveries, timers, fsyncs and
/// faults, in the same order. More events may follow if the guarantee needs time to pass or the run
/// to become quiescent.
fn follows_counterexample(moves: &[String], trace: &Trace, event: u32) -> Result<(), String> {
    let name = |node: Option<NodeId>| node.map_or("?", |node| trace.name(node));
    let expected = moves.iter().filter_map(|text| expected_event(trace, text));
    let (expected, mut actual): (Vec<String>, Vec<String>) = (expected.collect(), Vec::new());
    let settings = ["clock is set", "disk changes speed", "disk is as fast"];
    let push_arrival = |delivered: &Message, actual: &mut Vec<String>| {
        let (from, to) = (trace.name(delivered.name.from), trace.name(delivered.name.to));
        actual.push(format!("{from} → {to}: {} arrives", delivered.label));
    };
    for record in &trace.records[..=event as usize] {
        let delivered = record.message.map(|message| &trace.messages[message as usize]);
        match (record.kind, delivered) {
            // For the checker, a message that reaches a crashed node has arrived.
            (RecordKind::Deliver, Some(delivered)) => push_arrival(delivered, &mut actual),
            (RecordKind::Lost, Some(delivered))
                if matches!(
                    delivered.outcome,
                    MessageOutcome::Lost(_, LossReason::ReceiverDown)
                ) =>
            {
                push_arrival(delivered, &mut actual);
            }
            (RecordKind::Timer, _) => actual.push(format!("{}: a timer", name(record.node))),
            (RecordKind::Fsynced, _) => actual.push(format!("{}: a write", name(record.node))),
            (RecordKind::Fault, _) if settings.iter().any(|set| record.text.contains(set)) => {}
            // A pattern may go on to say in which state its node restarts.
            (RecordKind::Fault, _) => actual.push(match record.text.split_once(" restarts") {
                Some((machine, _)) => format!("{machine} restarts"),
                None => record.text.trim_end_matches('.').to_string(),
            }),
            _ => {}
        }
    }
    if actual.starts_with(&expected) {
        Ok(())
    } else {
        Err(format!("told {expected:#?}, seen {actual:#?}"))
    }
}

/// Runs `check` and returns an error if its result is not the expected one.
fn verify(lesson: &dyn AnyLesson, check: &Check) -> Result<(), String> {
    let checked = lesson.check(check).advance(u32::MAX);
    let found = checked.found.expect("it went to the end");
    match (&found, check.expected) {
        (CheckResult::Holds, ExpectedResult::HoldsInStates(states)) if checked.states == states => {
            Ok(())
        }
        (CheckResult::Broken(counterexample), ExpectedResult::BreaksInMoves(moves))
            if counterexample.moves.len() == moves =>
        {
            let (link, event) = counterexample.run.as_ref().ok_or_else(|| {
                format!("no run goes this way:\n  {}", counterexample.moves.join("\n  "))
            })?;
            let trace = lesson.run(link);
            // Within a tick of discrete time, timers fire in clock order.
            if !counterexample.moves.iter().any(|text| text.starts_with(TICK)) {
                let followed = follows_counterexample(&counterexample.moves, &trace, *event);
                match (followed, INEXACT_REPLAYS.contains(&(lesson.about().name, check.id))) {
                    (Ok(()), false) | (Err(_), true) => {}
                    (Ok(()), true) => return Err(format!("{link} does take the path")),
                    (Err(why), false) => return Err(format!("{link}: {why}")),
                }
            }
            let verdict = trace.verdicts.iter().find(|verdict| verdict.name == check.guarantee);
            match &verdict.expect("begin looked for it").status {
                VerdictStatus::Broken(at, why) if (at, why) == (event, &counterexample.why) => {
                    Ok(())
                }
                VerdictStatus::Broken(_, why) => {
                    Err(format!("“{why}” is not “{}”", counterexample.why))
                }
                other => Err(format!("{link}: {other:?}")),
            }
        }
        (CheckResult::Broken(counterexample), _) => Err(format!(
            "{} moves: {}\n  {}",
            counterexample.moves.len(),
            counterexample.why,
            counterexample.moves.join("\n  ")
        )),
        _ => Err(format!("{} states, {found:?}", checked.states)),
    }
}

#[test]
fn every_check_gives_its_declared_result() {
    let mut errors = Vec::new();
    for lesson in catalog().iter() {
        for check in effort::thin(2, lesson.tables().checks) {
            if let Err(why) = verify(lesson, check) {
                errors.push(format!("{}: {}: {why}", lesson.about().name, check.title));
            }
        }
        let breaks = |check: &&Check| matches!(check.expected, ExpectedResult::BreaksInMoves(_));
        let broken = lesson.tables().checks.iter().filter(breaks).count();
        let proved = lesson.tables().checks.len() - broken;
        let name = lesson.about().name;
        let least_broken = if is_complete(name) { 2 } else { 1 };
        // Isolation is checked against recordings of PostgreSQL instead.
        let is_exempt = !has_quotas(name) || name == "isolation";
        assert!(proved >= 2 && broken >= least_broken || is_exempt, "{name} is hardly checked");
        let ids: BTreeSet<&str> = lesson.tables().checks.iter().map(|check| check.id).collect();
        assert_eq!(ids.len(), lesson.tables().checks.len(), "{name}: two checks with one id");
    }
    for (pattern, id) in INEXACT_REPLAYS {
        let is_listed =
            |it: &Check| it.id == *id && matches!(it.expected, ExpectedResult::BreaksInMoves(_));
        if !catalog()
            .get(pattern)
            .is_some_and(|lesson| lesson.tables().checks.iter().any(is_listed))
        {
            errors.push(format!("remove from INEXACT_REPLAYS: {pattern}, {id}"));
        }
    }
    assert!(errors.is_empty(), "{}", errors.join("\n\n"));
}

/// A check runs in slices, and its result does not depend on their size.
#[test]
fn a_check_resumes_across_slices() {
    for lesson in catalog().iter() {
        let Some(check) = lesson.tables().checks.first() else { continue };
        let whole = lesson.check(check).advance(u32::MAX);
        let mut search = lesson.check(check);
        let mut slices = 0;
        let sliced = loop {
            let checked = search.advance(5);
            slices += 1;
            if checked.found.is_some() {
                break checked;
            }
        };
        assert_eq!((sliced.states, sliced.depth), (whole.states, whole.depth));
        let name = lesson.about().name;
        assert!(slices > 3 || !has_quotas(name), "{slices} slices of {} states", whole.states);
    }
}
