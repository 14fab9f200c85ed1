//! A model of “Upload grading worksheet”, with the rules that were observed in Moodle 4.5 and 5.3.
//! Where the two differ, it has the stricter one.

use crate::grading::records;

/// The headings that the importer needs, and that of the comments.
pub const ENGLISH: [&str; 4] =
    ["Identifier", "Grade", "Last modified (grade)", "Feedback comments"];
pub const GERMAN: [&str; 4] =
    ["ID", "Bewertung", "Zuletzt geändert (Bewertung)", "Feedback als Kommentar"];

/// The data that Moodle stores for one student.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Record {
    pub identifier: String,
    /// The grade in the gradebook, which the worksheet hides after an attempt is reopened.
    pub grade: Option<f64>,
    /// The comment, as HTML.
    pub comment: String,
    /// The time of the last grading, as the worksheet shows it.
    pub date: Option<String>,
    pub is_locked: bool,
}

/// One assignment.
#[derive(Clone, Debug)]
pub struct Moodle {
    pub headings: [&'static str; 4],
    pub maximum: f64,
    pub records: Vec<Record>,
    /// The checkbox that accepts a row whatever its date.
    pub ignores_dates: bool,
}

impl Moodle {
    /// Returns the date of a record that is written on this `day` of January 2027.
    pub fn date(&self, day: u32) -> String {
        match self.headings {
            ENGLISH => format!("Saturday, {day} January 2027, 1:43 PM"),
            _ => format!("Samstag, {day}. Januar 2027, 13:43"),
        }
    }

    pub fn upload(&mut self, file: &str) {
        let rows = records(file);
        let [id, grade, date, comment] =
            self.headings.map(|heading| rows[0].iter().position(|it| it == heading));
        let [id, grade, date] = [id, grade, date].map(|it| it.expect("a required heading"));
        let (is_english, now) = (self.headings == ENGLISH, self.date(30));
        for row in &rows[1..] {
            let record = self.records.iter_mut().find(|it| it.identifier == row[id]);
            let record = record.expect("a participant");
            let is_current = record.date.as_ref().is_none_or(|it| is_english && *it == row[date]);
            if !is_current && !self.ignores_dates {
                continue;
            }
            let before = record.clone();
            // In English, a comma ends the number.
            let text = row[grade].replace(',', if is_english { " " } else { "." });
            let number: f64 = text.split(' ').next().unwrap().parse().unwrap_or(0.0);
            let is_change = number != record.grade.unwrap_or(0.0);
            if !text.is_empty() && is_change && number <= self.maximum && !record.is_locked {
                record.grade = Some((number * 1e5).round() / 1e5);
            }
            if let Some(at) = comment {
                record.comment.clone_from(&row[at]);
            }
            if *record != before {
                record.date = Some(now.clone());
            }
        }
    }
}
