//! Collects the faults on which a pattern's excuse for a violation may rest: changes to clocks, and
//! outages that last until the end of the run.
//!
//! An excuse applies only if its fault explains the violation. To test this, `measure.rs` repeats
//! the run without each kind of fault. If the guarantee then breaks without an excuse, the fault
//! was not the cause, and the guarantee stays promised. A switched-off rule is blamed the same way.

use crate::run::trace::Verdict;
use sim::fault::{Fault, Intervention, MessageFault};
use sim::protocol::Protocol;
use sim::time::Time;
use sim::world::Outcome;

/// Maximum number of faults that are tested one by one.
const SINGLE_FAULTS_MAX: usize = 12;

/// A kind of fault that can excuse a violation.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub(super) enum Suspect {
    /// A clock was set.
    Clock,
    /// A crash, a pause or a cut connection that was never repaired.
    Outage,
}

impl Suspect {
    /// Whether this kind of fault is a possible excuse for `verdict`.
    pub(super) fn concerns(self, verdict: &Verdict) -> bool {
        self == Suspect::Clock || verdict.when == "finally"
    }

    fn of(fault: &Fault) -> Option<Suspect> {
        match fault {
            Fault::Clock(..) => Some(Suspect::Clock),
            Fault::Crash(_) | Fault::CrashAfter(..) | Fault::Pause(_) | Fault::Cut(_) => {
                Some(Suspect::Outage)
            }
            Fault::Restart(_) | Fault::Resume(_) | Fault::Heal | Fault::Disk(..) => None,
        }
    }
}

/// The suspect faults of a run, each with its time.
#[derive(Clone, Debug, Default)]
pub(super) struct SuspectFaults(Vec<(Time, Fault)>);

impl SuspectFaults {
    /// Records a fault, or forgets the outages that a repair ends. A redundant fault is recorded
    /// too, because it would take effect in a run without the earlier one.
    pub(super) fn record(&mut self, time: Time, fault: &Fault, outcome: Outcome) {
        if Suspect::of(fault).is_some() {
            self.0.push((time, fault.clone()));
        } else if outcome == Outcome::TookEffect {
            self.0.retain(|(_, earlier)| !repairs(fault, earlier));
        }
    }

    /// Returns the faults of one kind, or `None` if there are none.
    pub(super) fn of_kind(&self, kind: Suspect) -> Option<SuspectFaults> {
        let faults = self.0.iter().filter(|(_, fault)| Suspect::of(fault) == Some(kind));
        Some(SuspectFaults(faults.cloned().collect())).filter(|found| !found.0.is_empty())
    }

    /// Whether `intervention`, which is due at `time`, is one of these faults. An equal fault at an
    /// earlier time is not, because it has been repaired.
    pub(super) fn contains<P: Protocol>(&self, time: Time, intervention: &Intervention<P>) -> bool {
        let Intervention::Fault(fault) = intervention else { return false };
        self.0.iter().any(|(since, suspect)| suspect == fault && *since <= time)
    }
}

/// Whether `intervention` is a fault, and neither a request nor a repair.
pub(super) fn is_harmful<P: Protocol>(intervention: &Intervention<P>) -> bool {
    match intervention {
        Intervention::Command(..) => false,
        Intervention::Fault(fault) => Suspect::of(fault).is_some(),
        Intervention::MessageFault(_, fault) => *fault != MessageFault::Deliver,
    }
}

/// Returns the subsets of `faults` to leave out in turn: all, each one, and all but each one.
pub(super) fn omissions(faults: &[u32]) -> Vec<Vec<u32>> {
    let mut subsets = vec![faults.to_vec()];
    for fault in faults.iter().take(SINGLE_FAULTS_MAX) {
        let others = faults.iter().copied().filter(|other| other != fault).collect();
        for subset in [vec![*fault], others] {
            if !subsets.contains(&subset) {
                subsets.push(subset);
            }
        }
    }
    subsets.retain(|subset| !subset.is_empty());
    subsets
}

/// Whether `repair` ends the outage that `fault` began.
fn repairs(repair: &Fault, fault: &Fault) -> bool {
    match (repair, fault) {
        (Fault::Heal, Fault::Cut(_)) => true,
        (Fault::Resume(node), Fault::Pause(other))
        | (
            Fault::Restart(node),
            Fault::Crash(other) | Fault::CrashAfter(other, _) | Fault::Pause(other),
        ) => node == other,
        _ => false,
    }
}
