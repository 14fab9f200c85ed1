//! One server's copy of the social media post: its likes, their version vector, and the comments.
//! Likes from another server are merged only if their version is newer or concurrent. Each comment
//! has causal dependencies and a size in bytes, and may reply to another one.

use super::algorithm::Line;
use super::crdt::Dot;
use super::likes::Likes;
use super::slot::{PostClock, Slot};
use crate::Merge;
use sim::sorted::SortedMap;
use sim::{LexicographicClock, Lines, VectorClock};
use std::cmp::Ordering;

/// The likes of the post, with their version vector.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) struct Post {
    /// The version vector.
    pub(crate) clock: PostClock,
    /// The likes.
    pub(crate) likes: Likes,
}

/// The result of comparing a received version with the local one.
#[derive(Copy, Clone, Debug, PartialEq, Eq, Hash)]
pub enum VersionOrder {
    /// The versions are equal.
    Same,
    /// The received version is older.
    Older,
    /// The received version is newer.
    Newer,
    /// Each version has an update that the other lacks.
    Concurrent,
}

impl VersionOrder {
    /// Returns the name of this result in exports and tests.
    pub(crate) fn fact(self) -> &'static str {
        match self {
            VersionOrder::Same => "finds-same",
            VersionOrder::Older => "finds-older",
            VersionOrder::Newer => "finds-newer",
            VersionOrder::Concurrent => "finds-concurrent",
        }
    }
}

impl Post {
    /// Creates a post with no likes.
    pub(crate) fn new(servers: u16, merge: Merge) -> Post {
        Post { clock: PostClock::new(servers), likes: Likes::none(merge) }
    }

    /// Compares the version of `other` with this post's version, with the rules in `off` disabled.
    pub(crate) fn compare(&self, other: &Post, off: Lines) -> VersionOrder {
        let relation = if off.intersects(Line::ByEntry.into()) {
            Some(other.clock.sum().cmp(&self.clock.sum()))
        } else {
            other.clock.relation(&self.clock)
        };
        match relation {
            Some(Ordering::Equal) => VersionOrder::Same,
            Some(Ordering::Less) => VersionOrder::Older,
            Some(Ordering::Greater) => VersionOrder::Newer,
            None => VersionOrder::Concurrent,
        }
    }

    /// Merges `other` if its version is newer or concurrent, and returns the result of the
    /// comparison.
    pub(crate) fn merge(&mut self, other: &Post, off: Lines) -> VersionOrder {
        let order = self.compare(other, off);
        match order {
            VersionOrder::Same | VersionOrder::Older => {}
            VersionOrder::Newer | VersionOrder::Concurrent
                if off.intersects(Line::KeepLarger.into()) =>
            {
                *self = other.clone();
            }
            VersionOrder::Newer | VersionOrder::Concurrent => {
                self.likes.merge(&other.likes);
                self.clock.merge(&other.clock);
            }
        }
        order
    }
}

/// A comment under the post.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Comment {
    /// The comment's unique id: the origin server's vector entry, and a sequence number.
    pub(crate) dot: Dot<Slot>,
    /// The user who wrote the comment.
    pub(crate) author: String,
    /// The text of the comment.
    pub(crate) text: String,
    /// The parent comment, or `None` for a top-level comment.
    pub(crate) answers: Option<Dot<Slot>>,
    /// The causal dependencies: all comments that the origin server showed when this one was
    /// written.
    pub(crate) after: LexicographicClock<Slot>,
}

impl Comment {
    /// Returns the wire size in bytes: 12 per dot, 16 for the author, 12 per entry of `after`, and
    /// the length of the text.
    pub(crate) fn bytes(&self) -> u64 {
        let answers = if self.answers.is_some() { 12 } else { 0 };
        12 + 16 + self.text.len() as u64 + answers + 12 * self.after.0.len() as u64
    }
}

/// The comments that a server shows.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) struct Thread {
    pub(crate) shown: SortedMap<Dot<Slot>, Comment>,
}

impl Thread {
    /// Returns the comments in order of their dots.
    pub(crate) fn comments(&self) -> impl Iterator<Item = &Comment> {
        self.shown.values()
    }

    /// Returns the comment with the given dot.
    pub(crate) fn get(&self, dot: &Dot<Slot>) -> Option<&Comment> {
        self.shown.get(dot)
    }

    /// Whether the comment with the given dot is shown.
    pub(crate) fn shows(&self, dot: &Dot<Slot>) -> bool {
        self.shown.contains_key(dot)
    }

    /// Returns the number of comments shown.
    pub(crate) fn len(&self) -> usize {
        self.shown.len()
    }

    /// Returns the highest comment number shown for each slot.
    pub(crate) fn clock(&self) -> VectorClock<Slot> {
        // The keys are sorted, so the last dot of each slot is its highest.
        self.shown.keys().map(|dot| (dot.participant, dot.sequence_number)).collect()
    }

    /// Returns the comment that a new one replies to. The candidates are the shown comments on
    /// which no other shown comment depends. Among them, the one with the most dependencies wins,
    /// and the highest dot breaks a tie.
    pub(crate) fn newest(&self) -> Option<&Comment> {
        let follows = |dot: &Dot<Slot>, other: &Comment| {
            other.after.0.get(dot.participant) >= dot.sequence_number
        };
        let is_leaf =
            |comment: &&Comment| !self.comments().any(|other| follows(&comment.dot, other));
        let dependency_count =
            |comment: &Comment| -> u64 { comment.after.0.entries().map(|(_, count)| count).sum() };
        self.comments()
            .filter(is_leaf)
            .max_by_key(|comment| (dependency_count(comment), comment.dot))
    }

    /// Whether all causal dependencies of `comment` are shown here.
    pub(crate) fn is_ready_for(&self, comment: &Comment) -> bool {
        self.clock().covers(&comment.after.0)
    }

    /// Returns the first missing dependency of `comment` from each slot.
    pub(crate) fn lacks(&self, comment: &Comment) -> impl Iterator<Item = Dot<Slot>> {
        let shown = self.clock();
        comment.after.0.entries().filter_map(move |(participant, count)| {
            let next = shown.get(participant) + 1;
            (next <= count).then_some(Dot { participant, sequence_number: next })
        })
    }

    /// Adds `comment` to the thread.
    pub(crate) fn show(&mut self, comment: Comment) {
        self.shown.insert(comment.dot, comment);
    }

    /// Whether this thread contains every comment of `other`.
    pub(crate) fn covers(&self, other: &Thread) -> bool {
        other.shown.keys().all(|dot| self.shows(dot))
    }

    /// Returns the wire size in bytes.
    pub(crate) fn bytes(&self) -> u64 {
        self.comments().map(Comment::bytes).sum()
    }
}

/// A server's complete copy of the post.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) struct Feed {
    /// The post's version and likes.
    pub(crate) post: Post,
    /// The comments shown under the post.
    pub(crate) thread: Thread,
}

impl Feed {
    /// Creates a post with no likes and no comments.
    pub(crate) fn new(servers: u16, merge: Merge) -> Feed {
        Feed { post: Post::new(servers, merge), thread: Thread::default() }
    }

    /// Whether this copy already includes everything in `other`, judging by the versions.
    pub(crate) fn covers(&self, other: &Feed, off: Lines) -> bool {
        let order = self.post.compare(&other.post, off);
        matches!(order, VersionOrder::Same | VersionOrder::Older)
            && self.thread.covers(&other.thread)
    }
}
