//! The wording of a run's messages and commands. Some notes get a short flag in the diagram,
//! such as "concurrent", "too early" or two compared vectors. This file also picks the symbols for
//! the legend.

use super::names::{copy_summary, dotted, hides_clocks};
use crate::VectorClocks;
use crate::engine::crdt::Dot;
use crate::engine::feed::{Comment, VersionOrder};
use crate::engine::likes::Likes;
use crate::engine::message::{Body, Command, Comparison, Early, Message, Note, Timer};
use lesson::LegendSymbol;
use std::fmt;

/// Returns the diagram's short label for a note, such as `[0, 1] ∥ [1, 0]`. If the vectors have
/// more than two entries, it just says "newer" or "concurrent". A received copy with nothing new
/// gets no label.
pub(crate) fn flag(note: &Note) -> Option<String> {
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
                let after: Vec<String> = after
                    .0
                    .entries()
                    .map(|(participant, sequence_number)| {
                        dotted(Dot { participant, sequence_number })
                    })
                    .collect();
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
