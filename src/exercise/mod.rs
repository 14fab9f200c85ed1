//! Exercises: what is to be reached in a run, and with what means.
//!
//! ```text
//! quorum?n=3&r=1&w=1&skip=all                settings, which are locked
//!   &given=5ms.write.A.penicillin            what happens by itself
//!   &goal=break.fresh                        it is solved when this is true (`goal.rs`)
//!   &may=read.1                              what may be done, and how often (`budget.rs`)
//!   &do=40ms.read.B                          what somebody has done: this link is the hand-in
//! ```
//!
//! A pattern declares some in its `exercises.txt`. A link names one of them, `exercise=stale-read`,
//! or says all of it itself, with a `task` in somebody's own words.

mod attempt;
mod budget;
mod condition;
mod goal;
pub mod hand_in;
pub mod proof;
pub mod solver;

use crate::link::Link;
use crate::run::trace::Trace;
use condition::Condition;

pub use attempt::{Attempt, Outcome};
pub use budget::{Allowed, Spent, Words, noun};
pub use goal::Goal;

/// The least number of interventions with which an exercise can be solved.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub struct Least {
    /// How many are known to be enough.
    pub count: u32,
    /// Whether every order of events was tried with one less.
    pub proved: bool,
}

/// An exercise.
#[derive(Clone, Debug, PartialEq)]
pub struct Exercise {
    /// Its name in links; empty when a link says all of it itself.
    pub id: String,
    /// Its title.
    pub title: String,
    /// What is to be done.
    pub task: String,
    /// Hints, the vaguest first.
    pub hints: Vec<String>,
    /// Why the solution is one; empty where nobody wrote it down.
    pub solved: String,
    /// What the field calls what was shown.
    pub known: String,
    /// The fewest interventions, where they are known.
    pub least: Option<Least>,
    /// The run before anybody does anything.
    pub start: Link,
    /// What must be true, all of it.
    pub goals: Vec<Goal>,
    /// What may be done.
    pub may: Vec<Allowed>,
    /// What of its link cannot be used.
    pub wrong: Vec<String>,
    /// A way that may solve it: settings and interventions, for the solver alone.
    way: Option<Link>,
    /// Conditions on how the goals are reached.
    conditions: Vec<Condition>,
}

/// What stands in an `exercises.txt` below a heading.
///
/// ```text
/// # stale-read | Open a record without its newest allergy
/// run n=3&r=1&w=1&skip=all&given=…&goal=break.fresh&may=read.1
/// need one-way | the reason that is shown otherwise       optional, see `condition.rs`
/// task The network is split, and …
/// hint R + W is 2. How many clinics have both?
/// solved The read asked …
/// known stale read
/// least 1
/// like n=5&given=… | The network … | do=40ms.read.D
/// ```
///
/// A `like` line is the same exercise again, for more practice. It says what differs in `run`; then
/// the task, if that has other words; then a way that solves it, as a link says what was done. The
/// way is for the [`solver`], which finds only short ones by itself.
struct Declared<'t> {
    id: &'t str,
    title: &'t str,
    lines: Vec<(&'t str, &'t str)>,
}

impl<'t> Declared<'t> {
    fn all(text: &'t str) -> Vec<Declared<'t>> {
        let mut all: Vec<Declared<'t>> = Vec::new();
        for line in text.lines().map(str::trim).filter(|line| !line.is_empty()) {
            if let Some((id, title)) = line.strip_prefix("# ").and_then(|it| it.split_once(" | ")) {
                all.push(Declared { id, title, lines: Vec::new() });
            } else if let (Some(last), Some(pair)) = (all.last_mut(), line.split_once(' ')) {
                last.lines.push(pair);
            }
        }
        all
    }

    fn every(&self, name: &str) -> impl Iterator<Item = &'t str> {
        self.lines.iter().filter(move |(word, _)| *word == name).map(|(_, text)| *text)
    }

