//! Tests OpenTelemetry's conventions for instances, statuses and messaging, and mixed files.

use super::formats::{JAEGER, OTLP, ZIPKIN};
use super::helpers::{files, merged, open};
use super::{arrows, events, has_note, hosts, noted_lines};
use crate::EventMark;
use serde_json::{Value, json};

type Attributes<'a> = &'a [(&'a str, &'a str)];

const CLIENT: u8 = 3;
const SERVER: u8 = 2;
const PRODUCER: u8 = 4;
const CONSUMER: u8 = 5;

fn list(attributes: Attributes<'_>) -> Value {
    attributes.iter().map(|(key, it)| json!({"key": key, "value": {"stringValue": it}})).collect()
}

fn span(id: &str, kind: u8, [start, end]: [u32; 2], attributes: Attributes<'_>) -> Value {
    json!({
        "traceId": "a", "spanId": id, "name": "x", "kind": kind, "attributes": list(attributes),
        "startTimeUnixNano": start, "endTimeUnixNano": end,
    })
}

fn with(mut span: Value, name: &str, value: Value) -> Value {
    span[name] = value;
    span
}

/// Returns one line of OTLP.
fn export(service: &str, resource: Attributes<'_>, spans: &[Value]) -> String {
    let resource = json!({"attributes": list(&[&[("service.name", service)], resource].concat())});
    format!(
        "{}\n",
        json!({"resourceSpans": [{"resource": resource, "scopeSpans": [{"spans": spans}]}]})
    )
}

