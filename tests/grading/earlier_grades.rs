//! Tests that an import replaces the lecturer's own grades only on request, and no comment.

use crate::grading::classes::{
    EXTENDED, NOTHING, REPLACE, SUBMITTED, grader, grades, import, moodle, submitted,
};
use crate::grading::command::{folder, grade};
use crate::grading::import::{fill, fill_with, warns};
use crate::grading::uploads::graded;
use crate::grading::{RIGHT, STALE, WRONG, records};
use grading::marking::Marking;
use grading::{Ids, Policy, Repeats};

const FILES: [(usize, &str, &str); 2] = [(0, "a.txt", WRONG), (1, "a.txt", RIGHT)];

fn with_ada(grade: &str, comment: &str) -> String {
    moodle("1.00", &[[SUBMITTED, grade, comment], [SUBMITTED, "", ""]])
}

#[test]
fn a_different_grade_stays_and_its_student_is_named() {
    for comment in ["After your appeal", ""] {
        let mut grader = grader(STALE, &with_ada("0.75", comment), &FILES);
        let filled = import(&mut grader, Policy::default());
        assert_eq!(grades(&filled), ["Ben=1"], "{comment}");
        assert!(warns(&filled, &["“Ada” (0.75 in the list, 0 here)"]), "{:?}", filled.report);
        let filled = import(&mut grader, REPLACE);
        assert_eq!(grades(&filled), ["Ada=0", "Ben=1"]);
        assert!(warns(&filled, &["“Ada”", "replaced"]), "{:?}", filled.report);
    }
    let same = import(&mut grader(STALE, &with_ada("0.00", "Seen"), &FILES), Policy::default());
    assert!(grades(&same) == ["Ben=1"] && same.report.warnings.is_empty(), "{:?}", same.report);
}

#[test]
fn a_student_with_a_comment_gets_a_grade_in_a_second_file_and_no_feedback() {
    let plain = "Name,Grade,Feedback\nAda,,Late\nBen,,";
    for (list, policy) in [&*with_ada("", "Late"), plain]
        .into_iter()
        .flat_map(|it| [(it, Policy::default()), (it, REPLACE)])
    {
        let filled = import(&mut grader(STALE, list, &FILES), policy);
        let (first, second) = (records(&filled.csv), records(filled.second_csv.as_ref().unwrap()));
        assert!(
            first.len() == 2 && first[1][1] == "1" && first[1].contains(&"Seen".into()),
            "{first:?}"
        );
        assert!(second.len() == 2 && second[0] == first[0][..first[0].len() - 1], "{second:?}");
        assert!(
            warns(&filled, &["“Ada”", "no feedback"]) && warns(&filled, &["“Ada”", "second file"])
        );
    }
}

#[test]
fn each_student_has_an_outcome_and_scaled_feedback_states_the_grade() {
    let rows = [[SUBMITTED, "60.00", ""], [SUBMITTED, "", ""], [EXTENDED, "", ""]];
    let filled = import(&mut grader(STALE, &moodle("100.00", &rows), &FILES), Policy::default());
    assert_eq!(
        filled.report.outcomes,
        ["Keeps 60.00 from the list.", "Imported as 100.", "Not imported: extension."]
    );
    assert_eq!(records(&filled.csv)[1][3], "Seen<br><br>Grade: 100 of 100");
}

#[test]
fn every_replaced_grade_is_named() {
    let rows: String = (10..40).map(|id| format!("s{id};{RIGHT};0,5;\n")).collect();
    let list = format!("Student ID;Link;Lab;Notes\n{rows}s40;{RIGHT};1,00;Late");
    let filled = fill_with(REPLACE, STALE, &list, &[], ["Lab", "Notes"]).expect("a list");
    assert!((10..40).all(|id| warns(&filled, &[&format!("s{id}"), "0,5"])));
    assert!(warns(&filled, &["s40", "comment"]) && !warns(&filled, &["s40", "grade"]));

    let folder = folder("replace-grades", &[("class.csv", &list)]);
    let args = [STALE, "class.csv", "--total-column", "Lab", "--replace-grades"];
    assert_eq!(grade(&folder, &args[..4]).expect("a table")[1..], [["s40", "1"]]);
    assert_eq!(grade(&folder, &args).expect("a table").len(), 32);
}

