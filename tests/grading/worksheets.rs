//! Tests grading the hand-ins of a worksheet.

use crate::grading::{LAB, book, flagged, graded, records, solution, totals, warns_of};
use course::worksheet::{Answer, Item, Kind, Submission, Worksheet};
use grading::{Gradebook, Ids, Repeats, Status};
use lesson::link::Link;
use serde_json::{Value, json};

pub fn sheet() -> Worksheet {
    let choice = |key| Kind::Choice { options: vec!["2".into(), "3".into()], key: Some(key) };
    let exercise = Kind::Exercise(Link::parse("quorum?exercise=lost-write.assigned"));
    let items = vec![
        Item::new("Watch", Kind::Run(Link::of("quorum"))),
        Item { points: 4, ..Item::new("Lose a write", exercise) },
        Item::new("How many of 5?", choice(1)),
        Item::new("How many of 3?", choice(0)),
        Item { points: 2, ..Item::new("Why?", Kind::Text { key: "They overlap.".into() }) },
    ];
    Worksheet { title: "Quorums".to_string(), items, ..Worksheet::default() }
}

pub fn hand_in(student: &str, choices: [usize; 2], text: &str) -> String {
    let answers = vec![
        Answer::Seen,
        Answer::Solution(Box::new(solution("lost-write", student))),
        Answer::Choice(choices[0]),
        Answer::Choice(choices[1]),
        Answer::Text(text.to_string()),
    ];
    let submission =
        Submission { student_id: student.to_string(), answers, ..Submission::new(&sheet()) };
    format!("{LAB}{}", submission.to_link())
}

#[test]
fn each_item_gets_its_points_and_written_answers_are_left_open() {
    let (ada, bo) = (hand_in("s1", [1, 0], "=1+1, <b>\nsee; above"), hand_in("s2", [0, 0], ""));
    let list = format!("Name,ID,Link,Score\nAda,s1,{ada},0\nBo,s2,{bo},0\nCy,s3,{ada},0");
    let book = book(&sheet().to_file(), &list);
    let table = records(&book.csv());
    assert_eq!(table[1][..10], ["Ada", "s1", "0", "4", "1", "1", "", "6", "8", "1"]);
    assert_eq!(table[1][12], "'=1+1, <b>\nsee; above");
    assert_eq!((totals(&book), flagged(&book)), (vec![6.0, 5.0, 0.0], vec![2]));

    let results: Value = serde_json::from_str(&book.gradescope(1)).expect("JSON");
    let test = &results["tests"][1];
    let fields = ["number", "score", "max_score", "status"].map(|name| test[name].clone());
    assert_eq!(fields, [json!("3"), json!(0.0), json!(1), json!("failed")]);
    assert_eq!(results["score"], 5.0);
    let results: Value = serde_json::from_str(&book.gradescope(0)).expect("JSON");
    assert_eq!(results["tests"][3].get("score"), None);
}

#[test]
fn the_best_hand_in_counts_as_a_whole() {
    let list = format!("s1 {}\ns1 {}", hand_in("s1", [0, 0], ""), hand_in("s1", [1, 1], ""));
    assert_eq!(totals(&book(&sheet().to_file(), &list)), [5.0]);
}

#[test]
fn without_the_keys_choices_are_left_to_the_lecturer() {
    let book = book(&sheet().to_link(), &hand_in("s1", [1, 0], ""));
    assert_eq!((totals(&book), book.students[0].ungraded_count()), (vec![4.0], 2));
    assert!(book.warnings.iter().any(|it| it.contains("Item 3")), "{:?}", book.warnings);
}

#[test]
fn a_damaged_or_foreign_hand_in_gets_a_row_and_a_remark() {
    let link = hand_in("s1", [1, 0], "");
    let renamed = Worksheet { title: "Other".to_string(), ..sheet() };
    for (sheet, link) in [(sheet(), &link[..link.len() - 12]), (renamed, &link)] {
        let book = book(&sheet.to_file(), &format!("s1 {link}"));
        let student = &book.students[0];
        assert_eq!((student.total_text(), student.remarks.len()), (None, 1), "{link}");
        assert!(student.ungraded_count() == 4 && warns_of(&book, "s1"), "{book:?}");
    }
}

