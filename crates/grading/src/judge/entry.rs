//! Grades one row of the class list, and remarks on links to the wrong exercise or worksheet.
//! `identify/id_owners.rs` decides about work for another ID, and `solutions.rs` and `points.rs`
//! award the points for each answer.
//!
//! A row is called an entry, and can contain two kinds of link. One kind solves a single exercise,
//! and the other holds the answers to a whole worksheet.

use super::code::extra_seeds_remark;
use super::exercise::{Judge, Judgment};
use super::solutions::Work;
use crate::identify::Class;
use crate::identify::id_owners::Ownership;
use crate::identify::uploaded::Held;
use crate::links::{FoundLink, LINKS_MAX};
use crate::list::HandIn;
use crate::list::identity::{Identity, is_same_id};
use crate::task::Task;
use crate::{Grade, Ids, Plan, Status};
use course::catalog::Catalog;
use course::challenge;
use course::exercise::assignment::{normalize_id, student_of};
use course::worksheet::{self, Answer, Submission};
use lesson::link::Link;

const DAMAGED: &str = "The hand-in's link is damaged.";
const FOREIGN: &str = "The hand-in answers another worksheet, or another version of it. Grade it \
    with the worksheet that the student got.";
const CUT_OFF: &str = "The hand-in's link seems to be cut off.";
const EMPTY: &str = "The hand-in's link has only the task, without any work. It may be cut off.";
const OTHER_ADDRESS: &str = "The hand-in's address is not a link to a run.";
const TOO_MANY: &str = "The hand-in has so many links that some may be unread.";
const UNRELATED: &str = "The hand-in has links, but none to the work that is being graded.";

/// One answer to one task.
pub(crate) struct Attempt {
    /// The index of the task.
    pub(crate) task: usize,
    /// The index, among the entry's links, of the worksheet hand-in that contains this answer.
    /// `None` if the answer is a separate link to an exercise.
    pub(crate) submission: Option<usize>,
    pub(crate) grade: Grade,
    pub(crate) judgment: Option<Judgment>,
}

/// The grading results for one entry of the list of hand-ins.
pub(crate) struct Entry {
    /// The index of the student's first entry.
    pub(crate) student: usize,
    pub(crate) identity: Identity,
    /// The student's name, taken from the list of hand-ins or else from the worksheet hand-in.
    pub(crate) name: String,
    /// The student ID that the worksheet hand-in states, if the entry has such a hand-in.
    pub(crate) claim: Option<String>,
    pub(crate) attempts: Vec<Attempt>,
    /// The tasks that a damaged link or an unread file may answer.
    pub(crate) held: Vec<Held>,
    /// The tasks that stay ungraded only if the student has neither an answer nor a worksheet.
    pub(crate) doubts: Vec<Held>,
    pub(crate) remarks: Vec<String>,
}

impl Entry {
    fn has_answer(&self) -> bool {
        self.attempts.iter().any(|it| it.submission.is_some() || it.grade.status != Status::Missing)
    }

    /// Returns a reason for which this entry leaves a task without an answer ungraded.
    pub(crate) fn first_hold(&self) -> Option<&'static str> {
        self.held.iter().chain(&self.doubts).next().map(|it| it.reason)
    }
}

/// The judging of one entry.
pub(crate) struct Judging<'j> {
    pub(crate) plan: &'j Plan,
    /// Their judges remember the runs, and the first line with each solution.
    pub(crate) tasks: &'j mut [Task],
    pub(crate) class: &'j Class,
    /// The index of the entry in the class's list.
    pub(crate) at: usize,
}

