//! Parses the JSON formats of distributed tracing: OpenTelemetry (OTLP), Jaeger and Zipkin v2. Also
//! reads OpenTelemetry logs. Skips OpenTelemetry metrics, and refuses the Zipkin v1 format and Go's
//! console output. `python_spans.rs` and `node_spans.rs` parse those of Python and JavaScript, and
//! `spans.rs` turns the spans into events and arrows.

use super::json_syntax::{LineCounter, Object, elements, text};
use super::lines::Fields;
use super::process::{Process, any_value, attributes, find};
use super::spans::{Kind, Span};
use super::{Spans, node_spans, python_spans};
use crate::instances::RESOURCE;
use crate::limits::{FIELDS_MAX, ITEMS_MAX};
use crate::notes::Notes;
use crate::table::Table;
use crate::time_slices::{checkpoint, yield_now};
use crate::times::format_unix;
use sim::sorted::sort_by;

// Throughout this file, a string with spaces lists alternative names for one JSON member.
const OTLP_SPANS: &str = "resourceSpans resource_spans batches";
const OTLP_LOGS: &str = "resourceLogs resource_logs";
const SCOPE_SPANS: &str =
    "scopeSpans scope_spans instrumentationLibrarySpans instrumentation_library_spans";
const SCOPE_LOGS: &str =
    "scopeLogs scope_logs instrumentationLibraryLogs instrumentation_library_logs";
const METRICS: &str = "resourceMetrics resource_metrics scopeMetrics scope_metrics";

/// Collects the spans from the JSON objects of one file.
pub(super) struct TraceReader<'t> {
    lines: LineCounter<'t>,
    spans: Spans,
    /// Whether some span has a service.
    has_service: bool,
    /// Whether some span without a service names one in a place that is not understood.
    hides_service: bool,
    is_trace: bool,
    has_metrics: bool,
}

