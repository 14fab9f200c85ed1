//! Defines `Note`, a fact that a node reports during a step. Its id, flag and wording are in
//! `text/events.rs`.

use super::message::Why;
use sim::{NodeId, OpId, Span};

/// The reason why a node stopped holding the lease.
#[derive(Copy, Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Loss {
    /// The lease expired by the node's own clock.
    Expired,
    /// A renewal was rejected.
    Refused,
    /// The node released the lease.
    Released,
    /// The store has seen a higher token.
    Fenced,
}

/// Whether a grant starts a lease or extends one.
#[derive(Copy, Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Tenure {
    /// A new lease with a new token.
    New,
    /// An extension of the current lease.
    Renewed,
}

/// An observation that a node announces.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Note {
    /// A node holds the lease, with `left` remaining on its own clock.
    Holds { token: u32, tenure: Tenure, left: Span },
    /// A grant arrived too late to use. A node counts the lease's duration from its request, and
    /// that time was already over.
    TooLate { request: u32 },
    /// A node stopped holding the lease.
    Lost { token: u32, why: Loss },
    /// A node's request was rejected by too many coordinators to succeed.
    Denied { why: Why },
    /// A node sends a renewal.
    Renewing { token: u32 },
    /// A coordinator grants the lease.
    Granted { to: NodeId, token: u32 },
    /// A coordinator renews a node's lease.
    Extended { to: NodeId, token: u32 },
    /// With replicated coordinators only: a coordinator reserves the lease for a node that has no
    /// token yet.
    Promised { to: NodeId },
    /// A coordinator rejects a request.
    Refused { to: NodeId, why: Why },
    /// The lease of a node has expired at a coordinator.
    RanOut { of: NodeId },
    /// A coordinator frees the lease after a release.
    Freed { by: NodeId },
    /// A coordinator restarted. `holder` is the lease holder that it found on disk. If it has
    /// forgotten who holds the lease, `waits` is how long it will grant no new one.
    Back { holder: Option<NodeId>, waits: Option<Span> },
    /// A node checks its lease and starts an update.
    Checked { op: OpId, price: i64, token: u32 },
    /// A node starts an update without checking its lease. The token is 0 if it has none.
    Unchecked { op: OpId, price: i64, token: u32 },
    /// A node refuses an update because it does not hold the lease.
    NotHolder { op: OpId, price: i64 },
    /// A node was asked to release a lease that it does not hold.
    NothingToRelease,
    /// A node was asked to release its lease, and finishes its updates first.
    Finishes,
    /// A node drops a prepared write because it has lost the lease.
    Dropped { op: OpId, price: i64 },
    /// A node sends a write without checking its lease again.
    Writing { op: OpId, price: i64, token: u32 },
    /// Without leases: a node changes its own copy of the price.
    Changed { op: OpId, price: i64 },
    /// The store has set the price.
    Accepted { op: OpId, price: i64, token: u32 },
    /// Without leases: the store has saved a price, which no node will read.
    Stored { op: OpId, price: i64 },
    /// The store rejects a write.
    Rejected { op: OpId, price: i64, token: u32, highest: u32 },
    /// The store has learned of a holder with this token.
    Fenced { token: u32 },
    /// A node knows that its write was accepted.
    Updated { op: OpId, price: i64 },
    /// A node knows that its write was rejected.
    Failed { op: OpId, price: i64 },
    /// A node gives up on a write without knowing its outcome.
    Unknown { op: OpId, price: i64 },
    /// A node answers a trader from its cached copy.
    Shown { price: i64 },
    /// A trader asks for the price.
    Asked { op: OpId, at: NodeId },
    /// A trader trades.
    Traded { op: OpId, at: NodeId, price: i64 },
    /// A trader gets no answer.
    Unanswered { op: OpId },
    /// In the crash workload: a node reports a fatal error, upon which the script crashes it.
    Fails,
}
