//! A replicated coordinator: the parts of Paxos that the coordinator and its backups share. Defines
//! the size of a majority, which node owns each ballot, and when a node makes a promise or accepts
//! a proposal.
//!
//! Replication lets a transaction finish even if the coordinator fails. The coordinator and its
//! backups use Paxos to agree on each decision. A decision is final once a majority of these nodes
//! has it on disk. After the coordinator fails, a backup can therefore find and announce any
//! decision that may have been made.
//!
//! Each attempt to decide has a number, its *ballot*. The coordinator owns ballot 0, so it can skip
//! the first phase of Paxos. A normal commit takes two steps:
//!
//! 1. The coordinator proposes COMMIT to the backups, in an ACCEPT message.
//! 2. The backups reply ACCEPTED. The commit point is reached once a majority has accepted. The
//!    coordinator counts toward that majority.
//!
//! A participant is in doubt if it has voted yes but does not know the decision. When such a
//! participant asks a backup for the decision, that backup takes over:
//!
//! 1. The backup sends BALLOT, with a higher ballot, to the coordinator and the other backups.
//! 2. Each receiver replies PROMISE and reports what it has accepted. From then on, the receiver
//!    ignores lower ballots.
//! 3. Once a majority has promised, the backup sends ACCEPT. It proposes the reported decision with
//!    the highest ballot, or ABORT if none was reported.
//!
//! Each transfer is one instance of Paxos (Lamport 1998). A backup proposes COMMIT only if it finds
//! an earlier proposal of COMMIT. The first such proposal always comes from the coordinator, after
//! every participant has voted yes. Until then, the backups have no COMMIT to find, so the
//! coordinator may abort without asking them. A restarted coordinator does not know whether it had
//! proposed COMMIT. It therefore lets the backups decide its open transactions.
//!
//! Paxos Commit (Gray and Lamport 2006), which is not modeled here, is faster: the participants
//! send their votes directly to all acceptors.

mod backup;
mod coordinator;

use super::algorithm::Line;
use super::message::Message;
use super::nodes::{Boot, COORDINATOR};
use super::record::{Decision, Log, Record, Tx};
use crate::TwoPhaseCommit;
use sim::sorted::{SortedMap, SortedSet};
use sim::{Context, NodeId, World};

/// The state of a backup coordinator, which replicates the coordinator's decisions and can take
/// over.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Backup {
    /// Whether the backup has restarted after a crash.
    pub(crate) boot: Boot,
    /// The write-ahead log.
    pub(crate) log: Log,
    /// The transactions that a participant has asked about and whose decision this backup does not
    /// know yet. Kept only in memory.
    pub(crate) leads: SortedMap<Tx, Proposer>,
}

/// A backup's proposer state for one transaction.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(crate) struct Proposer {
    /// Participants that wait for the decision.
    pub(crate) asked: SortedSet<NodeId>,
    /// The backup's ballot; 0 before it has taken over.
    pub(crate) ballot: u16,
    /// The acceptors that have promised to ignore lower ballots.
    pub(crate) promised: SortedSet<NodeId>,
    /// The ballot and decision of the highest proposal that the promises so far have reported.
    pub(crate) found: Option<(u16, Decision)>,
    /// The decision that this backup has proposed. `None` while it is still collecting promises.
    pub(crate) choice: Option<Decision>,
    /// The acceptors that have accepted the proposal.
    pub(crate) accepted: SortedSet<NodeId>,
}

impl Log {
    /// The highest ballot that is promised or accepted for `tx`.
    pub(crate) fn promised(&self, tx: Tx) -> u16 {
        let ballots = self.records().filter_map(|record| match record {
            Record::Promised { tx: record_tx, ballot }
            | Record::Accepted { tx: record_tx, ballot, .. } => {
                (*record_tx == tx).then_some(*ballot)
            }
            _ => None,
        });
        ballots.max().unwrap_or(0)
    }

    /// Returns the last ballot and decision accepted for `tx`.
    pub(crate) fn accepted(&self, tx: Tx) -> Option<(u16, Decision)> {
        self.proposals(tx).last()
    }

