//! Tests logs that have vector clocks. The arrows between the events must match the arrows that the
//! log viewer ShiViz draws.

use super::helpers::{log, only_execution};
use super::{arrows, assert_consistent, notes};
use crate::{Execution, LogRegexes};
use lesson::run::trace::Relation;
use sim::random::{Random, StreamPurpose, uniform_below};

const THREE_HOSTS: &str = r#"asks
alice {"alice":1}
is asked
bob {"alice":1, "bob":1}
tells
bob {"alice":1, "bob":2}
hears
carol {"alice":1, "bob":2, "carol":1}
waits
alice {"alice":2}
"#;

#[test]
fn only_direct_messages_get_arrows() {
    let execution = only_execution(THREE_HOSTS);
    assert_consistent(&execution);
    assert_eq!(arrows(&execution), ["alice 1 → bob 1", "bob 2 → carol 1"]);
    assert_eq!(notes(&execution), Vec::<String>::new());
    let trace = &execution.trace;
    assert_eq!(trace.causal_relation(1, 4), Relation::Before);
    assert_eq!(trace.causal_relation(4, 5), Relation::Concurrent);
    assert_eq!(trace.clock_text(4).as_deref(), Some("[1, 2, 1]"));
    assert_eq!(execution.event_details[4].line, 7);
}

#[test]
fn an_event_may_receive_several_messages() {
    let execution =
        only_execution("a\na {\"a\":1}\nb\nb {\"b\":1}\nc\nc {\"a\":1, \"b\":1, \"c\":1}\n");
    assert_consistent(&execution);
    assert_eq!(arrows(&execution), ["a 1 → c 1", "b 1 → c 1"]);
    let trace = &execution.trace;
    assert_eq!(
        (trace.causal_relation(1, 3), trace.causal_relation(2, 3)),
        (Relation::Before, Relation::Before)
    );
    assert_eq!(trace.causal_relation(1, 2), Relation::Concurrent);
    assert_eq!(trace.causal_past(3).len(), 4);
}

#[test]
fn a_log_can_carry_its_own_expression() {
    let events = "x {\"x\":1}\nstarts\ny {\"x\":1, \"y\":1}\nhears\n";
    for text in [
        events.to_string(),
        format!("(?<host>\\S*) (?<clock>{{.*}})\\n(?<event>.*)\n\n{events}"),
        format!("(?<host>\\S*) (?<clock>{{.*}})\\n(?<event>.*)\n{events}"),
        events.replace('\n', "\r\n"),
        events.replace('\n', "\r"),
    ] {
        let execution = only_execution(&crate::normalize_newlines(text.clone()));
        assert_eq!(arrows(&execution), ["x 1 → y 1"], "{text}");
        assert_eq!(execution.trace.record(1).text, "starts", "{text}");
        assert_eq!(notes(&execution), Vec::<String>::new(), "{text}");
    }
}

#[test]
fn separators_split_executions() {
    let run = "starts\na {\"a\":1}\nhears\nb {\"a\":1, \"b\":1}\n";
    let names = |text: &str, between: &str| {
        let typed = LogRegexes { event: String::new(), execution_separator: between.to_string() };
        let log = log(text, &typed).expect("a log");
        let names = log.executions.iter().map(|it: &Execution| it.name.clone());
        names.collect::<Vec<String>>()
    };
    let named = format!("=== good ===\n{run}\n=== bad ===\n{run}");
    assert_eq!(names(&named, ""), ["good", "bad"]);
    assert_eq!(names(&format!("{run}======\n{run}"), ""), ["Execution 1", "Execution 2"]);
    assert_eq!(names(&format!("{run}# next\n{run}"), "^# (?<trace>.*)$"), ["Execution 1", "next"]);
    let head = "(?<event>.*)\\n(?<host>\\S*) (?<clock>{.*})\n^# (?<trace>.*)$\n";
    assert_eq!(names(&format!("{head}# one\n{run}# two\n{run}"), ""), ["one", "two"]);
}

#[test]
fn an_expression_that_does_not_fit_is_reported() {
    let typed =
        |event: &str| LogRegexes { event: event.to_string(), execution_separator: String::new() };
    let why = |event: &str| log(THREE_HOSTS, &typed(event)).expect_err("no log");
    assert!(why("(?<host>.*)").contains("(?<event>…)"), "{}", why("(?<host>.*)"));
    assert!(why("nothing (?<event>.*) (?<host>.*)").contains("finds no event"));
    let unknown = log("only\nsome text\n", &LogRegexes::default()).expect_err("no log");
    assert!(unknown.contains("vector clock") && unknown.contains("“How to read it”"), "{unknown}");
    assert!(log(" \n", &LogRegexes::default()).is_err());
}

/// An event of a made-up execution: its host, and its clock.
type ClockedEvent = (usize, [u64; 5]);

/// Returns a random execution in which each event receives messages from up to two earlier events.
fn random_execution(seed: u64) -> Vec<ClockedEvent> {
    let mut rng = Random::stream(seed, StreamPurpose::Test, [0; 3]);
    let (mut events, mut clocks) = (Vec::<ClockedEvent>::new(), [[0; 5]; 5]);
    for count in 0..30 {
        let host = uniform_below(&mut rng, 5) as usize;
        for _ in 0..uniform_below(&mut rng, 3).min(count) {
            let (_, sender_clock) = events[uniform_below(&mut rng, count) as usize];
            clocks[host].iter_mut().zip(sender_clock).for_each(|(own, it)| *own = it.max(*own));
        }
        clocks[host][host] += 1;
        events.push((host, clocks[host]));
    }
    events
}

/// If the clocks are consistent, ShiViz draws an arrow from event A to event B at another host
/// exactly when A happened before B and no third event lies causally between them.
#[test]
fn arrows_join_events_with_nothing_between_them() {
    let before = |a: &ClockedEvent, b: &ClockedEvent| a != b && a.1[a.0] <= b.1[a.0];
    let name = |(host, clock): &ClockedEvent| format!("h{host} {}", clock[*host]);
    let written = |(host, clock): &ClockedEvent| {
        let known = clock.iter().enumerate().filter(|(_, count)| **count > 0);
        let known: Vec<String> = known.map(|(at, count)| format!("\"h{at}\":{count}")).collect();
        format!("works\nh{host} {{{}}}\n", known.join(", "))
    };
    for seed in 0..effort::cases(100) {
        let mut events = random_execution(seed);
        let is_next = |(a, b): &(&ClockedEvent, &ClockedEvent)| {
            a.0 != b.0 && before(a, b) && !events.iter().any(|it| before(a, it) && before(it, b))
        };
        let pairs = events.iter().flat_map(|a| events.iter().map(move |b| (a, b)));
        let mut expected: Vec<String> =
            pairs.filter(is_next).map(|(a, b)| format!("{} → {}", name(a), name(b))).collect();
        expected.sort();
        // Group the events by host, because a real log is usually the hosts' files concatenated.
        events.sort_by_key(|(host, _)| *host);
        let execution = only_execution(&events.iter().map(written).collect::<String>());
        assert_consistent(&execution);
        assert_eq!(arrows(&execution), expected, "seed {seed}");
        assert_eq!(notes(&execution), [""; 0], "seed {seed}");
    }
}
