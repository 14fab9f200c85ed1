//! The wording of a run's messages and commands. Some notes get a short flag in the diagram,
//! such as "concurrent", "too early" or two compared vectors. This file also picks the symbols for
//! the legend.

use super::names::{copy_summary, dotted, hides_clocks};
use crate::VectorClocks;
use crate::engine::crdt::Dot;
use crate::engine::feed::{Comment, Feed, VersionOrder};
use crate::engine::likes::Likes;
use crate::engine::message::{Body, Command, Comparison, Message, Note, Timer};
use lesson::{LegendSymbol, Tone};
use pieces::{MessageKind, NoteKind, answer, describe, fact, request};
use sim::LexicographicClock;
use std::fmt;

/// Describes a comparison. Its flag is like `[0, 1] ∥ [1, 0]`, or just says "newer" or "concurrent"
/// if the vectors have more than two entries. A received copy with nothing new gets no flag.
pub(super) fn comparison_kind(comparison: &Comparison) -> NoteKind {
    let Comparison { found, mine, theirs, .. } = comparison;
    let (kind, is_short) = (fact(found.fact()), fits_flag(comparison));
    let label = match found {
        VersionOrder::Same | VersionOrder::Older => return kind,
        VersionOrder::Newer if is_short => format!("{mine} < {theirs}"),
        VersionOrder::Concurrent if is_short => format!("{mine} ∥ {theirs}"),
        VersionOrder::Newer => "newer".to_string(),
        VersionOrder::Concurrent => "concurrent".to_string(),
    };
    kind.flag(label, Tone::Plain)
}

/// Whether both versions are short enough to be written on a flag.
fn fits_flag(Comparison { mine, theirs, .. }: &Comparison) -> bool {
    [mine, theirs].iter().all(|version| version.slots().len() <= 2)
}

/// Returns the symbols that the diagram's legend must explain for a note: those in the note's flag,
/// and the vector in its server's badge.
pub(crate) fn symbols(note: &Note) -> &'static [LegendSymbol] {
    match note {
        Note::Compared(comparison) if fits_flag(comparison) => match comparison.found {
            VersionOrder::Newer => &[LegendSymbol::Vector, LegendSymbol::Older],
            VersionOrder::Concurrent => &[LegendSymbol::Vector, LegendSymbol::Concurrent],
            VersionOrder::Same | VersionOrder::Older => &[LegendSymbol::Vector],
        },
        _ => &[LegendSymbol::Vector],
    }
}

/// Returns the name of a message on the page.
pub(crate) fn message_title(settings: &VectorClocks, message: &Message) -> String {
    match &message.body {
        Body::State { feed, .. } => {
            let all = copy_summary(feed.post.likes.count(), feed.thread.len() as u32);
            match feed.post.likes {
                Likes::Register(Some(write)) if hides_clocks(settings) => {
                    format!("State: {all}, written at {}", write.written)
                }
                _ => format!("State: {all}, {}", feed.post.clock),
            }
        }
        Body::Have { .. } => "ACK".to_string(),
        Body::Comment(comment) => format!("Comment “{}”", comment.text),
    }
}

// The labels for exports and the model checker, as in earlier releases. The page shows
// `message_title` instead.
describe! {
    impl Message as MessageKind {
        Message { ref stamp, body: Body::State { ref feed, .. } } =>
            request("State", stamp_bytes(stamp) + 6 + feed_bytes(feed)), "STATE {} {}",
            feed.post.clock, copy_summary(feed.post.likes.count(), feed.thread.len() as u32);
        Message { ref stamp, body: Body::Have { .. } } =>
            answer("ACK", stamp_bytes(stamp) + 6), "ACK";
        Message { ref stamp, body: Body::Comment(ref comment) } =>
            request("Comment", stamp_bytes(stamp) + comment.bytes()),
            "COMMENT {} “{}”{}", dotted(comment.dot), comment.text, predecessors(comment);
    }
}

fn stamp_bytes(stamp: &LexicographicClock) -> u64 {
    12 * stamp.0.len() as u64
}

fn feed_bytes(feed: &Feed) -> u64 {
    feed.post.clock.bytes() + feed.post.likes.bytes() + feed.thread.bytes()
}

/// Returns " after " with the comments that `comment` follows, or nothing if there are none.
fn predecessors(comment: &Comment) -> String {
    let name = |(participant, sequence_number)| dotted(Dot { participant, sequence_number });
    let after: Vec<String> = comment.after.0.entries().map(name).collect();
    if after.is_empty() { String::new() } else { format!(" after {}", after.join(", ")) }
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
