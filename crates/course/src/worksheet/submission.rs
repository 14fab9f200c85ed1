//! Reads and writes a hand-in: a link that holds a student's ID, name and answers to a worksheet. A
//! missing ID prevents handing in. A solution to another student's variant does not count as an
//! answer. An unsolved attempt is handed in, but its item is not done.
//!
//! A hand-in does not say whether its answers are correct. The grader replays each solution against
//! the lecturer's copy of the worksheet, so a student gains nothing by editing the link.

use super::fields::{Field, clean, excerpt, link_text};
use super::limits::{
    HAND_IN_BYTES_MAX, ITEMS_MAX, OPTIONS_MAX, TEXT_CHARS_MAX, TITLE_CHARS_MAX, too_large, too_long,
};
use super::link_format::{self, HAND_IN, Query};
use super::{Problem, Worksheet};
use crate::exercise::assignment::{DEFAULT_ID_LABEL, normalize_labeled_id};
use lesson::link::Link;

/// The position in the link of an unsolved attempt. It only tells the page that the item is not
/// done yet: the grader replays the link like any other.
const ATTEMPT_AT: &str = "end";

/// The answer to one item.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub enum Answer {
    /// No answer.
    #[default]
    Blank,
    /// The student has reached the end of the chapter or run, or has ticked "I have seen it".
    Seen,
    /// The student's solution to an exercise, or their last attempt at one: the same link that they
    /// would hand in for that exercise alone.
    Solution(Box<Link>),
    /// The index of the chosen option.
    Choice(usize),
    /// A free-text answer.
    Text(String),
}

impl Answer {
    /// Whether there is no answer. A text that contains only whitespace counts as no answer.
    pub fn is_blank(&self) -> bool {
        match self {
            Answer::Blank => true,
            Answer::Text(text) => clean(text).is_empty(),
            _ => false,
        }
    }

    /// Creates the answer for a run that does not solve its exercise.
    pub fn attempt(link: Link) -> Answer {
        Answer::Solution(Box::new(Link { cursor_event: Some(ATTEMPT_AT.to_string()), ..link }))
    }

    /// Whether this answer was made by [`Answer::attempt`].
    pub fn is_attempt(&self) -> bool {
        matches!(self, Answer::Solution(link) if link.cursor_event.as_deref() == Some(ATTEMPT_AT))
    }

    fn field(&self) -> Field {
        match self {
            Answer::Seen => ("seen", "1".to_string()),
            Answer::Solution(link) => ("solution", link_text(link)),
            Answer::Choice(at) => ("chose", (at + 1).to_string()),
            Answer::Text(text) if !self.is_blank() => ("wrote", clean(text)),
            Answer::Text(_) | Answer::Blank => ("blank", "1".to_string()),
        }
    }

    fn read(name: &str, value: &str) -> Result<Answer, String> {
        Ok(match name {
            "blank" => Answer::Blank,
            "seen" => Answer::Seen,
            "solution" => Answer::Solution(Box::new(Link::parse(value))),
            "chose" => {
                let number = value.parse().ok().filter(|it| (1..=OPTIONS_MAX).contains(it));
                let why = || format!("{} is not the number of an option", excerpt(value));
                Answer::Choice(number.ok_or_else(why)? - 1)
            }
            "wrote" => Answer::Text(clean(value)),
            _ => return Err(format!("{} is not a field of a hand-in", excerpt(name))),
        })
    }
}

/// A student's work on a worksheet.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Submission {
    /// The [fingerprint](Worksheet::fingerprint) of the worksheet.
    pub worksheet_fingerprint: String,
    /// The student ID, as the student entered it. Use
    /// [`normalize_id`](crate::exercise::assignment::normalize_id) before comparing it.
    pub student_id: String,
    /// The student's name. May be empty.
    pub name: String,
    /// One answer for each item, in the worksheet's order.
    pub answers: Vec<Answer>,
}

impl Submission {
    /// Creates a submission to `sheet` in which nothing is answered.
    pub fn new(sheet: &Worksheet) -> Submission {
        let answers = vec![Answer::Blank; sheet.items.len()];
        Submission { worksheet_fingerprint: sheet.fingerprint(), answers, ..Submission::default() }
    }

    /// Whether `text` contains the start of a worksheet's hand-in.
    pub fn is_link(text: &str) -> bool {
        link_format::starts_with_field(text, HAND_IN)
    }

