//! Writes a student's points and comments as plain text, for the lecturer to return. It has no
//! flags, no answer keys and nothing about classmates.

use crate::{Grade, Gradebook, Status, Student, points_text};
use course::challenge;
use course::worksheet::Item;
use export::csv::{format_file, normalize_bullets};
use lesson::link::Link;

const NO_POINTS_YET: &str = "Points: not given yet";

impl Gradebook {
    /// Returns a CSV file for a mail merge, with each student's columns, total and feedback.
    /// `feedback` returns the text for the student with an index. A total is empty if it is not
    /// final, or if the student has one of the `notices`.
    pub fn feedback_csv(
        &self,
        notices: &[Option<&str>],
        feedback: &dyn Fn(usize) -> String,
    ) -> String {
        let added = ["total", "possible", "feedback"].map(str::to_string);
        let records = self.students.iter().enumerate().map(|(at, student)| {
            let is_final = notices[at].is_none() && student.ungraded_count() == 0;
            let total = student.total_text().filter(|_| is_final).unwrap_or_default();
            let cells = [total, self.max_points().to_string(), normalize_bullets(&feedback(at))];
            [&student.class_list_cells[..], &cells].concat()
        });
        format_file(std::iter::once([&self.headings[..], &added].concat()).chain(records))
    }

    /// Returns the feedback for the student with this index. `comments` has one text per item.
    /// `site` is the lab's address, for the links to failing runs.
    pub fn feedback(&self, index: usize, comments: &[&str], title: &str, site: &str) -> String {
        self.feedback_with_notice(None, index, comments, title, site)
    }

    /// Like [`Gradebook::feedback`], with a `notice` in place of all points.
    pub fn feedback_with_notice(
        &self,
        notice: Option<&str>,
        index: usize,
        comments: &[&str],
        title: &str,
        site: &str,
    ) -> String {
        let student = &self.students[index];
        let total = notice.map_or_else(|| self.total_line(student), str::to_string);
        let mut head = vec![title.to_string(), student.unique_name().unwrap_or_default(), total];
        head.extend(student.remarks.iter().cloned());
        let mut parts = vec![head];
        for (((number, item), grade), comment) in
            self.items.iter().zip(&student.grades).zip(comments)
        {
            if notice.is_some() && !student.has_work() && comment.is_empty() {
                continue;
            }
            let mut lines = vec![
                format!("{number}. {}", item.title),
                if notice.is_none() { points_line(grade, item) } else { String::new() },
                labeled("Your answer", &grade.answer),
            ];
            if grade.names_id {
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

    fn total_line(&self, student: &Student) -> String {
        let Some(total) = student.total_text() else { return NO_POINTS_YET.to_string() };
        let so_far = if student.ungraded_count() > 0 { " so far" } else { "" };
        format!("Points{so_far}: {total} of {}", self.max_points())
    }
}

impl Grade {
    /// Whether the link opens a run in which the student's code fails.
    pub fn has_failing_run(&self) -> bool {
        let link = Link::parse(&self.link);
        let is_run = challenge::hand_in(&link).is_some_and(|code_only| code_only != link);
        is_run && self.status == Status::Wrong && !self.names_id
    }
}

fn points_line(grade: &Grade, item: &Item) -> String {
    let Some(points) = grade.points else { return NO_POINTS_YET.to_string() };
    format!("Points: {} of {}", points_text(points), item.points)
}

fn labeled(label: &str, text: &str) -> String {
    // A list starts on a line of its own, so that `normalize_bullets` treats all of its bullets
    // alike.
    let is_list = ["- ", "+ ", "* ", "• "].iter().any(|it| text.trim_start().starts_with(it));
    let gap = if is_list { '\n' } else { ' ' };
    if text.is_empty() { String::new() } else { format!("{label}:{gap}{text}") }
}
