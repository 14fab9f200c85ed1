//! Finds the failover of chapter 3 and its first further run, and what it does to Ana's change.

use super::requests::Request;
use super::{Run, leader_waits, status};
use crate::engine::cast::FIRST_LEADER;
use crate::engine::message::Message;
use crate::engine::note::Note;
use crate::engine::position::Position;
use lesson::run::trace::RecordKind;
use sim::{NodeId, Status};

pub(crate) struct Failover {
    pub(crate) leader: NodeId,
    /// The event at which `leader` starts to lead.
    pub(crate) promoted: u32,
    /// The end of its log at that event.
    pub(crate) inherited: Position,
    /// The node and the position of each report that the manager gets.
    reports: Vec<(NodeId, Position)>,
}

/// The effect of a failover on Ana's change.
#[derive(Copy, Clone, PartialEq, Eq)]
pub(crate) enum Fate {
    /// It was confirmed, but the new leader lacks it.
    Lost,
    /// It survives, because the old leader waited for a copy.
    Safe,
    /// It survives, although the old leader did not wait.
    Lucky,
    UnconfirmedAndKept,
    UnconfirmedAndGone,
}

impl Failover {
    /// Returns the first failover, if it replaces the first leader.
    pub fn find(run: &Run) -> Option<Failover> {
        let (promoted, inherited) = run.find_note_from(0, |note| match note {
            Note::Promoted { epoch: 2, inherited } => Some(*inherited),
            _ => None,
        })?;
        let leader = run.trace.record(promoted).node.filter(|id| *id != FIRST_LEADER)?;
        let reports = run.end.deliveries().filter_map(|(_, sent)| match sent.message {
            Message::Report { epoch: 2, end } => Some((sent.from, *end)),
            _ => None,
        });
        Some(Failover { leader, promoted, inherited, reports: reports.collect() })
    }

    pub(crate) fn keeps_change(&self) -> bool {
        self.inherited > Position::START
    }

    /// Whether exactly two nodes report, and both have the same position.
    pub(crate) fn is_tie_of_two(&self) -> bool {
        matches!(self.reports[..], [(one, end), (other, same)] if one != other && end == same)
    }

    pub fn fate(&self, run: &Run, save: &Request) -> Fate {
        match (save.is_confirmed_by(run.trace.last()), self.keeps_change()) {
            (true, false) => Fate::Lost,
            (true, true) if leader_waits(run) => Fate::Safe,
            (true, true) => Fate::Lucky,
            (false, true) => Fate::UnconfirmedAndKept,
            (false, false) => Fate::UnconfirmedAndGone,
        }
    }

    /// Returns the event at which the first leader restarts after the promotion.
    pub(crate) fn old_leaders_restart(&self, run: &Run) -> Option<u32> {
        (self.promoted..=run.trace.last()).find(|event| {
            run.trace.record(*event).kind == RecordKind::Fault
                && status(run, FIRST_LEADER, *event) == Status::Up
                && status(run, FIRST_LEADER, event - 1) == Status::Down
        })
    }
}
