//! Detects copied solutions to an exercise: those that share unusually many details, or differ only
//! by a tiny change of time. Has the thresholds at which a solution is flagged as a copy, or is
//! exempt because it is so common.
//!
//! Equal solutions alone prove little. Most exercises have one obvious solution, and the page
//! offers every student the same moments at which to intervene. Two kinds of evidence count:
//!
//! - **Shared choices.** A choice is a setting, an intervention, or an intervention's timestamp or
//!   duration. A choice that two solutions share gets a score in bits: n bits mean a 1 in 2^n
//!   chance of coincidence. The score depends on how a student would arrive at the choice (its
//!   [`Origin`]). The score is lower if other students make the same choice. A larger class has
//!   more coincidences, so it takes more bits to flag a hand-in.
//! - **A nudge.** The solutions are equal, except that one has a tiny change to a timestamp or
//!   duration, such as 40.001 ms for 40 ms.
//!
//! Each solution is compared with a bounded number of others, found through an inverted index, so
//! the work grows with the size of the class and not with its square.

use crate::judge::Judged;
use crate::judge::solution::{Choice, Origin, Solution};
use sim::sorted::{SortedMap, SortedSet, sort_by_key};

/// Minimum bits of evidence for a match, however small the class is. Sharing a single intervention
/// whose timestamp is a round number (`Origin::Typed`) is worth less than this.
const BITS_MIN: f64 = 7.0;
/// A match needs log2(class size) bits plus this margin. The chance of a coincidence with any other
/// student is then about 2^-5, or 3%.
const BITS_MARGIN: f64 = 5.0;
/// The probability of a choice is estimated from its frequency in the class, and from a prior that
/// depends on its origin. The prior weighs as much as this many students.
const PRIOR_STUDENTS: f64 = 4.0;
/// Limits the number of comparisons. Each feature has a list of the groups seen with it so far. A
/// new group is compared with only this many from each end of that list.
const NEIGHBORS: usize = 3;
/// Threshold for an obvious solution, which students can share without suspicion. At least 5
/// students and 1/5 of the class must hand it in. It must also contain no arbitrary number
/// (`Origin::Arbitrary`).
const OBVIOUS_MIN: usize = 5;

/// The reason that a hand-in is flagged.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
enum Evidence {
    /// It shares choices that are unlikely to coincide.
    Shared,
    /// It differs only by a tiny change to a number.
    Nudged,
}

impl Judged<'_> {
    /// Finds similar solutions to `task`. For each, returns the index of the flagged entry, the
    /// index of the entry that it resembles, and the start of the flag's sentence.
    pub(super) fn similar_solutions(&self, task: usize) -> Vec<(usize, usize, &'static str)> {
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
        entry_indexes.iter().zip(find(&hand_ins)).filter_map(flag).collect()
    }
}

/// Finds likely copies. Each item of `hand_ins` is a student's index and that student's solution.
/// The result has one item per hand-in. If the hand-in resembles one by another student, the item
/// holds the index of that other hand-in and the kind of evidence.
fn find(hand_ins: &[(usize, &Solution)]) -> Vec<Option<(usize, Evidence)>> {
    let class = Class::new(hand_ins);
    let mut flags = vec![None; hand_ins.len()];
    let mut index: Vec<Vec<usize>> = vec![Vec::new(); class.frequency.len()];
    for (number, group) in class.groups.iter().enumerate() {
        let neighbors = group.features.iter().flat_map(|feature| {
            let all = &index[*feature];
            all.iter().take(NEIGHBORS).chain(all.iter().rev().take(NEIGHBORS)).copied()
        });
        let neighbors: SortedSet<usize> = neighbors.collect();
        let alike = |other: &&Group| class.is_alike(group, other);
        let neighbors: Vec<&Group> =
            neighbors.iter().map(|at| &class.groups[*at]).filter(alike).collect();
        let plain = group.members.iter().copied().find(|at| !class.has_arbitrary(*at));
        for &at in &group.members {
            let is_other = |other: &usize| hand_ins[*other].0 != hand_ins[at].0;
            let shared =
                std::iter::once(group).chain(neighbors.iter().copied()).find_map(|other| {
                    let first = other.members[0];
                    let is_copy =
                        first < at && is_other(&first) && class.is_unlikely(at, group, other);
                    is_copy.then_some((first, Evidence::Shared))
                });
            let nudged = plain.filter(|other| is_other(other) && class.is_nudged(at, *other));
            flags[at] = nudged.map(|other| (other, Evidence::Nudged)).or(shared);
        }
        group.features.iter().for_each(|feature| index[*feature].push(number));
    }
    flags
}

