//! Text that this pattern shows to learners.
//!
//! Fixed text is stored in tables under stable ids, so its wording can change. Text that depends on
//! a run is a function of the run's facts. Nothing here decides when a text is shown.

use super::crdt::Dot;
use super::feed::{Comment, Feed, Post, VersionOrder};
use super::message::{
    Body, Command, Comparison, CountedClick, Early, MergeAction, Message, Note, Timer,
};
use super::slot::{PostClock, Slot, likes, server};
use super::{Disk, Merge};
use crate::lesson::phrase::phrase_by_id;
use crate::lesson::{Phrase, Phrases, Symbol, TradeOff, phrase};
use crate::patterns::kit::story::Question;
use crate::patterns::kit::tables::{bad, good};
use crate::patterns::kit::words::{capitalize, listed, pluralize};
use crate::sim::vector::row;
use crate::sim::{NodeId, VectorClock};
use std::fmt;

// The pattern's title and description.

pub(super) const TITLE: &str = "Vector clocks";
pub(super) const SCENARIO: &str = "Likes in a social feed";
pub(super) const IDEA: &str = "\
Two friends like the same post at the same moment, on two different servers. Find out how the \
servers notice, combine their counts and lose neither like, without trusting any clock on the \
wall.";
pub(super) const OMITTED: &str = "\
There is one post, and the set of servers is fixed. A server's name, its vector clock and the name \
of its entry survive every crash; only the copy of the post can be lost. So the server knows that \
S1 was used and goes on in S1#2. A real server that has lost its disk cannot know that: it draws \
a new random name, or asks the others. A counter does not know who likes the post and accepts \
every click, so it can fall below 0.";

pub(super) const TRADE_OFFS: &[TradeOff] = &[
    good(1, "Concurrent changes are detected, not guessed"),
    good(2, "All servers come to the same likes without a coordinator"),
    good(5, "A server accepts likes while it is cut off"),
    good(7, "Messages may arrive in any order, and more than once"),
    good(6, "A reply waits for the comment it answers"),
    bad(4, "The merge has to fit the data: a sum counts likes twice"),
    bad(3, "With wall clocks instead, likes are lost"),
    bad(8, "A server that forgets its entry must never use it again"),
    bad(9, "The vectors grow with the number of servers"),
];

// Settings: labels and descriptions.

pub(super) const SETTINGS: &[Phrase] = &[
    phrase("servers", "Servers", "How many servers keep a copy of the post and its likes"),
    phrase(
        "users",
        "Users",
        "How many users take part in the story; the first wrote the post, and you can name others",
    ),
    phrase("merge", "Merge", "How two counts of likes become one"),
    phrase("gossip", "Gossip", "How often a server sends its copy to neighbours that lack it"),
    phrase("topology", "Topology", "Which servers send their copies to each other"),
    phrase(
        "causal",
        "Causal delivery",
        "Whether a comment waits for the comments that it was written after",
    ),
    phrase("disk", "Disk", "What happens to the copy of the post when its server crashes"),
];

pub(super) const MERGE: &[(&str, &str)] = &[
    ("per-slot-max", "one count for each server, the larger one stays (PN-counter)"),
    ("set-of-users", "the users who like the post (OR-set)"),
    ("last-writer-wins", "one number, the one written later stays"),
    ("add", "one number, the one that arrives is added"),
];

pub(super) const TOPOLOGY: &[(&str, &str)] = &[
    ("full", "every server sends to every other"),
    ("ring", "every server sends to the two beside it, the last one to the first"),
    ("line", "every server sends to the one or two beside it"),
];

pub(super) const CAUSAL: &[(&str, &str)] = &[
    ("on", "a comment waits until those it was written after are shown"),
    ("off", "a comment is shown as soon as it arrives"),
];

pub(super) const DISK: &[(&str, &str)] = &[
    ("kept", "it is still there after a restart"),
    ("lost", "it comes back without likes and comments"),
];

pub(super) const MISTAKE: &[(&str, &str)] = &[
    ("none", "every rule is kept"),
    ("compare-by-sum", "versions are compared by their sums"),
    ("overwrite", "a copy that arrives replaces the own one"),
    ("reuse-slot", "a server that has lost its disk counts on in its old entry"),
    ("shared-slot", "all servers count in the entry of the first one"),
];

// Experiments: titles and what to watch for.

