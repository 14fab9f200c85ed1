//! Simulates runs without recording a trace, and keeps only their metrics and verdicts. A survey
//! ("Many runs" in the lab) simulates thousands of runs and needs only these results. Also runs the
//! trials that test an excuse for a violation, as `excuses.rs` describes.

use super::Recorder;
use super::costs::CostCounter;
use super::excuses::{Suspect, SuspectFaults, is_harmful, omissions};
use super::guarantees::GuaranteeMonitor;
use super::interventions::{PendingCue, TriggeredCue, skipped_lines, take_triggered, timed_script};
use super::{SEED, cast, new_simulation};
use crate::lesson::intervention;
use crate::lesson::metric::RunMeasurements;
use crate::lesson::story::{Cue, Moment};
use crate::lesson::telling::link_params;
use crate::lesson::{Lesson, Run};
use crate::link::Link;
use crate::link::params::{Value, Values};
use crate::run::incremental::{block_on, retry_until_complete, yield_now};
use crate::run::limits::{EVENTS_MAX, INTERVENTIONS_MAX};
use crate::run::trace::{Verdict, VerdictStatus};
use sim::Lines;
use sim::fault::Intervention;
use sim::simulation::{SameTimePriority, Simulation, Step};
use sim::time::Time;
use sim::world::World;
use std::cell::LazyCell;
use std::ops::RangeInclusive;
use std::rc::Rc;

/// Returns the metrics and verdicts of the run of `link`, without recording a trace.
pub fn measure<L: Lesson>(link: &Link) -> RunMeasurements {
    let (values, _) = link_params::<L>().resolve(&link.params);
    let lesson = L::new(&values);
    SeedRunner::new(&lesson, &values, link, EVENTS_MAX).run(values.number(SEED).unsigned_abs())
}

/// Measures `link` with each of `seeds` in turn, and passes each seed and its result to
/// `on_result`. Stops early if `on_result` returns false.
pub fn measure_each<L: Lesson>(
    link: &Link,
    mut seeds: RangeInclusive<u32>,
    on_result: &mut dyn FnMut(u32, RunMeasurements) -> bool,
) {
    let (mut values, _) = link_params::<L>().resolve(&link.params);
    // If the pattern's setup depends on the seed, each seed needs its own runner.
    let extra_seeds = if const { L::SIMULATION.reads_seed } { 0 } else { usize::MAX };
    while let Some(first) = seeds.next() {
        values.set(SEED, Value::Number(first.into()));
        let lesson = L::new(&values);
        let mut runner = SeedRunner::new(&lesson, &values, link, EVENTS_MAX);
        for seed in std::iter::once(first).chain(seeds.by_ref().take(extra_seeds)) {
            if !on_result(seed, runner.run(seed.into())) {
                return;
            }
        }
    }
}

/// A simulator for runs that differ only in their seed. The runs share their setup and reuse their
/// allocations.
pub(super) struct SeedRunner<'l, L: Lesson> {
    lesson: &'l L,
    /// The cluster before its first event.
    initial_world: World<L>,
    simulation: Simulation<'l, L>,
    plan: Plan<L>,
    monitor: GuaranteeMonitor<'l, L>,
    /// The verdicts before the first event.
    initial_verdicts: Vec<Verdict>,
    cost_counter: CostCounter,
}

impl<'l, L: Lesson> SeedRunner<'l, L> {
    pub(super) fn new(lesson: &'l L, values: &Values, link: &Link, events: u32) -> Self {
        let simulation = new_simulation(lesson, values, events);
        let monitor = GuaranteeMonitor::new(lesson);
        SeedRunner {
            lesson,
            initial_world: simulation.world().clone(),
            simulation,
            plan: Plan::new(lesson, link),
            initial_verdicts: monitor.verdicts.clone(),
            monitor,
            cost_counter: CostCounter::default(),
        }
    }

