//! Changing who votes, one node at a time (Ongaro 2014, 4.1 to 4.3).
//!
//! ```text
//! add D     ──▶ D copies the log ──▶ an entry of this term is committed, ──▶ the new set is an
//! remove E  ───────────────────────▶ and so is the last change               entry, and counts
//! ```
//!
//! A node goes by the last set in its log as soon as it is there. So the entry that adds a node is
//! committed with the vote of that node, and a leader that removes itself commits the entry without
//! its own. Two sets that differ by one node have no majorities that are disjoint.

use super::algorithm::Line;
use super::log::What;
use super::message::{Course, Message, Note, Why};
use super::state::{Role, Server};
use super::voters::{Change, Learner, Seat, Voters};
use super::{Raft, Replication};
use crate::sim::{Context, NodeId, World};

/// So many rounds a node may take to copy the log.
const ROUNDS: u8 = 10;

impl Raft {
    /// The nodes that vote at first. The others stand by.
    pub(super) fn founders(&self) -> Voters {
        Voters::first(self.nodes.saturating_sub(self.standby).max(1))
    }

    /// The nodes whose votes this one counts: those of the last set in its log, committed or not,
    /// or else in its snapshot.
    pub fn voters(&self, s: &Server) -> Voters {
        let last = s.log.voters().map(|(_, voters)| voters);
        last.or(s.snapshot.machine.voters.0).unwrap_or(self.founders())
    }

    /// All of them but this node.
    pub(super) fn electors(&self, s: &Server, me: NodeId) -> impl Iterator<Item = NodeId> + use<> {
        self.voters(s).iter().filter(move |id| *id != me)
    }

    /// Whether a node may stand for election. One that is not in the last set may as long as it
    /// does not know that set to be committed: it may be the only one that can win (figure 4.6).
    pub(super) fn may_stand(&self, s: &Server, me: NodeId) -> bool {
        let is_open = s.log.voters().is_some_and(|(index, _)| index > s.commit);
        is_open || self.voters(s).has(me)
    }

    /// A person asks this node for a change. Who follows a leader passes it on.
    pub(super) fn asked_to_change(
        &self,
        s: &mut Server,
        change: Change,
        io: &mut Context<'_, Self>,
    ) {
        match s.leader(io.me()).filter(|leader| *leader != io.me()) {
            Some(leader) => {
                io.note(Note::Reconfigures { change, course: Course::PassedOn(leader) });
                io.send(leader, Message::Reconfigure { change });
            }
            None => self.take_change(s, change, io),
        }
    }

    /// A leader takes up a change, unless it comes to nothing.
    pub(super) fn take_change(&self, s: &mut Server, change: Change, io: &mut Context<'_, Self>) {
        let (voters, waits) = (self.voters(s), self.waits(s));
        let course = match &mut s.role {
            Role::Leader(lead) => {
                let queue = &mut lead.changes.0.queue;
                let planned = queue.iter().fold(voters, |all, next| all.after(*next));
                let is_next = queue.is_empty();
                match change {
                    _ if planned.after(change) != planned => {
                        queue.push(change);
                        match waits {
                            None if is_next => return,
                            None if !self.keeps(Line::OneChange) => return,
                            None => Course::AfterLastChange,
                            Some(course) => course,
                        }
                    }
                    Change::Remove(id) if planned.has(id) => Course::LastVoter,
                    _ => Course::NotNeeded,
                }
            }
            _ if self.replication == Replication::None => Course::NoVotes,
            _ => Course::NoLeader,
        };
        match course {
            Course::AfterOwnCommit => io.line(Line::CommitFirst),
            Course::AfterLastChange => io.line(Line::OneChange),
            _ => false,
        };
        io.note(Note::Reconfigures { change, course });
    }

    /// What a leader waits for before it changes who votes, if there is anything.
    ///
    /// An entry of its own term is committed only by a majority of the set before, so that no
    /// change of an earlier leader, of which this one knows nothing, can still come to count
    /// (Ongaro 2015, on the mailing list of Raft).
    fn waits(&self, s: &Server) -> Option<Course> {
        let is_open = s.log.voters().is_some_and(|(index, _)| index > s.commit);
        let is_new = s.log.term(s.commit) != Some(s.term);
        if is_open && self.keeps(Line::OneChange) {
            return Some(Course::AfterLastChange);
        }
        (is_new && self.keeps(Line::CommitFirst)).then_some(Course::AfterOwnCommit)
    }

