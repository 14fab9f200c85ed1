//! Decides whether a copy includes a confirmed write. Its versions normally tell, but without the
//! rule `number-once`, two writes can share a version. Their values then tell them apart.

use super::history::{Entry, History};
use crate::Conflict;
use crate::engine::record::{Copy, Item, Version};

impl History {
    /// Returns the confirmed writes that an up-to-date copy must include. Under last-writer-wins,
    /// it is enough to check those with the highest version.
    pub(crate) fn required_writes(
        &self,
        conflict: Conflict,
    ) -> impl Iterator<Item = (Version, &Entry)> {
        let keeps_siblings = conflict == Conflict::Siblings;
        let highest = self.highest();
        // This runs after every event, so stop the search as early as possible.
        let is_single = !keeps_siblings && highest.is_some_and(|it| !self.is_reused(it));
        let writes = self.confirmed().rev().filter_map(|write| Some((write.version?, write)));
        writes
            .filter(move |(version, _)| keeps_siblings || Some(*version) == highest)
            .take(if is_single { 1 } else { usize::MAX })
    }

    /// Whether `copy` holds or supersedes every confirmed write.
    pub(crate) fn is_up_to_date(&self, copy: &Copy, conflict: Conflict) -> bool {
        self.required_writes(conflict).all(|(_, write)| self.includes(copy, write, conflict))
    }

    /// Whether `copy` holds or supersedes `write`.
    pub(crate) fn includes(&self, copy: &Copy, write: &Entry, conflict: Conflict) -> bool {
        let Some(version) = write.version else { return false };
        if !self.is_reused(version) {
            return copy.covers(version, conflict);
        }
        copy.items().iter().any(|item| {
            let origin = self.origin(item);
            if item.version == version {
                return item.value == write.value || origin.is_some_and(|it| write.precedes(it));
            }
            match conflict {
                Conflict::LastWriterWins => item.version > version,
                // An earlier write can only have replaced another one with this version.
                Conflict::Siblings => {
                    item.past.contains(&version) && origin.is_none_or(|it| !it.precedes(write))
                }
            }
        })
    }

    /// Returns the write that created `item`.
    pub(super) fn origin(&self, item: &Item) -> Option<&Entry> {
        if !self.is_reused(item.version) {
            return self.write_of(item.version);
        }
        let requests = self.entries().map(|(_, request)| request);
        let writes = requests.filter(|it| it.version == Some(item.version));
        writes.filter(|it| it.value == item.value).max_by_key(|it| it.began)
    }
}
