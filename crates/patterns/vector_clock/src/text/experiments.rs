//! The text of the experiments and sweeps: titles, hints on what to watch for, and group headings.
//! The runs themselves are in `../experiments.rs`.

use crate::lesson::{Phrase, phrase};

// Experiments: titles and what to watch for.

pub const EXPERIMENTS: &[Phrase] = &[
    phrase(
        "concurrent",
        "Two servers each count a like that the other lacks",
        "Watch Server 2 compare [1, 0] with its own [0, 1]. Each version is larger in one entry, \
         so they are concurrent.",
    ),
    phrase(
        "one-sync",
        "One exchange each way, and both servers show 2 likes",
        "Server 2 merges what arrives, and Server 1 takes over what comes back. Both end at \
         version [1, 1].",
    ),
    phrase(
        "gossip",
        "Gossip alone brings every like to six servers",
        "No user asks for an exchange. Each server sends its copy to its neighbours until they \
         acknowledge it.",
    ),
    phrase(
        "last-writer-wins",
        "If the last writer wins, one like is lost",
        "Each server has counted 1 like. Watch the two numbers meet: the one written later \
         replaces the other, so the post shows 1 like instead of 2.",
    ),
    phrase(
        "wrong-clock",
        "If the last writer wins, a wrong clock loses two likes",
        "The clock of Server 1 is an hour ahead, so everything that Server 2 counts looks older. \
         Watch its 2 likes disappear.",
    ),
    phrase(
        "add",
        "If the numbers are added, a like counts twice",
        "1 + 1 is right at Server 2. But its 2 already includes the like of Server 1, which adds \
         it once more and shows 3.",
    ),
    phrase(
        "double-click",
        "A counter counts both clicks of a double click",
        "A counter cannot know that both clicks came from user B, so the post shows 2 likes.",
    ),
    phrase(
        "double-click-set",
        "A set of users counts a double click once",
        "The set holds user B once, on whichever server the clicks arrive.",
    ),
    phrase(
        "unlike",
        "A counter accepts an unlike without a like",
        "User B has never liked the post. A counter does not know who has, so B's unlike removes \
         User C's like. With Merge set to set-of-users there is nothing to undo.",
    ),
    phrase(
        "split",
        "Both sides of a split go on counting likes",
        "Watch the servers after 600 ms, when all connections work again. The versions of the two \
         sides are concurrent, and after the merge all four servers agree.",
    ),
    phrase(
        "reply-first",
        "Without causal delivery, a reply is shown too early",
        "User B's question is slow on its way to Server 3. Watch Server 3: it shows user C's \
         answer before the question.",
    ),
    phrase(
        "reply-waits",
        "With causal delivery, the reply waits for its comment",
        "The reply carries a vector of the comments that user C had seen. So Server 3 holds it \
         back until the question arrives.",
    ),
    phrase(
        "twice-and-late",
        "A repeated message and a late one change nothing",
        "The first copy from Server 1 arrives twice, and the second one long after the third. \
         Watch Server 2: it finds nothing new in them.",
    ),
    phrase(
        "bad-network",
        "With losses and repeats, six servers still agree",
        "3 of 10 messages arrive twice, 1 of 10 is lost, and they overtake each other. Try other \
         seeds: at the end every server shows 7 likes.",
    ),
    phrase(
        "new-entry",
        "After losing its disk, a server counts in a new entry",
        "Server 1 has forgotten user B's like, but Server 2 has it. User D's like is counted in \
         the new entry S1#2, so no like is lost.",
    ),
    phrase(
        "old-entry",
        "A server that uses its old entry again loses a like",
        "Server 1 starts at 0 and counts user D's like as the first in its old entry. To Server 2 \
         that looks like the one it already has.",
    ),
    phrase(
        "six-servers",
        "With six servers, every message carries longer vectors",
        "State shows the bytes of vectors in a message: 12 for every entry. Set the number of \
         servers to 2 and compare.",
    ),
    phrase(
        "by-entry",
        "Broken rule: versions are compared by their sums",
        "[1, 0] and [0, 1] have the same sum, so each server takes the other copy for its own. \
         Nothing is merged, and both go on showing 1 like.",
    ),
    phrase(
        "keep-larger",
        "Broken rule: a copy that arrives replaces the own one",
        "Watch the version of Server 2 go back from [0, 1] to [1, 0]. User C's like is gone.",
    ),
    phrase(
        "used-again",
        "Broken rule: an old entry is used again",
        "Server 1 has lost its disk and counts its old entry from 0. Server 2 knows more of that \
         entry than its owner, and user D's like is lost.",
    ),
    phrase(
        "own-entry",
        "Broken rule: all servers count in one entry",
        "Both likes are number 1 of entry S1. The two versions look the same, so the copies are \
         never merged.",
    ),
];

/// Headings that group the experiments, each with the id of its group's first experiment.
pub const TOPICS: &[Phrase] = &[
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

/// The sweeps (series of runs over the values of one setting): titles and what to watch for.
pub const SWEEPS: &[Phrase] = &[phrase(
    "clock-size",
    "How vectors grow with the number of servers",
    "An entry is 12 bytes, and what is 0 is not sent. With more servers a message carries more \
     entries. With fewer connections they fill more slowly, and the servers agree later.",
)];
