//! Records the intervals during which a node is in some state, such as holding a lease. An interval
//! is opened when its state begins, and closed when the state ends. The code calls such an interval
//! a bar.

use crate::lesson::inspect::Lasting;
use crate::run::trace::Bar;
use crate::sim::sorted::SortedMap;
use crate::sim::time::{NodeId, Time};

/// The intervals recorded so far. Those without an end are open.
#[derive(Default)]
pub(super) struct Bars {
    pub(super) all: Vec<Bar>,
    /// Indexes of each node's open intervals, to avoid scanning all intervals.
    open: SortedMap<NodeId, Vec<u32>>,
}

impl Bars {
    /// Updates the intervals of `node` after event `at`, which happened at `time`. `states` lists
    /// the states that the node is in after that event. Opens an interval for each new state, and
    /// closes the intervals of states that have ended.
    pub(super) fn update(&mut self, now: Vec<Lasting>, node: NodeId, (at, time): (u32, Time)) {
        if now.is_empty() && !self.open.contains_key(&node) {
            return;
        }
        let all = &mut self.all;
        let open = self.open.entry(node).or_default();
        // Fast path: usually nothing has changed.
        let is_unchanged = |(place, what): (&u32, &Lasting)| all[*place as usize].what == *what;
        if open.len() == now.len() && open.iter().zip(&now).all(is_unchanged) {
            return;
        }
        open.retain(|place| {
            let bar = &mut all[*place as usize];
            // Close an interval whose expiry time has passed, even if the node now reports the same
            // state with a later expiry.
            let has_expired = bar.what.until.is_some_and(|until| until < time);
            let goes_on = now.iter().find(|what| !has_expired && bar.what.goes_on_as(what));
            match goes_on {
                Some(what) => bar.what.until = what.until,
                None => bar.to = Some(at),
            }
            goes_on.is_some()
        });
        let went_on = std::mem::take(open);
        for what in now {
            let place = went_on.iter().find(|place| all[**place as usize].what == what);
            if place.is_none() && what.until.is_some_and(|until| until <= time) {
                continue;
            }
            open.push(place.copied().unwrap_or_else(|| {
                all.push(Bar { node, from: at, to: None, what });
                all.len() as u32 - 1
            }));
        }
    }
}
