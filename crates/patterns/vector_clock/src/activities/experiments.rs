//! The experiments, the parameter sweep, and the defaults of **Compare settings** and **Many
//! runs**. The sweep's values, plots and seeds are set here.

use lesson::{AxisScale, Phrase, Plot, Setting, StudyDefaults, Sweep, phrase};
use pieces::{Experiment, Experiments, experiments};

/// The experiments: links that demonstrate the pattern's numbered claims, in claim order, followed
/// by links that each break one rule.
pub(crate) const EXPERIMENTS: Experiments = experiments![
    Experiment::claim(
        1,
        "concurrent",
        "Two servers each count a like that the other lacks",
        "Watch Server 2 compare [1, 0] with its own [0, 1]. Each version is larger in one entry, \
         so they are concurrent.",
        "gossip=off&skip=all&do=10ms.like.S1.B~12ms.like.S2.C~30ms.sync.S1",
    ),
    Experiment::claim(
        2,
        "one-sync",
        "One exchange each way, and both servers show 2 likes",
        "Server 2 merges what arrives, and Server 1 takes over what comes back. Both end at \
         version [1, 1].",
        "gossip=off&skip=all&do=10ms.like.S1.B~12ms.like.S2.C~30ms.sync.S1~50ms.sync.S2",
    ),
    Experiment::claim(
        2,
        "gossip",
        "Gossip alone brings every like to six servers",
        "No user asks for an exchange. Each server sends its copy to its neighbors until they \
         acknowledge it.",
        "servers=6&users=8&topology=line&skip=8~9~10",
    ),
    Experiment::claim(
        3,
        "last-writer-wins",
        "If the last writer wins, one like is lost",
        "Each server has counted 1 like. Watch the two numbers meet: the one written later \
         replaces the other, so the post shows 1 like instead of 2.",
        "merge=last-writer-wins",
    ),
    Experiment::claim(
        3,
        "wrong-clock",
        "If the last writer wins, a wrong clock loses two likes",
        "The clock of Server 1 is an hour ahead, so everything that Server 2 counts looks older. \
         Watch its 2 likes disappear.",
        "merge=last-writer-wins&gossip=off&users=4&skip=all&do=1ms.clock.S1.3600s,100%~\
         10ms.like.S1.B~20ms.like.S2.C~24ms.like.S2.D~40ms.sync.S1~60ms.sync.S2",
    ),
    Experiment::claim(
        4,
        "add",
        "If the numbers are added, a like counts twice",
        "1 + 1 is right at Server 2. But its 2 already includes the like of Server 1, which adds \
         it once more and shows 3.",
        "merge=add",
    ),
    Experiment::claim(
        4,
        "double-click",
        "A counter counts both clicks of a double click",
        "A counter cannot know that both clicks came from user B, so the post shows 2 likes.",
        "gossip=off&skip=all&do=10ms.double.S1.B~30ms.sync.S1",
    ),
    Experiment::claim(
        4,
        "double-click-set",
        "A set of users counts a double click once",
        "The set holds user B once, on whichever server the clicks arrive.",
        "merge=set-of-users&gossip=off&skip=all&do=10ms.double.S1.B~12ms.like.S2.B~\
         30ms.sync.S1~50ms.sync.S2",
    ),
    Experiment::claim(
        4,
        "unlike",
        "A counter accepts an unlike without a like",
        "User B has never liked the post. A counter does not know who has, so B's unlike removes \
         User C's like. With Merge set to set-of-users there is nothing to undo.",
        "gossip=off&skip=all&do=10ms.like.S1.C~20ms.unlike.S1.B~30ms.sync.S1",
    ),
    Experiment::claim(
        5,
        "split",
        "Both sides of a split go on counting likes",
        "Watch the servers after 600 ms, when all connections work again. The versions of the two \
         sides are concurrent, and after the merge all four servers agree.",
        "servers=4&users=6&gossip=100ms&skip=all&do=2ms.split.S1,S2.S3,S4~10ms.like.S1.B~\
         12ms.like.S3.C~14ms.like.S4.D~60ms.unlike.S3.C~80ms.like.S2.E~600ms.heal",
    ),
    Experiment::claim(
        6,
        "reply-first",
        "Without causal delivery, a reply is shown too early",
        "User B's question is slow on its way to Server 3. Watch Server 3: it shows user C's \
         answer before the question.",
        "causal=off&servers=3&gossip=off&skip=all&do=0.delay.S1-S3.1.80ms~\
         10ms.comment.S1.B.Where to?~30ms.comment.S2.C.To the lake!",
    ),
    Experiment::claim(
        6,
        "reply-waits",
        "With causal delivery, the reply waits for its comment",
        "The reply carries a vector of the comments that user C had seen. So Server 3 holds it \
         back until the question arrives.",
        "servers=3&gossip=off&skip=all&do=0.delay.S1-S3.1.80ms~10ms.comment.S1.B.Where to?~\
         30ms.comment.S2.C.To the lake!",
    ),
    Experiment::claim(
        7,
        "twice-and-late",
        "A repeated message and a late one change nothing",
        "The first copy from Server 1 arrives twice, and the second one long after the third. \
         Watch Server 2: it finds nothing new in them.",
        "gossip=off&users=5&skip=all&do=0.dup.S1-S2.1~0.hold.S1-S2.2~10ms.like.S1.B~\
         12ms.like.S2.C~30ms.sync.S1~50ms.like.S1.D~55ms.sync.S1~60ms.like.S1.E~65ms.sync.S1~\
         85ms.sync.S2~105ms.deliver.S1-S2.2",
    ),
    Experiment::claim(
        7,
        "bad-network",
        "With losses and repeats, six servers still agree",
        "A message has a 30% chance of arriving twice, and a 10% chance of being lost. Try other \
         seeds: at the end every server shows 7 likes.",
        "servers=6&users=8&topology=ring&gossip=200ms&latency=exponential&delay=50ms&loss=10%&\
         dup=30%",
    ),
    Experiment::claim(
        8,
        "new-entry",
        "After losing its disk, a server counts in a new entry",
        "Server 1 has forgotten user B's like, but Server 2 has it. User D's like is counted in \
         the new entry S1#2, so no like is lost.",
        "disk=lost&gossip=off&users=4&skip=all&do=10ms.like.S1.B~12ms.like.S2.C~20ms.sync.S1~\
         40ms.crash.S1~60ms.restart.S1~80ms.like.S1.D~100ms.sync.S1~120ms.sync.S2",
    ),
    Experiment::claim(
        8,
        "old-entry",
        "A server that uses its old entry again loses a like",
        "Server 1 starts at 0 and counts user D's like as the first in its old entry. To Server 2 \
         that looks like the one it already has.",
        "disk=lost&gossip=off&users=4&mistake=reuse-slot&skip=all&do=10ms.like.S1.B~\
         12ms.like.S2.C~20ms.sync.S1~40ms.crash.S1~60ms.restart.S1~80ms.like.S1.D~\
         100ms.sync.S1~120ms.sync.S2",
    ),
    Experiment::claim(
        9,
        "six-servers",
        "With six servers, messages carry longer vectors",
        "Watch the clocks fill up: an entry above 0 adds 12 bytes to a message. Set the number of \
         servers to 2 and compare.",
        "servers=6&users=8",
    ),
    Experiment::mistake(
        "by-entry",
        "Broken rule: versions are compared by their sums",
        "[1, 0] and [0, 1] have the same sum, so each server treats the copies as equal. \
         Nothing is merged, and both go on showing 1 like.",
        "mistake=compare-by-sum",
    ),
    Experiment::mistake(
        "keep-larger",
        "Broken rule: a copy that arrives replaces the own one",
        "Watch the version of Server 2 go back from [0, 1] to [1, 0]. User C's like is gone.",
        "mistake=overwrite",
    ),
    Experiment::mistake(
        "used-again",
        "Broken rule: an old entry is used again",
        "Server 1 has lost its disk and counts its old entry from 0. Server 2 knows more of that \
         entry than its owner, and user D's like is lost.",
        "disk=lost&gossip=off&users=4&mistake=reuse-slot&skip=all&do=10ms.like.S1.B~\
         20ms.sync.S1~40ms.crash.S1~60ms.restart.S1~80ms.like.S1.D~100ms.sync.S1",
    ),
    Experiment::mistake(
        "own-entry",
        "Broken rule: all servers count in one entry",
        "Both likes are number 1 of entry S1. The two versions look the same, so the copies are \
         never merged.",
        "mistake=shared-slot",
    ),
];

