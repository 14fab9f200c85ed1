//! An execution of a system, as a run that the lab can draw.

use super::clocks::{self, Edge, Hosts};
use super::entry::{Entry, short};
use super::notes::{Note, Notes};
use super::times::times;
use super::{CLOCKS_MAX, messages, order};
use crate::run::Trace;
use crate::run::imported::Recorded;
use crate::run::trace::{Actor, Ending, Look, Message, Record, RecordKind};
use crate::sim::fault::MessageName;
use crate::sim::lines::Lines;
use crate::sim::sorted::{SortedMap, sort_by_key};
use crate::sim::time::{NodeId, Span, Time, parse_us};
use serde::{Deserialize, Serialize};
use std::fmt;
use std::rc::Rc;

const HOPS: &str = "Arrows follow each request from host to host, in the order of its events. That \
    is a guess: calls that ran side by side are drawn one after the other.";

/// What a log says of an event, besides what is drawn.
#[derive(Clone, Debug, Default, PartialEq, Eq, Deserialize, Serialize)]
pub struct Told {
    /// Its line in the log, from 1; 0 for what has none.
    pub line: u32,
    /// When it was, as it is written.
    pub when: String,
    /// Whatever else, by name.
    pub fields: Vec<(String, String)>,
}

/// An execution.
#[derive(Clone)]
pub struct Execution {
    /// What the log calls it; may be empty.
    pub name: String,
    /// The run. Its first event is the start, which no log has.
    pub trace: Rc<Trace>,
    /// What is said of every event.
    pub told: Vec<Told>,
    /// Where the log contradicts itself, and what could not be used.
    pub notes: Vec<Note>,
}

impl fmt::Debug for Execution {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "Execution {{ {:?}, {} events }}", self.name, self.trace.last())
    }
}

impl Execution {
    pub(super) fn new(
        name: String,
        recorded: Recorded,
        told: Vec<Told>,
        notes: Vec<Note>,
    ) -> Execution {
        Execution { name, trace: Rc::new(recorded.trace()), told, notes }
    }

    /// The run of these entries.
    pub(super) fn of(
        name: String,
        mut entries: Vec<Entry>,
        mut notes: Notes,
    ) -> Result<Execution, String> {
        let of_lab = of_lab(&mut entries);
        let mut us = moments(&entries, &mut notes);
        if us.as_ref().is_some_and(|us| newest_first(us)) {
            entries.reverse();
            us.iter_mut().for_each(|us| us.reverse());
        }
        let hosts = Hosts::of(&entries)?;
        clocks::count_from_one(&mut entries, &hosts, &mut notes);
        let mut told = clocks::read(&entries, &hosts, &mut notes);
        let has_clocks = entries.iter().any(|entry| entry.clock.is_some());
        if let (false, Some(us)) = (has_clocks, &us) {
            told.lanes.iter_mut().for_each(|lane| sort_by_key(lane, |at| us[*at as usize]));
        }
        let by_file: Vec<i64> = (0..entries.len() as i64).collect();
        let usual = us.as_ref().unwrap_or(&by_file);
        told.edges.extend(messages::pairs(&entries, &hosts, |at| usual[at as usize]));
        if !has_clocks {
            let hops = messages::hops(&entries, &hosts, |at| usual[at as usize]);
            if !hops.is_empty() {
                notes.remark(0, || HOPS.to_string());
            }
            told.edges.extend(hops);
        }
        let numbers = of_lab.as_ref().map(|numbers| numbers.iter().copied().map(i64::from));
        let numbers: Option<Vec<i64>> = numbers.map(Iterator::collect);
        let forward = |edge: &Edge| edge.from < edge.to;
        let in_order = told.lanes.iter().all(|lane| lane.is_sorted());
        let as_written = in_order && told.edges.iter().all(forward);
        let keys = numbers.as_ref().or(us.as_ref()).or(as_written.then_some(&by_file));
        let keys = keys.map(Vec::as_slice);
        let places = order::order(&entries, &told.lanes, &mut told.edges, keys, &mut notes);
        if let (Some(us), None) = (&us, &of_lab) {
            skewed(&entries, &hosts, &told.edges, us, &mut notes);
        }
        let drawing = Drawing { entries: &entries, hosts: &hosts, us: us.as_deref(), told: &told };
        let (recorded, said) = drawing.draw(&places, of_lab.as_deref());
        Ok(Execution::new(name, recorded, said, notes.all()))
    }
}

