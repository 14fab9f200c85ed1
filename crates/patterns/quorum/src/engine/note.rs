//! The notes that a clinic reports, such as "a write is confirmed". `text/notes.rs` has their ids,
//! flags and wording.

use super::message::OpKind;
use super::record::{Copy, Version};
use sim::{NodeId, OpId};

/// An event that a clinic reports. `needs` is the number of replies that the operation requires.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Note {
    /// A read begins.
    Reading { op: OpId, needs: u16 },
    /// A write begins by asking for the newest version (an add, or `write_back`).
    Asking { op: OpId, value: String, needs: u16 },
    /// A write with this version is sent. `to` is the number of replicas that it goes to.
    Writing { op: OpId, version: Version, value: String, to: u16, needs: u16 },
    /// A read has reached its quorum with the result `copy`, and writes it back before it returns.
    /// The read inside an add writes nothing back, and reports its result here with `needs: 0`.
    WritingBack { op: OpId, copy: Copy, needs: u16 },
    /// A write is confirmed; the acknowledgment from `last` completed the quorum.
    Saved { op: OpId, version: Version, last: NodeId, needs: u16 },
    /// A read returns `copy`. `newest` is the newest copy among its replies, and the reply from
    /// `last` completed the quorum.
    Answered {
        op: OpId,
        copy: Copy,
        newest: Copy,
        last: NodeId,
        needs: u16,
        /// The replies received so far, with their senders.
        heard: Vec<(NodeId, Copy)>,
    },
    /// An operation timed out with too few replies. `had` is the number of replies. `sent` says
    /// whether a copy had already gone to the replicas, which may then have stored it. An add to a
    /// full chart is rejected although it has all its replies.
    Refused { op: OpId, ask: OpKind, had: u16, needs: u16, sent: bool },
    /// Read repair sends the newest copy to a stale replica. `owner` is that replica, and `had` is
    /// the copy that it replied with.
    Stale { owner: NodeId, had: Copy, newest: Copy },
    /// This node stores a hint: a write to deliver later to the replica `owner`, which has not
    /// acknowledged it.
    Hinted { owner: NodeId, version: Version },
    /// The replica `owner` has acknowledged the delivery of its hint.
    HandedOver { owner: NodeId, version: Version },
}

impl Note {
    /// Whether this note rejects an add because the chart is full.
    pub(crate) fn is_full_chart(&self) -> bool {
        matches!(self, Note::Refused { had, needs, sent: false, .. } if had >= needs)
    }
}
