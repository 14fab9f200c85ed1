//! Shortens a failing run by delta debugging. It removes ever smaller groups of interventions,
//! simplifies the remaining ones, and closes the gaps between them. It ends when removing any one
//! intervention makes the failure go away.

use super::finding::Finding;
use super::judge::{Failure, Judge};
use super::requests::{with_earlier_verb, with_usual_number};
use crate::lesson::AnyLesson;
use crate::link::Link;
use crate::link::intervention::{CommandSpec, split_time};
use crate::run::trial::Trial;
use crate::sim::time::Time;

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
    pub(super) link: Link,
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
    pub(super) fn new(lesson: &dyn AnyLesson, link: Link, failure: Failure) -> Shrinker {
        Shrinker {
            pass: Pass::Remove(link.acts.len().div_ceil(2).max(1)),
            position: 0,
            has_changed: false,
            gap_rounds: 0,
            ready: lesson.play_setup().opens_at,
            commands: lesson.commands(&lesson.params().resolve(&link.params).0),
            link,
            failure,
            group_max: 0,
        }
    }

    /// Also removes nodes from partitions, in a cluster of `nodes` nodes.
    pub(super) fn narrowing_partitions(self, nodes: usize) -> Shrinker {
        Shrinker { group_max: nodes, ..self }
    }

    pub(super) fn finding(&self, lesson: &dyn AnyLesson) -> Finding {
        Finding::new(lesson, &self.link, &self.failure.breach)
    }

    /// Tries at most one simpler run. Returns false once there is nothing left to try.
    pub(super) fn step(&mut self, trial: &mut dyn Trial, judge: &Judge<'_>) -> bool {
        if self.position >= self.positions() {
            return self.next_pass();
        }
        let simpler = self.candidate().map(|acts| Link { acts, ..self.link.clone() });
        let failure = simpler.and_then(|link| {
            let breach = judge.repeats(trial, &link, &self.failure, self.deadline())?;
            Some((link, breach))
        });
        if failure.is_none() || matches!(self.pass, Pass::CloseGap) {
            self.position += if let Pass::Remove(count) = self.pass { count } else { 1 };
        }
        if let Some((link, breach)) = failure {
            (self.link, self.failure.breach, self.has_changed) = (link, breach, true);
        }
        true
    }

    /// Returns the time by which a simpler run must fail. Most attempts do not fail at all, and
    /// would go on for long. The last removals wait for the end, so that the result is minimal.
    fn deadline(&self) -> Time {
        let is_last = matches!(self.pass, Pass::Remove(1)) && self.link.acts.len() <= PAIRS_UP_TO;
        let time = self.failure.breach.time.0;
        Time(if is_last || self.failure.breach.is_final { u64::MAX } else { time + time / 4 })
    }

    fn positions(&self) -> usize {
        let count = self.link.acts.len();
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
    fn candidate(&self) -> Option<Vec<String>> {
        let (mut acts, at) = (self.link.acts.clone(), self.position);
        let count = acts.len();
        match self.pass {
            Pass::Remove(group) => drop(acts.drain(at..count.min(at + group))),
            Pass::RemovePair if at / count >= at % count => return None,
            Pass::RemovePair => {
                acts.remove(at % count);
                acts.remove(at / count);
            }
            Pass::RemoveAndAim => {
                acts.remove(at / 2);
                let later = &mut acts[at / 2..];
                let aimed: Vec<_> = later.iter().map(|it| aimed_earlier(it, 1 + at % 2)).collect();
                aimed.iter().find(|it| it.is_some())?;
                for (text, aimed) in later.iter_mut().zip(aimed) {
                    *text = aimed.unwrap_or_else(|| text.clone());
                }
            }
            Pass::Simplify => {
                let (time, text) = split_time(&acts[at / 2])?;
                let plainer = match at % 2 {
                    0 => plainer_fault(text).or_else(|| with_earlier_verb(text, &self.commands)),
                    _ => with_usual_number(text, &self.commands),
                };
                acts[at / 2] = format!("{}.{}", time.exact(), plainer?);
            }
            Pass::Narrow => {
                let text = &mut acts[at / self.group_max];
                *text = without_node(text, at % self.group_max)?;
            }
            Pass::CloseGap => close_gap(&mut acts, at, self.ready)?,
        }
        Some(acts)
    }
}

/// Returns the partition `text` without the node at `index` of its group, if others remain.
fn without_node(text: &str, index: usize) -> Option<String> {
    let (time, group) = text.split_once(".split.")?;
    let mut nodes: Vec<&str> = group.split(',').collect();
    (index < nodes.len() && nodes.len() > 1).then(|| nodes.remove(index))?;
    Some(format!("{time}.split.{}", nodes.join(",")))
}

/// Returns a message fault that targets the message `by` places earlier on the same link.
fn aimed_earlier(text: &str, by: usize) -> Option<String> {
    let (time, rest) = split_time(text)?;
    let mut parts: Vec<String> = rest.split('.').map(String::from).collect();
    if !matches!(&*parts[0], "drop" | "dup" | "hold" | "deliver" | "delay") {
        return None;
    }
    let ordinal = parts.get(2)?.parse::<usize>().ok()?.checked_sub(by).filter(|it| *it > 0)?;
    parts[2] = ordinal.to_string();
    Some(format!("{}.{}", time.exact(), parts.join(".")))
}

/// Returns a fault that is easier to follow than `text`, and may have the same effect.
fn plainer_fault(text: &str) -> Option<String> {
    Some(match text.split('.').collect::<Vec<_>>()[..] {
        ["hold" | "delay", link, ordinal, ..] => format!("drop.{link}.{ordinal}"),
        ["crash", node, _] | ["pause", node] => format!("crash.{node}"),
        ["cut", sides] => format!("split.{}", sides.split_once('-')?.0),
        _ => return None,
    })
}

/// Moves the interventions from `first` on earlier, by half of the wait before them.
fn close_gap(acts: &mut [String], first: usize, ready: Time) -> Option<()> {
    let time_of = |text: &str| split_time(text).map(|(time, _)| time.0);
    let before = acts[..first].last().map_or(Some(ready.0), |text| time_of(text))?;
    let gap = time_of(&acts[first])?.checked_sub(before)?;
    let by = (gap >= GAP_MIN * 2).then_some(gap / 2 / 1_000 * 1_000)?;
    for text in &mut acts[first..] {
        let (time, rest) = split_time(text)?;
        *text = format!("{}.{rest}", Time(time.0 - by).exact());
    }
    Some(())
}
