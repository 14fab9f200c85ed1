//! Numbers the hosts of a log in order of first appearance. Warns about host names that are spelled
//! almost alike, and refuses a log with too many hosts. The maximum number of hosts is in
//! `limits.rs`.

use super::HOSTS_MAX;
use super::entry::{Entry, excerpt};
use super::notes::Notes;
use lesson::with_thousands_separators;
use sim::sorted::{sort_by, sort_by_key};

/// The hosts of a log, numbered in order of first appearance.
pub(super) struct Hosts {
    /// The index of each host's first entry, sorted by host name.
    first_entries: Vec<u32>,
    /// The number of each host, in the same order as `first_entries`.
    numbers: Vec<u32>,
    /// The host number of each entry.
    pub(super) of_entry: Vec<u32>,
    /// Number of hosts.
    pub(super) count: usize,
}

impl Hosts {
    pub(super) fn of(entries: &[Entry]) -> Result<Hosts, String> {
        let host = |at: u32| entries[at as usize].host.as_str();
        let mut indexes: Vec<u32> = (0..entries.len() as u32).collect();
        // The sort is stable, so each host's first entry comes first.
        sort_by(&mut indexes, |a, b| host(*a).cmp(host(*b)));
        let mut first_entries: Vec<u32> = Vec::new();
        for at in &indexes {
            if first_entries.last().is_none_or(|last| host(*last) != host(*at)) {
                first_entries.push(*at);
            }
        }
        let count = first_entries.len();
        check_count(count)?;
        let mut order: Vec<u32> = (0..count as u32).collect();
        sort_by_key(&mut order, |name| first_entries[*name as usize]);
        let mut numbers = vec![0; count];
        for (number, name) in (0..).zip(order) {
            numbers[name as usize] = number;
        }
        let mut hosts = Hosts { first_entries, numbers, of_entry: Vec::new(), count };
        hosts.of_entry =
            entries.iter().map(|it| hosts.find(entries, &it.host).unwrap_or(0)).collect();
        Ok(hosts)
    }

    /// Reports names that differ only in case, spaces or a final period, which may be typos.
    pub(super) fn report_lookalikes(&self, entries: &[Entry], notes: &mut Notes) {
        let key = |entry: &Entry| entry.host.trim_end_matches('.').to_lowercase().replace(' ', "");
        let firsts = self.first_entries.iter().map(|at| &entries[*at as usize]);
        let mut keyed: Vec<(String, &Entry)> = firsts.map(|it| (key(it), it)).collect();
        sort_by(&mut keyed, |a, b| (&a.0, a.1.line).cmp(&(&b.0, b.1.line)));
        for pair in keyed.windows(2).filter(|pair| pair[0].0 == pair[1].0) {
            notes.add_remark("lookalike", pair[1].1.line, || {
                let (one, other) = (excerpt(&pair[1].1.host), excerpt(&pair[0].1.host));
                format!("“{one}” is spelled almost like “{other}”, but has its own lane.")
            });
        }
    }

    /// Returns the number of the host called `name`.
    pub(super) fn find(&self, entries: &[Entry], name: &str) -> Option<u32> {
        let host = |at: &u32| entries[*at as usize].host.as_str();
        let at = self.first_entries.binary_search_by(|at| host(at).cmp(name)).ok()?;
        Some(self.numbers[at])
    }

    /// Returns the host names, indexed by host number.
    pub(super) fn names<'e>(&self, entries: &'e [Entry]) -> Vec<&'e str> {
        let mut names = vec![""; self.count];
        for (at, number) in self.first_entries.iter().zip(&self.numbers) {
            names[*number as usize] = &entries[*at as usize].host;
        }
        names
    }
}

/// Refuses a log with `count` hosts, if they are too many.
pub(super) fn check_count(count: usize) -> Result<(), String> {
    if count <= HOSTS_MAX {
        return Ok(());
    }
    let [count, limit] = [count, HOSTS_MAX].map(with_thousands_separators);
    Err(format!("This log has {count} hosts; {limit} can be drawn."))
}

/// Returns a key that sorts host names as people do, with `P2` before `P10`.
pub(super) fn name_order(name: &str) -> Vec<(usize, Vec<u8>)> {
    let parts = name.as_bytes().chunk_by(|a, b| a.is_ascii_digit() == b.is_ascii_digit());
    let key = |part: &[u8]| {
        (if part[0].is_ascii_digit() { part.len() } else { usize::MAX }, part.to_ascii_lowercase())
    };
    parts.map(key).collect()
}
