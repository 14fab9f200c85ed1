//! SWIM's gossip: membership updates are piggybacked on pings and acks, so they need no messages of
//! their own. Covers how many updates fit in a message, how often each is sent, and which go first.
//! A message to a suspected member starts with that suspicion.
//!
//! As in the SWIM paper (section 4.1), each update is sent λ·log n times, where λ is the retransmit
//! multiplier and n is the group size. The updates that have been sent the fewest times go first.
//! The logarithm's base and rounding follow HashiCorp's memberlist library: λ·⌈log10(n + 1)⌉.

use super::member_status::{MemberStatus, State};
use super::protocol::Handler;
use crate::engine::algorithm::Line;
use sim::NodeId;
use sim::sorted::{SortedMap, sort_by_key};

/// Maximum number of updates piggybacked on one message.
pub(crate) const MAX_PIGGYBACKED: usize = 6;

/// A membership update.
#[derive(Copy, Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Update {
    /// The member that the update describes.
    pub(crate) about: NodeId,
    /// That member's state and incarnation.
    pub(crate) status: MemberStatus,
    /// The member that originated the update. Suspicions with different originators count as
    /// independent confirmations.
    pub(crate) by: NodeId,
}

/// Returns how many times an update is transmitted: `lambda` · ⌈log10(`members` + 1)⌉.
pub(crate) fn retransmit_limit(lambda: u32, members: u32) -> u32 {
    let digits = (1..10).find(|digits| 10_u64.pow(*digits) > u64::from(members));
    lambda * if members == 0 { 0 } else { digits.unwrap_or(10) }
}

/// The broadcast queue: the latest update about each member, with its transmit count.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Gossip {
    pub(super) queue: SortedMap<NodeId, (u32, Update)>,
}

impl Gossip {
    /// Queues `update`, replacing any queued update about the same member.
    pub(crate) fn enqueue(&mut self, update: Update) {
        self.queue.insert(update.about, (0, update));
    }

    /// Returns up to `MAX_PIGGYBACKED` updates for the next message, and counts them as
    /// transmitted. The list starts with `first`, if given. The queued updates follow, least
    /// transmitted first, with ties broken by member id. An update leaves the queue after `limit`
    /// transmissions.
    pub(crate) fn take_piggyback(&mut self, first: Option<Update>, limit: u32) -> Vec<Update> {
        self.queue.retain(|_, (transmits, _)| *transmits < limit);
        let mut order: Vec<(u32, NodeId)> =
            self.queue.iter().map(|(about, (transmits, _))| (*transmits, *about)).collect();
        sort_by_key(&mut order, |key| *key);
        let mut piggybacked: Vec<Update> = first.into_iter().collect();
        for (_, about) in order {
            let (transmits, update) = self.queue.get_mut(&about).expect("listed just above");
            if first.is_some_and(|first| first.about == about) {
                *transmits += 1;
            } else if piggybacked.len() < MAX_PIGGYBACKED {
                *transmits += 1;
                piggybacked.push(*update);
            }
        }
        self.queue.retain(|_, (transmits, _)| *transmits < limit);
        piggybacked
    }

    /// Returns the queued updates with their transmit counts.
    pub(crate) fn queued(&self) -> impl Iterator<Item = (u32, &Update)> {
        self.queue.values().map(|(transmits, update)| (*transmits, update))
    }
}

impl Handler<'_, '_> {
    /// Returns the updates to piggyback on a message. If the receiver is listed as suspect, dead or
    /// gone, the first update says so, which lets the receiver refute it. The Lifeguard paper calls
    /// this the buddy system.
    pub(super) fn piggyback_for(&mut self, to: NodeId) -> Vec<Update> {
        let by = self.io.me();
        let status = self.member.roster.get(&to).copied();
        let first = status.filter(|status| status.state != State::Alive);
        let first = first.filter(|_| self.line(Line::TellSuspect));
        let first = first.map(|status| Update { about: to, status, by });
        let has_updates = self.member.gossip.queued().next().is_some();
        let limit = if has_updates && self.line(Line::SpreadNews) {
            retransmit_limit(self.config().gossip, self.member.group_size())
        } else {
            0
        };
        self.member.gossip.take_piggyback(first, limit)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::engine::swim::member_status::Incarnation;

    fn alive_update(about: u16) -> Update {
        let status = MemberStatus::alive(Incarnation::FIRST);
        Update { about: NodeId(about), status, by: NodeId(about) }
    }

    fn piggybacked_ids(gossip: &mut Gossip, limit: u32) -> Vec<u16> {
        gossip.take_piggyback(None, limit).iter().map(|update| update.about.0).collect()
    }

    /// The first three cases come from memberlist's tests.
    #[test]
    fn the_retransmit_limit_is_logarithmic() {
        for (lambda, members, expected) in
            [(3, 0, 0), (3, 1, 3), (3, 99, 6), (3, 9, 3), (3, 10, 6), (4, 8, 4), (4, 200, 12)]
        {
            assert_eq!(retransmit_limit(lambda, members), expected, "{lambda} {members}");
            let log = f64::from(lambda) * libm::ceil(libm::log10(f64::from(members) + 1.0));
            assert_eq!(f64::from(expected), log, "{lambda} {members}");
        }
    }

    #[test]
    fn least_transmitted_updates_go_first_until_the_limit() {
        let mut gossip = Gossip::default();
        (0..8).for_each(|about| gossip.enqueue(alive_update(about)));
        assert_eq!(piggybacked_ids(&mut gossip, 2), [0, 1, 2, 3, 4, 5]);
        assert_eq!(piggybacked_ids(&mut gossip, 2), [6, 7, 0, 1, 2, 3]);
        gossip.enqueue(alive_update(0));
        assert_eq!(
            piggybacked_ids(&mut gossip, 2),
            [0, 4, 5, 6, 7],
            "0 is requeued, 1 to 3 have expired"
        );
        assert_eq!(piggybacked_ids(&mut gossip, 2), [0]);
        assert_eq!(piggybacked_ids(&mut gossip, 2), [0; 0]);
        assert_eq!(gossip.queued().count(), 0);
    }

    #[test]
    fn the_update_about_the_receiver_goes_first_and_only_once() {
        let mut gossip = Gossip::default();
        (0..8).for_each(|about| gossip.enqueue(alive_update(about)));
        let piggybacked = gossip.take_piggyback(Some(alive_update(7)), 9);
        assert_eq!(
            piggybacked.iter().map(|update| update.about.0).collect::<Vec<_>>(),
            [7, 0, 1, 2, 3, 4]
        );
        assert!(
            gossip.queued().any(|(transmits, update)| transmits == 1 && update.about == NodeId(7))
        );
        let none = Gossip::default().take_piggyback(Some(alive_update(3)), 0);
        assert_eq!(none, [alive_update(3)], "it needs no queue");
    }
}