pub(super) const EXPERIMENTS: &[Phrase] = &[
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
        "User B has never liked the post. The counter takes the unlike at both servers and falls \
         below 0. With Merge set to set-of-users there is nothing to undo.",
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
        "Inspect shows the bytes of vectors in a message: 12 for every entry. Set the number of \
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
pub(super) const TOPICS: &[Phrase] = &[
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

// Story parts: an id, a title, and a hint on how to trigger the part. The page lists a part that
// has no hint only if it occurs in the run.

pub(super) const PARTS: &[Phrase] = &[
    phrase("post", "A post with no likes yet", ""),
    phrase("like", "A user likes the post", "Ask a server to count a like."),
    phrase(
        "apart",
        "Two servers count separately",
        "It takes likes on two servers before either has heard of the other's.",
    ),
    phrase("sends", "A server sends its copy", "Ask a server to sync, or switch gossip on."),
    phrase("clock", "The message carries a vector clock", ""),
    phrase(
        "merge",
        "The two versions are compared",
        "It takes an exchange between two servers that have counted separately.",
    ),
    phrase(
        "newer",
        "A newer version arrives",
        "It takes a copy that includes everything its receiver has counted, and more.",
    ),
    phrase(
        "everywhere",
        "Every like has reached every server",
        "It takes a moment at which all servers have heard of every like.",
    ),
    phrase("again", "A copy that is already known", ""),
    phrase("known", "A server finds nothing new", ""),
    phrase("comment", "A user comments", "Ask a server to take a comment."),
    phrase("overtakes", "A reply may overtake its comment", ""),
    phrase("early", "A reply arrives first", ""),
    phrase("comes", "The comment arrives after its reply", ""),
    phrase("split", "The network is split", "Draw a line across the stage to split the network."),
    phrase("restart", "A server restarts", "Crash a server and restart it."),
    phrase("lost", "A like is lost", ""),
    phrase("twice", "A like counts twice", ""),
];

/// Returns "Both servers" or, for example, "All 3 servers".
fn all_servers(servers: u16) -> String {
    match servers {
        2 => "Both servers".to_string(),
        many => format!("All {many} servers"),
    }
}

pub(super) fn post(author: &str, servers: u16, version: &PostClock) -> String {
    format!(
        "User {author} has posted “Excited for the weekend!”, and {servers} servers keep a copy \
         each. The version vector of the post, {version}, counts changes to its likes, with one \
         entry for each server."
    )
}

pub(super) fn like(who: NodeId, CountedClick { user, slot, clock, .. }: &CountedClick) -> String {
    format!(
        "User {user} likes the post on {}. The server counts the like at once, without asking the \
         others, and adds one to entry {slot}. The version is now {clock}.",
        server(who)
    )
}

/// A server, its version vector and its like count.
pub(super) type ServerState<'h> = (NodeId, &'h PostClock, i128);

/// Describes the concurrent versions of servers `a` and `b`, just after server `who` has counted a
/// like.
pub(super) fn concurrent_likes(
    (who, CountedClick { user, .. }): (NodeId, &CountedClick),
    (a, version_a, count_a): ServerState<'_>,
    (b, version_b, count_b): ServerState<'_>,
) -> String {
    let shown = match count_a == count_b {
        true => format!("Each shows {}", likes(count_a)),
        false => format!("They show {} and {}", likes(count_a), likes(count_b)),
    };
    format!(
        "User {user} likes the post on {}. Now {} is at version {version_a}, and {} is at \
         {version_b}. {shown}, and neither knows what the other has counted.",
        server(who),
        server(a),
        server(b)
    )
}

pub(super) fn sends(
    who: NodeId,
    to: &[NodeId],
    version: &PostClock,
    count: i128,
    comments: u32,
) -> String {
    format!(
        "{} sends its copy of the post to {}: {} at version {version}.",
        server(who),
        servers(to),
        copy_summary(count, comments)
    )
}

/// Explains the event clock (the vector clock that counts all events). `sent` is the message's
/// event clock, and `after` is the event clock of the receiver `to` after the arrival.
///
/// `comparison` optionally compares the version vectors. The text starts with it, because only the
/// version vectors show which copy is newer.
pub(super) fn clock(
    sent: &[u64],
    to: NodeId,
    after: &[u64],
    comparison: Option<&Comparison>,
) -> String {
    let newer =
        comparison.map_or(String::new(), |Comparison { found, mine, theirs, .. }| match found {
            VersionOrder::Concurrent => {
                format!("{theirs} and {mine} are each larger in one entry, so neither is newer. ")
            }
            VersionOrder::Same => format!("{theirs} and {mine} count as the same version. "),
            VersionOrder::Newer => format!("{theirs} counts as newer than {mine}. "),
            VersionOrder::Older => format!("{theirs} counts as older than {mine}. "),
        });
    format!(
        "{newer}The message also carries a vector clock, {}, which counts all events, not only \
         likes. {} keeps the larger of each entry and adds one to its own: {}.",
        row(sent.iter()),
        server(to),
        row(after.iter())
    )
}

pub(super) fn merge(who: NodeId, comparison: &Comparison) -> String {
    let Comparison { from, merges, mine, theirs, clock, had, count, .. } = comparison;
    let how = match merges {
        MergeAction::Replaces => "it takes the copy that arrived instead of its own",
        MergeAction::By(Merge::PerSlotMax) => "for every server it keeps the larger count",
        MergeAction::By(Merge::SetOfUsers) => "it keeps the users of both copies",
        MergeAction::By(Merge::LastWriterWins) => "it keeps the number that was written later",
        MergeAction::By(Merge::Add) => "it adds the number that arrived to its own",
    };
    let shown = match had == count {
        true => format!("still shows {}, now", likes(*count)),
        false => format!("showed {} and now shows {},", likes(*had), likes(*count)),
    };
    format!(
        "{theirs} arrives from {} at {}, which is at {mine}. Each has counted something that the \
         other lacks, so the versions are concurrent. The server merges them: {how}. It {shown} at \
         {clock}.",
        server(*from),
        server(who)
    )
}

/// The reason why a version is considered newer.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub(super) enum NewerReason {
    /// It includes all updates of the other version.
    Includes,
    /// Its sum is larger. This only counts as newer if the `by-entry` rule is off.
    BySum,
    /// Its entries are larger, but the `own-entry` or `new-entry` rule is off, so it may still lack
    /// updates of the other version.
    ByEntries,
}

