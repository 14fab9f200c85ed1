//! Compares the diagrams of ShiViz's public example logs with what ShiViz draws.
//!
//! The logs are not part of this project. `build.rs` looks for them in `../shared`, beside the
//! repository. Without them, the test is ignored.

use super::helpers::open_all;
use super::{arrows, assert_consistent, events, hosts, notes};
use crate::Execution;
use regex::RegexBuilder;
use std::collections::BTreeMap;

const FOLDER: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../../../shared/inputs/public");

const TEXT_FIRST: &str = r"(?<event>.*)\n(?<host>\S*) (?<clock>\{.*\})";
const CLOCK_FIRST: &str = r"^(?<host>\S*) (?<clock>\{.*\})\n(?<event>.*)";
const AKKA: &str = r"user/(?<host>\w+)\] (?<clock>\{.*?\}) (?<event>.*)";
const TLC: &str =
    r#"^State \d+: <(?<event>\w*).*\n/\\ Host = (?<host>.*)\n/\\ Clock = "(?<clock>.*)""#;

/// Each log with an expression for its events, and the known number of arrows in its first
/// execution.
const LOGS: [(&str, &str, Option<usize>); 9] = [
    ("govector/RpcClientServer", CLOCK_FIRST, Some(4)),
    ("shiviz/chord", CLOCK_FIRST, Some(541)),
    ("shiviz/ewd998", TLC, Some(18)),
    ("shiviz/facebook", TEXT_FIRST, Some(23)),
    ("shiviz/facebook-multiple", TEXT_FIRST, None),
    ("shiviz/reliable-broadcast", AKKA, Some(48)),
    ("shiviz/simple-reliable-broadcast", AKKA, Some(16)),
    ("shiviz/simpledb", TEXT_FIRST, Some(95)),
    ("shiviz/voldemort", TEXT_FIRST, Some(34)),
];

type Clock = BTreeMap<String, u64>;
/// The text and clock of each event, by its host and the host's own count.
type Graph = BTreeMap<(String, u64), (String, Clock)>;

/// Parses one execution without the readers under test.
fn parse(text: &str, expression: &str) -> Graph {
    let regex = RegexBuilder::new(expression).multi_line(true).build().expect("an expression");
    let events = regex.captures_iter(text).map(|it| {
        let clock: Clock = serde_json::from_str(&it["clock"].replace('\\', "")).expect("a clock");
        let own = clock.get(&it["host"]).copied().unwrap_or(0);
        ((it["host"].to_string(), own), (it["event"].trim().to_string(), clock))
    });
    events.collect()
}

/// Applies ShiViz's rule: each count that has risen since the host's previous event gives an arrow,
/// unless the source of another such arrow already has that count.
fn expected_arrows(graph: &Graph) -> Vec<String> {
    let count = |event: &(String, u64), host: &str| {
        graph.get(event).and_then(|(_, clock)| clock.get(host)).copied().unwrap_or(0)
    };
    let mut arrows = Vec::new();
    for ((host, own), (_, clock)) in graph {
        let previous = (host.clone(), own.saturating_sub(1));
        let risen = clock.clone().into_iter();
        let risen: Vec<_> =
            risen.filter(|it| it.0 != *host && it.1 > count(&previous, &it.0)).collect();
        for source in &risen {
            if !risen.iter().any(|other| other != source && count(other, &source.0) == source.1) {
                arrows.push(format!("{} {} → {host} {own}", source.0, source.1));
            }
        }
    }
    arrows.sort();
    arrows
}

fn assert_same_graph(ours: &Execution, theirs: &Graph, name: &str) {
    assert_consistent(ours);
    assert_eq!(arrows(ours), expected_arrows(theirs), "{name}");
    assert_eq!(ours.trace.last() as usize, theirs.len(), "{name}");
    let all = events(ours);
    for host in hosts(ours) {
        let texts = all.iter().filter_map(|it| it.strip_prefix(host)?.strip_prefix(": "));
        let expected = theirs.iter().filter(|(it, _)| it.0 == host).map(|(_, it)| it.0.as_str());
        assert_eq!(texts.collect::<Vec<_>>(), expected.collect::<Vec<_>>(), "{name}: {host}");
    }
    // One TLC trace starts with a state whose host is not in its own clock.
    let uncounted = theirs.keys().filter(|(_, own)| *own == 0).count();
    let contradictions = ours.notes.iter().filter(|note| note.is_contradiction).count();
    assert_eq!(contradictions, uncounted, "{name}: {:?}", notes(ours));
}

#[test]
#[cfg_attr(not(has_public_logs), ignore = "needs the logs in ../shared/inputs/public")]
fn public_logs_are_drawn_as_shiviz_draws_them() {
    for (name, expression, count) in LOGS {
        let path = format!("{FOLDER}/{name}.log");
        let text = crate::text_of(&std::fs::read(&path).expect("a log"));
        let graphs = text.split("\n===").map(|part| parse(part, expression));
        let graphs: Vec<Graph> = graphs.filter(|graph| !graph.is_empty()).collect();
        let executions = open_all(&text);
        assert_eq!(executions.len(), graphs.len(), "{name}");
        assert!(count.is_none_or(|count| count == executions[0].trace.messages.len()), "{name}");
        for (ours, theirs) in executions.iter().zip(&graphs) {
            assert_same_graph(ours, theirs, name);
        }
    }
}
