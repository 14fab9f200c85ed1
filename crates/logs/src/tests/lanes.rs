//! Tests which lanes a log gets if its layout is uncertain, or if several processes or files share
//! a name.

use super::helpers::{files, merged, open};
use super::{arrows, events, has_note, hosts, noted_lines};
use crate::file_lanes::lane_names;

fn timed(texts: &[&str]) -> String {
    (0..).zip(texts).map(|(at, text)| format!("2026/05/04 10:00:{at:02} {text}\n")).collect()
}

#[test]
fn a_role_after_the_time_is_no_syslog_host() {
    for texts in [
        ["Candidate 0: starts an election", "Follower 1: votes for 0", "Leader 0: has won"],
        ["Candidate rf[0]: starts", "Follower rf[1]: votes", "Leader rf[0]: has won"],
        ["Opened file: a", "Closed file: a", "Found key: b"],
    ] {
        let execution = open(timed(&texts));
        assert_eq!(events(&execution), texts.map(|text| format!("test: {text}")));
        assert!(has_note(&execution, "expression"));
    }
}

#[test]
fn an_uncertain_syslog_host_is_reported_as_a_guess() {
    let guessed = open(timed(&["n1 raft: starts", "n2 raft: votes"]));
    assert!(hosts(&guessed) == ["n1", "n2"] && has_note(&guessed, "guess"));
    let certain = open("2026-05-04T10:00:00+02:00 ash a[1]: x\n2026-05-04T10:00:01+02:00 elm b: y");
    assert!(hosts(&certain) == ["ash", "elm"] && certain.notes.is_empty());
}

#[test]
fn a_syslog_tag_may_have_spaces_or_be_missing() {
    let lines = [
        "finch cron[5]: starts",
        "wren cron[6]: starts",
        "finch Backup Agent[7]: copy failed",
        "wren launchd[1] (org.example[8]): exited",
        "wren syslogd 1.4: restart",
        "last message repeated 2 times",
    ];
    let execution = open(lines.map(|line| format!("May  4 10:00:00 {line}\n")).concat());
    assert_eq!(
        events(&execution)[2..],
        ["finch: copy failed", "wren: exited", "wren: syslogd 1.4: restart"]
    );
    assert_eq!(noted_lines(&execution), [6]);
}

#[test]
fn punctuation_in_a_timed_text_makes_no_table() {
    for texts in [
        ["peer 0 applies <1, 500>", "peer 1 applies <1, 500>", "peer 0 applies <2, 730>"],
        ["vote,yes", "vote,no", "vote,yes"],
        ["GET | ok", "PUT | late", "GET | ok"],
    ] {
        assert_eq!(events(&open(timed(&texts))), texts.map(|text| format!("test: {text}")));
    }
    let table = open(timed(&["| a | starts", "| b | starts too", "| a | stops"]));
    assert_eq!(hosts(&table), ["a", "b"]);
}

#[test]
fn sentences_with_commas_are_no_table() {
    for line in ["applies (1,500)\n", "the peer has voted, yes\n"] {
        let why = files(&[("log", line.repeat(4))]).expect_err("a refusal");
        assert!(why.contains("expression"), "{why}");
    }
}

