//! Tests the log importer on ambiguous and malformed logs. Misreading one would draw a wrong
//! message arrow, put events in the wrong order, or silently lose data.

use super::helpers::{files, open};
use super::{arrows, events, noted_lines, notes};
use crate::{EVENTS_MAX, EventMark, export};
use sim::time::NodeId;

#[test]
fn messages_are_paired_only_where_the_log_is_clear() {
    for (rows, expected) in [
        ("a,sends,1,production\nb,receives,1,production", &["a 1 → b 1"][..]),
        ("a,sends,1\nb,receives,1\nc,sends,1\nd,receives,1", &["a 1 → b 1", "c 1 → d 1"]),
        ("a,sends,1\nc,sends,1\nb,receives,1\nd,receives,1", &[]),
        ("a,sends to d,1\nc,sends to b,1\nb,receives,1\nd,receives,1", &["a 1 → d 1", "c 1 → b 1"]),
        ("a,sends,1\na,resends,1\nb,receives,1", &[]),
        ("a,sends,1\nb,receives,1\nc,receives,1", &["a 1 → b 1", "a 1 → c 1"]),
        ("b,receives,1\nc,receives,1", &[]),
        ("a,sends,1\nb,never received it,1", &[]),
        ("a,asks,1\nb,answers,1\na,is done,1", &[]),
    ] {
        let execution = open(format!("host,event,msg_id,env\n{rows}"));
        assert_eq!(arrows(&execution), expected, "{rows}");
        // A missing arrow must be explained by a note. These logs always get a note that they have
        // no times, so expect more than one.
        assert!(!expected.is_empty() || execution.notes.len() > 1, "no note: {rows}");
    }
}

#[test]
fn errors_and_unreceived_messages_are_marked_and_survive_saving() {
    let execution =
        open("host,event,message,level\na,sends,m1,info\nb,no luck,,ERROR\nb,retry failed,,info");
    for execution in [open(export::json(&execution).expect("JSON")), execution] {
        assert_eq!(EventMark::NeverReceived.marked_events(&execution), [1]);
        assert_eq!(EventMark::Error.marked_events(&execution), [2]);
    }
}

#[test]
fn a_malformed_table_loses_no_row_or_text_silently() {
    let execution = open(
        "time,host,event\n1s,a,x, but y\n4s,a,\"PUT\" fails\n5s,a,\"open\n\
         host,time,event\nb,2s,z\nb,,more\n",
    );
    assert_eq!(
        events(&execution),
        ["a: x, but y", "b: z", "b: more", "a: \"PUT\" fails", "a: \"open"]
    );
    assert_eq!(noted_lines(&execution), [2, 5, 7]);
    assert_eq!(events(&open("10:00:01,a,starts\n10:00:02,b,starts\n10:00:03,a,stops")).len(), 3);
    let long = open(format!("host,event\na,{}", "é".repeat(20_000)));
    assert!(long.trace.record(1).text.len() < 11_000 && noted_lines(&long) == [2]);
}

#[test]
fn host_names_that_differ_only_in_case_are_reported() {
    assert_eq!(noted_lines(&open("host,event\nash,x\nAsh,y")), [0, 3]);
}

#[test]
fn json_may_be_fenced_and_colored() {
    let text = "```json\n[\n {\n \"host\": \"a\",\n \"msg\": \"\\u001b[32mup\"\n }\n]\n```";
    assert_eq!(events(&open(text)), ["a: up"]);
}

#[test]
fn a_time_column_is_found_under_any_name() {
    let execution =
        open("logged,host,event\n2026-03-01 08:00:02,a,late\n2026-03-01 08:00:01,b,early");
    assert_eq!(events(&execution), ["b: early", "a: late"]);
}

#[test]
fn a_banner_does_not_shift_the_texts() {
    let execution = open("starting\na {\"a\":1}\nsends\nb {\"a\":1,\"b\":1}\nreceives\n");
    assert_eq!(events(&execution), ["a: sends", "b: receives"]);
    assert!(noted_lines(&execution).contains(&1));
}

