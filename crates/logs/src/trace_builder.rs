//! Converts a log's ordered events into a `Trace`, which the diagram can draw. The trace starts
//! with an extra record, "The log begins.", followed by a record for each event. The arrows between
//! events become messages, with labels such as "a call".

use super::CLOCK_HOSTS_MAX;
use super::clocks::PartialOrder;
use super::edge::EdgeKind;
use super::entry::{Entry, excerpt};
use super::execution::EventDetails;
use super::hosts::Hosts;
use super::marks::{EventMark, is_error};
use super::notes::{FILE, Files};
use super::time_slices::{checkpoint, yield_now};
use super::timestamps::vector_order;
use lesson::run::imported::ImportedRun;
use lesson::run::trace::{Message, MessageOutcome, MessageRole, NodeInfo, Record, RecordKind};
use sim::fault::MessageName;
use sim::lines::Lines;
use sim::sorted::sort_by_key;
use sim::time::{NodeId, Time};

pub(super) struct TraceBuilder<'e> {
    pub(super) entries: &'e [Entry],
    pub(super) hosts: &'e Hosts,
    /// The hosts in the order in which the log lists their counts, if its clocks are lists.
    pub(super) positions: &'e [String],
    /// The time of each entry, in nanoseconds. `None` if the log has no usable times.
    pub(super) times: Option<&'e [i64]>,
    pub(super) order: &'e PartialOrder,
    /// The indexes of the entries that send a message that is never received.
    pub(super) unreceived: &'e [u32],
    pub(super) files: &'e Files,
}

