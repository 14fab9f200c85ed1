//! Detects copied programs, by their fingerprints. A fingerprint has about one hash for each token
//! in which a program departs from the starter, and ignores names, quotes and layout.
//!
//! Two programs match if they share many more hashes than they differ in. Students who make the
//! same small fix share too few. The number of students who share a program does not matter, so a
//! ring of copiers cannot pass for a natural solution.
//!
//! Each program is compared with a bounded number of others, found through its smallest hashes
//! (MinHash), so the work grows with the size of the class and not with its square.

use crate::judge::Judged;
use sim::sorted::{SortedSet, sort_by_key};

/// The shared hashes must outnumber the others by this many, in a class of two or three.
const LEAD_MIN: usize = 50;
/// The lead grows by this much whenever the class doubles, because coincidences become likelier.
const LEAD_PER_DOUBLING: usize = 2;
/// Number of hashes under which a program is indexed.
const KEYS: usize = 12;
/// A program is compared with this many from each end of the earlier programs with the same key.
const NEIGHBORS: usize = 2;

impl Judged<'_> {
    /// Like `equal_texts`, for passing code. Failing code earns nothing, so it is not compared.
    pub(super) fn similar_code(&self, task: usize) -> Vec<(usize, usize, &'static str)> {
        let passing =
            |(at, entry)| self.tasks[task].passing_code(task, entry).map(move |it| (at, it));
        let programs: Vec<_> = self.entries.iter().enumerate().flat_map(passing).collect();
        let prints: Vec<&[u64]> = programs.iter().map(|it| it.1.fingerprint.as_slice()).collect();
        let doublings = self.class.owners.student_count().max(2).ilog2() as usize - 1;
        let sources = earliest_matches(&prints, LEAD_MIN + LEAD_PER_DOUBLING * doublings);
        let flag = |((at, _), source): (&(usize, _), Option<usize>)| {
            let source = programs[source?].0;
            let start = "Apart from names, quotes, comments and layout, the code closely matches";
            (self.entries[source].student != self.entries[*at].student)
                .then_some((*at, source, start))
        };
        programs.iter().zip(sources).filter_map(flag).collect()
    }
}

/// Returns, for each fingerprint, the first of the earlier ones that is found to match it.
fn earliest_matches(prints: &[&[u64]], lead: usize) -> Vec<Option<usize>> {
    let mut index: Vec<(u64, usize)> = Vec::new();
    for (at, print) in prints.iter().enumerate().filter(|(_, print)| print.len() >= lead) {
        // With a key for the whole, an exact copy is found even if all its hashes are common.
        let whole = print.iter().fold(0, |all, hash| all ^ hash);
        index.extend(print.iter().take(KEYS).chain([&whole]).map(|key| (*key, at)));
    }
    sort_by_key(&mut index, |entry| *entry);
    let mut candidates = vec![SortedSet::new(); prints.len()];
    for list in index.chunk_by(|one, other| one.0 == other.0) {
        for (count, (_, at)) in list.iter().enumerate() {
            let earlier = list[..count].iter().map(|it| it.1);
            let ends = earlier.clone().take(NEIGHBORS).chain(earlier.rev().take(NEIGHBORS));
            candidates[*at].extend(ends);
        }
    }
    let first = |(print, others): (&&[u64], SortedSet<usize>)| {
        others.iter().copied().find(|other| is_match(print, prints[*other], lead))
    };
    prints.iter().zip(candidates).map(first).collect()
}

/// Whether the hashes that two sorted lists share outnumber the others by at least `lead`.
fn is_match(one: &[u64], other: &[u64], lead: usize) -> bool {
    // Shared hashes count twice in the total, so the condition is 3 × shared ≥ total + lead.
    let needed = (one.len() + other.len() + lead).div_ceil(3);
    let (mut left, mut right, mut shared) = (0, 0, 0);
    while shared < needed && shared + (one.len() - left).min(other.len() - right) >= needed {
        let (own, theirs) = (one[left], other[right]);
        shared += usize::from(own == theirs);
        left += usize::from(own <= theirs);
        right += usize::from(own >= theirs);
    }
    shared >= needed
}
