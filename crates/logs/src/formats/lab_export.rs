//! Reads a run that the lab itself exported as JSON. docs/json.md describes the format.

use super::json_syntax::Object;
use crate::time_slices::{checkpoint, yield_now};
use crate::timestamps::vector_order;
use crate::{EVENTS_MAX, EventDetails, EventMark, Execution, HOSTS_MAX};
use lesson::inspect::Tone;
use lesson::run::imported::ImportedRun;
use lesson::run::trace::{
    EventNote, FaultInterval, FaultIntervalKind, Message, MessageOutcome, MessageRole, NodeInfo,
    Record, RecordKind,
};
use lesson::with_thousands_separators;
use serde::Deserialize;
use serde_json::Value;
use sim::fault::MessageName;
use sim::lines::Lines;
use sim::simulation::LossReason;
use sim::sorted::{SortedMap, SortedSet};
use sim::time::{NodeId, Time};

const DAMAGED: &str =
    "This JSON document looks like one of this lab, but a part is missing or damaged.";

/// Reads a document, given the members of its top-level object.
pub(super) async fn read(object: &Object<'_>) -> Result<Execution, String> {
    let events = object.list("events").count();
    // The synthetic start event does not count toward the limit.
    if events > EVENTS_MAX + 1 {
        let [events, limit] = [events, EVENTS_MAX].map(with_thousands_separators);
        return Err(format!("This run has {events} events; {limit} can be drawn."));
    }
    let mut all = serde_json::Map::new();
    for name in ["cast", "events", "messages", "stretches", "logged", "follows", "vector_order"] {
        let mut values = Vec::new();
        for source in object.list(name) {
            checkpoint(values.len()).await;
            values.push(serde_json::from_str(source).map_err(|_| DAMAGED)?);
        }
        all.insert(name.to_string(), Value::Array(values));
    }
    all.insert("link".to_string(), object.text("link").into());
    let all = Value::Object(all);
    let cast = list(&all, "cast").filter(|cast| cast.len() <= HOSTS_MAX).ok_or(DAMAGED)?;
    let codes = (0..).zip(cast).filter_map(|(at, it)| Some((it["code"].as_str()?, NodeId(at))));
    let execution = Reader { document: &all, nodes: codes.collect() }.execution().await;
    yield_now().await;
    execution.ok_or_else(|| DAMAGED.to_string())
}

struct Reader<'v> {
    document: &'v Value,
    nodes: SortedMap<&'v str, NodeId>,
}

fn list<'v>(value: &'v Value, name: &str) -> Option<&'v [Value]> {
    value[name].as_array().map(Vec::as_slice)
}

fn text(value: &Value, name: &str) -> String {
    value[name].as_str().unwrap_or_default().to_string()
}

fn number(value: &Value, name: &str) -> Option<u32> {
    value[name].as_u64().and_then(|number| u32::try_from(number).ok())
}

fn time(value: &Value, name: &str) -> Option<Time> {
    value[name].as_u64().map(Time)
}

