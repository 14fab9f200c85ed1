//! Countdowns that show how long it is until a node's timer fires, as a fraction or as the
//! inspector's text ("120ms of 180ms left, then: …").
//!
//! For each node, a pattern can choose one of the armed timers to display. The trace stores every
//! change of that timer.

use super::trace::Trace;
use sim::time::{NodeId, Time};
use std::rc::Rc;

/// An armed timer.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Countdown {
    /// The timer's `Display` text, such as "the election timeout is over".
    pub timer_text: String,
    /// The time at which the timer was armed.
    pub start: Time,
    /// The time at which the timer fires, unless it is reset or canceled.
    pub due: Time,
}

impl Countdown {
    /// Returns the fraction that is left at `now`: 1 when just armed, and 0 when due.
    pub fn fraction_left(&self, now: Time) -> f64 {
        let total = self.due.since(self.start).0;
        match total {
            0 => 0.0,
            _ => (self.due.since(now).0 as f64 / total as f64).min(1.0),
        }
    }

    /// Describes the countdown: "120ms of 180ms left, then: the election timeout is over".
    pub fn describe(&self, now: Time) -> String {
        let (left, total) = (self.due.since(now), self.due.since(self.start));
        format!("{left} of {total} left, then: {}", self.timer_text)
    }
}

/// The changes of each node's displayed timer, as pairs of an event and the new timer.
#[derive(Clone, Debug, Default)]
pub(crate) struct CountdownHistory(Vec<Vec<(u32, Option<Rc<Countdown>>)>>);

impl CountdownHistory {
    /// Creates an empty history for the given number of nodes.
    pub(crate) fn new(nodes: usize) -> CountdownHistory {
        CountdownHistory(vec![Vec::new(); nodes])
    }

    /// Records the displayed timer of `node` after event `at`.
    pub(crate) fn update(&mut self, countdown: Option<Countdown>, node: NodeId, at: u32) {
        let all = &mut self.0[node.index()];
        if all.last().and_then(|(_, last_countdown)| last_countdown.as_deref())
            != countdown.as_ref()
        {
            all.push((at, countdown.map(Rc::new)));
        }
    }
}

impl Trace {
    /// Returns the displayed timer of `node` after event `at`, if it is armed.
    pub fn countdown(&self, node: NodeId, at: u32) -> Option<&Countdown> {
        let all = &self.countdowns.0[node.index()];
        let after = all.partition_point(|(from, _)| *from <= at);
        all.get(after.checked_sub(1)?)?.1.as_deref()
    }

    /// Whether `node` has a displayed timer at any point in the run.
    pub fn has_countdown(&self, node: NodeId) -> bool {
        !self.countdowns.0[node.index()].is_empty()
    }
}