impl TraceBuilder<'_> {
    /// Returns the contents of the trace, and the details of each of its records. `ordered` lists
    /// the entry indexes in the order in which they become records.
    ///
    /// `numbers` is given for a log that this lab exported, and holds each entry's original event
    /// number. The export writes a global event, such as a partition, once for every host. Those
    /// copies become a single record again.
    pub(super) async fn build(
        &self,
        ordered: &[u32],
        numbers: Option<&[u32]>,
    ) -> (ImportedRun, Vec<EventDetails>) {
        let cast = self.hosts.names(self.entries).into_iter().map(|name| {
            let name = if name.is_empty() { "?" } else { name }.to_string();
            NodeInfo { code: name.clone(), name, kind: "node" }
        });
        let start = self.times.and_then(|ns| ns.iter().min().copied()).unwrap_or(0);
        let mut records = vec![blank_record("The log begins.", RecordKind::Start)];
        let mut details = vec![EventDetails::default()];
        // These three variables hold record numbers. `record_of` is indexed by entry.
        let mut record_of: Vec<u32> = vec![0; self.entries.len()];
        let mut last_at_host: Vec<u32> = vec![0; self.hosts.count];
        let mut last_global = 0;
        let same = |a: &u32, b: &u32| {
            numbers.is_some_and(|numbers| numbers[*a as usize] == numbers[*b as usize])
        };
        for (step, group) in ordered.chunk_by(same).enumerate() {
            checkpoint(step).await;
            let is_global = group.len() > 1 && group.len() == self.hosts.count;
            let is_start = numbers.is_some_and(|numbers| numbers[group[0] as usize] == 0);
            if is_global && is_start {
                records[0].text.clone_from(&self.entries[group[0] as usize].text);
                continue;
            }
            for at in if is_global { &group[..1] } else { group } {
                let (entry, host) =
                    (&self.entries[*at as usize], self.hosts.of_entry[*at as usize]);
                let number = records.len() as u32;
                let us = self.times.map_or(0, |ns| ns[*at as usize].abs_diff(start) / 1_000);
                let time = Time(us).max(records[records.len() - 1].time);
                let latest =
                    if is_global { &mut last_global } else { &mut last_at_host[host as usize] };
                let previous_at_node = Some(std::mem::replace(latest, number));
                records.push(if is_global {
                    Record {
                        time,
                        previous_at_node,
                        ..blank_record(&entry.text, RecordKind::Fault)
                    }
                } else {
                    Record {
                        time,
                        previous_at_node,
                        node: Some(NodeId(host as u16)),
                        clock: self.clock(*at),
                        ..blank_record(&entry.text, RecordKind::Timer)
                    }
                });
                if numbers.is_none() && is_error(&entry.text, &entry.fields) {
                    EventMark::Error.add_to(&mut records[number as usize]);
                }
                details.push(self.details(entry));
            }
            let number = records.len() as u32 - 1;
            let from_last = (0..).zip(group.iter().rev());
            from_last.for_each(|(back, at)| {
                record_of[*at as usize] = if is_global { number } else { number - back };
            });
        }
        for send in self.unreceived {
            EventMark::NeverReceived.add_to(&mut records[record_of[*send as usize] as usize]);
        }
        yield_now().await;
        let (messages, extra_causal_edges) = self.connect(&mut records, &record_of).await;
        let has_clocks = records.iter().any(|record| record.clock.is_some());
        let cast: Vec<NodeInfo> = cast.collect();
        let clock_nodes = if has_clocks { vector_order(&cast, self.positions) } else { Vec::new() };
        let imported = ImportedRun {
            cast,
            records,
            messages,
            fault_intervals: Vec::new(),
            extra_causal_edges,
            clock_nodes,
            is_timed: self.times.is_some(),
        };
        (imported, details)
    }

    fn details(&self, entry: &Entry) -> EventDetails {
        let (line, file) = self.files.locate(entry.line);
        let fields = entry.fields.iter().cloned().chain(file.map(file_field)).collect();
        EventDetails { line, when: entry.timestamp.clone(), fields }
    }

    fn clock(&self, at: u32) -> Option<sim::VectorClock> {
        let is_small = self.hosts.count <= CLOCK_HOSTS_MAX;
        self.entries[at as usize].clock.as_ref().filter(|_| is_small)?;
        let clock = &self.order.clocks[at as usize];
        Some(clock.iter().map(|(host, count)| (NodeId(*host as u16), *count)).collect())
    }

    /// Links the records according to the edges. `record_of` maps each entry to its record.
    ///
    /// Returns the messages and the extra causal edges. A record holds only one `cause`, so each
    /// further edge into it is returned as (record, earlier record).
    async fn connect(
        &self,
        records: &mut [Record],
        record_of: &[u32],
    ) -> (Vec<Message>, Vec<(u32, u32)>) {
        let mut edges = self.order.edges.clone();
        edges.retain(|edge| record_of[edge.from as usize] < record_of[edge.to as usize]);
        sort_by_key(&mut edges, |edge| {
            (record_of[edge.from as usize], record_of[edge.to as usize])
        });
        let mut messages: Vec<Message> = Vec::new();
        let mut merges = Vec::new();
        for (step, edge) in edges.iter().enumerate() {
            checkpoint(step).await;
            let (from, to) = (record_of[edge.from as usize], record_of[edge.to as usize]);
            let record = &mut records[to as usize];
            match record.cause {
                None => record.cause = Some(from),
                Some(_) => merges.push((to, from)),
            }
            if !edge.is_arrow() {
                continue;
            }
            record.kind = RecordKind::Deliver;
            let id = messages.len() as u32;
            record.message = record.message.or(Some(id));
            records[from as usize].sent.push(id);
            let pair =
                (self.hosts.of_entry[edge.from as usize], self.hosts.of_entry[edge.to as usize]);
            let name = &self.entries[edge.to as usize].message_id;
            messages.push(Message {
                name: MessageName {
                    from: NodeId(pair.0 as u16),
                    to: NodeId(pair.1 as u16),
                    ordinal: 1,
                },
                label: match edge.kind {
                    EdgeKind::Call => "a call".to_string(),
                    EdgeKind::Return => "a return".to_string(),
                    _ if name.is_empty() => "a message".to_string(),
                    _ => format!("message {}", excerpt(name)),
                },
                role: if edge.kind == EdgeKind::Return {
                    MessageRole::Answer
                } else {
                    MessageRole::Request
                },
                is_routine: false,
                send_event: from,
                sent_at: records[from as usize].time,
                held_at: None,
                copy_of: None,
                outcome: MessageOutcome::Arrived(to),
            });
        }
        sort_by_key(&mut merges, |merge| *merge);
        number_by_channel(&mut messages);
        (messages, merges)
    }
}

/// Numbers the messages between each pair of hosts from 1.
fn number_by_channel(messages: &mut [Message]) {
    let mut names: Vec<&mut MessageName> = messages.iter_mut().map(|it| &mut it.name).collect();
    sort_by_key(&mut names, |name| (name.from, name.to));
    for channel in names.chunk_by_mut(|a, b| (a.from, a.to) == (b.from, b.to)) {
        (1..).zip(channel).for_each(|(ordinal, name)| name.ordinal = ordinal);
    }
}

/// Returns a record with only a text and a kind.
fn blank_record(text: &str, kind: RecordKind) -> Record {
    Record {
        time: Time(0),
        kind,
        node: None,
        caption: None,
        text: text.to_string(),
        cause: None,
        previous_at_node: None,
        message: None,
        sent: Vec::new(),
        notes: Vec::new(),
        badge: None,
        clock: None,
        intervention: None,
        pseudocode_lines: Lines::NONE,
        violated_guarantees: Vec::new(),
        running_digest: 0,
    }
}

/// Returns the field that names an event's file.
fn file_field(name: &str) -> (String, String) {
    (FILE.to_string(), name.to_string())
}
