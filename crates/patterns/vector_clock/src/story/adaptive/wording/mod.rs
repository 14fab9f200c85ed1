//! The story's titles, narration and hints for runs outside the chapters. The chapters have their
//! own text.

pub(crate) mod ending;
pub(crate) mod questions;

use crate::engine::crdt::Dot;
use crate::engine::feed::{Comment, VersionOrder};
use crate::engine::message::{Comparison, CountedClick, MergeAction};
use crate::engine::slot::{PostClock, Slot, likes, server};
use crate::text::names::{copy_summary, missing_comments, named, servers};
use crate::{Disk, Merge};
use lesson::kit::words::capitalize;
use lesson::{Phrase, phrase};
use sim::NodeId;
use sim::vector::row;

// Story parts: an id, a title, and a hint on how to trigger the part. The page lists a part that
// has no hint only if it occurs in the run.

pub(crate) const PARTS: &[Phrase] = &[
    phrase("post", "A post with no likes yet", ""),
    phrase("like", "A user likes the post", "Ask a server to count a like."),
    phrase(
        "apart",
        "Two servers count separately",
        "It takes likes on two servers before either has heard of the other's.",
    ),
    phrase("sends", "A server sends its copy", "Ask a server to sync, or switch gossip on."),
    phrase("clock", "A clock that counts every event", ""),
    phrase(
        "merge",
        "The two clocks are compared",
        "It takes an exchange between two servers that have counted separately.",
    ),
    phrase(
        "newer",
        "A newer copy arrives",
        "It takes a copy that includes everything its receiver has counted, and more.",
    ),
    phrase(
        "everywhere",
        "Every like has reached every server",
        "It takes a moment at which all servers have heard of every like.",
    ),
    phrase("again", "Another copy is sent", ""),
    phrase("known", "A server finds nothing new", ""),
    phrase("comment", "A user comments", "Ask a server to take a comment."),
    phrase("overtakes", "A reply may overtake its comment", ""),
    phrase("early", "A reply arrives first", ""),
    phrase("comes", "The comment arrives after its reply", ""),
    phrase("split", "The network is split", "Draw a line across the stage to split the network."),
    phrase("restart", "A server restarts", "Crash a server and restart it."),
    phrase("lost", "A like is lost", ""),
    phrase("twice", "A like counts twice", ""),
];

/// Returns "Both servers" or, for example, "All 3 servers".
pub(crate) fn all_servers(servers: u16) -> String {
    match servers {
        2 => "Both servers".to_string(),
        many => format!("All {many} servers"),
    }
}

pub(crate) fn post(author: &str, servers: u16, version: &PostClock) -> String {
    format!(
        "User {author} has posted “Excited for the weekend!”, and {servers} servers keep a copy \
         each. The vector clock of the post, {version}, counts changes to its likes, with one \
         entry for each server."
    )
}

/// Like `post`, while the rule `own-entry` is off.
pub(crate) fn post_with_shared_entry(author: &str, servers: u16, version: &PostClock) -> String {
    format!(
        "User {author} has posted “Excited for the weekend!”, and {servers} servers keep a copy \
         each. The vector clock of the post, {version}, counts changes to its likes, but all \
         servers count in the same entry."
    )
}

pub(crate) fn like(who: NodeId, CountedClick { user, slot, clock, .. }: &CountedClick) -> String {
    format!(
        "User {user} likes the post on {}. The server counts the like at once, without asking the \
         others, and adds one to entry {slot}. Its clock is now {clock}.",
        server(who)
    )
}

/// A server, its version vector and its like count.
pub(crate) type ServerState<'h> = (NodeId, &'h PostClock, i128);

/// Describes the concurrent versions of servers `a` and `b`, just after server `who` has counted a
/// like.
pub(crate) fn concurrent_likes(
    (who, CountedClick { user, .. }): (NodeId, &CountedClick),
    (a, version_a, count_a): ServerState<'_>,
    (b, version_b, count_b): ServerState<'_>,
) -> String {
    let shown = if count_a == count_b {
        format!("Each shows {}", likes(count_a))
    } else {
        format!("They show {} and {}", likes(count_a), likes(count_b))
    };
    format!(
        "User {user} likes the post on {}. Now {} is at {version_a}, and {} at {version_b}. \
         {shown}, but each lacks a change that the other has.",
        server(who),
        server(a),
        server(b)
    )
}

