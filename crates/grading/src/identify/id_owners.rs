//! Decides which student owns the student ID in a hand-in, even if several gave the same ID. Work
//! for an ID that the list gives to a classmate gets no points, and that for an uncertain one is
//! left ungraded.
//!
//! The lecturer has a list with one row for each hand-in. The list may identify a student by email
//! address, while the ID in the hand-in is a student number. So if the ID appears in any cell of
//! the student's row, that counts as evidence that the ID belongs to the student.
//!
//! But a student can also type a classmate's ID into a form, so several students may have evidence
//! for the same ID. The ID belongs to a student only if that student has stronger evidence than
//! everyone else (see [`Strength`]).

use super::Class;
use crate::list::identity::{comparable_id, is_same_id};
use crate::list::{HandIn, List};
use crate::{Grade, Status};
use course::exercise::assignment::normalize_id;
use course::worksheet::Item;
use sim::sorted::SortedMap;

const UNLISTED: &str = "The list does not have the ID that the hand-in was made for.";
const SHARED: &str = "Two students handed in work for the same ID.";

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
pub(crate) enum Ownership {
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
pub(crate) struct Owners {
    claimants: SortedMap<String, Vec<Claimant>>,
    /// The `Identity::key` of each entry.
    keys: Vec<String>,
    /// The indexes of each student's entries, by that key.
    entries: SortedMap<String, Vec<usize>>,
    steps: usize,
}

impl Owners {
    /// Reads one entry, and returns whether there is more to do. The list is read twice. The first
    /// pass collects the IDs that hand-ins state, and the second records the evidence for those IDs
    /// only, instead of indexing every cell.
    pub(crate) fn advance(&mut self, list: &List) -> bool {
        let (step, count) = (self.steps, list.hand_ins.len());
        if step == 2 * count {
            return false;
        }
        self.steps += 1;
        let entry = step % count;
        let hand_in = &list.hand_ins[entry];
        let claims = hand_in.links.iter().filter_map(|link| link.claim.clone());
        if step < count {
            for id in claims {
                self.claimants.entry(comparable_id(&id).to_string()).or_default();
            }
            return true;
        }
        let identity = hand_in.identity();
        self.keys.push(identity.key.clone());
        self.entries.entry(identity.key.clone()).or_default().push(entry);
        if self.claimants.is_empty() {
            return true;
        }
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
        let file = hand_in.file.as_ref();
        for id in file.into_iter().flat_map(|it| &it.known_ids) {
            self.add(id, claimant(Strength::Column, true));
        }
        // An ID that is trusted for want of a better one must not outweigh a classmate's row.
        if let Some(id) = file.map_or(identity.id.clone(), |it| it.own_id()) {
            self.add(&id, claimant(Strength::Listed, true));
        }
        true
    }

    pub(crate) fn student_count(&self) -> usize {
        self.entries.len()
    }

    /// Returns the indexes of all entries of the student who has the entry `at`.
    pub(crate) fn entries_beside(&self, at: usize) -> &[usize] {
        self.entries.get(&self.keys[at]).map_or(&[], Vec::as_slice)
    }

    fn add(&mut self, id: &str, new: Claimant) {
        let Some(all) = self.claimants.get_mut(comparable_id(id)) else { return };
        match all.iter_mut().find(|it| it.key == new.key) {
            Some(old) if new.strength > old.strength => *old = new,
            Some(old) => old.is_in_row |= new.is_in_row,
            None => all.push(new),
        }
    }

    /// Returns whether the normalized `id` belongs to a student with one of these `keys`.
    fn ownership(&self, id: &str, keys: &[String]) -> Ownership {
        let all = self.claimants.get(comparable_id(id)).map_or(&[][..], Vec::as_slice);
        let own = all.iter().filter(|it| keys.contains(&it.key)).max_by_key(|it| it.strength);
        let strength = own.map(|it| it.strength);
        // Reversed so that the first of equally strong rivals is chosen, because `max_by_key`
        // returns the last maximum.
        match all.iter().rev().filter(|it| !keys.contains(&it.key)).max_by_key(|it| it.strength) {
            _ if strength == Some(Strength::Listed) => Ownership::Own,
            Some(rival) if Some(rival.strength) > strength => Ownership::Foreign(rival.entry),
            Some(rival) if Some(rival.strength) == strength => Ownership::Contested(rival.entry),
            _ if own.is_some_and(|it| it.is_in_row) => Ownership::Own,
            _ => Ownership::Unlisted,
        }
    }
}

/// The reason that work is not credited to the student who handed it in.
pub(crate) struct IdProblem {
    /// The facts, as a clause.
    pub(crate) clause: String,
    /// The sentence that says why the lecturer decides. `None` if the ID is a classmate's.
    doubt: Option<&'static str>,
}

impl IdProblem {
    /// Removes the points from `grade`. The answer and the link stay, so that the lecturer can
    /// check them.
    pub(crate) fn apply(&self, grade: Grade, item: &Item) -> Grade {
        let grade = Grade { names_id: true, ..grade };
        match self.doubt {
            Some(why) => grade.held(item, why),
            None => {
                let reason = format!("No points: {}.", self.clause);
                Grade { status: Status::Wrong, points: Some(0.0), reason, hold: None, ..grade }
            }
        }
    }
}

impl Class {
    /// Returns whether the normalized `id` belongs to the student of the entry `at`, or to a member
    /// of the group whose file that is.
    pub(crate) fn ownership(&self, at: usize, id: &str) -> Ownership {
        let all = &self.list.hand_ins;
        let is_copy = |other: &&HandIn| {
            other.file.as_ref().zip(all[at].file.as_ref()).is_some_and(|(a, b)| a.path == b.path)
        };
        // The copies of a group's file are adjacent.
        let start = at - all[..at].iter().rev().take_while(is_copy).count();
        let end = at + all[at + 1..].iter().take_while(is_copy).count();
        self.owners.ownership(id, &self.owners.keys[start..=end])
    }

    /// Returns what speaks against crediting the entry `at` with work for the ID `claim`. `listed`
    /// is the entry's own ID.
    pub(crate) fn id_problem(
        &self,
        at: usize,
        claim: &str,
        listed: Option<&str>,
    ) -> Option<IdProblem> {
        let doubt = match self.ownership(at, claim) {
            Ownership::Own if !self.list.hand_ins[at].is_id_contested => return None,
            Ownership::Own | Ownership::Contested(_) => Some(SHARED),
            Ownership::Unlisted => Some(UNLISTED),
            Ownership::Foreign(_) => None,
        };
        let detail = match (listed.filter(|id| !is_same_id(id, claim)), doubt) {
            (Some(id), _) => format!("not for “{id}”"),
            (None, Some(SHARED)) => "as was another student's".to_string(),
            (None, Some(_)) => "which is not in the list".to_string(),
            (None, None) => "which is another student's".to_string(),
        };
        let clause = format!("the hand-in was made for the ID “{claim}”, {detail}");
        Some(IdProblem { clause, doubt })
    }
}