#[test]
fn each_instance_of_a_service_has_a_lane() {
    let expected = ["raft (n1) 1 → raft (n2) 1", "raft (n2) 2 → raft (n1) 2"];
    for name in ["service.instance.id", "k8s.pod.name", "host.name"] {
        let server = with(span("2", SERVER, [11, 13], &[]), "parentSpanId", json!("1"));
        let a = export("raft", &[(name, "n1"), ("ip", "x")], &[span("1", CLIENT, [10, 15], &[])]);
        let b = export("raft", &[(name, "n2"), ("ip", "x")], &[server]);
        assert_eq!(arrows(&merged(&[("a", &a), ("b", &b)])), expected);
        assert_eq!(hosts(&open(a)), ["raft"]);
    }
    let replicas = |text: &str, rest: &str| {
        let instance = |it: &str| format!(r#""raft",{}"#, rest.replace('#', it));
        open(text.replace(r#""web""#, &instance("n1")).replace(r#""db""#, &instance("n2")))
    };
    assert_eq!(arrows(&replicas(ZIPKIN, r##""ipv4":"#""##)), expected);
    let tags = r##""tags":[{"key":"hostname","value":"#"}]"##;
    assert_eq!(hosts(&replicas(JAEGER, tags)), ["raft (n1)", "raft (n2)"]);
}

#[test]
fn each_instance_has_a_lane_in_opentelemetry_logs() {
    let line = |id| {
        let resource = list(&[("service.name", "raft"), ("service.instance.id", id)]);
        let scopes =
            json!([{"logRecords": [{"timeUnixNano": "5", "body": {"stringValue": "up"}}]}]);
        json!({"resourceLogs": [{"resource": {"attributes": resource}, "scopeLogs": scopes}]})
    };
    assert_eq!(hosts(&open(format!("{}{}", line("1"), line("2")))), ["raft (1)", "raft (2)"]);
}

#[test]
fn a_client_that_fails_with_the_servers_status_got_its_answer() {
    for (name, received, sent, count) in [
        ("http.response.status_code", "404", "404", 2),
        ("http.status_code", "429", "429", 2),
        ("rpc.grpc.status_code", "5", "5", 2),
        ("rpc.grpc.status_code", "4", "0", 1),
        ("http.status_code", "504", "200", 1),
        ("unrelated", "404", "404", 1),
    ] {
        let client =
            with(span("1", CLIENT, [10, 15], &[(name, received)]), "status", json!({"code": 2}));
        let server = with(span("2", SERVER, [11, 13], &[(name, sent)]), "parentSpanId", json!("1"));
        let execution = open(export("web", &[], &[client]) + &export("db", &[], &[server]));
        assert_eq!(arrows(&execution).len(), count, "{name} {received}");
    }
}

#[test]
fn a_polling_consumer_gets_one_arrow() {
    let link = |span| with(span, "links", json!([{"traceId": "a", "spanId": "1"}]));
    let producer = export("web", &[], &[span("1", PRODUCER, [10, 12], &[])]);
    let poll = |start| span("2", CLIENT, [start, 20], &[("messaging.operation.type", "receive")]);
    for (spans, expected) in [
        (vec![link(poll(15))], "web 1 → job 1"),
        (vec![link(poll(5))], "web 1 → job 2"),
        (vec![with(poll(5), "parentSpanId", json!("1"))], "web 1 → job 2"),
        (vec![link(poll(5)), link(span("3", CONSUMER, [21, 25], &[]))], "web 1 → job 2"),
    ] {
        let execution = open(export("job", &[], &spans) + &producer);
        assert_eq!(arrows(&execution), [expected]);
        assert!(noted_lines(&execution).iter().all(|line| *line == 0), "{:?}", execution.notes);
    }
}

#[test]
fn metrics_are_skipped_unless_there_is_nothing_else() {
    let metrics = "{\"resourceMetrics\":[]}\n";
    let execution = open([metrics, OTLP].concat());
    assert!(arrows(&execution).len() == 2 && noted_lines(&execution).contains(&1));
    assert!(files(&[("log", metrics)]).expect_err("a refusal").contains("metrics"));
}

const GRPC: &str = "rpc.grpc.status_code";
const HTTP: &str = "http.status_code";
const MS: u32 = 1_000_000;

/// Returns a trace in which `web` calls `db` from 10 to 15 ms. An empty status is left out.
fn call(name: &str, [received, sent]: [&str; 2], server_times: [u32; 2]) -> String {
    let status = |value| Vec::from_iter((!str::is_empty(value)).then_some((name, value)));
    let client = span("1", CLIENT, [10 * MS, 15 * MS], &status(received));
    let server = with(span("2", SERVER, server_times, &status(sent)), "parentSpanId", json!("1"));
    export("web", &[], &[client]) + &export("db", &[], &[server])
}

#[test]
fn a_successful_call_keeps_its_reply_if_the_server_span_ends_last() {
    let barely_later = [11 * MS, 15 * MS + 20_000];
    let much_later = [11 * MS, 40 * MS];
    let clock_ahead = [111 * MS, 114 * MS];
    for (name, statuses, times, has_reply) in [
        (HTTP, ["200", "200"], barely_later, true),
        (HTTP, ["200", "200"], much_later, true),
        (HTTP, ["200", "200"], clock_ahead, true),
        (HTTP, ["200", "200"], [5 * MS, 14 * MS], true),
        (HTTP, ["500", "500"], barely_later, true),
        (HTTP, ["200", ""], much_later, true),
        (GRPC, ["0", "0"], much_later, true),
        (HTTP, ["", ""], barely_later, true),
        (HTTP, ["", ""], much_later, false),
        (HTTP, ["", "200"], much_later, false),
        (HTTP, ["0", "200"], barely_later, false),
        (HTTP, ["504", "200"], barely_later, false),
        (HTTP, ["504", ""], much_later, false),
        (GRPC, ["4", "4"], barely_later, false),
        (HTTP, ["200", "200"], [111 * MS, 140 * MS], false),
    ] {
        let execution = open(call(name, statuses, times));
        let case = format!("{name} {statuses:?} {times:?}");
        assert_eq!(arrows(&execution).len(), 1 + usize::from(has_reply), "{case}");
        assert_eq!(has_note(&execution, "no return is drawn"), !has_reply, "{case}");
    }
}

#[test]
fn a_reply_precedes_the_next_call_even_if_its_span_is_still_open() {
    let status = [(HTTP, "200")];
    let server = |id, parent, times| with(span(id, SERVER, times, &status), "parentSpanId", parent);
    let clients = [span("1", CLIENT, [10, 20], &status), span("3", CLIENT, [21, 40], &status)];
    let servers = [server("2", json!("1"), [12, 25]), server("4", json!("3"), [23, 30])];
    let execution = open(export("web", &[], &clients) + &export("db", &[], &servers));
    let expected = ["db 2 → web 2", "db 5 → web 4", "web 1 → db 1", "web 3 → db 3"];
    assert_eq!(arrows(&execution), expected);
    assert!(events(&execution).contains(&"db: replies to x".to_string()));
    assert!(
        !has_note(&execution, "clocks") && execution.notes.iter().all(|it| !it.is_contradiction)
    );
}

#[test]
fn an_event_without_a_name_has_the_text_of_its_attributes() {
    for (name, attributes, expected) in [
        ("", &[("event", "connected")][..], "connected"),
        ("", &[("message", "slow query"), ("rows", "7")], "slow query rows=7"),
        ("retry", &[("event", "connected")], "retry"),
        ("", &[], "event in x"),
    ] {
        let event = json!([{"timeUnixNano": 12, "name": name, "attributes": list(attributes)}]);
        let spans = [with(span("1", SERVER, [10, 15], &[]), "events", event)];
        assert_eq!(events(&open(export("web", &[], &spans)))[1], format!("web: {expected}"));
    }
    let record = json!({"timeUnixNano": "5", "attributes": list(&[("event.name", "login")])});
    let log = json!({"resourceLogs": [{"scopeLogs": [{"logRecords": [record]}]}]});
    assert_eq!(events(&open(log.to_string())), ["unknown: login"]);
}

/// Returns a span as Python's console exporter prints it. Its times are milliseconds.
fn console_span(service: &str, name: &str, [id, parent]: [u8; 2], times: [u8; 2]) -> Value {
    let [start, end] = times.map(|ms| format!("2026-03-01T10:00:00.{ms:03}000Z"));
    json!({
        "name": name,
        "context": {"trace_id": format!("0x{}", "ab".repeat(16)), "span_id": format!("{id:#018x}")},
        "kind": "SpanKind.INTERNAL",
        "parent_id": (parent > 0).then(|| format!("{parent:#018x}")),
        "start_time": start,
        "end_time": end,
        "status": {"status_code": "UNSET"},
        "resource": {"attributes": {"service.name": service}, "schema_url": ""},
    })
}

#[test]
fn pythons_console_spans_of_one_service_share_a_lane() {
    let event = json!([{"name": "cache miss", "timestamp": "2026-03-01T11:00:00.015+01:00"}]);
    let inner = with(console_span("shop", "load cart", [2, 1], [10, 20]), "events", event);
    let outer = console_span("shop", "checkout", [1, 0], [0, 50]);
    let outer = with(outer, "resource", json!({"service.name": "shop"}));
    let execution = open(format!("{inner:#}\n{outer:#}\n"));
    assert_eq!(hosts(&execution), ["shop"]);
    assert!(arrows(&execution).is_empty());
    let expected = ["starts checkout", "starts load cart", "cache miss", "ends load", "ends check"];
    assert_eq!(events(&execution).len(), expected.len());
    for (event, start) in events(&execution).iter().zip(expected) {
        assert!(event.starts_with(&format!("shop: {start}")), "{event}");
    }
}

#[test]
fn pythons_console_spans_have_calls_and_errors() {
    let client =
        with(console_span("web", "GET", [1, 0], [0, 50]), "kind", json!("SpanKind.CLIENT"));
    let server = console_span("db", "GET", [2, 1], [10, 20]);
    let answered = merged(&[("a", client.to_string()), ("b", server.to_string())]);
    assert_eq!(arrows(&answered), ["db 2 → web 2", "web 1 → db 1"]);
    let client = with(client, "status", json!({"status_code": "ERROR", "description": "Timeout"}));
    let failed = open(format!("{client}\n{server}"));
    assert_eq!(arrows(&failed), ["web 1 → db 1"]);
    assert_eq!(EventMark::Error.marked_events(&failed).len(), 1);
}

#[test]
fn gos_console_spans_are_refused_with_the_supported_formats() {
    let span = json!({
        "Name": "checkout", "SpanContext": {"TraceID": "ab", "SpanID": "01"},
        "StartTime": "2026-03-01T10:00:00Z", "EndTime": "2026-03-01T10:00:01Z",
    });
    let why = files(&[("log", format!("{span:#}\n{span:#}"))]).expect_err("a refusal");
    assert!(["OTLP", "Jaeger", "Zipkin"].iter().all(|name| why.contains(name)), "{why}");
}
