//! Judges a submitted link by replaying it against the lecturer's exercise, or the student's
//! variant of it. Also finds identical solutions (`same_as`). The rejection messages are here, such
//! as "no link found", "another exercise" and "made for the practice exercise".

use super::result_row::Row;
use super::solution::{Solution, event_times};
use crate::list::HandIn;
use crate::list::identity::is_same_id;
use course::catalog::Catalog;
use course::exercise::assignment::{
    base_name, is_assignment, normalize_id, student_of, variant_id,
};
use course::exercise::{AlteredParts, Exercise, Vocabulary, reached_limit};
use lesson::AnyLesson;
use lesson::link::intervention::canonicalize;
use lesson::link::{LENGTH_MAX, Link, TOO_LONG_PARAM};
use lesson::run::limits::INTERVENTIONS_MAX;
use lesson::run::trace::{NodeInfo, Trace};
use sim::sorted::{SortedMap, sort_by_key};
use std::cell::RefCell;
use std::rc::Rc;

/// Number of practice variants that `Judge::cast` samples for node names. It samples as many
/// per-student variants.
const CAST_SAMPLES: u32 = 12;

pub(crate) const NO_LINK: &str = "no link found";

/// The result for one link.
#[derive(Clone, Debug)]
pub(crate) struct Judgment {
    pub(crate) row: Row,
    /// Whether `row` has a verdict, as opposed to the reason why there is none.
    pub(crate) is_judged: bool,
    pub(crate) altered: AlteredParts,
    /// The student ID in the link, if it is not the ID of the student who handed the link in.
    pub(crate) made_for: Option<String>,
    /// The student's choices, if the link could be run.
    pub(crate) solution: Option<Rc<Solution>>,
}

impl Judgment {
    /// Returns the result for an entry that was not run, for this `reason`.
    pub(crate) fn without_run(hand_in: &HandIn, reason: &str) -> Judgment {
        let row = Row {
            line: hand_in.line,
            name: hand_in.name.clone(),
            solved: false,
            interventions: None,
            reason: reason.to_string(),
            duplicate_of_line: None,
            link: String::new(),
        };
        let altered = AlteredParts::default();
        Judgment { row, is_judged: false, altered, made_for: None, solution: None }
    }
}

/// The reason that a link is not run.
struct Refusal {
    reason: String,
    /// Whether the link is certainly no solution, as opposed to damaged or of unknown origin.
    is_judged: bool,
}

impl Refusal {
    fn certain(reason: String) -> Refusal {
        Refusal { reason, is_judged: true }
    }

    fn uncertain(reason: impl Into<String>) -> Refusal {
        Refusal { reason: reason.into(), is_judged: false }
    }
}

/// The result of one run.
#[derive(Clone)]
struct Outcome {
    /// Number of interventions that the student used.
    count: u32,
    /// The reason that the run is not a solution.
    failure: Option<String>,
    /// Whether the link has no errors, and the run reached no limit.
    is_judged: bool,
    solution: Option<Rc<Solution>>,
}

/// The run of a variant without any intervention.
struct Baseline {
    event_times: Vec<u64>,
    is_solved: bool,
}

/// Judges the hand-ins for one exercise.
pub(crate) struct Judge {
    pub(crate) exercise: Exercise,
    /// The lecturer's link.
    definition: Link,
    lesson: &'static dyn AnyLesson,
    /// Memoized results, keyed by the variant's id and the parts of the link that determine the
    /// run.
    outcomes: SortedMap<String, Outcome>,
    /// Memoized baselines, keyed by the link of the variant's initial run.
    baselines: RefCell<SortedMap<String, Rc<Baseline>>>,
    /// For each distinct solution, the line of the first hand-in that has it. The order in which a
    /// link lists its interventions is ignored.
    first_lines: SortedMap<String, u32>,
}

impl Judge {
    /// Creates a judge of the exercise that `link` names or defines.
    pub(crate) fn new(catalog: &Catalog, link: &Link) -> Result<Judge, String> {
        let link = catalog.resolve_alias(link.clone());
        let lesson = catalog.get(&link.pattern).ok_or("there is no such pattern")?;
        let link = Link {
            given_interventions: canonical(lesson, &link, &link.given_interventions),
            ..link
        };
        let exercise = catalog.exercise(&link).ok_or_else(|| match &link.exercise {
            Some(id) => format!("{} has no exercise “{}”", lesson.about().title, truncated(id)),
            None => "the link is not an exercise: it has neither exercise= nor goal=".to_string(),
        })?;
        if let Some(why) = exercise.definition_errors.first() {
            return Err(format!("the exercise cannot be judged: {why}"));
        }
        Ok(Judge {
            exercise,
            definition: link,
            lesson,
            outcomes: SortedMap::new(),
            baselines: RefCell::default(),
            first_lines: SortedMap::new(),
        })
    }