pub(crate) fn sends(
    who: NodeId,
    to: &[NodeId],
    version: &PostClock,
    count: i128,
    comments: u32,
) -> String {
    format!(
        "{} sends its copy of the post to {}: {} with the clock {version}.",
        server(who),
        servers(to),
        copy_summary(count, comments)
    )
}

/// Explains the vector clock that counts all events. Takes the message's clock and the receiver's
/// clock after the arrival.
pub(crate) fn clock(sent: &[u64], to: NodeId, after: &[u64]) -> String {
    format!(
        "Apart from the post, each message carries a classic vector clock, here {}, which counts \
         every event. {} keeps the larger of each entry and adds one to its own: {}.",
        row(sent.iter()),
        server(to),
        row(after.iter())
    )
}

pub(crate) fn merge(who: NodeId, comparison: &Comparison) -> String {
    let how = match comparison.merges {
        MergeAction::Replaces => "It takes the other copy instead of its own",
        MergeAction::By(Merge::PerSlotMax) => "For every server it keeps the larger count",
        MergeAction::By(Merge::SetOfUsers) => "It keeps the users of both copies",
        MergeAction::By(Merge::LastWriterWins) => "It keeps the number with the later timestamp",
        MergeAction::By(Merge::Add) => "It adds the two totals",
    };
    concurrent_copies(who, comparison, how)
}

/// Narrates the merge of two sets of users after an unlike. `dropped` has the users whom the server
/// may have dropped from its own set. A single one is certain.
pub(crate) fn merge_after_unlike(who: NodeId, comparison: &Comparison, dropped: &[&str]) -> String {
    let sender = server(comparison.from);
    let how = match dropped {
        [user] => format!("It drops User {user}, whose like {sender} has seen and removed"),
        _ => "It keeps each like that neither copy has removed".to_string(),
    };
    concurrent_copies(who, comparison, &how)
}

fn concurrent_copies(who: NodeId, comparison: &Comparison, how: &str) -> String {
    let Comparison { mine, theirs, clock, had, count, .. } = comparison;
    let shows = if had == count { "still shows" } else { "now shows" };
    format!(
        "{} has {mine} and receives {theirs}. Neither includes the other, so they are concurrent. \
         {how}, and {shows} {} at {clock}.",
        server(who),
        likes(*count)
    )
}

/// The reason why a version is considered newer.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub(crate) enum NewerReason {
    /// It includes all updates of the other version.
    Includes,
    /// The sum of its entries is larger. Versions are compared this way only if the `by-entry` rule
    /// is off.
    BySum,
    /// Its entries are larger, but the `own-entry` or `new-entry` rule is off, so it may still lack
    /// updates of the other version.
    ByEntries,
}

pub(crate) fn newer(who: NodeId, comparison: &Comparison, newer: NewerReason) -> String {
    let Comparison { from, merges, mine, theirs, had, count, .. } = comparison;
    let (from, who) = (server(*from), server(who));
    let why = match newer {
        NewerReason::Includes => format!("includes everything that {who} had at {mine}, and more"),
        NewerReason::BySum => {
            format!("has a larger sum than {mine} of {who}, so it counts as newer")
        }
        NewerReason::ByEntries => format!("looks newer than {mine} of {who}"),
    };
    let then = match merges {
        MergeAction::By(Merge::Add) => format!("adds that copy's number to its own {had}"),
        MergeAction::By(Merge::LastWriterWins) => {
            "keeps the number with the later timestamp".to_string()
        }
        _ => "takes it".to_string(),
    };
    format!("{theirs} from {from} {why}. {who} {then} and shows {}.", likes(*count))
}

pub(crate) fn all_converged(
    version: &PostClock,
    shown: &[i128],
    expected: i128,
    merge: Merge,
) -> String {
    let everybody = all_servers(shown.len() as u16);
    if shown.iter().all(|one| *one == expected) {
        let why = match merge {
            Merge::SetOfUsers => "Each user who likes the post counts once",
            Merge::PerSlotMax => "No click is lost, and none counts twice",
            Merge::LastWriterWins | Merge::Add => "So far, that is the right number",
        };
        return format!(
            "{everybody} have the clock {version} and show {}. {why}.",
            likes(expected)
        );
    }
    format!(
        "{everybody} have the clock {version}, so they seem to lack no change. But they show {} \
         instead of {expected}.",
        range_of_likes(shown)
    )
}

