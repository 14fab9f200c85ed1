//! Lease reads let a leader answer a read without asking a majority. This file decides when a lease
//! starts, when a read may use it, and how much it is shortened for clock drift.
//!
//! A lease is a period in which the leader knows that no other leader can be elected (Ongaro 2014,
//! 6.4.1).
//!
//! In the diagram, time runs to the right. The lease counts from the moment the leader sends a
//! heartbeat, and is valid once a majority has acknowledged that heartbeat. It ends before any
//! follower that received the heartbeat may vote again. The gap between those two moments is the
//! safety margin.
//!
//! ```text
//! leader     sends HEARTBEAT ├────────── lease ──────────┤                 on its own clock
//! follower         receives it ├─────── minimum election timeout ──────┤   on its own clock
//!                                                        └─── margin ──┘
//! ```
//!
//! With Raft's CheckQuorum extension, a node that hears from a leader grants no vote for one
//! election timeout. Any two majorities intersect, so no other leader can be elected during the
//! lease. This holds only while clock drift stays within the `drift` setting. A restarted node does
//! not remember when it last heard from a leader, so it waits a full election timeout before it
//! votes.
//!
//! In the simulation, a step takes no time, so a leader cannot pause between checking its lease and
//! replying. In a real system such a pause is harmless: the value was current at the check, and the
//! client had already sent its request. A pause is harmful only if the node's clock stops too,
//! because that acts like a slow clock.

use super::algorithm::Line;
use super::message::{Message, Note};
use super::rules::{self, LeaderContact, Refusal};
use super::state::{Role, Server};
use crate::{Raft, ReadsBy};
use sim::{Context, LocalTime, NodeId, OpId, Span};

/// A leader's lease state.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(crate) struct Lease {
    /// Heartbeat rounds not yet acknowledged by a majority, oldest first: each round's number and
    /// its start time on the leader's monotonic clock.
    pub(crate) rounds: Vec<(u32, LocalTime)>,
    /// Expiry on the leader's monotonic clock, or `None` before the first lease.
    pub(crate) until: Option<LocalTime>,
}

impl Lease {
    /// Returns the time remaining at `now`, or `None` if there is no valid lease.
    pub(crate) fn left(&self, now: LocalTime) -> Option<Span> {
        self.until.map(|until| until.since(now)).filter(|left| left.0 > 0)
    }
}

/// Returns the lease duration: the minimum election timeout `election`, reduced by `drift_percent`
/// to allow for clock drift. Ongaro's thesis divides the timeout by a drift bound b ≥ 1 instead, so
/// `drift_percent` / 100 corresponds to 1 − 1/b.
pub(crate) fn lease_duration(election: Span, drift_percent: u32) -> Span {
    Span(election.0 * u64::from(100_u32.saturating_sub(drift_percent)) / 100)
}

impl Raft {
    /// Whether reads use leases.
    pub(crate) fn uses_leases(&self) -> bool {
        self.reads == ReadsBy::Lease
    }

    /// Extends the lease. It counts from the start of the latest heartbeat round that a majority
    /// has acknowledged. Counting from the arrival of the responses would be unsafe, because they
    /// may have been delayed.
    pub(crate) fn renew_lease(&self, s: &mut Server, io: &mut Context<'_, Self>) {
        if !self.uses_leases() {
            return;
        }
        let (voters, me, now) = (self.voters(s), io.me(), io.monotonic_now());
        let Role::Leader(lead) = &mut s.role else { return };
        let answered = |id: NodeId| {
            if id == me { Some(lead.round) } else { lead.peers.get(&id).map(|peer| peer.round) }
        };
        let rounds: Vec<_> = voters.iter().map(answered).collect();
        let last = rules::acknowledged(&rounds).unwrap_or(0);
        let lease = &mut lead.lease.0;
        let Some(at) = lease.rounds.iter().rposition(|(round, _)| *round <= last) else { return };
        let (_, began) = lease.rounds[at];
        lease.rounds.drain(..=at);
        io.line(Line::HoldLease);
        let from = if io.line(Line::LeaseStart) { began } else { now };
        let span = if io.line(Line::LeaseMargin) {
            lease_duration(self.election, self.drift)
        } else {
            self.election
        };
        let until = LocalTime(from.0.saturating_add_unsigned(span.0));
        lease.until = lease.until.max(Some(until));
    }

    /// Serves a read from the lease. Returns `false` if the leader must fall back to asking a
    /// majority (ReadIndex). That happens if it has no lease. It also happens until the leader has
    /// committed an entry of its term, because before that it may not know what is committed.
    pub(crate) fn try_lease_read(
        &self,
        s: &Server,
        (client, sequence): (NodeId, u32),
        io: &mut Context<'_, Self>,
    ) -> bool {
        let left = s.lead().and_then(|lead| lead.lease.0.left(io.monotonic_now()));
        let index = s.read_index().filter(|index| s.applied >= *index);
        let (Some(left), Some(index)) = (left, index) else { return false };
        io.line(Line::LeaseRead);
        io.note(Note::ReadsAlone { op: OpId { node: client, number: sequence }, index, left });
        io.send(client, Message::Reply { sequence, view: s.machine.view });
        true
    }

    /// Refuses a vote that would let a candidate win while a leader's lease relies on this node.
    ///
    /// `rules::vote` protects a leader only from candidates whose term is later than the voter's.
    /// That is not enough. Suppose a follower has just acknowledged a heartbeat. A delayed response
    /// with a higher term can then move that follower into the candidate's term. With equal terms,
    /// `rules::vote` would grant the vote while the lease still runs.
    pub(crate) fn protect_lease(&self, s: &Server, contact: LeaderContact) -> Result<(), Refusal> {
        let is_undecided = s.vote.is_none() && matches!(s.role, Role::Follower(None));
        match contact {
            _ if !self.uses_leases() || !is_undecided => Ok(()),
            LeaderContact::Leader => Err(Refusal::HearsLeader),
            LeaderContact::Forgotten => Err(Refusal::Restarted),
            LeaderContact::Nobody => Ok(()),
        }
    }

    /// Records the restart time, because the node no longer knows when it last heard from a leader.
    pub(crate) fn record_restart(&self, s: &mut Server, io: &Context<'_, Self>) {
        if self.uses_leases() {
            s.restarted.0 = Some(io.monotonic_now());
        }
    }
}
