//! Grades the downloads in `inputs/moodle/`, and uploads the files that the command prints. They
//! are from Moodle 4.5.17 and 5.3.2, byte for byte, and all people in them are made up.

use super::importer::{ENGLISH, GERMAN, Moodle, Record};
use crate::grading::command::{folder, run};
use crate::grading::{STALE, inputs, records};
use std::fs;
use std::path::PathBuf;

const THREE_TASKS: [&str; 3] = [STALE, "2pc?exercise=blocked", "quorum?exercise=stale-read.7"];

/// Each download, with the grades that change by default and the students who also get 0 with
/// `--zero-missing`. A student is a participant's number.
const CASES: [(&str, &str, &str); 13] = [
    ("week1", "8=20 12=20 7=0 10=20 2=20 9=20", "4 11 3"),
    ("week1-moodle-5.3", "6=20 10=20 2=0 3=20 1=20 12=20", "7 4 8"),
    ("week2-after-totals", "3=20", "4 11"),
    ("week2-after-feedback", "17=20", "16 24"),
    ("reopened", "84=0 79=20", "73 83 74 76 77 81 82"),
    ("edge-cases", "41=0 43=20 44=0 47=20 42=20 37=20 46=0", ""),
    ("anonymous", "58=20 54=20 49=0 60=20", "50 51 52 53 55 57 59"),
    ("groups", "65=20 70=20 62=20 71=20 63=20 72=20 64=0 61=0 68=20 69=20", "66 67"),
    ("groups-same-number", "183=20 185=20 184=0 187=0", "186 188"),
    ("workflow", "144=20", "143 142 135 134 133 141 140 137 139 136"),
    ("german", "122=6.67 131=13.33 129=0 124=6.67", "121 128 130 127 126"),
    ("german-second-pass", "124=6.67", "121 128 130 127 126"),
    ("one-decimal", "", "121 128 130 127 126"),
];

struct Download {
    folder: PathBuf,
    tasks: &'static [&'static str],
    moodle: Moodle,
}

impl Download {
    fn new(name: &str) -> Download {
        let folder = inputs().join("moodle").join(name);
        let rows = records(&fs::read_to_string(folder.join("worksheet.csv")).unwrap());
        let headings = if name.starts_with("german") { GERMAN } else { ENGLISH };
        let [id, grade, date, comment] =
            headings.map(|heading| rows[0].iter().position(|it| it == heading).expect(heading));
        let record = |row: &Vec<String>| Record {
            identifier: row[id].clone(),
            grade: row[grade].replace(',', ".").parse().ok(),
            // Any record may have a picture, which the worksheet does not show.
            comment: if row[date] == "-" {
                String::new()
            } else {
                format!("<img>{}", row[comment])
            },
            date: Some(row[date].clone()).filter(|it| it != "-"),
            is_locked: row.contains(&"No".to_string()),
        };
        let records = rows[1..].iter().map(record).collect();
        let has_three = name.starts_with("german") || name == "one-decimal";
        let tasks = &THREE_TASKS[..if has_three { 3 } else { 1 }];
        Download {
            folder,
            tasks,
            moodle: Moodle { headings, maximum: 20.0, records, ignores_dates: false },
        }
    }

    /// Returns this download as Moodle packs it without folders.
    fn flat(&self, name: &str) -> Download {
        let flat = folder(&format!("flat-{name}"), &[("folders/.keep", "")]);
        fs::copy(self.folder.join("worksheet.csv"), flat.join("worksheet.csv")).unwrap();
        for student in fs::read_dir(self.folder.join("folders")).unwrap().flatten() {
            for file in fs::read_dir(student.path()).unwrap().flatten() {
                let name =
                    format!("{}_{}", student.file_name().display(), file.file_name().display());
                fs::copy(file.path(), flat.join("folders").join(name)).unwrap();
            }
        }
        Download { folder: flat, tasks: self.tasks, moodle: self.moodle.clone() }
    }

    /// Returns the file and the messages.
    fn grade(&self, flags: &[&str]) -> (String, String) {
        let inputs = ["worksheet.csv", "folders", "--total-column", self.moodle.headings[1]];
        let output = run(&self.folder, &[self.tasks, &inputs, flags].concat());
        assert!(output.status.success(), "{output:?}");
        let [file, log] = [output.stdout, output.stderr].map(|it| String::from_utf8(it).unwrap());
        (file, log)
    }