    fn run(&mut self, seed: u64) -> RunMeasurements {
        let SeedRunner {
            lesson,
            initial_world,
            simulation,
            plan,
            monitor,
            initial_verdicts,
            cost_counter,
        } = self;
        simulation.restart(initial_world, seed);
        let omitted = SuspectFaults::default();
        let mut waiting = plan.schedule_without(&omitted, simulation);
        monitor.restart(initial_verdicts);
        cost_counter.clear();
        let end = loop {
            let step = match simulation.step() {
                Ok(step) => step,
                Err(end) => break end,
            };
            let (world, envelopes) = (simulation.world(), simulation.envelopes());
            let moment = Moment { protocol: *lesson, world, step: &step, envelopes };
            for (guarantee, status) in monitor.evaluate(&moment) {
                monitor.set(guarantee, status, world);
            }
            monitor.record_fault(&step);
            cost_counter.count(*lesson, &moment);
            post_triggered(take_triggered(&mut waiting, &moment), &omitted, &step, simulation);
        };
        let (world, envelopes) = (simulation.world(), simulation.envelopes());
        monitor.close(world, end, cost_counter.times.len() as u32 - 1);
        let run =
            Run { world, envelopes, event_times: &cost_counter.times, costs: cost_counter.costs };
        let metrics = lesson.metrics(&run);
        let mut verdicts = std::mem::take(&mut monitor.verdicts);
        if !monitor.excused.is_empty() {
            let (excused, suspects) = (monitor.excused.clone(), monitor.suspects.clone());
            block_on(self.test_excuses(seed, &suspects, &excused, &mut verdicts));
        }
        RunMeasurements { metrics, verdicts, end }
    }

    /// Withdraws each excuse that `suspects` do not justify, because the guarantee also breaks
    /// without them. `excused` holds indexes into `verdicts`.
    pub(super) async fn test_excuses(
        &mut self,
        seed: u64,
        suspects: &SuspectFaults,
        excused: &[usize],
        verdicts: &mut [Verdict],
    ) {
        for kind in [Suspect::Clock, Suspect::Outage] {
            let mut doubted = excused.to_vec();
            doubted.retain(|at| kind.concerns(&verdicts[*at]) && verdicts[*at].promised.is_err());
            let Some(omitted) = suspects.of_kind(kind).filter(|_| !doubted.is_empty()) else {
                continue;
            };
            self.run_without(seed, &omitted).await;
            self.withdraw_refuted(&doubted, verdicts);
        }
        if const { L::CHECKS.tests_each_fault } && self.lesson.switched_off() != Lines::NONE {
            self.test_each_fault(seed, excused, verdicts).await;
        }
    }

    /// Withdraws each excuse whose guarantee breaks without one when faults are left out. A rule
    /// that is off may need one fault to do harm, and a second one must not take the blame.
    async fn test_each_fault(&mut self, seed: u64, excused: &[usize], verdicts: &mut [Verdict]) {
        let all = std::mem::take(&mut self.plan.interventions);
        let faults = all.iter().filter(|(_, it, _)| is_harmful(it));
        let numbers: Vec<u32> = faults.map(|(.., number)| *number).collect();
        for omitted in omissions(&numbers) {
            if excused.iter().all(|at| verdicts[*at].promised.is_ok()) {
                break;
            }
            let kept = all.iter().filter(|(.., number)| !omitted.contains(number));
            self.plan.interventions = kept.cloned().collect();
            self.run_without(seed, &SuspectFaults::default()).await;
            self.withdraw_refuted(excused, verdicts);
        }
        self.plan.interventions = all;
    }

    /// Withdraws the excuse of each `doubted` verdict that the latest trial broke without one.
    fn withdraw_refuted(&self, doubted: &[usize], verdicts: &mut [Verdict]) {
        for &at in doubted {
            let trial = &self.monitor.verdicts[at];
            if trial.promised.is_ok() && matches!(trial.status, VerdictStatus::Broken(..)) {
                verdicts[at].promised = Ok(());
            }
        }
    }

    /// Simulates the run without the faults `omitted`, and leaves its verdicts in the monitor. It
    /// yields as the recorder does, so that the page stays responsive.
    async fn run_without(&mut self, seed: u64, omitted: &SuspectFaults) {
        let SeedRunner { lesson, simulation, monitor, .. } = self;
        simulation.restart(&self.initial_world, seed);
        let mut waiting = self.plan.schedule_without(omitted, simulation);
        monitor.restart(&self.initial_verdicts);
        let mut last = 0;
        let end = loop {
            if (const { L::SIMULATION.is_slow })(lesson) {
                retry_until_complete(|| simulation.dry_run_next_step()).await;
            }
            let step = match simulation.step() {
                Ok(step) => step,
                Err(end) => break end,
            };
            let (world, envelopes) = (simulation.world(), simulation.envelopes());
            let moment = Moment { protocol: *lesson, world, step: &step, envelopes };
            for (guarantee, status) in retry_until_complete(|| monitor.evaluate(&moment)).await {
                monitor.set(guarantee, status, world);
            }
            post_triggered(take_triggered(&mut waiting, &moment), omitted, &step, simulation);
            last = step.index;
            yield_now().await;
        };
        monitor.close(simulation.world(), end, last);
    }
}

