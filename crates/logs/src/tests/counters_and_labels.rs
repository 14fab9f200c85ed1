//! Tests that a counter or a constant label never outranks a meaningful field, in any format.

use super::helpers::{merged, open};
use super::{arrows, events, has_note, hosts};

/// Returns a CSV `table` as CSV, TSV, JSON and logfmt.
fn formats(table: &str) -> [String; 4] {
    let (head, rows) = table.split_once('\n').expect("a header");
    let record = |row: &str, field: fn((&str, &str)) -> String| -> Vec<String> {
        head.split(',').zip(row.split(',')).filter(|it| !it.1.is_empty()).map(field).collect()
    };
    let json = |row| format!("{{{}}}\n", record(row, |(a, b)| format!("{a:?}:{b:?}")).join(","));
    let logfmt = |row| record(row, |(a, b)| format!("{a}={b:?}")).join(" ") + "\n";
    let tsv = table.replace(',', "\t");
    [table.to_string(), tsv, rows.lines().map(json).collect(), rows.lines().map(logfmt).collect()]
}

fn table(head: &str, count: usize, row: impl Fn(usize) -> String) -> String {
    let line = |at| format!("10:{:02}:{:02},{}\n", at / 60, at % 60, row(at));
    format!("time,{head}\n{}", (0..count).map(line).collect::<String>())
}

#[track_caller]
fn assert_lanes(table: &str, expected: &[&str]) {
    for text in formats(table) {
        assert_eq!(hosts(&open(&text)), expected, "{text}");
    }
}

#[test]
fn the_line_number_of_a_process_is_no_lane() {
    for counter in ["line_num", "k"] {
        let row = |at| format!("{},{},BEGIN", at % 2 + 1, 4100 + at / 2);
        let head = format!("{counter},pid,message");
        assert_lanes(&table(&head, 202, row), &["test"]);
        assert_lanes(&table(&head, 4, row), &["4100", "4101"]);
    }
}

#[test]
fn the_details_of_a_session_do_not_outrank_its_process() {
    let row =
        |at: usize| format!("u{},{},{},x", at % 3 / 2, ["idle", "SELECT"][at % 2], 7 + at % 3);
    assert_lanes(&table("user,ps,pid,message", 12, row), &["7", "8", "9"]);
}

#[test]
fn names_outrank_a_counter_with_any_name() {
    let rows = ["1,ash", "1,elm", "2,elm", "3,elm", "2,ash", "3,ash"];
    for counter in ["attempt", "seqNo", "retry_count", "zaehler"] {
        let log = table(&format!("{counter},box,msg"), 6, |at| format!("{},up", rows[at]));
        assert_lanes(&log, &["ash", "elm"]);
    }
    assert_lanes(&table("attempt,msg", 6, |at| format!("{},up", at % 2)), &["test"]);
}

#[test]
fn numbered_nodes_keep_their_lanes() {
    for name in ["node_num", "worker_index", "me", "p"] {
        let row = |at| format!("{},{},up", at / 3, at % 3);
        assert_lanes(&table(&format!("round,{name},msg"), 12, row), &["0", "1", "2"]);
    }
}

#[test]
fn a_pod_outranks_a_label_but_a_peer_does_not() {
    let log = |head: &str| table(head, 4, |at| format!("pg,db-{},up", at % 2));
    for head in
        ["logger,logging_pod,msg", "app,workerName,msg", "host,k8s_pod_name,msg", "logger,box,msg"]
    {
        assert_lanes(&log(head), &["db-0", "db-1"]);
    }
    for head in ["logger,remote_host,msg", "app,leader_node,msg", "host,db_host,msg"] {
        assert_lanes(&log(head), &["pg"]);
    }
    let known = table("service,worker,pod,msg", 6, |at| format!("pg,w{},p{},up", at % 3, at % 2));
    assert_lanes(&known, &["p0", "p1"]);
}

#[test]
fn a_text_outranks_a_label_or_a_number() {
    let texts = ["opens the file", "reads a page", "closes the file"];
    for (head, label) in [
        ("msg,record.message", "record"),
        ("msg,log_text", "log entry"),
        ("event,message", "log"),
        ("message,statement", "audit"),
        ("msg,remark", "entry"),
        ("event,description", "#"),
        ("line,type", "4#"),
    ] {
        let row = |at: usize| format!("a,{},{}", label.replace('#', &at.to_string()), texts[at]);
        for text in formats(&table(&format!("host,{head}"), 3, row)) {
            let execution = open(&text);
            assert_eq!(events(&execution), texts.map(|it| format!("a: {it}")), "{text}");
            assert!(has_note(&execution, "That is a guess"), "{text}");
        }
    }
}

#[test]
fn a_repeated_text_stays_beside_errors_and_message_ids() {
    let log = table("host,msg,error.message", 3, |at| format!("a,failed,disk {at} is full"));
    assert_eq!(events(&open(log)), ["a: failed"; 3]);
    let log = "host,event,message\na,handles,put7\nb,takes,put7\na,handles,put8";
    assert_eq!(arrows(&open(log)), ["a 1 → b 1"]);
}

fn wrapped(second: u8, pod: &str, text: &str) -> String {
    let record = format!(r#""record":{{"process_id":"{second}","message":"{text}"}}"#);
    let labels = r#""logger":"postgres","msg":"record""#;
    format!("{{\"ts\":177348240{second},{labels},\"logging_pod\":\"{pod}\",{record}}}\n")
}

#[test]
fn wrapped_records_get_their_own_text_and_other_records_keep_theirs() {
    let first = wrapped(1, "db-1", "BEGIN") + &wrapped(2, "db-1", "COMMIT");
    let second = wrapped(3, "db-2", "BEGIN");
    let others = r#"{"ts":1773482404,"logger":"wal","msg":"Archived","logging_pod":"db-2"}
        {"ts":1773482405,"logger":"pgaudit","msg":"record","logging_pod":"db-1",
         "record":{"audit":{"command":"DROP","statement":"DROP TABLE t"}}}"#;
    let expected =
        ["db-1: BEGIN", "db-1: COMMIT", "db-2: BEGIN", "db-2: Archived", "db-1: DROP TABLE t"];
    assert_eq!(events(&open(&first)), expected[..2]);
    assert_eq!(events(&merged(&[("a", &first), ("b", &second)])), expected[..3]);
    let execution = open(format!("{first}{second}{others}"));
    assert_eq!(events(&execution), expected);
    for name in ["record.message", "logging_pod"] {
        assert!(has_note(&execution, &format!("“{name}” is used. That is a guess")));
    }
    let composed = first.lines().map(|line| ["db-1  | ", line, "\n"].concat());
    assert_eq!(events(&open(composed.collect::<String>())), expected[..2]);
}
