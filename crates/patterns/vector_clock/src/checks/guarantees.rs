//! Declares and checks the pattern's guarantees, such as "no like is lost". Decides under which
//! settings each guarantee is promised. The sentences for violations are in `violations.rs`.

use super::history::expected_likes;
use super::violations::{broken, unless};
use super::{event_order, laws};
use crate::engine::algorithm::Line;
use crate::engine::feed::{Comment, Feed, Post};
use crate::engine::likes::Likes;
use crate::text::cards::has_lost_disk;
use crate::text::named;
use crate::{Delivery, Disk, Merge, VectorClocks};
use lesson::kit::guarantees::{FinalGuaranteeResult, Unmet, final_guarantee, guarantee, require};
use pieces::{Guarantee, Guarantees, guarantees};
use sim::When::{Always, Sometimes};
use sim::{NodeId, World};

/// No entry of a version vector ever decreases, except when a server loses its disk.
pub(crate) const GROWS: &str = "grows";
/// Each vector entry is incremented only by the server that owns it, so no other server can be
/// ahead in that entry. A larger count is therefore always a newer one.
pub(crate) const OWNER: &str = "owner";
/// No like is counted twice: no server shows more likes than users have given.
pub(crate) const NO_MORE: &str = "no_more";
/// Strong eventual consistency: servers with equal versions have equal likes.
pub(crate) const SAME: &str = "same";
/// No like is lost: a server that has seen every update shows the right count.
pub(crate) const COMPLETE: &str = "complete";
/// Merging is commutative, associative and idempotent.
pub(crate) const LAWS: &str = "laws";
/// Causal delivery: no reply is shown before its parent comment.
pub(crate) const CAUSAL: &str = "causal";
/// An event's vector clock is greater than the clocks of its causes.
pub(crate) const ORDERED: &str = "ordered";
/// Reachability: at some point after the first like, all servers have equal likes.
pub(crate) const MET: &str = "met";
/// With gossip, connected servers converge.
pub(crate) const CONVERGED: &str = "converged";
/// With gossip and a correct merge, every server ends with the right count.
pub(crate) const EXACT: &str = "exact";

/// The guarantees, ranked by how directly a user would notice a violation.
///
/// `MET` is a goal, so its statements mean "reached" and "not reached".
pub(crate) const GUARANTEES: Guarantees<VectorClocks> = guarantees![
    Guarantee::new(
        GROWS,
        "No entry of a version vector decreases while its server keeps its disk",
        "A server that loses its disk starts again with an empty vector.",
    )
    .exported_as("A slot never decreases")
    .reported(
        "a server forgot changes that it had heard of",
        "no entry of a server's vector has decreased while it kept its disk",
    )
    .ranked(7)
    .checked(|id| guarantee(id, Always, never_decreases)),
    Guarantee::new(
        OWNER,
        "No server is ahead of an entry's owner",
        "Only the owner counts in its entry, so its own count is the highest. After a lost disk it \
         has a new entry, and nobody may know more of the old one than was counted there.",
    )
    .exported_as("Nobody knows more of a server's slot than that server")
    .reported(
        "a server's vector was ahead of an entry's owner",
        "no vector has been ahead of an entry's owner",
    )
    .ranked(8)
    .checked(|id| guarantee(id, Always, owner_is_ahead)),
    Guarantee::new(
        NO_MORE,
        "No server shows more likes than users gave",
        "Every click that was acknowledged counts as a like, also both of a double click. Unlikes \
         are not subtracted.",
    )
    .exported_as("No server shows more likes than were given")
    .reported(
        "a server showed more likes than users gave",
        "no server has shown more likes than users gave",
    )
    .ranked(2)
    .checked(|id| guarantee(id, Always, no_overcount).promised_if(merge_is_idempotent)),
    Guarantee::new(
        SAME,
        "Servers at the same version show the same likes",
        "It does not matter in which order the changes arrived. This is called strong eventual \
         consistency (Shapiro and others 2011).",
    )
    .exported_as("Servers with equal clocks show equal likes")
    .reported(
        "two servers had the same vector but different likes",
        "no two servers have had the same vector but different likes",
    )
    .ranked(6)
    .checked(|id| guarantee(id, Always, equal_versions_agree).promised_if(merge_is_idempotent)),
    Guarantee::new(
        COMPLETE,
        "A server that has heard of every like shows the right count",
        "It has heard of the likes and unlikes in every version that has reached it, even if it \
         has dropped that version. If two clicks share a number in one entry, hearing of one \
         counts for both.",
    )
    .exported_as("Who has heard of every like shows every like")
    .reported(
        "a server heard of every like and still showed a wrong count",
        "no server that heard of every like has shown a wrong count",
    )
    .ranked(1)
    .checked(|id| guarantee(id, Always, complete).promised_if(merge_is_lossless)),
    // This check reads the servers' posts, but `of_history` runs it only when the history
    // changes. That suffices, because every step that changes a post emits a note.
    Guarantee::new(
        LAWS,
        "Merges may happen in any order, and more than once",
        "The copies of this moment are merged in every order, also repeatedly: the result is \
         always the same (commutative, associative, idempotent).",
    )
    .exported_as("Merging is commutative, associative and idempotent")
    .reported(
        "a check found that another order, or a repeat, would change a merge",
        "no merge has depended on order or repetition",
    )
    .ranked(9)
    .checked(|id| {
        guarantee(id, Always, laws::check_merge_laws).of_history().promised_if(merge_is_idempotent)
    }),
    Guarantee::new(
        CAUSAL,
        "No reply is shown before the comment it answers",
        "Wherever a reply is shown, the comment is shown as well.",
    )
    .exported_as("A reply is never shown before what it answers")
    .reported(
        "a reply appeared before the comment it answers",
        "no reply has appeared before the comment it answers",
    )
    .ranked(3)
    .checked(|id| guarantee(id, Always, causal_order).promised_if(has_causal_delivery)),
    Guarantee::new(
        ORDERED,
        "An event's vector clock is larger than those of its causes",
        "The causes are what its server did before, and the sending of the message that arrived. \
         Larger means: larger in at least one entry and smaller in none.",
    )
    .reported(
        "an event's vector clock was not larger than that of its cause",
        "no vector clock has put an event out of causal order",
    )
    .ranked(10)
    .checked(|id| guarantee(id, Always, event_order::check)),
    Guarantee::new(
        MET,
        "At some point all servers have the same version and likes",
        "Only moments after the first like count. Equal counts alone are not enough.",
    )
    .exported_as("Once liked, all servers show the same likes")
    .reported(
        "all servers had the same version and likes",
        "no like has led to equal copies on all servers"
    )
    .ranked(11)
    .checked(|id| guarantee(id, Sometimes, agreement_reached).promised_if(can_converge)),
    Guarantee::new(
        CONVERGED,
        "Connected servers end up identical",
        "When nothing more happens, servers that are up and can reach each other, also by way of \
         others, have the same version, likes and comments. Under last write wins, the version is \
         the timestamp.",
    )
    .exported_as("In the end all connected servers are equal")
    .reported(
        "the servers ended up with different copies of the post",
        "connected servers ended up with the same copy of the post",
    )
    .ranked(5)
    .checked(|id| final_guarantee!(id, converged).promised_if(can_converge)),
    Guarantee::new(
        EXACT,
        "Every server ends up with the right number of likes",
        "This is judged when nothing more happens and all servers are up and connected. A counter \
         must show the acknowledged likes minus the unlikes, and a set each user who still likes \
         the post.",
    )
    .exported_as("In the end every server shows every acknowledged like")
    .reported(
        "a server ended up with the wrong number of likes",
        "every server ended up with the right number of likes",
    )
    .ranked(4)
    .checked(|id| final_guarantee!(id, exact).promised_if(can_be_exact)),
];

