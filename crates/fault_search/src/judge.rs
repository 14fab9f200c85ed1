//! Decides whether a violation counts, by replaying its run under other settings.
//!
//! With a rule off, a violation should disappear with that rule on. A violation that the pattern
//! excuses counts only if the default settings tolerate the same faults: the changed settings are
//! then its cause.

use super::EVENTS_PER_RUN_MAX;
use super::scenario::Scenario;
use super::targets::{Target, Targets};
use super::work::Work;
use lesson::AnyLesson;
use lesson::link::Link;
use lesson::link::intervention::{AnyIntervention, SearchSubstitute};
use lesson::run::trace::VerdictStatus;
use lesson::run::trial::{Breach, StepObservation, TrialRunner};
use sim::fault::MessageFault;
use sim::time::Time;
use std::cell::Cell;

/// The other paces at which an excused run is replayed, in percent of its own times.
const PACES: [u64; 8] = [75, 150, 50, 200, 25, 400, 10, 2];
/// The default settings must tolerate one in this many of the excused runs.
const TOLERATED_SHARE: u32 = 8;
/// Number of tolerated runs from which that share is trusted before the search ends.
const TOLERATED_MIN: u32 = 3;
/// The cost of `AnyLesson::measure`, in runs of a trial. It checks every guarantee, and repeats
/// the run to test excuses.
const MEASURE_COST: u64 = 3;
const NO_DEADLINE: Time = Time(u64::MAX);

/// The strength of a failure as evidence against the settings, strongest first.
#[derive(Copy, Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Rank {
    /// It has no excuse, and needs the rules that are off.
    Plain,
    /// Like `Plain`, but those rules are declared to protect another guarantee. It is often only
    /// a first step toward the harm, such as a vote that is not on disk.
    Indirect,
    /// The pattern excuses it, but the default settings tolerate its faults.
    Excused,
    /// It also happens with every rule on, because other settings give up the guarantee.
    Blameless,
}

/// A violation that counts.
pub(super) struct Failure {
    pub(super) breach: Breach,
    pub(super) rank: Rank,
    /// The settings that tolerate the faults, if the violation is excused.
    pub(super) tolerant: Option<Link>,
}

/// The targets of a search, and the work that it has done.
pub(super) struct Judge<'l> {
    lesson: &'l dyn AnyLesson,
    pub(super) targets: Targets,
    pub(super) work: Work,
    /// Whether the random runs are over, so that no more evidence will come.
    is_closing: bool,
    /// The latest run that would have counted with more evidence.
    postponed: Cell<Option<Scenario>>,
}

impl<'l> Judge<'l> {
    pub(super) fn new(
        lesson: &'l dyn AnyLesson,
        base: &Link,
        used: Option<SearchSubstitute>,
        wanted: &[String],
    ) -> Self {
        let (targets, work) = (Targets::new(lesson, base, used, wanted), Work::new(lesson, base));
        Judge { lesson, targets, work, is_closing: false, postponed: Cell::default() }
    }

    /// Judges further runs by the evidence so far. Returns a run that was waiting for that.
    pub(super) fn close(&mut self) -> Option<Scenario> {
        self.is_closing = true;
        self.postponed.take()
    }

    /// Returns the strongest failure in `run`, which `trial` has just simulated.
    /// Ignores those that rank below `weakest`.
    pub(super) fn failure(
        &self,
        trial: &mut dyn TrialRunner,
        run: &Scenario,
        weakest: Rank,
    ) -> Option<Failure> {
        self.work.add(trial, 1);
        let (plain, excused) = (trial.breaches().to_vec(), trial.excused_breaches().to_vec());
        let mut best: Option<Failure> = None;
        for (breaches, least) in [(plain, Rank::Plain), (excused, Rank::Excused)] {
            for target in &self.targets.all {
                let Some(breach) = breaches.iter().find(|it| it.guarantee == target.name) else {
                    continue;
                };
                let least = if target.is_indirect { least.max(Rank::Indirect) } else { least };
                let is_better =
                    |rank| rank <= weakest && best.as_ref().is_none_or(|it| rank < it.rank);
                if !is_better(least) {
                    continue;
                }
                let tolerant = match least {
                    Rank::Plain | Rank::Indirect => None,
                    _ => match self.tolerant_settings(trial, run, target) {
                        None => continue,
                        found => found,
                    },
                };
                let needs_rules = self.needs_rules(run, target.name);
                let rank = if needs_rules { least } else { Rank::Blameless };
                if is_better(rank) && (needs_rules || target.is_given_up || tolerant.is_some()) {
                    best = Some(Failure { breach: breach.clone(), rank, tolerant });
                }
            }
        }
        best
    }

    /// Simulates `run`, and returns its violation if it fails by `deadline` as `failure` did.
    pub(super) fn repeats(
        &self,
        trial: &mut dyn TrialRunner,
        run: &Scenario,
        failure: &Failure,
        deadline: Time,
    ) -> Option<Breach> {
        let name = failure.breach.guarantee;
        let breach = self.breach_by(trial, run, name, deadline)?;
        let target = self.targets.all.iter().find(|target| target.name == name);
        let counts = trial.breaches().contains(&breach)
            || (failure.tolerant.as_ref().zip(target))
                .is_some_and(|(settings, target)| self.tolerates(settings, run, target));
        (counts && (failure.rank == Rank::Blameless || self.needs_rules(run, name)))
            .then_some(breach)
    }

