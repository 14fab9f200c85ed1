//! The story oracle of two-phase commit, and tests of particular stories.

use super::oracle::{Asked, Oracle};
use lesson::link::Link;
use lesson::run::Trace;
use lesson::run::trace::{FaultIntervalKind, Message, MessageOutcome, StoryPart, VerdictStatus};
use session::{Action, Session, Set};
use sim::NodeId;
use test_catalog::catalog;
use testing::story_oracles::queries::select;

pub const ORACLE: Oracle = Oracle {
    is_true,
    failures,
    harms: &[
        ("money", "is gone"),
        ("money", "has appeared"),
        ("agreement", "aborted it"),
        ("isolated", "An audit found"),
        ("termination", "never learned the decision"),
    ],
    turns,
};

const C: NodeId = NodeId(0);

/// Returns the events that announce one of `facts`, each with the announcing node.
fn announced<'t>(trace: &'t Trace, facts: &'t [&str]) -> impl Iterator<Item = (u32, NodeId)> {
    let notes =
        (0..).zip(&trace.records).flat_map(|(at, it)| it.notes.iter().map(move |n| (at, n)));
    notes.filter(|(_, note)| facts.contains(&note.fact_id)).map(|(at, note)| (at, note.node))
}

fn messages<'t>(trace: &'t Trace, kinds: &'t [&str]) -> impl Iterator<Item = &'t Message> {
    trace.messages.iter().filter(|it| kinds.contains(&it.label.split(' ').next().unwrap()))
}

/// Returns the records in the log of `node` after event `at`.
fn log(trace: &Trace, at: u32, node: NodeId) -> Vec<String> {
    let row = trace.state_queries().card(at, node).rows.into_iter().find(|row| row.name == "log");
    row.unwrap().cells.into_iter().map(|cell| cell.value).collect()
}

/// The walk's runs have one transfer, so a question about a later transaction is about an audit.
fn is_true(asked: &Asked, option: &str) -> bool {
    let Asked { trace, event, .. } = *asked;
    let tx = if asked.question.contains("audit") { "T2" } else { "T1" };
    let named = asked.question.split_once("Node ").map(|(_, rest)| rest[..1].parse().unwrap());
    let node = || NodeId(named.expect("the question names a node"));
    let sent = |kinds| messages(trace, kinds).filter(move |it| it.label.contains(tx));
    let next = |facts, who: &dyn Fn(NodeId) -> bool| {
        announced(trace, facts).find(|(at, by)| *at > event && who(*by)).map(|(at, _)| at)
    };
    let is_first = |events: &[(&str, Option<u32>)]| {
        let (_, own) = events.iter().find(|(name, _)| *name == option).expect("a known option");
        own.is_some() && *own == events.iter().filter_map(|(_, at)| *at).min()
    };
    let arrival = |it: &Message| match it.outcome {
        MessageOutcome::Arrived(at) => Some(at),
        _ => None,
    };
    let last_yes = || {
        let votes: Vec<u32> = sent(&["YES"]).filter_map(arrival).collect();
        votes.iter().copied().max().filter(|_| votes.len() == sent(&["PREPARE"]).count())
    };
    match asked.part {
        "order" => {
            let first = (event..=trace.last()).find_map(|at| log(trace, at, node()).pop());
            let logs = |kind| first.as_ref().filter(|it| it.starts_with(kind)).map(|_| 0);
            is_first(&[
                ("A promise to commit", logs("PREPARED")),
                ("The change itself", logs("DEBIT")),
                ("A refusal", logs("REFUSED")),
            ])
        }
        "yes" => match option {
            "A yes from every node arrives" => last_yes().is_some(),
            "Another node votes no" => sent(&["NO"]).any(|it| it.name.from != node()),
            "A vote does not arrive in time" => trace
                .records
                .iter()
                .any(|it| it.text.contains("in time") && it.text.contains("ABORT")),
            _ => panic!("unknown option {option}"),
        },
        "votes" => {
            let commit = next(&["decides-commit", "commits"], &|_| true);
            let at =
                |selector| commit.filter(|event| select(trace, selector).any(|it| it == *event));
            is_first(&[
                ("When COMMIT is on the coordinator's disk", at("kind=forced at=C")),
                ("When the last yes arrives", at("gets=YES")),
                ("Only after the coordinator has restarted", at("fault=restart")),
            ])
        }
        "crash" => is_first(&[
            ("Wait and keep asking", next(&["asks-for-decision"], &|by| by == node())),
            ("Abort", next(&["aborts"], &|by| by == node())),
            ("Commit", next(&["commits"], &|by| by == node())),
        ]),
        "doubt" => {
            let decision = |is_sender: fn(NodeId) -> bool| {
                let all = sent(&["COMMIT", "ABORT"]).filter(|it| it.send_event > event);
                let mut own = all.filter(|it| it.name.to == node() && is_sender(it.name.from));
                own.next().map(|it| it.send_event)
            };
            is_first(&[
                ("The coordinator sends the decision", decision(|from| from == C)),
                ("Another node sends the decision", decision(|from| from != C)),
                ("A node takes over from the coordinator", next(&["takes-over"], &|_| true)),
                (
                    "The other participants are in doubt, too",
                    next(&["blocked"], &|it| it == node()),
                ),
            ])
        }
        part => panic!("unknown question in {part}"),
    }
}

