//! Tests that an uncertain student ID costs no points, and that a classmate's earns none.

use crate::grading::classes::{default_grades, grader, submitted};
use crate::grading::import::{column, fill};
use crate::grading::worksheets::{hand_in, sheet};
use crate::grading::{LAB, book, flagged, solution, warns_of};
use grading::{Gradebook, Repeats};

const ASSIGNED: &str = "quorum?exercise=stale-read.assigned";
const CANVAS: &str = "Student,ID,SIS User ID,SIS Login ID,Section,Lab (5)\n\
    Points Possible,,,,,1\n\
    Ada Quill,101,s1001,ada@example.edu,A,\nBen Torr,102,s1002,ben@example.edu,A,\n\
    Cy Vance,103,s1003,cy@example.edu,A,";

fn solved_for(id: &str) -> String {
    format!("{LAB}{}", solution("stale-read", id).to_url_safe())
}

/// Returns Canvas's import if its students solve the variants of these IDs. "" stands for no work.
fn on_canvas(ids: [&str; 3]) -> Vec<String> {
    let paths = ["quillada_101_1_a.txt", "torrben_102_2_a.txt", "vancecy_103_3_a.txt"];
    let work = paths.into_iter().zip(ids).filter(|it| !it.1.is_empty());
    let links: Vec<(&str, String)> = work.map(|(path, id)| (path, solved_for(id))).collect();
    let files: Vec<(&str, &str)> = links.iter().map(|it| (it.0, it.1.as_str())).collect();
    let filled = fill(ASSIGNED, CANVAS, &files, ["Lab (5)", ""]);
    let rows = column(&filled, "ID").into_iter().zip(column(&filled, "Lab (5)"));
    rows.map(|(id, grade)| format!("{id}={grade}")).collect()
}

fn totals(book: &Gradebook) -> String {
    book.students.iter().map(|it| it.total_text().unwrap_or("?".into())).collect()
}

#[test]
fn an_id_from_any_cell_of_the_students_row_is_theirs() {
    assert_eq!(on_canvas(["ada@example.edu", "s1002", "103"]), ["101=1", "102=1", "103=1"]);
    let rows = [("s1,ada@x", "ada@x"), ("s2,ben@x", "s2"), ("s3,cy@x", "s3")];
    let rows = rows.map(|(cells, id)| format!("{cells},{}\n", solved_for(id))).concat();
    let book = book(ASSIGNED, &format!("Student ID,Email,Link\n{rows}"));
    assert_eq!((totals(&book), flagged(&book)), ("111".into(), vec![]));
}

#[test]
fn a_classmates_variant_earns_nothing_and_costs_its_owner_nothing() {
    assert_eq!(on_canvas(["s1001", "s1001", "s1003"]), ["101=1", "102=0", "103=1"]);
    assert_eq!(on_canvas(["", "ada@example.edu", ""]), ["102=0"]);
    assert_eq!(on_canvas(["s1001", "s1001", "x3"]), ["101=1", "102=0"]);
    // Most of the class has entered IDs that the list lacks.
    assert_eq!(on_canvas(["x1", "cy@example.edu", "x3"]), ["101=1", "102=0", "103=1"]);
}

#[test]
fn an_unknown_or_shared_id_leaves_the_work_ungraded_and_names_the_student() {
    for (ids, expected, named) in [
        (["s1001", "ben@example.edu", "cy@example.edu"], &["Ben=1", "Cy=1"][..], "(“Ada”)"),
        (["s1001", "s1001", "s1003"], &["Cy=1"], "(“Ada”, “Ben”)"),
    ] {
        let links = ids.map(solved_for);
        let files = [0, 1, 2].map(|at| (at, "answer.txt", links[at].as_str()));
        assert_eq!(default_grades(ASSIGNED, &submitted(3), &files), expected);
        let book = grader(ASSIGNED, &submitted(3), &files).gradebook(Repeats::Best);
        assert!(warns_of(&book, named), "{:?}", book.warnings);
    }
}

#[test]
fn a_worksheet_for_an_unknown_id_has_only_its_variant_left_ungraded() {
    let [typo, own] = ["s11", "s2"].map(|id| hand_in(id, [1, 0], ""));
    let book = book(&sheet().to_file(), &format!("Student ID,Link\ns1,{typo}\ns2,{own}"));
    let points: Vec<_> = book.students[0].grades.iter().map(|it| it.points).collect();
    assert_eq!(points, [None, Some(1.0), Some(1.0), Some(0.0)]);
    assert_eq!(totals(&book), "?6");
    assert!(!book.feedback(0, &[""; 4], "", "").contains("s11"));
}

#[test]
fn a_classmates_variant_earns_nothing_in_a_worksheet_whose_id_was_changed() {
    let own = hand_in("s1", [1, 0], "");
    let copy = own.replace("&id=s1", "&id=s2");
    let book = book(&sheet().to_file(), &format!("Student ID,Link\ns1,{own}\ns2,{copy}"));
    assert_eq!((totals(&book), flagged(&book)), ("62".into(), vec![1]));
}
