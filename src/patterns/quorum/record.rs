//! The patient's record: versions, values, and what a clinic keeps of them.

use super::Conflict;
pub use crate::patterns::kit::names::letter;
use crate::patterns::kit::names::named;
use crate::sim::sorted::SortedSet;
use crate::sim::{LocalTime, NodeId};
use std::fmt;
use std::hash::{Hash, Hasher};
use std::rc::Rc;

/// When and where a value was written. Ordered by time, then by counter, then by clinic: the order
/// that last-writer-wins goes by.
#[derive(Copy, Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Version {
    /// What its writer's clock showed, or more if the writer knew of a later version. `None` for
    /// the record as it was at the start, and where versions do not go by clocks.
    pub time: Option<LocalTime>,
    /// Larger than every counter its writer knew of.
    pub counter: u32,
    /// Which clinic coordinated the write, from 1; 0 for the record as it was at the start.
    pub clinic: u16,
}

impl Version {
    /// What it is called by, without its time.
    pub(super) fn name(self) -> (u32, u16) {
        (self.counter, self.clinic)
    }

    /// Whether only the clinics that wrote them tell the two apart.
    pub fn ties(self, other: Version) -> bool {
        (self.time, self.counter) == (other.time, other.counter) && self.clinic != other.clinic
    }
}

/// The version every copy starts with.
pub const OPENING: Version = Version { time: None, counter: 1, clinic: 0 };
/// The value every copy starts with.
pub const OPENING_VALUE: &str = "none";

/// The name of a clinic: "Clinic A".
pub fn clinic(node: NodeId) -> String {
    named("Clinic", node)
}

impl fmt::Display for Version {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "v{}", self.counter)?;
        match self.clinic {
            0 => Ok(()),
            clinic => write!(f, "{}", letter(clinic - 1)),
        }
    }
}

/// A value with its version.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Item {
    /// When and where it was written.
    pub version: Version,
    /// What the record says.
    pub value: String,
    /// With siblings: every version its clinic knew of, and so replaced. The exact causal
    /// history; stores in use compress it to a vector.
    pub past: SortedSet<Version>,
}

/// One copy of the record: one value, or with siblings one or more, in order of versions. It goes
/// round in messages, states and histories, which all share what it says.
#[derive(Clone, Debug, Eq, PartialOrd, Ord)]
pub struct Copy {
    items: Rc<[Item]>,
}

impl PartialEq for Copy {
    fn eq(&self, other: &Copy) -> bool {
        Rc::ptr_eq(&self.items, &other.items) || self.items == other.items
    }
}

impl Hash for Copy {
    fn hash<H: Hasher>(&self, state: &mut H) {
        self.items.hash(state);
    }
}

thread_local! {
    /// What every copy is at first: they all share it.
    static FIRST: Copy = {
        let value = OPENING_VALUE.to_string();
        Copy::of(Item { version: OPENING, value, past: SortedSet::new() })
    };
}

impl Default for Copy {
    fn default() -> Self {
        FIRST.with(Copy::clone)
    }
}

impl Copy {
    /// A copy of exactly this.
    pub fn of(item: Item) -> Copy {
        Copy { items: Rc::new([item]) }
    }

    /// Its values, oldest version first; never empty.
    pub fn items(&self) -> &[Item] {
        &self.items
    }

    /// Its newest version.
    pub fn newest(&self) -> Version {
        self.items.last().expect("never empty").version
    }

    /// Everything its holder knows to have been written.
    pub fn known(&self) -> SortedSet<Version> {
        let versions = self.items.iter().map(|item| item.version);
        let past = self.items.iter().flat_map(|item| item.past.iter().copied());
        versions.chain(past).collect()
    }

    /// Whether `version` is here, or something that replaces it.
    pub fn covers(&self, version: Version, conflict: Conflict) -> bool {
        match conflict {
            Conflict::LastWriterWins => self.newest() >= version,
            Conflict::Siblings => {
                let knows = |item: &Item| item.version == version || item.past.contains(&version);
                self.items.iter().any(knows)
            }
        }
    }

    /// Takes in `other`; true when that changed anything. Commutative, associative, idempotent.
    pub fn merge(&mut self, other: &Copy, conflict: Conflict) -> bool {
        match conflict {
            Conflict::LastWriterWins => {
                let is_newer = other.newest() > self.newest();
                if is_newer {
                    self.clone_from(other);
                }
                is_newer
            }
            Conflict::Siblings => self.merge_siblings(other),
        }
    }

    fn merge_siblings(&mut self, other: &Copy) -> bool {
        let mut all = self.items.to_vec();
        for item in &*other.items {
            if let Err(at) = all.binary_search_by_key(&item.version, |mine| mine.version) {
                all.insert(at, item.clone());
            }
        }
        let past: SortedSet<Version> =
            all.iter().flat_map(|item| item.past.iter().copied()).collect();
        all.retain(|item| !past.contains(&item.version));
        let changed = *all != *self.items;
        if changed {
            self.items = all.into();
        }
        changed
    }

    /// Its values in words: "penicillin", or "latex | penicillin" for siblings.
    pub fn value(&self) -> String {
        let values: Vec<&str> = self.items.iter().map(|item| item.value.as_str()).collect();
        values.join(" | ")
    }

    /// Its size in bytes: 6 for a version (4 for its place in the order, 2 for its clinic), 1 for a
    /// character.
    pub fn bytes(&self) -> u64 {
        let size = |item: &Item| 6 + item.value.len() + 6 * item.past.len();
        self.items.iter().map(size).sum::<usize>() as u64
    }
}

impl fmt::Display for Copy {
    /// Its versions: "v2A", or "v2A+v2B" for siblings.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        for (at, item) in self.items.iter().enumerate() {
            if at > 0 {
                f.write_str("+")?;
            }
            write!(f, "{}", item.version)?;
        }
        Ok(())
    }
}
