//! Parses the JSON formats of distributed tracing: OpenTelemetry (OTLP), Jaeger and Zipkin v2. Also
//! reads OpenTelemetry logs. Skips OpenTelemetry metrics, and refuses the Zipkin v1 format and Go's
//! console output. `python_spans.rs` parses Python's, and `spans.rs` turns the spans into events
//! and arrows.

use super::json_syntax::{LineCounter, Object, elements, text};
use super::lines::Fields;
use super::python_spans;
use super::spans::{Kind, Span};
use crate::instances::{ATTRIBUTES, RESOURCE};
use crate::limits::{FIELDS_MAX, ITEMS_MAX, RECORDS_MAX};
use crate::notes::{Notes, count_of};
use crate::table::Table;
use crate::time_slices::{checkpoint, yield_now};
use crate::times::format_unix;
use crate::words::prefix;
use sim::sorted::sort_by;
use std::rc::Rc;

// Throughout this file, a string with spaces lists alternative names for one JSON member.
const OTLP_SPANS: &str = "resourceSpans resource_spans batches";
const OTLP_LOGS: &str = "resourceLogs resource_logs";

/// The process that recorded a span or a log record.
#[derive(Clone)]
pub(super) struct Process {
    pub(super) service: String,
    /// The attributes that identify the instance of the service.
    pub(super) instance: Rc<Fields>,
}

impl Process {
    /// Cuts all texts short, because each span or record repeats them.
    fn new(service: &str, attributes: &Fields) -> Process {
        let short = |name: &&str| {
            let value = find(attributes, name).filter(|it| !it.is_empty())?;
            Some((name.to_string(), prefix(&value).to_string()))
        };
        let instance = Rc::new(ATTRIBUTES.iter().filter_map(short).collect());
        Process { service: prefix(service).to_string(), instance }
    }

    /// Returns the process that an OpenTelemetry resource with these attributes describes.
    pub(super) fn of_resource(attributes: &Fields) -> Process {
        let service = find(attributes, "service.name").or_else(|| find(attributes, "host.name"));
        Process::new(&service.unwrap_or_default(), attributes)
    }
}

/// Collects the spans from the JSON objects of one file.
pub(super) struct TraceReader<'t> {
    lines: LineCounter<'t>,
    spans: Vec<Span>,
    /// Number of spans that were skipped because `RECORDS_MAX` had been reached.
    omitted: usize,
    is_trace: bool,
    has_metrics: bool,
}

impl<'t> TraceReader<'t> {
    pub(super) fn new(text: &'t str) -> TraceReader<'t> {
        TraceReader {
            lines: LineCounter::new(text),
            spans: Vec::new(),
            omitted: 0,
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
        if object.has("resourceMetrics resource_metrics") {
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
        if object.raw(OTLP_LOGS).starts_with('[') {
            self.otlp_logs(object, table, notes).await;
            return true;
        }
        if object.raw(OTLP_SPANS).starts_with('[') && is_otlp(object) {
            self.otlp_spans(object, notes).await;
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
        } else if object.has("traceId") && object.has("id") && is_zipkin(object) {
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
            Some(_) if self.spans.len() >= RECORDS_MAX => self.omitted += 1,
            Some(span) => self.spans.push(Span { line, ..span }),
            None => notes.add_line(line, "this span has no start time, so it is left out."),
        }
    }

    /// Returns the spans, or `None` if the file is not a trace.
    pub(super) fn finish(
        self,
        table: &Table,
        notes: &mut Notes,
    ) -> Result<Option<Vec<Span>>, String> {
        if self.spans.is_empty() {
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
        for row in &table.rows {
            notes.add_line(row.line, "this record is not a span, so it is left out.");
        }
        if self.omitted > 0 {
            let omitted = count_of(self.omitted, "span");
            notes.add_general(format!("The trace is too long. Left out at its end: {omitted}."));
        }
        Ok(Some(self.spans))
    }

    async fn otlp_spans(&mut self, object: &Object<'_>, notes: &mut Notes) {
        let scopes = "scopeSpans scope_spans instrumentationLibrarySpans";
        for resource in object.list(OTLP_SPANS).map(Object::new) {
            yield_now().await;
            let process = otlp_process(&resource);
            for scope in resource.list(scopes).map(Object::new) {
                for (at, source) in scope.list("spans").enumerate() {
                    checkpoint(at).await;
                    self.add(source, otlp(&Object::new(source), &process), notes);
                }
            }
        }
    }

    async fn otlp_logs(&mut self, object: &Object<'_>, table: &mut Table, notes: &mut Notes) {
        let scopes = "scopeLogs scope_logs instrumentationLibraryLogs";
        table.host = table.column_or_insert("service");
        for resource in object.list(OTLP_LOGS).map(Object::new) {
            yield_now().await;
            let process = otlp_process(&resource);
            for scope in resource.list(scopes).map(Object::new) {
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

fn is_otlp(object: &Object<'_>) -> bool {
    let is_resource = |it: &str| Object::new(it).has("resource scopeSpans");
    !object.has("batches") || object.list("batches").next().is_some_and(is_resource)
}

fn is_zipkin(span: &Object<'_>) -> bool {
    span.has("localEndpoint remoteEndpoint") || (span.has("duration") && !span.has("message msg"))
}

/// Reads a JSON member that holds a positive number, quoted or not, and converts it to nanoseconds.
/// `unit` is the conversion factor, such as 1,000 for microseconds.
fn nanos(object: &Object<'_>, names: &str, unit: i64) -> Option<i64> {
    let text = object.text(names);
    let number = text.parse::<i64>().ok().or_else(|| Some(text.parse::<f64>().ok()? as i64))?;
    number.checked_mul(unit).filter(|ns| *ns > 0)
}

/// Returns the `key` and `value` pairs of Jaeger's tags or OTLP's attributes.
fn attributes(object: &Object<'_>, names: &str) -> Fields {
    let pair = |it: Object<'_>| (it.text("key"), any_value(it.raw("value")));
    object.list(names).take(FIELDS_MAX).map(Object::new).map(pair).collect()
}

/// Unwraps OTLP's `{"stringValue": "a"}`.
fn any_value(source: &str) -> String {
    text(Object::new(source).0.first().map_or(source, |(_, value)| value)).into_owned()
}

fn find(fields: &Fields, name: &str) -> Option<String> {
    fields.iter().find(|(it, _)| it == name).map(|(_, value)| value.clone())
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

fn otlp_process(resource: &Object<'_>) -> Process {
    Process::of_resource(&attributes(&resource.object("resource"), "attributes"))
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
    let process = Process::new(&endpoint.text("serviceName ipv4 ipv6"), &identity);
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
