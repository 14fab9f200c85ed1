//! Flags a hand-in that fails its student's variant of an exercise but solves a classmate's, as a
//! copied solution does after the ID in its link was changed.
//!
//! Each failed hand-in is compared with the classmates' solutions, and then replayed on their
//! variants. The replays are limited to 20,000 for each exercise.

use super::Findings;
use crate::judge::Judged;
use crate::judge::entry::Entry;
use course::catalog::Catalog;
use course::exercise::Exercise;
use course::exercise::assignment::{student_of, variant_id, variant_index};
use lesson::link::Link;
use sim::sorted::SortedMap;
use std::collections::VecDeque;

const REPLAYS_MAX: usize = 20_000;

/// A student's variant.
struct Variant {
    /// The index of an entry of the student.
    entry: usize,
    index: u32,
}

/// A hand-in that does not solve its own variant.
struct Failure {
    own: Variant,
    work: Link,
    /// Number of the class's variants that it has been tried on.
    tried: usize,
}

/// The state of the search for one task.
#[derive(Default)]
pub(super) struct VariantSearch {
    /// The distinct variants in the class.
    variants: Vec<(Variant, Exercise)>,
    /// The first entry that solves its variant with these settings and interventions.
    solvers: SortedMap<String, usize>,
    /// The hand-ins that are still to be examined.
    failures: VecDeque<Failure>,
    entries_added: usize,
    replays: usize,
}

impl VariantSearch {
    /// Notes the variant of the entry `at`, and its hand-ins for `task`.
    fn add_entry(&mut self, judged: Judged<'_>, catalog: &Catalog, task: usize, at: usize) {
        let (entry, Some(judge)) = (&judged.entries[at], &judged.tasks[task].judge) else { return };
        let text =
            catalog.get(&judge.exercise.start.pattern).map_or("", |it| it.tables().exercises);
        let variant = |id: &str| {
            let index = variant_index(text, &variant_id(&judge.exercise.id, id))?;
            Some(Variant { entry: at, index })
        };
        // A link has the ID with its leading zeros, which the list may have lost.
        let mut id = entry.identity.id.clone();
        for (link, is_solved) in replayed(entry, task) {
            id = link.exercise.as_deref().and_then(student_of).map(str::to_string).or(id);
            let work = Link {
                params: link.params,
                interventions: link.interventions,
                ..Link::of(&link.pattern)
            };
            let is_empty = work.interventions.is_empty() && work.params.is_empty();
            if is_solved {
                self.solvers.entry(work.to_string()).or_insert(at);
            } else if !is_empty {
                let own = id.as_deref().and_then(variant);
                self.failures.extend(own.map(|own| Failure { own, work, tried: 0 }));
            }
        }
        let Some(id) = id else { return };
        let is_new = |new: &Variant| self.variants.iter().all(|(it, _)| it.index != new.index);
        let exercise = || judge.exercise_by_id(catalog, variant_id(&judge.exercise.id, &id));
        let new = variant(&id).filter(is_new).and_then(|new| Some((new, exercise()?)));
        self.variants.extend(new);
    }

    /// Notes one entry or does at most one replay, and returns whether there is more to do.
    pub(super) fn advance(
        &mut self,
        judged: Judged<'_>,
        catalog: &Catalog,
        task: usize,
        findings: &mut Findings,
    ) -> bool {
        let at = judged.class.list.preamble + self.entries_added;
        if at < judged.entries.len() && judged.tasks[task].item.is_per_student() {
            self.add_entry(judged, catalog, task, at);
            self.entries_added += 1;
            return true;
        }
        let Some(mut failure) = self.failures.pop_front() else { return false };
        let at = failure.own.entry;
        let mut source = self.solvers.get(&failure.work.to_string()).copied();
        let next = self.variants.get(failure.tried).filter(|_| source.is_none());
        if let (Some((variant, exercise)), Some(judge)) = (next, &judged.tasks[task].judge) {
            self.replays += 1;
            if self.replays > REPLAYS_MAX {
                let place = judged.class.hand_in_location(judged.class.list.hand_ins[at].line);
                findings.warnings.extend((self.replays == REPLAYS_MAX + 1).then(|| {
                    format!(
                        "From {place} on, failed hand-ins were compared with the classmates' \
                         solutions, but not tried on their variants."
                    )
                }));
                return true;
            }
            if variant.index == failure.own.index || !judge.solves_variant(&failure.work, exercise)
            {
                failure.tried += 1;
                self.failures.push_front(failure);
                return true;
            }
            source = Some(variant.entry);
        }
        let is_classmate = |it: &usize| judged.entries[*it].student != judged.entries[at].student;
        if let Some(source) = source.filter(is_classmate) {
            let sentence = format!(
                "The hand-in fails its own variant, but solves that of {}.",
                judged.student_label(source)
            );
            let flag = judged.with_item_number(task, &sentence);
            findings.entries[at].flags.push(flag);
        }
        true
    }
}

/// Returns the entry's hand-ins for `task` that were judged against its own variant, each with
/// whether it solves that variant.
pub(super) fn replayed(entry: &Entry, task: usize) -> impl Iterator<Item = (Link, bool)> {
    let attempts = entry.attempts.iter().filter(move |it| it.task == task);
    let rows = attempts.filter_map(|it| Some(&it.judgment.as_ref()?.row));
    rows.filter(|row| row.interventions.is_some() && !row.link.is_empty())
        .map(|row| (Link::parse(&row.link), row.solved))
}
