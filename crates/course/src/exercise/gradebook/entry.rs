//! Grades one row of the class list, and remarks on links to the wrong exercise or worksheet. A
//! worksheet hand-in gets no points if it was made for a classmate's student ID. With `--student`,
//! every ID but the given one counts as a classmate's. `points.rs` awards the points for each
//! answer.
//!
//! A row is called an entry, and can contain two kinds of link. One kind solves a single exercise,
//! and the other holds the answers to a whole worksheet.

use super::id_owners::Ownership;
use super::{Grade, Grader, Ids, Status};
use crate::catalog::Catalog;
use crate::challenge::{self, Tested};
use crate::exercise::assignment::normalize_id;
use crate::exercise::hand_in::identity::Identity;
use crate::exercise::hand_in::uploaded::Held;
use crate::exercise::hand_in::{HandIn, Judge, Judgment, claimed_id};
use crate::worksheet::{self, Answer, Item, Submission};
use lesson::link::Link;
use sim::sorted::SortedMap;

const DAMAGED: &str = "The hand-in's link is damaged.";
const FOREIGN: &str = "The hand-in answers another worksheet, or another version of it. Grade it \
    with the worksheet that the student got.";
const UNRELATED: &str = "The hand-in has links, but none to the work that is being graded.";

/// A worksheet item that can earn points: an exercise or a question.
pub(super) struct Task {
    /// The item's number in the worksheet, from 1.
    pub(super) number: usize,
    pub(super) item: Item,
    /// The judge, if the item is an exercise.
    pub(super) judge: Option<Judge>,
    /// A sentence that says why the worksheet's item cannot be graded for anybody.
    pub(super) defect: Option<String>,
    /// The result for each packed code, if the item is a challenge.
    pub(super) tests: SortedMap<String, Tested>,
}

/// One answer to one task.
pub(super) struct Attempt {
    /// The index of the task.
    pub(super) task: usize,
    /// The index, among the entry's links, of the worksheet hand-in that contains this answer.
    /// `None` if the answer is a separate link to an exercise.
    pub(super) submission: Option<usize>,
    pub(super) grade: Grade,
    pub(super) judgment: Option<Judgment>,
}

/// The grading results for one entry of the list of hand-ins.
pub(super) struct Entry {
    /// The index that `Grader::students` assigns to the student. A student may have several
    /// entries.
    pub(super) student: usize,
    pub(super) identity: Identity,
    /// The student's name, taken from the list of hand-ins or else from the worksheet hand-in.
    pub(super) name: String,
    /// The student ID that the worksheet hand-in states, if the entry has such a hand-in.
    pub(super) claim: Option<String>,
    pub(super) attempts: Vec<Attempt>,
    /// The tasks that a damaged link or an unread file may answer.
    pub(super) held: Vec<Held>,
    pub(super) remarks: Vec<String>,
    pub(super) flags: Vec<String>,
    /// The line, in the list, of another hand-in that this one may be copied from.
    pub(super) copy_of: Option<u32>,
    /// For each flagged answer, the indexes of its task and of the entry that it resembles.
    pub(super) similar: Vec<(usize, usize)>,
}

impl Entry {
    fn has_answer(&self) -> bool {
        self.attempts.iter().any(|it| it.submission.is_some() || it.grade.status != Status::Missing)
    }

    /// Leaves each of the `count` tasks ungraded, unless the student has an answer to it.
    fn hold(&mut self, count: usize, reason: &'static str) {
        self.held.extend((0..count).map(|task| Held { task, reason }));
    }
}

/// Returns the normalized student ID that the link `text` states. The link may be a worksheet
/// hand-in, or a link to a student's variant of an exercise.
pub(super) fn claimed_student_id(text: &str) -> Option<String> {
    if Submission::is_link(text) {
        return normalize_id(&Submission::from_link(text).ok()?.student_id).ok();
    }
    claimed_id(text)
}