    fn one(&self, name: &str) -> &'t str {
        self.every(name).next().unwrap_or_default()
    }

    /// The `like` line of this variant, and its seed: the lines take turns, each time with another.
    fn like(&self, variant: u32) -> Option<(&'t str, usize)> {
        let likes: Vec<&str> = self.every("like").collect();
        let turn = variant.checked_sub(1)? as usize;
        Some((*likes.get(turn % likes.len().max(1))?, 2 + turn / likes.len()))
    }

    /// The exercise, or one like it.
    fn exercise(&self, pattern: &str, variant: Option<u32>) -> Exercise {
        let run = |query: &str| Link::parse(&format!("{pattern}?{query}"));
        let mut link = run(self.one("run"));
        let (mut task, mut way) = (self.one("task"), None);
        if let Some((like, seed)) = variant.and_then(|number| self.like(number)) {
            let mut parts = like.split('|').map(str::trim);
            let mut part = || parts.next().filter(|part| !part.is_empty());
            let like = run(part().unwrap_or_default());
            task = part().unwrap_or(task);
            way = part().map(run);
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
        let least = self.one("least");
        let count = least.split(' ').next().and_then(|count| count.parse().ok());
        let least = count.map(|count| Least { count, proved: least.ends_with("proved") });
        let par = way.as_ref().map(|way| way.acts.len() as u32).or(count);
        let mut said = Exercise::said(&link);
        for line in self.every("need") {
            match Condition::parse(line, par) {
                Some(condition) => said.conditions.push(condition),
                None => said.wrong.push(format!("“{line}” is not a valid condition")),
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
            hints: self.every("hint").map(str::to_string).collect(),
            solved: self.one("solved").to_string(),
            known: self.one("known").to_string(),
            // Of another run it is not known.
            least: least.filter(|_| variant.is_none()),
            way,
            ..said
        }
    }
}

/// The exercises that a pattern declares in `text`.
pub fn declared(pattern: &str, text: &str) -> Vec<Exercise> {
    Declared::all(text).iter().map(|one| one.exercise(pattern, None)).collect()
}

/// The one of them that is called `id`; `stale-read.7` is the seventh that is like `stale-read`.
pub fn named(pattern: &str, text: &str, id: &str) -> Option<Exercise> {
    let (name, variant) = match id.split_once('.') {
        Some((name, number)) => (name, Some(number.parse::<u32>().ok().filter(|it| *it > 0)?)),
        None => (id, None),
    };
    let all = Declared::all(text);
    let one = all.iter().find(|one| one.id == name)?;
    (variant.is_none() || one.every("like").next().is_some())
        .then(|| one.exercise(pattern, variant))
}

/// Whether there are more like the exercise of this name.
pub fn has_more(text: &str, id: &str) -> bool {
    let name = id.split('.').next().unwrap_or_default();
    let all = Declared::all(text);
    all.iter().any(|one| one.id == name && one.every("like").next().is_some())
}

impl Exercise {
    /// What `link` says of an exercise by itself.
    pub fn said(link: &Link) -> Exercise {
        let read = |text: &Option<String>| -> Vec<String> {
            let parts = text.iter().flat_map(|text| text.split('~'));
            parts.map(str::trim).filter(|part| !part.is_empty()).map(str::to_string).collect()
        };
        let (mut goals, mut may, mut wrong) = (Vec::new(), Vec::new(), Vec::new());
        for text in read(&link.goal) {
            match Goal::read(&text) {
                Ok(goal) => goals.push(goal),
                Err(why) => wrong.push(why),
            }
        }
        for text in read(&link.may) {
            match Allowed::read(&text) {
                Ok(one) => may.push(one),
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
        for (name, was) in may.iter().flat_map(Allowed::settings) {
            if let Some(was) = was {
                start = start.with_param(name, Some(was));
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
            way: None,
            conditions: Vec::new(),
        }
    }

    /// Whether a link says all of it itself.
    pub fn is_own(&self) -> bool {
        self.id.is_empty()
    }

    /// Whether the task is to find the fewest interventions. That number is then its answer, and
    /// must not be shown before it is solved.
    pub fn asks_for_fewest(&self) -> bool {
        self.conditions.iter().any(Condition::is_fewest)
    }

    /// The run of `link`, which says what somebody has done: the exercise decides the rest. What
    /// was changed and is locked stays, so that it can be told.
    pub fn run(&self, link: &Link) -> Link {
        let mut run = self.start.clone();
        for (name, value) in &link.params {
            run = run.with_param(name, Some(value));
        }
        if !link.skips.is_empty() {
            run.skips.clone_from(&link.skips);
        }
        run.acts.clone_from(&link.acts);
        // Who did all of it by hand has done what is given, too.
        if link.exercise.is_none() && link.given.is_empty() {
            for given in &self.start.given {
                if let Some(at) = run.acts.iter().position(|act| act == given) {
                    run.acts.remove(at);
                }
            }
        }
        let (exercise, goal, may, task) = match self.is_own() {
            true => (None, link.goal.clone(), link.may.clone(), link.task.clone()),
            false => (Some(self.id.clone()), None, None, None),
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

    /// The same link without what its exercise says: as short as it can be handed in.
    pub fn brief(&self, link: &Link) -> Link {
        if self.is_own() {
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

    /// What has come of the run of `link` so far.
    pub fn judge(&self, link: &Link, trace: &Trace, words: &Words<'_>) -> Attempt {
        let spent = self.spent(link, words).with(budget::repaired(self, trace));
        let complaint = trace.complaints.first().map(|it| format!("not understood: {it}"));
        let outcome =
            Outcome { metrics: &trace.metrics, verdicts: &trace.verdicts, end: trace.end };
        attempt::attempt(self, spent, complaint, &outcome, trace.statements())
            .checked(self, || trace)
    }
}
