//! Tests the classes in `inputs/classes/`, in each of which a guess would change a grade.

use crate::grading::command::{folder, grade, run};
use crate::grading::{RIGHT, STALE, WRONG, inputs, records};

const SHEET: &str = "../week-4.txt";

/// Imports the `files` of a class into this list and column. Returns the first cell and the
/// grade of each row, and the messages.
fn import_into(name: &str, task: &str, list: &str, column: &str) -> (Vec<String>, String) {
    let folder = inputs().join("classes").join(name);
    let output = run(&folder, &[task, list, "files", "--total-column", column]);
    let rows = records(&String::from_utf8_lossy(&output.stdout));
    let at = rows.first().and_then(|head| head.iter().position(|it| it == column));
    let cells = rows.iter().skip(1).map(|row| format!("{}={}", row[0], row[at.unwrap()]));
    (cells.collect(), String::from_utf8_lossy(&output.stderr).into())
}

fn import(name: &str, task: &str) -> (Vec<String>, String) {
    import_into(name, task, "class.csv", "Lab 1")
}

fn has_line(log: &str, words: &[&str]) -> bool {
    log.lines().any(|line| words.iter().all(|it| line.contains(it)))
}

#[test]
fn a_file_with_a_classmates_id_stays_its_owners_and_the_import_names_the_flag() {
    for (name, mira) in
        [("copied-file", 10), ("copied-folder", 10), ("copied-file-2", 0), ("copied-file-3", 0)]
    {
        let (grades, log) = import(name, SHEET);
        assert_eq!(
            grades,
            [&format!("Mira Holt={mira}"), "Oskar Lund=0", "Tessa Wren=4"],
            "{name}"
        );
        assert!(has_line(&log, &["“Oskar Lund” is flagged", "Mira Holt"]), "{log}");
    }
}

#[test]
fn nobody_below_full_marks_is_imported_while_an_unmatched_file_could_earn_points() {
    for (name, file) in [
        ("misnamed", "s4010.txt"),
        ("misnamed-2", "final.txt"),
        ("misnamed-3", "solution.pdf"),
        ("misnamed-4", "Mira corrected.txt"),
    ] {
        let (grades, log) = import(name, STALE);
        assert_eq!(grades, ["Oskar Lund=1", "Tessa Wren=1"], "{name}");
        assert!(has_line(&log, &["leaves out “Mira Holt”", file]), "{log}");
    }
    let list = "Name,Student ID,Lab\nAda,s1001,\nBen,s1002,";
    let rows = format!("Eve {RIGHT}\nFlo {WRONG}");
    for (name, text, count) in [("final.txt", WRONG, 1), ("late.txt", &rows, 0)] {
        let files = [("class.csv", list), ("s1001.txt", WRONG), (name, text)];
        let table = grade(&folder("unmatched", &files), &[STALE, ".", "--total-column", "Lab"]);
        assert_eq!(table.expect("a table").len(), 1 + count, "{name}");
    }
}

#[test]
fn no_number_in_a_heading_or_beside_another_column_is_a_maximum() {
    let with = |list, column| import_into("headings", SHEET, list, column);
    let columns = ["Score 10/14", "Sheet 4 / 12", "Lab [2]", "Points 1/9", "Lab 4"];
    let all =
        columns.map(|it| ("class.csv", it)).into_iter().chain([("max-of-other.csv", "Lab 4")]);
    for (list, column) in all {
        let (grades, log) = with(list, column);
        assert!(
            grades == ["Mira Holt=10", "Oskar Lund=7"] && log.contains("no maximum"),
            "{column}"
        );
    }
    for list in ["class.csv", "moodle-gradebook.csv"] {
        let (grades, log) = with(list, "Assignment: Week 4 (Real)");
        assert!(grades.is_empty() && log.contains("grading worksheet"), "{log}");
    }
}

