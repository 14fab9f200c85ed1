//! The recorder, which simulates a link's run and stores it as a trace. Applies the link's seed and
//! its rates of message loss and duplication, and estimates the progress of a long run.
//!
//! The recorder has two halves:
//!
//! - `Recorder<L>` asks the pattern for captions, badges, the story and guarantees.
//! - `TraceBuilder` stores the results: records, faults, costs and the digest. It is not generic,
//!   so it is compiled only once.
//!
//! `Recorder<L>` is generic over the pattern, so the page contains one compiled copy for every
//! pattern. That is why `Recorder<L>` is kept small.

mod intervals;
mod builder;
mod describe;
mod excuses;
mod guarantees;
mod costs;
mod topology;
mod measure;
mod interventions;
mod live;
mod live_cursor;
mod probe;
mod questions;
mod replay;
mod step_summary;
mod story;
mod trial;

use super::countdowns::Countdown;
use super::digest::Release;
use super::incremental::{IncrementalRun, SharedProgress, retry_until_complete, yield_now};
use super::trace::{FaultInterval, FaultIntervalKind, Message, NodeInfo, Record, Trace};
use crate::lesson::narration::FinishedRun;
use crate::lesson::story::Moment;
use crate::lesson::telling::link_params;
use crate::lesson::{Lesson, Run};
use crate::link::Link;
use crate::link::params::Values;
use crate::run::limits::limits_with_max_events;
use builder::{FinalDetails, TraceBuilder};
use costs::CostCounter;
use describe::{messages, titles};
use guarantees::GuaranteeMonitor;
use interventions::{PendingCue, take_triggered};
use measure::SeedRunner;
use sim::protocol::Role;
use sim::simulation::{RunEndReason, Simulation, Step};
use sim::time::{Clock, NodeId, Time};
use std::rc::Rc;
use step_summary::StepSummary;
use story::{AdaptiveStory, Narrate};

pub(crate) use guarantees::initial_verdicts;
pub(crate) use live::start_live_recording;
pub use measure::watch;
pub use measure::{measure, measure_each};
pub use probe::{ProbeEvent, ProbeMessage, UntargetedMessages, run_probe};
pub(crate) use replay::Replay;
pub(crate) use trial::with_trial_runner;

/// The name of the setting that holds the random seed.
const SEED: &str = "seed";

/// Simulates and records the run of `link`, up to the given number of events.
pub fn record_with_max_events<L: Lesson>(link: &Link, events: u32) -> Trace {
    start_recording::<L>(link, events).finish()
}

/// Like `record_with_max_events`, but returns an incremental run, which the caller advances in time
/// slices.
pub fn start_recording<L: Lesson>(link: &Link, events: u32) -> IncrementalRun {
    derive_with::<L>(link, events, Some(AdaptiveStory::default()))
}

/// Like `start_recording`, but without `story` the trace has no parts.
pub(crate) fn derive_with<L: Lesson>(
    link: &Link,
    events: u32,
    story: Option<AdaptiveStory<L>>,
) -> IncrementalRun {
    let progress = SharedProgress::default();
    IncrementalRun::new(record_run(link.clone(), events, story, progress.clone()), progress)
}

async fn record_run<L: Lesson>(
    link: Link,
    events: u32,
    story: Option<AdaptiveStory<L>>,
    progress: SharedProgress,
) -> Trace {
    let (values, complaints) = link_params::<L>().resolve(&link.params);
    let lesson = retry_until_complete(|| L::new(&values)).await;
    let mut recorder = Recorder::new(&lesson, &values);
    recorder.storyteller = story.map(|AdaptiveStory(begin)| begin(&lesson));
    recorder.builder.complaints = complaints;
    let mut simulation = new_simulation(&lesson, &values, events);
    recorder.plan_link(&link, &mut simulation);
    recorder.plan_script(&link, &mut simulation);
    let last_planned = recorder
        .builder
        .interventions
        .iter()
        .filter_map(|intervention| intervention.time)
        .max()
        .unwrap_or(Time(0));
    let end = loop {
        if (const { L::SIMULATION.is_slow })(&lesson) {
            retry_until_complete(|| simulation.dry_run_next_step()).await;
            yield_now().await;
        }
        match simulation.step() {
            Ok(step) => {
                yield_now().await;
                recorder.find_opening(&step, &simulation);
                recorder.record_step(step, &mut simulation).await;
            }
            Err(end) => break end,
        }
        // Estimate the progress. Assume that the run continues until the last planned intervention,
        // and then for the time that `SimOptions::settle` allows.
        let now = simulation.now();
        let rest = last_planned.since(now).0 + (const { L::SIMULATION.settle })(&lesson).0.max(1);
        progress.set(now.0 as f64 / (now.0 + rest) as f64);
        yield_now().await;
    };
    let monitor = &mut recorder.monitor;
    monitor.close(simulation.world(), end, recorder.builder.records.len() as u32 - 1);
    if !monitor.excused.is_empty() {
        let seed = values.number(SEED).unsigned_abs();
        SeedRunner::new(&lesson, &values, &link, events)
            .test_excuses(seed, &monitor.suspects, &monitor.excused, &mut monitor.verdicts)
            .await;
    }
    recorder.finish_shared(simulation, end, Vec::new()).0
}

