//! The story of a run outside the chapters: when each part appears. The text is in
//! `wording/mod.rs`.
//!
//! Each part is a function. If the part applies to the current step, the function returns the
//! part's text. A part depends only on the events of the run, so it can narrate any run.

mod ending;
mod questions;
pub(crate) mod wording;

use crate::checks::history::expected_likes;
use crate::engine::algorithm::Line;
use crate::engine::feed::{Comment, VersionOrder};
use crate::engine::likes::Likes;
use crate::engine::message::{Body, Comparison, CountedClick, Early, MergeAction, Note};
use crate::engine::slot::PostClock;
use crate::settings::USERS;
use crate::text::cards::has_lost_disk;
use crate::{Disk, VectorClocks};
use lesson::kit::faults::fault_in_step;
use lesson::kit::story::part;
use lesson::kit::tables::alternate_answer;
use lesson::narration::Narration;
use lesson::{AlternateAnswer, Beat, Moment};
use sim::simulation::DeliveryStatus;
use sim::{Fault, NodeId, VectorClock};
use std::cmp::Ordering;
use wording::{self as text, NewerReason};

pub(crate) type Now<'m> = Moment<'m, VectorClocks>;

pub(crate) const S1: NodeId = NodeId(0);

/// Returns the story parts that can occur under the given settings.
pub(crate) fn parts(lesson: &VectorClocks) -> Vec<Beat<VectorClocks>> {
    let mut all = vec![
        part("post", post),
        part("like", like),
        part("apart", concurrent_likes),
        part("sends", sends),
    ];
    // Include the `clock` part only if the `merge-clock` and `count-events` rules are both on.
    // Otherwise its description of the vector clock would be false.
    if lesson.is_enabled(Line::MergeClock) && lesson.is_enabled(Line::CountEvents) {
        all.push(part("clock", clock));
    }
    all.extend([
        part("merge", merge),
        part("newer", newer),
        part("everywhere", all_converged),
        part("again", resends_known_copy),
        part("known", nothing_new),
        part("split", split),
        part("restart", restart),
        part("lost", like_lost),
        part("twice", double_counted),
        part("comment", comment),
        part("overtakes", overtakes),
        part("early", reply_arrives_early),
        part("comes", parent_arrives),
    ]);
    all
}

pub(crate) fn narration() -> Narration<VectorClocks> {
    Narration::ending_with(ending::ending)
        .question("sends", questions::which_is_newer)
        .question("merge", questions::how_many_likes)
        .question("again", questions::what_changes)
        .question("overtakes", questions::early_reply)
        .once_per_outcome("merge", merge_outcome)
        .once_per_outcome("newer", merge_outcome)
        .once_per_outcome("everywhere", |now| {
            let expected = expected_likes(now.protocol, now.world);
            let is_right = now.protocol.ids().all(|id| count(now, id) == expected);
            Some(if is_right { "right" } else { "wrong" })
        })
}

fn merge_outcome(now: &Now) -> Option<&'static str> {
    Some(match count_error(now) {
        Some(Ordering::Less) => "too few",
        Some(Ordering::Greater) => "too many",
        Some(Ordering::Equal) | None => "no known error",
    })
}

/// The parts whose text says that their step sends a message.
pub(crate) const SENDING_PARTS: &[&str] = &["sends", "again", "comment", "overtakes"];

/// The runs that are offered after a wrong prediction. Each row has the story part that asks, the
/// answer that is right in that run, and a link that opens at the question.
pub(crate) const ALTERNATE_ANSWERS: &[AlternateAnswer] = &[
    alternate_answer("sends", 0, "mistake=compare-by-sum&do=20ms.like.S2.B&at=4"),
    alternate_answer("sends", 1, "mistake=compare-by-sum&users=4&at=4"),
    alternate_answer("sends", 3, "mistake=compare-by-sum&at=3"),
    alternate_answer("merge", 0, "merge=last-writer-wins&at=4"),
    alternate_answer("merge", 2, "merge=add&at=4"),
];

// Accessors for the current step.

pub(crate) fn compared<'m>(now: &Now<'m>) -> Option<(NodeId, &'m Comparison)> {
    now.notes().find_map(|(node, note)| match note {
        Note::Compared(comparison) => Some((node, comparison)),
        _ => None,
    })
}

fn liked<'m>(now: &Now<'m>) -> Option<(NodeId, &'m CountedClick)> {
    now.notes().find_map(|(node, note)| match note {
        Note::Liked(counted) => Some((node, counted)),
        _ => None,
    })
}

pub(crate) fn version<'m>(now: &Now<'m>, id: NodeId) -> &'m PostClock {
    &now.world.node(id).feed.post.clock
}

pub(crate) fn count(now: &Now, id: NodeId) -> i128 {
    now.world.node(id).feed.post.likes.count()
}

// Parts about counting likes.

fn post(now: &Now) -> Option<String> {
    let has_own_entry = now.protocol.is_enabled(Line::OwnEntry);
    let text = if has_own_entry { text::post } else { text::post_with_shared_entry };
    (now.step.index == 0).then(|| text(USERS[0], now.protocol.servers, version(now, S1)))
}

