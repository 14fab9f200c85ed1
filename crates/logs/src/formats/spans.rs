//! Turns the spans of a distributed trace into "starts" and "ends" events, with a lane for each
//! instance of a service. Arrows show calls, returns, and messages from a producer to a linked
//! consumer. Duplicate spans and missing parents get a note.
//!
//! If a span's parent is in another service, a call arrow leads from the parent to the span's
//! start. A return arrow leads back from the span's end, unless the caller does not wait for the
//! answer or cannot have received it. If the span outlasts a caller that has received the answer,
//! the arrow starts at an event "replies" instead.

use super::span_list::{DUPLICATE, Spans};
use crate::columns::Meaning;
use crate::draft::Draft;
use crate::edge::{Edge, EdgeKind};
use crate::entry::{Entry, excerpt};
use crate::instances::instance_lanes;
use crate::marks::is_error;
use crate::notes::{Notes, count_of};
use crate::packed_entries::PackedEntries;
use crate::time_slices::{checkpoint, yield_now};
use crate::times::format_unix;
use crate::words::{is_in, prefix};
use sim::sorted::{sort_by, sort_by_key};
use std::rc::Rc;

/// Maximum number of spans to visit when computing a span's depth or choosing its parent. Nesting
/// beyond this depth does not affect the order of simultaneous events.
const DEPTH_MAX: usize = 64;
/// The attributes that hold the status of an answer, in old and new conventions.
const STATUS: &str = "http.response.status_code http.status_code rpc.grpc.status_code \
    rpc.response.status_code db.response.status_code";
/// The statuses that a client records without an answer: none at all, and gRPC's codes for a call
/// that was canceled, timed out or found no server.
const NO_ANSWER: &str = "0 -1 1 4 14 cancelled deadline_exceeded unavailable";
/// The attribute in which 0 means success.
const GRPC_STATUS: &str = "rpc.grpc.status_code";
/// The longest time, in nanoseconds, that a server is assumed to need for closing a span.
const CLOSING_MAX: i64 = 1_000_000;
const MESSAGING_OPERATION: &str =
    "messaging.operation.type messaging.operation messaging.operation.name";

#[derive(Copy, Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Kind {
    Client,
    Producer,
    #[default]
    Internal,
    Server,
    Consumer,
}

impl Kind {
    /// Parses a name such as `client`, `SPAN_KIND_CLIENT` or `SpanKind.CLIENT`, or OTLP's number.
    pub(super) fn parse(text: &str) -> Kind {
        match text.to_lowercase().trim_start_matches("span_kind_").trim_start_matches("spankind.") {
            "server" | "2" => Kind::Server,
            "client" | "3" => Kind::Client,
            "producer" | "4" => Kind::Producer,
            "consumer" | "5" => Kind::Consumer,
            _ => Kind::Internal,
        }
    }
}

/// A span in any of the tracing formats. Times are nanoseconds since 1970.
#[derive(Debug, Default)]
pub(crate) struct Span {
    pub(crate) line: u32,
    pub(super) trace: String,
    pub(super) id: String,
    pub(super) parent: String,
    /// Whether the parent continues without waiting for this span (`FOLLOWS_FROM`).
    pub(super) is_async: bool,
    pub(super) service: String,
    /// The attributes that identify the instance of the service.
    pub(super) instance: Rc<Vec<(String, String)>>,
    pub(super) name: String,
    pub(super) kind: Kind,
    pub(super) start: i64,
    pub(super) end: Option<i64>,
    pub(super) events: Vec<(i64, String)>,
    /// The (trace ID, span ID) of each span that this one refers to, other than its parent.
    pub(super) links: Vec<(String, String)>,
    pub(super) fields: Vec<(String, String)>,
}

impl Span {
    fn key(&self) -> (&str, &str) {
        (&self.trace, &self.id)
    }

    /// Returns the values in which a span and its duplicate agree.
    pub(super) fn identity(&self) -> ((&str, &str), Kind, i64, &str) {
        (self.key(), self.kind, self.start, &self.service)
    }

    fn duration(&self) -> Option<i64> {
        Some(self.end? - self.start)
    }