/// Creates a simulation that is limited to the given number of events.
fn new_simulation<'l, L: Lesson>(lesson: &'l L, values: &Values, events: u32) -> Simulation<'l, L> {
    let mut network = lesson.network();
    // Both settings are in tenths of a percent.
    network.loss_ppm = values.count("loss") * 1_000;
    network.duplication_ppm = values.count("dup") * 1_000;
    let seed = values.number(SEED).unsigned_abs();
    let limits = limits_with_max_events((const { L::SIMULATION.settle })(lesson), events);
    let mut simulation = Simulation::new(lesson, network, seed, limits);
    simulation.enable_lookahead();
    simulation
}

/// Returns the type-erased nodes of a lesson.
pub fn cast<L: Lesson>(lesson: &L) -> Vec<NodeInfo> {
    let actor = |role: Role| NodeInfo { code: role.code, name: role.name, kind: role.kind };
    lesson.cast().into_iter().map(actor).collect()
}

/// The generic half of the recorder. It queries the pattern and stores the results in a
/// `TraceBuilder`.
struct Recorder<'l, L: Lesson> {
    lesson: &'l L,
    builder: TraceBuilder,
    monitor: GuaranteeMonitor<'l, L>,
    cost_counter: CostCounter,
    waiting: Vec<PendingCue<L>>,
    storyteller: Option<Box<dyn Narrate<L>>>,
    replay: Replay<L>,
}

impl<'l, L: Lesson> Recorder<'l, L> {
    fn new(lesson: &'l L, values: &Values) -> Self {
        Recorder {
            lesson,
            builder: TraceBuilder::new(cast(lesson)),
            monitor: GuaranteeMonitor::new(lesson),
            cost_counter: CostCounter::default(),
            waiting: Vec::new(),
            storyteller: None,
            replay: Replay::new(L::new(values)),
        }
    }

    /// Notes the first step that [begins the story](crate::Stage::opens_at).
    fn find_opening(&mut self, step: &Step<L>, simulation: &Simulation<'_, L>) {
        let world = simulation.world();
        let moment =
            Moment { protocol: self.lesson, world, step, envelopes: simulation.envelopes() };
        if self.builder.opening.is_none()
            && const { L::STAGE.opens_at }.is_some_and(|opens_at| opens_at(&moment))
        {
            self.builder.opening = Some(step.index);
        }
    }

    /// Records one step. This is async because describing the step, narrating it and checking
    /// guarantees may each be slow.
    async fn record_step(&mut self, step: Step<L>, simulation: &mut Simulation<'_, L>) {
        let world = simulation.world();
        let moment =
            Moment { protocol: self.lesson, world, step: &step, envelopes: simulation.envelopes() };
        let summary = StepSummary::of(&step);
        let details = retry_until_complete(|| self.describe(&moment, &summary)).await;
        // The nodes whose bars and countdowns may have changed: all nodes at the start, and later
        // only the node at which the event occurred.
        let nodes = match summary.kind_and_node().1 {
            _ if step.index == 0 => (0..).map(NodeId).take(world.slots().len()),
            Some(node) => (node.0..).map(NodeId).take(1),
            None => (0..).map(NodeId).take(0),
        };
        for node in nodes {
            let now = (step.index, step.time);
            self.builder.state_intervals.update(
                (const { L::DIAGRAM.node_states })(self.lesson, world, node),
                node,
                now,
            );
            let timer = (const { L::STAGE.countdown })(world, node);
            let countdown = timer.and_then(|timer| {
                let (start, due) = simulation.armed_and_due_times(node, timer)?;
                Some(Countdown { timer_text: timer.to_string(), start, due })
            });
            self.builder.countdowns.update(countdown, node, step.index);
        }
        if let Some(storyteller) = &mut self.storyteller {
            let updates = retry_until_complete(|| storyteller.updates(&moment, &details)).await;
            storyteller.apply(updates, &moment);
        }
        yield_now().await;
        for (guarantee, status) in retry_until_complete(|| self.monitor.evaluate(&moment)).await {
            self.monitor.set(guarantee, status, world);
        }
        self.monitor.record_fault(&step);
        self.cost_counter.count(self.lesson, &moment);
        if let Some(release) = self.lesson.correction(&moment) {
            self.builder.corrections.events.push((step.index, release));
        }
        self.builder.record_step(&summary, details);
        self.builder.update_planned_cut(&summary, world.cut_links().as_slice());
        if step.index == 0 {
            let clocks = (0..).map(NodeId).zip(world.slots().iter().map(|slot| &slot.clock));
            for (node, clock) in clocks.filter(|(_, clock)| **clock != Clock::default()) {
                let kind = FaultIntervalKind::ClockSkewed(node);
                self.builder.fault_intervals.push(FaultInterval {
                    start_event: 0,
                    end_event: None,
                    kind,
                });
                self.builder.clock_history.set(node, (0, step.time), clock);
            }
        } else if let Some(node) = summary.clock_set() {
            self.builder.clock_history.set(node, (step.index, step.time), &world.slot(node).clock);
        }
        let due = take_triggered(&mut self.waiting, &moment);
        self.replay.record(&moment, simulation.applied_message_faults());
        self.schedule_triggered(due, &step, simulation);
    }

