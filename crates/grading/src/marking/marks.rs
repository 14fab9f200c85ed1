//! The points and comments that a lecturer gives by hand. Each mark names its student, item and
//! answer, never a position. It therefore follows its answer through changes to the list or the
//! answer keys, and applies to no other answer. Marks without an answer are kept, and counted.

use super::class::{Owner, Students, hash, is_same_answer};
use crate::{Grade, Gradebook, Grader, Repeats};
use course::challenge;
use course::unknown_fields::UnknownFields;
use course::worksheet::Item;
use lesson::link::Link;
use sim::sorted::SortedMap;

/// Maximum length of a comment, in characters.
pub const COMMENT_MAX: usize = 10_000;

/// The lecturer's entries for one answer.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Mark {
    /// The points as typed, which may be invalid.
    pub points: String,
    pub comment: String,
    /// Number of edits. Of two tabs' versions of a mark, the one with more edits counts.
    pub(super) revision: u32,
    /// A hash of the grades and comments that the list had for the student when the points were
    /// typed, or when it first had a place for them. The points replace only those, and not what
    /// the lecturer enters there later.
    pub(super) listed: Option<String>,
}

/// The subject of a mark.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Key {
    pub(super) owner: Owner,
    /// The worksheet's fingerprint and the item's number, or else the exercise's link.
    pub(super) item: String,
    /// A hash of the answer.
    pub(super) answer: String,
}

/// All marks of a marking. An emptied mark stays, so that another tab does not bring it back.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Marks {
    pub(super) all: SortedMap<Key, Mark>,
    /// Points from versions 0.3 and 0.4, by [`old_key`]. Grading turns them into marks.
    pub(super) old: SortedMap<String, String>,
    pub(super) unknown: UnknownFields,
}

/// A gradebook with the lecturer's marks applied.
pub struct MarkedGradebook {
    pub book: Gradebook,
    /// Number of marks that belong to no answer in the gradebook.
    pub unmatched_marks: usize,
    /// The key of the mark for each student and item.
    keys: Vec<Vec<Key>>,
    /// The present value of [`Mark::listed`] for each student.
    listed: Vec<Option<String>>,
    /// Marks for other answers than those that count, by the indexes of the student and the item.
    outdated: SortedMap<(usize, usize), Mark>,
}

impl Mark {
    fn is_empty(&self) -> bool {
        self.points.trim().is_empty() && self.comment.trim().is_empty()
    }
}

impl Marks {
    pub(super) fn is_empty(&self) -> bool {
        self.old.is_empty() && self.all.values().all(Mark::is_empty)
    }

    /// Adds the marks of `other`, except where this has a later revision.
    pub(super) fn merge(&mut self, other: Marks) {
        self.unknown.merge(&other.unknown);
        for (key, mark) in other.all.iter() {
            if self.all.get(key).is_none_or(|own| own.revision <= mark.revision) {
                self.all.insert(key.clone(), mark.clone());
            }
        }
        for (key, points) in other.old.iter() {
            self.old.insert(key.clone(), points.clone());
        }
    }

    /// Returns the grades of a finished `grader`, with these marks applied. The marks may change,
    /// so store them afterwards.
    pub fn apply(&mut self, grader: &Grader, repeats: Repeats) -> MarkedGradebook {
        let book = grader.gradebook(repeats);
        let name = |(number, item): &(usize, Item)| match &grader.plan.fingerprint {
            Some(sheet) => format!("{sheet} {number}"),
            None => item.link().map(Link::to_url_safe).unwrap_or_default(),
        };
        let items: Vec<String> = book.items.iter().map(name).collect();
        let class = Students::new(&grader.class, &book);
        let keys = |(answers, owner): (&Vec<String>, &Owner)| {
            let key = |(answer, item): (&String, &String)| Key {
                owner: owner.clone(),
                item: item.clone(),
                answer: answer.clone(),
            };
            answers.iter().zip(&items).map(key).collect()
        };
        let mut keys: Vec<Vec<Key>> = class.answers.iter().zip(&class.owners).map(keys).collect();
        let (mut unmatched_marks, mut outdated, mut shared) = (0, SortedMap::new(), Vec::new());
        for (key, mark) in self.all.iter().filter(|(_, mark)| !mark.is_empty()) {
            let Some(item) = items.iter().position(|it| is_same_item(it, &key.item)) else {
                unmatched_marks += 1;
                continue;
            };
            let students = class.find(&key.owner, item, &key.answer);
            let [student] = students[..] else {
                // Each member of a group gets a copy, which can then be changed by itself.
                let members = students.iter().map(|at| keys[*at][item].clone());
                let count = shared.len();
                let fitting = members.filter(|it| is_same_answer(&it.answer, &key.answer));
                shared.extend(fitting.map(|member| (member, mark.clone())));
                unmatched_marks += usize::from(shared.len() == count);
                continue;
            };
            let current = &mut keys[student][item];
            if !is_same_answer(&current.answer, &key.answer) {
                unmatched_marks += 1;
                outdated.insert((student, item), mark.clone());
            } else if self.all.get(current).is_none_or(Mark::is_empty) {
                current.clone_from(key);
            } else if current != key {
                unmatched_marks += 1;
            }
        }
        for (member, mark) in shared {
            self.all.entry(member).or_insert(mark);
        }
        let listed = |entries: &Vec<usize>| {
            let is_listed =
                entries.iter().any(|at| grader.class.list.hand_ins[*at].table.is_some());
            (is_listed && !grader.class.result_columns.is_empty())
                .then(|| hash(grader.class.listed_results(entries).map(str::to_string)))
        };
        let listed = grader.class.entries_by_student().iter().map(listed).collect();
        let mut marked = MarkedGradebook { book, unmatched_marks, keys, listed, outdated };
        for student in 0..marked.keys.len() {
            for item in 0..items.len() {
                if !self.old.is_empty()
                    && let Some(points) = self.old.remove(&old_key(&marked.book, student, item))
                {
                    let key = marked.keys[student][item].clone();
                    self.all.entry(key).or_insert(Mark { points, ..Mark::default() });
                }
                marked.give(self, student, item);
            }
        }
        marked.unmatched_marks +=
            self.old.values().filter(|points| !points.trim().is_empty()).count();
        marked
    }
}

