//! Tells the reader's crash or cut. `effects.rs` says who carries on or waits, and `catch_up.rs`
//! how a node gets the same state again. The ending says what that meant for the hot machine.

mod catch_up;
mod effects;

use super::Run;
use super::facts::cluster::{leaders, steps};
use crate::Replication;
use crate::engine::machine::{Action, Status};
use crate::engine::message::Note;
use lesson::live::duration;
use lesson::telling::{Outage, Recovery, Telling};
use pieces::causes::noun_for_node;
use sim::{NodeId, Span, Time};

/// The largest delay of the shutdown that random message delays explain.
const CHANCE: Span = Span::ms(30);

struct Case<'c> {
    run: &'c Run<'c>,
    outage: &'c Outage<'c>,
    /// The missing node that the story follows. A leader comes before the others.
    node: Option<NodeId>,
    was_leader: bool,
}

pub(super) fn outage(run: &Run, outage: &Outage, story: &mut Telling) -> Option<Recovery> {
    let mut missing = outage.nodes.iter().copied().filter(|id| id.0 < run.settings.nodes);
    let leaders = leaders(run, outage.start.saturating_sub(1));
    let leader = missing.clone().find(|id| leaders.has(*id));
    let case = Case { run, outage, node: leader.or(missing.next()), was_leader: leader.is_some() };
    case.tell_effects(story);
    let Some(end) = outage.end else {
        let waiting = case.backlog(story.last_told_event().max(outage.start));
        return Some(Recovery::Pending { effects: &[], waiting });
    };
    case.tell_catch_up(story, end);
    let settled = shutdown(run).map_or(end, |(event, _)| event);
    Some(outage.recovery(story, settled, &case.cost(), &case.lesson(end)))
}

/// Returns the event and the time at which a node first shuts the machine down.
fn shutdown(run: &Run) -> Option<(u32, Time)> {
    let stops = steps(run, &|it| matches!(it, Note::Machine { status: Status::ShutDown, .. }));
    stops.first().map(|step| (step.at, run.trace.record(step.at).time))
}

fn request_noun(action: Action) -> &'static str {
    match action {
        Action::Alert => "alert",
        Action::Reading(..) => "reading",
        Action::Read | Action::Reset => "request",
    }
}

impl Case<'_> {
    fn is_replicated(&self) -> bool {
        self.run.settings.replication == Replication::Raft
    }

    fn has_majority(&self, event: u32) -> bool {
        self.run.at(event, |now| self.run.settings.has_majority(now.world))
    }

    /// Whether some fault up to the repair at `end` leaves no majority.
    fn has_lost_majority(&self, end: u32) -> bool {
        let mut starts = self.run.trace.fault_intervals.iter().map(|it| it.start_event);
        starts.any(|at| (self.outage.start..end).contains(&at) && !self.has_majority(at))
    }

    fn cost(&self) -> String {
        let noun = self.outage.noun;
        let usual = Run::read(self.outage.baseline, shutdown).flatten();
        match (shutdown(self.run), usual) {
            (None, _) => "No alert takes effect, so the machine is not shut down.".to_string(),
            (Some((_, time)), Some((_, usual))) if time > usual.after(CHANCE) => format!(
                "The machine was [[shut down]] {} later than without your {noun}.",
                duration(time.since(usual))
            ),
            (Some((event, _)), _) if event < self.outage.start => {
                format!("The machine was [[shut down]] before your {noun}.")
            }
            _ => format!("The machine was [[shut down]] about as early as without your {noun}."),
        }
    }

    fn lesson(&self, end: u32) -> String {
        let raft = self.run.settings;
        let lesson = match (self.node, self.outage.nodes.first()) {
            (None, Some(id)) if *id >= raft.stream() => {
                return format!("The nodes do not depend on {}.", noun_for_node(self.run, *id));
            }
            (None, _) => "The nodes can act only on the inputs that reach them.",
            _ if !self.is_replicated() => {
                "Without replication, no node passes on an input that another one has missed."
            }
            _ if self.has_lost_majority(end) => {
                "Without a majority, Raft waits rather than risk two different decisions."
            }
            (Some(id), _) if self.was_leader && self.follows_again(id, end).is_some() => {
                "An old leader returns as a follower, and takes the new leader's log."
            }
            (Some(id), _) if self.outage.has_crashed(id) => {
                "Applying the same log in the same order restores the same state."
            }
            _ => "A majority works without the other nodes, and its leader keeps the log for them.",
        };
        lesson.to_string()
    }
}
