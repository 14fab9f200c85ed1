//! The post's version vector and its entries, called slots. Has the vector's size in bytes, and the
//! formatting of vectors, servers ("Server 1"), slots ("S1#2") and like counts ("2 likes").
//!
//! A server increments only its own slot. If it loses its disk, it no longer knows that slot's
//! count, so it continues in a new slot: S1, then S1#2.
//!
//! Slots are numbered by how many disks the server has lost, which is a simplification. A real
//! server cannot know that number after losing its disk. It would pick a random name, or ask the
//! other servers which names it has used.

use sim::vector::{format_counters_short, row};
use sim::{LexicographicClock, NodeId, VectorClock};
use std::cmp::Ordering;
use std::fmt;

/// The key of a version vector entry: one incarnation of a server.
#[derive(Copy, Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Slot {
    /// The incarnation number: how many disks the owner had lost before it used this slot.
    pub(crate) generation: u16,
    /// The owner.
    pub(crate) server: NodeId,
}

impl Slot {
    /// Returns the initial slot of `server`.
    pub(crate) fn first(server: NodeId) -> Slot {
        Slot { generation: 0, server }
    }
}

/// Returns a server's display name, such as "Server 1".
pub(crate) fn server(id: NodeId) -> String {
    format!("Server {}", id.0 + 1)
}

/// Returns the short name of a server and of its first slot, such as "S1".
pub(crate) fn code(id: NodeId) -> String {
    format!("S{}", id.0 + 1)
}

/// Formats a like count, such as "1 like".
pub(crate) fn likes(count: i128) -> String {
    match count {
        1 => "1 like".to_string(),
        count => format!("{count} likes"),
    }
}

impl fmt::Display for Slot {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.generation {
            0 => f.write_str(&code(self.server)),
            generation => write!(f, "{}#{}", code(self.server), u32::from(generation) + 1),
        }
    }
}

/// The version vector of a post: the number of likes and unlikes counted in each slot. It tells
/// which of two copies of the post is newer. By contrast, a server's event clock ticks on every
/// step and tells which of two events happened first.
///
/// The derived `Ord` (`<`) has no causal meaning, and only exists so that messages can be sorted.
/// Use [`relation`](PostClock::relation) to compare clocks causally.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct PostClock {
    pub(crate) servers: u16,
    pub(crate) counts: LexicographicClock<Slot>,
}

impl PostClock {
    /// Creates an all-zero vector for the given number of servers.
    pub(crate) fn new(servers: u16) -> PostClock {
        PostClock { servers, counts: LexicographicClock::default() }
    }

    /// Returns the count of every slot.
    pub(crate) fn counts(&self) -> &VectorClock<Slot> {
        &self.counts.0
    }

    /// Increments `slot` and returns its new count.
    pub(crate) fn tick(&mut self, slot: Slot) -> u64 {
        self.counts.0.tick(slot)
    }

    /// Merges `other` by taking the maximum of each slot.
    pub(crate) fn merge(&mut self, other: &PostClock) {
        self.counts.0.merge(&other.counts.0);
    }

    /// Compares the clocks causally. `Less` means that `other` is newer, and `None` means
    /// concurrent.
    pub(crate) fn relation(&self, other: &PostClock) -> Option<Ordering> {
        self.counts.0.partial_cmp(&other.counts.0)
    }

    /// Returns the slots to display with their counts: each server's first slot, then the slots of
    /// later incarnations.
    pub(crate) fn slots(&self) -> Vec<(Slot, u64)> {
        let firsts = (0..self.servers).map(|id| Slot::first(NodeId(id)));
        let firsts = firsts.map(|slot| (slot, self.counts.0.get(slot)));
        firsts.chain(self.counts.0.entries().filter(|(slot, _)| slot.generation > 0)).collect()
    }

    /// Returns the sum of all counts. Comparing clocks by their sums is a mistake, which servers
    /// make only if the `by-entry` rule is off.
    pub(crate) fn sum(&self) -> u64 {
        self.counts.0.entries().map(|(_, count)| count).sum()
    }

    /// Returns the wire size in bytes. Each entry takes 12: 4 for the slot's name and 8 for its
    /// count. Entries with a count of 0 are not sent.
    pub(crate) fn bytes(&self) -> u64 {
        12 * self.counts.0.len() as u64
    }
}

impl PostClock {
    /// Formats the clock compactly: `[1, 0]`, or `1·0·0·2` for four or more slots. The slot of a
    /// later incarnation is labeled: `1·0·0·S1#2:1`.
    pub(crate) fn short(&self) -> String {
        match self.slots().len() {
            0..4 => self.to_string(),
            _ => self.format_entries(":", format_counters_short),
        }
    }

    /// Formats each count and combines the results with `join`. The count of a later incarnation is
    /// prefixed with its slot name and `separator`.
    fn format_entries(&self, separator: &str, join: impl Fn(&[String]) -> String) -> String {
        let entry = |(slot, count): (Slot, u64)| match slot.generation {
            0 => count.to_string(),
            _ => format!("{slot}{separator}{count}"),
        };
        let entries: Vec<String> = self.slots().into_iter().map(entry).collect();
        join(&entries)
    }
}

impl fmt::Display for PostClock {
    /// Formats as `[1, 0]` in server order, or `[1, 0, S1#2: 3]` if a server has a later
    /// incarnation.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.format_entries(": ", |entries| row(entries)))
    }
}