    fn has_failed(&self) -> bool {
        is_error("", &self.fields)
    }

    /// Returns the first attribute that has one of the space-separated `names`.
    fn attribute(&self, names: &str) -> Option<&str> {
        let find = |name: &str| self.fields.iter().find(|it| it.0 == name);
        names.split(' ').find_map(find).map(|(_, value)| value.as_str())
    }

    /// Returns the status of the answer that this client span has received.
    fn received_status(&self) -> Option<&str> {
        let status = self.attribute(STATUS)?;
        let is_grpc_success = self.attribute(GRPC_STATUS) == Some("0");
        (is_grpc_success || !is_in(status, NO_ANSWER)).then_some(status)
    }

    /// Whether the span asks a broker for messages. Such a span is usually a client span.
    fn is_polling(&self) -> bool {
        self.attribute(MESSAGING_OPERATION).is_some_and(|it| is_in(it, "receive poll"))
    }

    fn is_consumer(&self) -> bool {
        self.kind == Kind::Consumer || self.is_polling()
    }

    fn is_producer(&self) -> bool {
        self.kind == Kind::Producer
            || self.attribute(MESSAGING_OPERATION).is_some_and(|it| is_in(it, "send publish"))
    }

    /// Returns the event at which a message from `sender` arrives, given this span's start and end
    /// events. A poll may have started before the message was sent.
    fn arrival(&self, sender: &Span, (start, end): (usize, Option<usize>)) -> usize {
        end.filter(|_| self.start < sender.start && self.is_polling()).unwrap_or(start)
    }
}

/// Returns the events and arrows of `spans`.
pub(crate) async fn draft(mut spans: Spans) -> Draft {
    let mut notes = Notes::default();
    spans.drop_latest(&mut notes);
    let Spans { kept: mut spans, omitted, .. } = spans;
    normalize(&mut spans, &mut notes).await;
    split_instances(&mut spans, &mut notes);
    let parents = parents(&spans, omitted, &mut notes).await;
    let mut builder = Builder { notes, ..Builder::default() };
    let mut bounds = Vec::with_capacity(spans.len());
    let mut callees = vec![0; spans.len()];
    let caller = |at: usize| parents[at].filter(|it| spans[*it].service != spans[at].service);
    // Depths are doubled, so that an inferred call can rank between a parent and its child.
    let depth = |at: usize| {
        let ancestors = std::iter::successors(Some(at), |at| parents[*at]);
        2 * ancestors.take(DEPTH_MAX).count() as i32
    };
    for (at, span) in spans.iter().enumerate() {
        checkpoint(at).await;
        bounds.push(builder.span(span, depth(at)));
        caller(at).into_iter().for_each(|parent| callees[parent] += 1);
    }
    let (mut calls, mut inferred) = (0, 0);
    for (at, span) in spans.iter().enumerate() {
        checkpoint(at).await;
        let Some(parent) = caller(at) else { continue };
        let (from, mut end) = (&spans[parent], bounds[at].1);
        let has_client_span =
            from.kind == Kind::Producer || (from.kind == Kind::Client && callees[parent] == 1);
        let (call, return_event) = if has_client_span {
            let return_event = bounds[parent].1.filter(|_| has_returned(span, from));
            if return_event.is_some() {
                end = builder.early_reply(span, from, depth(at)).or(end);
            }
            (bounds[parent].0, return_event)
        } else {
            inferred += 1;
            builder.inferred_call(from, span, depth(at) - 1)
        };
        calls += 1;
        builder.edges.push((call, span.arrival(from, bounds[at]), EdgeKind::Call));
        match end.zip(return_event) {
            Some((end, return_event)) => builder.edges.push((end, return_event, EdgeKind::Return)),
            None if !expects_return(span, from) => {}
            None => builder.notes.add_line(
                span.line,
                "the caller fails or, according to the times, ends before this span can answer, \
                 so no return is drawn.",
            ),
        }
    }
    builder.links(&spans, &bounds).await;
    let (count, calls) = (count_of(spans.len(), "span"), count_of(calls, "call"));
    let subject = if omitted > 0 { "The start of the trace" } else { "The trace" };
    builder.notes.add_general(format!("{subject} has {count}, with {calls} between services."));
    if inferred > 0 {
        builder.notes.add_general(format!(
            "The caller has no client span for {}, so the times of the call and its return are \
             taken from the span that was called.",
            count_of(inferred, "call")
        ));
    }
    drop(spans);
    Draft { omitted, ..builder.finish().await }
}

