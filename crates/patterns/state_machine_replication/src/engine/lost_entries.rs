//! How a leader tells a late rejection from a follower that has lost its log. Only the second
//! lowers the follower's matchIndex.
//!
//! Both look alike: the rejection says that the log ends before an entry that the follower has
//! acknowledged. A newer heartbeat round proves nothing, because rounds order the leader's sends
//! and not the follower's replies:
//!
//! 1. A heartbeat overtakes entry 3. The follower rejects it, and then stores the entry.
//! 2. The acknowledgment overtakes the rejection.
//!
//! In doubt, the leader keeps the acknowledgment and sends a recheck: an empty AppendEntries that
//! names the acknowledged entry. It leaves after the acknowledgment has arrived, so only a follower
//! that has lost the entry can reject it.
//!
//! That rejection can be late too, and arrive after the follower has received and acknowledged the
//! entry again. So each recheck carries the number of losses found so far, and a rejection with an
//! earlier number is ignored.

use super::algorithm::Line;
use super::log::Position;
use super::message::Message;
use super::rules::Answer;
use super::state::{Peer, Role, Server};
use crate::Raft;
use sim::{Context, NodeId};

/// The round of a recheck and its reply. It counts down with each loss of the follower's log.
pub(crate) const RECHECK_ROUND: u32 = u32::MAX;

/// Whether `round` is that of a recheck. Heartbeat rounds count up, and never get this high.
pub(crate) fn is_recheck(round: u32) -> bool {
    round > RECHECK_ROUND / 2
}

fn recheck_round(lost_by: &[NodeId], follower: NodeId) -> u32 {
    RECHECK_ROUND - lost_by.iter().filter(|id| **id == follower).count() as u32
}

impl Peer {
    /// Records a reply to a message of `round`. The reply to a recheck confirms no heartbeat round.
    pub(super) fn record_reply(&mut self, round: u32) {
        self.heard = Answer::Yes;
        if !is_recheck(round) {
            self.round = self.round.max(round);
        }
    }
}

impl Raft {
    /// Clears the matchIndex of `follower` if its rejection proves that it has lost entries, and
    /// sends a recheck if the rejection only suggests that.
    pub(super) fn detect_lost_entries(
        &self,
        s: &mut Server,
        follower: NodeId,
        (at, hint): (u32, Position),
        round: u32,
        io: &mut Context<'_, Self>,
    ) {
        let cannot_be_late = hint.index == 0 && self.follows_acknowledgment(s, follower, at);
        let Role::Leader(lead) = &mut s.role else { return };
        let Some(peer) = lead.peers.get_mut(&follower) else { return };
        let Some(matched) = peer.matched else { return };
        if round <= peer.round || hint.index >= matched {
            return;
        }
        if !self.acknowledgments_last() {
            peer.matched = None;
            return;
        }
        let current_recheck = recheck_round(&s.lost_by, follower);
        let fails_recheck = is_recheck(round) && at == matched;
        if fails_recheck || cannot_be_late {
            let is_known_loss = is_recheck(round) && round != current_recheck;
            if !is_known_loss {
                peer.matched = None;
                s.lost_by.push(follower);
            }
            return;
        }
        // A compacted entry needs no recheck: a follower that has no later one gets a snapshot.
        let Some(term) = s.log.term(matched) else { return };
        let recheck = Message::Append {
            term: s.term,
            prev: Position::new(term, matched),
            entries: Vec::new(),
            commit: s.commit,
            round: current_recheck,
        };
        io.send(follower, recheck);
    }

    /// Whether a message with the prevLogIndex `at` must have left after `follower` acknowledged an
    /// entry. Until then, the leader probes only before its no-op. A node that was added is probed
    /// at the end of the log instead.
    fn follows_acknowledgment(&self, s: &Server, follower: NodeId, at: u32) -> bool {
        let has_changed_voters = s.log.voters().is_some() || s.snapshot.machine.voters.0.is_some();
        let was_always_voter = !has_changed_voters && self.initial_voters().has(follower);
        was_always_voter && self.is_enabled(Line::EmptyEntry) && s.log.term(at) == Some(s.term)
    }

    /// Whether the rules are on by which a follower with a sound disk keeps what it acknowledges.
    fn acknowledgments_last(&self) -> bool {
        let rules = [Line::DiskFirst, Line::CutOnConflict, Line::EntryBefore];
        rules.into_iter().all(|line| self.is_enabled(line))
    }
}