impl<'t> TraceReader<'t> {
    pub(super) fn new(text: &'t str) -> TraceReader<'t> {
        TraceReader {
            lines: LineCounter::new(text),
            spans: Spans::default(),
            has_service: false,
            hides_service: false,
            is_trace: false,
            has_metrics: false,
        }
    }

    /// Reads `object` if it is tracing data, and returns whether it was. OTLP log records are added
    /// to `table`.
    pub(super) async fn read(
        &mut self,
        source: &str,
        object: &Object<'_>,
        table: &mut Table,
        notes: &mut Notes,
    ) -> Result<bool, String> {
        if object.has(METRICS) {
            self.has_metrics = true;
            notes.add_line(self.lines.line(source), "these metrics are left out.");
            self.read_bare(source, object, table, notes).await;
            return Ok(true);
        }
        if object.has("traceId") && object.has("binaryAnnotations") {
            return Err("The spans are in Zipkin's v1 format. Export them as v2.".to_string());
        }
        if object.has("StartTime") && object.object("SpanContext").has("SpanID") {
            return Err("The spans are in the format of Go's console exporter. Export them as \
                        OTLP JSON, or from Jaeger or Zipkin (v2)."
                .to_string());
        }
        if self.read_bare(source, object, table, notes).await {
            return Ok(true);
        }
        // Responses of query APIs wrap one trace, or an array of traces, in an outer object.
        let wrapped = object.raw("data result trace traces");
        let single = Some(wrapped).filter(|it| it.starts_with('{'));
        let mut is_trace = false;
        for source in single.into_iter().chain(elements(wrapped)) {
            if wrapped.len() > 100_000 {
                yield_now().await;
            }
            if !self.read_bare(source, &Object::new(source), table, notes).await {
                break;
            }
            is_trace = true;
        }
        Ok(is_trace)
    }

    /// Like `read`, for an object that is not wrapped in the response of a query API.
    async fn read_bare(
        &mut self,
        source: &str,
        object: &Object<'_>,
        table: &mut Table,
        notes: &mut Notes,
    ) -> bool {
        if object.raw(OTLP_LOGS).starts_with('[') || object.raw(SCOPE_LOGS).starts_with('[') {
            self.otlp_logs(resources(source, object, OTLP_LOGS), table, notes).await;
            return true;
        }
        if has_otlp_spans(object) {
            self.otlp_spans(resources(source, object, OTLP_SPANS), notes).await;
        } else if object.has("spans")
            && is_otlp_span(&object.list("spans").next().map(Object::new).unwrap_or_default())
        {
            self.otlp_scope(object, &Process::of(object), notes).await;
        } else if is_otlp_span(object) {
            self.add(source, otlp(object, &Process::of(object)), notes);
        } else if node_spans::is_span(object) {
            self.add(source, node_spans::span(object), notes);
        } else if object.has("spans") && object.has("processes traceID") {
            let mut processes = Vec::new();
            for (id, source) in object.object("processes").0 {
                checkpoint(processes.len()).await;
                processes.push((id.into_owned(), jaeger_process(&Object::new(source))));
            }
            sort_by(&mut processes, |a, b| a.0.cmp(&b.0));
            for (at, source) in object.list("spans").enumerate() {
                checkpoint(at).await;
                self.add(source, jaeger(&Object::new(source), &processes), notes);
            }
        } else if object.has("spanID") && object.has("operationName") && object.has("startTime") {
            self.add(source, jaeger(object, &[]), notes);
        } else if is_zipkin(object) {
            self.add(source, zipkin(object), notes);
        } else if python_spans::is_span(object) {
            self.add(source, python_spans::span(object), notes);
        } else {
            return false;
        }
        self.is_trace = true;
        true
    }

    fn add(&mut self, source: &str, span: Option<Span>, notes: &mut Notes) {
        let line = self.lines.line(source);
        match span {
            Some(span) => {
                self.has_service |= !span.service.is_empty();
                self.hides_service |= !self.has_service && source.contains("service.name\"");
                self.spans.push(Span { line, ..span }, notes);
            }
            None => notes.add_line(line, "this span has no start time, so it is left out."),
        }
    }

    /// Returns the spans, or `None` if the file is not a trace.
    pub(super) fn finish(self, table: &Table, notes: &mut Notes) -> Result<Option<Spans>, String> {
        if self.spans.kept.is_empty() {
            if self.has_metrics && table.rows.is_empty() {
                return Err("The file has OpenTelemetry metrics. Export traces or logs.".into());
            }
            let is_empty = self.is_trace && table.rows.is_empty();
            return if is_empty {
                Err("The trace has no spans with times.".into())
            } else {
                Ok(None)
            };
        }
        if self.hides_service && !self.has_service {
            return Err("The spans are in a format whose “service.name” cannot be read. Export \
                        them as OTLP JSON, or from Jaeger or Zipkin (v2)."
                .to_string());
        }
        for row in table.rows.iter() {
            notes.add_line(row.line, "this record is not a span, so it is left out.");
        }
        Ok(Some(self.spans))
    }

    async fn otlp_spans(&mut self, resources: impl Iterator<Item = &str>, notes: &mut Notes) {
        for resource in resources.map(Object::new) {
            yield_now().await;
            let process = Process::of(&resource);
            for scope in resource.list(SCOPE_SPANS).map(Object::new) {
                self.otlp_scope(&scope, &process, notes).await;
            }
        }
    }

    async fn otlp_scope(&mut self, scope: &Object<'_>, process: &Process, notes: &mut Notes) {
        for (at, source) in scope.list("spans").enumerate() {
            checkpoint(at).await;
            self.add(source, otlp(&Object::new(source), process), notes);
        }
    }

    async fn otlp_logs(
        &mut self,
        resources: impl Iterator<Item = &str>,
        table: &mut Table,
        notes: &mut Notes,
    ) {
        table.host = table.column_or_insert("service");
        for resource in resources.map(Object::new) {
            yield_now().await;
            let process = Process::of(&resource);
            for scope in resource.list(SCOPE_LOGS).map(Object::new) {
                for (at, source) in scope.list("logRecords log_records logs").enumerate() {
                    checkpoint(at).await;
                    if !table.overflows() {
                        let fields = log_record(&Object::new(source), &process);
                        table.push(self.lines.line(source), fields, notes);
                    }
                }
            }
        }
    }
}

/// Whether `object` holds spans, or a batch of OpenTelemetry's log records or metrics.
pub(super) fn is_telemetry(object: &Object<'_>) -> bool {
    is_batch(object)
        || is_otlp_span(object)
        || is_zipkin(object)
        || node_spans::is_span(object)
        || python_spans::is_span(object)
}

/// Whether `object` is a batch that an OTLP exporter has written.
pub(super) fn is_batch(object: &Object<'_>) -> bool {
    has_otlp_spans(object) || [OTLP_LOGS, SCOPE_LOGS, METRICS].iter().any(|it| object.has(it))
}

/// Returns the resources in the member `names` of `object`. Without that member, the object is
/// itself a resource, as Java's logging exporters write it.
fn resources<'s>(
    source: &'s str,
    object: &Object<'s>,
    names: &str,
) -> impl Iterator<Item = &'s str> + use<'s> {
    object.list(names).chain((!object.has(names)).then_some(source))
}

