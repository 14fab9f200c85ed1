//! The rule for which of a student's repeated hand-ins counts: the best (the default, with ties
//! going to the last), the first or the last.
//!
//! A total stays open while something unread could raise it.

use crate::judge::Judged;
use crate::judge::entry::Attempt;
use crate::{Grade, Status};
use std::str::FromStr;

/// Separates the texts that a student gave in answer to one question.
const OTHER_ANSWER: &str = "\n\n[From a later hand-in]\n";
/// Maximum number of a student's written answers to one question that are compared for repeats.
const COMPARED_MAX: usize = 50;

/// The rule for which hand-in counts if a student has several. "First" and "last" refer to the
/// order in the list of hand-ins.
#[derive(Copy, Clone, Debug, Default, PartialEq, Eq)]
pub enum Repeats {
    /// The hand-in with the most points counts. Among equals, the last one does.
    #[default]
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
        let hand_ins =
            || entries().flat_map(|it| it.attempts.chunk_by(|a, b| a.submission == b.submission));
        // Pick one worksheet hand-in as a whole, not the best answer to each question. Otherwise a
        // student could get any multiple-choice question right by handing in once per option.
        let sheets = || hand_ins().filter(|all| all[0].submission.is_some());
        let sheet = repeats.pick(sheets(), |all| all.iter().map(rank).sum());
        let counts = |all: &&[Attempt]| {
            all[0].submission.is_none() || sheet.is_some_and(|sheet| std::ptr::eq(sheet, *all))
        };
        let (mut grades, mut most) = (Vec::new(), sheets().count());
        for (at, task) in self.tasks.iter().enumerate() {
            let is_answer = |it: &&Attempt| it.task == at && it.grade.status != Status::Missing;
            let answers: Vec<&Attempt> =
                hand_ins().filter(counts).flatten().filter(is_answer).collect();
            most = most.max(answers.len());
            // Only the lecturer can tell which written answer is the best.
            let all = hand_ins().flatten().filter(is_answer).map(|it| &it.grade);
            let written = joined(all.filter(|it| it.is_written() && repeats == Repeats::Best));
            let picked = repeats.pick(answers.into_iter(), |it| rank(it));
            let grade = written.or_else(|| picked.map(|it| it.grade.clone()));
            let mut held = entries().flat_map(|it| &it.held).filter(|it| it.task == at);
            let doubts = entries().flat_map(|it| &it.doubts).filter(|_| sheet.is_none());
            let mut doubts = doubts.filter(|it| it.task == at);
            let hold = match &grade {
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
