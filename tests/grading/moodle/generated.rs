//! Exports random assignments as Moodle does, and uploads their imports to the model of its
//! importer.

use super::importer::{ENGLISH, GERMAN, Moodle, Record};
use crate::grading::uploads::graded;
use crate::grading::{LAB, RIGHT, STALE, WRONG};
use grading::{Ids, Policy, Repeats};
use rand_pcg::Pcg32;
use testing::support::{pick, seeded_rng};

const TASKS: [&str; 3] = [STALE, "2pc?exercise=blocked", "quorum?exercise=lost-write"];
const NAMES: [&str; 6] = ["Ada Quill", "Alex Kim", "Alex Kim", "Zoë Teal", "Ed Wren", "Flo Lark"];
const COMMENTS: [&str; 5] = [
    "",
    "",
    "<p><img src=\"a.png\"></p>",
    "<p>See <a href=\"/notes\">my notes</a> of 2027, 9:00</p>",
    "=1+1",
];

#[derive(Copy, Clone, Debug, PartialEq)]
enum Status {
    Submitted,
    Draft,
    Nothing,
    Reopened,
}

#[derive(Debug)]
struct Student {
    status: Status,
    /// The text that was handed in, and the number of tasks that it solves.
    work: (String, u32),
}

#[derive(Debug)]
struct Assignment {
    moodle: Moodle,
    students: Vec<Student>,
    /// Number of decimals that the worksheet shows.
    decimals: usize,
}

impl Assignment {
    fn new(rng: &mut Pcg32) -> Assignment {
        let (headings, maximum) = (*pick(rng, &[ENGLISH, GERMAN]), *pick(rng, &[3.0, 20.0, 100.0]));
        let mut moodle = Moodle { headings, maximum, records: Vec::new(), ignores_dates: false };
        let both = format!("{RIGHT} {LAB}/{}&do=30ms.crash.C", TASKS[1]);
        let works = [(WRONG.to_string(), 0), (RIGHT.to_string(), 1), (both, 2)];
        let mut students = Vec::new();
        for number in 1..=NAMES.len() {
            use Status::*;
            let status = *pick(rng, &[Submitted, Submitted, Submitted, Draft, Nothing, Reopened]);
            students.push(Student { status, work: pick(rng, &works).clone() });
            let label = if headings == ENGLISH { "Participant " } else { "Teilnehmer/in" };
            let is_locked = *pick(rng, &[false, false, false, false, true]);
            let mut record =
                Record { identifier: format!("{label}{number}"), is_locked, ..Record::default() };
            if status == Reopened || *pick(rng, &[false, true]) {
                // The last is close to a third of the maximum, which the grader may give.
                let grades =
                    [None, None, Some(0.0), Some(maximum), Some((maximum / 0.3).round() / 10.0)];
                (record.grade, record.comment) =
                    (*pick(rng, &grades), pick(rng, &COMMENTS).to_string());
                record.date = Some(moodle.date(9));
            }
            moodle.records.push(record);
        }
        Assignment { moodle, students, decimals: *pick(rng, &[0, 1, 2]) }
    }

    fn worksheet(&self) -> String {
        let is_english = self.moodle.headings == ENGLISH;
        let [id, grade, date, comment] = self.moodle.headings;
        let (others, words) = if is_english {
            (
                [
                    "Full name",
                    "Maximum grade",
                    "Grade can be changed",
                    "Last modified (submission)",
                    "Online text",
                ],
                [
                    "Submitted for grading",
                    "Draft (not submitted)",
                    "No submission",
                    "Reopened",
                    "Yes",
                    "No",
                ],
            )
        } else {
            (
                [
                    "Vollständiger Name",
                    "Bestwertung",
                    "Bewertung kann geändert werden",
                    "Zuletzt geändert (Abgabe)",
                    "Texteingabe online",
                ],
                [
                    "Zur Bewertung abgegeben",
                    "Entwurf (nicht abgegeben)",
                    "Keine Abgabe",
                    "Erneut geöffnet",
                    "Ja",
                    "Nein",
                ],
            )
        };
        let [name, maximum, lock, submitted, text] = others;
        let mut file = csv::Writer::from_writer(Vec::new());
        file.write_record([
            id, name, "Status", grade, maximum, lock, submitted, text, date, comment,
        ])
        .unwrap();
        let shown = |number: f64| {
            format!("{number:.*}", self.decimals).replace('.', if is_english { "." } else { "," })
        };
        for ((student, stored), name) in self.students.iter().zip(&self.moodle.records).zip(NAMES) {
            let has_work = student.status != Status::Nothing;
            let blank = Record::default();
            let record = if student.status == Status::Reopened { &blank } else { stored };
            let without_tags = record.comment.split('<').map(|it| it.rsplit('>').next().unwrap());
            file.write_record([
                stored.identifier.clone(),
                name.to_string(),
                format!("{} -  - ", words[student.status as usize]),
                record.grade.map(shown).unwrap_or_default(),
                shown(self.moodle.maximum),
                words[4 + usize::from(stored.is_locked)].to_string(),
                if has_work { self.moodle.date(2) } else { "-".to_string() },
                if has_work { format!("{}Thanks", student.work.0) } else { String::new() },
                record.date.clone().unwrap_or("-".to_string()),
                without_tags.collect(),
            ])
            .unwrap();
        }
        String::from_utf8(file.into_inner().unwrap()).unwrap()
    }

