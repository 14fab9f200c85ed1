//! Flags written answers of at least 12 words that repeat another student's answer word for word.

use crate::Status;
use crate::judge::Judged;
use crate::judge::entry::Entry;
use sim::sorted::SortedMap;

/// Minimum length of a free-text answer, in words, at which an identical answer is flagged.
const WORDS_MIN: usize = 12;

impl Judged<'_> {
    /// Finds answers to `task` that differ only in case, spacing and punctuation. For each, returns
    /// the index of the flagged entry, the index of the entry that it repeats, and the start of the
    /// flag's sentence.
    pub(super) fn equal_texts(&self, task: usize) -> Vec<(usize, usize, &'static str)> {
        let (mut firsts, mut found) = (SortedMap::new(), Vec::new());
        for (at, Entry { student, attempts, .. }) in self.entries.iter().enumerate() {
            // Skip refused hand-ins, which are flagged already. If a refused copy came first in the
            // list, comparing it would flag the student who wrote the original.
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
}
