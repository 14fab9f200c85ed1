//! Counts the costs of a run, event by event: messages, bytes, fsyncs, completed operations and
//! message delays. Each delivery on the causal chain from an operation's start to its completion
//! counts as one message delay.

use super::step_summary::StepSummary;
use crate::lesson::Lesson;
use crate::lesson::message_bytes;
use crate::lesson::metric::{Costs, Milestone};
use crate::lesson::story::Moment;
use sim::protocol::{Effect, OpId};
use sim::sorted::SortedMap;
use sim::time::Time;

/// The costs so far, and the causal history needed to count an operation's message delays.
#[derive(Clone, Default)]
pub(super) struct CostCounter {
    pub(super) costs: Costs,
    /// The time of each event.
    pub(super) times: Vec<Time>,
    /// For each event: the event that caused it, and whether it is a message delivery.
    causes: Vec<(Option<u32>, bool)>,
    /// The event that began each operation.
    started: SortedMap<OpId, u32>,
}

impl CostCounter {
    /// Resets the counter for another run.
    pub(super) fn clear(&mut self) {
        self.costs = Costs::default();
        self.times.clear();
        self.causes.clear();
        self.started.clear();
    }

    /// Counts an event and its effects.
    pub(super) fn count<L: Lesson>(&mut self, lesson: &L, moment: &Moment<'_, L>) {
        let step = StepSummary::of(moment.step);
        for (_, effect) in &moment.step.applied.effects {
            match effect {
                Effect::Send { message, .. } => {
                    self.costs.messages += 1;
                    self.costs.bytes += message_bytes::<L>(message);
                }
                Effect::Fsync(_) => self.costs.forced_writes += 1,
                Effect::Note(note) => {
                    if let Some(milestone) = lesson.note_kind(note).milestone {
                        self.record_milestone(milestone, &step);
                    }
                }
                Effect::SetTimer { .. } | Effect::CancelTimer(_) => {}
            }
        }
        self.times.push(step.time);
        self.causes.push((step.cause, step.is_delivery()));
    }

    /// Records the event at which an operation begins, or adds the operation and its message delays
    /// to the costs when it completes.
    fn record_milestone(&mut self, milestone: Milestone, step: &StepSummary<'_>) {
        match milestone {
            Milestone::Begins(op) => {
                self.started.entry(op).or_insert(step.index);
            }
            Milestone::Completes(op) => {
                // An operation without a recorded start was requested in this same step.
                let started = self.started.get(&op).copied().unwrap_or(step.index);
                self.costs.operations += 1;
                self.costs.message_delays += self.hops(step, started);
            }
        }
    }

    /// Returns the number of message deliveries on the causal chain from event `started` to `step`.
    fn hops(&self, step: &StepSummary<'_>, started: u32) -> u64 {
        let mut hops = u64::from(step.is_delivery());
        let mut cause = step.cause;
        while let Some(event) = cause.filter(|event| *event > started) {
            let (before, arrived) = self.causes[event as usize];
            hops += u64::from(arrived);
            cause = before;
        }
        hops
    }
}
