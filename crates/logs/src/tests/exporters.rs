//! Tests the shapes in which OpenTelemetry's exporters write one call from `shop` to `prices`.

use super::helpers::{files, open};
use super::{arrows, events, has_note, hosts};

/// Writes the client's span and the server's. SERVICE, ID, PARENT, KIND (as in OTLP), JS (the kind
/// in JavaScript), START, END and TOOK (in milliseconds) are placeholders.
fn call(template: &str) -> String {
    let span = |[service, id, parent, kind, js, start, end, took]: [&str; 8]| {
        let names = ["SERVICE", "ID", "PARENT", "KIND", "JS", "START", "END", "TOOK"];
        let values = names.into_iter().zip([service, id, parent, kind, js, start, end, took]);
        values.fold(template.to_string(), |text, (name, value)| text.replace(name, value)) + "\n"
    };
    span(["prices", "b2", "a1", "2", "1", "2", "6", "4"])
        + &span(["shop", "a1", "", "3", "2", "1", "8", "7"])
}

const NODE: &str = concat!(
    r#""traceId":"ab","id":"ID","parentId":"PARENT","name":"GET","kind":JS,"#,
    r#""timestamp":175000000000START000,"duration":TOOK000"#,
);
const OTLP: &str = concat!(
    r#""traceId":"ab","spanId":"ID","parentSpanId":"PARENT","name":"GET","kind":KIND,"#,
    r#""startTimeUnixNano":"175000000000START000000","endTimeUnixNano":"175000000000END000000""#,
);
const RESOURCE: &str =
    r#""resource":{"attributes":[{"key":"service.name","value":{"stringValue":"SERVICE"}}]}"#;

fn java() -> String {
    format!(
        r#"{{{RESOURCE},"scopeSpans":[{{"spans":[{{{OTLP}}}]}}],"schemaUrl":"https://a.test"}}"#
    )
}

#[track_caller]
fn assert_is_the_call(text: &str) {
    let execution = open(text);
    let expected = [
        "shop: starts GET",
        "prices: starts GET",
        "prices: ends GET after 4\u{a0}ms",
        "shop: ends GET after 7\u{a0}ms",
    ];
    assert_eq!(events(&execution), expected, "{text}");
    assert_eq!(arrows(&execution), ["prices 2 → shop 2", "shop 1 → prices 1"], "{text}");
    assert!(!has_note(&execution, "no service"), "{text}");
}

#[test]
fn a_span_from_node_has_its_service_in_any_form_of_resource() {
    for resource in [
        r#""resource":{"attributes":{"service.name":"SERVICE"}}"#,
        r#""resource":{"_attributes":{"service.name":"SERVICE"},"asyncAttributesPending":false}"#,
        r#""resource":{"_rawAttributes":[["service.name","SERVICE"]]}"#,
        r#""resource":{"service":{"name":"SERVICE"}}"#,
        r#""serviceName":"SERVICE""#,
        r#""attributes":{"service.name":"SERVICE"}"#,
        RESOURCE,
    ] {
        assert_is_the_call(&call(&format!("{{{resource},{NODE}}}")));
    }
}

#[test]
fn newer_spans_from_node_and_the_sdks_own_objects_are_read() {
    let parent = r#""parentSpanContext":{"spanId":"PARENT"}"#;
    let newer = NODE.replace(r#""parentId":"PARENT""#, parent);
    assert_is_the_call(&call(&format!("{{{RESOURCE},{newer}}}")));
    let times = r#""startTime":[1750000000,START000000],"endTime":[1750000000,END000000]"#;
    let own = r#""_spanContext":{"traceId":"ab","spanId":"ID"},"name":"GET","kind":JS"#;
    assert_is_the_call(&call(&format!("{{{RESOURCE},{own},{parent},{times}}}")));
}

#[test]
fn otlp_is_read_without_its_outer_objects() {
    assert_is_the_call(&call(&java()));
    assert_is_the_call(&call(&java().replace("scopeSpans", "scope_spans")));
    assert_is_the_call(&call(&format!(r#"{{{RESOURCE},"spans":[{{{OTLP}}}]}}"#)));
    assert_is_the_call(&call(&format!("{{{RESOURCE},{OTLP}}}")));
    let records =
        r#""logRecords":[{"timeUnixNano":"175000000000START000000","body":{"stringValue":"up"}}]"#;
    let logs = open(call(&format!(r#"{{{RESOURCE},"scopeLogs":[{{{records}}}]}}"#)));
    assert_eq!(events(&logs), ["shop: up", "prices: up"]);
}

#[test]
fn spans_are_read_behind_a_loggers_prefix() {
    let wrapped = format!(r#"{{"resourceSpans":[{}]}}"#, java());
    for prefix in [
        "[otel.javaagent 2025-06-15 15:06:40:012 +0000] [Worker-1] INFO io.otel.Exporter - ",
        "2025-06-15 15:06:40,012 INFO [main] ",
        "INFO: ",
        "app-1  | ",
    ] {
        for json in [java(), wrapped.clone(), format!("{{{RESOURCE},{NODE}}}")] {
            assert_is_the_call(&call(&format!("{prefix}{json}")));
        }
        let chatter = "2025-06-15 15:06:39,000 INFO [main] starts\n".repeat(200);
        let text = chatter + &call(&format!("{prefix}{}", java()));
        assert_is_the_call(&text);
        assert!(has_note(&open(text), "200 such cases"));
    }
}

#[test]
fn a_span_that_really_has_no_service_is_on_the_lane_unknown() {
    assert_eq!(hosts(&open(call(&format!("{{{NODE}}}")))), ["unknown"]);
}

#[test]
fn telemetry_that_cannot_be_read_is_refused_with_its_cause() {
    for (text, cause) in [
        (call(&format!(r#"{{"meta":{{"service.name":"SERVICE"}},{NODE}}}"#)), "service.name"),
        (format!(r#"INFO: {{{RESOURCE},"scopeMetrics":[]}}"#), "metrics"),
        ("{\n  traceId: 'ab',\n  id: 'a1',\n  kind: 1,\n  duration: 4,\n}".into(), "Node.js"),
        ("Activity.TraceId:  ab\nActivity.SpanId:  a1\nActivity.Kind:  Client".into(), ".NET"),
        (
            "2025-06-15T15:06:40.000Z\tinfo\tResourceSpans #0\nSpan #0\n    Trace ID   : ab\n\
             2025-06-15T15:06:41.000Z\tinfo\tTraces\n2025-06-15T15:06:42.000Z\tinfo\tTraces"
                .into(),
            "Collector",
        ),
    ] {
        let why = files(&[("test.log", &text)]).expect_err(&text);
        assert!(why.contains(cause), "{why}");
    }
}