impl MarkedGradebook {
    /// Returns the mark for the student and the item with these indexes.
    pub fn mark<'m>(&self, marks: &'m Marks, student: usize, item: usize) -> Option<&'m Mark> {
        marks.all.get(&self.keys[student][item])
    }

    /// Returns a mark that this student got for a different answer to the item.
    pub fn outdated_mark(&self, student: usize, item: usize) -> Option<&Mark> {
        self.outdated.get(&(student, item))
    }

    /// Changes a mark, and the points with it. Invalid points leave the answer ungraded.
    pub fn edit(
        &mut self,
        marks: &mut Marks,
        (student, item): (usize, usize),
        change: impl FnOnce(&mut Mark),
    ) {
        let mark = marks.all.entry(self.keys[student][item].clone()).or_default();
        let points = mark.points.clone();
        change(mark);
        if mark.points != points {
            mark.listed.clone_from(&self.listed[student]);
        }
        mark.revision = mark.revision.saturating_add(1);
        self.give(marks, student, item);
    }

    /// Returns the comment on each item for the student with this index.
    pub fn comments<'m>(&self, marks: &'m Marks, student: usize) -> Vec<&'m str> {
        let comment = |key| marks.all.get(key).map_or("", |mark| mark.comment.trim());
        self.keys[student].iter().map(comment).collect()
    }

    /// Returns the CSV file with one row per student, including the comments.
    pub fn csv(&self, marks: &Marks) -> String {
        let comments: Vec<_> = (0..self.keys.len()).map(|at| self.comments(marks, at)).collect();
        self.book.csv_with(&comments)
    }

    fn give(&mut self, marks: &mut Marks, student: usize, item: usize) {
        if let Some(mark) = marks.all.get_mut(&self.keys[student][item]) {
            mark.listed = mark.listed.take().or_else(|| self.listed[student].clone());
        }
        let (mark, task) = (self.mark(marks, student, item), &self.book.items[item].1);
        let grade = &mut self.book.students[student].grades[item];
        let typed = mark.map(|it| it.points.trim()).filter(|it| !it.is_empty());
        match typed.map(|it| parse_points(it, task)) {
            _ if task.points == 0 => {}
            Some(None) => grade.set_invalid_points(),
            valid => grade.set_manual_points(valid.flatten()),
        }
        grade.overrules_list =
            grade.is_typed && mark.is_some_and(|it| it.listed == self.listed[student]);
    }
}

/// Whether two values of [`Key::item`] name the same item. A marking with the first test may have
/// a challenge's plain link there.
fn is_same_item(current: &str, stored: &str) -> bool {
    let pinned = || challenge::with_stated_test(Link::parse(stored)).to_url_safe();
    current == stored || current.starts_with(stored) && current == pinned()
}

/// Returns the key under which versions 0.3 and 0.4 kept points.
fn old_key(book: &Gradebook, student: usize, item: usize) -> String {
    let (student, (number, question)) = (&book.students[student], &book.items[item]);
    let Grade { answer, link, .. } = &student.grades[item];
    let name = if student.name.is_empty() { student.label() } else { student.name.clone() };
    format!("{}\n{name}\n{number}. {}\n{link}\n{answer}", student.id, question.title)
}

/// Parses points such as `2`, `1.5` or `0,25`. Returns `None` if the text is invalid or exceeds the
/// item's maximum.
fn parse_points(typed: &str, item: &Item) -> Option<f64> {
    let (whole, places) = typed.split_once(['.', ',']).unwrap_or((typed, ""));
    let is_number = typed.contains(|c: char| c.is_ascii_digit()) && places.len() <= 2;
    let hundredths: u32 = format!("{whole}{places:0<2}").parse().ok().filter(|_| is_number)?;
    Some(f64::from(hundredths) / 100.0).filter(|points| *points <= f64::from(item.points))
}