/// Returns "2 likes" if all counts are equal, and otherwise "1 and 2 likes" or "from 1 to 3 likes".
pub(crate) fn range_of_likes(shown: &[i128]) -> String {
    let least = shown.iter().copied().min().unwrap_or(0);
    let most = shown.iter().copied().max().unwrap_or(0);
    match shown {
        _ if least == most => likes(most),
        [first, second] => format!("{first} and {}", likes(*second)),
        _ => format!("from {least} to {}", likes(most)),
    }
}

pub(crate) fn resends_known_copy(
    who: NodeId,
    version: &PostClock,
    to: NodeId,
    had: &PostClock,
) -> String {
    let (who, to) = (server(who), server(to));
    format!("{who} sends its copy with the clock {version} to {to}, whose own clock is {had}.")
}

pub(crate) fn nothing_new(
    who: NodeId,
    Comparison { found, mine, theirs, .. }: &Comparison,
) -> String {
    let why = match found {
        VersionOrder::Same if mine == theirs => format!("Both copies are at {mine}"),
        VersionOrder::Same => format!("{theirs} and {mine} have the same sum"),
        _ if theirs.relation(mine).is_none() => format!("{theirs} has a smaller sum than {mine}"),
        _ => format!("{theirs} is older than {mine}"),
    };
    format!("{why}, so {} finds nothing new and keeps its likes as they are.", server(who))
}

pub(crate) const SPLIT: &str = "\
Some connections are cut. A running server can still count likes, because a like \
needs no other server.";

/// Describes a restart. `has_new_slot` says whether the server now counts in a new vector entry.
pub(crate) fn restart(
    who: NodeId,
    slot: Slot,
    version: &PostClock,
    disk: Disk,
    has_new_slot: bool,
) -> String {
    let who = server(who);
    match (disk, has_new_slot) {
        (Disk::Kept, _) => {
            format!(
                "{who} is back. Its disk still has the clock {version}, so it goes on in {slot}."
            )
        }
        (Disk::Lost, true) => format!(
            "{who} is back without its disk, at {version}. It does not know how far its old entry \
             had counted, so it uses a new one, {slot}. A real server would draw a new random name \
             for it, or ask the others."
        ),
        (Disk::Lost, false) => format!(
            "{who} is back without its disk, at {version}, and goes on in its old entry {slot}. \
             What it counts there looks old to the servers that knew more."
        ),
    }
}

pub(crate) const LIKE_GONE: &str =
    "A like is on no server any more, although its user was told that it counts.";

pub(crate) fn like_lost(who: NodeId, version: &PostClock, shown: i128, expected: i128) -> String {
    format!(
        "By its clock, {version}, {} lacks no change, but it shows {} instead of {expected}.",
        server(who),
        likes(shown)
    )
}

pub(crate) fn like_dropped(who: NodeId, shown: i128, expected: i128) -> String {
    format!(
        "Every like has reached {}, but it has not kept them all. It shows {} instead of \
         {expected}.",
        server(who),
        likes(shown)
    )
}

pub(crate) fn double_counted(who: NodeId, shown: i128, given: i128) -> String {
    format!(
        "{} shows {}, but users gave only {given}. A number that already included a like was added \
         to one that included it, too.",
        server(who),
        likes(shown)
    )
}

pub(crate) fn comment(who: NodeId, Comment { author, text, .. }: &Comment) -> String {
    format!(
        "User {author} writes “{text}” on {}. The server sends it to its neighbors, with a \
         vector of the comments that were shown there.",
        server(who)
    )
}

pub(crate) fn overtakes(who: NodeId, Comment { author, text, .. }: &Comment) -> String {
    format!(
        "User {author} has read a comment on {} and replies “{text}”. The comment itself has not \
         reached every server yet.",
        server(who)
    )
}

pub(crate) fn waits(who: NodeId, comment: &Comment, missing: &[Dot<Slot>]) -> String {
    format!(
        "{} arrives at {} before {}. Its vector counts a comment that the server does not show \
         yet, so the server holds it back.",
        capitalize(&named(comment)),
        server(who),
        missing_comments(missing)
    )
}

pub(crate) fn too_early(who: NodeId, comment: &Comment) -> String {
    format!(
        "{} shows {}, although the comment it answers has not arrived. Readers there cannot know \
         what it is about.",
        server(who),
        named(comment)
    )
}

pub(crate) fn parent_arrives(who: NodeId, comment: &Comment, reply: &Comment) -> String {
    format!("{} now shows {}, and {} below it.", server(who), named(comment), named(reply))
}
