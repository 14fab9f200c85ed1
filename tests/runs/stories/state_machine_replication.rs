//! The story oracle of this pattern, and tests of particular stories.

use super::oracle::{Asked, Oracle};
use super::walk;
use lesson::link::Link;
use lesson::run::Trace;
use lesson::run::trace::{EventNote, FaultIntervalKind, VerdictStatus};
use sim::NodeId;
use test_catalog::catalog;

pub const ORACLE: Oracle = Oracle {
    is_true,
    failures,
    harms: &[
        ("elected", "no leader was elected"),
        ("elected", "no node leads"),
        ("elected", "no running leader"),
        ("linearizable", "a single machine could not give"),
        ("same", "applied different requests"),
        ("matching", "applied different requests"),
    ],
    turns,
};

/// Returns the notes that state `fact`, each with its event.
fn facts<'t>(trace: &'t Trace, fact: &str) -> Vec<(u32, &'t EventNote)> {
    let records = (0..).zip(&trace.records);
    let all = records.flat_map(|(at, record)| record.notes.iter().map(move |note| (at, note)));
    all.filter(|(_, note)| note.fact_id == fact).collect()
}

/// Returns the last number in `text`, or 0.
fn last_number(text: &str) -> u32 {
    text.rsplit(|c: char| !c.is_ascii_digit()).find_map(|it| it.parse().ok()).unwrap_or(0)
}

fn servers(trace: &Trace) -> Vec<NodeId> {
    let actors = (0..).map(NodeId).zip(&trace.cast);
    actors.filter(|(_, info)| info.kind == "node").map(|(id, _)| id).collect()
}

fn is_up(trace: &Trace, id: NodeId, at: u32) -> bool {
    !trace.fault_intervals.iter().any(|it| {
        let lasts = it.start_event <= at && it.end_event.is_none_or(|to| at < to);
        lasts && [FaultIntervalKind::Down(id), FaultIntervalKind::Paused(id)].contains(&it.kind)
    })
}

/// Returns the number in the last note of `id` that states `fact` about an entry, up to event `at`.
fn last_entry(trace: &Trace, fact: &str, id: NodeId, at: u32) -> u32 {
    let own = facts(trace, fact).into_iter().filter(|(event, it)| *event <= at && it.node == id);
    own.rev().find(|(_, it)| it.text.contains("entr")).map_or(0, |(_, it)| last_number(&it.text))
}

/// Returns the highest index that any node knows to be committed at event `at`.
fn committed(trace: &Trace, at: u32) -> u32 {
    let known = facts(trace, "commits").into_iter().filter(|(event, _)| *event <= at);
    known.map(|(_, note)| last_number(&note.text)).max().unwrap_or(0)
}

fn is_true(asked: &Asked, option: &str) -> bool {
    let Asked { trace, event, .. } = *asked;
    let who = trace.record(event).node.expect("a node");
    let next = |fact: &str, wanted: &dyn Fn(&EventNote) -> bool| {
        facts(trace, fact).into_iter().find(|(at, note)| *at > event && wanted(note))
    };
    let right = match asked.part {
        "stands" => {
            let term = last_number(asked.question);
            match next("leads", &|note| last_number(&note.text) == term) {
                Some((_, note)) if note.node == who => "This node wins",
                Some(_) => "Another node wins",
                None => "No node wins",
            }
        }
        "appends" => {
            let index = last_number(asked.question);
            let appended = facts(trace, "takes-request").into_iter().find(|it| it.0 == event);
            let text = appended.and_then(|(_, it)| it.text.strip_prefix("It appends ")).unwrap();
            let applies = format!("It applies {}.", text.split(" as entry").next().unwrap());
            let commit = next("commits", &|it| it.node == who && last_number(&it.text) >= index);
            let applied = commit
                .filter(|(at, _)| trace.record(*at).notes.iter().any(|it| it.text == applies));
            applied.map_or("Not in this run", |(at, _)| acknowledgments(trace, who, index, at))
        }
        "alert" => applied_count(trace, event, next("alert-answered", &|it| it.node == who)),
        "restart" => {
            let goal = committed(trace, event);
            let replayed = next("commits", &|it| it.node == who && last_number(&it.text) >= goal);
            match (next("installs-snapshot", &|note| note.node == who), replayed) {
                (Some((at, _)), _) if replayed.is_none_or(|(done, _)| at <= done) => {
                    "From a copy of the leader's state"
                }
                (_, Some(_)) => "From its log and the entries it is sent",
                _ => "It will not",
            }
        }
        "leader-crash" => {
            next("leads", &|_| true).map_or("No new leader is elected", |(at, it)| {
                // The new leader's no-op follows the entries that it had.
                match last_entry(trace, "appends", it.node, at) - 1 {
                    0 => "None of them",
                    had if had < committed(trace, event) => "Only some of them",
                    _ => "All of them",
                }
            })
        }
        "contradicted" => {
            let stops = facts(trace, "machine-stops").into_iter().any(|(_, it)| it.node == who);
            if stops { "It shuts the machine down" } else { "It keeps the machine running" }
        }
        "unheard" => match next("read-answered", &|_| true) {
            Some((_, note)) if note.text.contains("shut down") => "It is shut down",
            _ => "It is running",
        },
        part => panic!("unknown question in {part}"),
    };
    option == right
}

