//! An outside observer's record of a run, for the guarantees and metrics. It tracks the correct
//! like count, replies that were shown too early, version vectors that go backward, and the
//! likes that each server has heard of.
//!
//! Each server has two vectors. Its version vector counts likes and unlikes, while its vector clock
//! (the event clock) counts all events.

use super::event_order::EventOrder;
use crate::engine::crdt::Dot;
use crate::engine::feed::Comment;
use crate::engine::message::{Comparison, CountedClick, Early, Note};
use crate::engine::slot::{PostClock, Slot};
use crate::{Disk, Merge, VectorClocks};
use sim::sorted::{SortedMap, SortedSet};
use sim::{NodeId, Time, VectorClock, World};
use std::rc::Rc;

/// The acknowledged likes, and each server's latest version vector.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct History {
    likes: u64,
    unlikes: u64,
    live_likes: SortedMap<String, SortedSet<Dot<Slot>>>,
    acknowledged: VectorClock<Slot>,
    versions: SortedMap<NodeId, PostClock>,
    first_regression: Option<(NodeId, PostClock, PostClock)>,
    first_concurrent: Option<[(NodeId, PostClock); 2]>,
    early_replies: u64,
    held_back: u64,
    liked_at: Option<Time>,
    changed_at: Option<Time>,
    /// The merge of all versions that each server has made or received on its current disk.
    heard: SortedMap<NodeId, VectorClock<Slot>>,
    /// The author and text of the comment that each reply answers.
    parents: Rc<SortedMap<Comment, String>>,
    pub(crate) event_order: EventOrder,
}

impl History {
    /// Returns the users who have ever liked the post.
    pub(crate) fn likers(&self) -> impl Iterator<Item = &String> {
        self.live_likes.keys()
    }

    /// Records a note that `node` emitted at `now`.
    pub(crate) fn record(&mut self, now: Time, node: NodeId, note: &Note) {
        self.event_order.record(node, note);
        match note {
            Note::Liked(CountedClick { user, slot, clock, change, .. }) => {
                self.likes += 1;
                let dots = self.live_likes.entry(user.clone()).or_default();
                dots.retain(|dot| !change.gone.contains(dot));
                dots.extend(change.new);
                self.record_click(now, node, *slot, clock);
            }
            Note::Unliked(CountedClick { user, slot, clock, change, .. }) => {
                self.unlikes += 1;
                if let Some(dots) = self.live_likes.get_mut(user) {
                    dots.retain(|dot| !change.gone.contains(dot));
                }
                self.record_click(now, node, *slot, clock);
            }
            Note::Compared(Comparison { clock, theirs, .. }) => {
                self.hear(node, theirs);
                self.record_version(now, node, clock);
            }
            Note::Booted { clock, disk: Disk::Lost, .. } => {
                // A server that lost its disk starts over with an empty version vector. Store it
                // directly, so that `record_version` does not report it as having gone backward.
                if self.versions.insert(node, clock.clone()).is_some_and(|it| it != *clock) {
                    self.changed_at = Some(now);
                }
                self.heard.insert(node, VectorClock::new());
            }
            Note::Commented { comment, to: Some(parent) } => {
                Rc::make_mut(&mut self.parents).insert(comment.clone(), parent.clone());
            }
            Note::Shown { early: Early::Yes, .. } => self.early_replies += 1,
            Note::HeldBack { .. } => self.held_back += 1,
            _ => {}
        }
    }

    fn hear(&mut self, node: NodeId, version: &PostClock) {
        self.heard.entry(node).or_default().merge(version.counts());
    }

    fn record_click(&mut self, now: Time, node: NodeId, slot: Slot, clock: &PostClock) {
        let count = clock.counts().get(slot);
        self.acknowledged.set(slot, self.acknowledged.get(slot).max(count));
        self.liked_at = Some(now);
        self.hear(node, clock);
        self.record_version(now, node, clock);
        if self.first_concurrent.is_none() {
            self.first_concurrent = self.first_concurrent_pair();
        }
    }

    /// Returns the first two servers whose version vectors are concurrent.
    fn first_concurrent_pair(&self) -> Option<[(NodeId, PostClock); 2]> {
        let pairs = self.versions.iter().flat_map(|a| self.versions.iter().map(move |b| (a, b)));
        let mut pairs = pairs.filter(|(a, b)| a.0 < b.0);
        let (a, b) = pairs.find(|(a, b)| a.1.relation(b.1).is_none())?;
        Some([(*a.0, a.1.clone()), (*b.0, b.1.clone())])
    }

