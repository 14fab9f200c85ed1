//! The patient record: its initial value, its size in bytes, the order of its versions, and how two
//! copies merge (the last writer wins, or both versions are kept as siblings). Also builds names
//! such as "Clinic A".

use crate::Conflict;
use crate::text::names::value_text;
pub(crate) use lesson::kit::names::letter;
use lesson::kit::names::named;
use sim::sorted::SortedSet;
use sim::{LocalTime, NodeId};
use std::fmt;
use std::hash::{Hash, Hasher};
use std::rc::Rc;

/// The version of a value. Last-writer-wins orders versions by time, then by counter, then by
/// clinic.
#[derive(Copy, Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Version {
    /// The timestamp. It is the later of the writer's local time and the latest timestamp that the
    /// writer knew of. `None` for the initial record, and when versions do not use timestamps.
    pub time: Option<LocalTime>,
    /// The version number. It is larger than every counter that the writer knew of.
    pub(crate) counter: u32,
    /// The clinic that coordinated the write, numbered from 1; 0 for the initial record.
    pub clinic: u16,
}

impl Version {
    /// Whether the two versions differ only in their clinic.
    pub(crate) fn ties(self, other: Version) -> bool {
        (self.time, self.counter) == (other.time, other.counter) && self.clinic != other.clinic
    }
}

/// The version every copy starts with.
pub(crate) const INITIAL_VERSION: Version = Version { time: None, counter: 1, clinic: 0 };
/// The value every copy starts with.
pub(crate) const INITIAL_VALUE: &str = "none";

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
    /// The version of the value.
    pub(crate) version: Version,
    /// The content of the record.
    pub value: String,
    /// With `conflict=siblings`: every version that the writing clinic knew of, and that this value
    /// therefore supersedes. This is the exact causal history, which production stores compress to
    /// a version vector. Empty under last-writer-wins.
    pub(crate) past: SortedSet<Version>,
}

/// One copy of the record. It holds a single value or, with `conflict=siblings`, one or more
/// concurrent values (siblings), sorted by version. The contents are reference-counted and shared
/// among messages, node states and histories.
#[derive(Clone, Debug, Eq, PartialOrd, Ord)]
pub struct Copy {
    pub(crate) items: Rc<[Item]>,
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
    /// The initial contents, shared by all copies.
    static INITIAL_COPY: Copy = {
        let value = INITIAL_VALUE.to_string();
        Copy::of(Item { version: INITIAL_VERSION, value, past: SortedSet::new() })
    };
}

impl Default for Copy {
    fn default() -> Self {
        INITIAL_COPY.with(Copy::clone)
    }
}

impl Copy {
    /// Creates a copy that holds only `item`.
    pub fn of(item: Item) -> Copy {
        Copy { items: Rc::new([item]) }
    }

    /// Returns the values, oldest version first. Never empty.
    pub fn items(&self) -> &[Item] {
        &self.items
    }

    /// Returns the newest version.
    pub(crate) fn newest(&self) -> Version {
        self.items.last().expect("never empty").version
    }

    /// Returns every version that this copy holds or supersedes.
    pub(crate) fn known(&self) -> SortedSet<Version> {
        let versions = self.items.iter().map(|item| item.version);
        let past = self.items.iter().flat_map(|item| item.past.iter().copied());
        versions.chain(past).collect()
    }

    /// Whether this copy holds or supersedes `version`.
    pub(crate) fn covers(&self, version: Version, conflict: Conflict) -> bool {
        match conflict {
            Conflict::LastWriterWins => self.newest() >= version,
            Conflict::Siblings => {
                let knows = |item: &Item| item.version == version || item.past.contains(&version);
                self.items.iter().any(knows)
            }
        }
    }

    /// Merges `other` into this copy and returns whether it changed. The merge is commutative,
    /// associative and idempotent.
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
            if let Err(at) = all.binary_search_by_key(&item.version, |own| own.version) {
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

    /// Returns the values as text: "penicillin", or "latex | penicillin" for siblings.
    pub fn value(&self) -> String {
        let values: Vec<String> = self.items.iter().map(|item| value_text(&item.value)).collect();
        values.join(" | ")
    }

    /// Returns the size in bytes: the length of each value, plus 6 per version, including those in
    /// `past`. A version takes 4 bytes for ordering and 2 for its clinic.
    pub(crate) fn bytes(&self) -> u64 {
        let size = |item: &Item| 6 + item.value.len() + 6 * item.past.len();
        self.items.iter().map(size).sum::<usize>() as u64
    }
}

impl fmt::Display for Copy {
    /// Formats the versions: "v2A", or "v2A+v2B" for siblings.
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