/// Classifies how many nodes `leader` knows to have entry `index` on disk at event `at`.
fn acknowledgments(trace: &Trace, leader: NodeId, index: u32, at: u32) -> &'static str {
    let has_acknowledged = |id: &NodeId| {
        let arrived = trace.records[..=at as usize].iter().filter(|it| it.node == Some(leader));
        let mut messages = arrived.filter_map(|it| Some(&trace.messages[it.message? as usize]));
        *id == leader && last_entry(trace, "saves", leader, at) >= index
            || messages.any(|it| {
                it.name.from == *id
                    && it.label.starts_with("HAVE")
                    && last_number(&it.label) >= index
            })
    };
    let all = servers(trace);
    match all.iter().copied().filter(has_acknowledged).count() {
        count if count == all.len() => "When every node has it on disk",
        count if count > all.len() / 2 => "When a majority has it on disk",
        _ => "At once",
    }
}

/// Classifies how many running nodes have applied an alert between `sent` and its answer.
fn applied_count(trace: &Trace, sent: u32, answer: Option<(u32, &EventNote)>) -> &'static str {
    let (at, _) = answer.expect("the question promises an answer");
    let running: Vec<NodeId> =
        servers(trace).into_iter().filter(|it| is_up(trace, *it, at)).collect();
    let applies = facts(trace, "applies");
    let has_applied = |id: &&NodeId| {
        applies.iter().any(|(event, note)| {
            (sent..=at).contains(event) && note.node == **id && note.text.contains("ALERT")
        })
    };
    match running.iter().filter(has_applied).count() {
        0 => "None",
        count if count < running.len() => "Some",
        _ => "All",
    }
}

fn failures(trace: &Trace) -> Vec<String> {
    let count = |all: &[&str]| all.iter().map(|fact| facts(trace, fact).len()).sum::<usize>();
    let sent = count(&["sends-reading", "sends-alert", "sends-reset", "sends-read"]);
    let answered =
        count(&["reading-answered", "alert-answered", "reset-answered", "read-answered"]);
    let mut words = Vec::new();
    words.extend((sent > answered).then(|| "no answer".to_string()));
    words.extend(
        (count(&["sends-alert"]) > count(&["alert-answered"])).then(|| "alert".to_string()),
    );
    let dropped =
        ["has-no-votes", "knows-no-leader", "keeps-last-voter", "gives-up-change", "drops-change"];
    words.extend((count(&dropped) > 0).then(|| "membership change".to_string()));
    words
}

/// Returns the start and the end of the first partition.
fn turns(trace: &Trace) -> Vec<u32> {
    let cut = trace.fault_intervals.iter().find(|it| matches!(it.kind, FaultIntervalKind::Cut(_)));
    cut.into_iter().flat_map(|it| [Some(it.start_event), it.end_event]).flatten().collect()
}

const EQUAL_TIMEOUTS: &str = "election=150ms&election_most=150ms&skip=all&nodes=3&latency=constant";

