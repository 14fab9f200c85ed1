//! Flags, called cues, with which a story part adjusts the scene. Each one adds an explanation or
//! hides a distraction.

/// Reveals the scene gradually. The timeline appears once the store has seen a token. The gate that
/// depicts the fencing check appears once the store has accepted a write.
pub(crate) const GRADUAL: &str = "gradual";
/// Hides the store's price history, unless a price is out of order.
pub(crate) const NO_HISTORY: &str = "no-history";
/// Says that no node crashes in this run, and that every clock is right.
pub(crate) const NO_FAULTS: &str = "no-faults";
/// Explains that the drawn key stands for the lease, and that its number is the fencing token.
pub(crate) const TOKEN: &str = "token";
/// Explains the store's gate, which stands for the fencing token check.
pub(crate) const FENCING: &str = "fencing";
/// Defines a lease.
pub(crate) const DEFINITION: &str = "definition";
/// Compares the holder's countdown with the coordinator's. The difference is the safety margin.
pub(crate) const MARGIN: &str = "margin";
/// Marks the last trade of both traders.
pub(crate) const BOTH_TRADES: &str = "both-trades";
/// Says that the holder has renewed its lease.
pub(crate) const RENEWED: &str = "renewed";
/// Compares a lease with a plain lock.
pub(crate) const PLAIN_LOCK: &str = "plain-lock";
/// Says that a grant is on its way to the node without a lease.
pub(crate) const GRANT_SENT: &str = "grant-sent";
/// Lists the steps that lead to a late write: the node checks its lease, pauses, and then sends the
/// write.
pub(crate) const STALE_CHECK: &str = "stale-check";
/// Hides the messages between nodes and coordinators while a late write is in flight.
pub(crate) const ONLY_WRITE: &str = "only-write";
/// Hides trades and remarks about denials, so that nothing interrupts the wait for a lease to
/// expire.
pub(crate) const WAITING: &str = "waiting";
/// Says that the token check stopped the late write.
pub(crate) const TOKEN_CHECK: &str = "token-check";
/// Shows the timeline although the store has not seen a token yet.
pub(crate) const TIMELINE: &str = "timeline";
