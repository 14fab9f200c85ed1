//! The titles, hints and topics of the experiments.

use crate::lesson::{Phrase, phrase};

/// The title of each experiment, and what to watch for.
pub(crate) const EXPERIMENTS: &[Phrase] = &[
    phrase(
        "other-user",
        "A session protects only its own user",
        "Both users reload at Node C before the change arrives. Ana’s read waits for Elm St, but \
         Ben gets Oak St at once.",
    ),
    phrase(
        "leader-reads",
        "Every read goes to the leader",
        "All three reloads return Elm St after 20 ms, but the followers take none of the load.",
    ),
    phrase(
        "wait-for-all",
        "The leader waits for every follower",
        "Ben sees Elm St without a session. Watch Ana’s phone: because Node C is slow, saving \
         takes 530 ms instead of 20 ms.",
    ),
    phrase(
        "follower-down",
        "One crashed follower stops synchronous writes",
        "Nodes A and B store Elm St, but the leader waits for Node C, so Ana gets no answer. With \
         semi-synchronous replication, saving would take 230 ms.",
    ),
    phrase(
        "safe-but-stale",
        "A change is on two nodes, and a read still misses it",
        "The leader confirms Elm St once Node B has it. Ben then asks Node C and sees Oak St.",
    ),
    phrase(
        "safe-failover",
        "With a second copy, a failover loses nothing",
        "Only Node C gets Elm St before the leader crashes. It reports the highest position, so \
         the manager promotes it, and Ana sees Elm St.",
    ),
    phrase(
        "stay-available",
        "In a partition, two leaders both confirm a write",
        "Both users hear “Saved”, because an asynchronous leader waits for no follower. Watch \
         Node A after the network heals: it discards Elm St.",
    ),
    phrase(
        "stay-consistent",
        "In a partition, the old leader cannot confirm",
        "Node A reaches no follower, so Ana gets no answer, and only Ben hears “Saved”. No saved \
         change is lost, but reads on Ana’s side could still be stale.",
    ),
    phrase(
        "no-fencing",
        "Without fencing, a follower serves two leaders",
        "Node A misses the new epoch, and Node C still acknowledges its write. Both users hear \
         “Saved”, but the new leader never gets Elm St.",
    ),
    phrase(
        "first-reply",
        "Promoting the first node to reply loses a change",
        "Only Node C gets Elm St before the leader crashes. Node B replies first and is promoted, \
         so Node C has to discard the change.",
    ),
];

/// The headings in the list of experiments. Each has the id of the first experiment under it.
pub(crate) const TOPICS: &[Phrase] = &[
    phrase("other-user", "Stale reads", "Who sees a change, and what does that cost?"),
    phrase("safe-failover", "Failover and partitions", "Which saved changes survive?"),
];