/// Replaces the service of each span with its instance, if the service has several.
fn split_instances(spans: &mut [Span], notes: &mut Notes) {
    let services: Vec<&str> = spans.iter().map(|span| span.service.as_str()).collect();
    let attribute = |at: usize, name: &str| {
        spans[at].instance.iter().find(|it| it.0 == name).map(|it| it.1.as_str())
    };
    for (at, lane) in instance_lanes(&services, attribute, notes) {
        spans[at].service = lane;
    }
}

fn expects_return(span: &Span, caller: &Span) -> bool {
    !span.is_async && !span.is_consumer() && caller.kind != Kind::Producer
}

/// Whether the `client` span received the answer of the `server` span.
///
/// The statuses decide if they can, because a server often closes its span after it has replied,
/// and clocks differ. A status such as 404 is an error for the client alone. Otherwise, the answer
/// counts as missed if only the client failed, or if the server span ends clearly later.
fn has_returned(server: &Span, client: &Span) -> bool {
    let (Some(server_end), Some(client_end)) = (server.end, client.end) else { return false };
    if !expects_return(server, client) {
        return false;
    }
    let (received, sent) = (client.received_status(), server.attribute(STATUS));
    // A different status comes from a proxy.
    let has_status = received.is_some() && (sent.is_none() || sent == received);
    let is_shorter = server.duration() <= client.duration();
    if is_shorter && server_end <= client_end {
        return !client.has_failed() || server.has_failed() || has_status;
    }
    let has_started = server.start < client_end;
    if has_status {
        return (is_shorter || has_started) && (sent.is_some() || !client.has_failed());
    }
    let closing = CLOSING_MAX.min((server_end - server.start) / 10);
    let is_closing = (1..=closing).contains(&(server_end - client_end));
    is_closing && !client.has_failed() && client.attribute(STATUS).is_none()
}

/// Normalizes the IDs, sorts the spans by ID, and removes duplicates. If a client span and a server
/// span share an ID, the client comes first.
async fn normalize(spans: &mut Vec<Span>, notes: &mut Notes) {
    for span in spans.iter_mut() {
        let links = span.links.iter_mut().map(|(trace, id)| (trace, id));
        for (trace, id) in links.chain([(&mut span.trace, &mut span.id)]) {
            normalize_id(id);
            normalize_id(trace);
            // Restore the leading zeros of the trace ID, because users search for it in its full
            // length of 16 or 32 digits.
            let missing = trace.len().next_multiple_of(16) - trace.len();
            if missing < 8 && trace.bytes().all(|byte| byte.is_ascii_hexdigit()) {
                trace.insert_str(0, &"0".repeat(missing));
            }
        }
        normalize_id(&mut span.parent);
        if span.service.trim().is_empty() {
            span.service = "unknown".to_string();
            notes
                .add_line(span.line, "this span names no service, so it is on the lane “unknown”.");
        }
        span.end = span.end.filter(|end| *end >= span.start);
        if span.end.is_none() {
            notes.add_line(span.line, "this span has no end.");
        }
    }
    yield_now().await;
    sort_by(spans, |a, b| (a.key(), a.kind, a.start).cmp(&(b.key(), b.kind, b.start)));
    spans.dedup_by(|a, b| {
        let is_same = a.identity() == b.identity();
        if is_same {
            notes.add_line(a.line, DUPLICATE);
        }
        is_same
    });
}

/// Lowercases a hexadecimal ID and strips its leading zeros, because exporters differ in both.
fn normalize_id(id: &mut String) {
    if id.bytes().all(|byte| byte.is_ascii_hexdigit()) {
        *id = id.trim_start_matches('0').to_ascii_lowercase();
    }
}

