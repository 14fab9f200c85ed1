//! Tests how columns get their meanings: from their names, from their contents, or from the user's
//! choice.

use super::helpers::{log, only_execution, open};
use super::{arrows, assert_consistent, events, has_note, hosts, notes};
use crate::{Columns, LogRegexes, Meaning, export, read_guessing_columns};

const REQUESTS: &str = "Timestamp,Service,Message,Request ID,Level
10:00:00.000,gateway,POST /orders,r1,info
10:00:00.005,gateway,GET /health,r2,info
10:00:00.010,orders,order created,r1,info
10:00:00.020,payments,charging,r1,info
10:00:00.035,payments,card timeout,r1,error
10:00:00.050,orders,order failed,r1,error
";

fn columns(text: &str) -> Columns {
    log(text, &LogRegexes::default()).expect("a log").columns.expect("columns")
}

#[test]
fn a_request_is_followed_from_host_to_host_with_a_note() {
    let execution = only_execution(REQUESTS);
    assert_consistent(&execution);
    let hops = ["gateway 1 → orders 1", "orders 1 → payments 1", "payments 2 → orders 2"];
    assert_eq!(arrows(&execution), hops);
    let reported = notes(&execution);
    assert!(reported.len() == 1 && reported[0].contains("That is a guess"), "{reported:?}");
}

#[test]
fn a_request_is_not_followed_where_messages_have_names() {
    let execution =
        only_execution("host,event,message,trace_id\na,sends,m,t\nb,waits,,t\nb,receives,m,t\n");
    assert_eq!(arrows(&execution), ["a 1 → b 2"]);
}

#[test]
fn hosts_that_log_the_same_sentence_have_not_talked() {
    let execution = only_execution(
        "host,event,message\na,error,connection refused\nb,error,connection refused",
    );
    assert_eq!(arrows(&execution), [""; 0]);
    assert_eq!(
        execution.event_details[1].fields,
        [("message".into(), "connection refused".into())]
    );
    for rows in ["a,sends,order 7\nb,receives,order 7", "a,asks,m1\nb,is asked,m1"] {
        assert_eq!(
            arrows(&only_execution(&format!("host,event,message\n{rows}"))),
            ["a 1 → b 1"],
            "{rows}"
        );
    }
}

