//! Renumbers the bookmarks that were saved before their story gained parts. Progress advances one
//! number at a time, so it would stall at an outdated number.

/// Each story that has grown: its earlier number of parts, and for each added part the earlier
/// number of the part that it follows.
const GROWN: &[(&str, u32, &[u32])] = &[
    ("isolation", 17, &[4, 10, 11, 11, 17, 17]),
    ("paxos", 19, &[19, 19, 19, 19]),
    ("federated-query", 18, &[10, 12]),
    ("federated-query", 19, &[10]),
    ("two-phase-commit", 17, &[16, 16, 16]),
    ("vector-clock", 17, &[12, 12]),
];

/// Returns today's numbers for a saved "`part` of `of`".
pub(super) fn renumbered(pattern: &str, part: u32, of: u32) -> (u32, u32) {
    let grown = GROWN.iter().find(|(name, count, _)| *name == pattern && *count == of);
    let Some((.., added)) = grown else { return (part, of) };
    let earlier = added.iter().filter(|follows| **follows < part).count();
    (part.saturating_add(earlier as u32), of + added.len() as u32)
}
