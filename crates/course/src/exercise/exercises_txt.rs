//! Parses a pattern's `exercises.txt`, which declares its built-in exercises. Also builds the
//! numbered practice variants for "Another one like this", and chooses their seeds.

use super::condition::Condition;
use super::{Exercise, Par, assignment};
use lesson::link::Link;

/// One section of an `exercises.txt`, which declares one exercise. For example:
///
/// ```text
/// # stale-read | Open a record without its newest allergy
/// run n=3&r=1&w=1&skip=all&given=…&goal=break.fresh&may=read.1
/// need one-way | Cut each connection in one direction only.
/// task The network is split, and …
/// hint R + W is 2. How many clinics have both?
/// solved The read asked …
/// known stale read
/// least 1
/// like n=5&given=… | The network … | do=40ms.read.D
/// ```
///
/// The heading has the exercise's id and title. Every other line starts with a keyword:
///
/// - `run`: the exercise's link, without the pattern's name.
/// - `need`: an optional condition, and the reason that is shown if it is not met (see
///   `condition.rs`).
/// - `task` and `hint`: the instructions for the learner, and a hint.
/// - `solved`: an explanation of why the solution works.
/// - `known`: the standard term for what the solution demonstrates.
/// - `least`: the number of interventions in the best known solution, followed by `proved` if a
///   proof shows that fewer are not enough.
/// - `solution`: an optional solution, in link syntax.
///
/// A `like` line declares a variant for more practice. It has three parts, separated by `|`. The
/// first lists the parameters that differ from `run`. The second is the task, if its wording
/// differs. The third is a solution in link syntax. That solution is for the
/// [`solver`](super::solver), whose own search finds only short solutions.
///
/// The lines `vary`, `let` and `assign` declare an [`assignment`], which gives each student a
/// different variant. If those variants are unfit for grading, a `practice` line says why.
pub(super) struct Section<'t> {
    pub(super) id: &'t str,
    pub(super) title: &'t str,
    pub(super) lines: Vec<(&'t str, &'t str)>,
}

impl<'t> Section<'t> {
    fn all(text: &'t str) -> impl Iterator<Item = Section<'t>> {
        let heading = |line: &'t str| line.strip_prefix("# ")?.split_once(" | ");
        let mut rest = text.lines().map(str::trim).peekable();
        std::iter::from_fn(move || {
            let (id, title) = rest.find_map(heading)?;
            let own = std::iter::from_fn(|| rest.next_if(|line| heading(line).is_none()));
            Some(Section { id, title, lines: own.filter_map(|it| it.split_once(' ')).collect() })
        })
    }

    pub(super) fn find(text: &'t str, name: &str) -> Option<Section<'t>> {
        Section::all(text).find(|one| one.id == name)
    }

    pub(super) fn values(&self, name: &str) -> impl Iterator<Item = &'t str> {
        self.lines.iter().filter(move |(keyword, _)| *keyword == name).map(|(_, text)| *text)
    }

    pub(super) fn value(&self, name: &str) -> &'t str {
        self.values(name).next().unwrap_or_default()
    }

    /// Returns the `like` line and the seed of practice variant number `variant`, counted from 1.
    /// The variants cycle through the `like` lines, with a new seed in each cycle.
    fn like(&self, variant: u32) -> Option<(&'t str, usize)> {
        let likes: Vec<&str> = self.values("like").collect();
        let index = variant.checked_sub(1)? as usize;
        Some((*likes.get(index % likes.len().max(1))?, 2 + index / likes.len()))
    }

    /// Builds the exercise, or the given variant of it.
    pub(super) fn exercise(&self, pattern: &str, variant: Option<u32>) -> Exercise {
        let run = |query: &str| Link::parse(&format!("{pattern}?{query}"));
        let mut link = run(self.value("run"));
        let (mut task, mut solution) =
            (self.value("task"), self.values("solution").next().map(run));
        if let Some((like, seed)) = variant.and_then(|number| self.like(number)) {
            let mut parts = like.split('|').map(str::trim);
            let mut part = || parts.next().filter(|part| !part.is_empty());
            let like = run(part().unwrap_or_default());
            task = part().unwrap_or(task);
            solution = part().map(run);
            for (name, value) in &like.params {
                link = link.with_param(name, Some(value));
            }
            if !like.given_interventions.is_empty() {
                link.given_interventions = like.given_interventions;
            }
            if !like.skipped_lines.is_empty() {
                link.skipped_lines = like.skipped_lines;
            }
            link.goal = like.goal.or(link.goal);
            link.budget = like.budget.or(link.budget);
            link = link.with_param("seed", Some(&seed.to_string()));
        }
        let least = self.value("least");
        let fewest_interventions = least
            .split(' ')
            .next()
            .and_then(|fewest_interventions| fewest_interventions.parse().ok());
        let least = fewest_interventions.map(|fewest_interventions| Par {
            fewest_interventions,
            proved: least.ends_with("proved"),
        });
        let par = solution
            .as_ref()
            .map(|solution| solution.interventions.len() as u32)
            .or(fewest_interventions);
        let mut exercise = Exercise::from_link(&link);
        for line in self.values("need") {
            match Condition::parse(line, par) {
                Some(condition) => exercise.conditions.push(condition),
                None => {
                    exercise.definition_errors.push(format!("“{line}” is not a valid condition"))
                }
            }
        }
        let id = match variant {
            Some(number) => format!("{}.{number}", self.id),
            None => self.id.to_string(),
        };
        Exercise {
            id,
            title: self.title.to_string(),
            task: task.to_string(),
            hints: self.values("hint").map(str::to_string).collect(),
            solution_explanation: self.value("solved").to_string(),
            standard_term: self.value("known").to_string(),
            // `least` was determined for the original exercise, so it does not apply to a variant.
            par: least.filter(|_| variant.is_none()),
            solution,
            ..exercise
        }
    }
}

/// Parses the exercises that a pattern declares in `text`.
pub fn parse_all(pattern: &str, text: &str) -> Vec<Exercise> {
    Section::all(text).map(|one| one.exercise(pattern, None)).collect()
}

/// Returns the exercise in `text` with this `id`. `stale-read.7` is variant 7 of `stale-read`.
/// See [`assignment`] for the ids of students' variants.
pub fn named(pattern: &str, text: &str, id: &str) -> Option<Exercise> {
    if assignment::is_assignment(id) || assignment::student_of(id).is_some() {
        return assignment::named(pattern, text, id);
    }
    let (name, variant) = match id.split_once('.') {
        Some((name, number)) => (name, Some(number.parse::<u32>().ok().filter(|it| *it > 0)?)),
        None => (id, None),
    };
    let one = Section::find(text, name)?;
    (variant.is_none() || one.values("like").next().is_some())
        .then(|| one.exercise(pattern, variant))
}

/// Whether the exercise `id` has practice variants, which `like` lines in `text` declare.
pub fn has_practice_variants(text: &str, id: &str) -> bool {
    let one = Section::find(text, assignment::base_name(id));
    one.is_some_and(|one| one.values("like").next().is_some())
}
