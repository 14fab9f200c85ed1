//! Saves downloads such as `grades.csv`. Their contents come from
//! `crates/grading/src/`.

use super::{Grading, Msg, State};
use crate::browser::window;
use crate::clipboard::copy;
use crate::owner::tab;
use crate::save::{blob, download, save_text, status_message};
use grading::marking::{MarkedGradebook, Marks};
use grading::{FilledClassList, Grader};
use saved_work::ownership::Work;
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
    pub(super) fn save(&mut self, ctx: &Context<Self>, export: Export) {
        const JSON: &str = "application/json";
        if let Export::Marking = export {
            const NAME: &str = "marking.json";
            let saved = blob(JSON, &self.desk.marking.to_file()).and_then(|it| download(NAME, &it));
            if saved.is_ok() {
                tab().report_exported(&Work::Marking);
            }
            self.status = Some((Place::Form, status_message(NAME, saved.is_ok())));
        }
        let State::Done(grader, marked) = &self.state else { return };
        let (book, marks) = (&marked.book, &self.desk.marking.marks);
        let with_points = |at: usize| feedback(grader, marked, marks, at, None);
        let notices = grader.feedback_notices(book, &self.targets(grader), &with_points);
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
            Export::Import => match grader.filled_list(book, &self.targets(grader), &with_points) {
                Ok(FilledClassList { csv, second_csv, .. }) => {
                    let first = save_text("import.csv", "text/csv", &csv);
                    let second = second_csv.map(|it| save_text("import-2.csv", "text/csv", &it));
                    (Place::Import, [first].into_iter().chain(second).collect::<Vec<_>>().join(" "))
                }
                Err(why) => (Place::Import, format!("Nothing was saved: {why}.")),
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
