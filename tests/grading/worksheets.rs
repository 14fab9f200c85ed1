//! Hand-ins of a worksheet.

use crate::{LAB, book, flagged, graded, records, solution, totals};
use patternscope::exercise::gradebook::{Ids, Repeats};
use patternscope::link::Link;
use patternscope::worksheet::{Answer, Item, Kind, Submission, Worksheet};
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
        Submission { student: student.to_string(), answers, ..Submission::new(&sheet()) };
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
    assert_eq!((totals(&book), book.students[0].ungraded()), (vec![4.0], 2));
    assert!(book.warnings.iter().any(|it| it.contains("Item 3")), "{:?}", book.warnings);
}

#[test]
fn a_damaged_or_foreign_hand_in_gets_a_row_and_a_remark() {
    let link = hand_in("s1", [1, 0], "");
    let renamed = Worksheet { title: "Other".to_string(), ..sheet() };
    for (sheet, link) in [(sheet(), &link[..link.len() - 12]), (renamed, &link)] {
        let book = book(&sheet.to_file(), &format!("s1 {link}"));
        assert_eq!((totals(&book), book.students[0].remarks.len()), (vec![0.0], 1), "{link}");
    }
}

#[test]
fn only_long_equal_texts_are_flagged() {
    let long = "Any two majorities share a clinic, so a read always meets the newest write.";
    let texts = ["They overlap.", "They overlap.", long, &long.to_uppercase()];
    let row =
        |(id, text): (u32, &&str)| format!("s{id} {}\n", hand_in(&format!("s{id}"), [1, 0], text));
    let book = book(&sheet().to_file(), &(1..).zip(&texts).map(row).collect::<String>());
    let is_flagged =
        |at: &usize| book.students[*at].flags.iter().any(|it| it.starts_with("Item 5"));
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
