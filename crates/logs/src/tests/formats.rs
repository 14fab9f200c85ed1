//! Tests each log format with a small sample that follows the format's specification.

use super::helpers::{log, open};
use super::{arrows, events};
use crate::{EventMark, LogRegexes, suggest_expression};

pub const ZIPKIN: &str = r#"[
{"traceId":"a","id":"1","kind":"CLIENT","name":"get","timestamp":100,"duration":50,
 "localEndpoint":{"serviceName":"web"}},
{"traceId":"a","id":"1","kind":"SERVER","name":"get","timestamp":110,"duration":20,"shared":true,
 "localEndpoint":{"serviceName":"db"},"tags":{"error":"","host":"x"}}]"#;
pub const JAEGER: &str = r#"{"data":[{"traceID":"a","spans":[
{"traceID":"a","spanID":"1","operationName":"get","startTime":100,"duration":50,"processID":"p1"},
{"traceID":"a","spanID":"2","operationName":"get","startTime":110,"duration":20,"processID":"p2",
 "references":[{"refType":"CHILD_OF","traceID":"a","spanID":"1"}]}],
"processes":{"p1":{"serviceName":"web"},"p2":{"serviceName":"db"}}}]}"#;
pub const OTLP: &str = r#"{"resourceSpans":[{
"resource":{"attributes":[{"key":"service.name","value":{"stringValue":"web"}}]},
"scopeSpans":[{"spans":[{"traceId":"A","spanId":"1","name":"get","kind":3,
 "startTimeUnixNano":"100","endTimeUnixNano":"150"}]}]}]}
{"resourceSpans":[{
"resource":{"attributes":[{"key":"service.name","value":{"stringValue":"db"}}]},
"scopeSpans":[{"spans":[{"traceId":"a","spanId":"2","parentSpanId":"1","name":"get","kind":2,
 "startTimeUnixNano":"110","endTimeUnixNano":"130"}]}]}]}"#;
/// A Jepsen history with one failed operation, as EDN, as log lines and as JSON.
pub const HISTORIES: [&str; 3] = [
    "[{:process 0, :type :invoke, :f :cas, :value [1 2]}\n \
     #jepsen.history.Op{:process 0, :type :fail, :f :cas,\n :value [1 2]}]",
    "INFO  jepsen.util - 0\t:invoke\t:cas\t[1 2]\nINFO  jepsen.util - 0\t:fail\t:cas\t[1 2]",
    r#"[{"process":0,"type":"invoke","f":"cas","value":[1 ]},
        {"process":0,"type":"fail","f":"cas","value":[1 ]}]"#,
];
pub const TWO_EVENTS: [&str; 7] = [
    "a-1  | up now\nb-1  | ready",
    "b-1  | 2026-03-01T08:00:02Z ready\n\x1b[36ma-1  |\x1b[0m 2026-03-01T08:00:01Z up now",
    "a-1  | {\"msg\":\"up now\",\"host\":\"x\"}\nb-1  | level=info msg=ready",
    "ts=2 host=b-1 msg=ready\nts=1 host=a-1 msg=\"up now\"",
    "Dec 31 23:59:59 a-1 app[7]: up now\nJan  1 00:00:01 b-1 app: ready",
    "{\"n\":2,\"r\":{\"items\":[{\"host\":\"a-1\",\"msg\":\"up now\"},\n\
     {\"host\":\"b-1\",\"msg\":\"ready\"}]}}",
    "[INFO] [u/a-1] {\"a-1\" : 1} up now\n[INFO] [u/b-1] {\"b-1\" : 1} ready",
];

#[test]
fn spans_give_calls_and_returns() {
    for text in [ZIPKIN, OTLP] {
        assert_eq!(arrows(&open(text)), ["db 2 → web 2", "web 1 → db 1"], "{text}");
    }
    assert_eq!(arrows(&open(JAEGER)), ["db 2 → web 3", "web 2 → db 1"]);
    assert_eq!(EventMark::Error.marked_events(&open(ZIPKIN)), [3]);
}

#[test]
fn a_caller_that_does_not_wait_gets_no_return() {
    assert_eq!(arrows(&open(ZIPKIN.replace(":20", ":90"))), ["web 1 → db 1"]);
    assert_eq!(arrows(&open(JAEGER.replace("CHILD_OF", "FOLLOWS_FROM"))), ["web 2 → db 1"]);
}

#[test]
fn a_history_has_a_lane_per_process() {
    for text in HISTORIES {
        let execution = open(text);
        let events = events(&execution);
        assert!(
            events.len() == 2 && events[0].starts_with("process 0: invoke cas [1 "),
            "{events:?}"
        );
        assert_eq!(EventMark::Error.marked_events(&execution), [2], "{text}");
    }
}

#[test]
fn line_formats_and_nested_lists_are_recognized() {
    for text in TWO_EVENTS {
        assert_eq!(events(&open(text)), ["a-1: up now", "b-1: ready"], "{text}");
    }
}

#[test]
fn maelstrom_messages_with_equal_ids_stay_apart() {
    let line = |from, to| {
        format!(r#"{{"src":"{from}","dest":"{to}","body":{{"type":"echo","msg_id":1}}}}"#)
    };
    assert_eq!(arrows(&open(line("c1", "n1") + &line("c2", "n2"))), ["c1 1 → n1 1", "c2 1 → n2 1"]);
}

#[test]
fn nested_messages_are_paired_by_their_content() {
    let line = |name, node, term| {
        let message = format!(r#"{{"from":"a","to":"b","term":{term}}}"#);
        format!(
            r#"{{"msg":"trace","event":{{"name":"{name}Vote","nid":"{node}","msg":{message}}}}}"#
        )
    };
    let execution =
        open([line("Send", "a", 1), line("Send", "a", 2), line("Receive", "b", 2)].concat());
    assert_eq!(arrows(&execution), ["a 2 → b 1"]);
    assert_eq!(EventMark::NeverReceived.marked_events(&execution), [1]);
}

#[test]
fn the_suggested_expression_reads_a_typical_text_log() {
    let text = "2026-03-01 08:00:01,5 INFO [a] up now\n2026-03-01 08:00:02,5 WARN [b] ready\n";
    let typed = LogRegexes { event: suggest_expression(text), execution_separator: String::new() };
    assert_eq!(events(&log(text, &typed).expect("a log").executions[0]), ["a: up now", "b: ready"]);
}
