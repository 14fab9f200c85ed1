//! Formats the phrases that several texts share: a list of servers, a comment's name or id, and the
//! contents of a server's copy of the post ("1 like, 3 comments"). Vectors and server names are
//! formatted in `engine/slot.rs`.

use crate::engine::crdt::Dot;
use crate::engine::feed::{Comment, Feed};
use crate::engine::likes::{Likes, Register};
use crate::engine::slot::{Slot, likes, server};
use crate::{Merge, VectorClocks};
use lesson::Caption;
use lesson::kit::words::{english_list, pluralize};
use sim::NodeId;

/// Formats the contents of a copy of the post, such as "2 likes" or "1 like, 3 comments".
pub(crate) fn copy_summary(count: i128, comments: u32) -> String {
    with_comments(likes(count), comments)
}

/// Appends the number of comments to an already formatted like count.
pub(crate) fn with_comments(likes: String, comments: u32) -> String {
    match comments {
        0 => likes,
        comments => format!("{likes}, {}", pluralize(comments, "comment")),
    }
}

/// Returns a server's name in a caption.
pub(super) fn actor(id: NodeId) -> Caption {
    Caption::node(id, server(id))
}

/// Lists servers by name, such as "Server 2 and Server 3".
pub(crate) fn servers(ids: &[NodeId]) -> String {
    match ids {
        [] => "nobody".to_string(),
        _ => english_list(&ids.iter().map(|id| server(*id)).collect::<Vec<String>>()),
    }
}

/// Describes a comment briefly, such as "user C's “Where to?”".
pub(crate) fn named(comment: &Comment) -> String {
    format!("user {}'s “{}”", comment.author, comment.text)
}

/// Formats a comment's id (its dot). For example, "S2.1" is the first comment written at Server 2.
pub(crate) fn dotted(dot: Dot<Slot>) -> String {
    format!("{}.{}", dot.participant, dot.sequence_number)
}

/// Lists missing comments, such as "comment 1 from Server 1".
pub(crate) fn missing_comments(dots: &[Dot<Slot>]) -> String {
    let one = |dot: &Dot<Slot>| {
        format!("comment {} from {}", dot.sequence_number, server(dot.participant.server))
    };
    let all: Vec<String> = dots.iter().map(one).collect();
    english_list(&all)
}

/// Whether these are the settings of chapter 1, which has not introduced the clocks yet.
pub(super) fn hides_clocks(settings: &VectorClocks) -> bool {
    settings.merge == Merge::LastWriterWins && settings.gossip.is_none()
}

/// Returns the write whose timestamp names a copy while the clocks are hidden.
pub(super) fn last_write(feed: &Feed) -> Option<Register> {
    match feed.post.likes {
        Likes::Register(write) => write,
        _ => None,
    }
}
