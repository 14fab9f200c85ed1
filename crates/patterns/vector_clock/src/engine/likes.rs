//! A post's likes under each of the four rules of the `merge` setting, and their size in bytes. Two
//! rules are implemented here: adding the totals, and last-writer-wins with its tie-break. The
//! other two, one count per server and a set of users, use the types in `crdt.rs`.
//!
//! For example, user B likes the post at server S1, and user C likes it at server S2. Each server
//! has counted one like, and the correct count is 2. S2 merges the state of S1 and sends the result
//! back. S1 then merges that result. The four rules give these counts:
//!
//! - `per-slot-max` stores one count per server, and a merge keeps the larger of each. Both servers
//!   end with `[1, 1]`, and count 2.
//! - `set-of-users` stores the users who like the post. Both servers end with B and C, and count 2.
//! - `last-writer-wins` keeps only the later write. Both servers count 1.
//! - `add` adds the two counts, which is correct only on the first merge. S2 counts 1 + 1 = 2, but
//!   S1 then counts 1 + 2 = 3.
//!
//! The steps that a server takes when a user clicks are in `server.rs`.

use super::crdt::{Dot, OrSet, PNCounter};
use super::slot::{Slot, likes};
use crate::Merge;
use sim::LocalTime;
use sim::sorted::SortedSet;

/// The limit of a count under `merge=add`. Each merge can double the count, so a long run would
/// otherwise overflow.
const SUM_MAX: i128 = 2 * 10_i128.pow(36);

/// A last-writer-wins register: a count with the time and origin of its write. The derived ordering
/// compares the fields from top to bottom, and the greater register wins.
#[derive(Copy, Clone, Debug, PartialEq, Eq, Hash, PartialOrd, Ord)]
pub(crate) struct Register {
    /// The timestamp, from the writing server's local clock.
    pub(crate) written: LocalTime,
    /// The writer. It breaks ties between equal timestamps.
    pub(crate) by: Slot,
    /// The writer's sequence number. It breaks ties between one server's writes with equal
    /// timestamps.
    pub(crate) ordinal: u64,
    /// The like count.
    pub(crate) count: i128,
}

/// The likes of the post at one server.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) enum Likes {
    /// For [`Merge::PerSlotMax`].
    PerSlot(PNCounter<Slot>),
    /// For [`Merge::SetOfUsers`].
    Users(OrSet<String, Slot>),
    /// For [`Merge::LastWriterWins`]. It is `None` before the first like.
    Register(Option<Register>),
    /// For [`Merge::Add`].
    Sum(i128),
}

/// The effect of a like or an unlike on the dots (unique ids of likes) in `Likes::Users`. It is
/// empty for the other merge rules.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(crate) struct Change {
    /// The dot that was added.
    pub(crate) new: Option<Dot<Slot>>,
    /// The dots that were removed.
    pub(crate) gone: SortedSet<Dot<Slot>>,
}

impl Likes {
    /// Returns the initial state, with no likes.
    pub(crate) fn none(merge: Merge) -> Likes {
        match merge {
            Merge::PerSlotMax => Likes::PerSlot(PNCounter::new()),
            Merge::SetOfUsers => Likes::Users(OrSet::new()),
            Merge::LastWriterWins => Likes::Register(None),
            Merge::Add => Likes::Sum(0),
        }
    }

    /// Returns the like count to display. Two servers can each remove the same like from a counter,
    /// so its value can be negative. That is displayed as 0.
    pub(crate) fn count(&self) -> i128 {
        match self {
            Likes::PerSlot(counter) => counter.value().max(0),
            Likes::Users(users) => i128::try_from(users.len()).unwrap_or(i128::MAX),
            Likes::Register(register) => register.map_or(0, |register| register.count),
            Likes::Sum(count) => *count,
        }
    }

