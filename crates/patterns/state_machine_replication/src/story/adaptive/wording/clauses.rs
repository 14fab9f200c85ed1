//! Clauses that several parts of the story share, such as "Its log is safe on disk" or "which is
//! still a majority".
//!
//! Each clause is true only in some situations. Its doc comment states when it may be shown, and
//! tests check that condition against the actual state.

/// A new leader has received the stated number of votes. More nodes may have voted for it.
pub(crate) const COUNTED: &str = "has counted the votes of";
/// Each vote was on its voter's disk before it was counted.
pub(crate) const VOTES_ON_DISK: &str = "each saved on disk first";
/// A new leader appends a no-op.
pub(crate) const EMPTY_ENTRY: &str = "begins the term with an empty entry, a no-op";
/// An entry has just been appended and is not applied yet.
pub(crate) const NOT_APPLIED: &str = "No node acts on it yet.";
/// A leader that is the only voter has committed the entry.
pub(crate) const ALONE: &str = "No other node votes, so the entry is committed at once.";
/// Every later leader has the committed entry.
pub(crate) const STAYS: &str = "Only a node that has it can win a later term";
/// The election restriction protects committed entries.
pub(crate) const KEEPS_COMMITTED: &str = "This rule keeps committed entries from being lost";
/// The alert that a node applies is committed.
pub(crate) const ALERT_IS_COMMITTED: &str = "the alert, is committed";
/// The published change is committed.
pub(crate) const CHANGE_IS_COMMITTED: &str = "The entry is committed, so the leader publishes";
/// A crashed node's term, vote and log are all on disk.
pub(crate) const ALL_SAFE: &str = "Its term, vote and log are safe on disk";
/// A crashed node's log is on disk.
pub(crate) const LOG_SAFE: &str = "Its log is safe on disk";
/// A majority confirmed the leader before it answered a read.
pub(crate) const CONFIRMED: &str = "after a majority had confirmed that it was still the leader";
/// None of the truncated entries was committed.
pub(crate) const NEVER_COMMITTED: &str = "not committed, so no answer to a client is taken back";
/// The truncated entries may have been applied.
pub(crate) const APPLIED_ALREADY: &str = "here a node applies entries without waiting for that";
/// All running nodes have the same state.
pub(crate) const SAME_STATE: &str = "The same log in the same order has led to the same state.";
/// All running nodes know how far the log is committed.
pub(crate) const COMMIT_IS_KNOWN: &str = "With its next messages the leader tells the others how \
                        far the log is committed.";
/// The machine has the same status on all running nodes.
pub(crate) const EVERYWHERE: &str = ", as on every other running node";
/// A new leader has every committed entry.
pub(crate) const NOTHING_LOST: &str = "So every request that was answered is still there.";
/// A restarted node does not know what is committed.
pub(crate) const DOES_NOT_KNOW: &str = "does not know yet which entries are committed";
/// A repeated request is answered from the session table, which stores each client's last request
/// number and reply.
pub(crate) const REPEATS: &str = "repeats the answer that it gave then";
/// The snapshot includes the session table.
pub(crate) const WITH_SESSIONS: &str = "The number of each client's last request is part of the \
                                 state, so that a repeated request is still recognized.";
/// PreVote would have kept a node from disrupting the leader with a new term.
pub(crate) const WITH_PREVOTE: &str =
    "With PreVote, a node asks the others before it begins a new term.";
/// One rule is switched off.
pub(crate) const RULE_IS_OFF: &str = "A rule is off here";
/// Several rules are switched off.
pub(crate) const RULES_ARE_OFF: &str = "Several rules are off here";
/// Enough voters are working, and one of them is connected to a majority.
pub(crate) const MAJORITY_LEFT: &str = "which is still a majority";
/// Enough voters are working, but a partition separates them.
pub(crate) const SEPARATED: &str = "but none of them can reach a majority";
/// Too few voters are working.
pub(crate) const TOO_FEW: &str = "but an election or a commit needs";

pub(super) const HAS: [&str; 2] = ["has", "have"];
pub(super) const IS: [&str; 2] = ["is", "are"];