impl Judging<'_> {
    pub(crate) fn judge(mut self, catalog: &Catalog) -> Entry {
        let hand_in = &self.class.list.hand_ins[self.at];
        let mut entry = Entry {
            student: self.class.owners.entries_beside(self.at)[0],
            identity: hand_in.identity(),
            name: self.class.list.name_of(hand_in),
            claim: None,
            attempts: Vec::new(),
            held: hand_in.file.as_ref().map(|it| it.held.clone()).unwrap_or_default(),
            doubts: Vec::new(),
            remarks: hand_in.file.as_ref().map(|it| it.remarks.clone()).unwrap_or_default(),
        };
        if let Some(reason) = hand_in.doubt {
            entry.held.extend(self.for_all_tasks(reason));
        }
        if hand_in.links.len() >= LINKS_MAX {
            entry.held.extend(self.for_all_tasks(TOO_MANY));
        }
        let mut links = Vec::new();
        for (at, link) in hand_in.links.iter().enumerate() {
            // Skip repeated links. A learning platform may export a link twice, as its target and
            // as its label.
            if hand_in.links[..at].iter().any(|it| it.text == link.text) {
                continue;
            }
            if link.is_submission {
                self.read_submission(catalog, hand_in, at, &mut entry);
            } else {
                links.extend(self.read_link(catalog, link, &mut entry));
            }
        }
        if hand_in.has_other_url {
            self.hold_for_address(hand_in, &mut entry);
        }
        let has_links = !links.is_empty();
        self.judge_links(catalog, hand_in, links, &mut entry);
        if has_links && !entry.has_answer() && entry.doubts.is_empty() {
            entry.doubts.extend(self.for_all_tasks(UNRELATED));
        }
        for (at, task) in self.tasks.iter().enumerate() {
            let remarks = task.passing_code(at, &entry).filter_map(extra_seeds_remark);
            let remarks: Vec<String> =
                remarks.map(|it| self.plan.with_item_number(task.number, &it)).collect();
            entry.remarks.extend(remarks);
        }
        // An attempt is large, and most entries have only one.
        entry.attempts.shrink_to_fit();
        entry
    }

    fn for_all_tasks(&self, reason: &'static str) -> impl Iterator<Item = Held> {
        (0..self.tasks.len()).map(move |task| Held { task, reason })
    }

    /// Whether the student of the entry that is being graded has also handed in a link that starts
    /// with `text`, and is longer.
    fn is_completed(&self, text: &str) -> bool {
        let start = text.trim_end_matches(['.', '…']);
        let entries = self.class.owners.entries_beside(self.at).iter().take(LINKS_MAX);
        let mut links = entries.flat_map(|at| &self.class.list.hand_ins[*at].links);
        links.any(|it| it.text.len() > text.len() && it.text.starts_with(start))
    }

    /// Parses a link to an exercise or a challenge. Returns `None` for a piece of another one.
    fn read_link(&self, catalog: &Catalog, found: &FoundLink, entry: &mut Entry) -> Option<Link> {
        let judges = || self.tasks.iter().filter_map(|task| task.judge.as_ref());
        let is_valid = |link: &Link| judges().any(|judge| judge.understands(catalog, link));
        let link = found.parse(catalog, is_valid);
        if self.is_completed(&found.text) {
            let accepts = |it: &Held| self.tasks[it.task].judge.iter().any(|it| it.accepts(&link));
            let is_piece = judges().any(|it| it.accepts(&link)) && !is_valid(&link);
            entry.doubts.extend(self.for_all_tasks(CUT_OFF).filter(|it| is_piece && accepts(it)));
            return (!is_piece).then_some(link);
        }
        let ends_early = found.text.ends_with(['…', '~']) || found.text.ends_with("...");
        let is_stray = judges().all(|it| !it.accepts(&link));
        for (task, judge) in self.tasks.iter().map(|it| &it.judge).enumerate() {
            let is_cut = |it: &Judge| {
                if is_stray { it.starts_with(&link) } else { ends_early && it.accepts(&link) }
            };
            if judge.as_ref().is_some_and(is_cut) {
                entry.held.push(Held { task, reason: CUT_OFF });
            }
        }
        Some(link)
    }

    /// Grades the worksheet hand-in in `hand_in.links[index]`, or says why it is not graded.
    fn read_submission(
        &mut self,
        catalog: &Catalog,
        hand_in: &HandIn,
        index: usize,
        entry: &mut Entry,
    ) {
        let Err(why) = self.judge_submission(catalog, hand_in, index, entry) else { return };
        let (place, text) = (self.class.hand_in_location(hand_in.line), &hand_in.links[index].text);
        entry.remarks.push(format!("The hand-in in {place} is not graded: {why}."));
        if Submission::from_link(text).is_ok() {
            entry.doubts.extend(self.for_all_tasks(FOREIGN));
        } else if !self.is_completed(text) {
            entry.held.extend(self.for_all_tasks(DAMAGED));
        }
    }

    /// Leaves the tasks ungraded that the address in `hand_in` may lead to.
    fn hold_for_address(&self, hand_in: &HandIn, entry: &mut Entry) {
        // In another column, it is likelier to be a home page or part of a comment.
        let mut cells = hand_in.cells.iter().zip(&self.class.list.columns);
        let is_answer = hand_in.cells.is_empty() && hand_in.links.is_empty()
            || cells.any(|(cell, column)| cell.contains("://") && column.is_for_work());
        if !is_answer && !hand_in.links.is_empty() {
            return;
        }
        entry.remarks.push(format!(
            "{} has an address that is not a link to a run. If it is a shortened link, open it and \
             put the full one into the list.",
            self.class.place_as_subject(hand_in.line)
        ));
        let holds = if is_answer { &mut entry.held } else { &mut entry.doubts };
        holds.extend(self.for_all_tasks(OTHER_ADDRESS));
    }

    /// Grades each link as a hand-in for the exercise that it resembles most.
    fn judge_links(
        &mut self,
        catalog: &Catalog,
        hand_in: &HandIn,
        links: Vec<Link>,
        entry: &mut Entry,
    ) {
        let is_single = self.plan.is_single();
        let by_task = self.sort_by_task(catalog, hand_in, links, entry);
        for (at, links) in by_task.into_iter().enumerate() {
            let task = &self.tasks[at];
            let (is_addressed, has_work) = task.addressed_by(&links);
            if !is_addressed && !is_single {
                continue;
            }
            let links = match &task.judge {
                Some(judge) => judge.candidates(links),
                None => links,
            };
            let works = links.into_iter().map(|link| self.work(task, link, entry)).collect();
            let mut attempt = self.tasks[at].attempt(at, catalog, hand_in, works);
            // An exercise may be solved at its start.
            if !has_work && attempt.grade.status != Status::Right {
                attempt.grade = self.tasks[at].missing_grade();
                entry.doubts.extend(is_addressed.then_some(Held { task: at, reason: EMPTY }));
                if let Some((judgment, why)) = attempt.judgment.as_mut().zip(entry.first_hold()) {
                    let remarks = Some(entry.remarks.join(" ")).filter(|it| !it.is_empty());
                    judgment.row.reason = remarks.unwrap_or(why.to_string());
                }
            }
            entry.attempts.push(attempt);
        }
    }

    /// Returns the links for each task, and remarks on those that fit none.
    fn sort_by_task(
        &self,
        catalog: &Catalog,
        hand_in: &HandIn,
        links: Vec<Link>,
        entry: &mut Entry,
    ) -> Vec<Vec<Link>> {
        let mut by_task = vec![Vec::new(); self.tasks.len()];
        for link in links {
            // A challenge may be graded once with each test.
            let challenges = [true, false].map(|is_first| {
                let has_test = |task: &Task| task.item.uses_legacy_test() == is_first;
                self.tasks.iter().position(|task| task.is_challenge_of(&link) && has_test(task))
            });
            if challenges.iter().any(Option::is_some) {
                challenges.into_iter().flatten().for_each(|at| by_task[at].push(link.clone()));
                continue;
            }
            let judges =
                self.tasks.iter().enumerate().filter_map(|(at, it)| Some((at, it.judge.as_ref()?)));
            // Reversed so that the first task wins a tie, because `max_by_key` returns the last
            // maximum.
            let fitting = judges.rev().filter(|(_, judge)| judge.accepts(&link));
            match fitting.max_by_key(|(_, judge)| judge.similarity(&link)) {
                Some((at, _)) => by_task[at].push(link),
                None => {
                    let place = self.class.place_as_subject(hand_in.line);
                    entry.remarks.extend(stray_remark(catalog, &link, &place));
                    // If only one exercise is being graded, judge the link anyway. The results then
                    // have a row for each hand-in, which must say why it was rejected.
                    by_task[0].extend(self.plan.is_single().then_some(link));
                }
            }
        }
        by_task
    }

    /// Decides whose variant the `link` of the entry that is being graded has to solve.
    fn work(&self, task: &Task, link: Link, entry: &Entry) -> Work {
        let listed = entry.identity.id.as_deref();
        let claim = link.exercise.as_deref().and_then(student_of).map(normalize_id);
        let is_variant = task.judge.as_ref().is_some_and(|it| it.accepts(&link));
        let claim = claim.and_then(Result::ok).filter(|_| is_variant);
        let student = claim.clone().or(entry.identity.id.clone());
        let claim = claim.filter(|_| task.item.is_per_student());
        let problem = claim.and_then(|id| self.class.id_problem(self.at, &id, listed));
        Work { link, student, problem }
    }

    /// Grades the worksheet hand-in in `hand_in.links[index]`. The error says why it is not graded.
    fn judge_submission(
        &mut self,
        catalog: &Catalog,
        hand_in: &HandIn,
        index: usize,
        entry: &mut Entry,
    ) -> Result<(), String> {
        let submission = Submission::from_link(&hand_in.links[index].text)?;
        let fingerprint =
            self.plan.fingerprint.as_ref().ok_or("it answers a worksheet, but none was given")?;
        if submission.worksheet_fingerprint != *fingerprint
            || submission.answers.len() != self.plan.sheet.items.len()
        {
            return Err("it answers another worksheet, or another version of this one".to_string());
        }
        let claim = normalize_id(&submission.student_id)?;
        let (own, listed) = (self.at, entry.identity.id.as_deref());
        let problem = self.class.id_problem(own, &claim, listed).filter(|_| self.class.checks_ids);
        // An ID that is not in the list may be a classmate's if only one student's work is graded,
        // because there are no other rows that could rule this out.
        let may_be_copy = problem.is_some()
            && match self.class.ownership(own, &claim) {
                Ownership::Own => false,
                Ownership::Unlisted => matches!(self.class.ids, Ids::Student(_)),
                Ownership::Foreign(_) | Ownership::Contested(_) => true,
            };
        if entry.name.is_empty() && !may_be_copy {
            entry.name.clone_from(&submission.name);
        }
        for at in 0..self.tasks.len() {
            let task = &self.tasks[at];
            let mut attempt = match &submission.answers[task.number - 1] {
                Answer::Solution(link) => {
                    let mut work = self.work(task, catalog.resolve_alias((**link).clone()), entry);
                    // Only a solution that was made for yet another ID is checked by itself.
                    let inner =
                        work.link.exercise.as_deref().and_then(student_of).map(normalize_id);
                    if inner.and_then(Result::ok).is_none_or(|id| is_same_id(&id, &claim)) {
                        (work.student, work.problem) = (Some(claim.clone()), None);
                    }
                    self.tasks[at].attempt(at, catalog, hand_in, vec![work])
                }
                answer => {
                    let grade = task.grade_answer(answer, hand_in.line);
                    Attempt { task: at, submission: None, grade, judgment: None }
                }
            };
            let task = &self.tasks[at];
            let is_variant = task.item.is_per_student() && attempt.grade.status != Status::Missing;
            if let Some(problem) = problem.as_ref().filter(|_| may_be_copy || is_variant) {
                let grade = Grade { hand_in_line: hand_in.line, ..attempt.grade };
                attempt.grade = problem.apply(grade, &task.item);
                attempt.judgment.take_if(|_| may_be_copy);
            }
            entry.attempts.push(Attempt { submission: Some(index), ..attempt });
        }
        entry.claim = Some(claim);
        Ok(())
    }
}