    /// Formats the count, and for a set also its users: "1 like (user B)".
    pub(crate) fn describe(&self) -> String {
        let shown = likes(self.count());
        match self {
            Likes::Users(users) if !users.is_empty() => {
                let all: Vec<&str> = users.elements().map(String::as_str).collect();
                format!(
                    "{shown} (user{} {})",
                    if all.len() == 1 { "" } else { "s" },
                    all.join(", ")
                )
            }
            _ => shown,
        }
    }

    /// Records a like by `user` at the server that owns `slot`. `ordinal` is the sequence number of
    /// this change in the slot, and `now` is the server's local time. Both matter only for
    /// last-writer-wins.
    pub(crate) fn like(&mut self, user: &str, slot: Slot, ordinal: u64, now: LocalTime) -> Change {
        match self {
            Likes::PerSlot(counter) => counter.increment(slot),
            Likes::Users(users) => {
                let user = user.to_string();
                let gone = users.dots(&user);
                return Change { new: Some(users.add(slot, user)), gone };
            }
            _ => self.add_to_count(1, slot, ordinal, now),
        }
        Change::default()
    }

    /// Records an unlike by `user`. A set of users returns `None` if it has no like by `user` to
    /// remove. The other representations do not track users, so they accept any user's.
    pub(crate) fn unlike(
        &mut self,
        user: &str,
        slot: Slot,
        ordinal: u64,
        now: LocalTime,
    ) -> Option<Change> {
        match self {
            Likes::PerSlot(counter) => counter.decrement(slot),
            Likes::Users(users) => {
                let gone = users.remove(&user.to_string());
                return (!gone.is_empty()).then_some(Change { new: None, gone });
            }
            _ => self.add_to_count(-1, slot, ordinal, now),
        }
        Some(Change::default())
    }

    /// Records an unlike the wrong way, for when the `count-apart` rule is off. It lowers the
    /// slot's like count instead of counting the unlike separately, so a merge can bring the like
    /// back.
    pub(crate) fn decrement_in_place(&mut self, slot: Slot) -> Change {
        if let Likes::PerSlot(counter) = self {
            counter.decrement_in_place(slot);
        }
        Change::default()
    }

    fn add_to_count(&mut self, step: i128, by: Slot, ordinal: u64, written: LocalTime) {
        let count = self.count() + step;
        match self {
            Likes::Register(register) => {
                // If this server's clock is behind, even its own new write can have an older
                // timestamp than the stored one. The new write then loses.
                *register = (*register).max(Some(Register { written, by, ordinal, count }));
            }
            Likes::Sum(sum) => *sum = count,
            Likes::PerSlot(_) | Likes::Users(_) => {}
        }
    }

    /// Merges another server's likes.
    ///
    /// # Panics
    ///
    /// Panics if the two values use different merge rules.
    pub(crate) fn merge(&mut self, other: &Likes) {
        match (self, other) {
            (Likes::PerSlot(local), Likes::PerSlot(remote)) => local.merge(remote),
            (Likes::Users(local), Likes::Users(remote)) => local.merge(remote),
            (Likes::Register(local), Likes::Register(remote)) => *local = (*local).max(*remote),
            (Likes::Sum(local), Likes::Sum(remote)) => {
                *local = (*local + remote).clamp(-SUM_MAX, SUM_MAX);
            }
            (local, remote) => panic!("{local:?} and {remote:?} are kept under different rules"),
        }
    }

    /// Returns the wire size in bytes: 4 per slot, 8 per count, 8 per timestamp and 16 per user.
    pub(crate) fn bytes(&self) -> u64 {
        let entries = |number: usize| 12 * number as u64;
        match self {
            Likes::PerSlot(counter) => {
                entries(counter.up().slots().count() + counter.down().slots().count())
            }
            Likes::Users(users) => {
                let dots = users.elements().map(|user| users.dots(user).len()).sum();
                16 * users.len() as u64 + entries(dots) + entries(users.seen().len())
            }
            Likes::Register(_) => 28,
            Likes::Sum(_) => 8,
        }
    }
}
