//! Decides which reasons for an abort are valid. The non-triviality guarantee says that a transfer
//! is aborted only for one of these reasons.
//!
//! A node that aborts gives a reason. This file verifies that reason against the events that were
//! recorded before the abort. The valid reasons are:
//!
//! - a participant's NO vote
//! - a vote that is missing at the timeout
//! - a crash of the coordinator before it decided
//! - a message from a node that has aborted
//! - in three-phase commit: the coordinator does not respond, and the aborting node has not
//!   precommitted
//! - with several coordinators: the decision of a backup that took over
//! - in a saga: a step that was rejected or not answered
//!
//! A late or lost decision is not a valid reason. A participant that has voted yes must wait for
//! the decision.

use super::history::TxHistory;
use crate::engine::message::{Note, Vote, Why};
use crate::engine::nodes::COORDINATOR;
use crate::engine::record::{Decision, Tx};
use sim::NodeId;

/// An abort without a valid reason.
#[derive(Copy, Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct UnjustifiedAbort {
    /// The node that aborted.
    pub(crate) who: NodeId,
    /// The aborted transaction.
    pub(crate) tx: Tx,
    /// The flaw in the stated reason.
    pub(crate) lack: ReasonFlaw,
}

/// The flaw in the stated reason for an abort.
#[derive(Copy, Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) enum ReasonFlaw {
    /// The abort cites a no vote from the given node, which did not vote no.
    NoRefusal(NodeId),
    /// The reason is a vote timeout, but all votes had arrived.
    AllInTime,
    /// The reason is that recovery found no decision in the log, but the coordinator did not crash
    /// before deciding.
    NoCrash,
    /// The reason is a logged abort, but the coordinator had not decided to abort.
    NotLogged,
    /// The abort cites a message from the given node, which has committed.
    HasCommitted(NodeId),
    /// The abort cites a message from the given node, which has not aborted.
    HasNotAborted(NodeId),
    /// The node aborted on its own. That is allowed only together with a no vote, but it did not
    /// vote no.
    NotRefused,
    /// Three-phase: the node aborted without the coordinator, although it had precommitted.
    WasReady,
    /// The node aborted in place of the coordinator, although it had not taken over.
    NotTakenOver,
    /// The stated reason would justify a commit, not an abort: for example, that every node voted
    /// yes.
    AllYes,
    /// The node had voted yes and was required to wait.
    Impatience,
}

impl TxHistory {
    /// Returns the violation if `note`, reported by `who`, is an abort without a valid reason.
    pub(crate) fn unjustified_abort(
        &self,
        tx: Tx,
        who: NodeId,
        note: &Note,
    ) -> Option<UnjustifiedAbort> {
        let (Note::Verdict { decision: Decision::Abort, why, .. }
        | Note::Applied { decision: Decision::Abort, why, .. }) = note
        else {
            return None;
        };
        let flaw = match *why {
            Why::Refused(voter) if self.voted_no(voter) => return None,
            Why::Refused(voter) => ReasonFlaw::NoRefusal(voter),
            Why::TimedOut { had, of, .. } if had < of => return None,
            Why::TimedOut { .. } => ReasonFlaw::AllInTime,
            Why::Recovered if self.crashed_while_free_to_abort(COORDINATOR) => return None,
            Why::Recovered => ReasonFlaw::NoCrash,
            Why::Logged
                if self.aborted(COORDINATOR) || self.crashed_while_free_to_abort(COORDINATOR) =>
            {
                return None;
            }
            Why::Logged => ReasonFlaw::NotLogged,
            Why::Told(by) if self.aborted(by) || self.crashed_while_free_to_abort(by) => {
                return None;
            }
            Why::Told(by) if self.decisions.contains_key(&by) => ReasonFlaw::HasCommitted(by),
            Why::Told(by) => ReasonFlaw::HasNotAborted(by),
            Why::OwnWill if self.voted_no(who) => return None,
            Why::OwnWill => ReasonFlaw::NotRefused,
            Why::Terminated if self.precommitted.contains(&who) => ReasonFlaw::WasReady,
            Why::Terminated if self.took_over.contains(&who) => return None,
            Why::Terminated => ReasonFlaw::NotTakenOver,
            Why::AllYes | Why::SomeYes { .. } | Why::AllDone => ReasonFlaw::AllYes,
            // A saga has no votes, and a failed step is a valid reason.
            Why::Rejected(_) | Why::NoAnswer(_) => return None,
            Why::Majority if self.took_over.contains(&who) => return None,
            Why::Majority => ReasonFlaw::NotTakenOver,
            Why::Impatience => ReasonFlaw::Impatience,
        };
        Some(UnjustifiedAbort { who, tx, lack: flaw })
    }

    fn voted_no(&self, who: NodeId) -> bool {
        self.votes.get(&who) == Some(&Vote::No)
    }

    fn aborted(&self, who: NodeId) -> bool {
        self.decisions.get(&who) == Some(&Decision::Abort)
    }

    /// Whether `who` crashed while it could still abort on its own. The coordinator can do so until
    /// it decides. A participant can do so until it votes yes. The node may have written an abort
    /// to disk just before the crash, so that abort would be missing from `decisions`.
    fn crashed_while_free_to_abort(&self, who: NodeId) -> bool {
        self.failed.contains(&who)
            && !self.decisions.contains_key(&who)
            && self.votes.get(&who) != Some(&Vote::Yes)
    }
}
