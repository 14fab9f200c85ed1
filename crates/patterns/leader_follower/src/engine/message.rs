//! The inputs of a node: messages, timers and commands. The commands are parsed in `commands.rs`.
//! The names and sizes are in `text/events.rs`.

use super::address::Address;
use super::position::Position;
use sim::{NodeId, SortedMap};

/// For each user, the request number of the last write in a log.
pub(crate) type LatestWrites = SortedMap<NodeId, u32>;

/// A message. The `request` fields hold the sequence number of a user's request, so that a late
/// reply is not mistaken for the reply to a newer request.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Message {
    /// From a user to the leader.
    Write { request: u32, address: Address },
    /// The reply to `Write`.
    Saved { request: u32, position: Position },
    /// From a user to a replica. `session` is the log position that the replica must reach before
    /// it answers.
    Read { request: u32, session: Position },
    /// The reply to `Read`.
    Value { request: u32, address: Address, position: Position },
    /// From the leader to a follower. It carries the whole log, so the follower can simply replace
    /// its own.
    Replicate { end: Position, log: Vec<Address>, latest: LatestWrites, attempt: Attempt },
    /// The reply to an accepted `Replicate`.
    Ack { end: Position },
    /// The reply to a `Replicate` from an old epoch, with the follower's own epoch.
    Fenced { epoch: u32 },
    /// From the failover manager to every replica. Starts a failover, which ends the old leader's
    /// term (its epoch).
    NewEpoch { epoch: u32 },
    /// The reply to `NewEpoch`.
    Report { epoch: u32, end: Position },
    /// From the manager to the next leader.
    Promote { epoch: u32 },
    /// From the manager to the users.
    NewLeader { epoch: u32, leader: NodeId },
    /// From a user to the manager, after the leader has failed to answer.
    WhoLeads,
}

/// Whether the leader is sending a log for the first time or resending it. Resends count as
/// background activity, so a run can end while they are still in flight.
#[derive(Copy, Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Attempt {
    First,
    Resend,
}

#[derive(Copy, Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Timer {
    /// A user's timeout for the request with this number.
    GiveUp(u32),
    /// The leader's timeout for acknowledgments.
    Resend,
    /// A user's cue to send `WhoLeads`. It is a background step of its own, so that a run can end
    /// with a timeout if the answer would change nothing.
    FindLeader,
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Command {
    Save(Address),
    /// Reads at this replica. Scripts pass `None` for a random follower.
    Reload(Option<NodeId>),
    Failover,
}