/// Returns the index of each span's parent. `omitted` counts the events of dropped spans.
async fn parents(spans: &[Span], omitted: usize, notes: &mut Notes) -> Vec<Option<usize>> {
    let with_key = |key: (&str, &str)| {
        spans.partition_point(|it| it.key() < key)..spans.partition_point(|it| it.key() <= key)
    };
    let mut parents = Vec::with_capacity(spans.len());
    for (at, span) in spans.iter().enumerate() {
        checkpoint(at).await;
        // In Zipkin, a server span can have the same ID as its client span. The client span is then
        // the parent of the server span. Any other span that names this ID as its parent is a child
        // of the server span.
        let first = with_key(span.key()).start;
        if span.kind >= Kind::Server && spans[first].kind <= Kind::Producer {
            parents.push(Some(first));
            continue;
        }
        let found = with_key((&span.trace, &span.parent));
        let mut candidates = found.clone().rev().take(DEPTH_MAX).filter(|it| *it != at);
        let local = candidates.clone().find(|it| spans[*it].service == span.service);
        let servers = candidates.clone().filter(|it| spans[*it].kind > Kind::Producer).count();
        let parent = local.or_else(|| candidates.next().filter(|_| servers <= 1));
        if parent.is_none() && !span.parent.is_empty() {
            let why = if omitted > 0 {
                "the parent of this span is cut off, missing or ambiguous, so no call leads to it."
            } else {
                "the parent of this span is missing or ambiguous, so no call leads to it."
            };
            notes.add_line(span.line, why);
        }
        parents.push(parent.filter(|_| !span.parent.is_empty()));
    }
    parents
}

/// The sort key for events with the same timestamp, as (phase, nesting order). The phases are:
///
/// - 0: Spans end, inner ones first. The second element is the negated depth.
/// - 1: Spans start, outer ones first. The second element is the depth.
/// - 2: Spans of zero duration end, which must follow their own start. Inner ones come first.
type Rank = (u8, i32);

#[derive(Default)]
struct Builder {
    entries: PackedEntries,
    /// The time and the rank of each entry.
    keys: Vec<(i64, Rank)>,
    edges: Vec<(usize, usize, EdgeKind)>,
    notes: Notes,
}

impl Builder {
    fn event(&mut self, span: &Span, key: (i64, Rank), text: &str) -> usize {
        self.event_with(span, key, text, &[])
    }

    fn event_with(
        &mut self,
        span: &Span,
        (time, rank): (i64, Rank),
        text: &str,
        fields: &[(String, String)],
    ) -> usize {
        let mut entry = Entry { line: span.line, timestamp: format_unix(time), ..Entry::default() };
        entry.set(Meaning::Host, "", &span.service, &mut self.notes);
        entry.set(Meaning::Event, "", text, &mut self.notes);
        entry.set(Meaning::Other, "trace", prefix(&span.trace), &mut self.notes);
        for (name, value) in fields {
            entry.set(Meaning::Other, &excerpt(name), value, &mut self.notes);
        }
        self.entries.push(entry);
        self.keys.push((time, rank));
        self.keys.len() - 1
    }

    /// Adds a span's events, and returns the indexes of its start and end.
    fn span(&mut self, span: &Span, depth: i32) -> (usize, Option<usize>) {
        let fields = if span.end.is_none() { &span.fields[..] } else { &[] };
        let start = self.event_with(
            span,
            (span.start, (1, depth)),
            &format!("starts {}", span.name),
            fields,
        );
        for (time, text) in &span.events {
            let phase = if Some(*time) == span.end && *time > span.start { 0 } else { 1 };
            let rank = (phase, if phase == 0 { -depth } else { depth });
            if text.trim().is_empty() {
                self.event(span, (*time, rank), &format!("event in {}", span.name));
            } else {
                self.event(span, (*time, rank), text);
            }
        }
        let end = span.end.map(|end| {
            let phase = if end > span.start { 0 } else { 2 };
            let duration = sim::time::Span((end - span.start).unsigned_abs() / 1_000);
            let text = format!("ends {} after {duration}", span.name);
            self.event_with(span, (end, (phase, -depth)), &text, &span.fields)
        });
        (start, end)
    }

