//! The leader's side of log replication: the no-op after an election, heartbeats, and whether each
//! follower gets a probe, a batch of entries or a snapshot. In the "election" workload, the first
//! leader also schedules its own crash here. The commit rule is in `rules/commitment.rs`.
//!
//! A probe is a single AppendEntries that tests where the follower's log matches the leader's. See
//! Ongaro 2014, 3.5 and 3.6.
//!
//! CheckQuorum, by which a leader without a majority steps down, is in `election.rs`.

use super::algorithm::Line;
use super::log::{Entry, Payload, Position};
use super::message::{Message, Note, Timer};
use super::rules;
use super::state::{LeaderState, Peer, ProbeSent, ProgressState, Role, Server};
use crate::{Raft, Workload};
use sim::{Context, NodeId, Span};
use std::rc::Rc;

/// The reason for sending AppendEntries to a follower.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
enum SendReason {
    /// The follower may lack entries. Nothing is sent if it is up to date.
    NewEntries,
    /// A heartbeat round. A message is sent even without new entries.
    Heartbeat,
}

impl Raft {
    /// Becomes leader: resets each follower's progress, and appends a no-op so that entries from
    /// earlier terms can be committed.
    pub(crate) fn become_leader(&self, s: &mut Server, io: &mut Context<'_, Self>) {
        let next = s.log.last().index + 1;
        let mut lead = LeaderState::default();
        lead.peers.extend(self.other_voters(s, io.me()).map(|other| (other, Peer::new(next))));
        for entry in s.log.entries() {
            if let Payload::Apply(request) = entry.what {
                lead.taken.insert(request.client, request);
            }
        }
        s.role = Role::Leader(Box::new(lead));
        io.note(Note::Leads { term: s.term });
        io.disarm(Timer::Election);
        io.arm(Timer::Heartbeat, self.heartbeat);
        if self.is_enabled(Line::QuorumCheck) {
            io.arm(Timer::Quorum, self.election_most);
        }
        // The election workload crashes only the first leader, whose log is still empty.
        if self.workload == Workload::Election && next == 1 {
            io.arm_between(Timer::Fail, Span(0), self.heartbeat);
        }
        if io.line(Line::EmptyEntry) {
            self.append_entry(s, Payload::Noop, io);
        } else {
            self.broadcast_heartbeat(s, io);
        }
        self.publish(s, io);
    }

    /// Appends an entry to the leader's log and replicates it in parallel with the disk write.
    pub(crate) fn append_entry(
        &self,
        s: &mut Server,
        payload: Payload,
        io: &mut Context<'_, Self>,
    ) {
        let (prev, entry) = (s.log.last(), Entry { term: s.term, what: payload });
        let index = s.log.push(entry);
        s.mark_dirty(Some(index));
        io.note(match payload {
            Payload::Noop | Payload::Voters(_) => Note::Logged { prev, entries: vec![entry] },
            Payload::Apply(request) => Note::TakesUp { request, index },
        });
        if let Payload::Voters(voters) = payload {
            io.note(Note::Counts { voters });
            self.sync_peers(s, io.me());
        }
        self.broadcast_append(s, SendReason::NewEntries, io);
    }

    /// Handles the heartbeat timer.
    pub(crate) fn tick_heartbeat(&self, s: &mut Server, io: &mut Context<'_, Self>) {
        io.line(Line::SendHeartbeat);
        self.broadcast_heartbeat(s, io);
        io.arm(Timer::Heartbeat, self.heartbeat);
        self.check_learner_progress(s, io);
        self.publish(s, io);
    }

    /// Starts a heartbeat round, whose responses confirm leadership. Returns the round's number.
    pub(crate) fn broadcast_heartbeat(&self, s: &mut Server, io: &mut Context<'_, Self>) -> u32 {
        let Role::Leader(lead) = &mut s.role else { return 0 };
        lead.round += 1;
        let round = lead.round;
        if self.uses_leases() {
            lead.lease.0.rounds.push((round, io.monotonic_now()));
        }
        self.broadcast_append(s, SendReason::Heartbeat, io);
        round
    }

    fn broadcast_append(&self, s: &mut Server, reason: SendReason, io: &mut Context<'_, Self>) {
        for other in self.others(io.me()) {
            self.send_append(s, other, reason, io);
        }
    }

    /// Starts replicating to a learner (a node that does not vote yet).
    pub(crate) fn add_learner(&self, s: &mut Server, learner: NodeId, io: &mut Context<'_, Self>) {
        let next = s.log.last().index + 1;
        if let Role::Leader(lead) = &mut s.role {
            lead.peers.insert(learner, Peer::new(next));
        }
        self.send_append(s, learner, SendReason::Heartbeat, io);
    }

