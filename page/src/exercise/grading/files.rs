//! Takes in the files that were read, which may be hand-ins, a worksheet or a saved marking, and
//! saves downloads such as `grades.csv`. Their contents come from
//! `crates/course/src/exercise/gradebook/`.

use super::form::Choice;
use super::uploads::too_large;
use super::{Grading, Msg, Question, State};
use crate::browser::window;
use crate::clipboard::copy;
use crate::save::save_text;
use crate::text::capitalize;
use course::exercise::gradebook::marking::{Attachment, MarkedGradebook, Marking, Marks};
use course::exercise::gradebook::{BYTES_MAX, Grader};
use course::worksheet::Worksheet;
use yew::prelude::*;

/// Something that can be saved or copied. A number is the index of a student.
#[derive(Copy, Clone)]
pub enum Export {
    /// The whole marking, which can be opened again.
    Marking,
    /// One row per student.
    Students,
    /// One row per hand-in.
    HandIns,
    /// One row per student, with the feedback in one cell.
    AllFeedback,
    /// The class list, with results in its own columns.
    Import,
    Gradescope(usize),
    Feedback(usize),
    CopyFeedback(usize),
}

/// The part of the page that shows a status message.
#[derive(Copy, Clone, PartialEq, Eq)]
pub enum Place {
    Form,
    Table,
    Import,
    Details,
}

impl Grading {
    /// Takes in `files`. One that cannot be used is an error, but does not hold up the others.
    pub(super) fn take(
        &mut self,
        ctx: &Context<Self>,
        choice: Choice,
        files: Vec<Attachment>,
    ) -> Result<(), String> {
        if files.is_empty() {
            return Err("there are no files to read in what you chose".to_string());
        }
        let (mut result, mut inputs, mut opened) = (Ok(()), self.desk.marking.inputs.clone(), None);
        for file in files {
            // A folder holds students' uploads, which must not replace the lecturer's work.
            let (name, is_loose) = (&file.path, !file.path.contains('/'));
            match &file.text {
                Err(why) if is_loose => result = Err(format!("“{name}” was not opened: {why}")),
                Ok(text) if is_loose && (choice == Choice::Marking || Marking::is_file(text)) => {
                    match Marking::from_file(text) {
                        Ok(marking) => opened = Some((name.clone(), marking)),
                        Err(why) => result = Err(format!("“{name}” was not opened: {why}")),
                    }
                }
                Ok(text) if is_loose && Worksheet::is_file(text) => {
                    inputs.worksheet_or_links = text.to_string()
                }
                _ => inputs.attach(file),
            }
        }
        if inputs.size() > BYTES_MAX {
            return Err(too_large());
        }
        self.change(|it| *it = inputs);
        if let Some((name, marking)) = opened {
            if self.desk.marking.is_empty() || self.desk.marking == marking {
                self.replace(ctx, marking);
            } else {
                self.question = Some(Question::Open(name, Box::new(marking)));
            }
        }
        result
    }

    pub(super) fn save(&mut self, ctx: &Context<Self>, export: Export) {
        const JSON: &str = "application/json";
        if let Export::Marking = export {
            let status = save_text("marking.json", JSON, &self.desk.marking.to_file());
            self.status = Some((Place::Form, status));
        }
        let State::Done(grader, marked) = &self.state else { return };
        let (book, marks) = (&marked.book, &self.desk.marking.marks);
        let notices = grader.feedback_notices(book, &self.targets(grader));
        let feedback = |at: usize| feedback(grader, marked, marks, at, notices[at]);
        self.status = Some(match export {
            Export::Marking => return,
            Export::Students => {
                (Place::Table, save_text("grades.csv", "text/csv", &marked.csv(marks)))
            }
            Export::HandIns => {
                let table = grader.hand_ins_csv().unwrap_or_default();
                (Place::Table, save_text("marks.csv", "text/csv", &table))
            }
            Export::AllFeedback => {
                let table = book.feedback_csv(&notices, &feedback);
                (Place::Table, save_text("feedback.csv", "text/csv", &table))
            }
            Export::Import => match grader.filled_list(book, &self.targets(grader), &feedback) {
                Ok(filled) => (Place::Import, save_text("import.csv", "text/csv", &filled.csv)),
                Err(why) => (Place::Import, format!("{}.", capitalize(&why))),
            },
            Export::Gradescope(at) => {
                let results = book.gradescope_with_comments(at, &marked.comments(marks, at));
                (Place::Details, save_text("results.json", JSON, &results))
            }
            Export::Feedback(at) => {
                let name = book.students[at].feedback_file();
                (Place::Details, save_text(&name, "text/plain", &feedback(at)))
            }
            Export::CopyFeedback(at) => {
                return copy(&feedback(at), ctx.link().callback(Msg::Copied));
            }
        });
    }

    /// Returns the status message of the last download, if it belongs in `place`.
    pub(super) fn status_of(&self, place: Place) -> &str {
        self.status.as_ref().filter(|it| it.0 == place).map_or("", |it| &it.1)
    }
}

/// Returns the feedback for the student with index `at`, with links into this site.
pub(super) fn feedback(
    grader: &Grader,
    marked: &MarkedGradebook,
    marks: &Marks,
    at: usize,
    notice: Option<&str>,
) -> String {
    let address = window().location().href().unwrap_or_default();
    let site = address.split('#').next().unwrap_or_default();
    marked.book.feedback_with_notice(notice, at, &marked.comments(marks, at), grader.title(), site)
}
