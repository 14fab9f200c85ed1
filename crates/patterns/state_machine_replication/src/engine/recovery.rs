//! Crash recovery. A server restarts from its disk. If its log is damaged, it halts and reports the
//! damage. It rejoins after a repair.
//!
//! A node has two disks. One disk holds the node's term, its vote and the position of its last log
//! entry. The other disk holds the snapshot and the log, and can be damaged. A node that restarts
//! with a damaged log reports the damage to the operators, and halts until they give it a new disk.
//! The node then rejoins as a follower with an empty log.
//!
//! Such a node must not vote as if its log had always been empty, or it could help elect a
//! candidate that lacks committed entries. The node therefore remembers the position of the last
//! entry that it lost. It votes only for a candidate whose log is at least as up-to-date as that
//! position, and it does not campaign. Both restrictions end once the node has caught up.

use super::machine::Machine;
use super::message::{Message, Note, Snapshot, Timer};
use super::state::{Disk, Health, Role, Server};
use crate::{Raft, Replication};
use sim::Context;
use std::rc::Rc;

impl Raft {
    /// Rebuilds a server from its disk after a crash. An unreadable log is lost permanently.
    pub(crate) fn reboot(&self, before: &Server) -> Server {
        let mut disk = before.disk.clone();
        let mut role = Role::Follower(None);
        if disk.health == Health::Damaged {
            disk.lost = disk.lost.max(Some(disk.log.last()));
            (disk.log, disk.snapshot) = Default::default();
            disk.reports += 1;
            role = Role::Halted;
        }
        let Disk { term, vote, log, snapshot, .. } = &disk;
        let base = log.base().index;
        Server {
            term: *term,
            vote: *vote,
            log: log.clone(),
            snapshot: Rc::clone(snapshot),
            saved: log.last().index,
            role,
            commit: match self.replication {
                Replication::Raft => base,
                Replication::None => log.last().index,
            },
            applied: base,
            machine: snapshot.machine.clone(),
            disk,
            ..Server::new()
        }
    }

    /// Handles the first step after a start or restart.
    pub(crate) fn handle_boot(&self, s: &mut Server, io: &mut Context<'_, Self>) {
        if s.role == Role::Halted {
            io.note(Note::Unreadable { lost: s.disk.lost.unwrap_or_default() });
            return self.report_lost_log(s, io);
        }
        if s.disk != Disk::default() {
            let entries = s.log.entries().len() as u32;
            io.note(Note::Back { term: s.term, entries });
            self.record_restart(s, io);
        }
        if self.replication == Replication::Raft {
            self.reset_election_timer(s, io);
        }
    }

    /// Reports a lost log to the operators through the event stream, until acknowledged.
    pub(crate) fn report_lost_log(&self, s: &mut Server, io: &mut Context<'_, Self>) {
        if s.role == Role::Halted {
            io.send(self.stream(), Message::Report { number: s.disk.reports });
            io.arm(Timer::Report, self.retry);
        }
    }

    /// A halted node ignores every message except the acknowledgment of its report.
    pub(crate) fn receive_while_halted(
        &self,
        s: &Server,
        message: &Message,
        io: &mut Context<'_, Self>,
    ) {
        if *message == (Message::Reported { number: s.disk.reports }) {
            io.disarm(Timer::Report);
        }
    }

    /// Rejoins the cluster after an operator has installed a new, empty disk.
    pub(crate) fn repair(&self, s: &mut Server, io: &mut Context<'_, Self>) {
        if s.role != Role::Halted {
            return;
        }
        s.disk.health = Health::Sound;
        s.role = Role::Follower(None);
        s.machine = Machine::default();
        s.snapshot = Rc::new(Snapshot::default());
        s.mark_dirty(None);
        io.disarm(Timer::Report);
        self.record_restart(s, io);
        match self.replication {
            Replication::Raft => self.reset_election_timer(s, io),
            Replication::None => s.disk.lost = None,
        }
        io.note(Note::Repaired { lost: s.disk.lost.unwrap_or_default() });
    }

    /// Ends recovery once the new log is at least as up-to-date as the lost one. By then the node
    /// has recovered every committed entry that it lost.
    pub(crate) fn maybe_finish_recovery(&self, s: &mut Server, io: &mut Context<'_, Self>) {
        let last = s.disk.log.last();
        if s.role != Role::Halted && s.disk.lost.is_some_and(|lost| last >= lost) {
            s.disk.lost = None;
            io.note(Note::Restored { last });
        }
    }
}
