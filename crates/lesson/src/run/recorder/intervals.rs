//! Opens and closes the diagram's bars while a run is recorded. A bar is an interval during which a
//! node is in some state, such as holding a lease. Renewing the state continues the same bar,
//! unless the state has already expired.

use crate::lesson::inspect::NodeState;
use crate::run::trace::StateInterval;
use sim::sorted::SortedMap;
use sim::time::{NodeId, Time};

/// The intervals recorded so far. Those without an end are open.
#[derive(Clone, Default)]
pub(super) struct StateIntervals {
    pub(super) all: Vec<StateInterval>,
    /// Indexes of each node's open intervals, to avoid scanning all intervals.
    open: SortedMap<NodeId, Vec<u32>>,
}

impl StateIntervals {
    /// Updates the intervals of `node` after event `at`, which happened at `time`. `states` lists
    /// the states that the node is in after that event. Opens an interval for each new state, and
    /// closes the intervals of states that have ended.
    pub(super) fn update(&mut self, states: Vec<NodeState>, node: NodeId, (at, time): (u32, Time)) {
        if states.is_empty() && !self.open.contains_key(&node) {
            return;
        }
        let all = &mut self.all;
        let open = self.open.entry(node).or_default();
        // Fast path: usually nothing has changed.
        let is_unchanged =
            |(index, state): (&u32, &NodeState)| all[*index as usize].state == *state;
        if open.len() == states.len() && open.iter().zip(&states).all(is_unchanged) {
            return;
        }
        open.retain(|index| {
            let interval = &mut all[*index as usize];
            // Close an interval whose expiry time has passed, even if the node now reports the same
            // state with a later expiry.
            let has_expired = interval.state.until.is_some_and(|until| until < time);
            let continued =
                states.iter().find(|state| !has_expired && interval.state.is_same_state(state));
            match continued {
                Some(state) => interval.state.until = state.until,
                None => interval.end_event = Some(at),
            }
            continued.is_some()
        });
        let still_open = std::mem::take(open);
        for state in states {
            let index = still_open.iter().find(|index| all[**index as usize].state == state);
            if index.is_none() && state.until.is_some_and(|until| until <= time) {
                continue;
            }
            open.push(index.copied().unwrap_or_else(|| {
                all.push(StateInterval { node, start_event: at, end_event: None, state });
                all.len() as u32 - 1
            }));
        }
    }
}
