//! Leaves an answer that cannot be graded to the lecturer, with a reason and a warning. It gets no
//! points, not even 0, and the other answers are graded as usual.

use crate::identify::people::{abridged, quoted};
use crate::{Grade, Gradebook, Status};
use course::worksheet::Item;
use sim::sorted::SortedMap;

impl Grade {
    /// Returns this grade without its points, because of the sentence `why`. The answer, the link
    /// and the verdict stay, so that the lecturer can decide.
    pub(crate) fn held(self, item: &Item, why: &str) -> Grade {
        let reason = match self.status {
            Status::Right | Status::Wrong => format!("{why} {}", self.reason),
            Status::Missing | Status::Manual => why.to_string(),
        };
        let points = (item.points == 0).then_some(0.0);
        Grade { status: Status::Manual, points, reason, hold: Some(why.to_string()), ..self }
    }

    /// Whether the grader should have graded this, but could not.
    pub(crate) fn is_stuck(&self) -> bool {
        self.hold.is_some()
    }

    /// Whether this is an answer that only the lecturer can grade, such as a written one.
    pub(crate) fn is_written(&self) -> bool {
        self.status == Status::Manual && !self.is_stuck()
    }

    /// Returns a sort key for the best of several answers to `item`. One that could not be graded
    /// may be better than a wrong one, but not than a right one.
    pub(crate) fn rank(&self, item: &Item) -> f64 {
        match self.status {
            Status::Right => f64::from(item.points) + 0.001,
            _ if self.is_stuck() => f64::from(item.points),
            _ => 0.0,
        }
    }
}

impl Gradebook {
    /// Adds a warning for each reason why answers could not be graded, with the students' names.
    pub(crate) fn warn_of_stuck_grades(&mut self) {
        let mut stuck: SortedMap<&str, Vec<String>> = SortedMap::new();
        for student in &self.students {
            for reason in student.grades.iter().filter_map(|it| it.hold.as_deref()) {
                stuck.entry(reason).or_default().push(student.label());
            }
        }
        for (reason, labels) in stuck.iter_mut() {
            let count = labels.len();
            let answers = if count == 1 { "answer is" } else { "answers are" };
            labels.dedup();
            let is_whole_class = labels.len() == self.students.len();
            let names = if is_whole_class { abridged(labels) } else { quoted(labels) };
            self.warnings.push(format!("{count} {answers} left ungraded ({names}). {reason}"));
        }
    }
}
