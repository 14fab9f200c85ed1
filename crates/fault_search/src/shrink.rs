//! Shortens a failing run by delta debugging. It removes ever smaller groups of interventions,
//! simplifies the remaining ones, and closes the gaps between them. It ends when removing any one
//! intervention makes the failure go away.

use super::judge::{Failure, Judge};
use super::requests::{with_earlier_verb, with_usual_number};
use super::scenario::Scenario;
use lesson::AnyLesson;
use lesson::link::intervention::{AnyIntervention, CommandSpec};
use lesson::run::trial::TrialRunner;
use sim::fault::{MessageFault, MessageName};
use sim::time::Time;

/// Pairs are removed only from runs with at most this many interventions.
const PAIRS_UP_TO: usize = 16;
/// Gaps of less than this many microseconds are left as they are.
const GAP_MIN: u64 = 2_000;
/// Maximum number of times that the gaps are halved.
const GAP_ROUNDS: u32 = 5;

/// A way to make a run simpler.
#[derive(Copy, Clone)]
enum Pass {
    /// Remove this many adjacent interventions.
    Remove(usize),
    /// Remove two interventions, such as a fault and its repair.
    RemovePair,
    /// Remove one intervention, and aim the later faults at earlier messages.
    RemoveAndAim,
    /// Replace a fault or a request with a plainer one.
    Simplify,
    /// Remove one node from the side of a partition.
    Narrow,
    /// Halve the wait before an intervention.
    CloseGap,
}

/// A failing run that is being shortened.
pub(super) struct Shrinker {
    pub(super) run: Scenario,
    pub(super) failure: Failure,
    pass: Pass,
    /// The next position that the pass tries.
    position: usize,
    /// Whether the run has changed since single interventions were last removed.
    has_changed: bool,
    gap_rounds: u32,
    /// The time by which the cluster has started up.
    ready: Time,
    commands: Vec<CommandSpec>,
    /// Number of nodes of each partition that `Pass::Narrow` tries to remove.
    group_max: usize,
}

impl Shrinker {
    pub(super) fn new(lesson: &dyn AnyLesson, run: Scenario, failure: Failure) -> Shrinker {
        Shrinker {
            pass: Pass::Remove(run.interventions.len().div_ceil(2).max(1)),
            position: 0,
            has_changed: false,
            gap_rounds: 0,
            ready: lesson.play_setup().opens_at,
            commands: lesson.commands(&lesson.params().resolve(&run.base.params).0),
            run,
            failure,
            group_max: 0,
        }
    }

    /// Also removes nodes from partitions.
    pub(super) fn narrowing_partitions(self) -> Shrinker {
        Shrinker { group_max: self.run.cast.len(), ..self }
    }

    /// Tries at most one simpler run. Returns false once there is nothing left to try.
    pub(super) fn step(&mut self, trial: &mut dyn TrialRunner, judge: &Judge<'_>) -> bool {
        if self.position >= self.positions() {
            return self.next_pass();
        }
        let simpler =
            self.candidate().map(|interventions| self.run.with_interventions(interventions));
        let failure = simpler.and_then(|run| {
            let breach = judge.repeats(trial, &run, &self.failure, self.deadline())?;
            Some((run, breach))
        });
        if failure.is_none() || matches!(self.pass, Pass::CloseGap) {
            self.position += if let Pass::Remove(count) = self.pass { count } else { 1 };
        }
        if let Some((run, breach)) = failure {
            (self.run, self.failure.breach, self.has_changed) = (run, breach, true);
        }
        true
    }

    /// Returns the time by which a simpler run must fail. Most attempts do not fail at all, and
    /// would go on for long. The last removals wait for the end, so that the result is minimal.
    fn deadline(&self) -> Time {
        let is_last =
            matches!(self.pass, Pass::Remove(1)) && self.run.interventions.len() <= PAIRS_UP_TO;
        let time = self.failure.breach.time.0;
        Time(if is_last || self.failure.breach.is_judged_at_end {
            u64::MAX
        } else {
            time + time / 4
        })
    }

    fn positions(&self) -> usize {
        let count = self.run.interventions.len();
        match self.pass {
            Pass::RemovePair if count > PAIRS_UP_TO => 0,
            Pass::RemovePair => count * count,
            Pass::RemoveAndAim | Pass::Simplify => count * 2,
            Pass::Narrow => count * self.group_max,
            Pass::CloseGap if self.gap_rounds > GAP_ROUNDS => 0,
            Pass::Remove(_) | Pass::CloseGap => count,
        }
    }

