//! The inputs of a node: messages, timers and commands. The number of shares per trade is here too.
//! The wording and the sizes are in the `text` folder.
//!
//! A node's reports about its own steps are in `note.rs`.

use sim::{LocalTime, NodeId};

pub(crate) use super::note::{Loss, Note, Tenure};

/// A message.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Message {
    /// Requests a new lease.
    Acquire { request: u32 },
    /// Requests a renewal of the lease with this token.
    Renew { request: u32, token: u32 },
    /// With replicated coordinators only: a coordinator reserves the lease and reports its highest
    /// known token.
    Promise { request: u32, highest: u32 },
    /// With replicated coordinators only: a node that has a majority of promises announces its
    /// token.
    Confirm { request: u32, token: u32 },
    /// Grants the lease. `until` is the expiry time on the coordinator's wall clock, and is set
    /// only if the `OwnClock` rule is off.
    Grant { request: u32, token: u32, until: Option<LocalTime> },
    /// Rejects a request.
    Refuse { request: u32, why: Why },
    /// Releases the lease, and withdraws the sender's requests with numbers up to `request`.
    Release { request: u32 },
    /// Tells the nodes whose requests were refused that the lease is free, so they may ask again.
    Free,
    /// Loads the price from the store. With fencing on, the store also remembers `token` and
    /// rejects lower tokens from now on.
    Load { token: u32 },
    /// The store's reply to `Load`.
    Loaded { token: u32, price: i64 },
    /// Sets the price.
    Write { number: u32, token: u32, price: i64 },
    /// The store accepted the write.
    Wrote { number: u32 },
    /// The store rejected the write, because it has seen a higher token.
    Reject { number: u32, token: u32, highest: u32 },
    /// A trader asks a node for the price.
    Ask { number: u32 },
    /// A node asks the store for the price on behalf of a trader.
    Fetch { trader: NodeId, number: u32 },
    /// The store's reply to `Fetch`.
    Fetched { trader: NodeId, number: u32, price: i64 },
    /// A node's reply to a trader's `Ask`.
    Price { number: u32, price: i64 },
}

/// A timer.
#[derive(Copy, Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Timer {
    /// Client: the next request is due.
    Ask,
    /// Client: the lease has expired by the client's own clock.
    Deadline,
    /// Client: the update with this number has been prepared, and its write can be sent.
    Work(u32),
    /// Client or trader: the write or the price request with this number has timed out.
    Patience(u32),
    /// Client, in the crash workload: time to crash. The node emits `Note::Fails`, and the script
    /// then crashes it.
    Fail,
    /// Coordinator: the lease has expired by the coordinator's own clock.
    Expiry,
    /// Coordinator: any lease that was granted before the crash has expired.
    Waited,
}

/// A user command.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Command {
    /// To a client: set the price.
    Update(i64),
    /// To a client: release the lease.
    Release,
    /// To a trader: read the price from this node, and buy.
    Read(NodeId),
}

/// Number of shares per trade.
pub(crate) const SHARES: i64 = 100;

/// The reason why a coordinator rejects a request.
#[derive(Copy, Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Why {
    /// The given node holds the lease.
    Held(NodeId),
    /// The lease has expired, or a newer token has been issued. Also used for a `Confirm` without a
    /// matching promise.
    Over,
    /// The coordinator lost its state in a crash and is waiting for any earlier lease to expire.
    Waiting,
}