    /// Returns an independent copy of a recorder that narrates no story. It reuses `past`.
    fn fork(&mut self, past: Vec<Record>) -> Self {
        Recorder {
            lesson: self.lesson,
            builder: self.builder.fork(past),
            monitor: self.monitor.fork(),
            cost_counter: self.cost_counter.clone(),
            waiting: self.waiting.clone(),
            storyteller: None,
            replay: self.replay.clone(),
        }
    }

    /// Returns the trace, and the typed states that it holds. The trace reuses `past`.
    fn finish_shared(
        mut self,
        simulation: Simulation<'_, L>,
        end: RunEndReason,
        past: Vec<Message>,
    ) -> (Trace, Rc<Replay<L>>) {
        let world = simulation.world();
        let finished = FinishedRun {
            protocol: self.lesson,
            world,
            envelopes: simulation.envelopes(),
            notes: &[],
            time: self.builder.records.last().map_or(Time(0), |record| record.time),
            is_complete: end.is_final(),
        };
        let last = (self.builder.records.len() as u32).saturating_sub(1);
        let story = self.storyteller.map(|it| it.finish(finished, &self.monitor.verdicts, last));
        self.builder.corrections.earlier_length = simulation.steps_before_extension();
        if end == RunEndReason::Settled && simulation.has_blocked_retries() {
            // Earlier releases went on retrying from here.
            self.builder.corrections.events.push((last, Release::V0_7));
        }
        let (event_times, costs) = (&self.cost_counter.times, self.cost_counter.costs);
        let run = Run { world, envelopes: simulation.envelopes(), event_times, costs };
        let metrics = self.lesson.metrics(&run);
        let ids = || world.nodes().map(|(id, _)| id);
        self.builder.clock_history.set_timekeepers(
            ids().filter(|id| (const { L::DIAGRAM.uses_clock })(self.lesson, *id)).collect(),
        );
        let vector_clock_nodes = ids()
            .filter(|id| (const { L::DIAGRAM.vector_clock })(self.lesson, world, *id).is_some())
            .collect();
        let joins_later =
            ids().map(|id| (const { L::STAGE.joins_later })(self.lesson, id)).collect();
        let messages = messages(simulation.envelopes(), past);
        let replay = Rc::new(self.replay);
        let titles = titles(replay.clone(), world.clone(), simulation.into_envelopes());
        let allowed = topology::allowed(self.lesson, self.builder.cast.len());
        let (tree, estimated) =
            (const { L::QUERY_PLAN.title }, const { L::QUERY_PLAN.cost_metrics });
        let (pattern, charts) = (L::about().name, (const { L::CHARTS.list })(self.lesson));
        let algorithm = self.lesson.algorithm();
        let verdicts = self.monitor.verdicts;
        let details = FinalDetails {
            pattern,
            messages,
            titles,
            allowed_connections: allowed,
            verdicts,
            costs,
            metrics,
            algorithm,
            charts,
            tree,
            estimated,
            end,
            vector_clock_nodes,
            joins_later,
            opens_with_story: const { L::STAGE.opens_at.is_some() },
            devices: L::devices_by_node_kind(),
            statements: const { L::TABLES.statements },
            story: story.unwrap_or_default(),
        };
        (self.builder.build(details, replay.clone()), replay)
    }
}