    /// Returns the nodes that hand-ins may name. It includes those of sampled variants, because a
    /// variant may have more nodes than the original exercise.
    pub(crate) fn cast(&self, catalog: &Catalog) -> Vec<NodeInfo> {
        let name = base_name(&self.exercise.id);
        let numbers = (1..=CAST_SAMPLES).filter(|_| !name.is_empty());
        let ids =
            numbers.flat_map(|it| [format!("{name}.{it}"), variant_id(name, &it.to_string())]);
        let variants = ids.filter_map(|id| self.exercise_by_id(catalog, id));
        let mut cast = self.lesson.run_within(&self.exercise.start, 1).cast;
        for info in variants.flat_map(|it| self.lesson.run_within(&it.start, 1).cast) {
            if cast.iter().all(|known| known.code != info.code) {
                cast.push(info);
            }
        }
        cast
    }

    /// Whether `link` may be a hand-in for this exercise.
    pub(crate) fn accepts(&self, link: &Link) -> bool {
        link.pattern == self.exercise.start.pattern
            && link.exercise.as_deref().is_none_or(|id| self.covers(id))
    }

    /// Whether `link` is a hand-in for this exercise, and has no errors.
    pub(crate) fn understands(&self, catalog: &Catalog, link: &Link) -> bool {
        self.accepts(link) && link.interventions.len() <= INTERVENTIONS_MAX && {
            let named = link.exercise.clone().and_then(|id| self.exercise_by_id(catalog, id));
            let run = named.as_ref().unwrap_or(&self.exercise).attempt_link(link);
            self.lesson.run_within(&run, 1).complaints.is_empty()
        }
    }

    /// Whether the settings and interventions of `work` solve `variant`.
    pub(crate) fn solves_variant(&self, work: &Link, variant: &Exercise) -> bool {
        self.run(variant, &variant.attempt_link(work)).failure.is_none()
    }

    /// Whether the exercise `id` is this one, or a variant of it.
    fn covers(&self, id: &str) -> bool {
        let own = self.exercise.id.as_str();
        own == id
            || !own.is_empty() && base_name(id) == own.strip_suffix(".assigned").unwrap_or(own)
    }

    /// Returns a score for how closely `link` resembles this exercise. It decides which exercise a
    /// link belongs to when several of the same pattern are graded.
    pub(crate) fn similarity(&self, link: &Link) -> usize {
        let Exercise { id, start, .. } = &self.exercise;
        let is_given = |intervention: &String| {
            link.given_interventions.contains(intervention)
                || link.interventions.contains(intervention)
        };
        let signals = [
            link.exercise.as_ref() == Some(id),
            link.exercise.as_deref().and_then(student_of).is_some() && is_assignment(id),
            link.exercise.is_some() != self.exercise.is_custom(),
            link.goal.is_some() && link.goal == self.definition.goal,
            link.budget.is_some() && link.budget == self.definition.budget,
            link.task.is_some() && link.task == self.definition.task,
            start.given_interventions.iter().all(is_given),
            start.params.iter().all(|pair| link.params.contains(pair)),
        ];
        signals.into_iter().filter(|it| *it).count()
    }

    /// Whether `link` may be the start of a link to this exercise, with a part of its name.
    pub(crate) fn starts_with(&self, link: &Link) -> bool {
        let Exercise { id, start, .. } = &self.exercise;
        match &link.exercise {
            Some(part) => link.pattern == start.pattern && id.starts_with(part.as_str()),
            None => !link.pattern.is_empty() && start.pattern.starts_with(&link.pattern),
        }
    }

    /// Whether `link` has an intervention or a changed setting, unlike the task's own link.
    pub(crate) fn has_choices(&self, link: &Link) -> bool {
        !link.interventions.is_empty()
            || link.params.iter().any(|pair| !self.exercise.start.params.contains(pair))
    }

    /// Returns those of an entry's `links` that may be its solution, the likeliest first. A quiz
    /// export has a link for each question, and a student may quote the task's link.
    pub(crate) fn candidates(&self, mut links: Vec<Link>) -> Vec<Link> {
        let relevance = |link: &Link| {
            let has_pattern = link.pattern == self.exercise.start.pattern;
            [has_pattern, self.accepts(link), self.has_choices(link)]
        };
        let best = links.iter().map(relevance).max();
        links.retain(|link| Some(relevance(link)) == best);
        sort_by_key(&mut links, |link| link.exercise.is_none());
        links
    }

