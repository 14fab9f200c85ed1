//! Exercises: goals to reach in a run, with a budget of interventions.
//!
//! An exercise can be written as one link, shown here with one part on each line:
//!
//! ```text
//! quorum?n=3&r=1&w=1&skip=all                settings, which are locked
//!   &given=5ms.write.A.penicillin            interventions that the exercise provides
//!   &goal=break.fresh                        the goals (`goal.rs`)
//!   &may=read.1                              the allowed interventions (`budget.rs`)
//!   &do=40ms.read.B                          the learner's answer; this link is the hand-in
//! ```
//!
//! A pattern declares its built-in exercises in `exercises.txt`. A link can name one of them, as in
//! `exercise=stale-read`. Or it can define a custom exercise inline, as above, with the
//! instructions in `task=`. An [`assignment`] gives each student a variant of a built-in exercise.

pub(crate) mod altered;
pub mod assignment;
mod attempt;
mod budget;
mod condition;
mod goal;
pub(crate) mod goal_text;
pub mod gradebook;
pub mod hand_in;
pub mod proof;
pub mod solver;

use crate::link::Link;
use crate::run::trace::Trace;
use condition::Condition;

pub use altered::Altered;
pub use attempt::{Attempt, Outcome};
pub(crate) use budget::is_repair;
pub use budget::{Allowed, Spent, Vocabulary, noun};
pub use goal::Goal;
pub use goal_text::describe_goals;

#[doc(hidden)]
pub use crate::compat::renamed::exercise::*;

/// The par of an exercise: the fewest interventions known to solve it.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub struct Par {
    /// Number of interventions in the best known solution.
    pub count: u32,
    /// Whether a [`proof`] shows that one fewer is not enough.
    pub proved: bool,
}

/// An exercise.
#[derive(Clone, Debug, PartialEq)]
pub struct Exercise {
    /// The id in links. Empty for a custom exercise.
    pub id: String,
    /// The title.
    pub title: String,
    /// The instructions for the learner.
    pub task: String,
    /// Hints, the vaguest first.
    pub hints: Vec<String>,
    /// An explanation of why the solution works. May be empty.
    pub solved: String,
    /// The standard term for what the solution demonstrates, such as "stale read".
    pub known: String,
    /// The fewest interventions that solve the exercise, if known.
    pub least: Option<Par>,
    /// The run before the learner intervenes.
    pub start: Link,
    /// The goals, all of which must be reached.
    pub goals: Vec<Goal>,
    /// The budget of allowed interventions.
    pub may: Vec<Allowed>,
    /// Errors in the exercise's definition.
    pub wrong: Vec<String>,
    /// A candidate solution (settings and interventions), for the solver and for tests.
    solution: Option<Link>,
    /// Conditions on how the goals are reached.
    conditions: Vec<Condition>,
}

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
/// - `least`: the number of interventions in the best known solution.
///
/// A `like` line declares a variant for more practice. It has three parts, separated by `|`. The
/// first lists the parameters that differ from `run`. The second is the task, if its wording
/// differs. The third is a solution in link syntax. That solution is for the [`solver`], whose own
/// search finds only short solutions.
///
/// The lines `vary`, `let`, `assign` and `practice` declare the variants of an [`assignment`].
struct Section<'t> {
    id: &'t str,
    title: &'t str,
    lines: Vec<(&'t str, &'t str)>,
}

