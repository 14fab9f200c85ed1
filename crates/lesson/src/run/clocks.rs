//! The history of each node's physical clock: its initial offset and rate, and every later change.
//! Also says which clocks matter in a run: those that were set, and those on which a node measures
//! durations (`Diagram::uses_clock`).
//!
//! The history is a sequence of intervals, each with a constant rate. For example, a clock first
//! runs at the true rate. It is then set 2 s ahead and made to run 50% too fast. Its history has
//! two intervals: one at a rate of 100%, and one at 150% that begins with the jump of 2 s.
//!
//! Vector clocks are in `vector_clocks.rs`.

use sim::time::{Clock, NodeId, TRUE_RATE_PPM, Time};

/// A node's new clock setting, with the event and the time at which it took effect.
#[derive(Clone, Debug, PartialEq, Eq)]
struct ClockChange {
    node: NodeId,
    from: u32,
    since: Time,
    clock: Clock,
}

/// An interval during which a clock's setting does not change.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ClockInterval {
    /// The event that began the interval.
    pub start_event: u32,
    /// The start time.
    pub since: Time,
    /// The end time, or `None` if the interval lasts to the end of the run.
    pub until: Option<Time>,
    /// The clock.
    pub clock: Clock,
}

impl ClockInterval {
    /// Whether the clock has neither offset nor drift.
    pub fn is_accurate(&self) -> bool {
        self.clock.rate_ppm() == TRUE_RATE_PPM
            && i64::try_from(self.since.0) == Ok(self.clock.local(self.since).0)
    }
}

/// The history of all physical clocks in a run.
#[derive(Clone, Debug, Default)]
pub struct ClockHistory {
    /// Every change of a clock, in event order. A node without one has a perfect clock.
    changes: Vec<ClockChange>,
    /// The nodes that measure durations on their own clock.
    timekeepers: Vec<NodeId>,
}

impl ClockHistory {
    /// Records a node's new clock setting, with the event and the time at which it took effect.
    pub(crate) fn set(&mut self, node: NodeId, (from, since): (u32, Time), clock: &Clock) {
        self.changes.push(ClockChange { node, from, since, clock: clock.clone() });
    }

    /// Sets the nodes that measure durations on their own clock.
    pub(crate) fn set_timekeepers(&mut self, timekeepers: Vec<NodeId>) {
        self.timekeepers = timekeepers;
    }

    /// Returns the intervals of a node's clock, in order. There is at least one.
    pub fn intervals_of(&self, node: NodeId) -> Vec<ClockInterval> {
        let interval =
            |start_event, since, clock| ClockInterval { start_event, since, until: None, clock };
        let mut intervals = vec![interval(0, Time(0), Clock::default())];
        for change in self.changes.iter().filter(|change| change.node == node) {
            let last = intervals.len() - 1;
            intervals[last].until = Some(change.since);
            intervals.push(interval(change.from, change.since, change.clock.clone()));
        }
        // Drop empty intervals, which occur when a clock is set several times at the same instant.
        intervals.retain(|interval| interval.until.is_none_or(|until| until > interval.since));
        intervals
    }

    /// Returns the clock of `node` after event `at`.
    pub fn clock_after(&self, node: NodeId, at: u32) -> Clock {
        let mut change =
            self.changes.iter().filter(|change| change.node == node && change.from <= at);
        change.next_back().map_or_else(Clock::default, |change| change.clock.clone())
    }

    /// Whether the clock of `node` is relevant to the run: the node measures durations on it, or it
    /// was set at some point.
    pub fn is_relevant(&self, node: NodeId) -> bool {
        self.timekeepers.contains(&node) || self.changes.iter().any(|change| change.node == node)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn clock_settings_split_a_run_into_intervals() {
        let (a, b) = (NodeId(0), NodeId(1));
        let mut history = ClockHistory::default();
        let mut clock = Clock::new(2_000, 1_500_000);
        history.set(a, (0, Time(0)), &clock);
        clock.set(Time(400), 0, TRUE_RATE_PPM);
        history.set(a, (7, Time(400)), &clock);
        clock.set(Time(400), -500, TRUE_RATE_PPM);
        history.set(a, (8, Time(400)), &clock);
        let intervals = history.intervals_of(a);
        let spans: Vec<_> =
            intervals.iter().map(|it| (it.start_event, it.since.0, it.until)).collect();
        assert_eq!(spans, [(0, 0, Some(Time(400))), (8, 400, None)]);
        assert_eq!(intervals[1].clock.local(Time(500)).0, 600 + 100 - 500);
        assert_eq!(history.clock_after(a, 7).offset_us(), 0);
        assert_eq!(history.clock_after(a, 9).offset_us(), -500);
        assert_eq!(history.clock_after(b, 9), Clock::default());
        assert!(
            history.intervals_of(b)[0].is_accurate()
                && !intervals[0].is_accurate()
                && !intervals[1].is_accurate()
        );
        history.set_timekeepers(vec![NodeId(2)]);
        assert!(
            history.is_relevant(a) && !history.is_relevant(b) && history.is_relevant(NodeId(2))
        );
    }
}