/// Schedules the script lines that `step` triggered, except the faults `omitted`.
fn post_triggered<L: Lesson>(
    due: Vec<TriggeredCue<L>>,
    omitted: &SuspectFaults,
    step: &Step<L>,
    simulation: &mut Simulation<'_, L>,
) {
    for (intervention, delay, number) in due {
        let time = step.time.after(delay);
        if !omitted.contains(time, &intervention) {
            simulation.schedule_intervention(
                (time, SameTimePriority::Script),
                intervention,
                number,
                Some(step.index),
            );
        }
    }
}

/// The parsed interventions of a link and of the pattern's script, ready to be scheduled. Unlike
/// the recorder, a plan does not describe the interventions in words. Building those descriptions
/// can take longer than a whole run.
pub(super) struct Plan<L: Lesson> {
    interventions: Vec<((Time, SameTimePriority), Intervention<L>, u32)>,
    /// The script lines that wait for a trigger.
    waiting: Vec<PendingCue<L>>,
}

impl<L: Lesson> Plan<L> {
    pub(super) fn new(lesson: &L, link: &Link) -> Self {
        let cast = LazyCell::new(|| cast(lesson));
        let mut numbers = 0..;
        let (mut interventions, mut waiting) = (Vec::new(), Vec::new());
        for (text, number) in link
            .given_interventions
            .iter()
            .chain(&link.interventions)
            .take(INTERVENTIONS_MAX)
            .zip(&mut numbers)
        {
            if let Ok((time, intervention)) = intervention::parse(lesson, &cast, text) {
                interventions.push(((time, SameTimePriority::User), intervention, number));
            }
        }
        let script = timed_script(lesson, link);
        let count = script.len() as u32;
        let is_skipped = |line| {
            let mut skips = link.skipped_lines.iter().filter_map(|text| skipped_lines(text, count));
            skips.any(|lines| lines.contains(&line))
        };
        for ((line, cue), number) in (1..).zip(script).zip(numbers) {
            match cue {
                _ if is_skipped(line) => {}
                Cue::At(time, intervention) => {
                    interventions.push(((time, SameTimePriority::Script), intervention, number))
                }
                cue => waiting.push(PendingCue { number, cue: Rc::new(cue) }),
            }
        }
        Plan { interventions, waiting }
    }

    /// Schedules the interventions that have a fixed time, and returns those that wait for a
    /// trigger.
    pub(super) fn schedule(&self, simulation: &mut Simulation<'_, L>) -> Vec<PendingCue<L>> {
        self.schedule_without(&SuspectFaults::default(), simulation)
    }

    /// Like `schedule`, but leaves out the faults `omitted`.
    fn schedule_without(
        &self,
        omitted: &SuspectFaults,
        simulation: &mut Simulation<'_, L>,
    ) -> Vec<PendingCue<L>> {
        for (at, intervention, number) in &self.interventions {
            if !omitted.contains(at.0, intervention) {
                simulation.schedule_intervention(*at, intervention.clone(), *number, None);
            }
        }
        self.waiting.clone()
    }
}

/// Calls `visit` with every step of the run of `link`, with the pattern's own types. Tests can then
/// assert on states and notes instead of on captions.
pub fn watch<L: Lesson>(link: &Link, mut visit: impl FnMut(&Moment<'_, L>)) {
    let (values, _) = link_params::<L>().resolve(&link.params);
    let lesson = L::new(&values);
    let mut simulation = new_simulation(&lesson, &values, EVENTS_MAX);
    let mut recorder = Recorder::new(&lesson, &values);
    recorder.plan_link(link, &mut simulation);
    recorder.plan_script(link, &mut simulation);
    while let Ok(step) = simulation.step() {
        let (world, envelopes) = (simulation.world(), simulation.envelopes());
        let moment = Moment { protocol: &lesson, world, step: &step, envelopes };
        visit(&moment);
        let due = take_triggered(&mut recorder.waiting, &moment);
        recorder.schedule_triggered(due, &step, &mut simulation);
    }
}