fn merge_is_idempotent(lesson: &VectorClocks) -> Result<(), String> {
    match lesson.merge {
        Merge::Add => Err(unless::ADDED.to_string()),
        _ => Ok(()),
    }
}

fn merge_is_lossless(lesson: &VectorClocks) -> Result<(), String> {
    match lesson.merge {
        Merge::LastWriterWins => Err(unless::ONE_NUMBER.to_string()),
        _ => merge_is_idempotent(lesson),
    }
}

fn has_causal_delivery(lesson: &VectorClocks) -> Result<(), String> {
    match lesson.delivery {
        Delivery::Causal => Ok(()),
        Delivery::AsItComes => Err(unless::NOT_CAUSAL.to_string()),
    }
}

fn can_converge(lesson: &VectorClocks) -> Result<(), String> {
    match lesson.gossip {
        None => Err(unless::NO_GOSSIP.to_string()),
        Some(_) => merge_is_idempotent(lesson),
    }
}

fn can_be_exact(lesson: &VectorClocks) -> Result<(), String> {
    can_converge(lesson)?;
    merge_is_lossless(lesson)?;
    match lesson.disk {
        Disk::Kept => Ok(()),
        Disk::Lost => Err(unless::DISK_LOST.to_string()),
    }
}

fn like_count(world: &World<VectorClocks>, id: NodeId) -> i128 {
    world.node(id).feed.post.likes.count()
}

fn never_decreases(_: &VectorClocks, world: &World<VectorClocks>) -> Result<(), String> {
    match world.history().first_regression() {
        None => Ok(()),
        Some((node, before, after)) => Err(broken::grows(*node, before, after)),
    }
}

fn owner_is_ahead(_: &VectorClocks, world: &World<VectorClocks>) -> Result<(), String> {
    let counted = world.history().given();
    for (owner, own) in world.nodes() {
        for (slot, known) in own.feed.post.clock.counts().entries() {
            let most = counted.get(slot);
            if known > most {
                return Err(broken::never_counted(owner, known, slot, most));
            }
        }
        let known = own.feed.post.clock.counts().get(own.slot);
        for (id, other) in world.nodes() {
            let theirs = other.feed.post.clock.counts().get(own.slot);
            if theirs > known {
                return Err(broken::owner((owner, known), own.slot, (id, theirs)));
            }
        }
    }
    Ok(())
}