    /// Adds the event at which `span` replies, if it is still open when its `caller` ends. An arrow
    /// from its end would go back in time, and could follow the caller's next call.
    fn early_reply(&mut self, span: &Span, caller: &Span, depth: i32) -> Option<usize> {
        let time = caller.end.filter(|end| span.start < *end && Some(*end) < span.end)?;
        self.notes.add_line(
            span.line,
            "this span is still open when its caller has the answer, so the time of its reply is \
             taken from the caller.",
        );
        Some(self.event(span, (time, (0, -depth)), &format!("replies to {}", span.name)))
    }

    /// Adds "calls" and "returns" events to the caller's lane, for a call that has no client span
    /// of its own. Their times are taken from `span`, the span that was called. Returns the indexes
    /// of the call event and, if there is one, the return event.
    fn inferred_call(&mut self, caller: &Span, span: &Span, depth: i32) -> (usize, Option<usize>) {
        let last = caller.end.unwrap_or(i64::MAX);
        let time = span.start.clamp(caller.start, last);
        let rank = if time == last && last > caller.start { (0, -depth) } else { (1, depth) };
        let call =
            self.event(caller, (time, rank), &format!("calls {}: {}", span.service, span.name));
        let end =
            span.end.filter(|end| (time..=last).contains(end) && expects_return(span, caller));
        let return_event = end.map(|end| {
            let rank = if end > time { (0, -depth) } else { (rank.0 * 2, -depth) };
            self.event(caller, (end, rank), &format!("{} returns: {}", span.service, span.name))
        });
        (call, return_event)
    }

    /// Adds an arrow for each link from a consumer to a producer. `bounds` has the start and end
    /// event of each span.
    async fn links(&mut self, spans: &[Span], bounds: &[(usize, Option<usize>)]) {
        // Each is (producer, consumer's lane, whether the consumer only processes, consumer).
        let mut links: Vec<(usize, &str, bool, usize)> = Vec::new();
        for (at, span) in spans.iter().enumerate().filter(|(_, it)| !it.links.is_empty()) {
            yield_now().await;
            let (is_consumer, is_polling) = (span.is_consumer(), span.is_polling());
            for (trace, id) in &span.links {
                let key = (trace.as_str(), id.as_str());
                let found = spans.partition_point(|it| it.key() < key);
                let is_producer =
                    |it: &Span| it.key() == key && it.is_producer() && it.service != span.service;
                if is_consumer && spans.get(found).is_some_and(is_producer) {
                    links.push((found, &span.service, !is_polling, at));
                } else {
                    self.notes.add_line(
                        span.line,
                        "this span has a link without an arrow. Only a consumer's link to a \
                         producer in another service is drawn.",
                    );
                }
            }
        }
        sort_by(&mut links, Ord::cmp);
        for group in links.chunk_by(|a, b| (a.0, a.1) == (b.0, b.1)) {
            // A message that is polled and then processed has two links, but arrives once.
            for &(from, .., to) in group.iter().filter(|it| it.2 == group[0].2) {
                let arrival = spans[to].arrival(&spans[from], bounds[to]);
                self.edges.push((bounds[from].0, arrival, EdgeKind::Message));
            }
        }
    }

    async fn finish(self) -> Draft {
        let mut order: Vec<usize> = (0..self.keys.len()).collect();
        yield_now().await;
        sort_by_key(&mut order, |at| self.keys[*at]);
        let (mut entries, mut new_indexes) = (PackedEntries::default(), vec![0; order.len()]);
        for old in order {
            checkpoint(entries.len()).await;
            new_indexes[old] = entries.len() as u32;
            entries.push(self.entries.get(old));
        }
        let edge = |(from, to, kind): (usize, usize, _)| Edge {
            from: new_indexes[from],
            to: new_indexes[to],
            kind,
        };
        Draft {
            edges: self.edges.into_iter().map(edge).collect(),
            entries,
            notes: self.notes,
            has_all_edges: true,
            ..Draft::default()
        }
    }
}
