//! The round-robin order in which a SWIM member probes the others: each one once per round,
//! reshuffled for every round. With `probe=random`, `probe.rs` picks the target instead.
//!
//! In a group of n members, two probes of the same target are at most 2(n − 1) − 1 periods apart.
//! The worst case is a target that comes first in one round and last in the next. With a prober and
//! four targets, that is 7 periods, as for C here:
//!
//! ```text
//! round 1:   C A D B
//! round 2:   B D A C
//! ```
//!
//! The round-robin order bounds the time until any member's next probe. Picking a random target in
//! each period gives no such bound (SWIM paper, section 4.3). A joining member is inserted at a
//! random position in the current round.

use sim::NodeId;
use sim::sorted::sort_by_key;
use std::rc::Rc;

/// The current round of probes.
///
/// `order` is copy-on-write to save memory. Replay keeps many copies of the state, and the order is
/// long: in a group of 200, every member has 199 targets.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(crate) struct Round {
    pub(super) order: Rc<Vec<NodeId>>,
    pub(super) next: u16,
}

/// Shuffles `all` uniformly (Fisher–Yates). `roll(n)` must return a random integer below n.
pub(crate) fn shuffle(all: &mut [NodeId], mut roll: impl FnMut(u32) -> u32) {
    for last in (1..all.len()).rev() {
        all.swap(last, roll(last as u32 + 1) as usize);
    }
}

impl Round {
    /// Returns the next target, starting a new round when the current one ends. Skips members that
    /// are not in `living`, which must be sorted by id.
    pub(crate) fn next(
        &mut self,
        living: &[NodeId],
        mut roll: impl FnMut(u32) -> u32,
    ) -> Option<NodeId> {
        if living.is_empty() {
            return None;
        }
        loop {
            while let Some(id) = self.order.get(usize::from(self.next)) {
                self.next += 1;
                if living.binary_search(id).is_ok() {
                    return Some(*id);
                }
            }
            let mut order = living.to_vec();
            shuffle(&mut order, &mut roll);
            *self = Round { order: Rc::new(order), next: 0 };
        }
    }

    /// Inserts `who` into the current round at a random position. A member that is already in the
    /// round keeps its position, so a round is never longer than the group.
    pub(crate) fn join(&mut self, who: NodeId, mut roll: impl FnMut(u32) -> u32) {
        if self.order.contains(&who) {
            return;
        }
        let index = roll(self.order.len() as u32 + 1) as usize;
        Rc::make_mut(&mut self.order).insert(index, who);
        if index < usize::from(self.next) {
            self.next += 1;
        }
    }

    /// Returns the remaining targets of this round, in order.
    pub(crate) fn ahead(&self) -> &[NodeId] {
        self.order.get(usize::from(self.next)..).unwrap_or(&[])
    }
}

/// Returns a random sample of up to `count` members of `all`, sorted by id.
pub(crate) fn pick(
    mut all: Vec<NodeId>,
    count: usize,
    mut roll: impl FnMut(u32) -> u32,
) -> Vec<NodeId> {
    let count = count.min(all.len());
    for at in 0..count {
        let other = at + roll((all.len() - at) as u32) as usize;
        all.swap(at, other);
    }
    all.truncate(count);
    sort_by_key(&mut all, |id| *id);
    all
}

#[cfg(test)]
mod tests {
    use super::*;
    use sim::random::{Random, StreamPurpose};

    fn ids(range: std::ops::Range<u16>) -> Vec<NodeId> {
        range.map(NodeId).collect()
    }

    fn seeded_rng(seed: u64) -> Random {
        Random::Seeded(Random::stream(seed, StreamPurpose::Test, [0; 3]))
    }

    #[test]
    fn every_round_is_a_permutation_and_rounds_differ() {
        let (living, mut random) = (ids(1..9), seeded_rng(1));
        let mut round = Round::default();
        let mut rounds = Vec::new();
        for _ in 0..50 {
            let mut one: Vec<NodeId> =
                (0..8).map(|_| round.next(&living, |n| random.roll(n)).unwrap()).collect();
            rounds.push(one.clone());
            sort_by_key(&mut one, |id| *id);
            assert_eq!(one, living);
        }
        sort_by_key(&mut rounds, Clone::clone);
        rounds.dedup();
        assert!(rounds.len() >= 49, "{} of 50 orders differ", rounds.len());
    }

    /// With n members, two probes of the same member are at most 2(n − 1) − 1 periods apart, even
    /// if members join and leave at any time.
    #[test]
    fn every_member_is_probed_within_two_rounds() {
        for n in [3_u16, 4, 8, 30] {
            let (mut random, mut round) = (seeded_rng(n.into()), Round::default());
            let mut living = ids(1..n);
            let (mut waited, mut longest) = (vec![0_u16; n.into()], 0);
            for _ in 0..20_000 {
                let who = NodeId(1 + random.roll(u32::from(n) - 1) as u16);
                match living.binary_search(&who) {
                    Ok(at) if random.roll(4) == 0 && living.len() > 1 => {
                        living.remove(at);
                    }
                    Err(at) if random.roll(4) == 0 => {
                        living.insert(at, who);
                        waited[who.index()] = 0;
                        round.join(who, |sides| random.roll(sides));
                    }
                    _ => {}
                }
                let probed = round.next(&living, |sides| random.roll(sides)).unwrap();
                for id in &living {
                    waited[id.index()] += 1;
                    longest = longest.max(waited[id.index()]);
                }
                waited[probed.index()] = 0;
            }
            assert!(longest < 2 * (n - 1), "{longest} of {n}");
            assert!(longest > n - 1, "the bound of one round alone would not hold: {longest}");
        }
    }

    #[test]
    fn orders_are_equally_likely() {
        let mut random = seeded_rng(5);
        let mut counts = [0_u32; 6];
        for _ in 0..6_000 {
            let mut all = ids(0..3);
            shuffle(&mut all, |sides| random.roll(sides));
            counts[usize::from(all[0].0) * 2 + usize::from(all[1].0 > all[2].0)] += 1;
        }
        // Each count is binomial, with a standard deviation of √(6000 · 1/6 · 5/6) = 28.9. Allow
        // five standard deviations.
        assert!(counts.iter().all(|count| count.abs_diff(1_000) < 145), "{counts:?}");
    }

    #[test]
    fn pick_returns_distinct_members() {
        let mut random = seeded_rng(6);
        for count in 0..6 {
            let picked = pick(ids(0..4), count, |sides| random.roll(sides));
            assert_eq!(picked.len(), count.min(4));
            assert!(picked.windows(2).all(|pair| pair[0] < pair[1]));
        }
        assert_eq!(Round::default().next(&[], |_| 0), None);
    }
}
