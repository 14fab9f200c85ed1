//! Tests that vector clocks identify the host column, and that a payload does not hide the text.

use super::helpers::{merged, open};
use super::{arrows, events, hosts};
use crate::Execution;
use serde_json::{Value, json};

/// The host, the text and the clock of each event.
fn join() -> [(&'static str, &'static str, Value); 6] {
    [
        ("coord", "Start", json!({"coord": 1})),
        ("n1", "Start", json!({"n1": 1})),
        ("n1", "SendJoin", json!({"n1": 2})),
        ("coord", "ReceiveJoin", json!({"coord": 2, "n1": 2})),
        ("coord", "SendWelcome", json!({"coord": 3, "n1": 2})),
        ("n1", "ReceiveWelcome", json!({"coord": 3, "n1": 3})),
    ]
}

/// Returns the events as DistributedClocks/tracing writes them, with one more field in each.
fn lines(name: &str, values: [Value; 6]) -> Vec<String> {
    let line = |((host, text, clock), value)| {
        json!({"TracerIdentity": host, "Tag": text, name: value, "VectorClock": clock}).to_string()
    };
    join().into_iter().zip(values).map(line).collect()
}

#[track_caller]
fn assert_is_join(execution: &Execution) {
    assert_eq!(events(execution), join().map(|(host, text, _)| format!("{host}: {text}")));
    assert_eq!(arrows(execution), ["coord 3 → n1 3", "n1 2 → coord 2"]);
    assert!(execution.notes.iter().all(|note| !note.is_contradiction), "{:?}", execution.notes);
}

/// Returns `payload` for the sends, and `other` for the other events.
fn in_sends(payload: &Value, other: &Value) -> [Value; 6] {
    join().map(|(_, text, _)| if text.starts_with("Send") { payload } else { other }.clone())
}

#[test]
fn the_column_that_names_the_keys_of_the_clocks_is_the_host() {
    for (name, values) in [
        ("Body", in_sends(&json!({"ServerId": 1}), &json!({}))),
        ("Body", in_sends(&json!({"Server": "coord"}), &json!({"Server": "coord"}))),
        ("host", in_sends(&json!("laptop"), &json!("laptop"))),
        ("thread", in_sends(&json!("main"), &json!("pool-1"))),
        ("worker_id", in_sends(&json!("w1"), &json!("w2"))),
    ] {
        assert_is_join(&open(lines(name, values).join("\n")));
    }
}

#[test]
fn the_clocks_name_the_host_in_a_table_and_in_several_files() {
    let row = |(host, text, clock): (&str, &str, Value)| format!("7\t{host}\t{text}\t{clock}\n");
    assert_is_join(&open(format!("process\tident\tevent\tclock\n{}", join().map(row).concat())));
    let all = lines("Body", in_sends(&json!({"ServerId": 1}), &json!({})));
    assert_is_join(&merged(&[("a.log", all[..3].join("\n")), ("b.log", all[3..].join("\n"))]));
}

#[test]
fn a_row_without_a_host_does_not_cost_the_others_their_lanes() {
    let log = lines("Body", in_sends(&json!({"ServerId": 1}), &json!({}))).join("\n");
    let execution = open(log.replacen(r#""TracerIdentity":"n1","#, "", 1));
    assert_eq!(hosts(&execution).len(), 3);
    assert_eq!(arrows(&execution).len(), 2);
}

#[test]
fn a_peer_in_the_clocks_does_not_replace_the_name_of_the_file() {
    let sends = r#"{"event":"sends a","clock":{"n1":1}}
{"event":"sends b","clock":{"n1":2}}"#;
    let receipts = r#"{"event":"receives a","peer":"n1","clock":{"n1":1,"n2":1}}
{"event":"receives b","peer":"n1","clock":{"n1":2,"n2":2}}"#;
    let execution = merged(&[("n1.log", sends), ("n2.log", receipts)]);
    assert_eq!(hosts(&execution), ["n1", "n2"]);
    assert_eq!(arrows(&execution), ["n1 1 → n2 1", "n1 2 → n2 2"]);
}

#[test]
fn a_field_that_only_some_payloads_have_is_not_the_text() {
    for (payload, other) in [
        (json!({"Op": "put"}), json!({"Key": "k"})),
        (json!({"Text": "hello"}), json!({})),
        (json!({"Key": "k"}), json!({})),
        (json!("ping"), json!({"Key": "k"})),
    ] {
        assert_is_join(&open(lines("Body", in_sends(&payload, &other)).join("\n")));
    }
}

#[test]
fn a_row_without_the_event_column_takes_another_field_with_a_text() {
    let log = r#"{"host":"a","event":"starts"}
{"host":"a","description":"disk is full"}"#;
    assert_eq!(events(&open(log)), ["a: starts", "a: disk is full"]);
}