/// A set of hand-ins that have exactly the same features (see `Class`).
struct Group {
    features: Vec<usize>,
    members: Vec<usize>,
    students: SortedSet<usize>,
}

/// All hand-ins for one exercise, which are compared by their features. A feature is a set of
/// nearly equal choices, such as crashing A at 40 ms and at 40.001 ms. Each feature has a number.
struct Class<'c> {
    hand_ins: &'c [(usize, &'c Solution)],
    /// For each hand-in, its choices with their feature numbers, sorted by feature number.
    choices: Vec<Vec<(usize, &'c Choice)>>,
    /// The groups, in order of their first members.
    groups: Vec<Group>,
    /// Number of students who have each feature. A student with hand-ins in several groups is
    /// counted once per group.
    frequency: Vec<usize>,
    size: usize,
}

impl<'c> Class<'c> {
    fn new(hand_ins: &'c [(usize, &'c Solution)]) -> Class<'c> {
        let (choices, feature_count) = features(hand_ins);
        let (mut groups, mut numbers) = (Vec::<Group>::new(), SortedMap::new());
        for (at, own) in choices.iter().enumerate().filter(|(_, own)| !own.is_empty()) {
            let features: Vec<usize> = own.iter().map(|(feature, _)| *feature).collect();
            let number = *numbers.entry(features.clone()).or_insert(groups.len());
            if number == groups.len() {
                groups.push(Group { features, members: Vec::new(), students: SortedSet::new() });
            }
            groups[number].members.push(at);
            groups[number].students.insert(hand_ins[at].0);
        }
        let mut frequency = vec![0; feature_count];
        for group in &groups {
            group.features.iter().for_each(|feature| frequency[*feature] += group.students.len());
        }
        let size = groups.iter().map(|group| group.students.len()).sum();
        Class { hand_ins, choices, groups, frequency, size }
    }

    fn has_arbitrary(&self, at: usize) -> bool {
        self.choices[at].iter().any(|(_, choice)| choice.origin == Origin::Arbitrary)
    }

    /// Whether the groups share at least three quarters of their features.
    ///
    /// The share is normally measured against the solution with more features. If the one with
    /// fewer features solves the exercise, it is used instead. That way, padding a copy with extra
    /// interventions does not hide it.
    fn is_alike(&self, one: &Group, other: &Group) -> bool {
        let shared = one.features.iter().filter(|it| other.features.binary_search(it).is_ok());
        let is_smaller = one.features.len() < other.features.len();
        let (small, large) = if is_smaller { (one, other) } else { (other, one) };
        let whole = if self.hand_ins[small.members[0]].1.is_solved { small } else { large };
        4 * shared.count() >= 3 * whole.features.len()
    }

    /// Whether two hand-ins share more than chance can explain. One is hand-in `at`, a member of
    /// `group`. The other is the first hand-in of `other`.
    fn is_unlikely(&self, at: usize, group: &Group, other: &Group) -> bool {
        let first = other.members[0];
        let is_obvious = |it: &Group| {
            let count = it.students.len();
            count >= OBVIOUS_MIN
                && count * OBVIOUS_MIN >= self.size
                && !self.has_arbitrary(it.members[0])
        };
        if is_obvious(group) || is_obvious(other) {
            return false;
        }
        let is_one_group = first == group.members[0];
        let suspects = group.students.len() + if is_one_group { 0 } else { other.students.len() };
        let is_same_variant = self.hand_ins[at].1.variant == self.hand_ins[first].1.variant;
        let bits = self.choices[at].iter().filter_map(|(feature, own)| {
            let theirs = self.choices[first][other.features.binary_search(feature).ok()?].1;
            // The same choice may have a different origin in each hand-in. If both students had the
            // same variant of the exercise, assume the less suspicious origin. Otherwise, assume
            // the more suspicious one: a timestamp that only one student's page offered is hard to
            // explain in the other student's hand-in.
            let origin = if is_same_variant {
                own.origin.min(theirs.origin)
            } else {
                own.origin.max(theirs.origin)
            };
            Some(evidence_bits(origin, self.frequency[*feature] - suspects, self.size - suspects))
        });
        bits.sum::<f64>() >= BITS_MIN.max(libm::log2(self.size as f64) + BITS_MARGIN)
    }

    /// Whether hand-in `at` equals hand-in `plain` except for tiny changes to its numbers. `plain`
    /// is in the same group and has no arbitrary number.
    fn is_nudged(&self, at: usize, plain: usize) -> bool {
        let pairs = || self.choices[at].iter().zip(&self.choices[plain]).map(|(a, b)| (a.1, b.1));
        let is_tiny_change =
            |own: u64, theirs: u64| own.abs_diff(theirs) <= (theirs / 5_000).max(10);
        pairs().all(|(own, theirs)| is_tiny_change(own.value, theirs.value))
            && pairs().any(|(own, it)| own.origin == Origin::Arbitrary && own.value != it.value)
    }
}