pub(super) fn newer(
    who: NodeId,
    comparison: &Comparison,
    newer: NewerReason,
    adds: bool,
) -> String {
    let Comparison { from, mine, theirs, had, count, .. } = comparison;
    let (from, who) = (server(*from), server(who));
    let why = match newer {
        NewerReason::Includes => format!("includes everything that {who} had at {mine}, and more"),
        NewerReason::BySum => {
            format!("has a larger sum than {mine} of {who}, so it counts as newer")
        }
        NewerReason::ByEntries => format!("looks newer than {mine} of {who}"),
    };
    let then = match adds {
        true => format!("{who} adds the number in that copy to its own {had} all the same"),
        false => format!("{who} takes it over"),
    };
    format!(
        "{from} has sent {who} its copy, at {theirs}. That version {why}. {then} and now shows {}.",
        likes(*count)
    )
}

pub(super) fn all_converged(
    version: &PostClock,
    shown: &[i128],
    expected: i128,
    merge: Merge,
) -> String {
    let everybody = all_servers(shown.len() as u16);
    if shown.iter().all(|one| *one == expected) {
        let why = match merge {
            Merge::SetOfUsers => "Each user who likes the post counts once",
            Merge::PerSlotMax => "No click is lost, and none counts twice",
            Merge::LastWriterWins | Merge::Add => "In this run, that is the right number",
        };
        return format!(
            "{everybody} are at version {version} and show {}. {why}.",
            likes(expected)
        );
    }
    let distinct = shown.iter().enumerate().filter(|(at, one)| !shown[..*at].contains(one));
    let shown: Vec<String> = distinct.map(|(_, one)| one.to_string()).collect();
    format!(
        "{everybody} are at version {version}, so each has heard of every like. But they show \
         {}, and {} would be right.",
        listed(&shown),
        likes(expected)
    )
}

pub(super) fn resends_known_copy(who: NodeId, version: &PostClock, to: NodeId) -> String {
    format!(
        "{} sends {version} to {}, which already knows everything in it.",
        server(who),
        server(to)
    )
}

pub(super) fn nothing_new(
    who: NodeId,
    Comparison { found, mine, theirs, .. }: &Comparison,
) -> String {
    let why = match found {
        VersionOrder::Same if mine == theirs => format!("Both copies are at {mine}"),
        VersionOrder::Same => format!("{theirs} and {mine} have the same sum"),
        _ if theirs.relation(mine).is_none() => format!("{theirs} has a smaller sum than {mine}"),
        _ => format!("{theirs} is older than {mine}"),
    };
    format!("{why}, so {} finds nothing new and keeps its likes as they are.", server(who))
}

pub(super) const SPLIT: &str = "\
Some servers cannot reach each other. A running server can still count likes, because a like \
needs no other server.";

/// Describes a restart. `is_new` says whether the server now counts in a new version vector entry.
pub(super) fn restart(
    who: NodeId,
    slot: Slot,
    version: &PostClock,
    disk: Disk,
    is_new: bool,
) -> String {
    let who = server(who);
    match (disk, is_new) {
        (Disk::Kept, _) => {
            format!("{who} is back. Its disk still has version {version}, so it goes on in {slot}.")
        }
        (Disk::Lost, true) => format!(
            "{who} is back without its disk, at {version}. It does not know how far its old entry \
             had counted, so it uses a new one, {slot}. A real server would draw a new random name \
             for it, or ask the others."
        ),
        (Disk::Lost, false) => format!(
            "{who} is back without its disk, at {version}, and goes on in its old entry {slot}. \
             What it counts there looks old to the servers that knew more."
        ),
    }
}

pub(super) const LIKE_GONE: &str =
    "A like is on no server any more, although its user was told that it counts.";

pub(super) fn like_lost(who: NodeId, version: &PostClock, shown: i128, expected: i128) -> String {
    format!(
        "{} has heard of everything, {version}, but it shows {} instead of {expected}.",
        server(who),
        likes(shown)
    )
}

pub(super) fn double_counted(who: NodeId, shown: i128, given: i128) -> String {
    format!(
        "{} shows {}, but users gave only {given}. A number that already included a like was added \
         to one that included it, too.",
        server(who),
        likes(shown)
    )
}

pub(super) fn comment(who: NodeId, Comment { author, text, .. }: &Comment) -> String {
    format!(
        "User {author} writes “{text}” on {}. The server sends it to its neighbours, with a \
         vector of the comments that were shown there.",
        server(who)
    )
}

pub(super) fn overtakes(who: NodeId, Comment { author, text, .. }: &Comment) -> String {
    format!(
        "User {author} has read a comment on {} and replies “{text}”. The comment itself has not \
         reached every server yet.",
        server(who)
    )
}

pub(super) fn waits(who: NodeId, comment: &Comment, missing: &[Dot<Slot>]) -> String {
    format!(
        "{} arrives at {} before {}. Its vector counts a comment that the server does not show \
         yet, so the server holds it back.",
        capitalize(&named(comment)),
        server(who),
        missing_comments(missing)
    )
}

pub(super) fn too_early(who: NodeId, comment: &Comment) -> String {
    format!(
        "{} shows {}, although the comment it answers has not arrived. Readers there cannot know \
         what it is about.",
        server(who),
        named(comment)
    )
}