    fn record_version(&mut self, now: Time, node: NodeId, clock: &PostClock) {
        if let Some(before) = self.versions.insert(node, clock.clone()) {
            if before != *clock {
                self.changed_at = Some(now);
            }
            if self.first_regression.is_none() && !clock.counts().covers(before.counts()) {
                self.first_regression = Some((node, before, clock.clone()));
            }
        } else if !clock.counts().is_empty() {
            self.changed_at = Some(now);
        }
    }

    /// Returns the number of acknowledged likes, counting every click.
    pub(crate) fn likes(&self) -> u64 {
        self.likes
    }

    /// Returns the number of acknowledged unlikes.
    pub(crate) fn unlikes(&self) -> u64 {
        self.unlikes
    }

    /// Returns the number of acknowledged likes and unlikes for each version vector entry (slot).
    pub(crate) fn given(&self) -> &VectorClock<Slot> {
        &self.acknowledged
    }

    /// Returns the correct count for a counter: the likes minus the unlikes, but at least 0.
    pub(crate) fn clicks(&self) -> i128 {
        i128::from(self.likes.saturating_sub(self.unlikes))
    }

    /// Returns the number of users who like the post, which is the correct size for a set. An
    /// unlike cancels only the likes that its server has already seen.
    pub(crate) fn users(&self) -> i128 {
        self.live_likes.values().filter(|dots| !dots.is_empty()).count() as i128
    }

    /// Returns the first version vector that went backward: the server, and its old and new
    /// versions.
    pub(crate) fn first_regression(&self) -> Option<&(NodeId, PostClock, PostClock)> {
        self.first_regression.as_ref()
    }

    /// Whether every acknowledged like and unlike has reached `node`, even if it has dropped some.
    pub(crate) fn has_heard_all(&self, node: NodeId) -> bool {
        self.heard.get(&node).is_some_and(|heard| heard.covers(&self.acknowledged))
    }

    /// Returns the author and text of the comment that `reply` answers.
    pub(crate) fn parent_of(&self, reply: &Comment) -> Option<&String> {
        self.parents.get(reply)
    }

    /// Returns the first pair of servers whose version vectors became concurrent through a like or
    /// an unlike. Each server comes with its version vector at that time.
    pub(crate) fn first_concurrent(&self) -> Option<&[(NodeId, PostClock); 2]> {
        self.first_concurrent.as_ref()
    }

    /// Returns the number of times that a reply was shown before its parent.
    pub(crate) fn early(&self) -> u64 {
        self.early_replies
    }

    /// Returns the number of times that a comment was held back to wait for its dependencies.
    pub(crate) fn held_back(&self) -> u64 {
        self.held_back
    }

    /// Returns the time at which the last like or unlike was acknowledged.
    pub(crate) fn liked(&self) -> Option<Time> {
        self.liked_at
    }

    /// Returns the time of the last change to any server's version vector.
    pub(crate) fn changed(&self) -> Option<Time> {
        self.changed_at
    }
}

/// Returns the correct like count: the number of users who like the post if the likes are a set,
/// and otherwise the number of likes minus the number of unlikes.
pub(crate) fn expected_likes(lesson: &VectorClocks, world: &World<VectorClocks>) -> i128 {
    match lesson.merge {
        Merge::SetOfUsers => world.history().users(),
        _ => world.history().clicks(),
    }
}

/// Returns the number of users who like the post, if a counter has counted a double click or an
/// unlike without a like. The counter then works as designed, but looks wrong to its users.
pub(crate) fn count_by_users(lesson: &VectorClocks, notes: &[(u32, NodeId, Note)]) -> Option<i128> {
    let mut is_miscounted = false;
    let mut last_like = None;
    let mut users = Vec::new();
    for (event, _, note) in notes {
        match note {
            Note::Liked(click) => {
                is_miscounted |= last_like.replace(event) == Some(event);
                if !users.contains(&&click.user) {
                    users.push(&click.user);
                }
            }
            Note::Unliked(click) => {
                is_miscounted |= !users.contains(&&click.user);
                users.retain(|user| **user != click.user);
            }
            _ => {}
        }
    }
    (is_miscounted && lesson.merge != Merge::SetOfUsers).then_some(users.len() as i128)
}
