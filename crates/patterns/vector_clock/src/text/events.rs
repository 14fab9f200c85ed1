//! The wording of a run's messages, commands and notes. Some notes get a short flag in the diagram,
//! such as "concurrent", "too early" or two compared vectors. This file also picks the symbols for
//! the legend.

use super::names::{copy_summary, dotted, missing_comments, named, servers};
use crate::engine::crdt::Dot;
use crate::engine::feed::{Comment, VersionOrder};
use crate::engine::likes::Likes;
use crate::engine::message::{
    Body, Command, Comparison, CountedClick, Early, MergeAction, Message, Note, Timer,
};
use crate::engine::slot::{likes, server};
use crate::kit::words::capitalize;
use crate::lesson::Symbol;
use crate::sim::NodeId;
use crate::{Disk, Merge, VectorClocks};
use std::fmt;

pub fn command_caption(who: NodeId, command: &Command) -> String {
    let who = server(who);
    match command {
        Command::Like(user) => format!("User {user} likes the post on {who}."),
        Command::Unlike(user) => format!("User {user} takes the like back on {who}."),
        Command::DoubleLike(user) => format!("User {user} double-clicks the like button on {who}."),
        Command::Comment { user, text } => format!("User {user} writes “{text}” on {who}."),
        Command::Sync => format!("{who} sends its copy to its neighbors."),
    }
}

/// Returns the diagram's short label for a note, such as `[0, 1] ∥ [1, 0]`. If the vectors have
/// more than two entries, it just says "newer" or "concurrent". A received copy with nothing new
/// gets no label.
pub fn flag(note: &Note) -> Option<String> {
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
pub fn symbols(note: &Note) -> &'static [Symbol] {
    match note {
        Note::Compared(comparison) if fits_flag(comparison) => match comparison.found {
            VersionOrder::Newer => &[Symbol::Vector, Symbol::Older],
            VersionOrder::Concurrent => &[Symbol::Vector, Symbol::Concurrent],
            VersionOrder::Same | VersionOrder::Older => &[Symbol::Vector],
        },
        _ => &[Symbol::Vector],
    }
}

/// Returns the name of a message on the page.
pub fn message_title(settings: &VectorClocks, message: &Message) -> String {
    match &message.body {
        Body::State { feed, .. } => {
            let all = copy_summary(feed.post.likes.count(), feed.thread.len() as u32);
            match feed.post.likes {
                // These are the settings of chapter 1, which has not introduced the clocks yet.
                Likes::Register(Some(write)) if settings.gossip.is_none() => {
                    format!("State: {all}, written at {}", write.written)
                }
                _ => format!("State: {all}, {}", feed.post.clock),
            }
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
                if after.is_empty() { Ok(()) } else { write!(f, " after {}", after.join(", ")) }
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
            ". It keeps only the number with the later timestamp, {shown}, so at least one change \
             is lost."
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

/// Returns the verbs with which the sentence for a note says that a message is sent.
pub fn sending_verbs(note: &Note) -> &'static [&'static str] {
    match note {
        Note::Pushed { .. } => &["sends"],
        _ => &[],
    }
}
