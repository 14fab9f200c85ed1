//! The rule for which of a student's repeated hand-ins counts: the best (with ties going to the
//! last), the first or the last. Where the order is not known and would matter, the lecturer
//! decides.
//!
//! A total stays open while something unread could raise it.

use crate::judge::Judged;
use crate::judge::entry::Attempt;
use crate::{Grade, Status};
use sim::sorted::{SortedMap, sort_by_key};
use std::str::FromStr;

/// Separates the texts that a student gave in answer to one question.
const OTHER_ANSWER: &str = "\n\n[From a later hand-in]\n";
const UNKNOWN_ORDER: &str = "The student's hand-ins differ here, and their order is not known.";
/// Maximum number of a student's written answers to one question that are compared for repeats.
const COMPARED_MAX: usize = 50;

/// The rule for which hand-in counts if a student has several. "First" and "last" refer to the
/// order within a list, a file, or a series of numbered files.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub enum Repeats {
    /// The hand-in with the most points counts. Among equals, the last one does.
    Best,
    /// The first hand-in counts.
    First,
    /// The last hand-in counts.
    Last,
}

impl Repeats {
    /// Returns the rule's name: `best`, `first` or `last`.
    pub fn name(self) -> &'static str {
        match self {
            Repeats::Best => "best",
            Repeats::First => "first",
            Repeats::Last => "last",
        }
    }

    /// Returns the remark for a student with `count` hand-ins, if there are several.
    pub(crate) fn remark(self, count: usize) -> Option<String> {
        (count > 1).then(|| format!("Of {count} hand-ins, the {} one counts.", self.name()))
    }

    /// Returns the hand-in that counts under this rule. `all` must be in the order of the list of
    /// hand-ins.
    fn pick<T>(self, mut all: impl Iterator<Item = T>, points: impl Fn(&T) -> f64) -> Option<T> {
        match self {
            Repeats::Best => all.max_by(|one, other| points(one).total_cmp(&points(other))),
            Repeats::First => all.next(),
            Repeats::Last => all.last(),
        }
    }

    /// Returns each of `all` that may count, if only those of one sequence are in a known order.
    fn candidates<'s, T>(self, all: impl Iterator<Item = (&'s str, T)>) -> Vec<T> {
        let mut by_sequence: SortedMap<&str, Vec<T>> = SortedMap::new();
        for (sequence, item) in all.filter(|_| self != Repeats::Best) {
            by_sequence.entry(sequence).or_default().push(item);
        }
        by_sequence.into_values().filter_map(|all| self.pick(all.into_iter(), |_| 0.0)).collect()
    }
}

impl FromStr for Repeats {
    type Err = String;

    fn from_str(name: &str) -> Result<Repeats, String> {
        match name {
            "best" => Ok(Repeats::Best),
            "first" => Ok(Repeats::First),
            "last" => Ok(Repeats::Last),
            _ => Err("the rule for repeated hand-ins is best, first or last".to_string()),
        }
    }
}

impl Judged<'_> {
    /// Returns the grade that counts for each task, and the largest number of hand-ins that the
    /// student made for any one task. `indexes` has the student's entries.
    pub(crate) fn grades(&self, indexes: &[usize], repeats: Repeats) -> (Vec<Grade>, usize) {
        let entries = || indexes.iter().map(|at| &self.entries[*at]);
        let rank = |it: &Attempt| it.grade.rank(&self.tasks[it.task].item);
        let of_entry = |at: &usize| {
            let (sequence, attempts) = (self.class.sequence_of(*at), &self.entries[*at].attempts);
            attempts.chunk_by(|a, b| a.submission == b.submission).map(move |all| (sequence, all))
        };
        let hand_ins: Vec<(&str, &[Attempt])> = indexes.iter().flat_map(of_entry).collect();
        // Pick one worksheet hand-in as a whole, not the best answer to each question. Otherwise a
        // student could get any multiple-choice question right by handing in once per option.
        let sheets = || hand_ins.iter().copied().filter(|it| it.1[0].submission.is_some());
        let sheet = repeats.pick(sheets().map(|it| it.1), |all| all.iter().map(rank).sum());
        let possible_sheets = repeats.candidates(sheets());
        let counts = |(_, all): &&(&str, &[Attempt])| {
            all[0].submission.is_none() || sheet.is_some_and(|sheet| std::ptr::eq(sheet, *all))
        };
        let (mut grades, mut most) = (Vec::new(), sheets().count());
        for (at, task) in self.tasks.iter().enumerate() {
            let is_answer = |it: &&Attempt| it.task == at && it.grade.status != Status::Missing;
            let mut answers: Vec<(&str, &Attempt)> = Vec::new();
            for (sequence, all) in hand_ins.iter().filter(counts) {
                answers.extend(all.iter().filter(is_answer).map(|it| (*sequence, it)));
            }
            most = most.max(answers.len());
            let mut possible = repeats.candidates(answers.iter().copied());
            if possible_sheets.len() > 1 {
                possible.retain(|it| it.submission.is_none());
                possible.extend(possible_sheets.iter().map(|all| &all[at]));
                sort_by_key(&mut possible, |it| it.grade.hand_in_line);
            }
            let is_open = possible.iter().any(|it| it.grade.points != possible[0].grade.points);
            // Only the lecturer can tell which written answer is the best, or the last.
            if repeats == Repeats::Best {
                possible.extend(hand_ins.iter().flat_map(|it| it.1).filter(is_answer));
            }
            let written = joined(possible.iter().map(|it| &it.grade).filter(|it| it.is_written()));
            let picked = repeats.pick(answers.iter().map(|it| it.1), |it| rank(it));
            let grade = written.or_else(|| picked.map(|it| it.grade.clone()));
            let mut held = entries().flat_map(|it| &it.held).filter(|it| it.task == at);
            let doubts = entries().flat_map(|it| &it.doubts).filter(|_| sheet.is_none());
            let mut doubts = doubts.filter(|it| it.task == at);
            let hold = match &grade {
                _ if is_open && !grade.as_ref().is_some_and(Grade::is_written) => {
                    Some(UNKNOWN_ORDER)
                }
                Some(it) if it.status != Status::Wrong => None,
                Some(_) => held.next().map(|it| it.reason),
                None => {
                    task.defect.as_deref().or(held.next().or(doubts.next()).map(|it| it.reason))
                }
            };
            let grade = grade.unwrap_or_else(|| task.missing_grade());
            grades.push(match hold {
                Some(why) => grade.held(&task.item, why),
                None => grade,
            });
        }
        (grades, most)
    }
}

/// Returns one grade with the texts of all `written` answers, apart from those that a later one
/// repeats or extends.
fn joined<'g>(written: impl Iterator<Item = &'g Grade>) -> Option<Grade> {
    let all: Vec<&Grade> = written.collect();
    let is_repeated = |at: usize| {
        all[at + 1..].iter().take(COMPARED_MAX).any(|it| it.answer.starts_with(&all[at].answer))
    };
    let kept = (0..all.len()).filter(|at| !is_repeated(*at));
    let texts: Vec<&str> = kept.map(|at| all[at].answer.as_str()).collect();
    Some(Grade { answer: texts.join(OTHER_ANSWER), ..(*all.last()?).clone() })
}
