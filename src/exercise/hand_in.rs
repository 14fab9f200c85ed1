//! Grades a list of hand-ins, given as a CSV export or as pasted lines.
//!
//! ```text
//! Student 1, https://lab.example.edu/#/quorum?exercise=lost-write&do=…       in
//! 1,Student 1,yes,2,,,quorum?exercise=lost-write&do=…                        out
//! ```
//!
//! The grader's copy of the exercise is authoritative. A hand-in contributes only its interventions
//! and the settings that may be changed.

mod header;
mod links;
mod list;

use super::{Exercise, Outcome, Words, attempt, budget};
use crate::export::csv::{BOM, escape};
use crate::lesson::lesson::{ACTS_MAX, AnyLesson};
use crate::lesson::metric::Measured;
use crate::lesson::{Catalog, SortedMap};
use crate::link::{LENGTH_MAX, Link, length};
use crate::run::trace::Actor;
use std::fmt::Write;

pub use list::HandIn;

/// Maximum number of hand-ins that are graded.
pub const LINES_MAX: usize = 10_000;

/// The header row of the CSV output.
pub const HEAD: &str = "line,name,solved,interventions,reason,same_as,link";

/// The result for one hand-in.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Row {
    /// The hand-in's line in the list, from 1.
    pub line: u32,
    /// The student's name: the name columns of a table, or else the text around the link.
    pub name: String,
    /// Whether the exercise is solved.
    pub solved: bool,
    /// Number of interventions used, or `None` if the line has no hand-in.
    pub interventions: Option<u32>,
    /// The reason that the exercise is not solved.
    pub reason: String,
    /// The first earlier line with an identical solution. This suggests copying, but does not prove
    /// it.
    pub same_as: Option<u32>,
    /// The hand-in's link, in its shortest form.
    pub link: String,
}

/// Grades the hand-ins for one exercise.
pub struct Marker {
    exercise: Exercise,
    cast: Vec<Actor>,
    /// Memoized results by run: the number of interventions, and the reason if the run is not a
    /// solution.
    results: SortedMap<String, (u32, Option<String>)>,
    /// The first line with each set of interventions, in whatever order they are listed.
    first_lines: SortedMap<String, u32>,
}

impl Marker {
    /// Creates a grader for the exercise that `link` names or defines. The error is a message for
    /// the user.
    pub fn new(catalog: &Catalog, link: &Link) -> Result<Marker, String> {
        let link = catalog.meant(link.clone());
        let lesson = catalog.get(&link.pattern).ok_or("there is no such pattern")?;
        let exercise = catalog.exercise(&link).ok_or_else(|| match &link.exercise {
            Some(id) => format!("{} has no exercise “{id}”", lesson.about().title),
            None => "the link is of no exercise: it says neither exercise= nor goal=".to_string(),
        })?;
        if let Some(why) = exercise.wrong.first() {
            return Err(format!("the exercise cannot be judged: {why}"));
        }
        let cast = lesson.run_within(&exercise.start, 1).cast;
        Ok(Marker { exercise, cast, results: SortedMap::new(), first_lines: SortedMap::new() })
    }

    /// Returns the exercise being graded.
    pub fn exercise(&self) -> &Exercise {
        &self.exercise
    }

    /// Splits a list into hand-ins, skipping its header and blank rows. Returns at most
    /// [`LINES_MAX`] + 1 of them, so that the caller can tell that a list is too long.
    pub fn read(&self, list: &str) -> Vec<HandIn> {
        list::read(list, &self.cast, LINES_MAX + 1)
    }

    /// Grades a single line; returns `None` for a blank one. For a whole list, use
    /// [`Marker::read`].
    pub fn mark(&mut self, catalog: &Catalog, line: u32, text: &str) -> Option<Row> {
        let hand_in = list::read_one(line, text, &self.cast)?;
        Some(self.mark_hand_in(catalog, &hand_in))
    }

    /// Grades one entry of a list.
    pub fn mark_hand_in(&mut self, catalog: &Catalog, hand_in: &HandIn) -> Row {
        let row = Row {
            line: hand_in.line,
            name: hand_in.name.clone(),
            solved: false,
            interventions: None,
            reason: String::new(),
            same_as: None,
            link: String::new(),
        };
        let parsed = hand_in.links.iter().map(|it| (it, catalog.called_by_name(Link::parse(it))));
        // Reversed, because `max_by_key` returns the last of equally relevant links.
        match parsed.rev().max_by_key(|(_, link)| self.relevance(link)) {
            None => Row { reason: "no link found".to_string(), ..row },
            Some((text, _)) if length(text) > LENGTH_MAX => {
                let reason = format!("the link is longer than {} KB", LENGTH_MAX / 1_024);
                Row { reason, ..row }
            }
            Some((_, link)) => self.grade(catalog, row, &link),
        }
    }

