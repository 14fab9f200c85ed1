//! Draws arrows for a log whose events have a request ID, by following each request from host to
//! host.

use super::edge::{Edge, EdgeKind};
use super::entry::Entry;
use super::hosts::Hosts;
use super::notes::{Notes, count_of};
use sim::sorted::sort_by;

/// Follows each request ID from host to host. Sorts the events of a request by `times`, and returns
/// an arrow between each two consecutive events that are at different hosts.
pub(super) fn request_hops(
    entries: &[Entry],
    hosts: &Hosts,
    times: &[i64],
    notes: &mut Notes,
) -> Vec<Edge> {
    let key = |at: u32| (entries[at as usize].request_id.as_str(), times[at as usize]);
    let mut with_request: Vec<u32> =
        (0..entries.len() as u32).filter(|at| !key(*at).0.is_empty()).collect();
    sort_by(&mut with_request, |a, b| key(*a).cmp(&key(*b)));
    let is_hop = |two: &&[u32]| {
        key(two[0]).0 == key(two[1]).0
            && hosts.of_entry[two[0] as usize] != hosts.of_entry[two[1] as usize]
    };
    let edge = |two: &[u32]| Edge { from: two[0], to: two[1], kind: EdgeKind::Message };
    let edges: Vec<Edge> = with_request.windows(2).filter(is_hop).map(edge).collect();
    if !edges.is_empty() {
        notes.add_general(format!(
            "Arrows follow each request from host to host, in the order of its events. That is a \
             guess for {}: parallel calls are drawn one after the other.",
            count_of(edges.len(), "arrow")
        ));
    }
    edges
}