/// Returns the bits of evidence that a shared choice is worth. `others` is the number of students
/// outside the compared groups, and `count` is how many of them made the same choice.
fn evidence_bits(origin: Origin, count: usize, others: usize) -> f64 {
    let prior: f64 = match origin {
        Origin::Implied => return 0.0,
        Origin::Picked => 1.0,
        Origin::Event => 1.5,
        Origin::Typed => 3.0,
        Origin::Arbitrary => 10.0,
    };
    let expected = count as f64 + PRIOR_STUDENTS * libm::exp2(-prior);
    // Cap the result at one bit above the prior. The choices of a solution depend on each other, so
    // being rare in the class adds little evidence.
    libm::log2((others as f64 + PRIOR_STUDENTS) / expected).min(prior + 1.0)
}

/// Merges the choices of all hand-ins into numbered features. Returns each hand-in's choices with
/// their feature numbers, and the total number of features.
fn features<'c>(hand_ins: &[(usize, &'c Solution)]) -> (Vec<Vec<(usize, &'c Choice)>>, usize) {
    let with_index = |(at, (_, solution)): (usize, &(usize, &'c Solution))| {
        solution.choices.iter().map(move |choice| (choice, at))
    };
    let mut all: Vec<(&Choice, usize)> = hand_ins.iter().enumerate().flat_map(with_index).collect();
    sort_by_key(&mut all, |&(choice, _)| (choice.subject.as_str(), choice.value));
    let mut choices: Vec<Vec<(usize, &Choice)>> = vec![Vec::new(); hand_ins.len()];
    let (mut count, mut lowest) = (0, None::<&Choice>);
    for (choice, at) in all {
        let is_near = |low: &Choice| {
            low.subject == choice.subject && choice.value - low.value <= (low.value / 250).max(10)
        };
        if !lowest.is_some_and(is_near) {
            (count, lowest) = (count + 1, Some(choice));
        }
        if choices[at].last().is_none_or(|(feature, _)| *feature != count - 1) {
            choices[at].push((count - 1, choice));
        }
    }
    (choices, count)
}
