//! Flags the hand-ins (students' submissions) that the lecturer should look at.
//!
//! A hand-in is flagged if it alters its exercise, uses another student's ID, or is likely a copy.
//! Flagging does not change any points. Those are awarded earlier, in the `entry` module.

use super::copies::{self, Evidence};
use super::entry::Entry;
use super::owners::Ownership;
use super::{Grader, Status};
use crate::exercise::hand_in::identity::comparable_id;
use crate::sim::sorted::SortedMap;
use crate::worksheet::Kind;

/// Minimum length of a free-text answer, in words, at which an identical answer is flagged.
const WORDS_MIN: usize = 12;

impl Grader {
    /// Flags hand-ins that altered their exercise, or that were made for another student's ID.
    pub(super) fn flag_ids(&mut self) {
        let mut owners: SortedMap<String, usize> = SortedMap::new();
        for (at, entry) in self.entries.iter().enumerate() {
            // If the list of hand-ins has no student IDs, an ID belongs to the first student whose
            // hand-in states it.
            let id = if self.checks_ids { &entry.identity.id } else { &entry.claim };
            if let Some(id) = id {
                owners.entry(comparable_id(id).to_string()).or_insert(at);
            }
        }
        for at in 0..self.entries.len() {
            let entry = &self.entries[at];
            let judgments =
                || entry.attempts.iter().filter_map(|it| Some((it.task, it.judgment.as_ref()?)));
            let altered = judgments().filter_map(|(task, judgment)| {
                let parts = judgment.altered.parts()?;
                Some(self.with_item_number(
                    task,
                    &format!("The hand-in altered the exercise's {parts}."),
                ))
            });
            let mut flags: Vec<String> = altered.collect();
            let mut source = None;
            for id in judgments().filter_map(|(_, it)| it.made_for.as_ref()).chain(&entry.claim) {
                let ownership = match owners.get(comparable_id(id)) {
                    Some(owner) if self.entries[*owner].student == entry.student => Ownership::Own,
                    Some(owner) => Ownership::Foreign(*owner),
                    None => self.owners.ownership(id, &entry.identity.key),
                };
                match &ownership {
                    Ownership::Own => {}
                    Ownership::Contested(other) => flags.push(format!(
                        "The hand-in was made for the ID “{id}”, which {} also gave.",
                        self.student_label(*other)
                    )),
                    Ownership::Foreign(owner) => {
                        source = Some(self.list.hand_ins[*owner].line);
                        flags.push(format!(
                            "The hand-in was made for the ID of {}.",
                            self.student_label(*owner)
                        ));
                    }
                    Ownership::Unlisted => flags.push(format!(
                        "The hand-in was made for the ID “{id}”, which is not in the list."
                    )),
                }
            }
            (self.entries[at].flags, self.entries[at].copy_of) = (flags, source);
        }
    }

    /// Flags the answers to one task that resemble another student's.
    pub(super) fn flag_copies(&mut self, task: usize) {
        let found = match self.tasks[task].item.kind {
            Kind::Text { .. } => self.equal_texts(task),
            _ => self.similar_solutions(task),
        };
        for (at, source, start) in found {
            let flag = self.with_item_number(
                task,
                &format!("{start} that of {}.", self.student_label(source)),
            );
            self.entries[at].flags.push(flag);
            self.entries[at].copy_of.get_or_insert(self.list.hand_ins[source].line);
        }
    }

    /// Finds similar solutions to `task`. For each, returns the index of the flagged entry, the
    /// index of the entry that it resembles, and the start of the flag's sentence.
    fn similar_solutions(&self, task: usize) -> Vec<(usize, usize, &'static str)> {
        let (mut entry_indexes, mut hand_ins) = (Vec::new(), Vec::new());
        for (at, entry) in self.entries.iter().enumerate() {
            let attempts = entry.attempts.iter().filter(|it| it.task == task);
            for solution in attempts.filter_map(|it| it.judgment.as_ref()?.solution.as_deref()) {
                entry_indexes.push(at);
                hand_ins.push((entry.student, solution));
            }
        }
        let flag = |(at, found): (&usize, Option<(usize, Evidence)>)| {
            let (source, evidence) = found?;
            let start = match evidence {
                Evidence::Shared => "The solution shares unusually many details with",
                Evidence::Nudged => "Apart from a tiny change of time, the solution is",
            };
            Some((*at, entry_indexes[source], start))
        };
        entry_indexes.iter().zip(copies::find(&hand_ins)).filter_map(flag).collect()
    }

    /// Like `similar_solutions`, for texts that differ only in case, spacing and punctuation.
    fn equal_texts(&self, task: usize) -> Vec<(usize, usize, &'static str)> {
        let (mut firsts, mut found) = (SortedMap::new(), Vec::new());
        for (at, Entry { student, attempts, .. }) in self.entries.iter().enumerate() {
            // Skip refused hand-ins. They are flagged already, and comparing them could make their
            // original look like the copy.
            let counted = attempts.iter().filter(|it| it.grade.status != Status::Wrong);
            for attempt in counted.filter(|it| it.task == task) {
                let text = attempt.grade.answer.to_lowercase();
                let words = text.split(|c: char| !c.is_alphanumeric()).filter(|it| !it.is_empty());
                let words: Vec<&str> = words.collect();
                let first = *firsts.entry(words.join(" ")).or_insert(at);
                if words.len() >= WORDS_MIN && self.entries[first].student != *student {
                    found.push((at, first, "The answer is word for word"));
                }
            }
        }
        found
    }

    /// Prefixes `sentence` with the item number of `task`, unless a single exercise is being
    /// graded.
    fn with_item_number(&self, task: usize, sentence: &str) -> String {
        if self.plan.is_single() {
            return sentence.to_string();
        }
        format!("Item {}: {sentence}", self.tasks[task].number)
    }

    /// Names the student of an entry: "Ada (line 2)".
    fn student_label(&self, at: usize) -> String {
        let (entry, line) = (&self.entries[at], self.list.hand_ins[at].line);
        let name = Some(&entry.name).filter(|it| !it.is_empty()).or(entry.identity.id.as_ref());
        name.map_or_else(|| format!("line {line}"), |name| format!("{name} (line {line})"))
    }
}
