//! Writes a student's points and comments as plain text, for the lecturer to return. It has no
//! flags, no answer keys and nothing about classmates.

use super::{Grade, Gradebook, Grader, Status, points_text};
use crate::challenge;
use crate::link::Link;
use export::csv::{prose, table};

impl Gradebook {
    /// Returns a CSV file for a mail merge, with each student's columns, total and feedback.
    /// `feedback` returns the text for the student with an index.
    #[doc(hidden)]
    pub fn feedback_csv(&self, feedback: &dyn Fn(usize) -> String) -> String {
        let added = ["total", "possible", "feedback"].map(str::to_string);
        let records = self.students.iter().enumerate().map(|(at, student)| {
            let total = student.total_text().unwrap_or_default();
            let cells = [total, self.possible().to_string(), prose(&feedback(at))];
            [&student.cells[..], &cells].concat()
        });
        table(std::iter::once([&self.headings[..], &added].concat()).chain(records))
    }

    /// Returns the feedback for the student with this index. `comments` has one text per item.
    /// `site` is the lab's address, for the links to failing runs.
    #[doc(hidden)]
    pub fn feedback(&self, index: usize, comments: &[&str], title: &str, site: &str) -> String {
        let student = &self.students[index];
        let names = [student.name.as_str(), &student.id];
        let name = names.into_iter().find(|it| !it.is_empty()).unwrap_or_default();
        let so_far = if student.ungraded() > 0 { " so far" } else { "" };
        let total =
            format!("Points{so_far}: {} of {}", points_text(student.total()), self.possible());
        let mut head = vec![title.to_string(), name.to_string(), total];
        head.extend(student.remarks.iter().cloned());
        let mut parts = vec![head];
        for (((number, item), grade), comment) in
            self.items.iter().zip(&student.grades).zip(comments)
        {
            let points = grade.points.map(|it| format!("{} of {}", points_text(it), item.points));
            let mut lines = vec![
                format!("{number}. {}", item.title),
                labeled("Points", points.as_deref().unwrap_or("not given yet")),
                labeled("Your answer", &grade.answer),
            ];
            if names_id(grade) {
                let reason = "The hand-in could not be tied to your student ID.".to_string();
                lines.push(Grade { reason, ..grade.clone() }.explanation());
            } else if grade.status != Status::Manual {
                lines.push(grade.explanation());
            }
            lines.push(labeled("Comment", comment));
            if grade.has_failing_run() {
                lines.push(format!("The failing run: {site}#/{}", grade.link));
            }
            parts.push(lines);
        }
        let paragraph = |mut lines: Vec<String>| {
            lines.retain(|line| !line.is_empty());
            lines.join("\n") + "\n"
        };
        parts.into_iter().map(paragraph).collect::<Vec<_>>().join("\n")
    }
}

impl Grader {
    /// Returns the worksheet's title, which is empty for a list of exercises.
    #[doc(hidden)]
    pub fn title(&self) -> &str {
        &self.plan.sheet.title
    }
}

impl Grade {
    /// Whether the link opens a run in which the student's code fails.
    #[doc(hidden)]
    pub fn has_failing_run(&self) -> bool {
        let link = Link::parse(&self.link);
        let is_run = challenge::hand_in(&link).is_some_and(|code_only| code_only != link);
        is_run && self.status == Status::Wrong && !names_id(self)
    }
}

/// Whether the points were refused because of a student ID, which may be a classmate's.
fn names_id(grade: &Grade) -> bool {
    const PHRASES: [&str; 3] = ["for the ID", "student ID", "this ID"];
    grade.status == Status::Wrong && PHRASES.iter().any(|it| grade.reason.contains(it))
}

fn labeled(label: &str, text: &str) -> String {
    if text.is_empty() { String::new() } else { format!("{label}: {text}") }
}
