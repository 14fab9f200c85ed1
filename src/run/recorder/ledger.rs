//! What a run costs, counted event by event.

use super::step_summary::StepSummary;
use crate::lesson::lesson::Lesson;
use crate::lesson::metric::{Costs, Milestone};
use crate::lesson::story::Moment;
use crate::sim::protocol::{Effect, OpId};
use crate::sim::sorted::SortedMap;
use crate::sim::time::Time;

/// The costs so far, and what it takes to count the messages behind an answer.
#[derive(Default)]
pub(super) struct Ledger {
    pub(super) costs: Costs,
    /// When each event happened.
    pub(super) times: Vec<Time>,
    /// The cause of each event, and whether it was a message that arrived.
    causes: Vec<(Option<u32>, bool)>,
    /// The event with which each operation was asked for.
    asked: SortedMap<OpId, u32>,
}

impl Ledger {
    /// Enters another run from its start.
    pub(super) fn clear(&mut self) {
        self.costs = Costs::default();
        self.times.clear();
        self.causes.clear();
        self.asked.clear();
    }

    /// Enters an event and what it brought about.
    pub(super) fn enter<L: Lesson>(&mut self, lesson: &L, moment: &Moment<'_, L>) {
        let step = StepSummary::of(moment.step);
        for (_, effect) in &moment.step.applied.effects {
            match effect {
                Effect::Send { message, .. } => {
                    self.costs.messages += 1;
                    self.costs.bytes += L::bytes(message);
                }
                Effect::Force(_) => self.costs.forced_writes += 1,
                Effect::Note(note) => {
                    if let Some(milestone) = lesson.milestone(note) {
                        self.reach(milestone, &step);
                    }
                }
                Effect::Arm { .. } | Effect::Disarm(_) => {}
            }
        }
        self.times.push(step.time);
        self.causes.push((step.cause, step.arrived()));
    }

    /// Counts what an operation costs, from its one milestone to the other.
    fn reach(&mut self, milestone: Milestone, step: &StepSummary<'_>) {
        match milestone {
            Milestone::Begins(op) => {
                self.asked.entry(op).or_insert(step.index);
            }
            Milestone::Completes(op) => {
                // What is done where it was asked has no other beginning.
                let asked = self.asked.get(&op).copied().unwrap_or(step.index);
                self.costs.operations += 1;
                self.costs.message_delays += self.hops(step, asked);
            }
        }
    }

    /// How many messages had to arrive, one after the other, from event `asked` to this step.
    fn hops(&self, step: &StepSummary<'_>, asked: u32) -> u64 {
        let mut hops = u64::from(step.arrived());
        let mut cause = step.cause;
        while let Some(event) = cause.filter(|event| *event > asked) {
            let (before, arrived) = self.causes[event as usize];
            hops += u64::from(arrived);
            cause = before;
        }
        hops
    }
}
