//! The diagram's bars: intervals during which a node is in some state, such as holding a lease.
//! Finds when a bar ends, and the overlaps in which two nodes share a state that only one should be
//! in. `recorder/intervals.rs` opens and closes the bars.
//!
//! For example, nodes A and B both believe for a while that they hold the lease, with the fencing
//! tokens 33 and 34. Time runs to the right:
//!
//! ```text
//! A         ├──── holds, token 33 ────┤
//! B                             ├──── holds, token 34 ────┤
//! overlap                       ├─────┤
//! ```

use super::trace::Trace;
use crate::lesson::inspect::NodeState;
use sim::time::{NodeId, Time};

/// An interval of a node's state, such as holding a lease.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct StateInterval {
    /// The node.
    pub node: NodeId,
    /// The event that began the interval.
    pub start_event: u32,
    /// The event that closed the interval, or `None` if it is still open at the end of the run.
    ///
    /// A state such as a lease can expire between two events. In that case, `to` is the node's
    /// first event after the expiry, and `StateInterval::end` gives the exact time.
    pub end_event: Option<u32>,
    /// The state, as of the node's last step in the interval.
    pub state: NodeState,
}

impl StateInterval {
    /// Returns the time at which the interval ended: the time of event `to`, or the state's expiry
    /// time if that is earlier. Returns `None` if the run ended first.
    pub fn end(&self, trace: &Trace) -> Option<Time> {
        let closed_at = self.end_event.map(|to| trace.record(to).time);
        let last = trace.record(trace.last()).time;
        let expiry = self.state.until.filter(|until| *until <= closed_at.unwrap_or(last));
        expiry.or(closed_at)
    }
}

/// An overlap of two intervals that should be mutually exclusive.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub struct Overlap {
    /// The two intervals, as indexes into [`Trace::state_intervals`]. The one that started first
    /// comes first.
    pub interval_indexes: (u32, u32),
    /// The start of the overlap.
    pub from: Time,
    /// The end of the overlap.
    pub to: Time,
}

impl Trace {
    /// Returns the overlaps of mutually exclusive intervals, in order of their start.
    pub fn overlaps(&self) -> Vec<Overlap> {
        let last = self.record(self.last()).time;
        let mut open: Vec<(u32, Time)> = Vec::new();
        let mut found = Vec::new();
        for (number, interval) in
            (0..).zip(&self.state_intervals).filter(|(_, interval)| interval.state.sole.is_some())
        {
            let from = self.record(interval.start_event).time;
            let end = interval.end(self).unwrap_or(last);
            open.retain(|(_, until)| *until > from);
            for (other, until) in &open {
                let earlier = &self.state_intervals[*other as usize];
                let to = end.min(*until);
                if earlier.state.sole == interval.state.sole
                    && earlier.node != interval.node
                    && to > from
                {
                    found.push(Overlap { interval_indexes: (*other, number), from, to });
                }
            }
            open.push((number, end));
        }
        found
    }
}
