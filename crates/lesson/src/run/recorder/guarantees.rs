//! Judges a run's guarantees after each event and at the end: held, broken, impossible
//! to judge, or not promised for this run. A violation is not reported while a message in flight
//! may still repair it.

use super::excuses::SuspectFaults;
use crate::lesson::Lesson;
use crate::lesson::phrase::find;
use crate::lesson::story::Moment;
use crate::run::trace::{Verdict, VerdictStatus};
use sim::protocol::{GuaranteeCheck, GuaranteeScope, When};
use sim::simulation::{RunEndReason, Step};
use sim::world::{Event, World};
use std::cell::Cell;

/// The guarantees of a pattern, each with its verdict so far.
pub(super) struct GuaranteeMonitor<'l, L: Lesson> {
    lesson: &'l L,
    guarantee_checks: Vec<GuaranteeCheck<L>>,
    pub(super) verdicts: Vec<Verdict>,
    /// Whether a violation was held back because a message in flight might repair it. Losing that
    /// message makes the violation final. So from then on, even events that change no node are
    /// checked.
    has_deferred: Cell<bool>,
    /// The indexes of the broken guarantees for which the pattern gave an excuse.
    pub(super) excused: Vec<usize>,
    /// The faults on which those excuses may rest.
    pub(super) suspects: SuspectFaults,
}

impl<'l, L: Lesson> GuaranteeMonitor<'l, L> {
    /// Creates a monitor with the initial verdict of every guarantee.
    pub(super) fn new(lesson: &'l L) -> Self {
        let guarantee_checks = lesson.guarantee_checks();
        let verdicts =
            guarantee_checks.iter().map(|guarantee| initial_verdict(lesson, guarantee)).collect();
        GuaranteeMonitor {
            lesson,
            guarantee_checks,
            verdicts,
            has_deferred: Cell::new(false),
            excused: Vec::new(),
            suspects: SuspectFaults::default(),
        }
    }

    /// Returns an independent copy of the monitor.
    pub(super) fn fork(&self) -> Self {
        GuaranteeMonitor {
            lesson: self.lesson,
            guarantee_checks: self.lesson.guarantee_checks(),
            verdicts: self.verdicts.clone(),
            has_deferred: self.has_deferred.clone(),
            excused: self.excused.clone(),
            suspects: self.suspects.clone(),
        }
    }

    /// Prepares the monitor for another run, which starts with the verdicts `initial`.
    pub(super) fn restart(&mut self, initial: &[Verdict]) {
        initial.clone_into(&mut self.verdicts);
        self.has_deferred.set(false);
        self.excused.clear();
        self.suspects = SuspectFaults::default();
    }

    /// Records the fault of `step`, if it has one.
    pub(super) fn record_fault(&mut self, step: &Step<L>) {
        if let Some(Event::Fault(fault)) = &step.event {
            self.suspects.record(step.time, fault, step.applied.outcome);
        }
    }

    /// Returns the index and new status of each guarantee whose status changes with this event.
    pub(super) fn evaluate(&self, moment: &Moment<'_, L>) -> Vec<(usize, VerdictStatus)> {
        let index = moment.step.index;
        if !moment.step.may_have_changed_world() && !self.has_deferred.get() {
            return Vec::new();
        }
        let history_changed = index == 0 || moment.notes().next().is_some();
        let mut all = Vec::new();
        for (at, (guarantee, verdict)) in
            self.guarantee_checks.iter().zip(&self.verdicts).enumerate()
        {
            let is_affected = guarantee.scope == GuaranteeScope::World || history_changed;
            let is_undecided = match guarantee.when {
                When::Always => verdict.status == VerdictStatus::Held,
                When::Sometimes => verdict.status == VerdictStatus::NeverReached,
                When::Finally => false,
            };
            if !is_affected || !is_undecided {
                continue;
            }
            match ((guarantee.holds)(self.lesson, moment.world), guarantee.when) {
                (Err(_), When::Always) if may_be_restored(moment, guarantee.name) => {
                    self.has_deferred.set(true);
                }
                (Err(why), When::Always) => all.push((at, VerdictStatus::Broken(index, why))),
                (Ok(()), When::Sometimes) => all.push((at, VerdictStatus::Reached(index))),
                _ => {}
            }
        }
        all
    }