/// Types Ada's `points`, if any, and returns the import's grades. The marking goes through a file.
fn with_typed(marking: &mut Marking, list: &str, points: Option<&str>) -> Vec<String> {
    *marking = Marking::from_file(&marking.to_file()).expect("a marking");
    let grader = grader(STALE, list, &FILES);
    let mut marked = marking.marks.apply(&grader, Repeats::Best);
    if let Some(points) = points {
        marked.edit(&mut marking.marks, (0, 0), |mark| mark.points = points.to_string());
    }
    let filled = grader.filled_list(&marked.book, &grader.moodle_targets(), &|_| "Seen".into());
    grades(&filled.expect("a list"))
}

#[test]
fn typed_points_replace_the_grade_that_the_list_had_but_not_a_later_one() {
    let (marking, appeal) = (&mut Marking::default(), with_ada("0.75", "After your appeal"));
    assert_eq!(with_typed(marking, &submitted(2), Some("0.5")), ["Ada=0.5", "Ben=1"]);
    assert_eq!(with_typed(marking, &appeal, None), ["Ben=1"]);
    assert_eq!(with_typed(marking, &appeal, Some("0")), ["Ada=0", "Ben=1"]);
    assert_eq!(with_typed(marking, &appeal, None), ["Ada=0", "Ben=1"]);
    assert_eq!(with_typed(marking, &with_ada("1.00", "Second appeal"), None), ["Ben=1"]);
}

#[test]
fn points_that_were_typed_without_a_list_replace_only_the_grade_in_the_first_one() {
    let marking = &mut Marking::default();
    let mut marked = marking.marks.apply(&grader(STALE, "", &FILES), Repeats::Best);
    marked.edit(&mut marking.marks, (0, 0), |mark| mark.points = "0.5".to_string());
    assert_eq!(with_typed(marking, &with_ada("0.25", ""), None), ["Ada=0.5", "Ben=1"]);
    assert_eq!(with_typed(marking, &with_ada("0.75", ""), None), ["Ben=1"]);
}

#[test]
fn a_typed_zero_counts_for_missing_work_and_ends_an_extension() {
    let list = moodle("1", &[[NOTHING, "", ""], [EXTENDED, "", ""], [NOTHING, "", ""]]);
    let (grader, mut marking) = (grader(STALE, &list, &[]), Marking::default());
    let mut marked = marking.marks.apply(&grader, Repeats::Best);
    for student in [0, 1] {
        marked.edit(&mut marking.marks, (student, 0), |mark| mark.points = "0".to_string());
    }
    let filled = grader.filled_list(&marked.book, &grader.moodle_targets(), &|_| String::new());
    assert_eq!(grades(&filled.expect("a list")), ["Ada=0", "Ben=0"]);
}

#[test]
fn no_import_has_a_student_twice() {
    let plain = "Name,Email,Grade\nAda,ada@example.edu,\nBen,ben@example.edu,";
    let wider = "Name,Email,Quiz,Grade\nAda,ada@example.edu,3,1\nBen,ben@example.edu,4,";
    for (stale, fresh) in [(&*submitted(2), &*with_ada("0.75", "")), (plain, plain), (plain, wider)]
    {
        let files = [("monday.csv", stale), ("tuesday.csv", fresh), ("work/Ada.txt", RIGHT)];
        let grader = graded(STALE, Ids::Detect, &files);
        let book = grader.gradebook(Repeats::Best);
        let filled = grader.filled_list(&book, &grader.moodle_targets(), &|_| String::new());
        assert!(filled.is_err_and(|why| why.contains("“Ada” is listed twice")), "{fresh}");
    }
    let form =
        format!("Name,Email,Link,Grade\nAda,a@x,{WRONG},\nBo,b@x,{WRONG},\nAda,a@x,{RIGHT},");
    let typo = form.replacen("Ada", "Eve", 1);
    assert_eq!(records(&fill(STALE, &typo, &[], ["Grade", ""]).csv)[1..], [["Bo", "b@x", "0"]]);
    let filled = fill(STALE, &form, &[], ["Grade", ""]);
    assert_eq!(records(&filled.csv)[1..], [["Bo", "b@x", "0"], ["Ada", "a@x", "1"]]);
}