fn no_overcount(_: &VectorClocks, world: &World<VectorClocks>) -> Result<(), String> {
    let given = i128::from(world.history().likes());
    match world.nodes().map(|(id, _)| id).find(|id| like_count(world, *id) > given) {
        None => Ok(()),
        Some(id) => Err(broken::overcount(id, like_count(world, id), given)),
    }
}

/// Whether users see no difference. They see neither timestamps nor the ids of likes.
fn show_same_likes(one: &Post, other: &Post) -> bool {
    one.likes == other.likes || one.likes.describe() == other.likes.describe()
}

fn equal_versions_agree(_: &VectorClocks, world: &World<VectorClocks>) -> Result<(), String> {
    for (a, one) in world.nodes() {
        for (b, other) in world.nodes() {
            let (one, other) = (&one.feed.post, &other.feed.post);
            if one.clock == other.clock && !show_same_likes(one, other) {
                return Err(broken::same((a, one), (b, other)));
            }
        }
    }
    Ok(())
}

fn complete(lesson: &VectorClocks, world: &World<VectorClocks>) -> Result<(), String> {
    let expected = expected_likes(lesson, world);
    for (id, node) in world.nodes() {
        let post = &node.feed.post;
        if world.history().has_heard_all(id) && post.likes.count() != expected {
            return Err(broken::complete(id, post, expected));
        }
    }
    Ok(())
}

fn causal_order(lesson: &VectorClocks, world: &World<VectorClocks>) -> Result<(), String> {
    let has_unique_dots = lesson.is_enabled(Line::NewEntry);
    for (id, node) in world.nodes() {
        let thread = &node.feed.thread;
        let is_orphan = |reply: &&Comment| {
            let Some(dot) = &reply.answers else { return false };
            let Some(shown) = thread.get(dot) else { return true };
            !has_unique_dots && world.history().parent_of(reply) != Some(&named(shown))
        };
        if let Some(comment) = thread.comments().find(is_orphan) {
            return Err(broken::causal(id, comment));
        }
    }
    Ok(())
}

fn agreement_reached(lesson: &VectorClocks, world: &World<VectorClocks>) -> Result<(), String> {
    let posts: Vec<&Post> = world.nodes().map(|(_, node)| &node.feed.post).collect();
    let agree = |one: &Post, other: &Post| one.clock == other.clock && show_same_likes(one, other);
    let equal = posts.windows(2).all(|pair| agree(pair[0], pair[1]));
    let is_copy_gone = lesson.ids().any(|id| has_lost_disk(lesson, world, id));
    require(equal && !is_copy_gone && world.history().likes() > 0, broken::MET)
}

/// Groups the running servers by mutual reachability.
fn groups(lesson: &VectorClocks, world: &World<VectorClocks>) -> Vec<Vec<NodeId>> {
    world.connected_components(lesson.ids(), |id| lesson.neighbours(id))
}

/// Whether two copies of the post are the same for a reader. Under last write wins, a copy is a
/// count with its timestamp, whichever likes its version has heard of.
pub(crate) fn is_same_post(one: &Post, other: &Post) -> bool {
    match (&one.likes, &other.likes) {
        (Likes::Register(Some(one)), Likes::Register(Some(other))) => {
            (one.count, one.written) == (other.count, other.written)
        }
        _ => one == other,
    }
}

fn converged(lesson: &VectorClocks, world: &World<VectorClocks>) -> FinalGuaranteeResult {
    let feed = |id: NodeId| -> &Feed { &world.node(id).feed };
    let differ = |a: NodeId, b: NodeId| {
        !is_same_post(&feed(a).post, &feed(b).post) || feed(a).thread != feed(b).thread
    };
    let groups = groups(lesson, world);
    for group in &groups {
        let first = group[0];
        if let Some(&id) = group.iter().find(|id| differ(**id, first)) {
            return Err(Unmet::Broken(broken::converged((first, feed(first)), (id, feed(id)))));
        }
    }
    let has_pair = groups.iter().any(|group| group.len() > 1);
    if !has_pair && lesson.ids().any(|id| differ(id, NodeId(0))) {
        return Err(Unmet::NotJudged(unless::NO_PAIR.to_string()));
    }
    Ok(())
}

fn exact(lesson: &VectorClocks, world: &World<VectorClocks>) -> FinalGuaranteeResult {
    all_connected(lesson, world).map_err(Unmet::NotJudged)?;
    let expected = expected_likes(lesson, world);
    match lesson.ids().find(|id| like_count(world, *id) != expected) {
        None => Ok(()),
        Some(id) => Err(Unmet::Broken(broken::exact(id, like_count(world, id), expected))),
    }
}

fn all_connected(lesson: &VectorClocks, world: &World<VectorClocks>) -> Result<(), String> {
    match groups(lesson, world).as_slice() {
        [all] if all.len() == usize::from(lesson.servers) => Ok(()),
        _ => Err(unless::CUT_OFF.to_string()),
    }
}
