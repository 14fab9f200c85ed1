//! The story's wording for log mismatches, removed entries, entries of earlier terms, and
//! snapshots. The wording for appending and committing entries is in `requests.rs`.

use super::clauses::{APPLIED_ALREADY, HAS, NEVER_COMMITTED, WITH_SESSIONS};
use crate::engine::log::Position;
use crate::text::{Cluster, entries, node};
use lesson::kit::words::capitalize;
use sim::NodeId;

/// Narrates that `who` rejects a message because it lacks the entry `at`. `hint` is the last index
/// at which the logs may match, or 0. `is_in_flight` is true if another message is still carrying
/// the missing entry.
pub(crate) fn mismatch(who: NodeId, at: Position, hint: u32, is_in_flight: bool) -> String {
    let (who, Position { term, index }) = (node(who), at);
    let but = if is_in_flight { "that entry is still on its way" } else { "it does not" };
    let then = match hint {
        0 => " and cannot name any entry that may match".to_string(),
        _ => format!(" and names entry {hint} as the last that may match"),
    };
    format!(
        "The leader's message assumes that {who} has entry {index} of term {term}, but {but}. \
         {who} rejects the message{then}."
    )
}

/// The consequence of truncating entries.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub(crate) enum TruncationEffect {
    /// No truncated entry was committed.
    Uncommitted,
    /// No truncated entry was committed. Nodes may still have applied them, because the rule to
    /// apply only committed entries is switched off.
    Applied,
    /// At least one truncated entry was committed.
    Committed,
    /// Nodes have disagreed on what is committed.
    Disputed,
}

/// Narrates a truncation. `replaced` is `true` if the leader has other entries at the truncated
/// indexes, and `false` if the leader's message ends before those indexes.
pub(crate) fn truncation(
    who: NodeId,
    count: usize,
    from: u32,
    replaced: bool,
    effect: TruncationEffect,
) -> String {
    let because = if replaced {
        "because the leader has other entries there"
    } else {
        "because the leader's message ends before them"
    };
    let (they, were) = if count == 1 { ("It", "was") } else { ("They", "were") };
    let effect = match effect {
        TruncationEffect::Uncommitted => format!("{they} {were} {NEVER_COMMITTED}."),
        TruncationEffect::Applied => format!("{they} {were} not committed, but {APPLIED_ALREADY}."),
        TruncationEffect::Disputed => {
            "The nodes have already disagreed on which entries count.".to_string()
        }
        TruncationEffect::Committed if count == 1 => {
            "It was committed, so it must never be removed.".to_string()
        }
        TruncationEffect::Committed => {
            "A committed entry is among them, and that must never be removed.".to_string()
        }
    };
    format!(
        "{} removes {} from its log, from entry {from} on, {because}. {effect}",
        node(who),
        entries(count)
    )
}

pub(crate) fn old_term(
    who: NodeId,
    term: u32,
    entry: Position,
    (have, cluster): (usize, Cluster),
) -> String {
    format!(
        "{} entry {}, of term {}. {} leads term {term} and does not commit it by counting copies, \
         because a majority alone does not always protect an entry of an earlier term. It needs an \
         entry of its own term for that.",
        capitalize(&cluster.subject(have, HAS)),
        entry.index,
        entry.term,
        node(who)
    )
}

pub(crate) fn snapshot(who: NodeId, index: u32, keeps_sessions: bool) -> String {
    let sessions = if keeps_sessions { format!(" {WITH_SESSIONS}") } else { String::new() };
    format!(
        "{} saves a snapshot of its state and discards the log up to entry {index}.{sessions}",
        node(who)
    )
}

pub(crate) fn installed(who: NodeId, index: u32) -> String {
    format!(
        "The leader no longer has the entries that it would send next. {} installs its snapshot as \
         of entry {index} instead.",
        node(who)
    )
}