impl Grader {
    /// Grades the next entry of the list of hand-ins.
    pub(super) fn judge(&mut self, catalog: &Catalog) {
        let hand_in = self.list.hand_ins[self.entries.len()].clone();
        let identity = hand_in.identity(&claimed_student_id);
        let count = self.students.len();
        let mut entry = Entry {
            student: *self.students.entry(identity.key.clone()).or_insert(count),
            identity,
            name: self.list.name_of(&hand_in),
            claim: None,
            attempts: Vec::new(),
            held: hand_in.file.as_ref().map(|it| it.held.clone()).unwrap_or_default(),
            remarks: hand_in.file.as_ref().map(|it| it.remarks.clone()).unwrap_or_default(),
            flags: Vec::new(),
            copy_of: None,
            similar: Vec::new(),
        };
        if let Some(reason) = hand_in.doubt {
            entry.hold(self.tasks.len(), reason);
        }
        let mut links = Vec::new();
        for (at, link) in hand_in.links.iter().enumerate() {
            // Skip repeated links. A learning platform may export a link twice, as its target and
            // as its label.
            if hand_in.links[..at].iter().any(|it| it.text == link.text) {
                continue;
            }
            if !Submission::is_link(&link.text) {
                let judges = || self.tasks.iter().filter_map(|task| task.judge.as_ref());
                links.push(
                    link.parse(catalog, |it| judges().any(|judge| judge.understands(catalog, it))),
                );
            } else if let Err(why) = self.judge_submission(catalog, &hand_in, at, &mut entry) {
                let place = self.hand_in_location(hand_in.line);
                entry.remarks.push(format!("The hand-in in {place} is not graded: {why}."));
                let is_damaged = Submission::from_link(&link.text).is_err();
                entry.hold(self.tasks.len(), if is_damaged { DAMAGED } else { FOREIGN });
            }
        }
        if hand_in.links.is_empty() && hand_in.has_other_url {
            entry.remarks.push(format!(
                "{} has an address that is not a link to a run. If it is a shortened link, \
                 open it and put the full one into the list.",
                self.place_as_subject(hand_in.line)
            ));
            entry.hold(self.tasks.len(), "The hand-in's address is not a link to a run.");
        }
        let has_links = !links.is_empty();
        self.judge_links(catalog, &hand_in, links, &mut entry);
        if has_links && !entry.has_answer() {
            entry.hold(self.tasks.len(), UNRELATED);
        }
        self.entries.push(entry);
    }

    /// Grades each link as a hand-in for the exercise that it resembles most.
    fn judge_links(
        &mut self,
        catalog: &Catalog,
        hand_in: &HandIn,
        links: Vec<Link>,
        entry: &mut Entry,
    ) {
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
                    let place = self.place_as_subject(hand_in.line);
                    entry.remarks.extend(stray_remark(catalog, &link, &place));
                    // If only one exercise is being graded, judge the link anyway. The results then
                    // have a row for each hand-in, which must say why it was rejected.
                    by_task[0].extend(self.plan.is_single().then_some(link));
                }
            }
        }
        let is_single = self.plan.is_single();
        for (at, links) in by_task.into_iter().enumerate() {
            let task = &mut self.tasks[at];
            let is_handed_in =
                task.judge.iter().any(|judge| links.iter().any(|it| judge.accepts(it)))
                    || links.iter().any(|it| task.is_challenge_of(it));
            if is_handed_in || is_single {
                let (mut grade, mut judgment) =
                    task.grade_safely(catalog, hand_in, links, entry.identity.id.as_deref());
                if !is_handed_in {
                    grade = task.missing_grade();
                    if let Some(judgment) = judgment.as_mut().filter(|_| !entry.held.is_empty()) {
                        let remarks = Some(entry.remarks.join(" ")).filter(|it| !it.is_empty());
                        judgment.row.reason = remarks.unwrap_or(entry.held[0].reason.to_string());
                    }
                }
                entry.attempts.push(Attempt { task: at, submission: None, grade, judgment });
            }
        }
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
        let ownership = if self.checks_ids {
            self.owners.ownership(&claim, &entry.identity.key)
        } else {
            Ownership::Own
        };
        // A hand-in may state an ID that is not in the list. That is suspicious if only one
        // student's work is graded: the ID may belong to a classmate, and there are no other rows
        // that could rule this out.
        let may_be_copy = match ownership {
            Ownership::Own => false,
            Ownership::Unlisted => matches!(self.ids, Ids::Student(_)),
            Ownership::Foreign(_) | Ownership::Contested(_) => true,
        };
        let refusal = match &entry.identity.id {
            Some(id) => {
                format!("No points: the hand-in was made for the ID “{claim}”, not for “{id}”.")
            }
            None => "No points: the list has no valid student ID in this row.".to_string(),
        };
        if entry.name.is_empty() && !may_be_copy {
            entry.name.clone_from(&submission.name);
        }
        for (at, task) in self.tasks.iter_mut().enumerate() {
            let (mut grade, mut judgment) = match &submission.answers[task.number - 1] {
                Answer::Solution(link) => {
                    let link = catalog.resolve_alias((**link).clone());
                    task.grade_safely(catalog, hand_in, vec![link], Some(&claim))
                }
                answer => (task.grade_answer(answer, hand_in.line), None),
            };
            let is_other_variant = ownership == Ownership::Unlisted && task.item.is_per_student();
            if may_be_copy {
                (grade, judgment) = (task.refuse(grade, hand_in.line, &refusal), None);
            } else if is_other_variant && grade.status == Status::Right {
                let why = format!("{refusal} It solves the variant of “{claim}”.");
                grade = task.refuse(grade, hand_in.line, &why);
            }
            entry.attempts.push(Attempt { task: at, submission: Some(index), grade, judgment });
        }
        entry.claim = Some(claim);
        Ok(())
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
