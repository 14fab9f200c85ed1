//! Checks the pattern's guarantees, such as "no like is lost". Decides under which settings each
//! guarantee is promised. The text of the guarantees is in `violations.rs`.

use super::history::expected_likes;
use super::laws;
use super::violations::{broken, unless};
use crate::engine::crdt::Dot;
use crate::engine::feed::{Feed, Post};
use crate::engine::slot::Slot;
use crate::kit::guarantees::{FinalFinding, Unmet, final_guarantee, guarantee};
use crate::sim::When::{Always, Sometimes};
use crate::sim::{NodeId, Property, World};
use crate::{Delivery, Disk, Merge, VectorClocks};

/// No entry of a version vector ever decreases, except when a server loses its disk.
pub const GROWS: &str = "grows";
/// Each vector entry is incremented only by the server that owns it, so no other server can be
/// ahead in that entry. A larger count is therefore always a newer one.
pub const OWNER: &str = "owner";
/// No like is counted twice: no server shows more likes than users have given.
pub const NO_MORE: &str = "no_more";
/// Strong eventual consistency: servers with equal versions have equal likes.
pub const SAME: &str = "same";
/// No like is lost: a server that has seen every update shows the right count.
pub const COMPLETE: &str = "complete";
/// Merging is commutative, associative and idempotent.
pub const LAWS: &str = "laws";
/// Causal delivery: no reply is shown before its parent comment.
pub const CAUSAL: &str = "causal";
/// An event's vector clock is greater than the clocks of its causes.
pub const ORDERED: &str = "ordered";
/// Reachability: at some point after the first like, all servers have equal likes.
pub const MET: &str = "met";
/// With gossip, connected servers converge.
pub const CONVERGED: &str = "converged";
/// With gossip and a correct merge, every server ends with the right count.
pub const EXACT: &str = "exact";

pub(crate) fn all() -> Vec<Property<VectorClocks>> {
    vec![
        guarantee(GROWS, Always, never_decreases),
        guarantee(OWNER, Always, owner_is_ahead),
        guarantee(NO_MORE, Always, no_overcount).given(merge_is_idempotent),
        guarantee(SAME, Always, equal_versions_agree).given(merge_is_idempotent),
        guarantee(COMPLETE, Always, complete).given(merge_is_lossless),
        // This check reads the servers' posts, but `of_history` runs it only when the history
        // changes. That suffices, because every step that changes a post emits a note.
        guarantee(LAWS, Always, laws::check_merge_laws).of_history().given(merge_is_idempotent),
        guarantee(CAUSAL, Always, causal_order).given(has_causal_delivery),
        guarantee(ORDERED, Always, ordered).of_history(),
        guarantee(MET, Sometimes, agreement_reached).given(can_converge),
        final_guarantee!(CONVERGED, converged).given(can_converge),
        final_guarantee!(EXACT, exact).given(can_be_exact),
    ]
}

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

fn equal_versions_agree(_: &VectorClocks, world: &World<VectorClocks>) -> Result<(), String> {
    for (a, one) in world.nodes() {
        for (b, other) in world.nodes() {
            let (one, other) = (&one.feed.post, &other.feed.post);
            if one.clock == other.clock && one.likes != other.likes {
                return Err(broken::same((a, one), (b, other)));
            }
        }
    }
    Ok(())
}

fn complete(lesson: &VectorClocks, world: &World<VectorClocks>) -> Result<(), String> {
    let expected = expected_likes(lesson, world);
    let knows_all = |post: &Post| post.clock.counts().covers(world.history().given());
    for (id, node) in world.nodes() {
        let post = &node.feed.post;
        if knows_all(post) && post.likes.count() != expected {
            return Err(broken::complete(id, post, expected));
        }
    }
    Ok(())
}

fn causal_order(_: &VectorClocks, world: &World<VectorClocks>) -> Result<(), String> {
    for (id, node) in world.nodes() {
        let thread = &node.feed.thread;
        let is_missing = |dot: &Dot<Slot>| !thread.shows(dot);
        let mut comments = thread.comments();
        let orphan = comments.find(|comment| comment.answers.as_ref().is_some_and(is_missing));
        if let Some(comment) = orphan {
            return Err(broken::causal(id, comment));
        }
    }
    Ok(())
}

fn ordered(_: &VectorClocks, world: &World<VectorClocks>) -> Result<(), String> {
    match world.history().order_violation() {
        None => Ok(()),
        Some((node, clock, cause)) => Err(broken::ordered(*node, clock, cause)),
    }
}

fn agreement_reached(_: &VectorClocks, world: &World<VectorClocks>) -> Result<(), String> {
    let posts: Vec<&Post> = world.nodes().map(|(_, node)| &node.feed.post).collect();
    let equal = posts.windows(2).all(|pair| pair[0] == pair[1]);
    if equal && world.history().likes() > 0 { Ok(()) } else { Err(broken::MET.to_string()) }
}

/// Groups the running servers by mutual reachability.
fn groups(lesson: &VectorClocks, world: &World<VectorClocks>) -> Vec<Vec<NodeId>> {
    world.groups(lesson.ids(), |id| lesson.neighbours(id))
}

fn converged(lesson: &VectorClocks, world: &World<VectorClocks>) -> FinalFinding {
    let feed = |id: NodeId| -> &Feed { &world.node(id).feed };
    let groups = groups(lesson, world);
    for group in &groups {
        let first = group[0];
        if let Some(&id) = group.iter().find(|id| feed(**id) != feed(first)) {
            return Err(Unmet::Broken(broken::converged((first, feed(first)), (id, feed(id)))));
        }
    }
    let has_pair = groups.iter().any(|group| group.len() > 1);
    if !has_pair && lesson.ids().any(|id| feed(id) != feed(NodeId(0))) {
        return Err(Unmet::NotJudged(unless::NO_PAIR.to_string()));
    }
    Ok(())
}

fn exact(lesson: &VectorClocks, world: &World<VectorClocks>) -> FinalFinding {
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
