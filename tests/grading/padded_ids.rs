//! Tests telling zeros that a student has added from zeros that a spreadsheet has dropped.

use crate::grading::worksheets::{hand_in, sheet};
use crate::grading::{LAB, book, graded, solution, totals, uploads, warns_of};
use grading::{Gradebook, Ids, Repeats};

const ASSIGNED: &str = "quorum?exercise=stale-read.assigned";

fn link(id: &str) -> String {
    format!("{LAB}{}", solution("stale-read", id).to_url_safe())
}

/// Grades a class whose IDs are `listed` in the list, and `entered` in the hand-ins.
fn class(listed: &str, entered: &str) -> Gradebook {
    let mut list = "id,link\n".to_string();
    for (listed, entered) in listed.split(' ').zip(entered.split(' ')) {
        list += &format!("{listed},\"{}\"\n", link(entered));
    }
    book(ASSIGNED, &list)
}

fn padders(book: &Gradebook) -> Vec<usize> {
    let is_flagged =
        |at: &usize| book.students[*at].cheating_flags.iter().any(|it| it.contains("zeros"));
    (0..book.students.len()).filter(is_flagged).collect()
}

#[test]
fn zeros_are_flagged_unless_the_list_has_lost_them() {
    for (listed, entered, expected) in [
        ("1234 5678", "001234 5678", &[0][..]),
        ("1234 2345 5678 6789", "01234 02345 5678 6789", &[0, 1]),
        ("1234 5678 91", "0001234 005678 000091", &[0]),
        ("001234 005678 000091", "1234 0005678 000091", &[0, 1]),
        ("1234 005678", "001234 005678", &[0]),
        ("1234 5678", "001234 005678", &[]),
        ("1234 567890 678901", "001234 567890 678901", &[]),
        ("1234 5678 91", "001234 005678 0091", &[]),
        ("1234 7", "01234 007", &[]),
    ] {
        let book = class(listed, entered);
        assert_eq!(padders(&book), expected, "{entered}");
        assert!(
            totals(&book).iter().all(|it| *it == 1.0) && !warns_of(&book, "zeros"),
            "{entered}"
        );
    }
}

#[test]
fn zeros_that_the_class_does_not_confirm_get_a_warning() {
    for (listed, entered) in [("1234", "001234"), ("1234 2345 5678", "001234 002345 5678")] {
        let book = class(listed, entered);
        assert!(padders(&book).is_empty() && warns_of(&book, "001234"), "{entered}");
    }
}

#[test]
fn zeros_are_flagged_in_worksheets_files_and_single_uploads() {
    let [padded, plain] = ["001234", "5678"].map(|id| hand_in(id, [1, 0], ""));
    let list = format!("id,link\n1234,{padded}\n5678,{plain}");
    assert_eq!(padders(&book(&sheet().to_file(), &list)), [0]);

    let [padded, plain] = ["001234", "5678"].map(link);
    let list = "Name,Student ID\nAda,1234\nBo,5678";
    let files = [("class.csv", list), ("1234.txt", &padded), ("5678.txt", &plain)];
    assert_eq!(padders(&uploads::book(ASSIGNED, &files)), [0]);
    assert_eq!(padders(&uploads::book(ASSIGNED, &files[1..])), [0]);

    let grader = graded(ASSIGNED, &padded, Ids::Student("1234".into())).expect("a valid file");
    assert_eq!(padders(&grader.gradebook(Repeats::Best)), [0]);
}