    /// Sets the status of a guarantee. `world` is the state after the deciding event.
    pub(super) fn set(&mut self, guarantee: usize, status: VerdictStatus, world: &World<L>) {
        let is_broken = matches!(status, VerdictStatus::Broken(..));
        self.verdicts[guarantee].status = status;
        if is_broken && apply_exemption(self.lesson, world, &mut self.verdicts[guarantee]) {
            self.excused.push(guarantee);
        }
    }

    /// Evaluates the guarantees that can only be decided when the run ends. `last` is the last
    /// event.
    pub(super) fn close(&mut self, world: &World<L>, end: RunEndReason, last: u32) {
        for (at, (guarantee, verdict)) in
            self.guarantee_checks.iter().zip(&mut self.verdicts).enumerate()
        {
            if guarantee.when == When::Finally && end.is_final() {
                verdict.status = match (guarantee.holds)(self.lesson, world) {
                    Ok(()) => VerdictStatus::Held,
                    Err(why) => VerdictStatus::Broken(last, why),
                };
            }
            let mut is_decided_at_end = guarantee.when == When::Finally;
            if end.is_final()
                && verdict.status == VerdictStatus::Held
                && let Some(why) = (const { L::CHECKS.violation_at_end })(world, guarantee.name)
            {
                verdict.status = VerdictStatus::Broken(last, why);
                is_decided_at_end = true;
            }
            // For a guarantee that broke during the run, `set` has already checked for an
            // exemption, using the state at that moment.
            let is_broken = matches!(verdict.status, VerdictStatus::Broken(..));
            let is_exempt =
                (!is_broken || is_decided_at_end) && apply_exemption(self.lesson, world, verdict);
            if is_broken && is_exempt {
                self.excused.push(at);
            }
            if let (VerdictStatus::Held, Err(why)) =
                (&verdict.status, (guarantee.check_limit)(self.lesson, world))
            {
                verdict.status = VerdictStatus::Unjudged(why);
            }
        }
    }
}

/// Returns the verdict of each guarantee before the first event.
pub(crate) fn initial_verdicts<L: Lesson>(lesson: &L) -> Vec<Verdict> {
    GuaranteeMonitor::new(lesson).verdicts
}

/// Whether a message in flight may still restore `guarantee`.
fn may_be_restored<L: Lesson>(moment: &Moment<'_, L>, guarantee: &'static str) -> bool {
    let mut in_flight = moment.envelopes.iter().filter(|envelope| envelope.status.is_in_flight());
    in_flight.any(|envelope| {
        moment.protocol.message_may_restore(
            moment.world,
            guarantee,
            envelope.name.to,
            &envelope.message,
        )
    })
}

/// Marks a promised guarantee as not promised if the pattern says that it does not apply to this
/// run. Returns whether it did so.
fn apply_exemption<L: Lesson>(lesson: &L, world: &World<L>, verdict: &mut Verdict) -> bool {
    if verdict.promised.is_err() {
        return false;
    }
    verdict.promised = lesson.broken_assumption(world, verdict.name).map_or(Ok(()), Err);
    verdict.promised.is_err()
}

/// Returns the verdict of a guarantee before the first event.
fn initial_verdict<L: Lesson>(lesson: &L, guarantee: &GuaranteeCheck<L>) -> Verdict {
    let (when, status) = match guarantee.when {
        When::Always => ("always", VerdictStatus::Held),
        When::Sometimes => ("sometimes", VerdictStatus::NeverReached),
        When::Finally => {
            ("finally", VerdictStatus::Unjudged("the run did not fall quiet".to_string()))
        }
    };
    let (name, phrases) = (guarantee.name, const { L::TABLES.phrases });
    let (id, export_name) = phrases.export(name);
    let (title, description) = match find(name, phrases.guarantees) {
        Some(phrase) => (phrase.title, phrase.text),
        None => (name, guarantee.about),
    };
    let promised = (guarantee.check_promised)(lesson);
    Verdict { name, id, export_name, title, description, when, promised, status }
}
