//! The text on a server's card in **State**: its rows, and the description of each vector entry.
//! The label of the diagram's bar for a held-back comment is here too.

use crate::engine::crdt::Dot;
use crate::engine::feed::Comment;
use crate::engine::slot::{Slot, server};
use crate::text::names::{dotted, named};
use lesson::kit::words::pluralize;
use sim::NodeId;

pub(crate) const POST: &str = "post";
pub(crate) const THE_POST: &str = "“Excited for the weekend!” by user A";
pub(crate) const LIKES: &str = "likes";
pub(crate) const VERSION: &str = "version vector";
pub(crate) const BY_ENTRY: &str = "likes by entry";
pub(crate) const LIKED_BY: &str = "liked by";
pub(crate) const LIKED_HERE: &str = "liked here by";
pub(crate) const LAST_WRITTEN: &str = "last written";
pub(crate) const CLOCK: &str = "vector clock";
pub(crate) const KNOWN: &str = "neighbors known to have this";
pub(crate) const LOST: &str = "lost";
pub(crate) const DISK_LOST: &str = "Its disk is lost";
pub(crate) const NOBODY: &str = "nobody";
pub(crate) const NONE: &str = "none";

/// Describes an entry of a server's version vector. A server gets a new entry when it loses its
/// disk. `is_own` is true for its current entry, and `was_own` for its earlier ones too.
pub(crate) fn entry(slot: Slot, count: u64, is_own: bool, was_own: bool) -> String {
    match (is_own, was_own) {
        (true, _) => format!("{slot}: the entry in which it counts now, {count} so far"),
        (_, true) => {
            format!("{slot}: its entry before it lost its disk; it knows of {count} counted there")
        }
        _ => format!("{slot}: an entry of another server; it knows of {count} counted there"),
    }
}

/// Describes the entry for server `who` in a server's vector clock, which counts events, not likes.
/// `is_own` says whether the clock belongs to `who`.
pub(crate) fn events(who: NodeId, count: u64, is_own: bool) -> String {
    let events = pluralize(count, "event");
    if is_own {
        format!("it has had {events} itself")
    } else {
        format!("it has heard of {events} at {}", server(who))
    }
}

pub(crate) fn with_unlikes(up: &str, down: &str) -> String {
    format!("{up}; taken back {down}")
}

pub(crate) fn written(count: i128, by: Slot) -> String {
    format!("{count} by {by}")
}

pub(crate) fn comment_name(comment: &Comment) -> String {
    format!("comment {}", dotted(comment.dot))
}

/// Describes a comment. `to` is `None` for a top-level comment. For a reply, it is
/// `Some(Some(parent))`, or `Some(None)` if the parent is not shown.
pub(crate) fn comment(comment: &Comment, to: Option<Option<&Comment>>) -> String {
    let to = match to {
        None => "the post".to_string(),
        Some(None) => "a comment not shown here".to_string(),
        Some(Some(other)) => named(other),
    };
    format!("{}: “{}”, to {to}", comment.author, comment.text)
}

pub(crate) fn waiting_name(comment: &Comment) -> String {
    format!("waiting {}", dotted(comment.dot))
}

pub(crate) fn waiting(comment: &Comment, lacks: impl Iterator<Item = Dot<Slot>>) -> String {
    let lacks: Vec<String> = lacks.map(dotted).collect();
    format!("{}, needs {}", named(comment), lacks.join(", "))
}

pub(crate) fn waits(comment: &Comment) -> String {
    format!("“{}” waits", comment.text)
}
