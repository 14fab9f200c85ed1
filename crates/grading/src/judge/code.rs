//! Grades the code that students hand in for a challenge, from the results of tests that the
//! grader's caller runs. Equal code is tested once. `compare/` looks for copied code.

use super::entry::{Attempt, Entry};
use super::exercise::Judgment;
use crate::list::{HandIn, List};
use crate::task::Task;
use crate::{Grade, Status};
use course::catalog::Catalog;
use course::challenge::{self, Tested};
use course::worksheet::{Answer, Submission};
use lesson::link::Link;
use sim::sorted::SortedMap;

/// The columns that the table with one row per hand-in gains for a challenge.
pub(crate) const COLUMNS: [&str; 4] = ["costs", "failure", "extra_verdict", "extra_failure"];

/// Returns an error if `link` names a challenge or a test that does not exist.
pub(crate) fn check_name(catalog: &Catalog, link: &Link) -> Result<(), String> {
    challenge::check_test(link)?;
    let Some(link) = challenge::without_code(link) else { return Ok(()) };
    let lesson = catalog.get(&link.pattern).ok_or("there is no such pattern")?;
    let complaint = lesson.params().resolve(&link.params).1.into_iter().next();
    complaint.map_or(Ok(()), |why| Err(format!("there is no such challenge: {why}")))
}

fn address(link: &Link) -> String {
    link.to_url_safe().trim_start_matches('/').to_string()
}

impl Task {
    /// Returns the name of the challenge, if the task is one.
    pub(crate) fn challenge(&self) -> Option<&str> {
        challenge::name(self.item.link().filter(|_| self.defect.is_none())?)
    }

    /// Whether `link` opens this task's challenge.
    pub(super) fn is_challenge_of(&self, link: &Link) -> bool {
        self.challenge().is_some_and(|name| challenge::name(link) == Some(name))
    }

    /// Returns the code in `link` with this task's test, if `link` is a hand-in for its challenge.
    fn program(&self, link: &Link) -> Option<Link> {
        let code = challenge::hand_in(link).filter(|link| self.is_challenge_of(link))?;
        Some(challenge::with_test_of(code, self.item.link()?))
    }

    /// Grades the first of `links` whose code has passed, could not be tested, or else has failed.
    pub(super) fn grade_code(&self, hand_in: &HandIn, links: &[Link]) -> (Grade, Judgment) {
        let own = links.iter().filter(|link| self.is_challenge_of(link));
        let own: Vec<Link> = own.filter_map(challenge::hand_in).collect();
        let result = |link: &Link| self.tests.get(challenge::code(link)?);
        let passing = own.iter().find(|link| result(link).is_some_and(|it| it.has_passed));
        let untested = || own.iter().find(|link| result(link).is_some_and(Tested::is_ungraded));
        let link = passing.or_else(untested).or(own.first());
        let tested = link.and_then(result);
        let (status, verdict) = match (link, tested) {
            (_, Some(it)) if it.has_passed => (Status::Right, it.verdict.as_str()),
            (_, Some(it)) if it.is_ungraded() => (Status::Manual, it.verdict.as_str()),
            (_, Some(it)) => (Status::Wrong, it.verdict.as_str()),
            (Some(_), None) => (Status::Manual, "The code has not been tested."),
            (None, None) => (Status::Wrong, "There is no link with code for this challenge."),
        };
        let mut judgment = Judgment::without_run(hand_in, verdict);
        judgment.row.solved = status == Status::Right;
        judgment.row.link = link.map(address).unwrap_or_default();
        let reason = format!("{verdict} {}", tested.map_or("", |it| &it.costs));
        let shown = tested.and_then(|it| it.failure.as_ref()).or(link);
        let grade = Grade {
            link: shown.map(address).unwrap_or_default(),
            ..Grade::new(status, &self.item, hand_in.line, reason.trim_end())
        };
        (if status == Status::Manual { grade.held(&self.item, verdict) } else { grade }, judgment)
    }

    fn tested(&self, attempt: &Attempt) -> Option<&Tested> {
        // Parsing the link is slow, and only a challenge has tests.
        self.challenge()?;
        self.tests.get(challenge::code(&Link::parse(&attempt.judgment.as_ref()?.row.link))?)
    }

    /// Stores the result for one of the [`programs`], if that is for this task.
    pub(crate) fn record_test(&mut self, link: &Link, tested: &Tested) {
        let is_own = self.program(link).as_ref() == Some(link);
        if let Some(code) = challenge::code(link).filter(|_| is_own) {
            self.tests.insert(code.to_string(), tested.clone());
        }
    }

    /// Returns each passing program that `entry` has for this task, which has this `index`.
    pub(crate) fn passing_code<'t>(
        &'t self,
        index: usize,
        entry: &Entry,
    ) -> impl Iterator<Item = &'t Tested> {
        let passes = move |it: &&Attempt| it.task == index && it.grade.status == Status::Right;
        entry.attempts.iter().filter(passes).filter_map(|it| self.tested(it))
    }

    /// Returns the cells of [`COLUMNS`].
    pub(crate) fn code_cells(&self, attempt: &Attempt) -> [String; 4] {
        let Some(tested) = self.tested(attempt) else { return Default::default() };
        let failure = |it: &Tested| it.failure.as_ref().map(address).unwrap_or_default();
        let extra = tested.extra.clone().unwrap_or_default();
        [tested.costs.clone(), failure(tested), extra.verdict.clone(), failure(&extra)]
    }
}

/// Returns the distinct programs in `list`, each as a link with only a challenge, code and the
/// lecturer's test.
pub(crate) fn programs(list: &List, tasks: &[Task]) -> Vec<Link> {
    if tasks.iter().all(|task| task.challenge().is_none()) {
        return Vec::new();
    }
    let mut programs = SortedMap::new();
    for found in list.hand_ins.iter().flat_map(|hand_in| &hand_in.links) {
        for link in solutions(&found.text) {
            for program in tasks.iter().filter_map(|task| task.program(&link)) {
                programs.insert(program.to_string(), program);
            }
        }
    }
    programs.into_values().collect()
}

/// Returns the remark on passing code that fails with the lecturer's extra seeds.
pub(super) fn extra_seeds_remark(tested: &Tested) -> Option<String> {
    let extra = tested.extra.as_ref()?;
    let link = address(extra.failure.as_ref()?);
    Some(format!("Extra seeds, which cost no points: {} {link}", extra.verdict))
}

/// Returns the solutions in a worksheet's hand-in, or else the link `text` itself.
fn solutions(text: &str) -> Vec<Link> {
    if !Submission::is_link(text) {
        return vec![Link::parse(text)];
    }
    let answers = Submission::from_link(text).map(|it| it.answers).unwrap_or_default();
    let link = |answer| if let Answer::Solution(link) = answer { Some(*link) } else { None };
    answers.into_iter().filter_map(link).collect()
}
