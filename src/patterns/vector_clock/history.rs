//! Records the facts that the guarantees are checked against. These include every like that a
//! server has acknowledged to a user. They also include each server's latest version vector, which
//! counts likes and unlikes, and its latest vector clock, which counts all events.

use super::Disk;
use super::crdt::Dot;
use super::message::{Comparison, Counted, Early, Note};
use super::slot::{PostClock, Slot};
use crate::patterns::kit::history::Shown;
use crate::sim::sorted::{SortedMap, SortedSet};
use crate::sim::{NodeId, Time, VectorClock};
use std::cmp::Ordering;

/// A violation of the clock condition, which says that a cause has a smaller clock than its effect.
/// The elements are the server, the event's clock, and the clock of the offending cause.
type OrderViolation = (NodeId, VectorClock, VectorClock);

/// The acknowledged likes, and each server's latest version vector and event clock.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct History {
    likes: u64,
    unlikes: u64,
    live: SortedMap<String, SortedSet<Dot<Slot>>>,
    given: VectorClock<Slot>,
    views: SortedMap<NodeId, PostClock>,
    fallen: Option<(NodeId, PostClock, PostClock)>,
    apart: Option<[(NodeId, PostClock); 2]>,
    early: u64,
    held_back: u64,
    liked: Option<Time>,
    changed: Option<Time>,
    /// The time and the event clock of each server's last reported event. The server holds the same
    /// clock, so `Shown` leaves this copy out when histories are compared.
    clocks: Shown<SortedMap<NodeId, (Time, VectorClock)>>,
    disorder: Option<OrderViolation>,
}

impl History {
    /// Records a note that `node` emitted at `now`.
    pub(super) fn record(&mut self, now: Time, who: NodeId, note: &Note) {
        match note {
            Note::Liked(Counted { user, slot, clock, change, events, .. }) => {
                self.check_clock_order(now, who, None, events);
                self.likes += 1;
                let dots = self.live.entry(user.clone()).or_default();
                dots.retain(|dot| !change.gone.contains(dot));
                dots.extend(change.new);
                self.count(now, who, *slot, clock);
            }
            Note::Unliked(Counted { user, slot, clock, change, events, .. }) => {
                self.check_clock_order(now, who, None, events);
                self.unlikes += 1;
                if let Some(dots) = self.live.get_mut(user) {
                    dots.retain(|dot| !change.gone.contains(dot));
                }
                self.count(now, who, *slot, clock);
            }
            Note::Compared(Comparison { clock, stamp, events, .. }) => {
                self.check_clock_order(now, who, Some(stamp), events);
                self.record_version(now, who, clock);
            }
            Note::Booted { clock, disk: Disk::Lost, .. } => {
                // A server that lost its disk starts over with an empty version vector. Store it
                // directly, so that `record_version` does not report it as having gone backward.
                self.views.insert(who, clock.clone());
            }
            Note::Shown { early: Early::Yes, .. } => self.early += 1,
            Note::HeldBack { .. } => self.held_back += 1,
            _ => {}
        }
    }

    /// Checks that an event's vector clock, `events`, is greater than the clocks of its causes. One
    /// cause is the server's previous event. If the event receives a message, the other cause is
    /// the send, whose clock is `sent`.
    ///
    /// The server's previous note is skipped if it has the same timestamp, because two notes of one
    /// event share a clock.
    fn check_clock_order(
        &mut self,
        now: Time,
        who: NodeId,
        sent: Option<&VectorClock>,
        events: &VectorClock,
    ) {
        let before = self.clocks.0.insert(who, (now, events.clone()));
        let before = before.filter(|(time, _)| *time < now).map(|(_, clock)| clock);
        let mut causes = sent.into_iter().chain(&before);
        let wrong = causes.find(|cause| (*cause).partial_cmp(events) != Some(Ordering::Less));
        if self.disorder.is_none() {
            self.disorder = wrong.map(|cause| (who, events.clone(), cause.clone()));
        }
    }

    fn count(&mut self, now: Time, who: NodeId, slot: Slot, clock: &PostClock) {
        let count = clock.counts().get(slot);
        self.given.set(slot, self.given.get(slot).max(count));
        self.liked = Some(now);
        self.record_version(now, who, clock);
        if self.apart.is_none() {
            self.apart = self.first_concurrent_pair();
        }
    }

    /// Returns the first two servers whose version vectors are concurrent.
    fn first_concurrent_pair(&self) -> Option<[(NodeId, PostClock); 2]> {
        let pairs = self.views.iter().flat_map(|a| self.views.iter().map(move |b| (a, b)));
        let mut pairs = pairs.filter(|(a, b)| a.0 < b.0);
        let (a, b) = pairs.find(|(a, b)| a.1.relation(b.1).is_none())?;
        Some([(*a.0, a.1.clone()), (*b.0, b.1.clone())])
    }

    fn record_version(&mut self, now: Time, who: NodeId, clock: &PostClock) {
        if let Some(before) = self.views.insert(who, clock.clone()) {
            if before != *clock {
                self.changed = Some(now);
            }
            if self.fallen.is_none() && !clock.counts().covers(before.counts()) {
                self.fallen = Some((who, before, clock.clone()));
            }
        } else if !clock.counts().is_empty() {
            self.changed = Some(now);
        }
    }

    /// Returns the number of acknowledged likes, counting every click.
    pub fn likes(&self) -> u64 {
        self.likes
    }

    /// Returns the number of acknowledged likes and unlikes in each slot.
    pub fn given(&self) -> &VectorClock<Slot> {
        &self.given
    }

    /// Returns the likes minus the unlikes, which is the correct value for a counter.
    pub fn clicks(&self) -> i128 {
        i128::from(self.likes) - i128::from(self.unlikes)
    }

    /// Returns the number of users who like the post, which is the correct size for a set. A like
    /// counts until an unlike has observed it.
    pub fn users(&self) -> i128 {
        self.live.values().filter(|dots| !dots.is_empty()).count() as i128
    }

    /// Returns the first version vector that went backward: the server, and its old and new
    /// versions.
    pub fn fallen(&self) -> Option<&(NodeId, PostClock, PostClock)> {
        self.fallen.as_ref()
    }

    /// Returns the first event that violates the clock condition, which requires an event's vector
    /// clock to be greater than the clock of each of its causes.
    pub(super) fn disorder(&self) -> Option<&OrderViolation> {
        self.disorder.as_ref()
    }

    /// Returns the first two servers whose version vectors became concurrent through a like or an
    /// unlike, each with its version vector at that time.
    pub fn apart(&self) -> Option<&[(NodeId, PostClock); 2]> {
        self.apart.as_ref()
    }

    /// Returns the number of times that a reply was shown before its parent.
    pub fn early(&self) -> u64 {
        self.early
    }

    /// Returns the number of times that a comment was held back to wait for its dependencies.
    pub fn held_back(&self) -> u64 {
        self.held_back
    }

    /// Returns the time at which the last like or unlike was acknowledged.
    pub fn liked(&self) -> Option<Time> {
        self.liked
    }

    /// Returns the time of the last change to any server's version vector.
    pub fn changed(&self) -> Option<Time> {
        self.changed
    }
}
