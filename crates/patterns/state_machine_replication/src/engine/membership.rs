//! Membership changes, which add or remove one voter at a time. Decides which nodes start on
//! standby, and when the leader queues, refuses or appends a change. Limits the time and the rounds
//! in which a new node must catch up. Says whether a removed node may still campaign.
//!
//! The set of voting nodes is called the configuration. The leader changes it by appending a new
//! configuration to the log (Ongaro 2014, 4.1 to 4.3).
//!
//! Before a node is added, it catches up on the log as a non-voting member (a Raft learner). The
//! leader appends a configuration only after the previous change is committed. The leader must also
//! have committed an entry of its own term.
//!
//! A node uses the latest configuration in its log as soon as that configuration is appended. So a
//! new node counts toward committing the entry that adds it. Likewise, a leader that removes itself
//! does not count toward committing its removal. Changing one node at a time is safe because
//! majorities of the old and the new configuration always overlap.

use super::algorithm::Line;
use super::log::Payload;
use super::message::{ChangeStatus, Message, Note, Why};
use super::state::{Role, Server};
use super::voters::{Change, Learner, MembershipStatus, Voters};
use crate::{Raft, Replication};
use sim::{Context, NodeId, World};

/// Maximum number of replication rounds for a learner to catch up.
const MAX_CATCH_UP_ROUNDS: u8 = 10;

impl Raft {
    /// Returns the initial voters. The remaining nodes are on standby.
    pub(crate) fn initial_voters(&self) -> Voters {
        Voters::first(self.nodes.saturating_sub(self.standby).max(1))
    }

    /// Returns this server's configuration: the latest one in its log, committed or not, or else
    /// the one in its snapshot.
    pub(crate) fn voters(&self, s: &Server) -> Voters {
        let last = s.log.voters().map(|(_, voters)| voters);
        last.or(s.snapshot.machine.voters.0).unwrap_or(self.initial_voters())
    }

    /// Returns the voters other than `me`.
    pub(crate) fn other_voters(
        &self,
        s: &Server,
        me: NodeId,
    ) -> impl Iterator<Item = NodeId> + use<> {
        self.voters(s).iter().filter(move |id| *id != me)
    }

    /// Whether a node may campaign. Besides voters, this includes nodes whose latest configuration
    /// is still uncommitted. A node that is being removed could be the only one that can win
    /// (Figure 4.6 of Ongaro's thesis).
    pub(crate) fn may_campaign(&self, s: &Server, me: NodeId) -> bool {
        let is_uncommitted = s.log.voters().is_some_and(|(index, _)| index > s.commit);
        is_uncommitted || self.voters(s).has(me)
    }

    /// Handles a user's membership change command. A follower forwards it to its leader.
    pub(crate) fn handle_change_command(
        &self,
        s: &mut Server,
        change: Change,
        io: &mut Context<'_, Self>,
    ) {
        match s.leader(io.me()).filter(|leader| *leader != io.me()) {
            Some(leader) => {
                io.note(Note::Reconfigures { change, course: ChangeStatus::PassedOn(leader) });
                io.send(leader, Message::Reconfigure { change });
            }
            None => self.enqueue_change(s, change, io),
        }
    }

    /// Queues a membership change on the leader. Emits a note if the change has to wait, or if it
    /// is dropped instead of queued.
    pub(crate) fn enqueue_change(
        &self,
        s: &mut Server,
        change: Change,
        io: &mut Context<'_, Self>,
    ) {
        let (voters, blocker) = (self.voters(s), self.change_blocker(s));
        let status = match &mut s.role {
            Role::Leader(lead) => {
                let queue = &mut lead.changes.0.queue;
                let planned = queue.iter().fold(voters, |all, next| all.after(*next));
                let is_next = queue.is_empty();
                match change {
                    _ if planned.after(change) != planned => {
                        queue.push(change);
                        match blocker {
                            None if is_next => return,
                            None if !self.is_enabled(Line::OneChange) => return,
                            None => ChangeStatus::AfterLastChange,
                            Some(status) => status,
                        }
                    }
                    Change::Remove(id) if planned.has(id) => ChangeStatus::LastVoter,
                    _ => ChangeStatus::NotNeeded,
                }
            }
            _ if self.replication == Replication::None => ChangeStatus::NoVotes,
            _ => ChangeStatus::NoLeader,
        };
        match status {
            ChangeStatus::AfterOwnCommit => io.line(Line::CommitFirst),
            ChangeStatus::AfterLastChange => io.line(Line::OneChange),
            _ => false,
        };
        io.note(Note::Reconfigures { change, course: status });
    }

    /// Returns the reason why a leader cannot append a membership change yet, if any.
    ///
    /// An earlier leader may have appended a change that this leader has not seen. So this leader
    /// must first commit an entry of its own term. Once a majority of the old configuration has
    /// that entry, the unseen change cannot take effect (Ongaro 2015, raft-dev mailing list).
    fn change_blocker(&self, s: &Server) -> Option<ChangeStatus> {
        let is_uncommitted = s.log.voters().is_some_and(|(index, _)| index > s.commit);
        let lacks_own_commit = s.log.term(s.commit) != Some(s.term);
        if is_uncommitted && self.is_enabled(Line::OneChange) {
            return Some(ChangeStatus::AfterLastChange);
        }
        (lacks_own_commit && self.is_enabled(Line::CommitFirst))
            .then_some(ChangeStatus::AfterOwnCommit)
    }