pub(super) fn parent_arrives(who: NodeId, comment: &Comment, reply: &Comment) -> String {
    format!("{} now shows {}, and {} below it.", server(who), named(comment), named(reply))
}

// Questions. The order of the options matters, because `story.rs` identifies answers by index.

pub(super) const WHICH_IS_NEWER: Question = (
    "The first server to receive this copy compares it with its own. Which one will it find newer?",
    &["The receiver's", "The sender's", "Neither", "They are the same"],
);

pub(super) const HOW_MANY_LIKES: Question = (
    "Later, a server receives a copy that is newer than its own. How many likes will it show then?",
    &[
        "Too few: some are lost",
        "All that it has heard of, each once",
        "Too many: some count twice",
    ],
);

pub(super) const WHAT_CHANGES: Question = (
    "The receiver already knows everything in this copy. What happens to its likes?",
    &["Nothing", "Some are added", "Some are lost"],
);

pub(super) const EARLY_REPLY_QUESTION: Question = (
    "A reply may arrive before the comment it answers. What will the server do?",
    &[
        "Show the reply at once",
        "Hold it back until the comment arrives",
        "Nothing special: the comment arrives first",
    ],
);

// Commands.

pub(super) const USER: &str = "user";
pub(super) const COMMENT: &str = "comment";
pub(super) const COMMENTS: &[&str] = &["Where to?", "To the lake!", "Have fun!", "Me too!"];
pub(super) const LIKE: &str = "Like";
pub(super) const UNLIKE: &str = "Unlike";
pub(super) const DOUBLE: &str = "Double-click like";
pub(super) const WRITE_COMMENT: &str = "Comment";
pub(super) const SYNC: &str = "Sync";

pub(super) fn no_command(verb: &str) -> String {
    format!("“{verb}” is not understood")
}

pub(super) fn command_caption(who: NodeId, command: &Command) -> String {
    let who = server(who);
    match command {
        Command::Like(user) => format!("User {user} likes the post on {who}."),
        Command::Unlike(user) => format!("User {user} takes the like back on {who}."),
        Command::DoubleLike(user) => format!("User {user} double-clicks the like button on {who}."),
        Command::Comment { user, text } => format!("User {user} writes “{text}” on {who}."),
        Command::Sync => format!("{who} sends its copy to its neighbors."),
    }
}

// Flags on the diagram.

/// Returns the short label (flag) that the diagram shows for a note, such as `[0, 1] ∥ [1, 0]`.
/// Vectors with more than two entries are replaced by the word "newer" or "concurrent". A received
/// copy with nothing new gets no flag.
pub(super) fn flag(note: &Note) -> Option<String> {
    let comparison @ Comparison { found, mine, theirs, .. } = match note {
        Note::Compared(comparison) => comparison,
        Note::HeldBack { .. } => return Some("waits".to_string()),
        Note::Shown { early: Early::Yes, .. } => return Some("too early".to_string()),
        _ => return None,
    };
    let is_short = fits_flag(comparison);
    match found {
        VersionOrder::Same | VersionOrder::Older => None,
        VersionOrder::Newer if is_short => Some(format!("{mine} < {theirs}")),
        VersionOrder::Concurrent if is_short => Some(format!("{mine} ∥ {theirs}")),
        VersionOrder::Newer => Some("newer".to_string()),
        VersionOrder::Concurrent => Some("concurrent".to_string()),
    }
}

/// Whether both versions are short enough to be written on a flag.
fn fits_flag(Comparison { mine, theirs, .. }: &Comparison) -> bool {
    [mine, theirs].iter().all(|version| version.slots().len() <= 2)
}

/// Returns the symbols that the diagram's legend must explain for a note: those in the note's flag,
/// and the vector in its server's badge.
pub(super) fn symbols(note: &Note) -> &'static [Symbol] {
    match note {
        Note::Compared(comparison) if fits_flag(comparison) => match comparison.found {
            VersionOrder::Newer => &[Symbol::Vector, Symbol::Older],
            VersionOrder::Concurrent => &[Symbol::Vector, Symbol::Concurrent],
            VersionOrder::Same | VersionOrder::Older => &[Symbol::Vector],
        },
        _ => &[Symbol::Vector],
    }
}

// Formatting helpers.

/// Formats the contents of a copy of the post, such as "2 likes" or "1 like, 3 comments".
fn copy_summary(count: i128, comments: u32) -> String {
    with_comments(likes(count), comments)
}

/// Appends the number of comments to an already formatted like count.
fn with_comments(likes: String, comments: u32) -> String {
    match comments {
        0 => likes,
        comments => format!("{likes}, {}", pluralize(comments, "comment")),
    }
}

/// Lists servers by name, such as "Server 2 and Server 3".
pub fn servers(ids: &[NodeId]) -> String {
    match ids {
        [] => "nobody".to_string(),
        _ => listed(&ids.iter().map(|id| server(*id)).collect::<Vec<String>>()),
    }
}

/// Describes a comment briefly, such as "user C's “Where to?”".
pub fn named(comment: &Comment) -> String {
    format!("user {}'s “{}”", comment.author, comment.text)
}

/// Formats a comment's id (its dot). For example, "S2.1" is the first comment written at Server 2.
pub fn dotted(dot: Dot<Slot>) -> String {
    format!("{}.{}", dot.who, dot.count)
}