fn like(now: &Now) -> Option<String> {
    liked(now).map(|(node, counted)| text::like(node, counted))
}

fn concurrent_likes(now: &Now) -> Option<String> {
    let like = liked(now)?;
    let [(a, _), (b, _)] = now.world.history().first_concurrent()?;
    if version(now, *a).relation(version(now, *b)).is_some() {
        return None;
    }
    let state_of = |id: &NodeId| (*id, version(now, *id), count(now, *id));
    Some(text::concurrent_likes(like, state_of(a), state_of(b)))
}

// Exchanging state.

/// Returns the sender, the receivers and the version of the copy that this step sends.
pub(crate) fn pushed<'m>(now: &Now<'m>) -> Option<(NodeId, &'m [NodeId], &'m PostClock)> {
    now.notes().find_map(|(node, note)| match note {
        Note::Pushed { to, clock, .. } => Some((node, to.as_slice(), clock)),
        _ => None,
    })
}

fn sends(now: &Now) -> Option<String> {
    now.notes().find_map(|(node, note)| match note {
        Note::Pushed { to, clock, count, comments } => {
            Some(text::sends(node, to, clock, *count, *comments))
        }
        _ => None,
    })
}

/// Returns the like count that the post should show at `version`, if that can be determined.
///
/// A version that includes every click should show the true count. Any other version should show
/// the sum of its entries, but only if every click added one like. An unlike breaks that condition.
/// So does a repeated like with `merge=set-of-users`.
pub(crate) fn expected_likes_at(version: &PostClock, now: &Now) -> Option<i128> {
    let (history, expected) = (now.world.history(), expected_likes(now.protocol, now.world));
    if version.counts().covers(history.given()) {
        return Some(expected);
    }
    (i128::from(history.likes()) == expected).then(|| i128::from(version.sum()))
}

/// Compares the count after this step's merge with the right count for the merged version.
pub(crate) fn count_error(now: &Now) -> Option<Ordering> {
    let (_, comparison) = compared(now)?;
    Some(comparison.count.cmp(&expected_likes_at(&comparison.clock, now)?))
}

fn clock(now: &Now) -> Option<String> {
    let (_, to, message) = now.delivered_message()?;
    let entries =
        |clock: &VectorClock| -> Vec<u64> { now.protocol.ids().map(|id| clock.get(id)).collect() };
    let own = &now.world.node(to).events;
    Some(text::clock(&entries(&message.stamp.0), to, &entries(own)))
}

fn merge(now: &Now) -> Option<String> {
    let (node, comparison) =
        compared(now).filter(|(_, it)| it.found == VersionOrder::Concurrent)?;
    let history = now.world.history();
    match &now.world.node(node).feed.post.likes {
        Likes::Users(kept)
            if comparison.merges != MergeAction::Replaces && history.unlikes() > 0 =>
        {
            // The set before the merge is gone. If it has shrunk, it has lost some absent user.
            let has_shrunk = comparison.count < comparison.had;
            let absent = history.likers().filter(|user| has_shrunk && !kept.contains(user));
            let absent: Vec<&str> = absent.map(String::as_str).collect();
            Some(text::merge_after_unlike(node, comparison, &absent))
        }
        _ => Some(text::merge(node, comparison)),
    }
}

/// If a newer copy reached a server in this step, returns that server and its comparison. A server
/// whose own version was still all zeros does not count.
pub(crate) fn caught_up<'m>(now: &Now<'m>) -> Option<(NodeId, &'m Comparison)> {
    compared(now).filter(|(_, it)| it.found == VersionOrder::Newer && !it.mine.counts().is_empty())
}

fn newer(now: &Now) -> Option<String> {
    let (node, comparison) = caught_up(now)?;
    // Choose how the text explains "newer". If any of these three rules is off, the vector entries
    // no longer show which likes a server has seen, so the text must not claim that the newer
    // version includes the older one.
    let reason = match [Line::ByEntry, Line::OwnEntry, Line::NewEntry]
        .map(|it| now.protocol.is_enabled(it))
    {
        [false, ..] => NewerReason::BySum,
        [_, true, true] => NewerReason::Includes,
        _ => NewerReason::ByEntries,
    };
    Some(text::newer(node, comparison, reason))
}

fn all_converged(now: &Now) -> Option<String> {
    let is_trigger = match now.protocol.gossip_period() {
        None => compared(now).is_some(),
        Some(_) => now.delivered_message().is_some_and(|(_, _, message)| message.is_answer()),
    };
    let given = now.world.history().given();
    let knows_all = |id: NodeId| {
        !has_lost_disk(now.protocol, now.world, id) && version(now, id).counts().covers(given)
    };
    if !is_trigger || given.is_empty() || !now.protocol.ids().all(knows_all) {
        return None;
    }
    let shown: Vec<i128> = now.protocol.ids().map(|id| count(now, id)).collect();
    let expected = expected_likes(now.protocol, now.world);
    Some(text::all_converged(version(now, S1), &shown, expected, now.protocol.merge))
}

