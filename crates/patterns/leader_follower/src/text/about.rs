//! Holds the pattern's title and the text of **About**: the idea, its trade-offs, what the model
//! leaves out, and the cited sources.

use lesson::About;
use lesson::kit::tables::{advantage, citation, disadvantage};

/// Each trade-off has a claim number, by which experiments and sweeps refer to it.
pub(crate) const ABOUT: About = About {
    name: "leader-follower",
    title: "Leader and followers",
    scenario: "Online store",
    idea: "One leader takes every change, and followers copy its log and answer reads. A position \
           in the log tells how far each node has come. Positions decide whether a read may be \
           answered, when a change counts as saved, and who leads next.",
    omitted: "A person starts each failover, and there is only one manager: nothing detects \
              failures or holds elections. A node applies an entry as it stores it, while real \
              followers often acknowledge first. The leader sends its whole log, and never falls \
              back to asynchronous replication.",
    trade_offs: &[
        advantage(
            1,
            "Followers share the reads, and a session keeps each user’s own view consistent.",
        ),
        disadvantage(
            2,
            "Up-to-date reads for all users cost either slower writes or load on the leader.",
        ),
        advantage(3, "If the leader waits for one follower, a failover loses no saved change."),
        disadvantage(
            4,
            "A leader that is cut off must either stop confirming or risk losing changes.",
        ),
    ],
    sources: &[
        citation(
            "Terry and others",
            "Session guarantees for weakly consistent replicated data",
            1994,
        ),
        citation(
            "Gilbert, Lynch",
            "Brewer's conjecture and the feasibility of consistent, available, \
             partition-tolerant web services",
            2002,
        ),
    ],
};