/// Lists missing comments, such as "comment 1 from Server 1".
fn missing_comments(dots: &[Dot<Slot>]) -> String {
    let one = |dot: &Dot<Slot>| format!("comment {} from {}", dot.count, server(dot.who.server));
    let all: Vec<String> = dots.iter().map(one).collect();
    listed(&all)
}

// Events.

/// Returns the name of a message on the page.
pub(super) fn message_title(message: &Message) -> String {
    match &message.body {
        Body::State { feed, .. } => {
            let all = copy_summary(feed.post.likes.count(), feed.thread.len() as u32);
            format!("State: {all}, {}", feed.post.clock)
        }
        Body::Have { .. } => "ACK".to_string(),
        Body::Comment(comment) => format!("Comment “{}”", comment.text),
    }
}

/// Formats a message's label for exports and the model checker. Earlier releases used the same
/// label. The page shows `message_title` instead.
impl fmt::Display for Message {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match &self.body {
            Body::State { feed, .. } => {
                let all = copy_summary(feed.post.likes.count(), feed.thread.len() as u32);
                write!(f, "STATE {} {all}", feed.post.clock)
            }
            Body::Have { .. } => f.write_str("ACK"),
            Body::Comment(Comment { dot, text, after, .. }) => {
                write!(f, "COMMENT {} “{text}”", dotted(*dot))?;
                let after: Vec<String> =
                    after.0.entries().map(|(who, count)| dotted(Dot { who, count })).collect();
                match after.is_empty() {
                    true => Ok(()),
                    false => write!(f, " after {}", after.join(", ")),
                }
            }
        }
    }
}

impl fmt::Display for Timer {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("time to tell its neighbors")
    }
}

impl fmt::Display for Command {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Command::Like(user) => write!(f, "user {user} likes the post"),
            Command::Unlike(user) => write!(f, "user {user} takes the like back"),
            Command::DoubleLike(user) => write!(f, "user {user} double-clicks the like button"),
            Command::Comment { user, text } => write!(f, "user {user} writes “{text}”"),
            Command::Sync => f.write_str("send the copy to the neighbors"),
        }
    }
}

/// Returns the end of a sentence that describes the result of merging two concurrent copies.
fn merged(Comparison { merges, clock, had, count, .. }: &Comparison) -> String {
    let shown = likes(*count);
    match merges {
        // Of the two concurrent like counts, only the later one is kept. Its writer had not seen
        // the other copy's changes, so those changes are lost.
        MergeAction::By(Merge::LastWriterWins) => format!(
            ". It keeps only the number written later, {shown}, so at least one change is lost."
        ),
        MergeAction::By(_) if had == count => {
            format!(", so it merges them and still shows {shown}, at {clock}.")
        }
        MergeAction::By(_) => format!(", so it merges them: {shown} instead of {had}, at {clock}."),
        MergeAction::Replaces => {
            format!(", but it takes the other copy instead of its own: {shown}, at {clock}.")
        }
    }
}

impl fmt::Display for Comparison {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Comparison { mine, theirs, count, .. } = self;
        let count = likes(*count);
        match self.found {
            VersionOrder::Same if mine != theirs => write!(
                f,
                "Compared by their sums, {theirs} and its own {mine} look the same, so it changes \
                 nothing."
            )?,
            VersionOrder::Same => write!(f, "Both copies are at {mine}, so there is nothing new.")?,
            VersionOrder::Older if theirs.relation(mine).is_none() => {
                write!(f, "{theirs} has a smaller sum than its own {mine}, so it ignores it.")?;
            }
            VersionOrder::Newer if theirs.relation(mine).is_none() => {
                write!(
                    f,
                    "{theirs} has a larger sum than its own {mine}, so it now shows {count}."
                )?;
            }
            VersionOrder::Older => {
                write!(f, "{theirs} is older than its own {mine}, so there is nothing new.")?;
            }
            VersionOrder::Newer => {
                write!(f, "{theirs} is newer than its own {mine}, so it now shows {count}.")?;
            }
            VersionOrder::Concurrent => {
                write!(f, "{theirs} and its own {mine} are concurrent{}", merged(self))?;
            }
        }
        match self.comments {
            0 => Ok(()),
            1 => f.write_str(" One new comment came with it."),
            comments => write!(f, " {comments} new comments came with it."),
        }
    }
}

impl fmt::Display for Note {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Note::Liked(CountedClick { slot, clock, count, .. }) => {
                let shown = likes(*count);
                write!(f, "It counts the like in entry {slot}: {shown}, clock {clock}.")
            }
            Note::Unliked(CountedClick { slot, clock, count, .. }) => {
                let shown = likes(*count);
                write!(f, "It counts the unlike in entry {slot}: {shown}, clock {clock}.")
            }
            Note::NotLiked { user } => {
                write!(f, "It knows of no like from user {user}, so there is nothing to undo.")
            }
            Note::Pushed { to, clock, count, comments } => {
                let all = copy_summary(*count, *comments);
                write!(f, "It sends its copy to {}: {all}, clock {clock}.", servers(to))
            }
            Note::Compared(comparison) => comparison.fmt(f),
            Note::Commented { comment, to } => {
                let to = to.as_deref().unwrap_or("the post");
                write!(f, "{} is a reply to {to}.", capitalize(&named(comment)))
            }
            Note::Shown { comment, early: Early::No } => write!(f, "It shows {}.", named(comment)),
            Note::Shown { comment, early: Early::Yes } => write!(
                f,
                "It shows {} although the comment it answers has not arrived.",
                named(comment)
            ),
            Note::HeldBack { comment, lacks } => {
                let (comment, lacks) = (named(comment), missing_comments(lacks));
                write!(f, "It holds back {comment} and waits for {lacks}.")
            }
            Note::Booted { slot, clock, disk: Disk::Kept } => {
                write!(f, "Its disk still has clock {clock}, so it goes on in entry {slot}.")
            }
            Note::Booted { slot, clock, disk: Disk::Lost } => {
                write!(f, "Its disk is empty. It starts again at {clock} and counts in {slot}.")
            }
        }
    }
}