impl Task {
    /// Returns whether any of `links` opens this task, and whether any has work for it.
    fn addressed_by(&self, links: &[Link]) -> (bool, bool) {
        let accepts = |link: &&Link| {
            self.is_challenge_of(link) || self.judge.as_ref().is_some_and(|it| it.accepts(link))
        };
        let has_work = |link: &Link| match &self.judge {
            Some(judge) => judge.has_choices(link),
            None => challenge::hand_in(link).is_some(),
        };
        let mut own = links.iter().filter(accepts).peekable();
        (own.peek().is_some(), own.any(has_work))
    }
}

/// Returns a remark about a link that fits no task, or `None` if the link names neither a pattern
/// nor a worksheet.
fn stray_remark(catalog: &Catalog, link: &Link, place: &str) -> Option<String> {
    let description = if link.pattern == worksheet::PAGE_NAME {
        "a worksheet's link, not a hand-in".to_string()
    } else if let Some(name) = challenge::name(link) {
        let name: String = name.chars().take(60).collect();
        format!("a link to the challenge “{name}”, which is not being graded")
    } else {
        let title = catalog.listed().iter().find(|it| it.about.name == link.pattern)?.about.title;
        let id = link.exercise.as_ref().map(|id| id.chars().take(60).collect::<String>());
        format!("a link to “{}”, which is not being graded", id.as_deref().unwrap_or(title))
    };
    Some(format!("{place} has {description}."))
}