    /// Grades the link `typed` of an entry. `student` is the ID whose variant it has to solve.
    pub(crate) fn grade(
        &mut self,
        catalog: &Catalog,
        hand_in: &HandIn,
        typed: Link,
        student: Option<&str>,
    ) -> Judgment {
        let mut judgment = Judgment::without_run(hand_in, "");
        match self.variant(catalog, &typed, student) {
            Ok(exercise) => self.judge(&exercise, typed, &mut judgment),
            Err(refusal) => {
                (judgment.row.reason, judgment.is_judged) = (refusal.reason, refusal.is_judged);
                if self.accepts(&typed) && is_assignment(&self.exercise.id) {
                    judgment.row.link = typed.to_url_safe().trim_start_matches('/').to_string();
                }
            }
        }
        judgment
    }

    pub(crate) fn exercise_by_id(&self, catalog: &Catalog, id: String) -> Option<Exercise> {
        catalog.exercise(&Link { exercise: Some(id), ..Link::of(&self.exercise.start.pattern) })
    }

    /// Returns the exercise or variant against which the student's link `typed` is judged.
    fn variant(
        &self,
        catalog: &Catalog,
        typed: &Link,
        student: Option<&str>,
    ) -> Result<Exercise, Refusal> {
        if typed.param(TOO_LONG_PARAM).is_some() {
            let limit = LENGTH_MAX / 1_024;
            return Err(Refusal::uncertain(format!("the link is longer than {limit} KB")));
        }
        // Look up only the other pattern's title, because its engine may not be loaded.
        if typed.pattern != self.exercise.start.pattern {
            let listed = catalog.listed().iter().find(|it| it.about.name == typed.pattern);
            let title = listed.ok_or_else(|| Refusal::uncertain(NO_LINK))?.about.title;
            return Err(Refusal::certain(format!("another pattern: {title}")));
        }
        let (own, named) = (&self.exercise.id, typed.exercise.as_deref());
        let id = match named {
            Some(id) if !self.covers(id) => {
                return Err(Refusal::certain(format!("another exercise: {}", truncated(id))));
            }
            _ if is_assignment(own) => assigned_variant_id(own, named, student)?,
            Some(id) if id != own && !is_assignment(id) => id.to_string(),
            _ => return Ok(self.exercise.clone()),
        };
        let unknown = format!("the exercise has no variant “{}”", truncated(&id));
        self.exercise_by_id(catalog, id).ok_or(Refusal::uncertain(unknown))
    }

    /// Replays the student's link `typed` against `exercise`, and writes the result to `judgment`.
    fn judge(&mut self, exercise: &Exercise, mut typed: Link, judgment: &mut Judgment) {
        if typed.interventions.len().max(typed.given_interventions.len()) > INTERVENTIONS_MAX {
            judgment.row.interventions = u32::try_from(typed.interventions.len()).ok();
            judgment.row.reason = format!("more than {INTERVENTIONS_MAX} interventions");
            judgment.is_judged = true;
            return;
        }
        typed.given_interventions =
            canonical(self.lesson, &exercise.start, &typed.given_interventions);
        let altered = exercise.altered_by(&typed);
        let mut run = Link { cursor_event: None, run: None, ..exercise.attempt_link(&typed) };
        if exercise.is_custom() {
            // The link in the results must open the lecturer's definition of the exercise, not the
            // student's possibly altered one.
            let Link { goal, budget, task, .. } = self.definition.clone();
            let goal = Some(goal.into_iter().chain(altered.record()).collect::<Vec<_>>().join("~"));
            run = Link { goal, budget, task, ..run };
        }
        // Build the memoization key before sorting the interventions, because the order of
        // simultaneous ones can change the run.
        let mut normalized = run.run_inputs();
        let key = format!("{}{normalized}", exercise.id);
        let outcome = self.outcomes.get(&key).cloned().unwrap_or_else(|| self.run(exercise, &run));
        self.outcomes.insert(key, outcome.clone());
        sort_by_key(&mut normalized.interventions, Clone::clone);

        let row = &mut judgment.row;
        let first = self.first_lines.get(&normalized.to_string()).copied();
        self.first_lines.insert(normalized.to_string(), first.unwrap_or(row.line));
        row.solved = outcome.failure.is_none();
        row.interventions = Some(outcome.count);
        row.reason = outcome.failure.unwrap_or_default();
        row.duplicate_of_line = first.filter(|line| outcome.count > 0 && *line != row.line);
        row.link = exercise.hand_in_link(&run).to_url_safe().trim_start_matches('/').to_string();
        judgment.is_judged = outcome.is_judged;
        (judgment.altered, judgment.solution) = (altered, outcome.solution);
    }