// Guarantees: titles and explanations.

pub(super) const GUARANTEES: &[Phrase] = &[
    phrase(
        "grows",
        "No entry of a version vector ever decreases",
        "This holds as long as a server keeps its disk.",
    ),
    phrase(
        "owner",
        "No server is ahead of an entry's owner",
        "Only the owner counts in its entry, so its own count is the highest. After a lost disk it \
         has a new entry, and nobody may know more of the old one than was counted there.",
    ),
    phrase(
        "no_more",
        "No server shows more likes than users gave",
        "Every click that was acknowledged counts as a like, also both of a double click.",
    ),
    phrase(
        "same",
        "Servers at the same version show the same likes",
        "It does not matter in which order the changes arrived. This is called strong eventual \
         consistency (Shapiro and others 2011).",
    ),
    phrase(
        "complete",
        "A server that has heard of every like shows them all",
        "Its version includes every like and unlike that was acknowledged.",
    ),
    phrase(
        "laws",
        "Merges may happen in any order, and more than once",
        "The copies of this moment are merged in every order, also repeatedly: the result is \
         always the same (commutative, associative, idempotent).",
    ),
    phrase(
        "causal",
        "No reply is shown before the comment it answers",
        "Wherever a reply is shown, the comment is shown as well.",
    ),
    phrase(
        "ordered",
        "An event's vector clock is larger than those of its causes",
        "The causes are what its server did before, and the sending of the message that arrived. \
         Larger means: larger in at least one entry and smaller in none.",
    ),
    phrase(
        "met",
        "At some point all servers show the same likes",
        "After the first like there is a moment at which all copies are equal.",
    ),
    phrase(
        "converged",
        "Connected servers end up identical",
        "When nothing more happens, servers that are up and can reach each other, also by way of \
         others, have the same version, likes and comments.",
    ),
    phrase(
        "exact",
        "Every acknowledged like ends up on every server",
        "When nothing more happens and all servers are up and connected, each shows exactly the \
         likes that users were told are counted.",
    ),
];

/// Pairs of a guarantee's id and its name in exports. The names are unchanged since the first
/// release.
const EXPORTED: &[(&str, &str)] = &[
    ("grows", "A slot never decreases"),
    ("owner", "Nobody knows more of a server's slot than that server"),
    ("no_more", "No server shows more likes than were given"),
    ("same", "Servers with equal clocks show equal likes"),
    ("complete", "Who has heard of every like shows every like"),
    ("laws", "Merging is commutative, associative and idempotent"),
    ("causal", "A reply is never shown before what it answers"),
    ("ordered", "An event's vector clock is larger than those of its causes"),
    ("met", "Once liked, all servers show the same likes"),
    ("converged", "In the end all connected servers are equal"),
    ("exact", "In the end every server shows every acknowledged like"),
];

/// Reasons why a guarantee does not apply under some settings.
pub(super) mod unless {
    pub const ADDED: &str = "a sum counts again what it has counted before";
    pub const ONE_NUMBER: &str = "only the number that was written last, by the clocks, is kept";
    pub const NOT_CAUSAL: &str = "without causal delivery, a reply does not wait";
    pub const NO_GOSSIP: &str = "without gossip, nothing that was lost is sent again";
    pub const DISK_LOST: &str = "a like may be on no other disk than the one that is lost";
    pub const CUT_OFF: &str = "a server is down or cut off, and its likes with it";
}

/// Descriptions of guarantee violations.
pub(super) mod broken {
    use super::{
        Comment, Feed, NodeId, Post, PostClock, Slot, VectorClock, likes, named, server,
        with_comments,
    };

    pub fn grows(who: NodeId, before: &PostClock, after: &PostClock) -> String {
        format!("the version of {} went back from {before} to {after}", server(who))
    }

    pub fn never_counted(who: NodeId, known: u64, slot: Slot, most: u64) -> String {
        let who = server(who);
        format!("{who} knows of {known} in entry {slot}, where the count reached only {most}")
    }

    /// A server, and the count that its version vector has in one entry.
    pub type EntryCount = (NodeId, u64);

    pub fn owner((owner, own): EntryCount, slot: Slot, (other, theirs): EntryCount) -> String {
        format!(
            "{} has counted to {own} in its entry {slot}, but {} knows of {theirs}",
            server(owner),
            server(other)
        )
    }

    pub fn overcount(who: NodeId, shown: i128, given: i128) -> String {
        format!("{} shows {}, but users gave only {given}", server(who), likes(shown))
    }

