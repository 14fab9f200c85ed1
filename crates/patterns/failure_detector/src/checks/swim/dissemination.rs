//! Follows the news that a crashed member was declared dead, and decides when all members know it.
//! The news waits for a paused member, but not for one that has crashed or left.

use super::guarantees::survivors;
use crate::FailureDetector;
use crate::engine::swim::member_status::MemberStatus;
use sim::sorted::SortedSet;
use sim::{NodeId, Time, World};

/// The progress of the news about one crashed instance.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct Dissemination {
    /// The crashed member.
    pub(crate) who: NodeId,
    /// Its instance number.
    pub(crate) generation: u32,
    /// Time at which it was first declared dead.
    pub(crate) declared: Time,
    /// Whether its heartbeats have resumed, which outdates the news. Only all-to-all heartbeats
    /// revive an instance.
    pub(crate) is_outdated: bool,
    /// The members that have the news, or have dropped out of the group.
    done: SortedSet<NodeId>,
    /// Time of the latest addition to `done`.
    last: Time,
}

impl Dissemination {
    /// Starts the record at the first declaration. The members in `absent` are not in the group.
    pub(crate) fn new(who: NodeId, generation: u32, now: Time, absent: &SortedSet<NodeId>) -> Self {
        let mut done = absent.clone();
        done.insert(who);
        Dissemination { who, generation, declared: now, is_outdated: false, done, last: now }
    }

    pub(crate) fn stop_waiting_for(&mut self, member: NodeId, now: Time) {
        if !self.is_outdated && self.done.insert(member) {
            self.last = now;
        }
    }

    /// Whether an entry about the crashed member shows that its instance has ended.
    pub(crate) fn is_known_from(&self, entry: MemberStatus) -> bool {
        let generation = entry.incarnation.generation;
        generation > self.generation || (generation == self.generation && !entry.is_living())
    }

    /// Returns the time by which all members knew, or `None` if one still does not.
    pub(crate) fn known_to_all_at(&self, world: &World<FailureDetector>) -> Option<Time> {
        let awaited = survivors(world).filter(|(id, _)| !self.done.contains(id));
        let mut entries = awaited.filter_map(|(_, member)| member.roster.get(&self.who));
        (self.is_outdated || entries.all(|entry| !entry.is_living())).then_some(self.last)
    }
}
