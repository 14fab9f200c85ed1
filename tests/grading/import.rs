//! Tests writing the results into the class list's own columns.

use crate::grading::command::{folder, grade, run};
use crate::grading::downloads::{ADA, BO, CANVAS, MOODLE};
use crate::grading::uploads::{BAD, GOOD, NUMBERS, graded};
use crate::grading::{RIGHT, STALE, records};
use patternscope::exercise::gradebook::{Ids, Repeats};

#[test]
fn moodles_worksheet_gets_totals_and_feedback_and_keeps_its_other_cells() {
    let grader = graded(NUMBERS, Ids::Detect, &[("class.csv", MOODLE), (ADA, GOOD), (BO, BAD)]);
    let feedback = |_| "Très bien.\n- mention atomicity\n=1+1\n".to_string();
    let book = grader.gradebook(Repeats::Best);
    let filled = grader.filled_list(&book, &grader.usual_targets(), &feedback).expect("a list");
    let mut expected = records(MOODLE);
    for (row, total) in expected[1..].iter_mut().zip(["1", "0"]) {
        (row[4], row[7]) = (total.into(), "Très bien.\n- mention atomicity\n'=1+1".into());
    }
    assert_eq!((records(&filled.csv), filled.warnings), (expected, vec![]));
}

#[test]
fn the_command_fills_in_only_final_results_of_listed_students() {
    let files = [
        ("class.csv", CANVAS),
        ("finchada_101_1_a.txt", RIGHT),
        ("wrenbo_102_2_a.pdf", "%PDF-1.7"),
        ("larkcy_103_3_a.txt", RIGHT),
    ];
    let folder = folder("import", &files);
    let output = run(&folder, &[STALE, ".", "--total-column", "lab 3 (77)"]);
    let mut expected = records(CANVAS);
    expected.remove(1);
    expected[1][5] = "1".to_string();
    assert_eq!(records(&String::from_utf8_lossy(&output.stdout)), expected);
    let log = String::from_utf8_lossy(&output.stderr);
    assert!(log.contains("results for “Wren, Bo”") && log.contains("results for “larkcy”"));
    for column in ["SIS User ID", "Student", "Lab 4"] {
        let result = grade(&folder, &[STALE, ".", "--feedback-column", column]);
        assert!(result.is_err_and(|why| why.contains(column)), "{column}");
    }
}
