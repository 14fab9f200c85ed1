//! Tests lines that have a label, a level or a logger's prefix before their time or their JSON.

use super::helpers::{files, merged, open};
use super::{arrows, events, hosts};

const TEXTS: [&str; 4] = ["node starts", "tick 1", "sent ping to b", "tick 2"];

/// Writes a log from a line with the placeholders TIME and TEXT.
fn log(line: &str) -> String {
    let line = |(second, text)| {
        line.replace("TIME", &format!("2026-03-05 18:38:4{second}")).replace("TEXT", text) + "\n"
    };
    TEXTS.into_iter().enumerate().map(line).collect()
}

#[test]
fn a_label_before_the_time_leaves_one_lane_with_the_times_and_texts() {
    for line in [
        "Wall time: TIME,120 TEXT",
        "Time: TIME,120 TEXT",
        "Zeit=TIME,120 TEXT",
        "[Logged at TIME,120] TEXT",
        "INFO:root:TIME,120 TEXT",
        "DEBUG [TIME,120] TEXT",
        "Real time: TIME,120456 TEXT",
        "Wall time: TIME.120 TEXT",
    ] {
        let execution = open(log(line));
        assert_eq!(events(&execution), TEXTS.map(|text| format!("test: {text}")), "{line}");
        assert_eq!(execution.trace.record(4).time.0, 3_000_000, "{line}");
    }
}

#[test]
fn a_separator_in_the_text_does_not_make_labeled_lines_a_table() {
    for line in
        ["Time: TIME,120 - TEXT, term 1", "Time: TIME.120 | TEXT", "Clock: TIME ; TEXT ; ok"]
    {
        let execution = open(log(line));
        assert_eq!(hosts(&execution), ["test"], "{line}");
        assert!(events(&execution)[0].contains("node starts"), "{line}");
        assert_eq!(execution.trace.record(4).time.0, 3_000_000, "{line}");
    }
}

#[test]
fn labels_that_differ_need_an_expression() {
    let text = "n1 10:00:01,120 up\nn2 10:00:02,120 up\nn1 10:00:03,120 down\nn2 10:00:04,120 up\n";
    assert!(files(&[("test.log", text)]).expect_err("a refusal").contains("expression"));
}

#[test]
fn several_labeled_files_get_a_lane_each() {
    let text = log("Wall time: TIME,120 - TEXT");
    assert_eq!(hosts(&merged(&[("a.log", &text), ("b.log", &text)])), ["a", "b"]);
}

#[test]
fn a_time_and_a_number_in_cells_of_their_own_stay_a_table() {
    let text = "10:00:01,200,web,shows the cart\n10:00:02,404,db,finds no row\n\
        10:00:03,201,web,shows the list\n10:00:04,202,db,finds a row\n";
    assert_eq!(events(&open(text))[..2], ["web: shows the cart", "db: finds no row"]);
}

#[test]
fn json_behind_a_loggers_prefix_gives_the_events() {
    for prefix in ["INFO:root:", "2026-03-05 18:38:4#,120 INFO app - ", "[18:38:4#] ", "log> "] {
        let records = [("a", "sends"), ("b", "receives"), ("b", "stops")];
        let line = |(at, (host, verb)): (usize, (&str, &str))| {
            let prefix = prefix.replace('#', &at.to_string());
            format!("{prefix}{{\"host\":\"{host}\",\"msg\":\"{verb}\",\"msg_id\":\"x7\"}}\n")
        };
        let execution = open(records.into_iter().enumerate().map(line).collect::<String>());
        assert_eq!(events(&execution), ["a: sends", "b: receives", "b: stops"], "{prefix}");
        assert_eq!(arrows(&execution), ["a 1 → b 1"], "{prefix}");
    }
}

#[test]
fn the_host_in_a_received_payload_gets_no_lane() {
    let execution = open(log(r#"TIME received {"host":"other","type":"TEXT"}"#));
    assert_eq!(hosts(&execution), ["test"]);
}
