//! The title of each experiment and sweep, with a hint on what to watch. Also holds the topics that
//! group the experiments.

use crate::lesson::{Phrase, phrase};

// Experiments: a title, and a hint on what to watch.

pub(crate) const EXPERIMENTS: &[Phrase] = &[
    phrase(
        "one-sets",
        "Only the lease holder sets the price",
        "At 2.5 s Node B is asked to set $97. It has no lease, so it rejects that. Yet it shows \
         traders the right price, because it asks the store.",
    ),
    phrase(
        "renews",
        "A holder keeps the lease as long as it renews it",
        "At 11 s Node A can still set the price. Every renewal restarts the timers on both sides, \
         and the token stays 33.",
    ),
    phrase(
        "crashes",
        "When the holder crashes, the others only have to wait",
        "Node A crashes at 5 s. Watch the coordinator at 9 s: the lease expires, and only then \
         does it grant Node B a new one.",
    ),
    phrase(
        "no-leases",
        "Without leases, two nodes show different prices",
        "Node A sets its own copy to $95 and tells no other node. Watch the trader who asks Node \
         B and pays $100.",
    ),
    phrase(
        "paused",
        "Without fencing, a paused node overwrites a newer price",
        "Watch the store at 8 s. Node A resumes, and its late write replaces $96 with $95. Node B \
         holds the lease and is never told, so Trader 1 pays $100 too much.",
    ),
    phrase(
        "paused-fenced",
        "With fencing, the store rejects the paused node",
        "Node A pauses before its write and resumes at 8 s. Watch the store: it has seen token \
         34, so it rejects the write with token 33.",
    ),
    phrase(
        "slow-write",
        "Fencing also stops a write that the network delayed",
        "No node is paused here. The write of Node A takes 7 s to arrive. Watch the store at 8 s: \
         Node B has shown it token 34, so it rejects token 33.",
    ),
    phrase(
        "slow-clock",
        "A clock at 60% of its speed makes two lease holders",
        "Node A is cut off and counts 3.3 s, which take 5.5 s. Watch what happens from 5.08 s on: \
         Node B holds the lease too and sets $97, but Node A still shows $100.",
    ),
    phrase(
        "fast-coordinator",
        "A coordinator's clock at 170% makes two lease holders",
        "The coordinator has counted its 5 s after only 2.94 s and grants Node B the lease. Node A \
         still uses it until 3.3 s.",
    ),
    phrase(
        "within-ratio",
        "If a clock runs at 70%, the lease is still safe",
        "Node A counts 3.3 s, which take 4.71 s. The coordinator waits until 5.02 s, so Node A has \
         stopped using the lease before Node B can get it.",
    ),
    phrase(
        "offset",
        "A clock that is 10 s behind does no harm",
        "Each side measures a duration on its own clock, so the time that the clock shows does not \
         matter. At 2 s it even jumps, and Node A still stops using the lease at 3.3 s.",
    ),
    phrase(
        "short",
        "A short lease is replaced soon, but it is renewed often",
        "Node B takes over about 1 s after the crash. That costs 150 renewals per minute.",
    ),
    phrase(
        "long",
        "A long lease is renewed rarely, but the others wait long",
        "After the crash more than 12 s pass before another node holds the lease. Under Measure, \
         choose With other seeds and vary the lease to see both effects.",
    ),
    phrase(
        "coordinator-down",
        "Without the coordinator, no node can renew",
        "Only the coordinator crashes. Watch Node A at 3.3 s: it could not renew its lease, so it \
         stops using it. From then on no node can set the price.",
    ),
    phrase(
        "one-of-three",
        "With three coordinators, one may be down",
        "Two of three are enough to renew the lease of Node A. When Node A crashes, the same two \
         grant Node B a new one.",
    ),
    phrase(
        "two-of-three",
        "With two of three coordinators down, no node can renew",
        "One coordinator still keeps the lease for Node A, but one of three is no majority. Watch \
         Node A at 3.3 s: it stops using the lease.",
    ),
    phrase(
        "forgets",
        "A coordinator that has forgotten the holder waits",
        "It restarts at 1.5 s and does not know that Node A holds the lease, so it grants nothing \
         until 6.5 s. It rejects even the renewal of Node A.",
    ),
    phrase(
        "reads-disk",
        "A coordinator that reads its disk need not wait",
        "It restarts and reads that Node A holds the lease, but not since when. So it keeps the \
         lease for another 5 s, and Node A can renew it.",
    ),
    phrase(
        "stops-first",
        "Without renewals, the holder stops using the lease first",
        "Node A cannot know whether its lease was renewed, so it stops using it at 3.3 s. The \
         coordinator waits until 5.02 s. Watch how Node B gets the lease only after that.",
    ),
    phrase(
        "count-from-request",
        "Broken rule: the holder counts from the grant",
        "The grant takes 2.5 s to arrive, and Node A does not count that time. Watch both nodes \
         hold the lease from 5.08 s on.",
    ),
    phrase(
        "own-clock",
        "Broken rule: the holder compares two clocks",
        "Node A is told when the lease ends on the coordinator's clock. Its own clock is 3 s \
         behind, so it stops using the lease 3 s too late.",
    ),
    phrase(
        "wait-after-crash",
        "Broken rule: a coordinator forgets and does not wait",
        "It restarts at 1.5 s with an empty table. Node B asks at 1.6 s and gets the lease that \
         Node A still holds.",
    ),
    phrase(
        "no-late-renewal",
        "Broken rule: an expired lease is renewed",
        "The renewal of Node A takes 2.5 s to arrive. Node B holds the lease by then, but the \
         coordinator still renews the lease of Node A.",
    ),
    phrase(
        "reject-lower",
        "Broken rule: the store accepts lower tokens",
        "Node A resumes at 8 s and sends $95 with token 33. The store has seen token 34, and it \
         accepts the write all the same.",
    ),
    phrase(
        "growing-token",
        "Broken rule: every grant has the same token",
        "Node B gets token 33, which was the token of Node A. So the store cannot tell the two \
         apart when Node A resumes at 8 s.",
    ),
    phrase(
        "two-writers",
        "What if two nodes write a price at the same time?",
        "There is no lease. Node A sets $95 at 1 s, over a slow connection, and Node B sets $97 \
         only 10 ms later. Watch the store's price history.",
    ),
    phrase(
        "one-writer",
        "Does a lease keep the price history in order?",
        "This time the nodes use a lease. Node A is asked to set $95 at 1 s, and Node B to set $97 \
         only 10 ms later. Watch the store's price history.",
    ),
    phrase(
        "never-told",
        "Must the holder tell the others that it has the lease?",
        "No message from the coordinator reaches Node B, so it never learns who holds the lease. \
         Watch Node B at 1.5 s, when it is asked to set $97.",
    ),
];

