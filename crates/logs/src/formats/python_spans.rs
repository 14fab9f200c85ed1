//! Parses the spans that OpenTelemetry's console exporter for Python prints, one JSON object each.

use super::json_syntax::Object;
use super::otlp_jaeger_zipkin::{error_field, event_text};
use super::process::{Process, attributes};
use super::spans::{Kind, Span};
use crate::limits::ITEMS_MAX;
use crate::times::parse_unix;

pub(super) fn is_span(object: &Object<'_>) -> bool {
    object.has("start_time") && object.has("name") && object.object("context").has("span_id")
}

/// Returns `None` if the span has no readable start time.
pub(super) fn span(span: &Object<'_>) -> Option<Span> {
    let process = Process::of(span);
    let mut fields = attributes(span, "attributes");
    let status = span.object("status");
    if status.text("status_code") == "ERROR" {
        fields.push(error_field(status.text("description")));
    }
    let event = |it: Object<'_>| {
        let text = event_text(it.text("name"), &attributes(&it, "attributes"));
        Some((parse_unix(&it.text("timestamp"))?, text))
    };
    let (trace, id) = context(span);
    Some(Span {
        trace,
        id,
        parent: hex_id(span, "parent_id"),
        service: process.service,
        instance: process.instance,
        name: span.text("name"),
        kind: Kind::parse(&span.text("kind")),
        start: parse_unix(&span.text("start_time"))?,
        end: parse_unix(&span.text("end_time")),
        events: span.list("events").take(ITEMS_MAX).map(Object::new).filter_map(event).collect(),
        links: span.list("links").map(|it| context(&Object::new(it))).collect(),
        fields,
        ..Span::default()
    })
}

/// Returns the trace ID and the span ID of a span or a link.
fn context(object: &Object<'_>) -> (String, String) {
    let context = object.object("context");
    (hex_id(&context, "trace_id"), hex_id(&context, "span_id"))
}

/// Returns an ID without its `0x`, as the other formats write it.
fn hex_id(object: &Object<'_>, name: &str) -> String {
    object.text(name).trim_start_matches("0x").to_string()
}
