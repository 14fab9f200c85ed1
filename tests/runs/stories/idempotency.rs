//! The story oracle of retries and idempotency, and tests of particular stories.

use super::oracle::{Asked, Oracle};
use lesson::link::Link;
use lesson::run::Trace;
use test_catalog::catalog;

pub const ORACLE: Oracle = Oracle {
    is_true,
    failures,
    harms: &[
        ("once", "for a purchase of $40"),
        ("once", "charged more than once"),
        ("paid", "“Paid”"),
        ("shipped", "no parcel shipped"),
    ],
    turns,
};

fn is_true(&Asked { trace, event, .. }: &Asked, option: &str) -> bool {
    let later = trace.records[event as usize..].iter().flat_map(|record| &record.notes);
    let first = later.map(|note| note.fact_id).find(|fact| ["charged", "replays"].contains(fact));
    match option {
        "Charge the card again" => first == Some("charged"),
        "Repeat its first reply" => first == Some("replays"),
        "Cancel the purchase" => false,
        _ => panic!("unknown: {option}"),
    }
}

fn count(trace: &Trace, name: &str) -> u32 {
    let metric = trace.metrics.iter().find(|metric| metric.name == name);
    metric.and_then(|metric| metric.value).unwrap() as u32
}

fn failures(trace: &Trace) -> Vec<String> {
    match count(trace, "purchases") - count(trace, "paid") {
        0 => Vec::new(),
        1 | 2 => vec!["never saw “Paid”".to_string()],
        many => vec![format!("never showed “Paid” for {many} purchases")],
    }
}

/// Returns the events at which Ana's phone first waits, retries, gives up and hears “Paid”.
fn turns(trace: &Trace) -> Vec<u32> {
    let first = |fact: &str| {
        let mut records =
            (0..).zip(&trace.records).filter(|(_, it)| it.node == trace.node_by_code("Ana"));
        records.find(|(_, it)| it.notes.iter().any(|note| note.fact_id == fact)).map(|(at, _)| at)
    };
    ["backs-off", "retries", "gives-up", "confirmed"].into_iter().filter_map(first).collect()
}

#[test]
fn each_setting_is_told_for_what_it_does_differently() {
    for (query, id, words) in [
        ("attempts=1", "attempts", "only 1 attempt"),
        ("attempts=1", "ending", "never saw “Paid”, although the card was charged"),
        ("attempts=1&workload=probe", "confirmed", "shows “Paid”"),
        ("attempts=20", "attempts", "may be charged again"),
        ("backoff=none", "backoff", "no backoff"),
        ("backoff=doubling", "backoff", "exactly 1"),
        ("attempts=2", "backoff", "a random time"),
        ("keys=off&attempts=2", "pay", "no key"),
        ("keys=off&attempts=2", "ending", "Ana paid $80"),
    ] {
        let link = Link::parse(&format!("idempotency?{query}"));
        let session = testing::page::by_button(&catalog(), link);
        let part = session.trace.parts.iter().find(|part| part.name == id);
        assert!(part.is_some_and(|part| part.text.contains(words)), "{query}: {part:?}");
    }
}
