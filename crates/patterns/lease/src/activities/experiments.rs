//! The lease experiments and their topics, the **Many runs** sweep and the **Measure** defaults.
//!
//! `story/chapters.rs` picks the experiments to suggest.

use lesson::{AxisScale, Phrase, Plot, Setting, StudyDefaults, Sweep, phrase};
use pieces::{Experiment, Experiments, experiments};

/// The experiments. Each demonstrates one of the pattern's numbered claims, or switches off one
/// rule of the algorithm.
///
/// With constant delays of 20 ms, the default lease has this timeline. Node A asks at 0, the
/// coordinator grants at 20 ms, and Node A holds the lease from 40 ms until 3.3 s on its own clock.
/// The coordinator reserves it until 5.02 s. Without a renewal, Node B is notified at 5.04 s and
/// holds the lease at 5.08 s.
pub(crate) const EXPERIMENTS: Experiments = experiments![
    Experiment::claim(
        1,
        "one-sets",
        "Only the lease holder sets the price",
        "At 2.5 s Node B is asked to set $97. It has no lease, so it rejects that. Yet it shows \
         traders the right price, because it asks the store.",
        "latency=constant&skip=5~6~7~8"
    ),
    Experiment::claim(
        2,
        "renews",
        "A holder keeps the lease as long as it renews it",
        "At 11 s Node A can still set the price. Every renewal restarts the timers on both sides, \
         and the token stays 33.",
        "latency=constant&skip=all&do=11s.update.A.95"
    ),
    Experiment::claim(
        3,
        "crashes",
        "When the holder crashes, the others only have to wait",
        "Node A crashes at 5 s. Watch the coordinator at 9 s: the lease expires, and only then \
         does it grant Node B a new one.",
        "latency=constant"
    ),
    Experiment::claim(
        4,
        "no-leases",
        "Without leases, two nodes show different prices",
        "Node A sets its own copy to $95 and tells no other node. Watch the trader who asks Node \
         B and pays $100.",
        "coordination=none&latency=constant&skip=4~5~6"
    ),
    Experiment::claim(
        5,
        "paused",
        "Without fencing, a paused node overwrites a newer price",
        "Watch the store at 8 s. Node A resumes, and its late write replaces $96 with $95. Node B \
         holds the lease and is never told, so Trader 1 pays $96 while the store says $95.",
        "fencing=off&latency=constant&skip=all&do=1s.update.A.95~1.01s.pause.A~6s.update.B.96~\
         8s.resume.A~9s.read.T1.B",
    ),
    Experiment::claim(
        5,
        "paused-fenced",
        "With fencing, the store rejects the paused node",
        "Node A pauses before its write and resumes at 8 s. Watch the store: it has seen token \
         34, so it rejects the write with token 33.",
        "latency=constant&skip=all&do=1s.update.A.95~1.01s.pause.A~6s.update.B.96~8s.resume.A~\
         9s.read.T1.B",
    ),
    Experiment::claim(
        5,
        "slow-write",
        "Fencing also stops a write that the network delayed",
        "No node is paused here. The write of Node A takes 7 s to arrive. Watch the store at 8 s: \
         Node B has shown it token 34, so it rejects token 33.",
        "latency=constant&skip=all&do=1s.update.A.95~0.delay.A-S.2.7s~0.drop.A-S.3~0.drop.A-S.4~\
         1.5s.cut.A-L~6s.update.B.96",
    ),
    Experiment::claim(
        6,
        "slow-clock",
        "A clock at 60% of its speed makes two lease holders",
        "Node A is cut off and counts 3.3 s, which take 5.5 s. Watch what happens from 5.08 s on: \
         Node B holds the lease too and sets $97, but Node A still shows $100.",
        "skew=-40%&latency=constant&skip=all&do=1s.cut.A-L~5.15s.update.B.97~5.35s.read.T1.A",
    ),
    Experiment::claim(
        6,
        "fast-coordinator",
        "A coordinator's clock at 170% makes two lease holders",
        "The coordinator has counted its 5 s after only 2.94 s and grants Node B the lease. Node A \
         still uses it until 3.3 s.",
        "latency=constant&skip=all&do=0.clock.L.0,170%~1s.cut.A-L",
    ),
    Experiment::claim(
        6,
        "within-ratio",
        "If a clock runs at 70%, the lease is still safe",
        "Node A counts 3.3 s, which take 4.71 s. The coordinator waits until 5.02 s, so Node A has \
         stopped using the lease before Node B can get it.",
        "skew=-30%&latency=constant&skip=all&do=1s.cut.A-L"
    ),
    Experiment::claim(
        6,
        "offset",
        "A clock that is 10 s behind does no harm",
        "Each side measures a duration on its own clock, so the time that the clock shows does not \
         matter. At 2 s it even jumps, and Node A still stops using the lease at 3.3 s.",
        "offset=-10s&latency=constant&skip=all&do=1s.cut.A-L~2s.clock.A.7s,100%",
    ),
    Experiment::claim(
        7,
        "short",
        "A short lease is replaced soon, but it is renewed often",
        "Node B takes over about 1 s after the crash. That costs 150 renewals per minute.",
        "lease=1s&workload=crash"
    ),
    Experiment::claim(
        7,
        "long",
        "A long lease is renewed rarely, but the others wait long",
        "After the crash more than 12 s pass before another node holds the lease. Under Measure, \
         choose With other seeds and vary the lease to see both effects.",
        "lease=20s&workload=crash"
    ),
    Experiment::claim(
        8,
        "coordinator-down",
        "Without the coordinator, no node can renew",
        "Only the coordinator crashes. Watch Node A at 3.3 s: it could not renew its lease, so it \
         stops using it. From then on no node can set the price.",
        "latency=constant&skip=all&do=1s.crash.L~4s.update.A.95~4.5s.update.B.96",
    ),
    Experiment::claim(
        9,
        "one-of-three",
        "With three coordinators, one may be down",
        "Two of three are enough to renew the lease of Node A. When Node A crashes, the same two \
         grant Node B a new one.",
        "coordinator=replicated&latency=constant&do=1s.crash.L1"
    ),
    Experiment::claim(
        9,
        "two-of-three",
        "With two of three coordinators down, no node can renew",
        "One coordinator still keeps the lease for Node A, but one of three is no majority. Watch \
         Node A at 3.3 s: it stops using the lease.",
        "coordinator=replicated&latency=constant&skip=all&do=1s.crash.L1~1.5s.crash.L2",
    ),
    Experiment::claim(
        10,
        "forgets",
        "A coordinator that has forgotten the holder waits",
        "It restarts at 1.5 s and does not know that Node A holds the lease, so it grants nothing \
         until 6.5 s. It rejects even the renewal of Node A.",
        "latency=constant&skip=all&do=50ms.crash.B~1s.crash.L~1.5s.restart.L~1.6s.restart.B",
    ),
    Experiment::claim(
        10,
        "reads-disk",
        "A coordinator that reads its disk need not wait",
        "It restarts and reads that Node A holds the lease, but not since when. So it keeps the \
         lease for another 5 s, and Node A can renew it.",
        "coordinator=durable&latency=constant&skip=all&do=50ms.crash.B~1s.crash.L~1.5s.restart.L~\
         1.6s.restart.B",
    ),
    Experiment::claim(
        11,
        "stops-first",
        "Without renewals, the holder stops using the lease first",
        "Node A cannot know whether its lease was renewed, so it stops using it at 3.3 s. The \
         coordinator waits until 5.02 s. Watch how Node B gets the lease only after that.",
        "latency=constant&skip=all&do=1s.cut.A-L~4s.update.A.95"
    ),
    Experiment::mistake(
        "count-from-request",
        "Broken rule: the holder counts from the grant",
        "The grant takes 2.5 s to arrive, and Node A does not count that time. Watch both nodes \
         hold the lease from 5.08 s on.",
        "mistake=from-answer&latency=constant&skip=all&do=0.delay.L-A.1.2.5s~30ms.cut.A-L",
    ),
    Experiment::mistake(
        "own-clock",
        "Broken rule: the holder compares two clocks",
        "Node A is told when the lease ends on the coordinator's clock. Its own clock is 3 s \
         behind, so it stops using the lease 3 s too late.",
        "mistake=wall-clock&offset=-3s&latency=constant&skip=all&do=1s.cut.A-L",
    ),
    Experiment::mistake(
        "wait-after-crash",
        "Broken rule: a coordinator forgets and does not wait",
        "It restarts at 1.5 s with an empty table. Node B asks at 1.6 s and gets the lease that \
         Node A still holds.",
        "mistake=no-wait&latency=constant&skip=all&do=50ms.crash.B~1s.crash.L~1.5s.restart.L~\
         1.6s.restart.B",
    ),
    Experiment::mistake(
        "no-late-renewal",
        "Broken rule: an expired lease is renewed",
        "The renewal of Node A takes 2.5 s to arrive. Node B holds the lease by then, but the \
         coordinator still renews the lease of Node A.",
        "mistake=renew-expired&renew=3s&retry=2.7s&latency=constant&skip=all&do=0.delay.A-L.2.2.5s~\
         0.drop.A-L.3",
    ),
    Experiment::mistake(
        "reject-lower",
        "Broken rule: the store accepts lower tokens",
        "Node A resumes at 8 s and sends $95 with token 33. The store has seen token 34, and it \
         accepts the write all the same.",
        "mistake=lower-tokens&latency=constant&skip=all&do=1s.update.A.95~1.01s.pause.A~\
         6s.update.B.96~8s.resume.A~9s.read.T1.B",
    ),
    Experiment::mistake(
        "growing-token",
        "Broken rule: every grant has the same token",
        "Node B gets token 33, which was the token of Node A. So the store cannot tell the two \
         apart when Node A resumes at 8 s.",
        "mistake=same-token&latency=constant&skip=all&do=1s.update.A.95~1.01s.pause.A~\
         6s.update.B.96~8s.resume.A~9s.read.T1.B",
    ),
    Experiment::claim(
        12,
        "two-writers",
        "What if two nodes write a price at the same time?",
        "There is no lease. Node A sets $95 at 1 s, over a slow connection, and Node B sets $97 \
         only 10 ms later. Watch the store's price history.",
        "coordination=none&latency=constant&skip=all&do=1s.update.A.95~1s.delay.A-S.1.100ms~\
         1.01s.update.B.97~2s.read.T1.A~2s.read.T2.B",
    ),
    Experiment::claim(
        12,
        "one-writer",
        "Does a lease keep the price history in order?",
        "Node A holds the lease. It is asked to set $95 at 1\u{a0}s, and Node B to set $97 only \
         10\u{a0}ms later. Watch the store's price history.",
        "latency=constant&skip=all&do=1s.update.A.95~1.01s.update.B.97~2s.read.T1.A~2s.read.T2.B",
    ),
    Experiment::claim(
        13,
        "never-told",
        "Must the holder tell the others that it has the lease?",
        "No message from the coordinator reaches Node B, so it never learns who holds the lease. \
         Watch Node B at 1.5 s, when it is asked to set $97.",
        "latency=constant&skip=all&do=0.cut.L-B~1s.update.A.95~1.5s.update.B.97~2s.read.T2.B",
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

/// A sweep over the lease duration, which shows the benefit and the cost of a shorter lease.
pub(crate) const SWEEPS: &[Sweep] = &[Sweep {
    name: "duration",
    title: "How long a lease should be",
    watch: "The holder crashes at a random moment, and no node can set the price until its lease \
            has expired. A shorter lease is replaced sooner, but it has to be renewed more often.",
    claim_number: 7,
    base_query: "workload=crash",
    over: "lease",
    values: &["1s", "2s", "5s", "10s", "20s", "60s"],
    x_scale: AxisScale::Log,
    declared_series: &[
        Setting { name: "one coordinator", link: "" },
        Setting { name: "three coordinators", link: "coordinator=replicated" },
    ],
    plots: &[Plot::of("unavailable_ms").logarithmic(), Plot::of("renewals_per_min").logarithmic()],
    seeds: 100,
}];

/// The defaults of **Measure**: the setting to compare, and the settings under which to measure.
pub(crate) const STUDY: StudyDefaults =
    StudyDefaults { compared_setting: Some("coordinator"), many_runs_query: "workload=crash" };
