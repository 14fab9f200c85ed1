//! Implements [`TrialRunner`] for a pattern: runs that are judged but not recorded, for the search
//! for failing runs.

use super::guarantees::GuaranteeMonitor;
use super::interventions::{PendingCue, take_triggered};
use super::measure::Plan;
use super::{SEED, cast, new_simulation};
use crate::lesson::message_bytes;
use crate::lesson::story::Moment;
use crate::lesson::telling::link_params;
use crate::lesson::{Lesson, intervention};
use crate::link::Link;
use crate::link::intervention::AnyIntervention;
use crate::run::trace::{NodeInfo, Verdict, VerdictStatus};
use crate::run::trial::{Breach, ObservedMessage, RunSize, StepObservation, TrialRunner};
use sim::protocol::Effect;
use sim::simulation::{RunEndReason, SameTimePriority, Simulation, Step};
use sim::time::{NodeId, Time};
use sim::world::{Event, Outcome, World};
use std::hash::{Hash, Hasher};
use std::mem::{Discriminant, discriminant};

/// Calls `visit` with a simulator for the settings of `link`, whose runs have at most `events`
/// events.
pub fn with_trial_runner<L: Lesson>(
    link: &Link,
    events: u32,
    visit: &mut dyn FnMut(&mut dyn TrialRunner),
) {
    let (values, _) = link_params::<L>().resolve(&link.params);
    let lesson = L::new(&values);
    let simulation = new_simulation(&lesson, &values, events);
    let monitor = GuaranteeMonitor::new(&lesson);
    visit(&mut TypedTrial {
        lesson: &lesson,
        cast: cast(&lesson),
        seed: values.number(SEED).unsigned_abs(),
        initial_world: simulation.world().clone(),
        initial_verdicts: monitor.verdicts.clone(),
        ignored: Vec::new(),
        simulation,
        monitor,
        waiting: Vec::new(),
        kinds: Vec::new(),
        breaches: Vec::new(),
        excused: Vec::new(),
    });
}

struct TypedTrial<'l, L: Lesson> {
    lesson: &'l L,
    cast: Vec<NodeInfo>,
    seed: u64,
    initial_world: World<L>,
    initial_verdicts: Vec<Verdict>,
    /// The indexes of the guarantees that are not checked during a run.
    ignored: Vec<usize>,
    simulation: Simulation<'l, L>,
    monitor: GuaranteeMonitor<'l, L>,
    /// The script lines that wait for a trigger.
    waiting: Vec<PendingCue<L>>,
    /// The kinds of message that this run has used, in order.
    kinds: Vec<Discriminant<L::Message>>,
    breaches: Vec<Breach>,
    excused: Vec<Breach>,
}

impl<L: Lesson> TrialRunner for TypedTrial<'_, L> {
    fn cast(&self) -> &[NodeInfo] {
        &self.cast
    }

    fn reads_wall_clock(&self, node: NodeId) -> bool {
        (const { L::DIAGRAM.uses_clock })(self.lesson, node)
    }

    fn limit_checks_to(&mut self, guarantees: &[&str]) {
        let is_ignored = |at: &usize| !guarantees.contains(&self.initial_verdicts[*at].name);
        self.ignored = (0..self.initial_verdicts.len()).filter(is_ignored).collect();
    }

    fn restart(&mut self, link: &Link) {
        self.simulation.restart(&self.initial_world, self.seed);
        self.waiting = Plan::new(self.lesson, link).schedule(&mut self.simulation);
        self.monitor.restart(&self.initial_verdicts);
        for at in &self.ignored {
            self.monitor.verdicts[*at].status = VerdictStatus::Unjudged(String::new());
        }
        self.kinds.clear();
        self.breaches.clear();
        self.excused.clear();
    }

    fn schedule(&mut self, time: Time, any: &AnyIntervention) -> bool {
        let Ok(intervention) = intervention::resolve(self.lesson, &self.cast, any) else {
            return false;
        };
        self.simulation.schedule_intervention(
            (time, SameTimePriority::User),
            intervention,
            0,
            None,
        );
        true
    }

    fn step(&mut self, seen: &mut StepObservation) -> bool {
        match self.simulation.step() {
            Ok(step) => {
                self.judge(&step);
                self.observe(&step, seen);
                true
            }
            Err(end) => {
                self.close(end);
                false
            }
        }
    }

    fn breaches(&self) -> &[Breach] {
        &self.breaches
    }

    fn excused_breaches(&self) -> &[Breach] {
        &self.excused
    }

    fn size(&self) -> RunSize {
        let (world, envelopes) = (self.simulation.world(), self.simulation.envelopes());
        RunSize {
            events: self.simulation.simulated_events(),
            messages: envelopes.len() as u64,
            bytes: envelopes.iter().map(|it| message_bytes::<L>(&it.message)).sum(),
            state_values: count_values(&world.slots()),
            history_values: count_values(world.history()),
        }
    }
}

