//! The pattern's title and the text of **About**: the idea, its trade-offs, what the model leaves
//! out, and its sources.

use lesson::About;
use lesson::kit::tables::{advantage, citation, disadvantage};

pub(crate) const ABOUT: About = About {
    name: "paxos",
    title: "Paxos",
    scenario: "Two robots paint one car",
    idea: "Before proposing a value, close all earlier ballots and ask what they accepted. Quorums \
           overlap, so a chosen value is always found, and proposed again.",
    omitted: "Logs, leaders, membership changes, lost disks and lying nodes are left out. There \
              are no separate learners, so a robot learns only through its own ballot. State is \
              saved at once, and slower replies stand in for the disk write. The replicated \
              coordinator of two-phase commit shows Paxos with a transaction log.",
    trade_offs: &[
        advantage(2, "If a proposer crashes, any other can finish its work."),
        advantage(4, "One quorum may be small if the other is large."),
        disadvantage(1, "Quorums must overlap, so both sides of a network split may have to wait."),
        disadvantage(
            3,
            "Only a quorum within one ballot counts, so a majority's color can still lose.",
        ),
    ],
    sources: &[
        citation("Lamport", "Paxos Made Simple", 2001),
        citation("Howard and others", "Flexible Paxos", 2016),
    ],
};
