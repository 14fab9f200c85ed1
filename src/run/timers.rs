//! How long nodes still wait: of the timer that a pattern shows, when it was armed and is due.

use super::trace::Trace;
use crate::sim::time::{NodeId, Time};

/// A timer that is armed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Wait {
    /// What happens then, as the timer displays itself: "the election timeout is over".
    pub what: String,
    /// When it was armed.
    pub start: Time,
    /// When it will go off, unless it is armed again or taken back.
    pub due: Time,
}

impl Wait {
    /// The share of it that is left at `now`: 1 when it has just been armed, 0 when it is due.
    pub fn left(&self, now: Time) -> f64 {
        let whole = self.due.since(self.start).0;
        match whole {
            0 => 0.0,
            _ => (self.due.since(now).0 as f64 / whole as f64).min(1.0),
        }
    }

    /// "120ms of 180ms left, then the election timeout is over".
    pub fn words(&self, now: Time) -> String {
        let (left, whole) = (self.due.since(now), self.due.since(self.start));
        format!("{left} of {whole} left, then: {}", self.what)
    }
}

/// What every node waited for, from event to event.
#[derive(Clone, Debug, Default)]
pub(crate) struct Waits(Vec<Vec<(u32, Option<Wait>)>>);

impl Waits {
    /// Nothing yet, of so many nodes.
    pub(crate) fn new(nodes: usize) -> Waits {
        Waits(vec![Vec::new(); nodes])
    }

    /// What `node` waits for after event `at`.
    pub(crate) fn look(&mut self, now: Option<Wait>, node: NodeId, at: u32) {
        let all = &mut self.0[node.index()];
        if all.last().and_then(|(_, wait)| wait.as_ref()) != now.as_ref() {
            all.push((at, now));
        }
    }
}

impl Trace {
    /// What `node` waits for after event `at`, of what the pattern shows.
    pub fn wait(&self, node: NodeId, at: u32) -> Option<&Wait> {
        let all = &self.waits.0[node.index()];
        let after = all.partition_point(|(from, _)| *from <= at);
        all.get(after.checked_sub(1)?)?.1.as_ref()
    }

    /// Whether `node` ever waits for what the pattern shows.
    pub fn waits(&self, node: NodeId) -> bool {
        !self.waits.0[node.index()].is_empty()
    }
}
