//! Messages that a log names: the events that have one name in common are its sending and its
//! receipts; and those of one request follow each other.

use super::clocks::{Edge, Hosts};
use super::entry::Entry;
use crate::sim::sorted::{sort_by, sort_by_key};

/// What an event says that it does with its message.
#[derive(Copy, Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Does {
    Sends,
    Unsaid,
    Receives,
}

fn does(entry: &Entry) -> Does {
    let fields = entry.fields.iter().map(|(_, value)| value.as_str());
    // Both ends have the name of the message, whatever it says.
    let fields = fields.filter(|value| *value != entry.message);
    fields.chain([entry.text.as_str()]).find_map(direction).unwrap_or(Does::Unsaid)
}

/// Whether a text tells of a sending or of a receipt.
pub(super) fn says_direction(text: &str) -> bool {
    direction(text).is_some()
}

fn direction(text: &str) -> Option<Does> {
    text.split(|c: char| !c.is_alphabetic()).find_map(|word| {
        let word = word.to_lowercase();
        let begins = |all: &[&str]| all.iter().any(|start| word.starts_with(start));
        match () {
            () if begins(&["recei", "recv", "deliver", "consum", "got"]) => Some(Does::Receives),
            () if begins(&["send", "sent", "publish", "produc", "emit"]) => Some(Does::Sends),
            () => None,
        }
    })
}

/// An arrow from the sending of every message to each of its receipts at other hosts. Who does not
/// say which is which has sent it first, by `order`.
pub(super) fn pairs(entries: &[Entry], hosts: &Hosts, order: impl Fn(u32) -> i64) -> Vec<Edge> {
    let message = |at: u32| entries[at as usize].message.as_str();
    let mut named: Vec<u32> =
        (0..entries.len() as u32).filter(|at| !message(*at).is_empty()).collect();
    sort_by(&mut named, |a, b| message(*a).cmp(message(*b)));
    let mut edges = Vec::new();
    for same in named.chunk_by(|a, b| message(*a) == message(*b)) {
        let mut same = same.to_vec();
        sort_by_key(&mut same, |at| (does(&entries[*at as usize]), order(*at)));
        let Some((from, receipts)) = same.split_first() else { continue };
        let elsewhere = |to: &&u32| hosts.of[**to as usize] != hosts.of[*from as usize];
        let sends = |to: &&u32| does(&entries[**to as usize]) != Does::Sends;
        let receipts = receipts.iter().filter(elsewhere).filter(sends);
        edges.extend(receipts.map(|to| Edge { from: *from, to: *to, is_arrow: true }));
    }
    edges
}

/// An arrow wherever the next event of a request, by `order`, is at another host.
pub(super) fn hops(entries: &[Entry], hosts: &Hosts, order: impl Fn(u32) -> i64) -> Vec<Edge> {
    let request = |at: u32| entries[at as usize].request.as_str();
    let mut named: Vec<u32> =
        (0..entries.len() as u32).filter(|at| !request(*at).is_empty()).collect();
    sort_by(&mut named, |a, b| (request(*a), order(*a), a).cmp(&(request(*b), order(*b), b)));
    let edges = named.windows(2).map(|two| Edge { from: two[0], to: two[1], is_arrow: true });
    let is_hop = |edge: &Edge| {
        request(edge.from) == request(edge.to)
            && hosts.of[edge.from as usize] != hosts.of[edge.to as usize]
    };
    edges.filter(is_hop).collect()
}
