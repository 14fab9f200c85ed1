//! Decides which student owns the student ID in a worksheet hand-in, even if several gave the same
//! ID. `entry.rs` decides which points a hand-in with another student's ID loses.
//!
//! The lecturer has a list with one row for each hand-in. The list may identify a student by email
//! address, while the ID in the hand-in is a student number. So if the ID appears in any cell of
//! the student's row, that counts as evidence that the ID belongs to the student.
//!
//! But a student can also type a classmate's ID into a form, so several students may have evidence
//! for the same ID. The ID belongs to a student only if that student has stronger evidence than
//! everyone else (see [`Strength`]).

use super::entry::claimed_student_id;
use crate::exercise::assignment::normalize_id;
use crate::exercise::hand_in::identity::comparable_id;
use crate::exercise::hand_in::list::List;
use sim::sorted::SortedMap;

/// The strength of the evidence that an ID is a student's own, from the weakest to the strongest.
#[derive(Copy, Clone, PartialEq, Eq, PartialOrd, Ord)]
enum Strength {
    /// The ID is in the student's hand-in, or in a column such as "Comment".
    Stated,
    /// The ID is in a column of names or IDs.
    Column,
    /// The list identifies the student by this ID.
    Listed,
}

/// A student with some evidence that an ID is theirs.
struct Claimant {
    /// The student's `Identity::key`.
    key: String,
    /// The index in `List::hand_ins` of the row with the student's strongest evidence.
    entry: usize,
    strength: Strength,
    /// Whether the ID is in a cell of one of the student's rows. An ID inside a link does not
    /// count.
    is_in_row: bool,
}

/// The relation between a student and the ID in their hand-in.
#[derive(Copy, Clone, PartialEq, Eq)]
pub(super) enum Ownership {
    /// The ID is the student's own.
    Own,
    /// The ID is not in the student's row, and no other student has evidence for it.
    Unlisted,
    /// The ID belongs to another student. Holds that student's index in `List::hand_ins`.
    Foreign(usize),
    /// Another student has equally strong evidence for the ID. Holds that student's index in
    /// `List::hand_ins`.
    Contested(usize),
}

/// For each ID that a hand-in states, the students who have evidence that it is theirs.
#[derive(Default)]
pub(super) struct Owners {
    claimants: SortedMap<String, Vec<Claimant>>,
    steps: usize,
}

impl Owners {
    /// Reads one entry, and returns whether there is more to do. The list is read twice. The first
    /// pass collects the IDs that hand-ins state, and the second records the evidence for those IDs
    /// only, instead of indexing every cell.
    pub(super) fn advance(&mut self, list: &List) -> bool {
        let (step, count) = (self.steps, list.hand_ins.len());
        if step == 2 * count {
            return false;
        }
        self.steps += 1;
        let entry = step % count;
        let hand_in = &list.hand_ins[entry];
        let claims = hand_in.links.iter().filter_map(|link| claimed_student_id(&link.text));
        if step < count {
            for id in claims {
                self.claimants.entry(comparable_id(&id).to_string()).or_default();
            }
            return true;
        }
        let identity = hand_in.identity(&claimed_student_id);
        let claimant = |strength, is_in_row| Claimant {
            key: identity.key.clone(),
            entry,
            strength,
            is_in_row,
        };
        claims.for_each(|id| self.add(&id, claimant(Strength::Stated, false)));
        for (cell, column) in hand_in.cells.iter().zip(&list.columns) {
            if let Ok(id) = normalize_id(cell) {
                let strength =
                    if column.is_identifying() { Strength::Column } else { Strength::Stated };
                self.add(&id, claimant(strength, true));
            }
        }
        if let Some(id) = &identity.id {
            self.add(id, claimant(Strength::Listed, true));
        }
        true
    }

    fn add(&mut self, id: &str, new: Claimant) {
        let Some(all) = self.claimants.get_mut(comparable_id(id)) else { return };
        match all.iter_mut().find(|it| it.key == new.key) {
            Some(old) if new.strength > old.strength => *old = new,
            Some(old) => old.is_in_row |= new.is_in_row,
            None => all.push(new),
        }
    }

    /// Returns whether the normalized `id` belongs to the student with this `Identity::key`.
    pub(super) fn ownership(&self, id: &str, key: &str) -> Ownership {
        let all = self.claimants.get(comparable_id(id)).map_or(&[][..], Vec::as_slice);
        let own = all.iter().find(|it| it.key == key);
        let strength = own.map(|it| it.strength);
        // Reversed so that the first of equally strong rivals is chosen, because `max_by_key`
        // returns the last maximum.
        match all.iter().rev().filter(|it| it.key != key).max_by_key(|it| it.strength) {
            _ if strength == Some(Strength::Listed) => Ownership::Own,
            Some(rival) if Some(rival.strength) > strength => Ownership::Foreign(rival.entry),
            Some(rival) if Some(rival.strength) == strength => Ownership::Contested(rival.entry),
            _ if own.is_some_and(|it| it.is_in_row) => Ownership::Own,
            _ => Ownership::Unlisted,
        }
    }
}
