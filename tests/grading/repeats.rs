//! Tests which of a student's hand-ins counts for a worksheet with choices.

use crate::grading::command::grade;
use crate::grading::worksheets::{hand_in, sheet};
use crate::grading::{RIGHT, STALE, WRONG, inputs, uploads};
use grading::marking::Marking;
use grading::{Grader, Ids, Plan, Repeats, Upload};
use patternscope::patterns::catalog;

/// Returns the points for each item of the one student who has `pasted` text and `files`.
fn points(pasted: &str, files: &[(&str, &str)]) -> Vec<Option<f64>> {
    let (catalog, plan) = (catalog(), Plan::parse(&sheet().to_file()).unwrap());
    let mut grader = Grader::new(&catalog, plan, Ids::Detect).unwrap();
    grader.load(pasted.to_string());
    let upload = |it: &(&str, &str)| Upload { path: it.0.into(), text: Ok(it.1.into()) }.examine();
    grader.load_files(&files.iter().map(upload).collect::<Vec<_>>(), |_| None).unwrap();
    while grader.advance(&catalog).unwrap() {}
    let [student] = &grader.gradebook(grader.repeats(None)).students[..] else {
        panic!("{files:?}")
    };
    student.grades.iter().map(|it| it.points).collect()
}

#[test]
fn trying_every_option_earns_only_the_points_of_the_last_try() {
    let folder = inputs().join("classes/all-options");
    let args = ["../week-4.txt", "class.csv", "files", "--total-column", "Grade"];
    for (rule, mira) in [(&[][..], "40"), (&["--repeats", "best"], "100")] {
        let table = grade(&folder, &[&args[..], rule].concat()).expect("a table");
        assert_eq!([&table[1][1], &table[2][1]], [mira, "70"], "{rule:?}");
    }
    let files = [("s1001/a.txt", RIGHT), ("s1001/b.txt", WRONG)];
    let exercise = uploads::graded(STALE, Ids::Detect, &files);
    assert_eq!(exercise.gradebook(exercise.repeats(None)).students[0].total(), 1.0);
}

#[test]
fn the_last_hand_in_counts_where_the_order_is_known() {
    let (old, new) = (hand_in("s1", [1, 0], ""), hand_in("s1", [0, 0], ""));
    let expected = [4.0, 0.0, 1.0, 0.0].map(Some);
    assert_eq!(points(&format!("s1 {old}\ns1 {new}"), &[]), expected);
    for [first, last] in [
        ["al_101_999_z.txt", "al_101_1000_a.txt"],
        ["s1.txt", "s1_v2.txt"],
        ["hand-in-s1-quorums.txt", "hand-in-s1-quorums (1).txt"],
    ] {
        assert_eq!(
            points("Name,ID,Student ID\nAl,101,s1", &[(last, &new), (first, &old)]),
            expected,
            "{last}"
        );
    }
}

#[test]
fn the_answers_that_differ_wait_for_the_lecturer_where_the_order_is_unknown() {
    let (one, other) = (hand_in("s1", [1, 0], ""), hand_in("s1", [0, 0], ""));
    let expected = [Some(4.0), None, Some(1.0), Some(0.0)];
    for [one, other] in [[&*one, &*other], [&other, &one]] {
        assert_eq!(points(one, &[("hand-in-s1-quorums.txt", other)]), expected);
        assert_eq!(points("", &[("s1001/final.txt", one), ("s1001/old.txt", other)]), expected);
        let [one, other] = [one, other].map(|link| format!("Student ID,Link\ns1,{link}"));
        assert_eq!(points("", &[("friday.csv", &one), ("monday.csv", &other)]), expected);
    }
    let written = hand_in("s1", [1, 0], "They overlap");
    assert_eq!(points(&written, &[("hand-in-s1.txt", &one)])[2..], [Some(1.0), None]);
    assert_eq!(points(&one, &[("hand-in-s1.txt", &one)]), [4.0, 1.0, 1.0, 0.0].map(Some));
}

#[test]
fn a_stored_marking_keeps_its_rule() {
    for rule in [None, Some(Repeats::Best), Some(Repeats::Last)] {
        let mut marking = Marking::default();
        marking.inputs.repeats = rule;
        assert_eq!(Marking::from_file(&marking.to_file()), Ok(marking));
    }
    let old = r#"{"format":"patternscope-marking","version":1,"marks":[],
        "inputs":{"column":null,"files":[],"import":null,"pasted":"a","repeats":"best",
        "tasks":"b"}}"#;
    assert_eq!(Marking::from_file(old).expect("a marking").inputs.repeats, Some(Repeats::Best));
}