#[test]
fn what_cannot_be_graded_is_left_open_and_costs_nothing_else() {
    let link = hand_in("s1", [1, 0], "");
    let cut = book(&sheet().to_file(), &format!("s1 {}", &link[..link.len() - 12]));
    assert!(cut.students[0].ungraded_count() == 4 && warns_of(&cut, "damaged"), "{cut:?}");
    for task in ["quorum?exercise=none", "write?challenge=paxos"] {
        let mut broken = sheet();
        broken.items[1].kind = Kind::Exercise(Link::parse(task));
        let book =
            book(&broken.to_file(), &link.replace(&sheet().fingerprint(), &broken.fingerprint()));
        assert_eq!((totals(&book), book.students[0].grades[0].points), (vec![2.0], None));
        assert!(warns_of(&book, "Item 2") && book.csv().contains("cannot be graded"), "{book:?}");
    }
}

/// The worksheet and the first hand-in are as 0.3.0 and 0.4.0 wrote them.
#[test]
fn released_hand_ins_keep_their_marks() {
    let file = "worksheet 1\ntitle Week 3\ntext Two lines,\n|\n| with a gap.\n\n\
        chapter quorum?r=1&w=1\ntitle The problem\n\nrun quorum?note=3.Why+wait%3F\ntitle A run\n\n\
        exercise quorum?exercise=stale-read.assigned\ntitle Stale read\npoints 3\n\n\
        choice How many of 5?\noption 2\nright 3\n\n\
        question Why?\ntext One sentence.\nanswer Majorities overlap.\npoints 2\n";
    let first = "/worksheet?hand-in=1&sheet=cef84b0e&id=s1&name=Zo%C3%AB&seen=1&blank=1\
        &solution=quorum%3Fexercise%3Dstale-read.id.s1%26do%3D40ms.read.B&chose=2\
        &wrote=R+%2B+W+%3E+N%2C%0Aso+%E2%80%9Cthey%E2%80%9D+overlap.&end=05";
    let second = "/worksheet?hand-in=1&sheet=cef84b0e&id=s2&name=&blank=1&blank=1\
        &solution=quorum%3Fexercise%3Dstale-read.id.s2%26do%3D2420ms.read.A\
        &chose=1&blank=1&end=05";
    let book = book(file, &format!("s1 #{first}\ns2 #{second}"));
    let points = book.students.iter().flat_map(|it| &it.grades).map(|it| it.points);
    let expected = [Some(0.0), Some(1.0), None, Some(3.0), Some(0.0), Some(0.0)];
    assert_eq!(points.collect::<Vec<_>>(), expected);
}

#[test]
fn a_failed_attempt_is_graded_and_can_be_opened() {
    let mut work = Submission { student_id: "s1".to_string(), ..Submission::new(&sheet()) };
    let attempt = Link::parse("quorum?exercise=lost-write.id.s1&do=1ms.read.A");
    work.record(&sheet(), 1, Answer::attempt(attempt.clone()));
    let book = book(&sheet().to_file(), &format!("s1 {LAB}{}", work.to_link()));
    let grade = &book.students[0].grades[0];
    assert_eq!((grade.status, Link::parse(&grade.link)), (Status::Wrong, attempt));
}

#[test]
fn anonymous_hand_ins_with_one_id_and_two_names_are_not_merged() {
    let named = |name: &str| hand_in("s1", [1, 0], "").replace("&name=", &format!("&name={name}"));
    let list = [named("Finch"), named("Wren"), named("Finch")].join("\n");
    let book = book(&sheet().to_file(), &list);
    assert_eq!((totals(&book), flagged(&book)), (vec![2.0, 2.0], vec![0, 1]));
}

#[test]
fn only_long_equal_texts_are_flagged() {
    let long = "Any two majorities share a clinic, so a read always meets the newest write.";
    let texts = ["They overlap.", "They overlap.", long, &long.to_uppercase()];
    let row =
        |(id, text): (u32, &&str)| format!("s{id} {}\n", hand_in(&format!("s{id}"), [1, 0], text));
    let book = book(&sheet().to_file(), &(1..).zip(&texts).map(row).collect::<String>());
    let is_flagged =
        |at: &usize| book.students[*at].cheating_flags.iter().any(|it| it.starts_with("Item 5"));
    assert_eq!((0..4).filter(is_flagged).collect::<Vec<_>>(), [3]);
}