    /// A leader makes the changes that are due, and leaves when it does not vote any longer.
    pub(super) fn change_voters(&self, s: &mut Server, io: &mut Context<'_, Self>) {
        if s.lead().is_none() {
            return;
        }
        if !self.may_stand(s, io.me()) {
            io.line(Line::Leave);
            return self.step_down(s, Why::Removed, io);
        }
        while let Some(change) = s.lead().and_then(|lead| lead.changes.0.queue.first().copied()) {
            let voters = self.voters(s).after(change);
            // An earlier change was given up, and this one was queued on top of it.
            if voters == self.voters(s) {
                let course = match change {
                    Change::Remove(id) if voters.has(id) => Course::LastVoter,
                    _ => Course::NotNeeded,
                };
                io.note(Note::Reconfigures { change, course });
                s.forget_change();
                continue;
            }
            if let Change::Add(node) = change
                && !self.has_copied(s, node, io)
            {
                return;
            }
            if self.waits(s).is_some() {
                return;
            }
            if matches!(change, Change::Add(_)) {
                io.line(Line::CopyFirst);
            }
            io.line(Line::CommitFirst);
            io.line(Line::OneChange);
            io.line(Line::NewVoters);
            s.forget_change();
            self.put(s, What::Voters(voters), io);
        }
    }

    /// Whether a node that is to be added has copied the log: all of it, or what was there when a
    /// round began that took less than an election timeout.
    fn has_copied(&self, s: &mut Server, node: NodeId, io: &mut Context<'_, Self>) -> bool {
        let (now, last) = (io.stopwatch(), s.log.last().index);
        let Role::Leader(lead) = &mut s.role else { return false };
        let Some(learner) = &mut lead.changes.0.learner else {
            let change = Change::Add(node);
            if !io.line(Line::CopyFirst) {
                return true;
            }
            let (round, until) = (1, last);
            let learner = Learner { node, round, until, began: now, matched: None, since: now };
            lead.changes.0.learner = Some(learner);
            io.note(Note::Reconfigures { change, course: Course::CopiesFirst });
            self.write_to(s, node, io);
            return false;
        };
        let matched = lead.peers.get(&node).and_then(|peer| peer.matched);
        if matched < Some(learner.until) {
            return false;
        }
        if matched >= Some(last) || now.since(learner.began) < self.election {
            return true;
        }
        (learner.round, learner.until, learner.began) = (learner.round + 1, last, now);
        if learner.round > ROUNDS {
            self.give_up(s, node, io);
        }
        false
    }

    /// A leader gives up on a node that has copied nothing more for an election timeout.
    pub(super) fn watch_learner(&self, s: &mut Server, io: &mut Context<'_, Self>) {
        let now = io.stopwatch();
        let Role::Leader(lead) = &mut s.role else { return };
        let Some(learner) = &mut lead.changes.0.learner else { return };
        let matched = lead.peers.get(&learner.node).and_then(|peer| peer.matched);
        if matched > learner.matched {
            (learner.matched, learner.since) = (matched, now);
        } else if matched < Some(learner.until) && now.since(learner.since) >= self.election_most {
            let node = learner.node;
            self.give_up(s, node, io);
        }
    }

    fn give_up(&self, s: &mut Server, node: NodeId, io: &mut Context<'_, Self>) {
        s.forget_change();
        if let Role::Leader(lead) = &mut s.role {
            lead.peers.remove(&node);
        }
        io.note(Note::Reconfigures { change: Change::Add(node), course: Course::NoProgress });
    }

    /// A node's log has changed, and perhaps with it who votes, which were these `before`.
    pub(super) fn go_by_voters(&self, s: &mut Server, before: Voters, io: &mut Context<'_, Self>) {
        let voters = self.voters(s);
        if voters != before {
            io.note(Note::Counts { voters });
            self.wait(s, io);
        }
    }

    /// Who votes, for the audience: by the log that is most up to date.
    pub(super) fn electorate(&self, world: &World<Raft>) -> Voters {
        if !world.history().has_changed_voters() {
            return self.founders();
        }
        let servers = self.servers().filter_map(|id| world.node(id).server());
        let latest = servers.max_by_key(|server| server.log.last());
        latest.map_or(self.founders(), |server| self.voters(server))
    }

    /// What a node is to its cluster.
    pub(super) fn seat(&self, world: &World<Raft>, id: NodeId) -> Seat {
        let copies = |leader: NodeId| {
            let lead = world.node(leader).server().and_then(Server::lead);
            let learner = lead.and_then(|lead| lead.changes.0.learner);
            learner.is_some_and(|learner| learner.node == id)
        };
        if self.electorate(world).has(id) {
            Seat::Votes
        } else if self.servers().any(copies) {
            Seat::Copies
        } else if self.founders().has(id) || world.history().has_voted(id) {
            Seat::Removed
        } else {
            Seat::StandsBy
        }
    }
}

impl Server {
    /// The first change that a leader was asked for is made, or will not be.
    fn forget_change(&mut self) {
        if let Role::Leader(lead) = &mut self.role {
            lead.changes.0.queue.remove(0);
            lead.changes.0.learner = None;
        }
    }
}