fn has_otlp_spans(object: &Object<'_>) -> bool {
    let is_resource = |it: &str| Object::new(it).has("resource scopeSpans");
    let is_other_batch =
        || object.has("batches") && !object.list("batches").next().is_some_and(is_resource);
    (object.raw(OTLP_SPANS).starts_with('[') && !is_other_batch())
        || object.raw(SCOPE_SPANS).starts_with('[')
}

fn is_otlp_span(span: &Object<'_>) -> bool {
    span.has("startTimeUnixNano start_time_unix_nano") && span.has("spanId span_id")
}

fn is_zipkin(span: &Object<'_>) -> bool {
    span.has("traceId")
        && span.has("id")
        && (span.has("localEndpoint remoteEndpoint")
            || (span.has("duration") && !span.has("message msg")))
}

/// Reads a JSON member that holds a positive number, quoted or not, and converts it to nanoseconds.
/// `unit` is the conversion factor, such as 1,000 for microseconds.
pub(super) fn nanos(object: &Object<'_>, names: &str, unit: i64) -> Option<i64> {
    let text = object.text(names);
    let number = text.parse::<i64>().ok().or_else(|| Some(text.parse::<f64>().ok()? as i64))?;
    number.checked_mul(unit).filter(|ns| *ns > 0)
}

/// Returns the text of a span's event: its `name`, or else what its attributes say.
pub(super) fn event_text(name: String, attributes: &Fields) -> String {
    if !name.trim().is_empty() {
        return name;
    }
    let part = |(key, value): &(String, String)| match key.as_str() {
        "event" | "event.name" | "message" => value.clone(),
        _ => format!("{key}={value}"),
    };
    attributes.iter().map(part).collect::<Vec<String>>().join(" ")
}

/// Returns the field that marks a span as failed, given the `message` of its status.
pub(super) fn error_field(message: String) -> (String, String) {
    ("error".to_string(), if message.is_empty() { "true".to_string() } else { message })
}

fn jaeger_process(process: &Object<'_>) -> Process {
    Process::new(&process.text("serviceName"), &attributes(process, "tags"))
}

fn link(link: &Object<'_>) -> (String, String) {
    (link.text("traceId trace_id traceID"), link.text("spanId span_id spanID"))
}

fn otlp(span: &Object<'_>, process: &Process) -> Option<Span> {
    let start = nanos(span, "startTimeUnixNano start_time_unix_nano", 1)?;
    let mut fields = attributes(span, "attributes");
    let status = span.object("status");
    if matches!(status.text("code").as_str(), "2" | "STATUS_CODE_ERROR") {
        fields.push(error_field(status.text("message")));
    }
    let event = |it: Object<'_>| {
        let text = event_text(it.text("name"), &attributes(&it, "attributes"));
        Some((nanos(&it, "timeUnixNano time_unix_nano", 1)?, text))
    };
    Some(Span {
        trace: span.text("traceId trace_id"),
        id: span.text("spanId span_id"),
        parent: span.text("parentSpanId parent_span_id"),
        service: process.service.clone(),
        instance: process.instance.clone(),
        name: span.text("name"),
        kind: Kind::parse(&span.text("kind")),
        start,
        end: nanos(span, "endTimeUnixNano end_time_unix_nano", 1),
        events: span.list("events").take(ITEMS_MAX).map(Object::new).filter_map(event).collect(),
        links: span.list("links").map(|it| link(&Object::new(it))).collect(),
        fields,
        ..Span::default()
    })
}