/// Headings that group the experiments, each with the id of its group's first experiment.
pub(crate) const TOPICS: &[Phrase] = &[
    phrase(
        "concurrent",
        "Concurrent likes",
        "Servers count on their own and then exchange their copies.",
    ),
    phrase(
        "last-writer-wins",
        "Ways to merge",
        "The clocks find a conflict, and the merge decides the count.",
    ),
    phrase("split", "An unreliable network", "Messages are lost, late, repeated or out of order."),
    phrase("new-entry", "Lost disks and long clocks", "Every server needs an entry of its own."),
    phrase("by-entry", "Broken rules", "Each run leaves out one rule, to show why it is needed."),
];

/// The only sweep. It measures clock bytes per message and convergence time for 2 to 6 servers in
/// each topology.
pub(crate) const SWEEPS: &[Sweep] = &[Sweep {
    name: "clock-size",
    title: "How vectors grow with the number of servers",
    watch: "An entry is 12 bytes, and what is 0 is not sent. With more servers a message carries \
            more entries. With fewer connections they fill more slowly, and the servers agree \
            later.",
    claim_number: 9,
    base_query: "users=8&gossip=200ms&latency=exponential",
    over: "servers",
    values: &["2", "3", "4", "5", "6"],
    x_scale: AxisScale::Linear,
    declared_series: &[
        Setting { name: "full", link: "topology=full" },
        Setting { name: "ring", link: "topology=ring" },
        Setting { name: "line", link: "topology=line" },
    ],
    plots: &[Plot::of("clock_bytes"), Plot::of("converge_ms")],
    seeds: 60,
}];

/// The defaults for **Compare settings** and **Many runs**: the setting to compare, and the
/// run to measure.
/// These settings lose, delay and duplicate messages, so that the study measures the
/// convergence time on an unreliable network.
pub(crate) const STUDY: StudyDefaults = StudyDefaults {
    compared_setting: Some("merge"),
    many_runs_query: "servers=4&users=5&topology=ring&gossip=200ms&latency=exponential&\
                      delay=50ms&loss=20%&dup=10%",
};
