//! The text of the guarantees: what each means, how it was violated, or why it is not promised. The
//! titles of the model checks are here too. The sentences in a run's summary are in
//! `../verdicts.rs`.

use crate::engine::feed::{Comment, Feed, Post};
use crate::engine::slot::{PostClock, Slot, likes, server};
use crate::lesson::phrase::phrase_by_id;
use crate::lesson::{Phrase, phrase};
use crate::sim::{NodeId, VectorClock};
use crate::text::names::{named, with_comments};

// Guarantees: titles and explanations.

pub const GUARANTEES: &[Phrase] = &[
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
pub(crate) const EXPORTED: &[(&str, &str)] = &[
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
pub mod unless {
    pub const ADDED: &str = "a sum counts again what it has counted before";
    pub const ONE_NUMBER: &str = "only the number that was written last, by the clocks, is kept";
    pub const NOT_CAUSAL: &str = "without causal delivery, a reply does not wait";
    pub const NO_GOSSIP: &str = "without gossip, a copy is sent only on request";
    pub const DISK_LOST: &str = "a like may be on no other disk than the one that is lost";
    pub const CUT_OFF: &str = "a server is down or cut off, and its likes with it";
    pub const NO_PAIR: &str = "the servers differ, and no two running servers are connected";
}

/// Descriptions of guarantee violations.
pub mod broken {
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
            "merging {} into {} would give {}, but the other way round it would give {}",
            b.clock,
            a.clock,
            describe(ab),
            describe(ba)
        )
    }

    /// Describes a violation of idempotence.
    pub fn not_idempotent(a: &Post, b: &Post, once: i128, again: &Post, twice: i128) -> String {
        format!(
            "{} merged with {} would show {}, but after merging {} once more it would show {twice}",
            a.clock,
            b.clock,
            likes(once),
            again.clock
        )
    }

    pub fn not_associative([a, b, c]: [&PostClock; 3]) -> String {
        format!("it would matter which of {a}, {b} and {c} are merged first")
    }
}

// Titles of the model checks.

pub(crate) const CHECKS: &[Phrase] = &[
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
pub const fn check(id: &str) -> &'static str {
    phrase_by_id(id, CHECKS).title
}
