//! An outside observer's record of a run, for the guarantees and metrics. It tracks the correct
//! like count, replies that were shown too early, version vectors that go backward, and events
//! whose vector clock is not larger than that of their cause.
//!
//! Each server has two vectors. Its version vector counts likes and unlikes, while its vector clock
//! (the event clock) counts all events.

use crate::engine::crdt::Dot;
use crate::engine::message::{Comparison, CountedClick, Early, Note};
use crate::engine::slot::{PostClock, Slot};
use crate::kit::history::DisplayOnly;
use crate::sim::sorted::{SortedMap, SortedSet};
use crate::sim::{NodeId, Time, VectorClock, World};
use crate::{Disk, Merge, VectorClocks};
use std::cmp::Ordering;

/// A violation of the clock condition, which says that a cause has a smaller clock than its effect.
/// The elements are the server, the event's clock, and the clock of the offending cause.
type OrderViolation = (NodeId, VectorClock, VectorClock);

/// The acknowledged likes, and each server's latest version vector and event clock.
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
    /// The time and the event clock of each server's last reported event. The server holds the same
    /// clock, so `DisplayOnly` leaves this copy out when histories are compared.
    clocks: DisplayOnly<SortedMap<NodeId, (Time, VectorClock)>>,
    order_violation: Option<OrderViolation>,
}

impl History {
    /// Records a note that `node` emitted at `now`.
    pub(crate) fn record(&mut self, now: Time, node: NodeId, note: &Note) {
        match note {
            Note::Liked(CountedClick { user, slot, clock, change, events, .. }) => {
                self.check_clock_order(now, node, None, events);
                self.likes += 1;
                let dots = self.live_likes.entry(user.clone()).or_default();
                dots.retain(|dot| !change.gone.contains(dot));
                dots.extend(change.new);
                self.record_click(now, node, *slot, clock);
            }
            Note::Unliked(CountedClick { user, slot, clock, change, events, .. }) => {
                self.check_clock_order(now, node, None, events);
                self.unlikes += 1;
                if let Some(dots) = self.live_likes.get_mut(user) {
                    dots.retain(|dot| !change.gone.contains(dot));
                }
                self.record_click(now, node, *slot, clock);
            }
            Note::Compared(Comparison { clock, stamp, events, .. }) => {
                self.check_clock_order(now, node, Some(stamp), events);
                self.record_version(now, node, clock);
            }
            Note::Booted { clock, disk: Disk::Lost, .. } => {
                // A server that lost its disk starts over with an empty version vector. Store it
                // directly, so that `record_version` does not report it as having gone backward.
                self.versions.insert(node, clock.clone());
            }
            Note::Shown { early: Early::Yes, .. } => self.early_replies += 1,
            Note::HeldBack { .. } => self.held_back += 1,
            _ => {}
        }
    }

    /// Checks that an event's vector clock, `events`, is greater than the clocks of its causes. One
    /// cause is the server's previous event. If the event receives a message, the other cause is
    /// the send, whose clock is `sent`.
    ///
    /// One event can emit two notes, and both then carry the same clock. The server's previous
    /// clock is therefore ignored if it was also recorded at `now`.
    fn check_clock_order(
        &mut self,
        now: Time,
        node: NodeId,
        sent: Option<&VectorClock>,
        events: &VectorClock,
    ) {
        let before = self.clocks.0.insert(node, (now, events.clone()));
        let before = before.filter(|(time, _)| *time < now).map(|(_, clock)| clock);
        let mut causes = sent.into_iter().chain(&before);
        let wrong = causes.find(|cause| (*cause).partial_cmp(events) != Some(Ordering::Less));
        if self.order_violation.is_none() {
            self.order_violation = wrong.map(|cause| (node, events.clone(), cause.clone()));
        }
    }

    fn record_click(&mut self, now: Time, node: NodeId, slot: Slot, clock: &PostClock) {
        let count = clock.counts().get(slot);
        self.acknowledged.set(slot, self.acknowledged.get(slot).max(count));
        self.liked_at = Some(now);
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
    pub fn likes(&self) -> u64 {
        self.likes
    }

    /// Returns the number of acknowledged unlikes.
    pub(crate) fn unlikes(&self) -> u64 {
        self.unlikes
    }

    /// Returns the number of acknowledged likes and unlikes for each version vector entry (slot).
    pub fn given(&self) -> &VectorClock<Slot> {
        &self.acknowledged
    }

    /// Returns the correct count for a counter: the likes minus the unlikes, but at least 0.
    pub fn clicks(&self) -> i128 {
        i128::from(self.likes.saturating_sub(self.unlikes))
    }

    /// Returns the number of users who like the post, which is the correct size for a set. An
    /// unlike cancels only the likes that its server has already seen.
    pub fn users(&self) -> i128 {
        self.live_likes.values().filter(|dots| !dots.is_empty()).count() as i128
    }

    /// Returns the first version vector that went backward: the server, and its old and new
    /// versions.
    pub fn first_regression(&self) -> Option<&(NodeId, PostClock, PostClock)> {
        self.first_regression.as_ref()
    }

    /// Returns the first event that violates the clock condition, which requires an event's vector
    /// clock to be greater than the clock of each of its causes.
    pub(crate) fn order_violation(&self) -> Option<&OrderViolation> {
        self.order_violation.as_ref()
    }

    /// Returns the first pair of servers whose version vectors became concurrent through a like or
    /// an unlike. Each server comes with its version vector at that time.
    pub fn first_concurrent(&self) -> Option<&[(NodeId, PostClock); 2]> {
        self.first_concurrent.as_ref()
    }

    /// Returns the number of times that a reply was shown before its parent.
    pub fn early(&self) -> u64 {
        self.early_replies
    }

    /// Returns the number of times that a comment was held back to wait for its dependencies.
    pub fn held_back(&self) -> u64 {
        self.held_back
    }

    /// Returns the time at which the last like or unlike was acknowledged.
    pub fn liked(&self) -> Option<Time> {
        self.liked_at
    }

    /// Returns the time of the last change to any server's version vector.
    pub fn changed(&self) -> Option<Time> {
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