    pub fn same((a, one): (NodeId, &Post), (b, other): (NodeId, &Post)) -> String {
        let (a, b, version) = (server(a), server(b), &one.clock);
        let (one, other) = (one.likes.describe(), other.likes.describe());
        format!("{a} and {b} are both at {version}, but show {one} and {other}")
    }

    pub fn complete(who: NodeId, post: &Post, expected: i128) -> String {
        format!(
            "{} has heard of everything, {}, but shows {} instead of {expected}",
            server(who),
            post.clock,
            likes(post.likes.count())
        )
    }

    pub fn causal(who: NodeId, comment: &Comment) -> String {
        format!("{} shows {}, but not the comment it answers", server(who), named(comment))
    }

    pub fn ordered(who: NodeId, clock: &VectorClock, cause: &VectorClock) -> String {
        let describe = |clock: &VectorClock| {
            let entries: Vec<String> = clock
                .entries()
                .map(|(id, count)| format!("{}: {count}", super::server(id)))
                .collect();
            if entries.is_empty() { "nothing".to_string() } else { entries.join(", ") }
        };
        format!(
            "an event at {} has the vector clock {{{}}}, and one of its causes has {{{}}}",
            server(who),
            describe(clock),
            describe(cause)
        )
    }

    pub const MET: &str = "the servers have not shown the same likes yet";

    pub fn converged((a, feed_a): (NodeId, &Feed), (b, feed_b): (NodeId, &Feed)) -> String {
        let describe = |feed: &Feed| {
            let Post { clock, likes } = &feed.post;
            format!("{clock}, {}", with_comments(likes.describe(), feed.thread.len() as u32))
        };
        format!(
            "{} has {}, but {} has {}",
            server(a),
            describe(feed_a),
            server(b),
            describe(feed_b)
        )
    }

    pub fn exact(who: NodeId, shown: i128, expected: i128) -> String {
        let were = if expected == 1 { "was" } else { "were" };
        format!("{} shows {}, but {expected} {were} acknowledged", server(who), likes(shown))
    }

    /// Describes a violation of commutativity.
    pub fn not_commutative(a: &Post, b: &Post, ab: &Post, ba: &Post) -> String {
        let describe = |post: &Post| format!("{} with {}", post.clock, post.likes.describe());
        format!(
            "merging {} into {} gives {}, but the other way round it gives {}",
            b.clock,
            a.clock,
            describe(ab),
            describe(ba)
        )
    }

    /// Describes a violation of idempotence.
    pub fn not_idempotent(a: &Post, b: &Post, once: i128, again: &Post, twice: i128) -> String {
        format!(
            "{} merged with {} shows {}, but after merging {} once more it shows {twice}",
            a.clock,
            b.clock,
            likes(once),
            again.clock
        )
    }

    pub fn not_associative([a, b, c]: [&PostClock; 3]) -> String {
        format!("it matters which of {a}, {b} and {c} are merged first")
    }
}

// Rules of the algorithm: the id of each pseudocode line, and why the line is needed.

pub(super) const RULES: &[(&str, &str)] = &[
    (
        "merge-clock",
        "Without it a message and its arrival look concurrent, and cause and effect cannot be told \
         apart (Fidge 1988, Mattern 1989).",
    ),
    (
        "count-events",
        "Two events with the same clock cannot be put in order. Counting every event is the first \
         rule of logical clocks (Lamport 1978).",
    ),
    (
        "own-entry",
        "If two servers both write 1 into one entry, the larger of the two is 1, and a like is \
         gone (Shapiro and others 2011).",
    ),
    (
        "count-apart",
        "A merge keeps the larger number, so a count that goes down comes back with the next one \
         (Shapiro and others 2011, PN-counter).",
    ),
    (
        "send-again",
        "A single message can be lost, so a server repeats its state until each neighbour has it \
         (Demers and others 1987).",
    ),
    (
        "by-entry",
        "A sum hides which server has counted: [1, 0] and [0, 1] both make 1. Only entry by entry \
         can a server see that neither is newer (Mattern 1989).",
    ),
    (
        "keep-larger",
        "The larger number of each entry comes out the same in any order, however often copies are \
         merged (Shapiro and others 2011).",
    ),
    (
        "ack-this-state",
        "An ACK says only that the neighbour has the copy that was sent. A like counted since then \
         still has to be sent (Almeida, Shoker and Baquero 2018).",
    ),
    (
        "new-entry",
        "A server that has forgotten its count starts lower, so its new likes look old. The \
         database Riak lost data this way (riak_kv issue 679, 2013).",
    ),
    (
        "show-in-order",
        "Messages overtake each other, so an answer can arrive before its question (Birman, \
         Schiper and Stephenson 1991).",
    ),
];

// Titles of the model checks.

const CHECKS: &[Phrase] = &[
    phrase("complete", "No like is missing, whatever is lost or arrives twice", ""),
    phrase("complete-between", "The same with an exchange between the likes", ""),
    phrase("unlikes", "A counter shows likes less unlikes, whatever is lost or arrives twice", ""),
    phrase("unlikes-set", "In a set, a like stays that no unlike knew of", ""),
    phrase("converged", "After every exchange has arrived, both servers are identical", ""),
    phrase("same-loss", "Three servers: the same version means the same likes, with a loss", ""),
    phrase("no-more-twice", "Three servers: a message that arrives twice does not count twice", ""),
    phrase("set-loss", "Three servers with a set of users: no like is missing, with a loss", ""),
    phrase("causal", "Causal delivery: no reply is shown first, in any order", ""),
    phrase("new-entry", "After a lost disk, no server is ahead of an entry's owner", ""),
    phrase("add", "If the numbers are added, a like counts twice", ""),
    phrase("last-writer-wins", "If the last writer wins, a like is lost", ""),
    phrase("not-causal", "Without causal delivery, a reply is shown first", ""),
    phrase("by-entry", "Broken rule: versions compared by their sums are never merged", ""),
    phrase("keep-larger", "Broken rule: a copy that arrives replaces the own one", ""),
    phrase("old-entry", "Broken rule: an old entry is used again", ""),
    phrase("own-entry", "Broken rule: two servers count in one entry", ""),
];

