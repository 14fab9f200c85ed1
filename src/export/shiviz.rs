//! A run as a log for ShiViz (Beschastnikh et al. 2016), which draws any log with vector clocks.
//!
//! ```text
//! (?<event>.*)\n(?<host>\S*) (?<clock>{.*})            how the log is read: ShiViz's own default
//!                                                      and nothing here separates several runs
//! event 3 at 6ms: Clinic A is asked: write.
//! Clinic_A {"Clinic_A":2}                              the second line is the host and its clock
//! ```
//!
//! Hosts are the nodes, nobody else. A host's clock counts the events there, and learns of others
//! only by messages that arrive: so every line which ShiViz draws from host to host is a message.
//! What concerns no single node, as the start and a partition, happens at every one; what a person
//! decides about a message happens at its sender. A message that is lost happens to nobody: the
//! event that sent it says so.

use super::document::loss_word;
use crate::run::trace::{Ending, Record, RecordKind, Trace};
use crate::sim::time::NodeId;
use std::fmt::Write;
use std::ops::Range;

/// How ShiViz reads the log: its own default.
pub const PARSER: &str = r"(?<event>.*)\n(?<host>\S*) (?<clock>{.*})";

/// A vector clock: for every host, of how many of its events is known.
type Clock = Vec<u32>;

/// The log of `trace`, ready to be given to ShiViz as a file.
pub fn shiviz(trace: &Trace) -> String {
    let hosts = hosts(trace);
    let mut out = format!("{PARSER}\n\n");
    let mut clocks: Vec<Clock> = vec![vec![0; hosts.len()]; hosts.len()];
    // What its sender knew when it sent a message; a copy says what the original says.
    let mut said: Vec<Clock> = vec![Clock::new(); trace.letters.len()];
    for (index, record) in (0..).zip(&trace.records) {
        let arrived = record.message.filter(|_| record.kind == RecordKind::Deliver);
        let places = if record.kind == RecordKind::Lost { 0..0 } else { places(trace, record) };
        for host in places {
            if let Some(letter) = arrived {
                for (mine, theirs) in clocks[host].iter_mut().zip(&said[letter as usize]) {
                    *mine = (*mine).max(*theirs);
                }
            }
            clocks[host][host] += 1;
            let text = line(&sentence(trace, record, host));
            // Writing to a String cannot fail.
            let _ = writeln!(out, "event {index} at {}: {text}", record.time.exact());
            let _ = writeln!(out, "{} {}", hosts[host], json(&hosts, &clocks[host]));
        }
        for id in &record.sent {
            let letter = &trace.letters[*id as usize];
            let original = letter.copy_of.map(|original| &said[original as usize]);
            let known = original.filter(|clock| !clock.is_empty());
            said[*id as usize] = known.unwrap_or(&clocks[letter.name.from.index()]).clone();
        }
    }
    out
}

/// At which hosts something happens.
fn places(trace: &Trace, record: &Record) -> Range<usize> {
    let decided = record.message.map(|letter| trace.letters[letter as usize].name.from);
    match record.node.or(decided) {
        Some(node) => node.index()..node.index() + 1,
        None => 0..trace.cast.len(),
    }
}

/// A host for every node: no blanks, no two alike.
fn hosts(trace: &Trace) -> Vec<String> {
    let mut hosts: Vec<String> = Vec::with_capacity(trace.cast.len());
    for actor in &trace.cast {
        let safe = |c: char| if c.is_ascii_alphanumeric() || c > '\u{2fff}' { c } else { '_' };
        let mut host: String = actor.name.chars().map(safe).collect();
        while host.is_empty() || hosts.contains(&host) {
            host.push('_');
        }
        hosts.push(host);
    }
    hosts
}

/// What happened, what was announced, and which of the messages sent here never arrived; of what
/// happened at several hosts, what is of this one.
fn sentence(trace: &Trace, record: &Record, host: usize) -> String {
    let mut text = record.text.clone();
    let several = places(trace, record).len() > 1;
    let here = |node: NodeId| !several || node.index() == host;
    for note in record.notes.iter().filter(|note| here(note.node)) {
        text.push(' ');
        text.push_str(&note.text);
    }
    let sent = record.sent.iter().map(|id| &trace.letters[*id as usize]);
    for letter in sent.filter(|letter| here(letter.name.from)) {
        if let Ending::Lost(_, loss) = letter.ending {
            let (to, why) = (trace.name(letter.name.to), loss_word(loss));
            let _ = write!(text, " {} to {to} is never received: {why}.", letter.label);
        }
    }
    text
}

/// One line: `.` of ShiViz's expression ends at whatever JavaScript calls a line's end.
fn line(text: &str) -> String {
    let ends = |c: char| c.is_control() || matches!(c, '\u{2028}' | '\u{2029}');
    text.replace(ends, " ")
}

/// `{"Clinic_A":2,"Clinic_B":1}`. Hosts are letters, digits and `_`: nothing to escape.
fn json(hosts: &[String], clock: &Clock) -> String {
    let known = hosts.iter().zip(clock).filter(|(_, count)| **count > 0);
    let entries: Vec<String> = known.map(|(host, count)| format!("\"{host}\":{count}")).collect();
    format!("{{{}}}", entries.join(","))
}