    /// Simulates `run` until it breaks `guarantee`, with or without an excuse, but not beyond
    /// `deadline`.
    fn breach_by(
        &self,
        trial: &mut dyn TrialRunner,
        run: &Scenario,
        guarantee: &str,
        deadline: Time,
    ) -> Option<Breach> {
        trial.limit_checks_to(&[guarantee]);
        run.start(trial);
        let mut seen = StepObservation::default();
        loop {
            let goes_on = trial.step(&mut seen) && seen.time <= deadline;
            let mut all = trial.breaches().iter().chain(trial.excused_breaches());
            let breach = all.find(|it| it.guarantee == guarantee);
            if breach.is_some() || !goes_on {
                self.work.add(trial, 1);
                return breach.cloned();
            }
        }
    }

    /// Whether `run` keeps `guarantee` with every rule on, or no rule is off.
    fn needs_rules(&self, run: &Scenario, guarantee: &str) -> bool {
        let Some(settings) = &self.targets.with_rules_on else { return true };
        let mut holds = true;
        self.lesson.with_trial(settings, EVENTS_PER_RUN_MAX, &mut |trial| {
            let run = run.under(settings, trial.cast());
            holds = self.breach_by(trial, &run, guarantee, NO_DEADLINE).is_none();
        });
        holds
    }

    /// Returns settings closer to the defaults that tolerate the faults of an excused violation.
    ///
    /// Any setting shifts the timing of a run, so a replay may hold by chance. If the settings
    /// promise the guarantee, the difference must therefore show at other paces too, and in a fair
    /// share of the excused runs.
    fn tolerant_settings(
        &self,
        trial: &mut dyn TrialRunner,
        run: &Scenario,
        target: &Target,
    ) -> Option<Link> {
        if target.references.is_empty() || is_stuck(run, target) {
            return None;
        }
        let (excused, tolerated) = target.evidence.get();
        target.evidence.set((excused + 1, tolerated));
        let tolerant = target.references.iter().find(|it| self.tolerates(it, run, target))?;
        if !target.is_promised {
            return Some(tolerant.clone());
        }
        let fails = |pace: &&u64| {
            self.breach_by(trial, &at_pace(run, **pace), target.name, NO_DEADLINE).is_some()
        };
        if PACES.iter().filter(fails).count() < PACES.len() / 2 {
            return None;
        }
        // A postponed run has been counted already.
        let tolerated = if self.is_closing { tolerated.max(1) } else { tolerated + 1 };
        target.evidence.set((excused + 1, tolerated));
        if tolerated < TOLERATED_MIN && !self.is_closing {
            self.postponed.set(Some(run.clone()));
            return None;
        }
        (tolerated * TOLERATED_SHARE > excused).then(|| tolerant.clone())
    }

    /// Whether `settings` keep and still promise the guarantee under the interventions of `run`.
    fn tolerates(&self, settings: &Link, run: &Scenario, target: &Target) -> bool {
        if is_stuck(run, target) {
            return false;
        }
        let (guarantee, paces) = (target.name, if target.is_promised { &PACES[..] } else { &[] });
        let mut tolerated = None;
        self.lesson.with_trial(settings, EVENTS_PER_RUN_MAX, &mut |trial| {
            let same = run.under(settings, trial.cast());
            let is_valid = same.interventions.len() == run.interventions.len() && same.start(trial);
            let others = paces.iter().map(|pace| at_pace(&same, *pace));
            let mut runs = std::iter::once(same.clone()).chain(others);
            if is_valid
                && runs.all(|run| self.breach_by(trial, &run, guarantee, NO_DEADLINE).is_none())
            {
                self.work.add(trial, MEASURE_COST);
                tolerated = Some(same.link());
            }
        });
        tolerated.is_some_and(|link| {
            self.lesson.measure(&link).verdicts.iter().any(|it| {
                it.name == guarantee && it.promised.is_ok() && it.status == VerdictStatus::Held
            })
        })
    }
}

/// Returns `run` with the times of its interventions scaled to `percent`. Faults of messages move
/// to the start, where they wait for their message.
fn at_pace(run: &Scenario, percent: u64) -> Scenario {
    let scaled = |(time, intervention): &(Time, AnyIntervention)| {
        let waits = match intervention {
            AnyIntervention::MessageFault(_, fault) => *fault != MessageFault::Deliver,
            _ => false,
        };
        (Time(if waits { 0 } else { time.0.saturating_mul(percent) / 100 }), intervention.clone())
    };
    run.with_interventions(run.interventions.iter().map(scaled).collect())
}

/// Whether `target` is judged at the end, and an outage of `run` may last until then. No setting
/// lets a cluster finish its work while a node that it needs stays unreachable.
fn is_stuck(run: &Scenario, target: &Target) -> bool {
    let mut missing_repairs = Vec::new();
    for (_, intervention) in &run.interventions {
        match intervention {
            // A crash in mid-step waits for that step, which may come after the restart.
            AnyIntervention::CrashAfter(..) => return target.is_final,
            AnyIntervention::Crash(_)
            | AnyIntervention::Pause(_)
            | AnyIntervention::Partition(_)
            | AnyIntervention::CutConnections(..) => {
                missing_repairs.push(intervention.inverse());
            }
            _ => missing_repairs.retain(|repair| repair != intervention),
        }
    }
    target.is_final && !missing_repairs.is_empty()
}