    /// Makes the set of tracked peers match the current voters.
    fn sync_peers(&self, s: &mut Server, me: NodeId) {
        let (voters, next) = (self.voters(s), s.log.last().index);
        let Role::Leader(lead) = &mut s.role else { return };
        lead.peers.retain(|id, _| voters.has(*id));
        for id in voters.iter().filter(|id| *id != me) {
            lead.peers.entry(id).or_insert(Peer::new(next));
        }
    }

    /// Sends a follower the entries or the snapshot that it lacks, as far as flow control allows.
    fn send_append(
        &self,
        s: &mut Server,
        to: NodeId,
        reason: SendReason,
        io: &mut Context<'_, Self>,
    ) {
        let Server { term, log, role, snapshot, commit, .. } = s;
        let Role::Leader(lead) = role else { return };
        let (term, round) = (*term, lead.round);
        let Some(peer) = lead.peers.get_mut(&to) else { return };
        if reason == SendReason::NewEntries {
            let waits = matches!(
                peer.pace,
                ProgressState::Probe(ProbeSent::Yes) | ProgressState::Snapshot(_)
            );
            if waits || peer.next > log.last().index {
                return;
            }
        }
        let prev_index = peer.next - 1;
        let prev = match (peer.pace, log.term(prev_index)) {
            (ProgressState::Probe(_) | ProgressState::Stream, Some(term)) => {
                Position::new(term, prev_index)
            }
            _ => {
                peer.pace = ProgressState::Snapshot(snapshot.last.index);
                let snapshot = Rc::clone(snapshot);
                return io.send(to, Message::Install { term, snapshot, round });
            }
        };
        let entries = log.slice(peer.next, self.batch).to_vec();
        match peer.pace {
            ProgressState::Stream => peer.next += entries.len() as u32,
            _ => peer.pace = ProgressState::Probe(ProbeSent::Yes),
        }
        io.send(to, Message::Append { term, prev, entries, commit: *commit, round });
    }

    /// Handles a successful AppendEntries or InstallSnapshot response: the follower has persisted
    /// the log up to `matched`.
    pub(crate) fn handle_append_accepted(
        &self,
        s: &mut Server,
        from: NodeId,
        matched: u32,
        round: u32,
        io: &mut Context<'_, Self>,
    ) {
        let Role::Leader(lead) = &mut s.role else { return };
        let Some(peer) = lead.peers.get_mut(&from) else { return };
        peer.record_reply(round);
        peer.matched = peer.matched.max(Some(matched));
        let match_index = peer.matched.unwrap_or(0);
        match peer.pace {
            ProgressState::Snapshot(index) if match_index < index => {}
            ProgressState::Stream => peer.next = peer.next.max(match_index + 1),
            // Resume right after the acknowledged index, because later entries that were sent while
            // probing may not have arrived.
            ProgressState::Probe(_) | ProgressState::Snapshot(_) => {
                (peer.pace, peer.next) = (ProgressState::Stream, match_index + 1);
            }
        }
        self.send_append(s, from, SendReason::NewEntries, io);
    }

    /// Handles a failed consistency check by moving the follower's nextIndex back. The follower has
    /// no matching entry at index `at`, and the logs may agree at `hint`.
    pub(crate) fn handle_append_rejected(
        &self,
        s: &mut Server,
        from: NodeId,
        (at, hint): (u32, Position),
        round: u32,
        io: &mut Context<'_, Self>,
    ) {
        self.detect_lost_entries(s, from, (at, hint), round, io);
        let Server { log, role, .. } = s;
        let Role::Leader(lead) = role else { return };
        let Some(peer) = lead.peers.get_mut(&from) else { return };
        peer.record_reply(round);
        let matched = peer.matched.unwrap_or(0);
        let is_stale = match peer.pace {
            ProgressState::Probe(_) => at + 1 != peer.next,
            ProgressState::Stream => at <= matched,
            ProgressState::Snapshot(_) => true,
        };
        if is_stale {
            return;
        }
        peer.next = rules::next_index(log, at, hint, matched);
        peer.pace = ProgressState::Probe(ProbeSent::No);
        self.send_append(s, from, SendReason::NewEntries, io);
    }

    /// Advances commitIndex to the highest index on a majority of disks, if that entry is from the
    /// current term.
    pub(crate) fn maybe_commit(&self, s: &mut Server, io: &mut Context<'_, Self>) {
        let Role::Leader(lead) = &s.role else { return };
        let matched =
            |id: NodeId| if id == io.me() { Some(s.saved) } else { lead.peers.get(&id)?.matched };
        let indexes: Vec<_> = self.voters(s).iter().map(matched).collect();
        let index = rules::acknowledged(&indexes).unwrap_or(0);
        let entry_term =
            if self.is_enabled(Line::OwnTerm) { s.log.term(index) } else { Some(s.term) };
        let commit = rules::commit_index(s.commit, index, entry_term, s.term);
        if commit > s.commit {
            io.line(Line::OwnTerm);
        }
        self.commit_to(s, commit, io);
    }
}
