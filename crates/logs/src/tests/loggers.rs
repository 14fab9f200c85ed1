//! Tests reading the output of particular loggers, servers and log stores, such as Serilog,
//! systemd's journal and Loki.

use super::helpers::{files, open};
use super::{arrows, events, noted_lines, notes};

fn merged(a: &str, b: &str) -> Vec<String> {
    events(&files(&[("a.log", a), ("b.log", b)]).expect("a log").executions[0])
}

#[test]
fn seconds_and_nanoseconds_form_one_time() {
    for [name, whole, part] in
        [["instant", "epochSecond", "nanoOfSecond"], ["at", "seconds", "nanos"]]
    {
        let line = |host, ns| {
            format!(
                r#"{{"{name}":{{"{whole}":1709632800,"{part}":{ns}}},"host":"{host}","msg":"x"}}"#
            )
        };
        assert_eq!(events(&open(line("a", 10) + &line("b", 9))), ["b: x", "a: x"]);
    }
}

#[test]
fn an_order_without_times_or_clocks_is_reported() {
    assert_eq!(noted_lines(&open("host,event\na,x\nb,y")), [0]);
}

/// A `host` field that only a few rows have, or that is nested in an arbitrary object, may name a
/// peer instead of the writer. The lane is then named after the file.
#[test]
fn a_peer_is_no_host_and_no_row_is_dropped() {
    let (nested, plain) = (r#"{"t":1,"msg":"x","ctx":{"host":"p"}}"#, r#"{"t":2,"msg":"y"}"#);
    let (named, both) = (r#"{"t":1,"msg":"x","host":"p"}"#, plain.repeat(2));
    assert_eq!(merged(nested, plain), ["a: x", "b: y"]);
    assert_eq!(events(&open([named, &both].concat())), ["test: x", "test: y", "test: y"]);
    assert_eq!(merged(&[named, named, plain].concat(), plain), ["p: x", "p: x", "a: y", "b: y"]);
    assert_eq!(merged(&nested.replace("ctx", "kubernetes"), plain), ["p: x", "b: y"]);
}

#[test]
fn the_message_id_of_a_journal_gives_no_arrows() {
    let line =
        |it| format!(r#"{{"_HOSTNAME":"{it}","MESSAGE":"Started {it}","MESSAGE_ID":"39f"}}"#);
    assert_eq!(arrows(&open(line("a") + &line("b"))), [""; 0]);
}

#[test]
fn a_constant_column_is_not_guessed_as_the_event() {
    for name in ["request", "uri"] {
        let text = format!("host,site,{name}\na,shop.example,/x\nb,shop.example,/y");
        assert_eq!(events(&open(text)), ["a: /x", "b: /y"]);
    }
}

#[test]
fn access_logs_have_a_lane_per_file() {
    let line = |it| format!("10.0.0.1 - - [05/Mar/2024:10:00:0{it} +0000] \"GET /{it}\" 200 5");
    assert_eq!(merged(&line(2), &line(1)), ["b: GET /1", "a: GET /2"]);
    assert_eq!(events(&open(line(1) + " \"-\" \"curl\"")), ["test: GET /1"]);
}

#[test]
fn a_refusal_names_every_file() {
    let why = files(&[("one", "prose"), ("two", "prose"), ("six", "<a/>")]).expect_err("a refusal");
    assert!(["“one”", "“two”", "“six”"].iter().all(|name| why.contains(name)), "{why}");
}

#[test]
fn ids_are_found_inside_the_text() {
    for text in [
        r#"{"status":"success","data":{"result":[
        {"stream":{"pod":"a"},"values":[["3","msg=done x=1"],["1","msg=sends msg_id=m1"]]},
        {"stream":{"pod":"b"},"values":[["2","msg=receives msg_id=m1"]]}]}}"#,
        r#"{"host":"a","log":"{\"msg\":\"sends\",\"msg_id\":1}\n"}
        {"host":"b","log":"receives {\"msg_id\":1}"}"#,
        "10:00:01\ta\tsends\t{\"msg_id\":1}\n10:00:02\tb\treceives\t{\"msg_id\":1}\n\
         10:00:03\ta\tstops\t{\"code\":0}",
    ] {
        let execution = open(text);
        assert_eq!(arrows(&execution), ["a 1 → b 1"], "{text}");
        assert_eq!(events(&execution)[0], "a: sends");
    }
}

#[test]
fn a_template_is_filled_in() {
    let text = r#"{"@mt":"took {Ms:0.0} for {@Who} {Gone}","Ms":5,"Who":"x","MachineName":"a"}"#;
    assert_eq!(events(&open(text)), ["a: took 5 for x {Gone}"]);
}

#[test]
fn a_jepsen_log_keeps_its_times() {
    let execution = open("2024-03-05 10:00:00,000{GMT}\tINFO\tjepsen.util: 0\t:invoke\t:read\tnil");
    assert_eq!(execution.event_details[1].when, "2024-03-05 10:00:00,000");
}

#[test]
fn spreadsheet_dates_count_days() {
    let execution = open("time;host;event\n45356,5;a;x\n45357;a;y");
    assert_eq!(execution.trace.record(2).time.0, 12 * 3_600_000_000);
}

#[test]
fn notes_on_times_concern_only_the_rows_in_doubt() {
    let read = |times: [&str; 3]| open(format!("time,host,event\n{},a,x", times.join(",b,x\n")));
    assert_eq!(noted_lines(&read(["10:00:01 IST", "11:00:00 UTC", "12:00:00 UTC"])), [2]);
    let dates = notes(&read(["2024-03-05", "3/6/2024", "2024-03-07"]));
    assert!(dates.len() == 1 && dates[0].contains("“3/6/2024” (1)"), "{dates:?}");
    let halves = notes(&open("Tag,Uhr,host,event\n05.03.2024,10:00:00,a,x"));
    assert!(halves.len() == 1 && halves[0].contains("“Tag” and “Uhr”"), "{halves:?}");
}
