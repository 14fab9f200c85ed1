//! The failover manager, which replaces the leader when a person gives the command. It promotes the
//! node with the highest log position, breaks ties by name, and tells the users.
//!
//! Each failover starts a new epoch, a numbered period with at most one leader. The manager chooses
//! as soon as all nodes but one have reported their positions. When a user asks who leads, the
//! manager repeats the latest step of the failover, because any of its messages may have been lost.
//! It does not resume a failover that a crash has interrupted, and names no leader until the next.

use super::algorithm::Line;
use super::cast::{FIRST_LEADER, USERS};
use super::message::{Command, Message};
use super::note::Note;
use super::position::Position;
use super::protocol::Io;
use crate::LeaderFollower;
use sim::{Input, NodeId};
use std::cmp::Reverse;

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Manager {
    /// The latest epoch. It is on disk, so that no epoch gets two leaders.
    pub(crate) epoch: u32,
    /// The latest epoch for which a leader was chosen, and that leader. Also on disk.
    chosen: (u32, NodeId),
    /// The progress of the latest failover, in memory.
    pub(crate) phase: Phase,
    /// Whether a crash has interrupted a failover, which the restart has yet to report.
    is_interrupted: bool,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) enum Phase {
    Idle,
    /// The positions that replicas have reported, in order of arrival.
    Collecting(Vec<(NodeId, Position)>),
    Promoted(NodeId),
}

impl Manager {
    pub(crate) fn new() -> Manager {
        Manager { epoch: 1, chosen: (1, FIRST_LEADER), phase: Phase::Idle, is_interrupted: false }
    }

    /// Returns the state that survives a crash. An interrupted failover must be started again.
    pub(crate) fn restarted(&self) -> Manager {
        let is_interrupted = matches!(self.phase, Phase::Collecting(_));
        Manager { phase: Phase::Idle, is_interrupted, ..*self }
    }

    pub(crate) fn step(
        &mut self,
        config: &LeaderFollower,
        input: Input<LeaderFollower>,
        io: &mut Io<'_>,
    ) {
        match input {
            Input::Boot if self.is_interrupted => {
                self.is_interrupted = false;
                io.note(Note::Interrupted { epoch: self.epoch });
            }
            Input::Command(Command::Failover) => self.start_epoch(config, io),
            Input::Message { from, message: Message::Report { epoch, end } }
                if epoch == self.epoch =>
            {
                self.collect(config, from, end, io);
            }
            Input::Message { from, message: Message::WhoLeads } => self.repeat(config, from, io),
            _ => {}
        }
    }

    /// Answers `user`, who asks who leads. Nodes ignore what they have already heard.
    fn repeat(&self, config: &LeaderFollower, user: NodeId, io: &mut Io<'_>) {
        io.line(Line::Repeat);
        if let Phase::Collecting(reports) = &self.phase {
            let is_silent = |id: &NodeId| reports.iter().all(|(replica, _)| replica != id);
            for replica in config.replicas().filter(is_silent) {
                io.send(replica, Message::NewEpoch { epoch: self.epoch });
            }
            return;
        }
        let (epoch, leader) = self.chosen;
        if epoch < self.epoch {
            // The leader of an earlier epoch may have stepped down for the interrupted failover.
            return io.note(Note::NamesNoLeader { epoch: self.epoch });
        }
        if epoch > 1 {
            io.send(leader, Message::Promote { epoch });
        }
        io.send(user, Message::NewLeader { epoch, leader });
    }

    fn start_epoch(&mut self, config: &LeaderFollower, io: &mut Io<'_>) {
        io.line(Line::NewEpoch);
        self.epoch += 1;
        self.phase = Phase::Collecting(Vec::new());
        io.note(Note::StartedEpoch { epoch: self.epoch });
        for replica in config.replicas() {
            io.send(replica, Message::NewEpoch { epoch: self.epoch });
        }
    }

    fn collect(&mut self, config: &LeaderFollower, from: NodeId, end: Position, io: &mut Io<'_>) {
        let Phase::Collecting(reports) = &mut self.phase else { return };
        io.line(Line::Collect);
        if reports.iter().all(|(replica, _)| *replica != from) {
            reports.push((from, end));
        }
        if reports.len() < config.followers().into() {
            return;
        }
        // Ties go to the first node by name.
        let newest = reports.iter().max_by_key(|(replica, end)| (*end, Reverse(*replica)));
        let (leader, end) = *newest.filter(|_| io.line(Line::PromoteNewest)).unwrap_or(&reports[0]);
        io.line(Line::Promote);
        (self.phase, self.chosen) = (Phase::Promoted(leader), (self.epoch, leader));
        io.note(Note::Chose { replica: leader, end });
        io.send(leader, Message::Promote { epoch: self.epoch });
        for user in USERS {
            io.send(user, Message::NewLeader { epoch: self.epoch, leader });
        }
    }
}
