//! The servers' messages, timers, user commands and notes. A note reports what a server did.
//! `text/events.rs` describes each message, and `text/notes.rs` each note.
//!
//! This file's documentation uses three terms. A server's *copy* is its replica of a post in the
//! social feed. The copy's *version* is its version vector, which counts likes and unlikes. The
//! server's *vector clock* is a separate vector, which counts all events.

use super::crdt::Dot;
use super::feed::{Comment, Feed, VersionOrder};
use super::likes::Change;
use super::slot::{PostClock, Slot};
use crate::{Disk, Merge};
use sim::{LexicographicClock, NodeId, OpId, VectorClock};

/// A message between servers. Every message carries its sender's vector clock.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Message {
    /// The sender's vector clock after the send event.
    pub(crate) stamp: LexicographicClock,
    /// The payload.
    pub(crate) body: Body,
}

/// Identifies one state of a server by its restart count and its change count.
#[derive(Copy, Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) struct Revision {
    /// Number of restarts.
    pub(crate) boots: u16,
    /// Number of state changes since the last boot.
    pub(crate) changes: u32,
}

/// The payload of a message.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) enum Body {
    /// The sender's full state as of `revision`.
    State { feed: Feed, revision: Revision },
    /// Acknowledgment of the state with this `revision`.
    Have { revision: Revision },
    /// A new comment.
    Comment(Comment),
}

impl Message {
    /// Returns the combined size of the message's vectors in bytes. Each entry takes 4 bytes for
    /// its slot or server id and 8 for its count. Zero entries are not sent.
    pub(crate) fn clock_bytes(&self) -> u64 {
        let stamp = 12 * self.stamp.0.len() as u64;
        stamp
            + match &self.body {
                Body::State { feed, .. } => feed.post.clock.bytes(),
                Body::Have { .. } => 0,
                Body::Comment(comment) => 12 * comment.after.0.len() as u64,
            }
    }

    /// Whether the message is an acknowledgment.
    pub(crate) fn is_answer(&self) -> bool {
        matches!(self.body, Body::Have { .. })
    }
}

/// A server's timer.
#[derive(Copy, Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Timer {
    /// Sends the state to every neighbor that is not known to have it.
    Gossip,
}

/// A user's request to a server.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Command {
    /// The user likes the post.
    Like(String),
    /// The user removes the like.
    Unlike(String),
    /// The user double-clicks, which submits two likes.
    DoubleLike(String),
    /// The user replies to the newest comment shown, or to the post if there is none.
    Comment { user: String, text: String },
    /// Sends the state to every neighbor immediately.
    Sync,
}

/// Something that a server reports during a step.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Note {
    /// The server counted a like and acknowledged it to the user.
    Liked(CountedClick),
    /// The server counted an unlike and acknowledged it to the user.
    Unliked(CountedClick),
    /// The server has no like by this user to remove.
    NotLiked { user: String },
    /// The server sent its state to the servers in `to`. The other fields are that state's version
    /// vector, like count and number of comments.
    Pushed { to: Vec<NodeId>, clock: PostClock, count: i128, comments: u32 },
    /// The server received a copy and compared its version with the local one.
    Compared(Comparison),
    /// A user wrote a comment at this server. `to` describes the comment that it replies to, or is
    /// `None` for a top-level comment.
    Commented { comment: Comment, to: Option<String> },
    /// The server now shows a comment that was written at another server. `early` says whether its
    /// parent comment is still missing.
    Shown { comment: Comment, early: Early },
    /// The server holds back a comment until its dependencies arrive. `lacks` has the id of the
    /// earliest missing comment for each vector entry.
    HeldBack { comment: Comment, lacks: Vec<Dot<Slot>> },
    /// The server restarted with the version vector `clock`, and now counts likes in the entry
    /// `slot`. `disk` says whether its disk survived the crash.
    Booted { slot: Slot, clock: PostClock, disk: Disk },
}

/// A like or an unlike (a "click") that a server has counted.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct CountedClick {
    /// The id of the operation.
    pub(crate) op: OpId,
    /// The user who clicked.
    pub(crate) user: String,
    /// The version vector entry in which the click was counted.
    pub(crate) slot: Slot,
    /// The version vector after the click.
    pub(crate) clock: PostClock,
    /// The like count after the click.
    pub(crate) count: i128,
    /// The ids of the likes that the click added or removed. Empty unless `merge=set-of-users`.
    pub(crate) change: Change,
    /// The server's vector clock.
    pub(crate) events: VectorClock,
}

/// The comparison of a received copy with the local one.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Comparison {
    /// The sender.
    pub(crate) from: NodeId,
    /// The received version's relation to the local one.
    pub(crate) found: VersionOrder,
    /// The way in which the server combines a newer or concurrent copy with its own.
    pub(crate) merges: MergeAction,
    /// The local version before the merge.
    pub(crate) mine: PostClock,
    /// The received version.
    pub(crate) theirs: PostClock,
    /// The local version after the merge.
    pub(crate) clock: PostClock,
    /// The like count before the merge.
    pub(crate) had: i128,
    /// The like count after the merge.
    pub(crate) count: i128,
    /// Number of new comments in the received copy, which are now shown.
    pub(crate) comments: u32,
    /// The vector clock of the message.
    pub(crate) stamp: VectorClock,
    /// The receiver's vector clock after the receive event.
    pub(crate) events: VectorClock,
}

/// The way in which a server combines a received copy of the post with its own.
#[derive(Copy, Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) enum MergeAction {
    /// It merges by this rule.
    By(Merge),
    /// It overwrites its own copy with the received one, because the `keep-larger` rule is off.
    Replaces,
}

/// Whether a comment is shown before its parent.
#[derive(Copy, Clone, Debug, PartialEq, Eq, Hash)]
pub enum Early {
    /// The comment is shown in order.
    No,
    /// The comment is shown while its parent is missing.
    Yes,
}