#[test]
fn a_link_needs_no_site() {
    let (grades, _) = import("no-site", STALE);
    assert_eq!(grades, ["Mira Holt=1", "Oskar Lund=1", "Tessa Wren=1", "Ivo Brandt=1"]);
    let folder = inputs().join("classes/no-site-challenge");
    let args = ["write?challenge=order-numbers", "class.csv", "files", "--engine", "absent"];
    let table = grade(&folder, &args).expect("a table");
    let handed_in = table[1..].iter().filter(|row| row[6].contains("code=S0ks"));
    assert_eq!(handed_in.map(|row| &*row[1]).collect::<Vec<_>>(), ["Mira Holt", "Oskar Lund"]);
}

#[test]
fn a_students_file_is_never_a_list_and_has_one_row_beside_the_class_list() {
    let list = "Name,Student ID\nAda,s1\nBen,s2\nCy,s3\nDi,s4";
    let long = format!("{RIGHT}\n{}", "Thanks\n".repeat(10_001));
    let table = format!("Name,Student ID,Link\nBen,s2,{RIGHT}");
    for third in [&format!("{RIGHT}\nThanks"), &long, &table] {
        let files =
            [("in/s1.txt", RIGHT), ("in/s2.txt", WRONG), ("in/s3.txt", third), ("class.csv", list)];
        let folder = folder("own-files", &files);
        let rows = |args: &[&str]| -> Vec<String> {
            let table = grade(&folder, &[&[STALE], args].concat()).expect("a table");
            table[1..].iter().map(|row| row[1..3].join("=")).collect()
        };
        assert_eq!(rows(&["in"]), ["s1=yes", "s2=no", "s3=yes"]);
        assert_eq!(rows(&["class.csv", "in"]), ["Di=no", "Ada=yes", "Ben=no", "Cy=yes"]);
    }
}

#[test]
fn an_import_for_moodle_has_no_cell_of_a_comment() {
    let with_feedback = |name: &str| {
        let columns = ["--total-column", "Grade", "--feedback-column", "Feedback comments"];
        let output = run(
            &inputs().join("classes").join(name),
            &[&[STALE, "class.csv", "files"], &columns[..]].concat(),
        );
        let rows = records(&String::from_utf8_lossy(&output.stdout));
        assert!(rows.len() == 2 && rows[1][3].starts_with("Tessa Wren<br>"), "{rows:?}");
        String::from_utf8(output.stderr).unwrap()
    };
    let log = with_feedback("moodle-comments");
    assert!(has_line(&log, &["“Mira Holt”, “Oskar Lund”", "second file"]), "{log}");
    let (grades, _) = import_into("moodle-comments", STALE, "class.csv", "Grade");
    assert_eq!(grades, ["Participant 71=100", "Participant 72=100", "Participant 73=0.000001"]);
    let log = with_feedback("moodle-second-pass");
    assert!(!log.contains("Mira") && !log.contains("Oskar"), "{log}");
}

/// The decoder guesses another encoding for the last three, whose names are too short.
#[test]
fn a_list_in_a_legacy_encoding_gets_its_grades_and_a_note() {
    for (name, expected) in [
        ("chloe", "Chloé Lefèvre=1"),
        ("ivan-full", "Иван Соколов=1"),
        ("jiri", "Jiří Dvořák=1"),
        ("joao", "João Conceição=1"),
        ("jose", "José Núñez=1"),
        ("noel", "Noël Baïf=1"),
        ("soren", "Søren Ås=1"),
        ("cagla", "=1"),
        ("ivan", "=1"),
        ("mac", "=1"),
    ] {
        let (grades, log) = import(&format!("legacy/{name}"), STALE);
        assert!(grades.len() == 2 && grades[1].ends_with(expected), "{grades:?}");
        assert!(log.contains("not valid UTF-8"), "{log}");
    }
}

#[test]
fn a_file_over_the_limit_is_skipped_for_its_size() {
    let large = format!("{}{RIGHT}", "Hello\n".repeat(200_000));
    let folder = folder("large-file", &[("s1001/a.txt", &large), ("s1002/a.txt", RIGHT)]);
    let log = String::from_utf8(run(&folder, &[STALE, "."]).stderr).unwrap();
    assert!(has_line(&log, &["s1001/a.txt", "larger than 1 MB"]), "{log}");
}
