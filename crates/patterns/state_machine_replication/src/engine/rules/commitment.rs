//! Decides how far a leader's log is committed. The leader finds the last entry that a majority has
//! acknowledged. It commits up to that entry only if the entry is from the leader's own term.

use super::majority;

/// Returns the highest index that a majority has acknowledged, or `None` if no majority has
/// acknowledged anything. `indexes` has one matchIndex per voter, where `None` is lower than any
/// index. With no voters at all, the result is `u32::MAX`, following etcd.
pub(crate) fn acknowledged(indexes: &[Option<u32>]) -> Option<u32> {
    if indexes.is_empty() {
        return Some(u32::MAX);
    }
    let enough = |index: u32| {
        let have = indexes.iter().filter(|one| **one >= Some(index)).count();
        have >= majority(indexes.len())
    };
    indexes.iter().flatten().copied().filter(|index| enough(*index)).max()
}

/// Returns a leader's new commitIndex. `term` is the leader's term, `commit` is its current
/// commitIndex, and `entry_term` is the term of the entry at index `acknowledged`.
///
/// commitIndex advances to `acknowledged` only if that entry is from the leader's own term. An
/// entry from an earlier term can be lost even when a majority has it (Figure 8 of the paper), so
/// it is committed only indirectly, by a later entry.
pub(crate) fn commit_index(
    commit: u32,
    acknowledged: u32,
    entry_term: Option<u32>,
    term: u32,
) -> u32 {
    if entry_term == Some(term) { commit.max(acknowledged) } else { commit }
}
