//! The grade for one answer: full points or none, with a reason such as "Solved with 2
//! interventions" or "Nothing was handed in". The lecturer grades written answers by hand, and can
//! overrule any grade. Points are displayed with at most two decimals.

use crate::task::Task;
use course::worksheet::{Answer, Item, Kind};

/// One student's result for one item.
#[derive(Clone, Debug, PartialEq)]
pub struct Grade {
    /// The kind of result.
    pub status: Status,
    /// The points, or `None` if the lecturer has yet to give them.
    pub points: Option<f64>,
    /// The line number, in the list of hand-ins, of the hand-in that was graded. 0 if there is
    /// none.
    pub hand_in_line: u32,
    /// One or more sentences that explain the points.
    pub reason: String,
    /// The student's text or chosen option. Empty for an exercise.
    pub answer: String,
    /// The link that opens the student's run. Empty if there is none.
    pub link: String,
    /// The automatic points, if the lecturer has replaced them.
    pub overridden_auto_points: Option<f64>,
    /// Whether the lecturer has typed the points, even if they equal the automatic ones.
    pub is_typed: bool,
    /// Whether the lecturer has typed points that are not valid, which leaves the answer ungraded.
    pub has_invalid_points: bool,
    /// Whether the points were typed while the list had its present grades and comments for the
    /// student.
    pub(crate) overrules_list: bool,
    /// The sentence that says why the grader has left this to the lecturer.
    pub(crate) hold: Option<String>,
    /// Whether `reason` is about a student ID, which may be a classmate's.
    pub(crate) names_id: bool,
}

/// The kind of a [`Grade`].
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub enum Status {
    /// Nothing was handed in.
    Missing,
    /// The exercise is solved, or the right option is chosen.
    Right,
    /// The answer earns no points.
    Wrong,
    /// The lecturer gives the points.
    Manual,
}

impl Grade {
    pub(crate) fn new(status: Status, item: &Item, hand_in_line: u32, reason: &str) -> Grade {
        let points = match status {
            Status::Missing | Status::Wrong => Some(0.0),
            Status::Right => Some(f64::from(item.points)),
            Status::Manual => (item.points == 0).then_some(0.0),
        };
        let (answer, link) = (String::new(), String::new());
        Grade {
            status,
            points,
            hand_in_line,
            reason: reason.to_string(),
            answer,
            link,
            overridden_auto_points: None,
            is_typed: false,
            has_invalid_points: false,
            overrules_list: false,
            hold: None,
            names_id: false,
        }
    }

    /// Sets the points that the lecturer gives. `None` restores the automatic points. If the answer
    /// can only be graded by hand, `None` makes it ungraded again.
    pub fn set_manual_points(&mut self, points: Option<f64>) {
        (self.is_typed, self.has_invalid_points) = (points.is_some(), false);
        if self.status == Status::Manual {
            self.points = points;
            return;
        }
        let automatic = self.overridden_auto_points.or(self.points);
        self.points = points.or(automatic);
        self.overridden_auto_points = automatic.filter(|_| self.points != automatic);
    }

    /// Leaves the answer ungraded until [`Grade::set_manual_points`] is called.
    pub(crate) fn set_invalid_points(&mut self) {
        self.set_manual_points(None);
        self.overridden_auto_points = self.points.take();
        (self.is_typed, self.has_invalid_points) = (true, true);
    }

    /// Returns the reason, followed by the lecturer's change to the points if there is one.
    pub fn explanation(&self) -> String {
        let Some((old, new)) = self.overridden_auto_points.zip(self.points) else {
            return self.reason.clone();
        };
        let (old, new) = (points_text(old), points_text(new));
        format!("{} The points were changed by hand from {old} to {new}.", self.reason)
    }
}

impl Task {
    /// Returns the grade of a student who has not answered.
    pub(crate) fn missing_grade(&self) -> Grade {
        Grade::new(Status::Missing, &self.item, 0, "Nothing was handed in.")
    }

    /// Grades the answer to a question.
    pub(super) fn grade_answer(&self, answer: &Answer, line: u32) -> Grade {
        const BY_HAND: (Status, &str) = (Status::Manual, "This answer is graded by hand.");
        let (text, (status, reason)) = match (&self.item.kind, answer) {
            (Kind::Choice { options, key }, Answer::Choice(at)) if *at < options.len() => {
                let result = match key {
                    None => BY_HAND,
                    Some(key) if key == at => (Status::Right, "The chosen answer is right."),
                    Some(_) => (Status::Wrong, "The chosen answer is wrong."),
                };
                (&options[*at], result)
            }
            (Kind::Text { .. }, Answer::Text(text)) if !answer.is_blank() => (text, BY_HAND),
            _ => return self.missing_grade(),
        };
        Grade { answer: text.clone(), ..Grade::new(status, &self.item, line, reason) }
    }
}

/// Formats points with at most two decimals: `3`, `2.5`.
pub fn points_text(points: f64) -> String {
    let hundredths = libm::round(points * 100.0) as u64;
    let text = format!("{}.{:02}", hundredths / 100, hundredths % 100);
    text.trim_end_matches('0').trim_end_matches('.').to_string()
}
