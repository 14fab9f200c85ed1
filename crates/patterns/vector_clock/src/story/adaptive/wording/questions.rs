//! The story's prediction questions, their answers, and the reasons for the right answer.

use crate::Merge;
use crate::engine::feed::{Comment, VersionOrder};
use crate::engine::message::{Comparison, MergeAction};
use crate::engine::slot::{likes, server};
use crate::text::names::named;
use sim::NodeId;

pub(crate) fn which_is_newer(who: NodeId) -> String {
    format!("{} will compare this copy with its own. Which one will it find newer?", server(who))
}

pub(crate) const THE_RECEIVERS: &str = "The receiver's";
pub(crate) const THE_SENDERS: &str = "The sender's";
pub(crate) const NEITHER: &str = "Neither";
pub(crate) const THE_SAME: &str = "They are the same";

/// Explains the result of comparing two versions.
pub(crate) fn compared(Comparison { found, mine, theirs, .. }: &Comparison) -> String {
    let (newer, older) = match found {
        VersionOrder::Concurrent => {
            return format!(
                "{theirs} and {mine} are each larger in some entry, so neither is newer."
            );
        }
        VersionOrder::Same if mine == theirs => return format!("Both copies are at {mine}."),
        VersionOrder::Same => {
            return format!(
                "The server compares only sums, and {theirs} has the same sum as {mine}."
            );
        }
        VersionOrder::Newer => (theirs, mine),
        VersionOrder::Older => (mine, theirs),
    };
    match newer.relation(older) {
        Some(_) => format!("{newer} is larger than {older} in some entry and smaller in none."),
        None => {
            format!("The server compares only sums, and {newer} has a larger sum than {older}.")
        }
    }
}

pub(crate) fn how_many_likes(who: NodeId) -> String {
    format!(
        "Later, {} receives a copy that is newer than its own. How many likes will it show then?",
        server(who)
    )
}

pub(crate) const TOO_FEW: &str = "Too few: some are lost";
pub(crate) const EACH_ONCE: &str = "All that it has heard of, each once";
pub(crate) const TOO_MANY: &str = "Too many: some count twice";

/// Explains the count after a merge. `expected` is the right count for the merged version.
pub(crate) fn count(who: NodeId, it: &Comparison, expected: i128) -> String {
    let how = match it.merges {
        MergeAction::Replaces => "takes the other copy instead of its own",
        MergeAction::By(Merge::PerSlotMax) => "keeps the larger count for each server",
        MergeAction::By(Merge::SetOfUsers) => "keeps each like that neither copy has removed",
        MergeAction::By(Merge::LastWriterWins) => "keeps only the number with the later timestamp",
        MergeAction::By(Merge::Add) => "adds the number that arrived to its own",
    };
    let joint = if it.count == expected { "and" } else { "but" };
    format!(
        "{} {how}. It shows {}, {joint} the right count at {} is {expected}.",
        server(who),
        likes(it.count),
        it.clock
    )
}

pub(crate) fn what_changes(who: NodeId) -> String {
    format!("What will happen to the likes on {} when this copy arrives?", server(who))
}

pub(crate) const NOTHING: &str = "Nothing";
pub(crate) const SOME_ADDED: &str = "Some are added";
pub(crate) const SOME_LOST: &str = "Some are lost";

pub(crate) const NOTHING_NEW: &str =
    "No entry of the arriving clock is larger than the receiver's, so the copy holds no new like.";

pub(crate) fn changed(who: NodeId, Comparison { had, count, .. }: &Comparison) -> String {
    format!("{} merges the copy anyway, and goes from {} to {count}.", server(who), likes(*had))
}

pub(crate) fn early_reply(who: NodeId) -> String {
    format!(
        "This reply may reach {} before the comment it answers. What will that server do?",
        server(who)
    )
}

pub(crate) const SHOWS_AT_ONCE: &str = "Show the reply at once";
pub(crate) const HOLDS_BACK: &str = "Hold it back until the comment arrives";
pub(crate) const COMMENT_FIRST: &str = "Nothing special: the comment arrives first";

pub(crate) const UNCHECKED: &str =
    "Nothing made the reply wait, and messages can overtake each other.";

pub(crate) const CHECKED: &str =
    "A reply carries a vector of what its author had seen, so a server can tell what it lacks.";

pub(crate) fn in_order(who: NodeId, reply: &Comment) -> String {
    format!("The comment reached {} first, so {} does not have to wait.", server(who), named(reply))
}