#[test]
fn services_on_one_machine_have_a_lane_each() {
    for (machine, service) in [("host", "service"), ("hostname", "name")] {
        let line = |name| format!(r#"{{"{machine}":"n1","{service}":"{name}","msg":"up"}}"#);
        assert_eq!(hosts(&only_execution(&(line("shop") + &line("bank")))), ["shop", "bank"]);
        assert_eq!(hosts(&only_execution(&(line("shop") + &line("shop")))), ["n1"]);
    }
}

#[test]
fn a_row_may_be_a_message() {
    let execution =
        only_execution("Time,From,To,Message\n1s,shop,bank,PAY\n2s,bank,,books\n3s,bank,shop,PAID");
    assert_consistent(&execution);
    assert_eq!(arrows(&execution), ["bank 3 → shop 2", "shop 1 → bank 1"]);
    let texts: Vec<&str> = execution.trace.records[1..].iter().map(|it| it.text.as_str()).collect();
    assert_eq!(texts, ["sends PAY", "receives PAY", "books", "sends PAID", "receives PAID"]);
    assert_eq!(
        only_execution("host,event,target\na,opens,file").trace.last(),
        1,
        "a target is no receiver"
    );
}

#[test]
fn column_names_may_be_paths_and_a_dash_is_an_empty_cell() {
    let execution = only_execution(
        "@timestamp,kubernetes.container.name,log,labels.message_id
1s,a,starts,-\n2s,b,starts,-\n3s,a,sends,received-1\n4s,b,takes,received-1",
    );
    assert_eq!(arrows(&execution), ["a 2 → b 2"]);
}

#[test]
fn columns_of_unknown_names_are_identified_by_what_they_hold() {
    let table = "Bericht;;;\nNr;Zeit;Dienst;Meldung\n1;10:00:01;shop;fragt nach, ob es geht
2;10:00:02;bank;bucht den Betrag\n3;10:00:03;shop;liefert aus";
    let objects =
        ["shop", "bank", "shop"].map(|it| format!(r#"{{"who":"{it}","says":"all is well"}}"#));
    for (text, is_timed) in [(table, true), (&objects.join("\n"), false)] {
        assert!(log(text, &LogRegexes::default()).is_err(), "nothing is guessed unasked");
        let log = read_guessing_columns(text).expect("a guess");
        assert_eq!(hosts(&log.executions[0]), ["shop", "bank"], "{text}");
        assert_eq!(log.executions[0].trace.is_timed(), is_timed, "{text}");
        let again = log.columns.expect("columns").read(text).expect("the same");
        assert_eq!(again.executions[0].event_details, log.executions[0].event_details);
    }
    assert!(read_guessing_columns("Dear reader, hello.\nThis is a letter.\nYours").is_none());
}

const OPERATIONS: [&str; 3] = ["shop: place-order", "bank: charge-card", "shop: confirm-order"];

/// Returns a JSON record for each of `OPERATIONS`, after the `fields`. `#` is the record's number.
fn operations(fields: &str) -> Vec<String> {
    let record = |(number, event): (u32, &str)| {
        let (service, operation) = event.split_once(": ").expect("a host and a text");
        let fields = fields.replace('#', &number.to_string());
        let place = format!(r#""time":"10:00:0{number}","service":"{service}""#);
        format!(r#"{{{fields}{place},"operationName":"{operation}"}}"#)
    };
    (1..).zip(OPERATIONS).map(record).collect()
}

fn elasticsearch_export(envelope: &str, fields: &str) -> String {
    let hit = |(number, source): (u32, String)| {
        format!(r#"{{{}"_source":{source}}}"#, envelope.replace('#', &number.to_string()))
    };
    let hits: Vec<String> = (1..).zip(operations(fields)).map(hit).collect();
    format!(r#"{{"hits":{{"hits":[{}]}}}}"#, hits.join(",\n"))
}

#[test]
fn the_envelope_of_an_export_is_never_the_text() {
    let whole = r#""_index":"jaeger-span-2026-01-0#","_type":"_doc","_id":"xKqzYowBvQmTrLhsNWd#","#;
    let span = r#""spanID":"abcdefabcdefabc#","tags":[{"key":"sampler.type","value":"const#"}],"#;
    for (envelope, fields) in
        [(r#""_type":"_doc","#, ""), (r#""_type":"span#","#, ""), (whole, ""), (whole, span)]
    {
        let execution = open(elasticsearch_export(envelope, fields));
        assert_eq!(events(&execution), OPERATIONS, "{envelope} {fields}");
        assert!(has_note(&execution, "operationName” is used. That is a guess"));
    }
    let flattened = open(operations(whole).join("\n"));
    assert_eq!(events(&flattened), OPERATIONS);
}

#[test]
fn varying_text_replaces_a_constant_column_without_a_clear_name() {
    for fields in [
        r#""type":"log","#,
        r#""_type":"_doc","#,
        r#""agent":{"type":"filebeat"},"uuid":"abcdefab-cdef-abcd-efab-cdefabcdefa#","#,
        r#""method":"POST","args":["a rather long list of words",#],"#,
    ] {
        let execution = open(operations(fields).join("\n"));
        assert_eq!(events(&execution), OPERATIONS, "{fields}");
        assert!(has_note(&execution, "That is a guess"), "{fields}");
    }
    let unnamed = "note,remark\nthe same long sentence in every row,it is up now\n\
                   the same long sentence in every row,it is down now";
    assert_eq!(events(&open(unnamed)), ["test: it is up now", "test: it is down now"]);
}

#[test]
fn a_named_or_varying_column_stays_the_text_and_so_does_one_without_a_rival() {
    for (text, expected) in [
        ("host,msg,user\na,ping,Ada\nb,ping,Bo", ["a: ping", "b: ping"]),
        ("host,_type,user\na,ping,Ada\nb,pong,Bo", ["a: ping", "b: pong"]),
        ("host,type,n,level,id\na,ping,1,info,e1\nb,ping,2,warn,e2", ["a: ping", "b: ping"]),
    ] {
        assert_eq!(events(&open(text)), expected, "{text}");
    }
}

#[test]
fn the_user_may_choose_a_field_of_the_envelope() {
    let text = elasticsearch_export(r#""_type":"_doc","#, "");
    let mut columns = read_guessing_columns(&text).expect("a guess").columns.expect("columns");
    columns.assign_meaning(Meaning::Event, Some(0));
    let log = columns.read(&text).expect("a log");
    assert_eq!(events(&log.executions[0]), ["shop: _doc", "bank: _doc", "shop: _doc"]);
}

#[test]
fn objects_may_follow_a_banner() {
    let execution = only_execution(
        "> npm start\n{\"host\":\"a\",\"msg\":\"up\"}\n{\"host\":\"b\",\"msg\":\"up\"}",
    );
    assert_eq!(hosts(&execution), ["a", "b"]);
    assert_eq!(super::noted_lines(&execution), [0, 1]);
}

#[test]
fn chosen_columns_override_inferred_ones() {
    let mut columns = columns(REQUESTS);
    assert_eq!(columns.index_of(Meaning::Request), Some(3));
    columns.assign_meaning(Meaning::Request, None);
    columns.assign_meaning(Meaning::Host, Some(4));
    let log = columns.read(REQUESTS).expect("a log");
    assert_eq!(hosts(&log.executions[0]), ["info", "error"]);
    assert_eq!(arrows(&log.executions[0]), [""; 0]);
    assert_eq!(log.columns, Some(columns));
}

#[test]
fn a_saved_table_keeps_every_field() {
    let execution = only_execution(&REQUESTS.replace("Level", "=Level"));
    let table = export::csv(&execution).expect("a table");
    assert!(table.starts_with("\u{feff}time,host,event,clock,Request ID,'=Level\n"), "{table}");
    let again = only_execution(&table);
    assert_eq!(arrows(&again), arrows(&execution));
    for (again, before) in again.event_details.iter().zip(&execution.event_details) {
        assert_eq!(again.fields, before.fields);
    }
}