/// Headings that group the experiments. A heading's id is that of the first experiment in its
/// group.
pub(crate) const TOPICS: &[Phrase] = &[
    phrase("one-sets", "The basics", "One node at a time holds the lease and sets the price."),
    phrase(
        "paused",
        "Late writes and fencing",
        "A pause or a slow network delivers a write after its lease has expired.",
    ),
    phrase("slow-clock", "Wrong clocks", "A wrong speed can do harm, but a wrong time cannot."),
    phrase("short", "The length of a lease", "A quicker takeover costs more renewals."),
    phrase(
        "coordinator-down",
        "When the coordinator cannot be reached",
        "It crashes, restarts, is cut off, or has two others beside it.",
    ),
    phrase(
        "count-from-request",
        "Broken rules",
        "Each run leaves out one line of the algorithm and shows why it is needed.",
    ),
    phrase(
        "two-writers",
        "Who may write",
        "Two nodes are asked to write at once, or one never learns who holds the lease.",
    ),
];

/// Sweeps over many seeds: a title, and a hint on what to watch.
pub(crate) const SWEEPS: &[Phrase] = &[phrase(
    "duration",
    "How long a lease should be",
    "The holder crashes at a random moment, and no node can set the price until its lease has \
     expired. A shorter lease is replaced sooner, but it has to be renewed more often.",
)];