fn failures(trace: &Trace) -> Vec<String> {
    let count = |facts| announced(trace, facts).count();
    let metric = |name| trace.metrics.iter().find(|it| it.name == name).unwrap().value.unwrap();
    let mut all = Vec::new();
    if count(&["debit-rejected"]) > 0 {
        all.push("was rejected");
    } else if metric("aborted") > 0.0 {
        all.push("was aborted");
    } else if count(&["begins"]) > 0 && (metric("committed") == 0.0 || metric("undecided") > 0.0) {
        all.push("was carried out at");
    }
    if count(&["begins-audit"]) > count(&["adds-up"]) {
        all.push("without a total");
    }
    all.into_iter().map(String::from).collect()
}

/// The first event of a transfer with each of these facts must be told, and so must the first total
/// that an audit finds.
fn turns(trace: &Trace) -> Vec<u32> {
    let is_audit = |at: u32| {
        let first_note = trace.record(at).notes.first();
        first_note.is_some_and(|it| it.text.to_lowercase().contains("audit"))
    };
    let first = |fact| announced(trace, &[fact]).map(|(at, _)| at).find(|at| !is_audit(*at));
    let turns = ["votes-yes", "votes-no", "commits", "aborts", "takes-over"].into_iter();
    let total = announced(trace, &["adds-up"]).next().map(|(at, _)| at);
    turns.filter_map(first).chain(total).collect()
}

/// Opens a run with its adaptive story.
fn open(query: &str) -> Session {
    testing::page::by_button(&catalog(), Link::parse(&format!("two-phase-commit?{query}")))
}

/// Returns the adaptive story of the chapter with this query, after a change of the protocol.
fn changed(query: &str, protocol: &str) -> Session {
    let action = Action::Set(Set::Param("protocol", Some(protocol.to_string())));
    super::without_chapter(open(query).update(&catalog(), action))
}

#[track_caller]
fn told<'t>(trace: &'t Trace, id: &str) -> &'t StoryPart {
    trace
        .parts
        .iter()
        .find(|part| part.name == id && part.trigger_event.is_some())
        .expect("a told part")
}

const CHAPTERS: [&str; 3] = [
    "protocol=none&latency=constant&do=20ms.crash.C.0~300ms.restart.C~400ms.audit.C",
    "",
    "latency=constant&do=30ms.crash.C~400ms.restart.C",
];

#[test]
fn the_first_record_is_that_of_the_named_node() {
    let trace = &open("amount=3000").trace;
    let question = told(trace, "order").question.as_ref().unwrap();
    assert!(question.question.starts_with("Node 1 "));
    assert_eq!(question.options[question.revealed_answer.unwrap().0], "A refusal");
}

#[test]
fn a_yes_after_a_no_is_told() {
    assert_eq!(told(&open("amount=3000").trace, "yes").trigger_event, Some(5));
}

#[test]
fn the_ending_says_that_money_is_gone() {
    let session = changed(CHAPTERS[2], "none");
    let ending = &told(&session.trace, "ending").text;
    assert!(ending.contains("$1,000 is gone: the accounts hold $4,000"), "{ending}");
}

#[test]
fn the_nodes_decide_while_the_coordinator_is_down() {
    for protocol in ["three-phase", "cooperative"] {
        let trace = &changed(CHAPTERS[2], protocol).trace;
        let down =
            trace.fault_intervals.iter().find(|it| it.kind == FaultIntervalKind::Down(C)).unwrap();
        let decisions = announced(trace, &["commits", "aborts"]);
        assert_eq!(decisions.filter(|(at, _)| Some(*at) < down.end_event).count(), 2, "{protocol}");
        assert!(told(trace, "peer-knows").text.contains("still down"), "{protocol}");
    }
}

#[test]
fn a_takeover_after_the_outage_is_not_said_to_save_the_wait() {
    let trace = &open(&format!("protocol=three-phase&{}", CHAPTERS[2])).trace;
    let text = &told(trace, "peer-knows").text;
    assert!(text.contains("430\u{a0}ms") && text.contains("coordinator is running"), "{text}");
}

#[test]
fn every_chapter_tells_what_a_protocol_does_differently() {
    for chapter in CHAPTERS {
        for protocol in ["presumed-abort", "cooperative", "three-phase", "saga"] {
            told(&changed(chapter, protocol).trace, protocol);
        }
    }
    told(&changed(CHAPTERS[1], "three-phase").trace, "precommit");
    told(&changed(CHAPTERS[2], "presumed-abort").trace, "cheap-abort");
    told(&changed(CHAPTERS[0], "cooperative").trace, "all-in-doubt");
}

#[test]
fn an_abort_that_a_crash_interrupts_still_has_its_reason() {
    for crash in ["444ms.crash.N1.1", "445ms.crash.N1"] {
        let trace = &open(&format!("protocol=three-phase&do=30ms.crash.C~{crash}")).trace;
        let verdict = trace.verdicts.iter().find(|it| it.name == "grounded").unwrap();
        assert_eq!(verdict.status, VerdictStatus::Held, "{crash}");
    }
}

#[test]
fn an_audit_runs_no_line_about_a_debit_or_a_credit() {
    for protocol in ["none", "saga"] {
        let trace = &open(&format!("protocol={protocol}&skip=all&do=5ms.audit.C")).trace;
        let lines = trace
            .records
            .iter()
            .filter_map(|it| trace.algorithm.current_occurrence(it.pseudocode_lines));
        let code: Vec<String> = lines.map(|line| format!("{:?}", line.parts)).collect();
        assert_eq!(code.len(), 5, "{protocol}");
        assert!(code.iter().all(|line| line.to_lowercase().contains("read")), "{code:?}");
    }
}

#[test]
fn the_wait_of_a_precommitted_node_is_not_told_as_its_time_in_doubt() {
    let trace = &open("protocol=three-phase&latency=constant&do=55ms.crash.C").trace;
    assert!(!told(trace, "peer-knows").text.contains("in doubt"));
}