    /// Ranks the links of one entry: a quiz export has one per question, and a student may quote
    /// the link of the task before the solution.
    fn relevance(&self, link: &Link) -> [bool; 4] {
        let Exercise { id, start, .. } = &self.exercise;
        let is_changed = link.params.iter().any(|pair| !start.params.contains(pair));
        [
            link.pattern == start.pattern,
            link.exercise.as_ref().is_none_or(|named| named == id),
            !link.acts.is_empty() || is_changed,
            link.exercise.is_some(),
        ]
    }

    fn grade(&mut self, catalog: &Catalog, row: Row, typed: &Link) -> Row {
        let exercise = &self.exercise;
        let listed = catalog.listed().iter().find(|it| it.about.name == typed.pattern);
        let Some(listed) = listed else {
            return Row { reason: "no link found".to_string(), ..row };
        };
        // Another pattern's engine may not be loaded.
        let is_own = typed.pattern == exercise.start.pattern;
        let Some(lesson) = is_own.then(|| catalog.get(&typed.pattern)).flatten() else {
            return Row { reason: format!("another pattern: {}", listed.about.title), ..row };
        };
        if let Some(id) = typed.exercise.as_ref().filter(|id| **id != exercise.id) {
            return Row { reason: format!("another exercise: {}", brief(id)), ..row };
        }
        let run = Link { at: None, run: None, ..exercise.run(typed) };
        if run.acts.len() > ACTS_MAX {
            let interventions = u32::try_from(run.acts.len()).ok();
            let reason = format!("more than {ACTS_MAX} interventions");
            return Row { interventions, reason, ..row };
        }
        let mut done = run.experiment();
        // The order of simultaneous interventions can change the run, so it is part of the key.
        let key = done.to_string();
        let result = self.results.get(&key).cloned().unwrap_or_else(|| self.run(lesson, &run));
        self.results.insert(key, result.clone());
        let (count, missing) = result;
        crate::lesson::sort_by_key(&mut done.acts, Clone::clone);
        let done = done.to_string();
        let first = self.first_lines.get(&done).copied();
        self.first_lines.insert(done, first.unwrap_or(row.line));
        Row {
            solved: missing.is_none(),
            interventions: Some(count),
            reason: missing.unwrap_or_default(),
            same_as: first.filter(|_| count > 0),
            link: self.exercise.brief(&run).address().trim_start_matches('/').to_string(),
            ..row
        }
    }

    /// Returns the number of interventions used, and the reason if `link` is not a solution.
    fn run(&self, lesson: &dyn AnyLesson, link: &Link) -> (u32, Option<String>) {
        // One event is enough to get the nodes and the link's errors.
        let start = lesson.run_within(link, 1);
        let params = lesson.params();
        let commands = lesson.commands(&params.resolve(&link.params).0);
        let words = Words { params: &params, commands: &commands, cast: &start.cast };
        let spent = self.exercise.spent(link, &words);
        let complaint = start.complaints.first().map(|it| format!("not understood: {it}"));
        if let Some(reason) = complaint.as_ref().or(spent.refused.first()) {
            return (spent.count, Some(reason.clone()));
        }
        let repairs = |text: &String| budget::repairs(text);
        let repaired = || budget::repaired(&self.exercise, &lesson.run(link));
        let refused = link.acts.iter().any(repairs).then(repaired);
        let Measured { metrics, verdicts, end } = lesson.measure(link);
        let outcome = Outcome { metrics: &metrics, verdicts: &verdicts, end };
        let spent = spent.with(refused.flatten());
        let attempt = attempt::attempt(&self.exercise, spent, None, &outcome, lesson.statements());
        let attempt = attempt.checked(&self.exercise, || lesson.run(link));
        (attempt.spent.count, attempt.missing)
    }
}

fn brief(text: &str) -> String {
    text.chars().take(40).collect()
}

/// Escapes a CSV field. Text that a spreadsheet would evaluate as a formula gets a leading
/// apostrophe.
pub fn cell(text: &str) -> String {
    escape(text)
}

/// Returns the rows as a CSV file, which starts with a byte order mark.
pub fn csv(rows: &[Row]) -> String {
    let mut out = format!("{BOM}{HEAD}\n");
    let number = |it: Option<u32>| it.map_or_else(String::new, |it| it.to_string());
    for row in rows {
        let Row { line, name, solved, interventions, reason, same_as, link } = row;
        let solved = if *solved { "yes" } else { "no" };
        let (used, same) = (number(*interventions), number(*same_as));
        let [name, reason, link] = [name, reason, link].map(|text| cell(text));
        // Writing to a String cannot fail.
        let _ = writeln!(out, "{line},{name},{solved},{used},{reason},{same},{link}");
    }
    out
}
