//! Cues: flags that a story part sets to add a remark to the scene or to hide a distraction.

/// Hides the countdowns and the store's gate until the story has introduced them.
pub(crate) const GRADUAL: &str = "gradual";
/// Explains the key and its token.
pub(crate) const TOKEN: &str = "token";
/// Explains the gate.
pub(crate) const FENCING: &str = "fencing";
/// Defines a lease.
pub(crate) const DEFINITION: &str = "definition";
/// Compares the two countdowns.
pub(crate) const MARGIN: &str = "margin";
/// Marks the last trade of both traders.
pub(crate) const BOTH_TRADES: &str = "both-trades";
/// Says that the holder has renewed its lease.
pub(crate) const RENEWED: &str = "renewed";
/// Compares a lease with a plain lock.
pub(crate) const PLAIN_LOCK: &str = "plain-lock";
/// Says that a grant is on its way to the node without a lease.
pub(crate) const GRANT_SENT: &str = "grant-sent";
/// Lists the check, the pause and the write in their order.
pub(crate) const STALE_CHECK: &str = "stale-check";
/// Hides the messages that have nothing to do with the late write.
pub(crate) const ONLY_WRITE: &str = "only-write";
/// Says that the token check stopped the late write.
pub(crate) const TOKEN_CHECK: &str = "token-check";
