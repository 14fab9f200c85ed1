//! Host names and vector clocks for the log viewer ShiViz, and the hosts at which each event is
//! logged. Shared by the exports of runs and of imported logs.

use lesson::run::trace::{Record, RecordKind, Trace};
use std::ops::Range;

/// The vector clock of each host, while a trace is replayed event by event.
pub struct HostClocks {
    hosts: Vec<Vec<u32>>,
    /// The sender's clock for each message. Empty until the message is sent.
    messages: Vec<Vec<u32>>,
}

impl HostClocks {
    pub fn new(trace: &Trace) -> Self {
        let count = trace.cast.len();
        Self {
            hosts: vec![vec![0; count]; count],
            messages: vec![Vec::new(); trace.messages.len()],
        }
    }

    /// Counts an event at `host` that receives the messages `arrived`, and returns the new clock.
    pub fn tick(&mut self, host: usize, arrived: &[u32]) -> &[u32] {
        let clock = &mut self.hosts[host];
        for id in arrived {
            for (own, theirs) in clock.iter_mut().zip(&self.messages[*id as usize]) {
                *own = (*own).max(*theirs);
            }
        }
        clock[host] += 1;
        clock
    }

    /// Lets `host` know of every event that the clock `other` counts.
    pub fn merge(&mut self, host: usize, other: &[u32]) {
        for (own, theirs) in self.hosts[host].iter_mut().zip(other) {
            *own = (*own).max(*theirs);
        }
    }

    /// Attaches the sender's clock to each message that `record` sends. A duplicate carries the
    /// clock of its original.
    pub fn stamp_sent(&mut self, trace: &Trace, record: &Record) {
        for id in &record.sent {
            let message = &trace.messages[*id as usize];
            let original = message.copy_of.map(|original| &self.messages[original as usize]);
            let known = original.filter(|clock| !clock.is_empty());
            self.messages[*id as usize] =
                known.unwrap_or(&self.hosts[message.name.from.index()]).clone();
        }
    }
}

/// Returns the indexes of the hosts at which an event is logged: the event's node, or else the
/// sender of its message, or else all hosts. The loss of a message is not logged.
pub fn event_hosts(trace: &Trace, record: &Record) -> Range<usize> {
    let sender = record.message.map(|id| trace.messages[id as usize].name.from);
    match record.node.or(sender) {
        _ if record.kind == RecordKind::Lost => 0..0,
        Some(node) => node.index()..node.index() + 1,
        None => 0..trace.cast.len(),
    }
}

/// Returns a unique host name for each node. Spaces, and characters that fail `is_kept`, become
/// `_`.
pub fn host_names(trace: &Trace, is_kept: fn(char) -> bool) -> Vec<String> {
    let mut hosts: Vec<String> = Vec::with_capacity(trace.cast.len());
    for info in &trace.cast {
        let mut host = info.name.replace(|c| ends_host_name(c) || !is_kept(c), "_");
        while host.is_empty() || hosts.contains(&host) {
            host.push('_');
        }
        hosts.push(host);
    }
    hosts
}

/// Whether ShiViz's `\S*` would stop at `c`. JavaScript counts the byte order mark as a space.
fn ends_host_name(c: char) -> bool {
    c.is_whitespace() || c == '\u{feff}'
}

/// Joins `text` into one line, because `.` in ShiViz's regex stops at any JavaScript line
/// terminator.
pub fn single_line(text: &str) -> String {
    text.replace(|c: char| c.is_control() || matches!(c, '\u{2028}' | '\u{2029}'), " ")
}

#[cfg(test)]
mod tests {
    use super::host_names;
    use crate::patterns::catalog;
    use lesson::link::Link;

    #[test]
    fn host_names_are_unique_and_have_no_javascript_spaces() {
        let mut trace = catalog().run(&Link::parse("quorum?n=3")).expect("a known pattern");
        for (info, name) in trace.cast.iter_mut().zip(["a b", "a\u{3000}b", "a\u{feff}b"]) {
            info.name = name.into();
        }
        assert_eq!(host_names(&trace, |_| true)[..3], ["a_b", "a_b_", "a_b__"]);
    }
}