    /// Imports with feedback, does what the messages say, and returns the grades that have changed.
    fn import(&self, flags: &[&str]) -> Vec<String> {
        let mut moodle = self.moodle.clone();
        let feedback = ["--feedback-column", moodle.headings[3]];
        let (file, log) = self.grade(&[flags, &feedback].concat());
        assert!(!file.contains("Of 2 hand-ins"), "{file}");
        let has_feedback = records(&file)[0].len() == 4;
        moodle.ignores_dates = !has_feedback && log.contains("checkbox");
        moodle.upload(&file);
        if log.contains("without --feedback-column") {
            let (file, log) = self.grade(flags);
            assert_eq!(records(&file)[0].len(), 3);
            moodle.ignores_dates = log.contains("checkbox");
            moodle.upload(&file);
        }
        let mut changes = Vec::new();
        for (old, new) in self.moodle.records.iter().zip(&moodle.records) {
            let is_new = new.grade != old.grade;
            assert!(old.date.is_none() || new.comment == old.comment, "{new:?}");
            assert!(old.date.is_some() || new.comment.contains("Points") == is_new, "{new:?}");
            let number = new.identifier.trim_start_matches(|c: char| !c.is_numeric());
            changes.extend(new.grade.filter(|_| is_new).map(|it| format!("{number}={it}")));
        }
        changes.sort();
        changes
    }
}

#[test]
fn every_student_gets_the_right_grade_and_keeps_their_comment_in_both_layouts() {
    crate::parallel_map(&CASES, |(name, graded, missing)| {
        let mut graded: Vec<String> = graded.split_whitespace().map(str::to_string).collect();
        let mut with_zeros = graded.clone();
        with_zeros.extend(missing.split_whitespace().map(|it| format!("{it}=0")));
        graded.sort();
        with_zeros.sort();
        let download = Download::new(name);
        for download in [download.flat(name), download] {
            assert_eq!(download.import(&[]), graded, "{name}");
            assert_eq!(download.import(&["--zero-missing"]), with_zeros, "{name}");
        }
    });
}

#[test]
fn a_request_replaces_grades_but_no_comment_and_no_reopened_row() {
    for (name, expected) in [
        ("week2-after-feedback", &["17=20", "20=20", "21=0"][..]),
        ("week2-after-totals", &["3=20", "6=0", "7=20"]),
        ("german-second-pass", &["124=6.67", "132=6.67"]),
        ("reopened", &["79=20", "84=0"]),
        ("one-decimal", &[]),
    ] {
        assert_eq!(Download::new(name).import(&["--replace-grades"]), expected, "{name}");
    }
}

#[test]
fn only_real_conflicts_are_named_and_namesakes_are_told_apart() {
    let flags = ["--feedback-column", ENGLISH[3]];
    let (_, log) = Download::new("week2-after-feedback").grade(&flags);
    assert!(log.contains("(alex2@example.edu)” (0.00 in the list, 20 here)"), "{log}");
    assert!(["Zoë", "alex1@", "José", "René", "Oskar"].iter().all(|it| !log.contains(it)), "{log}");
    let (_, log) = Download::new("one-decimal").grade(&[]);
    assert!(!log.contains("in the list,"), "{log}");
    let (file, _) = Download::new("anonymous").grade(&flags);
    assert!(records(&file)[1..].iter().all(|row| row[3].starts_with(&row[0])), "{file}");
}

#[test]
fn the_students_whom_moodle_or_the_import_skips_are_named() {
    for (name, words) in [
        ("german", ["“José Núñez”", "Allow updating records"]),
        ("edge-cases", ["“Nora Whitlock”", "due date"]),
        ("reopened", ["“Mira Solberg”", "reopened"]),
    ] {
        let (_, log) = Download::new(name).grade(&["--zero-missing"]);
        assert!(log.lines().any(|line| words.iter().all(|it| line.contains(it))), "{log}");
    }
}

#[test]
fn the_order_of_the_worksheets_columns_does_not_matter() {
    let download = Download::new("edge-cases");
    let reversed = download.flat("reversed");
    let path = reversed.folder.join("worksheet.csv");
    let rows = records(&fs::read_to_string(&path).unwrap());
    let mut file = csv::Writer::from_path(path).unwrap();
    rows.iter().for_each(|row| file.write_record(row.iter().rev()).unwrap());
    drop(file);
    assert_eq!(reversed.import(&["--zero-missing"]), download.import(&["--zero-missing"]));
}

#[test]
fn online_text_counts_once_and_from_the_worksheet_only_without_its_file() {
    let download = Download::new("edge-cases");
    assert!(download.import(&["--repeats", "first"]).contains(&"43=20".to_string()));
    let alone = run(
        &Download::new("reopened").folder,
        &[STALE, "worksheet.csv", "--total-column", "Grade"],
    );
    let rows = records(&String::from_utf8_lossy(&alone.stdout));
    assert_eq!(
        rows[1..].iter().map(|it| &*it[0]).collect::<Vec<_>>(),
        ["Participant 84", "Participant 79"]
    );
}
