//! Flags a hand-in whose numeric ID has other leading zeros than the list's, because each spelling
//! selects its own variant. It keeps its points.
//!
//! A spreadsheet may have dropped the zeros from the list. Then the IDs in the classmates' hand-ins
//! have the same length, or have zeros that the list lacks too.

use super::Findings;
use super::other_variants::replayed;
use crate::Ids;
use crate::identify::people::abridged;
use crate::judge::Judged;
use crate::list::identity::is_same_id;
use course::exercise::assignment::{normalize_id, student_of};
use sim::sorted::{SortedMap, SortedSet};

/// A student's numeric ID, as their hand-ins and the list spell it.
struct Spelling {
    entered: String,
    listed: String,
    /// The indexes of the entries that were judged for `entered`.
    entries: Vec<usize>,
}

impl Spelling {
    fn is_exact(&self) -> bool {
        self.entered == self.listed
    }

    fn has_listed_zeros(&self) -> bool {
        self.listed.starts_with('0')
    }
}

/// Whether the list has lost the zeros of the IDs with some length.
#[derive(Copy, Clone, PartialEq, Eq)]
enum Loss {
    Likely,
    Unconfirmed,
    Unlikely,
}

impl Loss {
    fn of_length(length: usize, class: &[Spelling]) -> Loss {
        let mut supporters = 0;
        let mut opponents = 0;
        let mut other_lengths: SortedMap<usize, usize> = SortedMap::new();
        for id in class {
            if id.entered.len() == length && !id.has_listed_zeros() {
                supporters += 1;
            } else if id.is_exact() {
                opponents += 1;
            }
            if id.entered.len() != length {
                *other_lengths.entry(id.entered.len()).or_default() += 1;
            }
        }
        let added: SortedSet<usize> =
            class.iter().map(|it| it.entered.len().abs_diff(it.listed.len())).collect();
        // If all IDs have the same prefix of zeros, their lengths may differ.
        let is_outlier = added.len() > 1 && other_lengths.values().any(|it| 2 * it > class.len());
        if is_outlier || opponents >= supporters {
            Loss::Unlikely
        } else if opponents > 0 || class.len() == 1 {
            Loss::Unconfirmed
        } else {
            Loss::Likely
        }
    }
}

impl Judged<'_> {
    /// Flags the zeros that a spreadsheet does not explain, and warns of those that it may.
    pub(super) fn flag_padded_ids(&self, findings: &mut Findings) {
        let students = self.class.entries_by_student();
        let class: Vec<Spelling> = students.iter().flat_map(|it| self.spellings(it)).collect();
        let mut losses = SortedMap::new();
        let mut unconfirmed = Vec::new();
        for id in class.iter().filter(|it| !it.is_exact()) {
            let length = id.entered.len();
            let loss = *losses.entry(length).or_insert_with(|| Loss::of_length(length, &class));
            let is_intact = id.has_listed_zeros() || matches!(self.class.ids, Ids::Student(_));
            if is_intact || loss == Loss::Unlikely {
                let flag = format!(
                    "The hand-in was made for the ID “{}”, not for “{}”. Other leading zeros can \
                     select another variant.",
                    id.entered, id.listed
                );
                id.entries.iter().for_each(|at| findings.entries[*at].flags.push(flag.clone()));
            } else if loss == Loss::Unconfirmed {
                unconfirmed.push(id.entered.clone());
            }
        }
        if !unconfirmed.is_empty() {
            findings.warnings.push(format!(
                "The list lacks the leading zeros of {}. A spreadsheet may have dropped them, but \
                 check that, because other zeros can select another variant.",
                abridged(&unconfirmed)
            ));
        }
    }

    /// Returns the numeric IDs for whose variants one student's `entries` were judged.
    fn spellings(&self, entries: &[usize]) -> Vec<Spelling> {
        let mut by_id: SortedMap<String, Vec<usize>> = SortedMap::new();
        for at in entries {
            let tasks = (0..self.tasks.len()).filter(|it| self.tasks[*it].item.is_per_student());
            let links = tasks.flat_map(|task| replayed(&self.entries[*at], task));
            let ids: SortedSet<String> = links
                .filter_map(|(link, _)| student_of(link.exercise.as_ref()?).map(str::to_string))
                .collect();
            for id in ids.iter().filter(|id| id.bytes().all(|it| it.is_ascii_digit())) {
                by_id.entry(id.clone()).or_default().push(*at);
            }
        }
        let spelling = |(entered, judged): (&String, &Vec<usize>)| {
            let listed = entries.iter().find_map(|at| self.listed_spelling(*at, entered))?;
            Some(Spelling { entered: entered.clone(), listed, entries: judged.clone() })
        };
        by_id.iter().filter_map(spelling).collect()
    }

    /// Returns `id` as the row or the path of the entry `at` has it.
    fn listed_spelling(&self, at: usize, id: &str) -> Option<String> {
        let row = &self.class.list.hand_ins[at];
        let cells = row.cells.iter().zip(&self.class.list.columns).filter(|(_, it)| !it.is_added);
        let texts = row.id.iter().chain(cells.map(|(cell, _)| cell)).chain([&row.name]);
        let texts = texts.chain(&self.entries[at].identity.id);
        texts.filter_map(|text| normalize_id(text).ok()).find(|listed| is_same_id(listed, id))
    }
}