fn log_record(record: &Object<'_>, Process { service, instance }: &Process) -> Fields {
    let time = nanos(record, "timeUnixNano time_unix_nano", 1)
        .or_else(|| nanos(record, "observedTimeUnixNano observed_time_unix_nano", 1));
    let level = match record.text("severityNumber severity_number").parse::<u8>() {
        // OpenTelemetry's severity numbers for ERROR and FATAL start at 17.
        Ok(17..) => "error".to_string(),
        _ => record.text("severityText severity_text"),
    };
    let body = Some(any_value(record.raw("body"))).filter(|body| !body.is_empty());
    let name = body.unwrap_or_else(|| record.text("eventName event_name"));
    let attributes = attributes(record, "attributes");
    let own = [
        ("time", time.map(format_unix).unwrap_or_default()),
        ("service", if service.is_empty() { "unknown" } else { service }.to_string()),
        ("event", event_text(name, &attributes)),
        ("level", level),
        ("trace_id", record.text("traceId trace_id")),
    ];
    let own = own.into_iter().map(|(name, value)| (name.to_string(), value));
    let attributes =
        attributes.into_iter().map(|(name, value)| (format!("attributes.{name}"), value));
    let instance = instance.iter().map(|(name, it)| (format!("{RESOURCE}{name}"), it.clone()));
    own.chain(instance).chain(attributes).collect()
}

/// `processes` is sorted by ID.
fn jaeger(span: &Object<'_>, processes: &[(String, Process)]) -> Option<Span> {
    let (start, trace) = (nanos(span, "startTime", 1_000)?, span.text("traceID"));
    let id = span.text("processID");
    let process = match processes.binary_search_by(|(other, _)| other.cmp(&id)) {
        Ok(at) => processes[at].1.clone(),
        Err(_) => jaeger_process(&span.object("process")),
    };
    let references: Vec<Object<'_>> = span.list("references").map(Object::new).collect();
    let is_child = |it: &&Object<'_>| it.text("refType") != "FOLLOWS_FROM";
    let local = || references.iter().filter(|it| !it.has("traceID") || it.text("traceID") == trace);
    let parent = local().find(is_child).or_else(|| local().next());
    let fields = attributes(span, "tags");
    let event = |log: Object<'_>| {
        let text = event_text(String::new(), &attributes(&log, "fields"));
        Some((nanos(&log, "timestamp", 1_000)?, text))
    };
    Some(Span {
        id: span.text("spanID"),
        parent: parent.map_or_else(|| span.text("parentSpanID"), |it| it.text("spanID")),
        is_async: parent.is_some_and(|it| !is_child(&it)),
        service: process.service,
        instance: process.instance,
        name: span.text("operationName"),
        kind: Kind::parse(&find(&fields, "span.kind").unwrap_or_default()),
        start,
        end: start.checked_add(nanos(span, "duration", 1_000).unwrap_or(0)),
        events: span.list("logs").take(ITEMS_MAX).map(Object::new).filter_map(event).collect(),
        links: references
            .iter()
            .filter(|it| !parent.is_some_and(|parent| std::ptr::eq(parent, *it)))
            .map(link)
            .collect(),
        fields,
        trace: trace.clone(),
        line: 0,
    })
}

fn zipkin(span: &Object<'_>) -> Option<Span> {
    let start = nanos(span, "timestamp", 1_000)?;
    let tags = span.object("tags").0.into_iter().take(FIELDS_MAX);
    // In Zipkin, a tag named "error" marks the span as failed even if its value is empty.
    let tag = |(name, value): (std::borrow::Cow<'_, str>, &str)| match text(value) {
        value if value.is_empty() && name == "error" => (name.into_owned(), "true".to_string()),
        value => (name.into_owned(), value.into_owned()),
    };
    let mut fields: Fields = tags.map(tag).collect();
    let endpoint = span.object("localEndpoint");
    let identity = [&fields[..], &[("ip".to_string(), endpoint.text("ipv4 ipv6"))]].concat();
    let service = endpoint.text("serviceName ipv4 ipv6");
    let process =
        if service.is_empty() { Process::of(span) } else { Process::new(&service, &identity) };
    fields.push(("peer.service".to_string(), span.object("remoteEndpoint").text("serviceName")));
    let event = |it: Object<'_>| Some((nanos(&it, "timestamp", 1_000)?, it.text("value")));
    Some(Span {
        trace: span.text("traceId"),
        id: span.text("id"),
        parent: span.text("parentId"),
        service: process.service,
        instance: process.instance,
        name: span.text("name"),
        kind: Kind::parse(&span.text("kind")),
        start,
        end: nanos(span, "duration", 1_000).and_then(|it| start.checked_add(it)),
        events: span
            .list("annotations")
            .take(ITEMS_MAX)
            .map(Object::new)
            .filter_map(event)
            .collect(),
        fields,
        ..Span::default()
    })
}