    /// Returns the worksheet and the download, which lacks the reopened attempts.
    fn files(&self) -> Vec<(String, String)> {
        let mut files = vec![("worksheet.csv".to_string(), self.worksheet())];
        for ((number, name), student) in (1..).zip(NAMES).zip(&self.students) {
            if matches!(student.status, Status::Submitted | Status::Draft) {
                let path = format!("{name}_{number}_assignsubmission_onlinetext/onlinetext.html");
                files.push((
                    path,
                    format!("<p>{}<br>Thanks</p>", student.work.0.replace('&', "&amp;")),
                ));
            }
        }
        files
    }

    /// Imports as the page tells the lecturer to, and returns the outcome that it shows for each
    /// student.
    fn import(&mut self, policy: Policy, wants_feedback: bool) -> Vec<String> {
        let files = self.files();
        let files: Vec<(&str, &str)> = files.iter().map(|it| (&*it.0, &*it.1)).collect();
        let mut grader = graded(&TASKS.join("\n"), Ids::Detect, &files);
        grader.policy = policy;
        let (book, mut targets) = (grader.gradebook(Repeats::Best), grader.moodle_targets());
        targets.feedback.take_if(|_| !wants_feedback);
        let feedback = |at| book.feedback(at, &[""; 3], "", "");
        let filled = grader.filled_list(&book, &targets, &feedback).expect("an import");
        let needs_checkbox = filled.report.warnings.iter().any(|it| it.contains("checkbox"));
        for file in std::iter::once(&filled.csv).chain(&filled.second_csv) {
            self.moodle.ignores_dates = needs_checkbox && !file.contains(self.moodle.headings[3]);
            self.moodle.upload(file);
        }
        filled.report.outcomes
    }
}

#[test]
fn no_grade_or_comment_changes_and_every_reported_grade_arrives() {
    let mut arrived = 0;
    for seed in 0..effort::cases(200) {
        let mut rng = seeded_rng(0x300d1e, seed);
        let mut assignment = Assignment::new(&mut rng);
        let policy = Policy { zeroes_missing: seed % 3 == 0, ..Policy::default() };
        let before = assignment.moodle.records.clone();
        let outcomes = assignment.import(policy, seed % 2 == 0);
        let after = assignment.moodle.records.clone();
        for (at, Student { status, work }) in assignment.students.iter().enumerate() {
            let (old, new) = (&before[at], &after[at]);
            let context = format!("seed {seed}: {status:?} {old:?} {new:?} {}", outcomes[at]);
            assert!(old.grade.is_none() || new.grade == old.grade, "{context}");
            assert!(old.date.is_none() || new.comment == old.comment, "{context}");
            let reported = outcomes[at].strip_prefix("Imported as ");
            let Some(reported) = reported.and_then(|it| it.split(',').next()) else {
                let is_due = *status == Status::Submitted && old.grade.is_none() && !old.is_locked;
                assert!(new == old && !is_due, "{context}");
                continue;
            };
            let solved = if *status == Status::Nothing { 0 } else { work.1 };
            let earned = (f64::from(solved) * assignment.moodle.maximum / 0.03).round() / 100.0;
            assert_eq!(
                [new.grade, reported.trim_end_matches('.').parse().ok()],
                [Some(earned); 2],
                "{context}"
            );
            arrived += 1;
        }
        // With a fresh worksheet, the grader takes none of its own results for a conflict.
        let again = assignment.import(policy, true);
        assert_eq!(
            assignment.moodle.records.iter().map(|it| it.grade).collect::<Vec<_>>(),
            after.iter().map(|it| it.grade).collect::<Vec<_>>()
        );
        for (at, student) in assignment.students.iter().enumerate() {
            let was_judged =
                outcomes[at].starts_with("Imported") && student.status != Status::Nothing;
            assert!(
                !was_judged || again[at].starts_with("Already has"),
                "seed {seed}: {}",
                again[at]
            );
        }
    }
    assert!(arrived >= effort::minimum(200), "only {arrived} grades were imported");
}