    /// Parses a hand-in, or a text that contains one, and checks it against the limits.
    pub fn from_link(text: &str) -> Result<Submission, String> {
        link_format::check_size(text, "hand-in")?;
        let submission = Submission::from_draft(text)?;
        match submission.problems().first() {
            Some(problem) => Err(problem.to_string()),
            None => Ok(submission),
        }
    }

    /// Parses a hand-in without checking it against the limits, so the student ID may be missing
    /// and answers may be too long.
    pub fn from_draft(text: &str) -> Result<Submission, String> {
        let Query { fields, end } = link_format::read(text, HAND_IN, "hand-in")?;
        let mut submission = Submission::default();
        for (name, value) in &fields {
            match name.as_str() {
                "sheet" => submission.worksheet_fingerprint = clean(value),
                "id" => submission.student_id = clean(value),
                "name" => submission.name = clean(value),
                _ if submission.answers.len() == ITEMS_MAX => {
                    return Err(format!("a hand-in can have {ITEMS_MAX} answers"));
                }
                _ => submission.answers.push(Answer::read(name, value)?),
            }
        }
        if submission.worksheet_fingerprint.is_empty() || !end.starts_with(&submission.end()) {
            return Err("a part of the hand-in's link is missing".to_string());
        }
        Ok(submission)
    }

    /// Returns the hand-in, `/worksheet?hand-in=1&…`.
    pub fn to_link(&self) -> String {
        let about = [
            ("sheet", &self.worksheet_fingerprint),
            ("id", &self.student_id),
            ("name", &self.name),
        ];
        let about = about.into_iter().map(|(name, text)| (name, clean(text)));
        let fields: Vec<Field> = about.chain(self.answers.iter().map(Answer::field)).collect();
        link_format::write(HAND_IN, &fields, &self.end())
    }

    /// Returns the value of the link's `end` field: the number of answers, padded to two digits.
    /// The parser uses it to detect a link that was cut short.
    fn end(&self) -> String {
        format!("{:02}", self.answers.len())
    }

    /// Whether this submission answers `sheet`.
    pub fn is_for(&self, sheet: &Worksheet) -> bool {
        self.worksheet_fingerprint == sheet.fingerprint() && self.answers.len() == sheet.items.len()
    }

    /// Whether the item at index `at` of `sheet` has an answer. An unsolved attempt does not count,
    /// and neither does a solution to a different exercise, such as another student's variant.
    pub fn has_answered(&self, sheet: &Worksheet, at: usize) -> bool {
        self.own_answer(sheet, at).is_some_and(|answer| !answer.is_attempt())
    }

    /// Whether the exercise at index `at` of `sheet` has an unsolved attempt.
    pub fn has_attempted(&self, sheet: &Worksheet, at: usize) -> bool {
        self.own_answer(sheet, at).is_some_and(Answer::is_attempt)
    }

    fn own_answer(&self, sheet: &Worksheet, at: usize) -> Option<&Answer> {
        let item = sheet.items.get(at)?;
        self.answers.get(at).filter(|answer| match answer {
            Answer::Solution(link) => item.is_attempted_by(link, &self.student_id),
            answer => !answer.is_blank(),
        })
    }

    /// Stores the answer to the item at index `at` of `sheet`. An attempt never replaces a
    /// solution.
    pub fn record(&mut self, sheet: &Worksheet, at: usize, answer: Answer) {
        if !(answer.is_attempt() && self.has_answered(sheet, at)) {
            self.answers[at] = answer;
        }
    }

    /// Returns the problems that prevent handing this in. Unanswered items are not a problem.
    pub fn problems(&self) -> Vec<Problem> {
        self.problems_with_id_label(DEFAULT_ID_LABEL)
    }

    /// Like [`Submission::problems`], but refers to the student ID as `label`.
    pub fn problems_with_id_label(&self, label: &str) -> Vec<Problem> {
        let id_error = normalize_labeled_id(&self.student_id, label).err();
        let about = [id_error, too_long("the name", &self.name, TITLE_CHARS_MAX)];
        let mut all: Vec<Problem> = about.into_iter().flatten().map(Problem::new).collect();
        for (at, answer) in self.answers.iter().enumerate() {
            if let Answer::Text(text) = answer {
                let why = too_long("the answer", text, TEXT_CHARS_MAX);
                all.extend(why.map(|why| Problem::new(why).in_item(at)));
            }
        }
        if all.is_empty() {
            let why = too_large("the hand-in", &self.to_link(), HAND_IN_BYTES_MAX);
            all.extend(why.map(Problem::new));
        }
        all
    }
}