    /// Appends the queued changes that are ready, and steps down once the leader's own removal is
    /// committed.
    pub(crate) fn process_changes(&self, s: &mut Server, io: &mut Context<'_, Self>) {
        if s.lead().is_none() {
            return;
        }
        if !self.may_campaign(s, io.me()) {
            io.line(Line::Leave);
            return self.step_down(s, Why::Removed, io);
        }
        while let Some(change) = s.lead().and_then(|lead| lead.changes.0.queue.first().copied()) {
            let voters = self.voters(s).after(change);
            // This change has no effect, which can happen if it was queued behind a change that was
            // aborted.
            if voters == self.voters(s) {
                let status = match change {
                    Change::Remove(id) if voters.has(id) => ChangeStatus::LastVoter,
                    _ => ChangeStatus::NotNeeded,
                };
                io.note(Note::Reconfigures { change, course: status });
                s.pop_change();
                continue;
            }
            if let Change::Add(node) = change
                && !self.has_caught_up(s, node, io)
            {
                return;
            }
            if self.change_blocker(s).is_some() {
                return;
            }
            if matches!(change, Change::Add(_)) {
                io.line(Line::CopyFirst);
            }
            io.line(Line::CommitFirst);
            io.line(Line::OneChange);
            io.line(Line::NewVoters);
            s.pop_change();
            self.append_entry(s, Payload::Voters(voters), io);
        }
    }

    /// Whether a learner has caught up: it has the whole log, or has finished a catch-up round
    /// within one election timeout. A round copies the entries that the leader had when the round
    /// began.
    ///
    /// This function also drives the catch-up. The first call starts it. After a round that took
    /// too long, it starts the next round, or aborts after `MAX_CATCH_UP_ROUNDS`. With the
    /// `copy-first` rule off, every node counts as caught up.
    fn has_caught_up(&self, s: &mut Server, node: NodeId, io: &mut Context<'_, Self>) -> bool {
        let (now, last) = (io.monotonic_now(), s.log.last().index);
        let Role::Leader(lead) = &mut s.role else { return false };
        let Some(learner) = &mut lead.changes.0.learner else {
            let change = Change::Add(node);
            if !io.line(Line::CopyFirst) {
                return true;
            }
            let (round, until) = (1, last);
            let learner = Learner { node, round, until, began: now, matched: None, since: now };
            lead.changes.0.learner = Some(learner);
            io.note(Note::Reconfigures { change, course: ChangeStatus::CopiesFirst });
            self.add_learner(s, node, io);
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
        if learner.round > MAX_CATCH_UP_ROUNDS {
            self.abort_catch_up(s, node, io);
        }
        false
    }

    /// Aborts the catch-up of a learner that has made no progress for an election timeout.
    pub(crate) fn check_learner_progress(&self, s: &mut Server, io: &mut Context<'_, Self>) {
        let now = io.monotonic_now();
        let Role::Leader(lead) = &mut s.role else { return };
        let Some(learner) = &mut lead.changes.0.learner else { return };
        let matched = lead.peers.get(&learner.node).and_then(|peer| peer.matched);
        if matched > learner.matched {
            (learner.matched, learner.since) = (matched, now);
        } else if matched < Some(learner.until) && now.since(learner.since) >= self.election_most {
            let node = learner.node;
            self.abort_catch_up(s, node, io);
        }
    }

    fn abort_catch_up(&self, s: &mut Server, node: NodeId, io: &mut Context<'_, Self>) {
        s.pop_change();
        if let Role::Leader(lead) = &mut s.role {
            lead.peers.remove(&node);
        }
        io.note(Note::Reconfigures { change: Change::Add(node), course: ChangeStatus::NoProgress });
    }

    /// Emits a note and resets the election timer if the log's voters now differ from `before`.
    pub(crate) fn switch_to_config(
        &self,
        s: &mut Server,
        before: Voters,
        io: &mut Context<'_, Self>,
    ) {
        let voters = self.voters(s);
        if voters != before {
            io.note(Note::Counts { voters });
            self.reset_election_timer(s, io);
        }
    }

    /// Returns the voters as an observer sees them: those of the most up-to-date log.
    pub(crate) fn latest_voters(&self, world: &World<Raft>) -> Voters {
        if !world.history().has_changed_voters() {
            return self.initial_voters();
        }
        let servers = self.servers().filter_map(|id| world.node(id).server());
        let latest = servers.max_by_key(|server| server.log.last());
        latest.map_or(self.initial_voters(), |server| self.voters(server))
    }

    /// Returns a node's membership status.
    pub(crate) fn membership_status(&self, world: &World<Raft>, id: NodeId) -> MembershipStatus {
        let is_catching_up_from = |leader: NodeId| {
            let lead = world.node(leader).server().and_then(Server::lead);
            let learner = lead.and_then(|lead| lead.changes.0.learner);
            learner.is_some_and(|learner| learner.node == id)
        };
        if self.latest_voters(world).has(id) {
            MembershipStatus::Votes
        } else if self.servers().any(is_catching_up_from) {
            MembershipStatus::Copies
        } else if self.initial_voters().has(id) || world.history().was_voter(id) {
            MembershipStatus::Removed
        } else {
            MembershipStatus::StandsBy
        }
    }
}

impl Server {
    /// Removes the first queued change, which has been appended or abandoned.
    fn pop_change(&mut self) {
        if let Role::Leader(lead) = &mut self.role {
            lead.changes.0.queue.remove(0);
            lead.changes.0.learner = None;
        }
    }
}
