//! The story oracle of this pattern, and tests of particular stories.

use super::oracle::{Asked, Oracle};
use lesson::link::Link;
use lesson::run::Trace;
use lesson::run::trace::VerdictStatus;
use sim::NodeId;
use test_catalog::catalog;

pub const ORACLE: Oracle = Oracle {
    is_true,
    failures: |trace| {
        let mut all = (0..=trace.last()).filter(|at| announces(trace, *at, "nothing-to-undo"));
        all.next().map(|_| "no like to remove".to_string()).into_iter().collect()
    },
    harms: &[("complete", WRONG), ("no_more", WRONG), ("exact", WRONG)],
    turns: |trace| {
        let counts = trace.verdicts.iter().filter(|it| ["complete", "no_more"].contains(&it.name));
        let events = counts.filter_map(|it| match it.status {
            VerdictStatus::Broken(event, _) => Some(event),
            _ => None,
        });
        events.collect()
    },
};

const WRONG: &str = "but the right count is";

fn announces(trace: &Trace, at: u32, prefix: &str) -> bool {
    trace.record(at).notes.iter().any(|note| note.fact_id.starts_with(prefix))
}

fn likes(trace: &Trace, server: NodeId, at: u32) -> i128 {
    let card = trace.state_queries().cards(at).swap_remove(server.index());
    card.line.split(' ').next().unwrap().parse().unwrap()
}

/// Returns the number of clicks that the server's version vector counts.
fn clicks(trace: &Trace, server: NodeId, at: u32) -> i128 {
    let card = trace.state_queries().cards(at).swap_remove(server.index());
    card.badge.split(|it: char| !it.is_ascii_digit()).filter_map(|it| it.parse::<i128>().ok()).sum()
}

fn is_true(asked: &Asked, option: &str) -> bool {
    let trace = asked.trace;
    let mut servers = (0..trace.cast.len() as u16).map(NodeId);
    let server = servers.find(|id| asked.question.contains(trace.name(*id))).unwrap();
    let mut later =
        (asked.event + 1..=trace.last()).filter(|at| trace.record(*at).node == Some(server));
    let event = match asked.part {
        "merge" => later.find(|at| announces(trace, *at, "finds-newer")),
        _ => later.find(|at| {
            let message = trace.record(*at).message;
            message.is_some_and(|id| trace.record(asked.event).sent.contains(&id))
        }),
    };
    let Some(at) = event else { return false };
    let (before, after) = (likes(trace, server, at - 1), likes(trace, server, at));
    match option {
        "The receiver's" => announces(trace, at, "finds-older"),
        "The sender's" => announces(trace, at, "finds-newer"),
        "Neither" => announces(trace, at, "finds-concurrent"),
        "They are the same" => announces(trace, at, "finds-same"),
        "Too few: some are lost" => after < clicks(trace, server, at),
        "All that it has heard of, each once" => after == clicks(trace, server, at),
        "Too many: some count twice" => after > clicks(trace, server, at),
        "Nothing" => after == before,
        "Some are added" => after > before,
        "Some are lost" => after < before,
        "Show the reply at once" => announces(trace, at, "shows-early"),
        "Hold it back until the comment arrives" => announces(trace, at, "holds-back"),
        "Nothing special: the comment arrives first" => {
            trace.record(at).notes.iter().any(|note| note.fact_id == "shows")
        }
        _ => panic!("unknown answer to “{}”: {option}", asked.question),
    }
}

fn run(query: &str) -> Trace {
    catalog().run(&Link::parse(&format!("vector-clock?{query}"))).unwrap()
}

fn says(query: &str, words: &str) -> bool {
    run(query).parts.iter().any(|part| part.trigger_event.is_some() && part.text.contains(words))
}

fn ending(query: &str) -> String {
    run(query).parts.into_iter().find(|part| part.name == "ending").unwrap().text
}

#[test]
fn an_unlike_never_makes_the_count_negative() {
    for merge in ["per-slot-max", "set-of-users", "last-writer-wins", "add"] {
        let end = |script: &str| ending(&format!("merge={merge}&skip=all&do={script}"));
        assert_eq!(
            end("10ms.unlike.S1.B"),
            "Server 1 had no like to remove for User B. Both servers show 0 likes, which is the \
             right count."
        );
        let liked_later = end("10ms.unlike.S1.B~20ms.like.S1.B");
        assert!(liked_later.ends_with("1 like, which is the right count."), "{liked_later}");
        let twice = end("10ms.like.S1.B~20ms.sync.S1~50ms.unlike.S1.B~50ms.unlike.S2.B");
        assert!(twice.ends_with("0 likes, which is the right count."), "{twice}");
    }
}

#[test]
fn the_ending_compares_the_counts_with_the_right_one() {
    for (query, words) in [
        ("merge=last-writer-wins", "Both servers show 1 like, but the right count is 2."),
        ("merge=add", "The servers show 3 and 2 likes, but the right count is 2."),
        ("skip=all&do=1ms.crash.S1~1ms.crash.S2", "No server is running."),
        ("skip=all&do=10ms.double.S1.B", "counting users would give 1."),
        ("skip=all&do=10ms.like.S1.C~20ms.unlike.S1.B", "counting users would give 1."),
        ("merge=set-of-users&skip=all&do=10ms.double.S1.B", "1 like, which is the right count."),
    ] {
        assert!(ending(query).contains(words), "{query}: {}", ending(query));
    }
}

#[test]
fn a_question_about_a_lost_copy_is_not_settled_by_a_later_one() {
    let trace = run("disk=lost&do=15ms.crash.S2~100ms.restart.S2");
    let part = trace.parts.iter().find(|part| part.name == "sends").unwrap();
    assert!(part.question.as_ref().is_none_or(|it| it.revealed_answer.is_none()));
}

#[test]
fn the_clock_of_the_post_is_told_apart_from_the_classic_one() {
    assert!(says("users=4", "The vector clock of the post"));
    assert!(says("users=4", "carries a classic vector clock"));
}

#[test]
fn a_count_that_goes_wrong_later_is_only_right_so_far() {
    assert!(says("merge=add&skip=all&do=10ms.like.S1.C~20ms.sync.S1~40ms.like.S1.B", "So far"));
}