    fn run(&self, exercise: &Exercise, link: &Link) -> Outcome {
        // One event is enough to get the nodes and the link's errors.
        let start = self.lesson.run_within(link, 1);
        let params = self.lesson.params();
        let commands = self.lesson.commands(&params.resolve(&link.params).0);
        let vocabulary = Vocabulary { params: &params, commands: &commands, cast: &start.cast };
        let spent = exercise.budget_used(link, &vocabulary);
        let complaint = start.complaints.first().map(|it| format!("not understood: {it}"));
        let is_judged = complaint.is_none();
        if let Some(reason) = complaint.or(spent.violations.into_iter().next()) {
            let failure = Some(reason);
            return Outcome { count: spent.count, failure, is_judged, solution: None };
        }
        let baseline = self.baseline(exercise, &vocabulary);
        let trace = self.lesson.run(link);
        let mut missing = exercise.judge(link, &trace, &vocabulary).unsolved_reason;
        // Reject a practice variant that is solved without any intervention. The lab never offers
        // such a variant, so the student must have edited the link.
        if baseline.is_solved
            && exercise.id != self.exercise.id
            && !is_assignment(&self.exercise.id)
        {
            missing = Some("this variant is already solved at its start".to_string());
        }
        let interventions = link
            .interventions
            .iter()
            .map(|intervention| canonicalize(&commands, &trace.cast, intervention))
            .collect();
        let link = Link { interventions, ..link.clone() };
        let solution = Solution::new(&link, &trace, &exercise.start, &baseline.event_times);
        let solution = Solution { is_solved: missing.is_none(), ..solution };
        let is_judged = trace.complaints.is_empty() && reached_limit(trace.end_reason).is_none();
        let solution = Some(Rc::new(solution));
        Outcome { count: spent.count, failure: missing, is_judged, solution }
    }

    fn baseline(&self, exercise: &Exercise, vocabulary: &Vocabulary<'_>) -> Rc<Baseline> {
        let lesson = self.lesson;
        let derive = || {
            let trace: Trace = lesson.run(&exercise.start);
            let is_solved = exercise.judge(&exercise.start, &trace, vocabulary).is_solved();
            Rc::new(Baseline { event_times: event_times(&trace), is_solved })
        };
        self.baselines.borrow_mut().entry(exercise.start.to_string()).or_insert_with(derive).clone()
    }
}

/// Returns the id of `student`'s variant of `assignment`, an exercise that differs for each
/// student. `named` is the exercise id in the submitted link.
///
/// Fails if `student` is `None`, or if `named` is the practice exercise or another student's
/// variant.
fn assigned_variant_id(
    assignment: &str,
    named: Option<&str>,
    student: Option<&str>,
) -> Result<String, Refusal> {
    let student = student
        .ok_or_else(|| Refusal::uncertain("the list has no valid student ID in this row"))?;
    let Some(named) = named.filter(|id| !is_assignment(id)) else {
        return Ok(variant_id(assignment, student));
    };
    let Some(claim) = student_of(named) else {
        return Err(Refusal::certain(format!(
            "the hand-in was made for the practice exercise, not for the variant of “{student}”"
        )));
    };
    match normalize_id(claim) {
        // Use the ID as the link spells it, because a spreadsheet may have dropped its leading
        // zeros in the list.
        Ok(id) if is_same_id(&id, student) => Ok(variant_id(assignment, &id)),
        _ => Err(Refusal::uncertain(format!(
            "the hand-in was made for the ID “{}”, not for “{student}”",
            truncated(claim)
        ))),
    }
}

/// Returns `interventions` in canonical form, as the page would write them in a run with the
/// settings of `link`.
fn canonical(lesson: &dyn AnyLesson, link: &Link, interventions: &[String]) -> Vec<String> {
    if interventions.is_empty() {
        return Vec::new();
    }
    let cast = lesson.run_within(link, 1).cast;
    let commands = lesson.commands(&lesson.params().resolve(&link.params).0);
    interventions.iter().map(|intervention| canonicalize(&commands, &cast, intervention)).collect()
}

fn truncated(text: &str) -> String {
    text.chars().take(60).collect()
}