impl<'t> Section<'t> {
    fn all(text: &'t str) -> Vec<Section<'t>> {
        let mut all: Vec<Section<'t>> = Vec::new();
        for line in text.lines().map(str::trim).filter(|line| !line.is_empty()) {
            if let Some((id, title)) = line.strip_prefix("# ").and_then(|it| it.split_once(" | ")) {
                all.push(Section { id, title, lines: Vec::new() });
            } else if let (Some(last), Some(pair)) = (all.last_mut(), line.split_once(' ')) {
                last.lines.push(pair);
            }
        }
        all
    }

    fn find(text: &'t str, name: &str) -> Option<Section<'t>> {
        Section::all(text).into_iter().find(|one| one.id == name)
    }

    fn values(&self, name: &str) -> impl Iterator<Item = &'t str> {
        self.lines.iter().filter(move |(keyword, _)| *keyword == name).map(|(_, text)| *text)
    }

    fn value(&self, name: &str) -> &'t str {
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
    fn exercise(&self, pattern: &str, variant: Option<u32>) -> Exercise {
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
            if !like.given.is_empty() {
                link.given = like.given;
            }
            if !like.skips.is_empty() {
                link.skips = like.skips;
            }
            link.goal = like.goal.or(link.goal);
            link.may = like.may.or(link.may);
            link = link.with_param("seed", Some(&seed.to_string()));
        }
        let least = self.value("least");
        let count = least.split(' ').next().and_then(|count| count.parse().ok());
        let least = count.map(|count| Par { count, proved: least.ends_with("proved") });
        let par = solution.as_ref().map(|solution| solution.acts.len() as u32).or(count);
        let mut exercise = Exercise::from_link(&link);
        for line in self.values("need") {
            match Condition::parse(line, par) {
                Some(condition) => exercise.conditions.push(condition),
                None => exercise.wrong.push(format!("“{line}” is not a valid condition")),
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
            solved: self.value("solved").to_string(),
            known: self.value("known").to_string(),
            // `least` was determined for the original exercise, so it does not apply to a variant.
            least: least.filter(|_| variant.is_none()),
            solution,
            ..exercise
        }
    }
}

/// Parses the exercises that a pattern declares in `text`.
pub fn declared(pattern: &str, text: &str) -> Vec<Exercise> {
    Section::all(text).iter().map(|one| one.exercise(pattern, None)).collect()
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

impl Exercise {
    /// Parses the custom exercise that `link` defines inline.
    pub fn from_link(link: &Link) -> Exercise {
        let read = |text: &Option<String>| -> Vec<String> {
            let parts = text.iter().flat_map(|text| text.split('~'));
            parts.map(str::trim).filter(|part| !part.is_empty()).map(str::to_string).collect()
        };
        let (mut goals, mut may, mut wrong) = (Vec::new(), Vec::new(), Vec::new());
        for text in read(&altered::goal_without_record(link)) {
            match Goal::read(&text) {
                Ok(goal) => goals.push(goal),
                Err(why) => wrong.push(why),
            }
        }
        for text in read(&link.may) {
            match Allowed::read(&text) {
                Ok(allowed) => may.push(allowed),
                Err(why) => wrong.push(why),
            }
        }
        if goals.is_empty() && wrong.is_empty() {
            wrong.push("it has no goal".to_string());
        }
        let mut start = Link {
            pattern: link.pattern.clone(),
            params: link.params.clone(),
            given: link.given.clone(),
            skips: link.skips.clone(),
            ..Link::default()
        };
        for (name, original) in may.iter().flat_map(Allowed::settings) {
            if let Some(original) = original {
                start = start.with_param(name, Some(original));
            }
        }
        Exercise {
            id: String::new(),
            title: String::new(),
            task: link.task.clone().unwrap_or_default(),
            hints: Vec::new(),
            solved: String::new(),
            known: String::new(),
            least: None,
            start,
            goals,
            may,
            wrong,
            solution: None,
            conditions: Vec::new(),
        }
    }

    /// Whether this is a custom exercise, defined entirely by a link.
    pub fn is_custom(&self) -> bool {
        self.id.is_empty()
    }

    /// Whether the task is to solve the exercise with as few interventions as possible. That number
    /// is then part of the answer, so it must not be shown before the exercise is solved.
    pub fn asks_for_fewest(&self) -> bool {
        self.conditions.iter().any(Condition::is_fewest)
    }

    /// Returns the link to run: the exercise's start, plus the learner's changes from `link`.
    /// Changes to locked settings are kept, so that they can be reported.
    pub fn run(&self, link: &Link) -> Link {
        let mut run = self.start.clone();
        for (name, value) in &link.params {
            run = run.with_param(name, Some(value));
        }
        if !link.skips.is_empty() {
            run.skips.clone_from(&link.skips);
        }
        run.acts.clone_from(&link.acts);
        // If the link was made outside the exercise, its `do=` list also contains the interventions
        // that the exercise provides (`given`). Remove them from that list, so that they are not
        // applied twice.
        if link.exercise.is_none() && link.given.is_empty() {
            for given in &self.start.given {
                if let Some(at) = run.acts.iter().position(|act| act == given) {
                    run.acts.remove(at);
                }
            }
        }
        let (exercise, goal, may, task) = match self.is_custom() {
            true => (None, link.goal.clone(), link.may.clone(), link.task.clone()),
            false => (Some(self.id.clone()), self.altered_by(link).record(), None, None),
        };
        Link {
            exercise,
            goal,
            may,
            task,
            notes: link.notes.clone(),
            at: link.at.clone(),
            select: link.select.clone(),
            with: link.with.clone(),
            cut: link.cut.clone(),
            clocks: link.clocks.clone(),
            embed: link.embed.clone(),
            run: link.run.clone(),
            ..run
        }
    }

    /// Returns `link` without the parts that the exercise implies: the shortest form of a hand-in.
    pub fn brief(&self, link: &Link) -> Link {
        if self.is_custom() {
            return link.clone();
        }
        let mut brief = link.clone();
        brief.params.retain(|pair| !self.start.params.contains(pair));
        brief.given.clear();
        if brief.skips == self.start.skips {
            brief.skips.clear();
        }
        brief
    }

    /// Grades the attempt `link`, whose run is `trace`.
    pub fn judge(&self, link: &Link, trace: &Trace, vocabulary: &Vocabulary<'_>) -> Attempt {
        let spent =
            self.spent(link, vocabulary).with_violation(budget::forbidden_repair(self, trace));
        let complaint = trace.complaints.first().map(|it| format!("not understood: {it}"));
        let outcome =
            Outcome { metrics: &trace.metrics, verdicts: &trace.verdicts, end: trace.end };
        attempt::attempt(self, spent, complaint, &outcome, trace.statements())
            .check_conditions(self, || trace)
    }
}