    /// Every proposal accepted for `tx`, in ascending order of ballots.
    fn proposals(&self, tx: Tx) -> impl Iterator<Item = (u16, Decision)> {
        self.records().filter_map(move |record| match record {
            Record::Accepted { tx: record_tx, ballot, decision } if *record_tx == tx => {
                Some((*ballot, *decision))
            }
            _ => None,
        })
    }

    /// The final decision on `tx`, if this node knows it.
    pub(crate) fn decided(&self, tx: Tx) -> Option<Decision> {
        let mut own_records = self.records().filter(|record| record.tx() == tx);
        own_records.find_map(Record::decision)
    }

    fn has_durably(&self, wanted: &Record) -> bool {
        self.durable().any(|record| record == wanted)
    }
}

/// Whether a majority of the coordinators has COMMIT for `tx` on disk under one ballot. In Paxos
/// terms the value is chosen, whether or not any node knows that.
pub(crate) fn is_chosen(world: &World<TwoPhaseCommit>, tx: Tx) -> bool {
    let logs = || {
        let coordinators = world.nodes().filter(|(_, node)| node.bank().is_none());
        coordinators.map(|(_, node)| node.wal())
    };
    let is_commit = |record: &&Record| {
        matches!(record, Record::Accepted { decision: Decision::Commit, .. }) && record.tx() == tx
    };
    let coordinators = logs().count();
    let has_majority =
        |record: &Record| 2 * logs().filter(|log| log.has_durably(record)).count() > coordinators;
    coordinators > 1 && logs().flat_map(Log::durable).filter(is_commit).any(has_majority)
}

impl TwoPhaseCommit {
    /// Returns the backup coordinators.
    pub(crate) fn backups(&self) -> impl Iterator<Item = NodeId> + use<> {
        (self.participants + 1..self.participants + self.coordinators).map(NodeId)
    }

    /// Whether the coordinator has backups.
    pub(crate) fn is_replicated(&self) -> bool {
        self.coordinators > 1
    }

    /// Number of coordinators that form a majority.
    pub(crate) fn majority(&self) -> usize {
        usize::from(self.coordinators) / 2 + 1
    }

    /// Returns the owner of a ballot. Every ballot has exactly one, so no two nodes propose with
    /// the same ballot.
    fn owner(&self, ballot: u16) -> NodeId {
        match ballot % self.coordinators {
            0 => COORDINATOR,
            rank => NodeId(self.participants + rank),
        }
    }

    /// Handles BALLOT (Paxos phase 1a) from a backup that takes over. This node promises to ignore
    /// lower ballots. Once that promise is on disk, it replies with the last proposal that it
    /// accepted.
    pub(crate) fn promise(&self, log: &mut Log, tx: Tx, ballot: u16, io: &mut Context<'_, Self>) {
        let promised = Record::Promised { tx, ballot };
        if ballot > log.promised(tx) {
            log.force(promised, io);
        } else if ballot == log.promised(tx) && log.has_durably(&promised) {
            self.send_promise(log, tx, ballot, io);
        }
    }

    fn send_promise(&self, log: &Log, tx: Tx, ballot: u16, io: &mut Context<'_, Self>) {
        // Report the last proposal below `ballot`, not simply the last one. This node may have
        // accepted a higher ballot while the promise was being written. The earlier proposal must
        // still be reported, because a majority may have accepted it.
        let last_accepted = log.proposals(tx).filter(|(before, _)| *before < ballot).last();
        io.send(self.owner(ballot), Message::Promise { tx, ballot, had: last_accepted });
    }

    /// Accepts a proposal, unless a higher ballot was promised.
    pub(crate) fn accept(
        &self,
        log: &mut Log,
        (tx, ballot, decision): (Tx, u16, Decision),
        io: &mut Context<'_, Self>,
    ) {
        let accepted = Record::Accepted { tx, ballot, decision };
        if log.has_durably(&accepted) {
            io.send(self.owner(ballot), Message::Accepted { tx, ballot });
        } else if ballot >= log.promised(tx) && log.records().all(|record| *record != accepted) {
            io.line(Line::KeepDecision);
            log.force(accepted, io);
        }
    }
}
