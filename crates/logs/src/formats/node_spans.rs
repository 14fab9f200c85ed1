//! Parses the spans of OpenTelemetry for JavaScript, written as JSON: the objects of its console
//! exporter, or the SDK's own span objects.

use super::json_syntax::{Object, elements};
use super::otlp_jaeger_zipkin::{error_field, event_text, nanos};
use super::process::{Process, attributes};
use super::spans::{Kind, Span};
use crate::limits::ITEMS_MAX;

const CONTEXT: &str = "_spanContext spanContext context";

pub(super) fn is_span(span: &Object<'_>) -> bool {
    // Zipkin has the same IDs and times, but tags instead of attributes, and a name as its kind.
    let is_zipkin = span.has("localEndpoint remoteEndpoint")
        || !(span.has("resource attributes") || span.raw("kind").parse::<u8>().is_ok());
    let is_printed = span.has("traceId") && span.has("id") && span.has("duration") && !is_zipkin;
    let is_own = span.raw("startTime").starts_with('[') && !ids(span).1.is_empty();
    (is_printed || is_own) && span.has("name") && !span.has("message msg")
}

/// Returns `None` if the span has no readable start time.
pub(super) fn span(span: &Object<'_>) -> Option<Span> {
    let start = time(span, "startTime timestamp")?;
    let end =
        time(span, "endTime").or_else(|| start.checked_add(time(span, "duration").unwrap_or(0)));
    let mut fields = attributes(span, "attributes");
    let status = span.object("status");
    if status.text("code") == "2" {
        fields.push(error_field(status.text("message")));
    }
    let event = |it: Object<'_>| {
        Some((time(&it, "time")?, event_text(it.text("name"), &attributes(&it, "attributes"))))
    };
    let kind = span.text("kind");
    let parent = span.object("parentSpanContext").text("spanId");
    let (Process { service, instance }, (trace, id)) = (Process::of(span), ids(span));
    Some(Span {
        trace,
        id,
        parent: if parent.is_empty() { span.text("parentId parentSpanId") } else { parent },
        service,
        instance,
        name: span.text("name"),
        // The JavaScript API numbers the kinds from 0, and OTLP from 1.
        kind: Kind::parse(
            &kind.parse::<u8>().map_or(kind.clone(), |it| it.saturating_add(1).to_string()),
        ),
        start,
        end,
        events: span.list("events").take(ITEMS_MAX).map(Object::new).filter_map(event).collect(),
        links: span.list("links").map(|it| ids(&Object::new(it))).collect(),
        fields,
        ..Span::default()
    })
}

/// Returns the trace ID and the span ID of a span or a link.
fn ids(object: &Object<'_>) -> (String, String) {
    let context = object.object(CONTEXT);
    let holder = if context.has("spanId") { &context } else { object };
    (holder.text("traceId"), holder.text("spanId id"))
}

/// Reads microseconds, or `[seconds, nanoseconds]`, as nanoseconds.
fn time(object: &Object<'_>, names: &str) -> Option<i64> {
    let mut parts = elements(object.raw(names)).map(|it| it.parse::<u32>().ok().map(i64::from));
    match parts.next().zip(parts.next()) {
        Some((seconds, rest)) => Some(seconds? * 1_000_000_000 + rest?).filter(|ns| *ns > 0),
        None => nanos(object, names, 1_000),
    }
}
