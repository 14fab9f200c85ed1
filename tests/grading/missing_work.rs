//! Tests that no student without work gets 0 in silence, and that feedback agrees with the import.

use crate::grading::command::{folder, run};
use crate::grading::import::{GRADEBOOK, WORKSHEET_HEAD, column, fill, warns};
use crate::grading::uploads::{book, graded};
use crate::grading::{RIGHT, STALE, records};
use course::exercise::gradebook::{Ids, Repeats, TargetColumns};

#[test]
fn an_extension_holds_back_a_zero_in_any_language() {
    for (heading, status) in [
        ("Status", "No submission - Extension granted until: Monday, 1 February 2027, 9:00 AM"),
        ("Status", "Draft (not submitted) - Extension granted"),
        ("Estado", "Sin entrega - Plazo ampliado hasta: lunes, 12 de octubre de 2026, 09:00"),
        ("状態", "提出なし - 次の日時まで延長が許可されました: 2027年 02月 1日"),
    ] {
        let list = format!(
            "{}\nParticipant 1,Al,\"{status}\",,1,Yes,-,-,\n\
             Participant 2,Bo,\"{status}\",,1,Yes,-,-,\n\
             Participant 3,Cy,No submission - Assignment is overdue by: 2 days,,1,Yes,-,-,",
            WORKSHEET_HEAD.replace("Status", heading)
        );
        let work = ("Bo_2_assignsubmission_file/a.txt", RIGHT);
        let filled = fill(STALE, &list, &[work], ["Grade", "Feedback comments"]);
        assert_eq!(column(&filled, "Full name"), ["Bo", "Cy"], "{status}");
        assert_eq!(column(&filled, "Grade"), ["1", "0"]);
        assert!(warns(&filled, &["Al", "extension"]) && warns(&filled, &["Cy", "get 0"]));
        assert_eq!(book(STALE, &[("class.csv", &list), work]).students[0].total_text(), None);
    }
}

#[test]
fn another_list_keeps_the_rows_without_a_result() {
    let list = "Name,Extension,Extended essay,Lab\nAl,2 days,,\nBo,no,7,\nCy,,,EX\nDi,,,9.00";
    assert_eq!(column(&fill(STALE, list, &[], ["Lab", ""]), "Lab"), ["", "0", "EX", "9.00"]);
}

#[test]
fn the_command_names_everyone_who_gets_zero_for_missing_work() {
    let rows: Vec<String> = (10..40).map(|id| format!("s{id},,")).collect();
    let list = format!("Student ID,Link,Lab\ns9,{RIGHT},\n{}", rows.join("\n"));
    let folder = folder("missing-work", &[("class.csv", &list)]);
    for flag in ["--gradebook", "--total-column=Lab"] {
        let log = String::from_utf8(run(&folder, &[STALE, "class.csv", flag]).stderr).unwrap();
        assert!((10..40).all(|id| log.matches(&format!("s{id}")).count() == 1), "{log}");
        assert!(!log.contains("s9"), "{log}");
    }
}

#[test]
fn feedback_states_only_the_points_that_are_imported() {
    let ada = ("finchada_101_1_a.txt", RIGHT);
    for (total, work, expected) in [
        (Some("Lab (6)"), ada, ["1", "0", "", ""]),
        (Some("Lab (6)"), ("larkcy_103_1_a.txt", RIGHT), ["0", "0", "", ""]),
        (Some("Lab (6)"), ("wrenbo_102_1_a.pdf", "%PDF-1.7"), ["0", "", "", ""]),
        (None, ada, ["1", "", "", ""]),
    ] {
        let grader = graded(STALE, Ids::Detect, &[("class.csv", GRADEBOOK), work]);
        let book = grader.gradebook(Repeats::Best);
        let targets = TargetColumns { total: total.map(str::to_string), feedback: None };
        let notices = grader.feedback_notices(&book, &targets);
        let feedback = |at: usize| book.feedback_with_notice(notices[at], at, &["See me"], "", "");
        let table = records(&book.feedback_csv(&notices, &feedback));
        assert_eq!(table.len(), 5);
        for (row, points) in table[1..].iter().zip(expected) {
            let [.., total, _, text] = &row[..] else { panic!("{row:?}") };
            assert_eq!(total, points, "{row:?}");
            assert_eq!(text.contains(&format!("{points} of 1")), !points.is_empty(), "{text}");
            assert!(text.contains("See me"), "{text}");
        }
    }
}