impl Reader<'_> {
    fn node(&self, code: &Value) -> Option<NodeId> {
        self.nodes.get(code.as_str()?).copied()
    }

    async fn execution(&self) -> Option<Execution> {
        let (cast, events) = (list(self.document, "cast")?, list(self.document, "events")?);
        let messages = list(self.document, "messages")?;
        let count = events.len();
        if count == 0 || cast.is_empty() {
            return None;
        }
        let info = |info: &Value| NodeInfo {
            code: text(info, "code"),
            name: text(info, "name"),
            kind: "node",
        };
        let cast: Vec<NodeInfo> = cast.iter().map(info).collect();
        let mut records = Vec::with_capacity(count);
        for (at, event) in (0..).zip(events) {
            checkpoint(records.len()).await;
            let mut record = self.record(at, event, messages.len())?;
            restore_marks(&mut record);
            records.push(record);
        }
        yield_now().await;
        let messages: Option<Vec<Message>> =
            messages.iter().map(|message| self.message(message, count, messages.len())).collect();
        let fault_intervals = list(self.document, "stretches").unwrap_or_default().iter();
        let fault_intervals =
            fault_intervals.filter_map(|interval| self.fault_interval(interval, count)).collect();
        let messages = messages?;
        yield_now().await;
        // An event has only one `cause`, but may receive several messages. Collect the others as
        // pairs of (receiving event, sending event).
        let mut extra_causal_edges: Vec<(u32, u32)> = Vec::new();
        for message in &messages {
            let MessageOutcome::Arrived(event) = message.outcome else { continue };
            let known = records[event as usize].cause == Some(message.send_event);
            if !known && message.send_event < event {
                extra_causal_edges.push((event, message.send_event));
            }
        }
        let follows = Vec::<(u32, u32)>::deserialize(&self.document["follows"]).ok()?;
        let is_valid = |(later, earlier): &(u32, u32)| earlier < later && (*later as usize) < count;
        extra_causal_edges.extend(follows.into_iter().filter(is_valid));
        sim::sorted::sort_by_key(&mut extra_causal_edges, |merge| *merge);
        extra_causal_edges.dedup();
        let clocks = events.iter().filter_map(|event| event["clock"].as_object());
        let counted = clocks.flat_map(|clock| clock.keys());
        let mut names = SortedSet::new();
        counted
            .filter(|it| self.nodes.contains_key(it.as_str()))
            .for_each(|it| _ = names.insert(it));
        let has_clock = |info: &NodeInfo| names.contains(&info.code);
        let ids = (0..).map(NodeId).zip(&cast).filter(|(_, info)| has_clock(info));
        let mut clock_owners: Vec<NodeId> = ids.map(|(id, _)| id).collect();
        let stated = Vec::<String>::deserialize(&self.document["vector_order"]).ok()?;
        if !stated.is_empty() {
            clock_owners = vector_order(&cast, &stated);
        }
        let details = records.iter().map(|record| EventDetails {
            line: 0,
            when: record.time.exact().to_string(),
            fields: Vec::new(),
        });
        let (name, details) = match Vec::<EventDetails>::deserialize(&self.document["logged"]) {
            Ok(logged) if logged.len() == count => (String::new(), logged),
            _ => (text(self.document, "link"), details.collect()),
        };
        let is_timed = records.iter().any(|record| record.time > Time(0));
        let imported = ImportedRun {
            cast,
            records,
            messages,
            fault_intervals,
            extra_causal_edges,
            clock_nodes: clock_owners,
            is_timed,
        };
        Some(Execution::new(name, imported, details, Vec::new()))
    }

    fn record(&self, at: u32, event: &Value, message_count: usize) -> Option<Record> {
        let earlier = |name: &str| number(event, name).filter(|other| *other < at);
        let is_message_id = |id: &u32| (*id as usize) < message_count;
        let node = self.node(&event["node"]);
        let note = |note: &Value| EventNote {
            node: node.unwrap_or(NodeId(0)),
            fact_id: "",
            caption: None,
            text: note.as_str().unwrap_or_default().to_string(),
            flag_label: None,
            tone: Tone::Plain,
        };
        let sent = list(event, "sent")?.iter().filter_map(Value::as_u64);
        let sent = sent.filter_map(|id| u32::try_from(id).ok()).filter(is_message_id).collect();
        let clock = event["clock"].as_object().map(|clock| {
            let entry = |(code, count): (&String, &Value)| {
                Some((self.node(&Value::from(code.as_str()))?, count.as_u64()?))
            };
            clock.iter().filter_map(entry).collect()
        });
        Some(Record {
            time: time(event, "time_us")?,
            kind: kind(event["kind"].as_str()?)?,
            node,
            caption: None,
            text: text(event, "text"),
            cause: earlier("cause"),
            previous_at_node: earlier("before"),
            message: number(event, "message").filter(is_message_id),
            sent,
            notes: list(event, "notes").unwrap_or_default().iter().map(note).collect(),
            badge: None,
            clock,
            intervention: None,
            pseudocode_lines: Lines::NONE,
            violated_guarantees: Vec::new(),
            running_digest: 0,
        })
    }

    fn message(
        &self,
        message: &Value,
        event_count: usize,
        message_count: usize,
    ) -> Option<Message> {
        let event =
            |name: &str| number(message, name).filter(|event| (*event as usize) < event_count);
        let outcome = match (event("arrived_by"), event("lost_by")) {
            (Some(event), _) => MessageOutcome::Arrived(event),
            (None, Some(event)) => MessageOutcome::Lost(event, loss(&text(message, "lost_why"))),
            (None, None) => MessageOutcome::InFlight(time(message, "due_us")),
        };
        let (from, to) = (self.node(&message["from"])?, self.node(&message["to"])?);
        Some(Message {
            name: MessageName { from, to, ordinal: number(message, "ordinal")? },
            // Documents from earlier versions of the lab have no `title`, so fall back to `label`.
            label: text(message, if message["title"].is_string() { "title" } else { "label" }),
            role: match message["look"].as_str() {
                Some("answer") => MessageRole::Answer,
                Some("question") => MessageRole::Question,
                _ => MessageRole::Request,
            },
            is_routine: message["routine"] == true,
            send_event: event("sent_by")?,
            sent_at: time(message, "sent_us")?,
            held_at: time(message, "held_us"),
            copy_of: number(message, "copy_of").filter(|copied| (*copied as usize) < message_count),
            outcome,
        })
    }

    fn fault_interval(&self, interval: &Value, event_count: usize) -> Option<FaultInterval> {
        let event =
            |name: &str| number(interval, name).filter(|event| (*event as usize) < event_count);
        let node = self.node(&interval["node"]);
        let link = |link: &Value| Some((self.node(&link[0])?, self.node(&link[1])?));
        let kind = match interval["what"].as_str()? {
            "down" => FaultIntervalKind::Down(node?),
            "paused" => FaultIntervalKind::Paused(node?),
            "clock" => FaultIntervalKind::ClockSkewed(node?),
            "disk" => FaultIntervalKind::SlowDisk(node?),
            "cut" => {
                FaultIntervalKind::Cut(list(interval, "links")?.iter().filter_map(link).collect())
            }
            _ => return None,
        };
        Some(FaultInterval { start_event: event("from")?, end_event: event("to"), kind })
    }
}

/// Restores an event's marks, such as "error" or "never received". An export stores each mark only
/// as a sentence in the event's `notes`.
fn restore_marks(record: &mut Record) {
    for mark in EventMark::ALL {
        if let Some(at) = record.notes.iter().position(|note| note.text == mark.sentence()) {
            record.notes.remove(at);
            mark.add_to(record);
        }
    }
}

fn kind(word: &str) -> Option<RecordKind> {
    Some(match word {
        "start" => RecordKind::Start,
        "deliver" => RecordKind::Deliver,
        "lost" => RecordKind::Lost,
        "timer" => RecordKind::Timer,
        "forced" => RecordKind::Fsynced,
        "command" => RecordKind::Command,
        "fault" => RecordKind::Fault,
        "fate" => RecordKind::MessageFault,
        _ => return None,
    })
}

fn loss(text: &str) -> LossReason {
    match text {
        "the connection is cut" => LossReason::LinkCut,
        "the receiver is down" => LossReason::ReceiverDown,
        "dropped by hand" => LossReason::Dropped,
        _ => LossReason::Random,
    }
}
