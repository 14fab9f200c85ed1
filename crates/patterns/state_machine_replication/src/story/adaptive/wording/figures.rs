//! The story's wording for the panels of Figures 7 and 8 of the Raft paper.

use crate::text::{entries, node};
use lesson::kit::words::english_list;
use sim::NodeId;

pub(crate) const FIGURE_8_A: &str = "\
Servers S1 to S5 of the figure are Nodes A to E. Node A led term 2 and crashes. Its entry 2 is on \
two disks of five, its own and that of Node B, so it is not committed.";
pub(crate) const FIGURE_8_B: &str = "\
Nodes C, D and E never had that entry, so C and D could vote for E. It led term 3 and crashes, \
too. It leaves another entry 2, of term 3, on its own disk alone.";

pub(crate) fn figure_8_c(have: usize) -> String {
    format!(
        "Node A is back, leads term 4 and goes on sending its log. Entry 2, of term 2, is now on \
         {have} disks of five. What if A crashes at this moment? Panel (d) has the answer. And if \
         its entry of term 4 comes as far first? That is panel (e)."
    )
}

pub(crate) fn figure_8_d(have: usize, was_committed: bool) -> String {
    let lost = if was_committed {
        "Node A had counted that one as committed, and it is lost."
    } else {
        "No node had counted that one as committed, so nothing is lost."
    };
    format!(
        "Node E leads term 5, because its last entry was of term 3 and those of its voters were of \
         term 2. Its own entry 2 is now on {have} disks, in place of the old one. {lost}"
    )
}

pub(crate) fn figure_8_e(have: usize) -> String {
    format!(
        "Entry 3, of term 4, is on {have} disks of five, and with it the old entry 2. The last \
         entry of Node E is of term 3, so none of these nodes votes for it. What they have can no \
         longer be replaced, and Node A may commit both."
    )
}

pub(crate) fn figure_8_e_vote(who: NodeId, term: u32) -> String {
    format!(
        "Node E asks for votes in term {term}. {} rejects it: its own last entry is of term 4, and \
         that of Node E of term 3.",
        node(who)
    )
}

/// Narrates a leader's crash in Figure 7. `appended` is the number of entries that the leader
/// appended in its term. `committed` is how many of them are committed, and `alone` is how many are
/// only on the leader's own disk.
pub(crate) fn figure_7_crash(
    who: NodeId,
    term: u32,
    appended: usize,
    committed: usize,
    alone: usize,
) -> String {
    let of_them = match (appended, committed) {
        (1, 0) => "It is not committed".to_string(),
        (1, _) => "It is committed".to_string(),
        (_, 0) => "None of them is committed".to_string(),
        (all, some) if all == some => "All of them are committed".to_string(),
        (_, 1) => "1 of them is committed".to_string(),
        (_, some) => format!("{some} of them are committed"),
    };
    let alone = match alone {
        0 => String::new(),
        all if all == appended => ", and no other node has any".to_string(),
        1 => ", and no other node has the last one".to_string(),
        some => format!(", and no other node has the last {some}"),
    };
    format!(
        "{} led term {term}, appended {} and crashes. {of_them}{alone}.",
        node(who),
        entries(appended)
    )
}

pub(crate) const FIGURE_7: &str = "\
Node G leads term 8. The logs (a) to (f) of the figure are those of Nodes A to F: (a) and (b) lack \
entries that G has, (c) and (d) have entries that G lacks, and (e) and (f) both. G knows nothing \
of that yet.";
pub(crate) const FIGURE_7_ALL: &str = "\
All seven disks have the first entry of term 8 at index 11. So they have the same entries before \
it, too: a follower takes an entry only if it has the one before.";

/// Narrates the repair of a log in Figure 7. `rejected` is the number of messages that the follower
/// `who` has rejected. `count` and `terms` describe the entries that it now truncates. It then
/// appends the entries at the indexes `first..=last`.
pub(crate) fn figure_7_repair(
    who: NodeId,
    rejected: usize,
    (count, terms): (usize, &[u32]),
    [first, last]: [u32; 2],
) -> String {
    let reaction = match rejected {
        0 => "has the entry before those that the leader sends",
        1 => "rejected one message and named the last entry that may match",
        _ => "rejected several messages and each time named the last entry that may match",
    };
    let terms: Vec<String> = terms.iter().map(u32::to_string).collect();
    let term = if terms.len() == 1 { "term" } else { "terms" };
    let cut = match count {
        0 => String::new(),
        _ => format!("cuts off {}, of {term} {}, and ", entries(count), english_list(&terms)),
    };
    let appended =
        if first == last { format!("entry {first}") } else { format!("entries {first} to {last}") };
    format!("{} {reaction}. Now it {cut}appends {appended}.", node(who))
}