/// If this step sends a copy to a server whose version already covers it, returns the sender, that
/// server and the copy's version.
pub(crate) fn knowing_receiver<'m>(now: &Now<'m>) -> Option<(NodeId, NodeId, &'m PostClock)> {
    let (from, to, sent) = pushed(now).filter(|(.., sent)| !sent.counts().is_empty())?;
    let knows = |id: &&NodeId| {
        !has_lost_disk(now.protocol, now.world, **id)
            && version(now, **id).counts().covers(sent.counts())
    };
    Some((from, *to.iter().find(knows)?, sent))
}

fn resends_known_copy(now: &Now) -> Option<String> {
    let (from, to, sent) = knowing_receiver(now)?;
    Some(text::resends_known_copy(from, sent, to, version(now, to)))
}

fn nothing_new(now: &Now) -> Option<String> {
    let (node, comparison) = compared(now)?;
    let is_known = matches!(comparison.found, VersionOrder::Same | VersionOrder::Older);
    (is_known && comparison.comments == 0).then(|| text::nothing_new(node, comparison))
}

// Parts about faults and wrong like counts.

fn split(now: &Now) -> Option<String> {
    let Some(Fault::Cut(pairs)) = fault_in_step(now) else { return None };
    pairs.iter().any(|(from, to)| from != to).then(|| text::SPLIT.to_string())
}

fn restart(now: &Now) -> Option<String> {
    now.notes().find_map(|(node, note)| match note {
        Note::Booted { slot, clock, disk } => {
            let is_new = *disk == Disk::Lost && slot.generation > 0;
            Some(text::restart(node, *slot, clock, *disk, is_new))
        }
        _ => None,
    })
}

/// Returns the versions of the copies that are in flight.
fn in_flight<'m>(now: &Now<'m>) -> impl Iterator<Item = &'m PostClock> {
    now.envelopes.iter().filter_map(|envelope| match (&envelope.status, &envelope.message.body) {
        (DeliveryStatus::Arrived(_) | DeliveryStatus::Lost(..), _) => None,
        (_, Body::State { feed, .. }) => Some(&feed.post.clock),
        _ => None,
    })
}

fn like_lost(now: &Now) -> Option<String> {
    let given = now.world.history().given();
    let mut known = VectorClock::new();
    let kept = now.protocol.ids().filter(|id| !has_lost_disk(now.protocol, now.world, *id));
    kept.for_each(|id| known.merge(version(now, id).counts()));
    if !known.covers(given) {
        // A like that no server has is not lost yet if a copy in flight contains it.
        in_flight(now).for_each(|version| known.merge(version.counts()));
    }
    if !known.covers(given) {
        return Some(text::LIKE_GONE.to_string());
    }
    now.notes().next()?;
    let expected = expected_likes(now.protocol, now.world);
    let lacks = |id: &NodeId| now.world.history().has_heard_all(*id) && count(now, *id) < expected;
    let node = now.protocol.ids().find(lacks)?;
    if !version(now, node).counts().covers(given) {
        return Some(text::like_dropped(node, count(now, node), expected));
    }
    Some(text::like_lost(node, version(now, node), count(now, node), expected))
}

fn double_counted(now: &Now) -> Option<String> {
    let given = i128::from(now.world.history().likes());
    let node = now.protocol.ids().find(|id| count(now, *id) > given)?;
    Some(text::double_counted(node, count(now, node), given))
}

// Parts about users' comments.

fn commented<'m>(now: &Now<'m>) -> Option<(NodeId, &'m Comment)> {
    now.notes().find_map(|(node, note)| match note {
        Note::Commented { comment, .. } => Some((node, comment)),
        _ => None,
    })
}

fn comment(now: &Now) -> Option<String> {
    commented(now).map(|(node, comment)| text::comment(node, comment))
}

/// If a user writes a reply in this step, returns its server, the reply, and a running server that
/// does not show its parent (the comment that it answers) yet.
pub(crate) fn reply_ahead<'m>(now: &Now<'m>) -> Option<(NodeId, &'m Comment, NodeId)> {
    let (node, reply) = commented(now)?;
    let parent = reply.answers?;
    let lacks =
        |id: &NodeId| now.world.is_up(*id) && !now.world.node(*id).feed.thread.shows(&parent);
    Some((node, reply, now.protocol.ids().find(lacks)?))
}

fn overtakes(now: &Now) -> Option<String> {
    reply_ahead(now).map(|(node, reply, _)| text::overtakes(node, reply))
}

fn reply_arrives_early(now: &Now) -> Option<String> {
    now.notes().find_map(|(node, note)| match note {
        Note::HeldBack { comment, lacks } => Some(text::waits(node, comment, lacks)),
        Note::Shown { comment, early: Early::Yes } => Some(text::too_early(node, comment)),
        _ => None,
    })
}

fn parent_arrives(now: &Now) -> Option<String> {
    now.notes().find_map(|(node, note)| match note {
        Note::Shown { comment, .. } => {
            let mut all = now.world.node(node).feed.thread.comments();
            let reply = all.find(|other| other.answers == Some(comment.dot))?;
            Some(text::parent_arrives(node, comment, reply))
        }
        _ => None,
    })
}