/// The log of a run of this lab says before every event which one it was, and when: the numbers,
/// if all entries have one.
fn of_lab(entries: &mut [Entry]) -> Option<Vec<u32>> {
    let parts = |entry: &Entry| {
        let (number, rest) = entry.text.strip_prefix("event ")?.split_once(" at ")?;
        let (when, text) = rest.split_once(": ")?;
        parse_us(when)?;
        Some((number.parse().ok()?, when.to_string(), text.to_string()))
    };
    let all: Option<Vec<(u32, String, String)>> = entries.iter().map(parts).collect();
    let mut numbers = Vec::with_capacity(entries.len());
    for (entry, (number, when, text)) in entries.iter_mut().zip(all?) {
        (entry.when, entry.text) = (when, text);
        numbers.push(number);
    }
    Some(numbers)
}

/// When every entry was, if all say so.
fn moments(entries: &[Entry], notes: &mut Notes) -> Option<Vec<i64>> {
    let texts: Vec<&str> = entries.iter().map(|entry| entry.when.as_str()).collect();
    if texts.iter().all(|text| text.is_empty()) {
        return None;
    }
    let times = times(&texts);
    if let Some(entry) = entries.iter().zip(&times.all).find(|(_, us)| us.is_none()) {
        notes.remark(entry.0.line, || {
            format!(
                "the time “{}” cannot be read, so events are drawn in order, not by their times.",
                short(&entry.0.when)
            )
        });
        return None;
    }
    if let Some(guess) = times.guess {
        notes.remark(0, || guess.to_string());
    }
    times.all.into_iter().collect()
}

/// Whether a table has its newest event at the top, as searches in logs do.
fn newest_first(us: &[i64]) -> bool {
    us.first() > us.last() && us.is_sorted_by(|earlier, later| earlier >= later)
}

/// Says where a message arrived before it was sent, by the clocks on the wall.
fn skewed(entries: &[Entry], hosts: &Hosts, edges: &[Edge], us: &[i64], notes: &mut Notes) {
    let mut worst: SortedMap<(u32, u32), (i64, Edge)> = SortedMap::new();
    for edge in edges.iter().filter(|edge| edge.is_arrow) {
        let early = us[edge.from as usize] - us[edge.to as usize];
        let pair = (hosts.of[edge.from as usize], hosts.of[edge.to as usize]);
        if early > 0 && worst.get(&pair).is_none_or(|(most, _)| early > *most) {
            worst.insert(pair, (early, *edge));
        }
    }
    for (early, edge) in worst.values() {
        let (from, to) = (&entries[edge.from as usize], &entries[edge.to as usize]);
        notes.remark(to.line, || {
            format!(
                "{} received this {} before {} had sent it (line {}), by the clocks on the wall: \
                 they differ by at least that.",
                short(&to.host),
                Span(early.unsigned_abs()),
                short(&from.host),
                from.line,
            )
        });
    }
}

struct Drawing<'e> {
    entries: &'e [Entry],
    hosts: &'e Hosts,
    us: Option<&'e [i64]>,
    told: &'e clocks::Told,
}

