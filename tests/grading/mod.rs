//! Tests grading a class in one pass: variants, worksheets, repeated hand-ins, copies and exports.

mod challenges;
mod classes;
mod command;
mod copied_code;
mod copies;
mod downloads;
mod earlier_grades;
mod exercises;
mod fresh_files;
mod generated_classes;
#[cfg(unix)]
mod gradescope;
mod gradescope_export;
mod guesses;
mod import;
mod joining;
mod links;
mod marking;
mod missing_work;
mod moodle;
mod open_totals;
mod padded_ids;
mod people;
mod repeats;
mod text_boxes;
mod text_lessons;
mod uncertain_ids;
mod unread_files;
mod uploads;
mod worksheets;

use course::exercise::assignment::{reference_solution, variant_id};
use grading::{Gradebook, Grader, Ids, Plan, Repeats, Student};
use lesson::link::Link;
use patternscope::patterns::catalog;
use std::path::{Path, PathBuf};

const LAB: &str = "https://lab.example.edu/#";
const STALE: &str = "quorum?exercise=stale-read";
/// A link that solves [`STALE`], and one that does not.
const RIGHT: &str = "https://lab.example.edu/#/quorum?exercise=stale-read&do=40ms.read.B";
const WRONG: &str = "https://lab.example.edu/#/quorum?exercise=stale-read&do=40ms.read.A";

/// Returns the folder with the downloads and classes that tests read.
fn inputs() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/grading/inputs")
}

fn graded(tasks: &str, list: &str, ids: Ids) -> Result<Grader, String> {
    let catalog = catalog();
    let mut grader = Grader::new(&catalog, Plan::parse(tasks)?, ids)?;
    grader.load(list.to_string());
    while grader.advance(&catalog)? {}
    Ok(grader)
}

fn book(tasks: &str, list: &str) -> Gradebook {
    graded(tasks, list, Ids::Detect).expect("a valid list").gradebook(Repeats::Best)
}

/// Grades [`STALE`] for a list in which `YES` and `NO` stand for [`RIGHT`] and [`WRONG`].
fn stale_reads(list: &str) -> Gradebook {
    book(STALE, &list.replace("YES", RIGHT).replace("NO", WRONG))
}

fn warns_of(book: &Gradebook, text: &str) -> bool {
    book.warnings.iter().any(|warning| warning.contains(text))
}

fn totals(book: &Gradebook) -> Vec<f64> {
    book.students.iter().map(Student::total).collect()
}

/// Returns the indexes of the flagged students.
fn flagged(book: &Gradebook) -> Vec<usize> {
    (0..book.students.len()).filter(|at| !book.students[*at].cheating_flags.is_empty()).collect()
}

/// Returns a solution to the variant of a quorum exercise that `student` gets.
fn solution(exercise: &str, student: &str) -> Link {
    let link = Link { exercise: Some(variant_id(exercise, student)), ..Link::of("quorum") };
    reference_solution(&catalog().exercise(&link).expect("a variant")).expect("a solution")
}

/// Parses CSV with a reader that is independent of the product's.
fn records(text: &str) -> Vec<Vec<String>> {
    let mut reader = csv::ReaderBuilder::new().has_headers(false).from_reader(text.as_bytes());
    let record = |it: csv::Result<csv::StringRecord>| {
        it.expect("rows of equal length").iter().map(str::to_string).collect()
    };
    reader.records().map(record).collect()
}