#[test]
fn one_file_without_hosts_has_one_lane() {
    let text = "[2026-05-04 10:00:00,100] INFO up\n[2026-05-04 10:00:00,900] WARN slow\n\
        [2026-05-04 10:00:01,300] INFO ready\n";
    assert_eq!(events(&open(text)), ["test: INFO up", "test: WARN slow", "test: INFO ready"]);
    for more in ["", r#","at":"a/x.go:#""#, r#","status":20#"#, r#","why":"it is # too late""#] {
        let line = |it| format!(r#"{{"level":"info","msg":"up"{}}}"#, more.replace('#', it));
        assert_eq!(hosts(&open(["1", "2", "1"].map(line).concat())), ["test"], "{more}");
    }
    let numbered: String = (0..30).map(|at| format!("{at};all is well\n")).collect();
    assert_eq!(hosts(&open(format!("nr;text\n{numbered}"))), ["test"]);
}

#[test]
fn a_lane_is_named_after_the_part_of_the_path_that_differs() {
    for (paths, expected) in [
        (["logs/ash.log", "/var/elm.txt"], ["ash", "elm"]),
        (["run/n1/out/app.log", "run/n2/out/app.log"], ["n1", "n2"]),
        ([r"C:\run\n1\app.log", r"C:\run\n2\app.log"], ["n1", "n2"]),
        (["app.log", "./old/app.log"], ["app", "old/app"]),
        (["app.log", "app.log.1"], ["app", "app"]),
        (["node.1", "10.0.0.2.log"], ["node.1", "10.0.0.2"]),
    ] {
        assert_eq!(lane_names(&paths), expected);
    }
    assert_eq!(lane_names(&["n1/a.log", "n2/a.log", "n2/b.log"]), ["n1/a", "n2/a", "n2/b"]);
}

#[test]
fn files_in_a_folder_get_their_arrows() {
    let finch = "10:00:01 sends vote to wren\n10:00:04 receives ok from wren";
    let wren = "10:00:02 receives vote from finch\n10:00:03 sends ok to finch";
    for [a, b] in [["logs/finch.log", "logs/wren.log"], ["finch/out.log", "wren/out.log"]] {
        let execution = merged(&[(a, finch), (b, wren)]);
        assert_eq!(arrows(&execution), ["finch 1 → wren 1", "wren 2 → finch 2"]);
    }
    assert!(has_note(&merged(&[("a.log", finch), ("b.log", wren)]), "no arrows"));
}

#[test]
fn processes_on_one_machine_have_a_lane_each() {
    let line = |time: u8, pid: u8| {
        format!(r#"{{"time":"{time}s","pid":{pid},"hostname":"laptop","msg":"x","reqId":"7f"}}"#)
    };
    let read = |shop: String, stock: String| merged(&[("shop.log", shop), ("stock.log", stock)]);
    let both = read(line(1, 41) + &line(3, 41), line(2, 42));
    assert_eq!(arrows(&both), ["shop 1 → stock 1", "stock 1 → shop 2"]);
    assert_eq!(hosts(&read(line(1, 1) + &line(3, 1), line(2, 1))), ["shop", "stock"]);
    assert_eq!(hosts(&open(line(1, 41) + &line(2, 42))), ["laptop (41)", "laptop (42)"]);
    let continued = read(line(1, 41), line(2, 41));
    assert!(hosts(&continued) == ["laptop"] && has_note(&continued, "share one lane"));
    let jobs = open((1..=30).map(|at| line(at, at)).collect::<String>());
    assert!(hosts(&jobs) == ["laptop"] && has_note(&jobs, "30 processes"));
}

#[test]
fn the_text_of_a_container_may_have_bars() {
    let (bars, plain) = ("front  | GET /cart | 200 | 3ms\n", "stock  | idle\n");
    for (with, without) in [(2, 6), (6, 2)] {
        let events = events(&open(bars.repeat(with) + &plain.repeat(without)));
        assert_eq!((events.len(), events[0].as_str()), (8, "front: GET /cart | 200 | 3ms"));
    }
}

#[test]
fn a_bare_word_in_logfmt_joins_only_a_text() {
    let execution = open(
        "ts=2026-05-04 10:00:00 debug host=a debug msg=sends it id=7 msg_id=m1 cached\n\
         ts=2026-05-04 10:00:01 host=b level=error slow msg=\"receives it\" late msg_id=m1",
    );
    assert_eq!(events(&execution), ["a: sends it", "b: receives it"]);
    assert_eq!(arrows(&execution), ["a 1 → b 1"]);
    assert_eq!(execution.event_details[1].when, "2026-05-04 10:00:00");
    let has = |field: (&str, &str)| {
        execution.event_details[2].fields.iter().any(|it| (&*it.0, &*it.1) == field)
    };
    assert!(has(("level", "error")) && has(("content", "slow late")));
}

#[test]
fn an_object_of_numbers_is_no_lane_name() {
    for (fields, expected) in [
        (r#""process":{"pid":10#},"service":{"name":"s#"}"#, ["s1", "s2"]),
        (r#""node":{"id":#}"#, ["1", "2"]),
        (r#""host":{},"pod":"p#""#, ["p1", "p2"]),
    ] {
        let line = |it| format!(r#"{{{},"message":"up"}}"#, fields.replace('#', it));
        assert_eq!(hosts(&open(line("1") + &line("2"))), expected);
    }
}