#[test]
fn a_file_of_one_student_cannot_name_another() {
    let file = format!("Name,ID,Link\nAda,s1,{}", hand_in("s1", [1, 0], ""));
    for (student, total) in [("S1", 6.0), ("s2", 0.0)] {
        let grader = graded(&sheet().to_file(), &file, Ids::Student(student.to_string()));
        assert_eq!(totals(&grader.expect("a valid file").gradebook(Repeats::Best)), [total]);
    }
}

/// Grades a list with an email column and a column named `heading`. Each of `rows` holds the cell
/// for `heading` and the student ID inside the hand-in. Two extra students, whose hand-ins use
/// their email addresses, establish the addresses as the list's IDs.
fn class(heading: &str, rows: &[(&str, &str)]) -> Gradebook {
    let mut list = format!("Email,{heading},Link\n");
    for (at, (cell, id)) in rows.iter().enumerate() {
        list += &format!("s{at}@example.edu,{cell},{}\n", hand_in(id, [1, 0], "Mine"));
    }
    for id in ["y@example.edu", "z@example.edu"] {
        list += &format!("{id},,{}\n", hand_in(id, [1, 0], ""));
    }
    let grader = graded(&sheet().to_file(), &list, Ids::Column("Email".to_string()));
    let mut book = grader.expect("a valid list").gradebook(Repeats::Best);
    book.students.truncate(rows.len());
    book
}

#[test]
fn an_id_in_another_cell_of_the_row_counts() {
    for heading in ["Student number", "Comment"] {
        let book = class(heading, &[("47", "0047")]);
        assert_eq!((totals(&book), flagged(&book)), (vec![6.0], vec![]), "{heading}");
    }
}

#[test]
fn an_unknown_id_leaves_only_the_variants_ungraded() {
    let book = class("Comment", &[("", "20261234")]);
    let grades = &book.students[0].grades;
    let points: Vec<Option<f64>> = grades.iter().map(|it| it.points).collect();
    assert_eq!((points, flagged(&book)), (vec![None, Some(1.0), Some(1.0), None], vec![0]));
    assert!(grades[3].answer == "Mine" && !grades[0].link.is_empty(), "{grades:?}");
}

#[test]
fn a_copy_earns_nothing_whatever_its_row_says() {
    let owner = "s1@example.edu";
    for (heading, rows, expected) in [
        ("Student number", [("46", "47"), ("47", "47")], [0.0, 6.0]),
        ("Student number", [(owner, owner), ("47", owner)], [0.0, 6.0]),
        ("Student number", [("46", "47"), ("47", owner)], [0.0, 6.0]),
        ("Student number", [("47", "47"), ("47", "47")], [0.0, 0.0]),
        ("Comment", [("47", "47"), ("", "47")], [0.0, 0.0]),
        ("Comment", [("", "47"), ("", "47")], [0.0, 0.0]),
    ] {
        let book = class(heading, &rows);
        assert_eq!(totals(&book), expected, "{rows:?}");
        for student in book.students.iter().filter(|it| it.total() == 0.0) {
            // If the list does not say whose the ID is, the lecturer decides.
            let ungraded = if expected == [0.0, 0.0] { 4 } else { 0 };
            assert_eq!(student.ungraded_count(), ungraded, "{rows:?}");
            assert!(!student.cheating_flags.is_empty(), "{rows:?}");
            assert_eq!(student.grades[3].answer, "Mine");
        }
    }
}

#[test]
fn overruled_points_reach_the_files_and_can_be_restored() {
    let original = class("Comment", &[("", "s1@example.edu"), ("", "s1@example.edu")]);
    let mut book = original.clone();
    book.students[0].grades[0].set_manual_points(Some(4.0));
    book.students[0].grades[0].set_manual_points(Some(3.5));
    let row = &records(&book.csv())[1];
    assert_eq!(row[2..7], ["3.5", "0", "0", "0", "3.5"]);
    assert!(row[9].contains("0 to 3.5"), "{row:?}");
    let results: Value = serde_json::from_str(&book.gradescope(0)).expect("JSON");
    assert_eq!((&results["score"], results["tests"][0].get("status")), (&json!(3.5), None));
    book.students[0].grades[0].set_manual_points(None);
    assert_eq!(book, original);
}