/// Returns the title of the check with the given id.
pub(super) const fn check(id: &str) -> &'static str {
    phrase_by_id(id, CHECKS).title
}

// Cards.

/// Labels and values of the rows on a card.
pub(super) mod card {
    use super::{Comment, Dot, Slot, dotted, named, pluralize, server};
    use crate::sim::NodeId;

    pub const POST: &str = "post";
    pub const THE_POST: &str = "“Excited for the weekend!” by user A";
    pub const LIKES: &str = "likes";
    pub const VERSION: &str = "version vector";
    pub const BY_ENTRY: &str = "likes by entry";
    pub const LIKED_BY: &str = "liked by";
    pub const LIKED_HERE: &str = "liked here by";
    pub const LAST_WRITTEN: &str = "last written";
    pub const CLOCK: &str = "vector clock";
    pub const KNOWN: &str = "neighbours known to have this";
    pub const LOST: &str = "lost";
    pub const DISK_LOST: &str = "Its disk is lost";
    pub const NOBODY: &str = "nobody";
    pub const NONE: &str = "none";

    /// Describes an entry of a server's version vector. `is_own` says whether the server currently
    /// counts in the entry. `was_own` says whether the server has ever owned the entry, either now
    /// or before it lost a disk.
    pub fn entry(slot: Slot, count: u64, is_own: bool, was_own: bool) -> String {
        match (is_own, was_own) {
            (true, _) => format!("{slot}: the entry in which it counts now, {count} so far"),
            (_, true) => format!(
                "{slot}: its entry before it lost its disk; it knows of {count} counted there"
            ),
            _ => format!("{slot}: an entry of another server; it knows of {count} counted there"),
        }
    }

    /// Describes the entry for server `who` in an event clock. `is_own` says whether the clock
    /// belongs to that server.
    pub fn events(who: NodeId, count: u64, is_own: bool) -> String {
        let events = pluralize(count, "event");
        match is_own {
            true => format!("it has had {events} itself"),
            false => format!("it has heard of {events} at {}", server(who)),
        }
    }

    pub fn with_unlikes(up: &str, down: &str) -> String {
        format!("{up}; taken back {down}")
    }

    pub fn written(count: i128, by: Slot) -> String {
        format!("{count} by {by}")
    }

    pub fn comment_name(comment: &Comment) -> String {
        format!("comment {}", dotted(comment.dot))
    }

    /// Describes a comment. `to` is `None` for a top-level comment. For a reply, it is
    /// `Some(Some(parent))`, or `Some(None)` if the parent is not shown.
    pub fn comment(comment: &Comment, to: Option<Option<&Comment>>) -> String {
        let to = match to {
            None => "the post".to_string(),
            Some(None) => "a comment not shown here".to_string(),
            Some(Some(other)) => named(other),
        };
        format!("{}: “{}”, to {to}", comment.author, comment.text)
    }

    pub fn waiting_name(comment: &Comment) -> String {
        format!("waiting {}", dotted(comment.dot))
    }

    pub fn waiting(comment: &Comment, lacks: impl Iterator<Item = Dot<Slot>>) -> String {
        let lacks: Vec<String> = lacks.map(dotted).collect();
        format!("{}, needs {}", named(comment), lacks.join(", "))
    }

    pub fn waits(comment: &Comment) -> String {
        format!("“{}” waits", comment.text)
    }
}

// Metrics.

/// The metrics of a run, as pairs of the name in exports and the label on the page.
pub(super) const METRICS: &[(&str, &str)] = &[
    ("converge_ms", "From the last like to equal versions, ms"),
    ("likes_given", "Likes acknowledged, every click"),
    ("likes_due", "Likes that should be shown"),
    ("likes_least", "Likes shown, least"),
    ("likes_most", "Likes shown, most"),
    ("likes_lost", "Likes missing where fewest are shown"),
    ("likes_twice", "Likes too many where most are shown"),
    ("clock_bytes", "Bytes of vectors in a message, mean"),
    ("comments_waited", "Comments held back"),
    ("comments_early", "Replies shown too early"),
];

/// The sweeps (series of runs over the values of one setting): titles and what to watch for.
pub(super) const SWEEPS: &[Phrase] = &[phrase(
    "clock-size",
    "How vectors grow with the number of servers",
    "An entry is 12 bytes, and what is 0 is not sent. With more servers a message carries more \
     entries. With fewer connections they fill more slowly, and the servers agree later.",
)];

pub(super) const PHRASES: Phrases = Phrases {
    guarantees: GUARANTEES,
    parts: PARTS,
    experiments: EXPERIMENTS,
    checks: CHECKS,
    exported: EXPORTED,
    elsewhere: &[],
};