fn link(query: &str) -> Link {
    Link::parse(&format!("state-machine-replication?{query}"))
}

/// Runs `query`, and checks its story against the oracle.
fn run(query: &str) -> Trace {
    let trace = catalog().run(&link(query)).expect("a pattern");
    assert_eq!(walk::faults(&ORACLE, &trace), [""; 0], "{query}");
    trace
}

/// Returns the text of each telling of the part `id`.
fn told<'t>(trace: &'t Trace, id: &str) -> Vec<&'t str> {
    let parts = trace.parts.iter().filter(|part| part.name == id && part.trigger_event.is_some());
    parts.map(|part| part.text.as_str()).collect()
}

fn answer(trace: &Trace, id: &str) -> Option<&'static str> {
    let question = trace.parts.iter().find(|part| part.name == id)?.question.as_ref()?;
    Some(question.options[question.revealed_answer?.0])
}

#[test]
fn candidates_that_give_up_after_rejections_count_as_split_votes() {
    let trace = run(EQUAL_TIMEOUTS);
    let metric = trace.metrics.iter().find(|it| it.name == "split_votes").unwrap();
    assert_eq!(metric.value, Some(9.0));
}

#[test]
fn the_reason_for_having_no_leader_is_that_of_the_run() {
    for (query, cause, is_built_in) in [
        (EQUAL_TIMEOUTS, "equal timeouts", true),
        ("election=2s", "equal timeouts", true),
        ("delay=200ms", "round trips", true),
        (
            "nodes=2&skip=all&do=0.damage.A~1ms.crash.A~2ms.restart.A",
            "only 1 node is able to vote",
            false,
        ),
    ] {
        let trace = run(query);
        let verdict = trace.verdicts.iter().find(|it| it.name == "elected").unwrap();
        let VerdictStatus::Broken(_, why) = &verdict.status else { panic!("{query}") };
        let why_not = verdict.promised.as_ref().unwrap_err();
        assert!(why.contains(cause) && told(&trace, "ending")[0].contains(cause), "{query}: {why}");
        assert_eq!(why_not.contains(cause), is_built_in, "{query}: {why_not}");
        assert!(!why.contains("chance") && !why_not.contains("chance"), "{query}");
    }
}

#[test]
fn a_failed_election_is_put_down_to_chance_or_to_lost_messages() {
    for (query, cause) in
        [("nodes=2&election=50ms", "by chance"), ("seed=3&loss=20%", "lost or late")]
    {
        let trace = run(query);
        let part = trace.parts.iter().find(|part| part.name == "stands").unwrap();
        assert!(part.explanation().unwrap().contains(cause), "{query}");
    }
}

#[test]
fn a_term_without_a_winner_is_an_answer_of_its_own() {
    assert_eq!(answer(&run(EQUAL_TIMEOUTS), "stands"), Some("No node wins"));
}

#[test]
fn an_entry_that_is_overwritten_is_never_acted_on() {
    let trace = run("skip=all&do=350ms.split.A,C,S1~400ms.alert.S1~1.2s.heal");
    assert_eq!(answer(&trace, "appends"), Some("Not in this run"));
}

#[test]
fn one_or_two_nodes_leave_the_alert_unanswered_after_a_crash() {
    for query in ["nodes=1", "nodes=2"] {
        let trace = run(query);
        assert!(trace.has_failed_request() && answer(&trace, "alert").is_none(), "{query}");
    }
}

#[test]
fn a_stale_read_is_told_after_a_fresh_one() {
    let trace =
        run("off=ask-before-read&skip=all&do=320ms.read.OP~400ms.split.C,OP~700ms.alert.S1~\
         790ms.read.OP");
    let is_stale: Vec<bool> = told(&trace, "read").iter().map(|it| it.contains("stale")).collect();
    assert_eq!(is_stale, [false, true]);
}

#[test]
fn a_read_that_a_shutdown_overtakes_says_so() {
    let trace = run("nodes=2&election=1.3s&latency=constant&skip=all&\
                     do=100ms.reading.S1.temperature.71~200ms.alert.S1~400ms.read.OP");
    assert!(told(&trace, "read")[0].ends_with("while the answer was on its way."));
}