    fn next_pass(&mut self) -> bool {
        self.position = 0;
        self.pass = match self.pass {
            Pass::Remove(1) => Pass::RemovePair,
            Pass::Remove(count) => Pass::Remove(count.div_ceil(2)),
            Pass::RemovePair => Pass::RemoveAndAim,
            Pass::RemoveAndAim => Pass::Simplify,
            Pass::Simplify => Pass::Narrow,
            Pass::Narrow => {
                self.gap_rounds += 1;
                Pass::CloseGap
            }
            Pass::CloseGap if std::mem::take(&mut self.has_changed) => Pass::Remove(1),
            Pass::CloseGap => return false,
        };
        true
    }

    /// Returns the interventions of the next run to try, or `None` if this position has none.
    fn candidate(&self) -> Option<Vec<(Time, AnyIntervention)>> {
        let (mut interventions, at) = (self.run.interventions.clone(), self.position);
        let count = interventions.len();
        match self.pass {
            Pass::Remove(group) => drop(interventions.drain(at..count.min(at + group))),
            Pass::RemovePair if at / count >= at % count => return None,
            Pass::RemovePair => {
                interventions.remove(at % count);
                interventions.remove(at / count);
            }
            Pass::RemoveAndAim => {
                interventions.remove(at / 2);
                let later = interventions[at / 2..].iter_mut();
                let aimed = later
                    .filter_map(|(_, intervention)| aim_earlier(intervention, 1 + at as u32 % 2));
                if aimed.count() == 0 {
                    return None;
                }
            }
            Pass::Simplify => {
                let (_, intervention) = &mut interventions[at / 2];
                *intervention = match at % 2 {
                    0 => plainer_fault(intervention)
                        .or_else(|| with_earlier_verb(intervention, &self.commands)),
                    _ => with_usual_number(intervention, &self.commands),
                }?;
            }
            Pass::Narrow => {
                remove_node(&mut interventions[at / self.group_max].1, at % self.group_max)?
            }
            Pass::CloseGap => close_gap(&mut interventions, at, self.ready)?,
        }
        Some(interventions)
    }
}

/// Removes the node at `index` from the first group of a partition, if others remain.
fn remove_node(intervention: &mut AnyIntervention, index: usize) -> Option<()> {
    let AnyIntervention::Partition(groups) = intervention else { return None };
    let nodes = groups.first_mut()?;
    (index < nodes.len() && nodes.len() > 1).then(|| drop(nodes.remove(index)))
}

/// Aims a message fault at the message `by` places earlier on the same connection.
fn aim_earlier(intervention: &mut AnyIntervention, by: u32) -> Option<()> {
    let AnyIntervention::MessageFault(MessageName { ordinal, .. }, _) = intervention else {
        return None;
    };
    (*ordinal > by).then(|| *ordinal -= by)
}

/// Returns a fault that is easier to follow than `intervention`, and may have the same effect.
fn plainer_fault(intervention: &AnyIntervention) -> Option<AnyIntervention> {
    Some(match intervention {
        AnyIntervention::MessageFault(name, MessageFault::Hold | MessageFault::Delay(_)) => {
            AnyIntervention::MessageFault(*name, MessageFault::Drop)
        }
        AnyIntervention::CrashAfter(node, _) | AnyIntervention::Pause(node) => {
            AnyIntervention::Crash(node.clone())
        }
        AnyIntervention::CutConnections(from, _) => AnyIntervention::partition(from.clone()),
        _ => return None,
    })
}

/// Moves the interventions from `first` on earlier, by half of the wait before them.
fn close_gap(
    interventions: &mut [(Time, AnyIntervention)],
    first: usize,
    ready: Time,
) -> Option<()> {
    let before = interventions[..first].last().map_or(ready, |(time, _)| *time);
    let gap = interventions[first].0.0.checked_sub(before.0)?;
    let by = (gap >= GAP_MIN * 2).then_some(gap / 2 / 1_000 * 1_000)?;
    for (time, _) in &mut interventions[first..] {
        *time = Time(time.0.checked_sub(by)?);
    }
    Some(())
}
