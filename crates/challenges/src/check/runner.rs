//! Plays runs without recording them. A run ends at its first violation, or once every request and
//! fault has had the time that the judges allow.

use crate::challenge::Challenge;
use crate::guarantees::OVER_LIMIT_ID;
use crate::history::{History, Violation, lenient};
use crate::judges::Judge;
use crate::protocol::{ChallengeProtocol, Note, PATIENCE};
use fault_search::Scenario;
use lesson::link::Link;
use lesson::live::{AnyIntervention, shown_time};
use lesson::run::recorder::cast;
use lesson::run::trace::NodeInfo;
use lesson::run::trial::{Breach, StepObservation, TrialRunner};
use lesson::{Lesson, intervention, limits};
use sim::simulation::SameTimePriority;
use sim::{Effect, Envelope, Intervention, NodeId, Simulation, Span, Step, Time, World};

/// An idle call counts for this fraction of its steps. Nearly all of them come from the cache, and
/// a fast timer with nothing to do should not fail a right solution.
const IDLE_DISCOUNT: u64 = 5;

pub(super) struct Runner<'p> {
    protocol: &'p ChallengeProtocol,
    cast: Vec<NodeInfo>,
    initial_world: World<ChallengeProtocol>,
    simulation: Simulation<'p, ChallengeProtocol>,
    /// The time up to which the run continues at least.
    horizon: Time,
    /// The violation that ended the run, and the same for the shrinker.
    failure: Option<(Violation, Breach)>,
    /// Number of handlers in this run that changed a disk.
    pub(super) disk_writes: u32,
    /// Number of engine steps in this run that count toward the limit of a test.
    pub(super) steps: u64,
    /// Number of events in all runs.
    pub(super) events: u64,
    /// Whether the code has drawn a random number or wait in any run.
    pub(super) has_drawn: bool,
}

impl<'p> Runner<'p> {
    pub(super) fn new(protocol: &'p ChallengeProtocol) -> Runner<'p> {
        let simulation = Simulation::new(protocol, protocol.network(), 1, limits(Span(0)));
        Runner {
            protocol,
            cast: cast(protocol),
            initial_world: simulation.world().clone(),
            simulation,
            horizon: Time(0),
            failure: None,
            disk_writes: 0,
            steps: 0,
            events: 0,
            has_drawn: false,
        }
    }

    pub(super) fn protocol(&self) -> &'p ChallengeProtocol {
        self.protocol
    }

    pub(super) fn challenge(&self) -> Challenge {
        self.protocol.challenge
    }

    /// Stretches a wait before a final request as much as the judges stretch the grace period, so
    /// that the request must succeed in a lenient run too.
    pub(super) fn stretched(&self, ms: u64) -> u64 {
        if self.protocol.is_lenient { lenient(ms) } else { ms }
    }

    pub(super) fn history(&self) -> &History {
        self.simulation.world().history()
    }

    pub(super) fn messages(&self) -> &[Envelope<ChallengeProtocol>] {
        self.simulation.envelopes()
    }

    pub(super) fn horizon(&self) -> Time {
        self.horizon
    }

    pub(super) fn has_failed(&self) -> bool {
        self.failure.is_some()
    }

    pub(super) fn failure(&self) -> Option<&(Violation, Breach)> {
        self.failure.as_ref()
    }

    /// Returns the run of `base` with these interventions.
    pub(super) fn scenario(
        &self,
        base: Link,
        interventions: Vec<(Time, AnyIntervention)>,
    ) -> Scenario {
        Scenario { base, cast: self.cast.clone(), interventions }
    }

    /// Plays all of `run`, and returns its failure.
    pub(super) fn play(&mut self, run: &Scenario) -> Option<&(Violation, Breach)> {
        let is_valid = run.start(self);
        debug_assert!(is_valid, "{:?}", run.interventions);
        while self.next_step().is_some() {}
        self.failure()
    }

    pub(super) fn next_step(&mut self) -> Option<Step<ChallengeProtocol>> {
        loop {
            let step = self.step_until(self.horizon);
            if step.is_some() || self.has_failed() || self.horizon >= self.recovery_time() {
                return step;
            }
            self.horizon = self.recovery_time();
        }
    }

    /// Plays the next step, if it is due by `until` and the run has not failed.
    pub(super) fn step_until(&mut self, until: Time) -> Option<Step<ChallengeProtocol>> {
        if self.has_failed() {
            return None;
        }
        let Ok(step) = self.simulation.step_until(until) else {
            let text = "Send fewer messages, or run timers less often.";
            let violation = Violation::new(OVER_LIMIT_ID, "A run has too many events", text);
            self.fail(Violation { time: self.simulation.now(), ..violation });
            return None;
        };
        step.inspect(|step| self.record(step))
    }

    fn record(&mut self, step: &Step<ChallengeProtocol>) {
        self.events += 1;
        for (_, effect) in &step.applied.effects {
            if let Effect::Note(Note::Handled(call)) = effect {
                self.has_drawn |= !step.applied.rolls.is_empty();
                self.disk_writes += u32::from(call.changes_disk);
                self.steps += if call.is_idle() { call.steps / IDLE_DISCOUNT } else { call.steps };
            }
        }
        if let Some(violation) = self.history().violations.first() {
            self.fail(violation.clone());
        }
    }

    fn fail(&mut self, violation: Violation) {
        let Violation { guarantee, time, .. } = violation;
        let breach =
            Breach { guarantee, time, is_judged_at_end: false, why: violation.title.clone() };
        self.failure = Some((violation, breach));
    }

    /// Returns the time by which the judges have seen whether the servers recover from the faults.
    fn recovery_time(&self) -> Time {
        let watched_for = match self.challenge().judge() {
            Judge::State(watching) => watching.lasts,
            Judge::Answers(_) => Span(0),
        };
        let last_fault = self.history().faults.last_end().unwrap_or_default();
        last_fault.after(self.history().grace()).after(watched_for)
    }
}

impl TrialRunner for Runner<'_> {
    fn cast(&self) -> &[NodeInfo] {
        &self.cast
    }

    fn reads_wall_clock(&self, node: NodeId) -> bool {
        self.challenge().is_server(node)
    }

    fn restart(&mut self, link: &Link) {
        let seed = link.param("seed").and_then(|seed| seed.parse().ok()).unwrap_or(1);
        self.simulation.restart(&self.initial_world, seed);
        (self.failure, self.disk_writes, self.steps) = (None, 0, 0);
        self.horizon = shown_time(link).unwrap_or_default();
        debug_assert!(link.interventions.is_empty(), "a test posts all its interventions");
    }

    fn schedule(&mut self, time: Time, any: &AnyIntervention) -> bool {
        let Ok(intervention) = intervention::resolve(self.protocol, &self.cast, any) else {
            return false;
        };
        let is_request = matches!(intervention, Intervention::Command(..));
        self.horizon = self.horizon.max(if is_request { time.after(PATIENCE) } else { time });
        self.simulation.schedule_intervention(
            (time, SameTimePriority::User),
            intervention,
            0,
            None,
        );
        true
    }

    fn step(&mut self, seen: &mut StepObservation) -> bool {
        let step = self.next_step();
        seen.time = self.simulation.now();
        step.is_some()
    }

    fn breaches(&self) -> &[Breach] {
        self.failure.as_ref().map_or(&[], |(_, breach)| std::slice::from_ref(breach))
    }
}