impl Drawing<'_> {
    /// The entries as a run, in the order of `places`. What the lab says of every host at once is
    /// one event, as it was.
    fn draw(&self, places: &[u32], numbers: Option<&[u32]>) -> (Recorded, Vec<Told>) {
        let cast = self.hosts.names(self.entries).into_iter().map(|name| {
            let name = if name.is_empty() { "?" } else { name }.to_string();
            Actor { code: name.clone(), name, kind: "node" }
        });
        let start = self.us.and_then(|us| us.iter().min().copied()).unwrap_or(0);
        let mut records = vec![blank("The log begins.", RecordKind::Start)];
        let mut said = vec![Told::default()];
        // The record of every entry, and the last ones at every host and nowhere.
        let mut of: Vec<u32> = vec![0; self.entries.len()];
        let mut last: Vec<u32> = vec![0; self.hosts.count];
        let mut nowhere = 0;
        let same = |a: &u32, b: &u32| {
            numbers.is_some_and(|numbers| numbers[*a as usize] == numbers[*b as usize])
        };
        for group in places.chunk_by(same) {
            let everywhere = group.len() > 1 && group.len() == self.hosts.count;
            let is_start = numbers.is_some_and(|numbers| numbers[group[0] as usize] == 0);
            if everywhere && is_start {
                records[0].text.clone_from(&self.entries[group[0] as usize].text);
                continue;
            }
            for at in if everywhere { &group[..1] } else { group } {
                let (entry, host) = (&self.entries[*at as usize], self.hosts.of[*at as usize]);
                let number = records.len() as u32;
                let us = self.us.map_or(0, |us| us[*at as usize].abs_diff(start));
                let time = Time(us).max(records[records.len() - 1].time);
                let place = if everywhere { &mut nowhere } else { &mut last[host as usize] };
                let before = Some(std::mem::replace(place, number));
                records.push(match everywhere {
                    true => Record { time, before, ..blank(&entry.text, RecordKind::Fault) },
                    false => Record {
                        time,
                        before,
                        node: Some(NodeId(host as u16)),
                        clock: self.clock(*at),
                        ..blank(&entry.text, RecordKind::Timer)
                    },
                });
                let (when, fields) = (entry.when.clone(), entry.fields.clone());
                said.push(Told { line: entry.line, when, fields });
            }
            let number = records.len() as u32 - 1;
            let alone = (0..).zip(group.iter().rev());
            alone.for_each(|(back, at)| {
                of[*at as usize] = if everywhere { number } else { number - back };
            });
        }
        let (letters, merges) = self.connect(&mut records, &of);
        let has_clocks = records.iter().any(|record| record.clock.is_some());
        let nodes = (0..self.hosts.count as u16).map(NodeId).filter(|_| has_clocks);
        let recorded = Recorded {
            cast: cast.collect(),
            records,
            letters,
            stretches: Vec::new(),
            merges,
            keepers: nodes.collect(),
            is_timed: self.us.is_some(),
        };
        (recorded, said)
    }

    fn clock(&self, at: u32) -> Option<crate::sim::VectorClock> {
        let is_small = self.hosts.count <= CLOCKS_MAX;
        self.entries[at as usize].clock.as_ref().filter(|_| is_small)?;
        let clock = &self.told.clocks[at as usize];
        Some(clock.iter().map(|(host, count)| (NodeId(*host as u16), *count)).collect())
    }

    /// The messages, and what events follow from besides one cause each.
    fn connect(&self, records: &mut [Record], of: &[u32]) -> (Vec<Message>, Vec<(u32, u32)>) {
        let mut edges = self.told.edges.clone();
        edges.retain(|edge| of[edge.from as usize] < of[edge.to as usize]);
        sort_by_key(&mut edges, |edge| (of[edge.from as usize], of[edge.to as usize]));
        let mut letters: Vec<Message> = Vec::new();
        let mut merges = Vec::new();
        let mut sent: SortedMap<(u32, u32), u32> = SortedMap::new();
        for edge in &edges {
            let (from, to) = (of[edge.from as usize], of[edge.to as usize]);
            let record = &mut records[to as usize];
            match record.cause {
                None => record.cause = Some(from),
                Some(_) => merges.push((to, from)),
            }
            if !edge.is_arrow {
                continue;
            }
            record.kind = RecordKind::Deliver;
            let id = letters.len() as u32;
            record.message = record.message.or(Some(id));
            records[from as usize].sent.push(id);
            let pair = (self.hosts.of[edge.from as usize], self.hosts.of[edge.to as usize]);
            let ordinal = sent.entry(pair).or_insert(0);
            *ordinal += 1;
            let name = &self.entries[edge.to as usize].message;
            letters.push(Message {
                name: MessageName {
                    from: NodeId(pair.0 as u16),
                    to: NodeId(pair.1 as u16),
                    ordinal: *ordinal,
                },
                label: match name.is_empty() {
                    true => "a message".to_string(),
                    false => format!("message {name}"),
                },
                look: Look::Request,
                is_routine: false,
                sent_by: from,
                sent: records[from as usize].time,
                held: None,
                copy_of: None,
                ending: Ending::Arrived(to),
            });
        }
        sort_by_key(&mut merges, |merge| *merge);
        (letters, merges)
    }
}

/// A record of which only this is known.
fn blank(text: &str, kind: RecordKind) -> Record {
    Record {
        time: Time(0),
        kind,
        node: None,
        text: text.to_string(),
        cause: None,
        before: None,
        message: None,
        sent: Vec::new(),
        notes: Vec::new(),
        chip: None,
        clock: None,
        act: None,
        lines: Lines::NONE,
        breaks: Vec::new(),
        chain: 0,
    }
}