impl<L: Lesson> TypedTrial<'_, L> {
    fn judge(&mut self, step: &Step<L>) {
        let (world, envelopes) = (self.simulation.world(), self.simulation.envelopes());
        let moment = Moment { protocol: self.lesson, world, step, envelopes };
        let changes = self.monitor.evaluate(&moment);
        let due = take_triggered(&mut self.waiting, &moment);
        for (guarantee, status) in changes {
            self.monitor.set(guarantee, status, self.simulation.world());
            self.record_breach(guarantee);
        }
        for (intervention, delay, number) in due {
            let at = (step.time.after(delay), SameTimePriority::Script);
            self.simulation.schedule_intervention(at, intervention, number, Some(step.index));
        }
    }

    fn close(&mut self, end: RunEndReason) {
        self.monitor.close(self.simulation.world(), end, 0);
        for guarantee in 0..self.monitor.verdicts.len() {
            if self.monitor.verdicts[guarantee].when == "finally" {
                self.record_breach(guarantee);
            }
        }
    }

    fn record_breach(&mut self, guarantee: usize) {
        let Verdict { name, when, status, .. } = &self.monitor.verdicts[guarantee];
        if let VerdictStatus::Broken(_, why) = status {
            let is_excused = self.lesson.broken_assumption(self.simulation.world(), name).is_some();
            let list = if is_excused { &mut self.excused } else { &mut self.breaches };
            let (time, is_judged_at_end) = (self.simulation.now(), *when == "finally");
            list.push(Breach { guarantee: name, time, is_judged_at_end, why: why.clone() });
        }
    }

    fn observe(&mut self, step: &Step<L>, seen: &mut StepObservation) {
        let (envelopes, kinds) = (self.simulation.envelopes(), &mut self.kinds);
        let mut kind_of = |message: &L::Message| {
            let kind = discriminant(message);
            kinds.iter().position(|it| *it == kind).unwrap_or_else(|| {
                kinds.push(kind);
                kinds.len() - 1
            })
        };
        let event = step.event.as_ref().filter(|_| step.applied.outcome == Outcome::TookEffect);
        seen.time = step.time;
        seen.node = match event {
            Some(Event::Deliver { to, .. }) => Some(*to),
            Some(
                Event::Timer { node, .. }
                | Event::Fsynced { node, .. }
                | Event::Command { node, .. },
            ) => Some(*node),
            _ => None,
        };
        let arrived =
            step.envelope_index.filter(|_| seen.node.is_some()).map(|id| &envelopes[id as usize]);
        seen.arrival_kind_and_delay =
            arrived.map(|it| (kind_of(&it.message), step.time.since(it.sent_at)));
        let sent = step.sent_envelopes.iter().map(|id| &envelopes[*id as usize]);
        let originals = sent.filter(|it| it.copy_of.is_none());
        seen.sent.clear();
        seen.sent.extend(
            originals
                .map(|it| ObservedMessage { name: it.name, variant_index: kind_of(&it.message) }),
        );
        seen.armed_timer_durations.clear();
        (seen.has_note, seen.has_fsync) = (false, false);
        for (_, effect) in &step.applied.effects {
            match effect {
                Effect::SetTimer { most, .. } => seen.armed_timer_durations.push(*most),
                Effect::Note(_) => seen.has_note = true,
                Effect::Fsync(_) => seen.has_fsync = true,
                Effect::Send { .. } | Effect::CancelTimer(_) => {}
            }
        }
    }
}

/// Returns the number of primitive values in `value`. Its size in bytes would depend on the
/// platform.
fn count_values(value: &impl Hash) -> u64 {
    struct Counter(u64);
    impl Hasher for Counter {
        fn write(&mut self, _: &[u8]) {
            self.0 += 1;
        }

        fn finish(&self) -> u64 {
            self.0
        }
    }
    let mut counter = Counter(0);
    value.hash(&mut counter);
    counter.finish()
}
