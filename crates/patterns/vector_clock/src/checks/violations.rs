//! The sentences that say how a guarantee was violated, or why it is not promised or not judged.

use crate::engine::feed::{Comment, Feed, Post};
use crate::engine::slot::{PostClock, Slot, likes, server};
use crate::text::names::{named, with_comments};
use sim::{NodeId, VectorClock};

/// Reasons why a guarantee does not apply under some settings.
pub(crate) mod unless {
    pub(crate) const ADDED: &str = "a sum counts again what it has counted before";
    pub(crate) const ONE_NUMBER: &str =
        "only the number that was written last, by the clocks, is kept";
    pub(crate) const NOT_CAUSAL: &str = "without causal delivery, a reply does not wait";
    pub(crate) const NO_GOSSIP: &str = "without gossip, a copy is sent only on request";
    pub(crate) const DISK_LOST: &str = "a like may be on no other disk than the one that is lost";
    pub(crate) const CUT_OFF: &str = "a server is down or cut off, and its likes with it";
    pub(crate) const NO_PAIR: &str = "the servers differ, and no two running servers are connected";
}

/// Descriptions of guarantee violations.
pub(crate) mod broken {
    use super::{
        Comment, Feed, NodeId, Post, PostClock, Slot, VectorClock, likes, named, server,
        with_comments,
    };

    pub(crate) fn grows(who: NodeId, before: &PostClock, after: &PostClock) -> String {
        format!("the version of {} went back from {before} to {after}", server(who))
    }

    pub(crate) fn never_counted(who: NodeId, known: u64, slot: Slot, most: u64) -> String {
        let who = server(who);
        format!("{who} knows of {known} in entry {slot}, where the count reached only {most}")
    }

    /// A server, and the count that its version vector has in one entry.
    pub(crate) type EntryCount = (NodeId, u64);

    pub(crate) fn owner(
        (owner, own): EntryCount,
        slot: Slot,
        (other, theirs): EntryCount,
    ) -> String {
        format!(
            "{} has counted to {own} in its entry {slot}, but {} knows of {theirs}",
            server(owner),
            server(other)
        )
    }

    pub(crate) fn overcount(who: NodeId, shown: i128, given: i128) -> String {
        format!("{} shows {}, but users gave only {given}", server(who), likes(shown))
    }

    pub(crate) fn same((a, one): (NodeId, &Post), (b, other): (NodeId, &Post)) -> String {
        let (a, b, version) = (server(a), server(b), &one.clock);
        let (one, other) = (one.likes.describe(), other.likes.describe());
        format!("{a} and {b} are both at {version}, but show {one} and {other}")
    }

    pub(crate) fn complete(who: NodeId, post: &Post, expected: i128) -> String {
        format!(
            "{} should reflect every change by now, but at {} it shows {} instead of {expected}",
            server(who),
            post.clock,
            likes(post.likes.count())
        )
    }

    pub(crate) fn causal(who: NodeId, comment: &Comment) -> String {
        format!("{} shows {}, but not the comment it answers", server(who), named(comment))
    }

    pub(crate) fn ordered(who: NodeId, clock: &VectorClock, cause: &VectorClock) -> String {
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

    pub(crate) fn uncounted_event(who: NodeId) -> String {
        format!("two events at {} have the same vector clock", server(who))
    }

    pub(crate) fn uncounted_comment(who: NodeId, comment: &Comment) -> String {
        let comment = named(comment);
        format!("{} received {comment}, but its vector clock lacks the sending", server(who))
    }

    pub(crate) const MET: &str = "the servers have not had the same version and likes yet";

    pub(crate) fn converged((a, feed_a): (NodeId, &Feed), (b, feed_b): (NodeId, &Feed)) -> String {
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

    pub(crate) fn exact(who: NodeId, shown: i128, expected: i128) -> String {
        let were = if expected == 1 { "was" } else { "were" };
        format!("{} shows {}, but {expected} {were} acknowledged", server(who), likes(shown))
    }

    /// Describes a violation of commutativity.
    pub(crate) fn not_commutative(a: &Post, b: &Post, ab: &Post, ba: &Post) -> String {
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
    pub(crate) fn not_idempotent(
        a: &Post,
        b: &Post,
        once: i128,
        again: &Post,
        twice: i128,
    ) -> String {
        format!(
            "{} merged with {} would show {}, but after merging {} once more it would show {twice}",
            a.clock,
            b.clock,
            likes(once),
            again.clock
        )
    }

    pub(crate) fn not_associative([a, b, c]: [&PostClock; 3]) -> String {
        format!("it would matter which of {a}, {b} and {c} are merged first")
    }
}