#[test]
fn clocks_may_be_escaped_or_lists() {
    for clocks in [[r#"{\"a\":1}"#, r#"{\"a\":1,\"b\":1}"#], ["[0,1]", "[1,1]"]] {
        let execution = open(format!("host;event;clock\na;x;{}\nb;y;{}", clocks[0], clocks[1]));
        assert_eq!(arrows(&execution), ["a 1 → b 1"], "{clocks:?}");
    }
}

#[test]
fn frequent_notes_do_not_hide_the_event_limit() {
    let text = ["host,event\n", &",x\n".repeat(60), &"a,x\n".repeat(EVENTS_MAX), "b,x"].concat();
    let reported = notes(&open(text));
    assert!(reported.len() == 3 && reported[0].contains("1 event") && reported[2].contains("60"));
}

#[test]
fn files_are_merged_unless_they_are_different_runs() {
    let (a, b) = ("a {\"a\":1}\nsends\n", "b {\"a\":1,\"b\":1}\nreceives\nstray\n");
    let merged =
        files(&[("b.log", b), ("a.log", a), ("c.gz", "\0\x01\0\x02\0\x03\0\0")]).expect("a log");
    assert_eq!(arrows(&merged.executions[0]), ["a 1 → b 1"]);
    assert_eq!(noted_lines(&merged.executions[0]), [0, 0, 3]);
    assert_eq!(files(&[("good", a), ("bad", a)]).expect("a log").executions.len(), 2);
    let plain =
        files(&[("a.log", "10:00:02 late\n"), ("b.log", "10:00:01 early\n")]).expect("a log");
    assert_eq!(events(&plain.executions[0]), ["b: early", "a: late"]);
}

#[test]
fn a_refusal_names_its_cause() {
    for (contents, cause) in [
        (&b"\x1f\x8b\x08"[..], "gzip"),
        (b"<log/>", "XML"),
        (b"h\0o\0s\0t\0,\0e\0v\0e\0n\0t\0\n\0", "UTF-16 without a byte order mark"),
        (b"{\n \"events\": [\n {\"host\": \"a\"", "cut off"),
        (b"host:event\na:x\n", "separated"),
        (b"some\nprose\n", "expression"),
    ] {
        let why = files(&[("log", contents)]).expect_err("a refusal");
        assert!(why.contains(cause), "{why}");
    }
}

#[test]
fn lane_labels_keep_the_part_that_differs() {
    let execution = open("host,event\ncheckout-service-7d9-aaaaa,x\ncheckout-service-7d9-bbbbb,x");
    assert_eq!(execution.trace.short_host_names(NodeId(1)), ["checkout…bbbbb", "…bbbbb"]);
}

#[test]
fn a_placeholder_id_gives_no_arrows() {
    for name in ["trace_id", "correlation_id"] {
        let read = |id| open(format!("host,event,{name}\na,starts,{id}\nb,is warm,{id}"));
        for id in ["0", "0x0", "-1", "unknown", "<no value>", "${traceId}", &"0".repeat(32)] {
            assert_eq!(arrows(&read(id.to_string())), [""; 0], "{name} {id}");
        }
        assert_eq!(arrows(&read("10".to_string())), ["a 1 → b 1"]);
    }
    assert_eq!(arrows(&open("host,event,msg_id\na,sends,0\nb,receives,0")), ["a 1 → b 1"]);
}

#[test]
fn an_ambiguous_receipt_is_reported_even_if_nothing_is_paired() {
    let execution = open(
        "time,host,event\n0ms,a,sends ping to b\n500ms,a,sends ping to b\n\
         504ms,b,receives ping from a",
    );
    assert_eq!((arrows(&execution).len(), noted_lines(&execution)), (0, vec![4]));
}

#[test]
fn a_time_may_be_spread_over_several_columns() {
    for (names, earlier, later) in [
        ("Month,Date,Time", "Jun,30,10:00:00", "Jul,1,09:00:00"),
        ("Date,Day,Time", "Jun,30,10:00:00", "Jul,1,09:00:00"),
        ("time,day,month,year", "10:00:00,31,12,2025", "09:00:00,1,1,2026"),
        ("date,hour,minute,second", "2026-06-30,10,0,5", "2026-07-01,9,0,5"),
        ("year,month,day,hour,minute", "2026,6,30,10,5", "2026,7,1,9,5"),
    ] {
        let execution = open(format!("{names},Host,Event\n{later},b,second\n{earlier},a,first"));
        assert_eq!(events(&execution), ["a: first", "b: second"], "{names}");
        assert_eq!(execution.trace.record(2).time.0, 23 * 3_600_000_000, "{names}");
        assert_eq!(noted_lines(&execution), [0], "{names}");
    }
}
