//! Finds the partition of chapter 3, and the alert that is stuck on its smaller side.

use super::cluster::{Step, acknowledged, next_win, nodes_of, reached, steps, until};
use super::requests::{Append, Request};
use crate::engine::machine::Action;
use crate::engine::message::{Note, Why};
use crate::engine::voters::{Change, Voters};
use crate::story::Run;
use lesson::run::trace::{FaultInterval, FaultIntervalKind};

/// The partition during which a sensor raises the alert.
pub(crate) struct Partition {
    pub(crate) at: u32,
    /// The event that restores all connections.
    pub(crate) healed: u32,
    pub(crate) alert: Request,
}

impl Partition {
    pub(crate) fn find(run: &Run) -> Option<Partition> {
        let alert = Request::first(run, Action::Alert)?;
        let ordered = alert.ordered(run);
        let cuts = run.trace.fault_intervals.iter().filter(|it| cut_size(it) > 0);
        // The reader may have cut a few connections too.
        let at = cuts
            .clone()
            .filter(|cut| cut.start_event < ordered)
            .max_by_key(|cut| cut_size(cut))?
            .start_event;
        let covers = |cut: &FaultInterval, event| {
            cut.start_event <= event && cut.end_event.is_none_or(|to| event < to)
        };
        let healed =
            (at..=run.trace.last()).find(|it| !cuts.clone().any(|cut| covers(cut, *it)))?;
        (ordered < healed).then_some(Partition { at, healed, alert })
    }
}

/// Returns the number of connections that `interval` cuts.
fn cut_size(interval: &FaultInterval) -> usize {
    match &interval.kind {
        FaultIntervalKind::Cut(pairs) => pairs.len(),
        _ => 0,
    }
}

/// An alert that a leader has appended without reaching a majority.
pub(crate) struct Stuck {
    pub(crate) append: Append,
    /// The event by which the leader has counted the copies.
    pub(crate) counted: u32,
    /// The followers that have a copy.
    pub(crate) followers: Voters,
    /// The event at which CheckQuorum deposes the leader.
    pub(crate) steps_down: Option<u32>,
}

impl Stuck {
    pub(crate) fn find(run: &Run, partition: &Partition) -> Option<Stuck> {
        let Partition { alert, healed, .. } = *partition;
        let append = *alert.appends(run, healed).first()?;
        let deposed = steps(run, &|it| matches!(it, Note::StepsDown { why: Why::NoQuorum, .. }));
        let mut deposed = until(&deposed, healed).iter().filter(|it| it.node == append.node);
        let steps_down = deposed.find(|step| step.at > append.at).map(|step| step.at);
        let replaced = next_win(run, append.at).map_or(healed, |win| win.at);
        let end = steps_down.unwrap_or(healed).min(replaced);
        let copies = alert.copies(run);
        let copies = until(&copies, end);
        let count = |copy: &Step| {
            let reply = acknowledged(run, copy.at, copy.node, append.index);
            reply.filter(|at| *at < end).unwrap_or(copy.at)
        };
        let saves = steps(run, &|note| matches!(note, Note::Saved { .. }));
        let saved =
            until(&saves, end).iter().find(|it| it.node == append.node && it.at > append.at);
        let counted = copies.iter().chain(saved).map(count).max().unwrap_or(append.at);
        let followers = nodes_of(run, copies).after(Change::Remove(append.node));
        let side = 1 + reached(run, counted, append.node).with(followers).count();
        let is_minority = side < run.settings.initial_voters().majority();
        is_minority.then_some(Stuck { append, counted, followers, steps_down })
    }

    pub(crate) fn holders(&self) -> Voters {
        self.followers.after(Change::Add(self.append.node))
    }
}
