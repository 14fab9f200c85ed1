//! The AppendEntries consistency check: whether a follower accepts the entries, and how far the
//! leader moves nextIndex back after a mismatch.

use crate::engine::log::{Entry, Log, Position};

/// The result of the AppendEntries consistency check.
#[derive(Copy, Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) enum AppendCheck {
    /// The follower's log lacks the entry that precedes the message's entries. The value is a hint:
    /// a position at which the log may agree with the leader's.
    Mismatch(Position),
    /// The follower's log has the entry that precedes the message's entries.
    Matches {
        /// Index of the first new entry, from which the log is replaced. `None` if all entries are
        /// already present. The log then stays as it is.
        replace_from: Option<u32>,
        /// Index of the message's last entry. The log matches the leader's up to there.
        matched: u32,
        /// The new commitIndex.
        commit: u32,
    },
}

/// Decides how AppendEntries changes a follower's `log` and its commitIndex `commit`. `prev` is the
/// position before `entries`, and `leader_commit` is the leader's commitIndex.
///
/// Entries already present are skipped, so a short or delayed message never removes matching
/// entries that follow them. A conflicting entry is removed with all that follow it. commitIndex
/// becomes min(`leader_commit`, index of the last new entry), but never decreases.
///
/// A committed entry can conflict only if a rule is off. This function does not fail in that case,
/// but returns a `replace_from` that is at most `commit`.
pub(crate) fn append_entries(
    log: &Log,
    commit: u32,
    prev: Position,
    entries: &[Entry],
    leader_commit: u32,
) -> AppendCheck {
    // Entries in a snapshot are committed, so they match every leader's log.
    let known = |position: Position| {
        if position.index < log.first() - 1 {
            true
        } else {
            log.term(position.index) == Some(position.term)
        }
    };
    if !known(prev) {
        let end = log.last().index;
        return AppendCheck::Mismatch(conflict_hint(
            log,
            Position::new(prev.term, prev.index.min(end)),
        ));
    }
    let indexed = (prev.index + 1..).zip(entries);
    let mut missing = indexed.skip_while(|(index, entry)| known(Position::new(entry.term, *index)));
    let replace_from = missing.next().map(|(index, _)| index);
    let matched = prev.index + entries.len() as u32;
    AppendCheck::Matches { replace_from, matched, commit: commit.max(leader_commit.min(matched)) }
}

/// Returns the last position at which `log` may still match another node's log. `at` is the
/// position of an entry in that other log. Starting at `at.index`, the search goes back past all
/// entries with a term above `at.term`, because those cannot match.
///
/// A follower calls this to compute its hint, and a leader calls it to backtrack from that hint.
/// Each message thus skips at least a term instead of one entry. If the term at an index is
/// unknown, because the entry is compacted or absent, that index is returned with term 0. This is
/// `findConflictByTerm` in etcd's raft.
pub(crate) fn conflict_hint(log: &Log, at: Position) -> Position {
    let mut index = at.index;
    loop {
        match log.term(index) {
            Some(term) if term > at.term && index > 0 => index -= 1,
            term => return Position::new(term.unwrap_or(0), index),
        }
    }
}

/// Returns the new nextIndex for a follower that has no matching entry at index `rejected` and sent
/// `hint`. `matched` is the follower's matchIndex.
///
/// The result is capped at `rejected`, and then raised to at least `matched + 1`.
pub(crate) fn next_index(log: &Log, rejected: u32, hint: Position, matched: u32) -> u32 {
    let agree = match hint.term {
        0 => hint.index,
        _ => conflict_hint(log, hint).index,
    };
    rejected.min(agree + 1).max(matched + 1)
}
