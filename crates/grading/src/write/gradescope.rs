//! Exports one student's grades as the `results.json` of a Gradescope autograder. The result of
//! a multiple-choice question is hidden from the student until the grades are published.
//!
//! See <https://gradescope-autograders.readthedocs.io/en/latest/specs/>.

use crate::{Grade, Gradebook, Status};
use course::worksheet::{Item, Kind};
use serde::Serialize;

#[derive(Serialize)]
struct Results<'b> {
    score: f64,
    output: String,
    tests: Vec<Test<'b>>,
    extra_data: Extra<'b>,
}

#[derive(Serialize)]
struct Test<'b> {
    name: &'b str,
    number: String,
    #[serde(skip_serializing_if = "Option::is_none")]
    score: Option<f64>,
    #[serde(skip_serializing_if = "Option::is_none")]
    max_score: Option<u32>,
    #[serde(skip_serializing_if = "Option::is_none")]
    status: Option<&'static str>,
    output: String,
    #[serde(skip_serializing_if = "Option::is_none")]
    visibility: Option<&'static str>,
}

/// Data that Gradescope stores, but does not show to the student.
#[derive(Serialize)]
struct Extra<'b> {
    student_id: &'b str,
    flags: &'b [String],
}

impl Gradebook {
    /// Returns the `results.json` of the student with this index.
    pub fn gradescope(&self, index: usize) -> String {
        self.gradescope_with_comments(index, &[])
    }

    /// Like [`Gradebook::gradescope`], with the lecturer's comment on each item.
    pub fn gradescope_with_comments(&self, index: usize, comments: &[&str]) -> String {
        let student = &self.students[index];
        let mut remarks = student.remarks.clone();
        if student
            .grades
            .iter()
            .any(|it| (it.is_stuck() || it.has_invalid_points) && it.points.is_none())
        {
            remarks.push("Some items could not be graded, so this score is not final.".into());
        }
        let mut results = Results {
            score: student.total(),
            output: remarks.join("\n"),
            tests: self.items.iter().zip(&student.grades).map(test).collect(),
            extra_data: Extra { student_id: &student.id, flags: &student.cheating_flags },
        };
        for (test, comment) in results.tests.iter_mut().zip(comments).filter(|it| !it.1.is_empty())
        {
            test.output.push_str(&format!("\n\nComment: {comment}"));
        }
        serde_json::to_string(&results).unwrap_or_default() + "\n"
    }
}

fn test<'b>(((number, item), grade): (&'b (usize, Item), &Grade)) -> Test<'b> {
    let reason = grade.explanation();
    let lines = [reason.as_str(), &grade.answer].into_iter().filter(|it| !it.is_empty());
    Test {
        name: &item.title,
        number: number.to_string(),
        score: grade.points,
        // Omit the maximum while the lecturer has yet to grade the answer, so that Gradescope does
        // not show it as failed.
        max_score: grade.points.map(|_| item.points),
        status: match grade.status {
            // The lecturer has overridden the points. Omit the status, so that Gradescope derives
            // it from the score.
            _ if grade.overridden_auto_points.is_some() => None,
            Status::Right => Some("passed"),
            Status::Wrong | Status::Missing => Some("failed"),
            Status::Manual => None,
        },
        output: lines.collect::<Vec<_>>().join("\n\n"),
        // Students can upload again, so a visible result would give the right option away.
        visibility: matches!(item.kind, Kind::Choice { .. }).then_some("after_published"),
    }
}
